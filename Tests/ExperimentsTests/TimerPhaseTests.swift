import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimTestSupport
import XCTest

/// Timers start at a phase that depends on the seed, so no start of a fault is special.
final class TimerPhaseTests: XCTestCase {
  /// A scenario whose result depends on where in a timer's period its fault starts.
  private struct Case {
    var timer: String
    /// Two starts in seconds, whose results have little in common if the phase is fixed.
    var starts: [Int]
    var metric: Metric
    var statistic: Statistic = .value
    /// Returns the scenario for a start.
    var yaml: (Int) -> String
  }

  private let seeds: ClosedRange<UInt64> = 1...12

  /// Returns a scenario of two one-member clusters, whose rare heartbeats make long runs cheap.
  private func twoClusters(for seconds: Int, groupKeys: String = "", _ rest: String) -> String {
    """
    duration: \(seconds)s
    warmup: 5s
    regions: [{ name: a, rtt: { b: 4ms } }, b]
    groups: [{ name: local, perRegion: 1, heartbeat: 1s, electionTimeout: 5s\(groupKeys) }]
    \(rest)
    """
  }

  /// Returns the federation's `keys` with a service in `a`, and a load that calls it from `b`.
  private func service(_ keys: String, calledDuring span: ClosedRange<Int>) -> String {
    """
    federation: { \(keys), staleEndpoints: withdrawAll,
      services: [{ name: shop, endpoints: { a: 1 } }] }
    load: [{ from: b, operation: call, service: shop, timeout: 1s, arrivals: { fixed: 4/s },
      during: [\(span.lowerBound)s, \(span.upperBound)s] }]
    """
  }

  private var cases: [Case] {
    [
      Case(timer: "bookmarks", starts: [17, 19], metric: .callsToDeadFor) { [self] start in
        let keys = "strategy: peerWatch, bookmarkEvery: 8s, streamDeadAfter: 6s"
        return twoClusters(
          for: start + 8,
          """
          \(service(keys, calledDuring: start - 1...start + 8))
          faults: [{ at: \(start)s, kind: regionLoss, region: a }]
          """)
      },
      Case(timer: "compaction", starts: [18, 22], metric: .federationResyncs) { [self] start in
        twoClusters(
          for: start + 22, groupKeys: ", compactEvery: 10s",
          """
          federation: { strategy: peerWatch, streamDeadAfter: 3s,
            backoff: { min: 500ms, max: 500ms } }
          load: [{ from: a, operation: put, arrivals: { fixed: 2/s }, keys: { count: 2 } }]
          faults: [{ at: \(start)s, for: 14s, kind: partition, isolate: b }]
          """)
      },
      Case(timer: "hub leases", starts: [10, 170], metric: .failover, statistic: .max) {
        [self] start in
        twoClusters(
          for: start + 545,
          """
          federation: { strategy: hubPull, hub: a, health: clusternet }
          load: [{ from: a, operation: put, arrivals: { every: 1h }, keys: { count: 1 } }]
          faults: [{ at: \(start)s, kind: regionLoss, region: b }]
          """)
      },
      Case(timer: "SWIM's retries", starts: [10, 25], metric: .operationsFailed) { [self] start in
        twoClusters(
          for: start + 85,
          """
          \(service("preset: serf", calledDuring: start + 45...start + 85))
          faults: [{ at: \(start)s, for: 45s, kind: partition, isolate: a }]
          """)
      },
      Case(timer: "published verdicts", starts: [10, 12], metric: .callsToDeadFor) { [self] start in
        twoClusters(
          for: start + 15,
          """
          \(service("preset: lighthouse", calledDuring: start - 1...start + 15))
          faults: [{ at: \(start)s, kind: regionLoss, region: a }]
          """)
      },
      // This release of OpenShift kills an API server after three failed probes instead of eight.
      Case(timer: "liveness probes", starts: [10, 15], metric: .apiRestarts) { start in
        """
        duration: \(start + 30)s
        regions: [a]
        kubernetes: { distribution: openshift, version: "1.29", controlPlane: { a: 1 }, nodes: 1,
          podsPerNode: 0, rollout: false, etcd: { heartbeat: 1s, electionTimeout: 5s } }
        faults: [{ at: \(start)s, for: 26s, kind: pause, target: a }]
        """
      },
    ]
  }

  func testTheStartOfAFaultDoesNotMoveTheDistributionOfTheResult() throws {
    // The sample has one timer for each kind of fault.
    let sample = cases.filter { ["bookmarks", "compaction", "liveness probes"].contains($0.timer) }
    for item in LongRun.choose(quick: [cases[0]], sample: sample, long: cases) {
      let samples = try item.starts.map { try results(of: item, startingAt: $0) }
      let message = "\(item.timer): \(samples)"
      XCTAssertTrue(samples.allSatisfy { Set($0).count > 1 }, message)
      // A fixed phase gives a distance of about 1.
      XCTAssertLessThan(distance(samples[0], samples[1]), 0.7, message)
    }
  }

  /// Linkerd compares every 10 minutes, and its watches are reopened after 5 to 10 minutes. The
  /// edit comes after the first comparison, so only a later watch can repair it.
  func testAntiEntropyOutlivesAWatchThatIsShorterThanItsInterval() throws {
    try LongRun.require()
    let yaml = twoClusters(
      for: 1_300,
      """
      federation: { preset: linkerd }
      load:
        - { name: owners, from: a, operation: put, arrivals: { every: 1h },
            keys: { count: 1, exist: true } }
        - { name: edits, from: b, operation: put, objects: others, manualEdit: true,
            arrivals: { fixed: 2/s }, during: [610s, 611s], keys: { count: 1, exist: true } }
      """)
    for seed in UInt64(1)...2 {
      let outcome = try simulate(yaml: yaml, seed: seed)
      XCTAssertEqual(outcome.sum(.federationResyncs), 1, "seed \(seed)")
      // A digest may wait up to a minute for the next bookmark.
      XCTAssertLessThan(outcome.seconds(.drift), 600 + 61, "seed \(seed)")
    }
  }

  /// Returns the result of `item` for each seed.
  private func results(of item: Case, startingAt start: Int) throws -> [Int64] {
    let read = ScenarioReader.read(bytes: Array(item.yaml(start).utf8), name: "test.yaml")
    let plan = try XCTUnwrap(read.plan, "\(item.timer): \(read.diagnostics.map(\.message))")
    let experiment = Experiment(plan: plan)
    let outcome = plan.outcome(of: try seeds.map { try experiment.run(seed: $0) })
    return outcome.value(item.metric, item.statistic).perSeed.map { $0.value ?? 0 }
  }

  /// Returns the Kolmogorov-Smirnov distance of two samples of the same size.
  private func distance(_ first: [Int64], _ second: [Int64]) -> Double {
    let gaps = (first + second).map { limit in
      abs(first.count { $0 <= limit } - second.count { $0 <= limit })
    }
    return Double(gaps.max() ?? 0) / Double(first.count)
  }
}
