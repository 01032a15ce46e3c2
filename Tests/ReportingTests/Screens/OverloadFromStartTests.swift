import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimTestSupport
import XCTest

@testable import FedsimReporting

/// A cluster that is overloaded from the start spends the run on the backlog of the warm-up.
final class OverloadFromStartTests: XCTestCase, LimitChecking {
  /// The cluster in a answers about 100 of its 400 requests per second, and that in b is healthy.
  private func overloaded(lasting duration: String, faults: String = "") throws -> Outcome {
    let design = """
      warmup: 3s
      groups:
        - { name: busy, members: { a: 1 }, processing: { request: 10ms } }
        - { name: calm, members: { b: 1 } }
      load:
        - { from: a, timeout: 6s, arrivals: { fixed: 400/s } }
        - { from: b, arrivals: { fixed: 400/s } }
      faults: [\(faults)]

      """
    return try outcome(design, lasting: duration, expecting: [])
  }

  func testWaitingRequestsDoNotCountAsFailed() throws {
    let run = try overloaded(lasting: "10s")
    let clients = Labels(.region, "a")
    let failed = try XCTUnwrap(run.runs[0].number(.operationsFailed, clients))
    let offered = try XCTUnwrap(run.runs[0].number(.operationsOffered, clients))
    XCTAssertTrue((1..<offered / 2).contains(failed), "\(failed) of \(offered)")
    XCTAssertEqual(Scorecard(run).stated(.requestsFailed)?.value, failed * 1_000_000 / offered)
    XCTAssertFalse(try ScreenRules.check([run]).contains("Time in which each cluster serves"))
  }

  func testTheRateOfAnswersSaysThatItIncludesTheWarmUp() throws {
    let run = try overloaded(lasting: "7s")
    XCTAssertEqual(run.runs[0].number(.operationsSucceeded, Labels(.region, "a")), 0)
    XCTAssertEqual(Overload(ofRequestsIn: run)?.includesWarmUpBacklog, true)
  }

  func testAFaultElsewhereDoesNotHideTheOverload() throws {
    let run = try overloaded(
      lasting: "7s", faults: "{ at: 5s, for: 200ms, kind: pause, target: b }")
    let screen = try ScreenRules.check([run]).replacing("\n", with: " ")
    XCTAssertEqual(screen.matches(of: /Cluster busy is overloaded/).count, 1, screen)
    let causes = MeasuredCauses(run, Scorecard(run)).sentences(besides: [])
    XCTAssertEqual(causes.first?.hasPrefix("Cluster busy is overloaded"), true, "\(causes)")
  }

  /// The link to c is always saturated, but requests need it only once b has crashed.
  func testAnOverloadThatReachesRequestsOnlyInAFaultDoesNotLead() throws {
    let yaml = """
      duration: 24s
      regions: [a, b, c]
      links:
        - { between: [a, b], rtt: 20ms }
        - { between: [a, c], rtt: 20ms, bandwidth: 10Mbit/s }
        - { between: [b, c], rtt: 20ms }
      groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 }, leader: a }]
      load: [{ from: a, valueSize: 100kB, arrivals: { fixed: 15/s } }]
      faults: [{ at: 12s, kind: crash, target: b }]
      """
    let run = try simulate(yaml)
    XCTAssertNotNil(Overload(ofRequestsIn: run))
    XCTAssertTrue(run.runs[0].endsWithRequestBacklog)
    XCTAssertNil(MeasuredCauses(run, Scorecard(run)).overloadBeforeFault)
  }

  /// The outage begins in the middle of a step in which all requests are still waiting.
  func testWaitingRequestsAreNotDrawnAsSuccesses() {
    let share = SeriesRecord(
      metric: .okRatio, labels: .none, statistic: .value, step: 10, values: [0, nil, nil, nil])
    let drawn = share.withoutSuccess(during: [.init(from: 25, to: 40)])
    XCTAssertEqual(drawn.values, [0, nil, 0, 0])
  }

  func testNoClusterIsDrawnAsServingBeforeTheFirstMeasuredRequest() throws {
    for (warmUp, startOfLoad, firstSeconds) in [("4s", "0s", [4, 4]), ("1s", "4s", [4, 1])] {
      let design = """
        warmup: \(warmUp)
        groups: [{ name: local, perRegion: 1 }]
        load:
          - { from: a, arrivals: { fixed: 20/s }, during: [\(startOfLoad), 16s] }
          - { from: b, arrivals: { fixed: 20/s } }
        faults: [{ at: 8s, for: 3s, kind: pause, target: a }]

        """
      let run = try outcome(design, expecting: [])
      let causes = MeasuredCauses(run, Scorecard(run))
      let panel = try XCTUnwrap(
        StoryPanel(.requests, row: .apiDowntime, [causes], run.runs, regionLimit: 2))
      // Each step of so short a run lasts a second.
      let firstSteps = panel.curves.map { $0.series.values.firstIndex { $0 != nil } }
      XCTAssertEqual(firstSteps, firstSeconds, warmUp)
    }
  }
}
