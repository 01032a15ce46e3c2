import ClusterTesting
import XCTest

/// Properties of fedsim's federation on random cloud regions, under network, disk, clock and
/// process faults. Every trial also has the checks of `fedsim check --federation`, such as
/// convergence. `FEDSIM_RUNS` sets the number of trials, and `FEDSIM_SEED` repeats one.
final class FederationProperties: XCTestCase {
  private typealias Property = ClusterInvariant<FederatedCluster>

  private func check(
    _ property: Property, under strategy: FederatedCluster.Strategy,
    faults: [FaultKind] = FaultKind.defaults, function: String = #function
  ) throws {
    let summary = try simulate(
      FederatedCluster.self, options: .init(strategy), runs: 3, invariants: [property],
      function: function
    ) {
      ($0.regions, $0.faultKinds) = (.any(3), faults)
      // Other tests check determinism, which would run a trial twice.
      $0.checks.remove(.deterministic)
    }
    // Some trials only lose a few messages, so a single seed may have no fault.
    if summary.runs > 1 { XCTAssertGreaterThanOrEqual(summary.counts.faultsBegun, 3, function) }
  }

  func testEveryClusterDiscoversExactlyTheExporters() throws {
    let property = Property.eventually("discovery converges", within: .seconds(15)) { clusters in
      let exporters = clusters.filter(\.exportsService).map(\.id)
      return clusters.allSatisfy { $0.discoveredClusters == exporters }
    }
    try check(property, under: .gossip)
  }

  func testACopyHasOnlyValuesThatItsOwnerHasHeld() throws {
    let property = Property.always("copies come from the owner", remembering: Set<Int64>()) {
      clusters, written in
      if let value = clusters[NodeID(0)]?.value(ofObject: 0) { written.insert(value) }
      return clusters.compactMap { $0.value(ofObject: 0) }.allSatisfy(written.contains)
    }
    // An owner that crashes within a step can send a value that no invariant has seen it hold.
    try check(property, under: .peerWatch, faults: FaultKind.defaults.filter { $0 != .crashAtStep })
  }

  func testAHubNeverGivesASecretToTheClusterThatMustNotHaveIt() throws {
    let property = Property.always("secrets stay away") { clusters in
      clusters[NodeID(clusters.memberCount - 1)]?.value(ofObject: 2) == nil
    }
    try check(property, under: .hubPush)
  }

  func testNoClusterDiscoversEndpointsInTheHubWhichExportsNone() throws {
    let property = Property.always("only exporters are discovered") { clusters in
      clusters.allSatisfy { !$0.discoveredClusters.contains(NodeID(0)) }
    }
    try check(property, under: .karmada)
  }
}
