import FedsimFederation
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// The messages between clusters travel on the same TCP as those of etcd.
final class FederationNetworkTests: XCTestCase {
  /// Every strategy and preset, except those that gossip by UDP.
  private static let designs: [String] =
    FederationStrategy.allCases.filter { $0 != .gossip }.map { "strategy: \($0.rawValue)" }
    + FederationPreset.allCases.filter { $0 != .serf }.map { "preset: \($0.rawValue)" }
    + ["preset: make-mirror, mirrorBeside: source"]

  /// Returns a scenario of two clusters with a round trip of 80 ms.
  private func scenario(_ federation: String, load: String, faults: String = "") -> String {
    """
    duration: 60s
    regions: [east, west]
    links: [{ between: [east, west], rtt: 80ms }]
    groups: [{ name: local, perRegion: 1 }]
    federation: { \(federation) }
    load: { operation: put, \(load) }
    faults: [\(faults)]
    """
  }

  private func cut(_ timing: String) -> String { "{ kind: partition, isolate: west, \(timing) }" }

  func testOneCutBelowTwoSecondsAddsLessThanTenSecondsOfLag() throws {
    try LongRun.require()
    for (index, design) in Self.designs.enumerated() {
      for seed in 1...UInt64(4) {
        var draws = Draws(seed: seed, .operations, UInt64(index))
        let (start, length) = (5_000 + draws.below(15_000), 1 + draws.below(1_999))
        let direction = draws.below(3) == 0 ? ", oneWay: true" : ""
        let region = ["east", "west"][Int(draws.below(2))]
        let fault =
          "{ kind: partition, isolate: \(region), at: \(start)ms, for: \(length)ms\(direction) }"
        let load = "from: everywhere, arrivals: { poisson: 0.7/s }"
        let yaml = scenario(design, load: load, faults: fault)
        let quiet = try simulate(yaml: scenario(design, load: load), seed: seed)
        let outcome = try simulate(yaml: yaml, seed: seed)
        XCTAssertGreaterThan(outcome.histogram(.syncLag).count, 0, yaml)
        XCTAssertLessThan(
          outcome.seconds(.syncLag), quiet.seconds(.syncLag) + 10, "\(seed)\n\(yaml)")
        // This includes the writes that are forwarded to a hub.
        XCTAssertEqual(outcome.sum(.operationsFailed), 0, "\(seed)\n\(yaml)")
      }
    }
  }

  func testRepeatedShortCutsDoNotAddUp() throws {
    try LongRun.require()
    for design in [
      "strategy: peerWatch", "strategy: hubPush", "preset: karmada-pull", "preset: ocm",
    ] {
      for timing in ["for: 300ms, every: 1s", "for: 500ms, every: 5s"] {
        let yaml = scenario(
          design, load: "from: east, arrivals: { poisson: 2/s }", faults: cut("at: 10s, \(timing)"))
        XCTAssertLessThan(try simulate(yaml: yaml).seconds(.syncLag), 10, yaml)
      }
    }
  }

  /// TCP retransmits after about 9, 18 and 36 s, and the hub gives the call up after 30 s. Its next
  /// attempt would wait for a backoff of a minute.
  func testACallThatTheHubHasGivenUpStillArrives() throws {
    let yaml = scenario(
      "strategy: hubPush, controllers: { retry: { min: 1m, max: 1m } }",
      load: "from: east, arrivals: { every: 1s }, during: [1s, 4500ms]",
      faults: cut("at: 3500ms, for: 25s"))
    let outcome = try simulate(yaml: yaml)
    XCTAssertEqual(outcome.seconds(.syncLag), 37, accuracy: 5)
    XCTAssertEqual(outcome.sum(.changesPending), 0)
  }

  /// At 3% and 80 ms, the formula of Mathis and others allows about 130 kB/s.
  func testLossLimitsTheThroughputOfAWatch() throws {
    try LongRun.require()
    for (size, keepsUp) in [(2_000, true), (15_000, false)] {
      let yaml = scenario(
        "strategy: peerWatch", load: "from: east, arrivals: { poisson: 20/s }, valueSize: \(size)",
        faults: "{ kind: linkLoss, between: [east, west], loss: 3%, at: 5s, for: 30s }")
      XCTAssertEqual(try simulate(yaml: yaml).seconds(.syncLag) < 5, keepsUp, yaml)
    }
  }

  /// Each list has 1 MB, which takes about 8 s.
  func testAListThatTakesLongerThanTheTimeoutOfASilentStreamArrives() throws {
    let yaml = scenario(
      "strategy: snapshotDiff, streamDeadAfter: 2s",
      load:
        "from: east, arrivals: { every: 20s }, keys: { count: 100, exist: true }, valueSize: 10000")
    let outcome = try simulate(yaml: yaml, ["network.bandwidth=\"1Mbit/s\""])
    XCTAssertEqual(outcome.histogram(.syncLag).count, 2)
    XCTAssertEqual(outcome.seconds(.syncLag), 9, accuracy: 2)
  }

  /// A renewal leaves within 2 s of the cut, and TCP retransmits it after about 4.5, 9 and 18 s.
  func testAnAgentExitsOnlyIfItsRenewalTakesTenSeconds() throws {
    for (length, exits): (Int, Int64) in [(4, 0), (13, 1)] {
      let yaml = scenario(
        "preset: karmada-pull", load: "from: east, arrivals: { every: 5s }",
        faults: cut("at: 10s, for: \(length)s"))
      XCTAssertEqual(try simulate(yaml: yaml).sum(.agentExits), exits, yaml)
    }
  }

  /// In a silent cut of 10 s, TCP would not retransmit before 17 s.
  func testARefusingPartitionLeavesNoConnectionToBackOff() throws {
    for (design, region) in [("hubPush", "east"), ("hubPush", "west"), ("hubPull", "east")] {
      let retry = "controllers: { retry: { max: 1s } }"
      let backoff = design == "hubPull" ? ", backoff: { min: 500ms, max: 1s }" : ""
      let yaml = scenario(
        "strategy: \(design), \(retry)\(backoff)",
        load: "from: \(region), arrivals: { poisson: 10/s }",
        faults: cut("at: 10s, for: 10s, refuse: true"))
      let outcome = try simulate(yaml: yaml)
      XCTAssertLessThan(outcome.seconds(.syncLag), 13, yaml)
      XCTAssertLessThan(outcome.seconds(.unserved), 13, yaml)
    }
  }

  func testARunWarnsOnlyIfAShortCutHasDestroyedCallsOfUsers() throws {
    let table: [(pods: String, cut: String, isWarned: Bool)] = [
      ("west", "for: 1s", true), ("west", "for: 4s", true), ("west", "for: 5s", false),
      ("west", "for: 1s, refuse: true", false), ("east", "for: 1s", false),
    ]
    for (pods, timing, isWarned) in table {
      let yaml = scenario(
        "strategy: peerWatch, services: [{ name: shop, endpoints: { \(pods): 1 } }]",
        load: "from: east, arrivals: { fixed: 5/s }", faults: cut("at: 10s, \(timing)"))
      let outcome = try simulate(yaml: yaml, ["load.operation=call"])
      XCTAssertEqual(outcome.warnings.map(\.code), isWarned ? ["W221"] : [], yaml)
    }
  }

  /// Gossip repeats a change for a few rounds, and then only the exchange of each minute has it.
  func testACutDestroysTheDatagramsOfGossip() throws {
    let yaml = scenario(
      "strategy: gossip", load: "from: east, arrivals: { every: 1s }, during: [1s, 2500ms]",
      faults: cut("at: 1500ms, for: 6s"))
    let lags = try (1...5).map { try simulate(yaml: yaml, seed: $0).seconds(.syncLag) }
    XCTAssertGreaterThan(lags.max() ?? 0, 20)
  }
}
