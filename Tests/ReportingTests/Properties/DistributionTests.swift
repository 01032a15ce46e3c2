import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimDocuments
@testable import FedsimFindings
@testable import FedsimReporting

/// The charts of distributions against the counts of requests, which the simulator keeps apart.
final class DistributionTests: XCTestCase {
  /// The clients in c are cut off for 45 of the 60 seconds.
  private static let cutOff: String = """
    duration: 1m
    regions: [a, b, c]
    groups: [{ name: etcd, members: [a, b, c], leader: a }]
    load: { from: [a, c], mix: { put: 1, linearizableGet: 1 }, arrivals: { fixed: 10/s },
      timeout: 200ms }
    faults: [{ at: 10s, for: 45s, kind: partition, isolate: c }]
    """

  private func cutOff(_ overrides: String...) throws -> Outcome {
    try simulate(yaml: Self.cutOff, ["rtt=20ms"] + overrides)
  }

  private func lines(_ outcomes: [Outcome], _ kinds: ChartKind...) -> [String] {
    let options = ReportOptions(display: DisplayOptions(charset: .block), charts: kinds)
    let report = ScenarioReport(outcomes, outcomes.map { Judgement($0) })
    return report.rendered(as: .terminal, options).components(separatedBy: "\n")
  }

  /// Returns the success rate of `clients`, from the counts of their requests.
  private func successRate(of metric: Metric, _ clients: Labels, in outcome: Outcome) -> Double? {
    func value(_ metric: Metric) -> Double? {
      outcome.value(metric, .value, filter: clients).merged.map { Double($0) }
    }
    guard metric == .callLatency else { return value(.okRatio).map { $0 / 1e6 } }
    guard let answered = value(.callsSucceeded), let failed = value(.callsFailed) else {
      return nil
    }
    return answered + failed > 0 ? answered / (answered + failed) : nil
  }

  /// Checks that the cumulative curve of each region ends at its success rate.
  private func checkEnds(of metric: Metric, in outcome: Outcome, _ text: String) {
    for region in outcome.regions {
      let clients = Labels(.region, region)
      guard let expected = successRate(of: metric, clients, in: outcome) else { continue }
      let requests = outcome.distribution(of: metric, filter: clients)
      let curve = DistributionPanel.Curve(name: "", pen: CurvePen(0), requests: requests)
      let chart = DistributionChart(.cumulative, [DistributionPanel(subject: "", curves: [curve])])
      let heights = chart.heights(of: curve, count: 50).compactMap(\.self)
      XCTAssertEqual(heights, heights.sorted(), text)
      XCTAssertEqual(heights.last ?? -1, expected, accuracy: 1e-5, text)
      guard case .lineCharts(let drawn) = chart.graphics.first else { return XCTFail(text) }
      XCTAssertEqual(drawn[0].curves[0].points.last??.y ?? -1, heights.last ?? 0, accuracy: 1e-9)
      let phases = RunPhase.allCases.map {
        outcome.distribution(of: metric, filter: clients, phase: $0)
      }
      guard !outcome.runs[0].records.contains(where: \.isRequestOverload) else { continue }
      XCTAssertEqual(phases.map(\.unanswered).reduce(0, +), requests.unanswered, text)
    }
  }

  func testEachCumulativeCurveEndsAtItsSuccessRate() throws {
    try forEverySeed(count: LongRun.choose(quick: 2, sample: 12, long: 150)) { draws in
      let design = RandomDesign(troubledEtcd: &draws)
      // A shorter run ends in the middle of most faults, with requests in flight.
      let outcome = try design.outcome(overrides: draws.oneIn(2) ? ["duration=25s"] : [])
      let metric: Metric = design.text.contains("operation: put") ? .writeLatency : .readLatency
      checkEnds(of: metric, in: outcome, design.text)
    }
  }

  func testTheCurvesOfCallsEndAtTheirSuccessRate() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 4, long: 40)) { draws in
      let design = RandomDesign(application: &draws)
      checkEnds(of: .callLatency, in: try design.outcome(), design.text)
    }
  }

  func testAResultOfAnEarlierReleaseShowsItsFailuresToo() throws {
    var outcome = try cutOff("load.mix={\"put\": 1}")
    for dropped in [[Metric.failedOfKind], [.unanswered, .inFlight]] {
      outcome.runs[0].records.removeAll { dropped.contains($0.metric) }
      outcome.runs[0].phased.removeAll { dropped.contains($0.metric) }
      let saved = try ResultFile.decode(ResultFile.encode(outcome))
      checkEnds(of: .writeLatency, in: saved, "without \(dropped)")
    }
  }

  func testTheUsersOfALostRegionKeepTheirFailuresInAComparison() throws {
    try LongRun.require()
    let yaml = """
      duration: 70s
      kubernetes: { controlPlane: us-east-1, nodes: { us-east-1: 2, eu-west-1: 2 },
        users: [us-east-1, eu-west-1] }
      services: [{ name: web, replicas: 4 }]
      load: { from: [us-east-1, eu-west-1], operation: call, service: web,
        arrivals: { poisson: 20/s } }
      faults: [{ at: 20s, kind: regionLoss, region: eu-west-1 }]
      """
    let outcome = try simulate(yaml: yaml)
    let panels = LatencyOverview(summary: ReportSummary([outcome, outcome])).panels(of: .call)
    let failed = outcome.value(.callsFailed, .value, filter: Labels(.region, "aws:eu-west-1"))
      .merged
    XCTAssertGreaterThan(failed ?? 0, 0)
    XCTAssertEqual(panels.last?.curves.map(\.requests.unanswered), [failed ?? 0, failed ?? 0])
  }

  func testFailingEarlyNeverGivesABetterPercentile() {
    forEverySeed(count: 50) { draws in
      let latencies = (0..<draws.int(in: 1...200)).map { _ in Int64(draws.int(in: 1...1_000)) }
      let timeout = Int64(draws.int(in: 1...1_000))
      func quantiles(within limit: Int64) -> [Int64] {
        var answered = Histogram()
        for latency in latencies where latency <= limit { answered.record(latency) }
        let requests = LatencyDistribution(
          answered: answered, unanswered: Int64(latencies.count) - answered.count)
        return requests.quantiles(partsPerMillion: [0, 250_000, 500_000, 900_000, 990_000]).map {
          $0 ?? .max
        }
      }
      for (patient, hasty) in zip(quantiles(within: .max), quantiles(within: timeout)) {
        XCTAssertEqual(hasty, patient <= timeout ? patient : .max)
      }
    }
  }

  func testEveryChartOfADistributionSaysWhatGotNoAnswer() throws {
    let outcome = try cutOff()
    // Of the 59 measured seconds, 45 are lost.
    for kind in [ChartKind.cdf, .percentiles, .histogram] {
      let text = lines([outcome], kind).joined(separator: "\n")
      XCTAssertEqual(text.ranges(of: /7[0-9]% get no answer/).count, 2, text)
    }
    XCTAssert(lines([outcome], .heatmap).contains { $0.contains(/^c +7[0-9]% get no answer/) })
    let strips = lines([outcome], .latency)
    XCTAssertEqual(
      strips.count { $0.contains(/^ +c │.*×.*(100|9[0-9])% get no answer/) }, 2, "\(strips)")
    // A region that never gets an answer has no samples, but keeps its curve.
    let never = try cutOff("faults.0.at=0s", "faults.0.for=2m", "warmup=5s")
    for kind in [ChartKind.cdf, .percentiles] {
      XCTAssertEqual(lines([never], kind).count { $0.contains("c: 100% get no answer") }, 2)
    }
  }

  func testEachFaultHasAPanel() throws {
    let faults = """
      faults=[{ "at": "10s", "for": "10s", "kind": "partition", "isolate": "c" },
        { "at": "40s", "for": "10s", "kind": "slowDisk", "target": "leader", "extra": "90ms" }]
      """.replacing("\n", with: "")
    let panels = LatencyOverview(summary: ReportSummary([try cutOff(faults)])).panels(of: .write)
    XCTAssertEqual(panels.map { $0.curves[1].requests.answeredShare < 0.1 }, [false, true, false])
    XCTAssert(panels[2].subject.contains("at 40 s"), panels[2].subject)
  }

  func testThePanelsOfAChartShareTheirAxis() throws {
    let outcomes = [try cutOff(), try cutOff("load.timeout=10s", "rtt=2ms")]
    for kind in [ChartKind.latency, .cdf, .histogram] {
      let all = lines(outcomes, kind)
      let axes = zip(all, all.dropFirst()).filter { $0.contains("└") && $1.contains(" ms") }
      XCTAssertEqual(axes.count, 2, "\(all)")
      XCTAssertEqual(Set(axes.map { $0 + $1 }).count, 1, "\(axes)")
    }
  }

  func testTheStripOfFailuresConcernsTheClientsOfItsChart() throws {
    // The clients in d are the slowest, but only those in c fail.
    let far = ["regions=[\"a\", \"b\", \"c\", \"d\"]", "rtt=20ms", "rtt.d=90ms"]
    let outcome = try simulate(yaml: Self.cutOff, far + ["load.from=[\"a\", \"c\", \"d\"]"])
    let all = lines([outcome, outcome], .timeline)
    XCTAssert(all[0].hasPrefix("Median write latency from c over time"), all[0])
    let strip = try XCTUnwrap(all.first { $0.hasPrefix("% failed") })
    XCTAssertGreaterThan(strip.count { $0 == "█" }, 30, "All requests of c fail: \(strip)")
    let rate = try XCTUnwrap(all.first { $0.contains("ok/s │") })
    XCTAssert(rate.contains(String(repeating: " ", count: 30)), rate)
  }
}
