import FedsimTestSupport
import ScenarioTesting
import XCTest

/// The claims that fedsim exists to show, for any three cloud regions. `FEDSIM_RUNS` sets the
/// number of cases, and `FEDSIM_SEED` repeats one.
final class ThesisTests: XCTestCase {
  private let runs: Int = LongRun.isFull ? 30 : 1

  /// Returns one etcd cluster with a member in each region, and its leader in the first. Its links
  /// have no jitter, so that no packet is faster than the round trip that the scenario states.
  private func stretched(over regions: [String], faults: String = "") throws -> Scenario {
    try Scenario(
      yaml: """
        duration: 15s
        network: { jitter: none }
        warmup: 5s
        regions: \(regions)
        groups: [{ name: etcd, members: { \(regions[0]): 1, \(regions[1]): 1, \(regions[2]): 1 },
                   leader: \(regions[0]) }]
        load: [{ from: everywhere, operation: put, arrivals: { fixed: 2/s } }]
        faults: [\(faults)]
        """)
  }

  /// Returns a cluster in each region, all of which watch each other.
  private func federated(over regions: [String], faults: String = "", set: [String] = []) throws
    -> Scenario
  {
    try Scenario(
      yaml: """
        duration: 20s
        regions: \(regions)
        groups: [{ name: local, perRegion: 3 }]
        federation: { strategy: peerWatch }
        load: [{ from: everywhere, operation: put, arrivals: { fixed: 2/s }, during: [5s, 10s] }]
        faults: [\(faults)]
        """, set: set)
  }

  func testNoWriteBeatsTheRoundTripOfItsQuorum() throws {
    try forAll(runs: runs) { draw in
      let regions = draw.regions(3)
      let scenario = try stretched(over: regions)
      // A quorum is the leader and its nearer follower.
      let nearest = min(
        try scenario.roundTrip(between: regions[0], and: regions[1]),
        try scenario.roundTrip(between: regions[0], and: regions[2]))
      try scenario.run(seed: draw.seed).expect(
        "client.write.latency min > \(ScenarioDuration(nearest))")
    }
  }

  func testACutOffMinorityServesNoWrite() throws {
    try forAll(runs: runs) { draw in
      let regions = draw.regions(3)
      let minority = try draw.choice(regions)
      // The partition lasts from before the first measured request until the end.
      let cut = "{ at: \(draw.int(1...4))s, kind: partition, isolate: \(minority) }"
      try stretched(over: regions, faults: cut).run(seed: draw.seed).expect(
        "client.write.latency{region=\(minority)} count = 0", "client.write.latency count > 0")
    }
  }

  func testLocalWritesOfAFederationDoNotDependOnDistance() throws {
    try forAll(runs: runs) { draw in
      let regions = draw.regions(3)
      let far = draw.duration(.milliseconds(100) ... .milliseconds(900))
      let medians = try ["rtt=20ms", "rtt=\(far)"].map { distance in
        // The median of a few dozen writes would vary by more than the tolerance.
        try federated(over: regions, set: [distance, #"load.0.arrivals={"poisson":"20/s"}"#])
          .run(seed: draw.seed)
          .duration("client.write.latency p50")
      }
      try require(medians[1] < medians[0] * 1.2, "the medians are \(medians)")
    }
  }

  func testCopiesOfAFederationConvergeAfterAPartition() throws {
    try forAll(runs: runs) { draw in
      let regions = draw.regions(3)
      let cut = "{ at: 7s, for: \(draw.int(1...6))s, kind: partition, isolate: \(regions[0]) }"
      try federated(over: regions, faults: cut).run(seed: draw.seed).expect(
        "federation.changes.delivered > 0", "federation.changes.pending = 0",
        "federation.changes.lost = 0")
    }
  }
}
