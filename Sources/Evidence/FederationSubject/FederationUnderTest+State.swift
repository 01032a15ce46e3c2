import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

// The state that users' invariants can read through `ClusterTesting`.
extension FederationUnderTest {
  /// Returns whether this cluster accepts the writes of the object `number`.
  package func owns(object number: Int) -> Bool {
    0..<options.objects ~= number && catalogue.owner(ofObject: number) == agent.cluster
  }

  /// Returns the client's value in the object `number`; nil if the cluster does not have it.
  package func value(ofObject number: Int) -> Int64? {
    guard 0..<options.objects ~= number,
      let value = store.record(of: KeyID(UInt32(catalogue.clusterCount + number)))?.value,
      !value.isRemoval
    else { return nil }
    if options.isScripted { return Int64(Int32(truncatingIfNeeded: value.identity)) }
    // The lowest byte of a workload holds its replica count, which differs between the copies.
    return Int64(bitPattern: value.identity) >> (options.workload(number) == nil ? 0 : 8)
  }

  /// The revision of the store, from which all state in this extension but a lookup follows.
  package var revision: UInt64 { UInt64(store.revision.rawValue) }

  /// The clusters of which the store has endpoints of the service.
  package var discoveredClusters: [NodeID] { clusters(withEndpointsBesides: ClusterSet()) }

  /// The clusters that a lookup of the service returns here.
  package var resolvedClusters: [NodeID] {
    clusters(withEndpointsBesides: lostClusters(at: lastEventTime))
  }

  /// Returns the clusters that this one considers unreachable.
  func lostClusters(at now: SimTime) -> ClusterSet {
    options.mutant == .deadEndpoints ? ClusterSet() : agent.unreachableSources(at: now)
  }

  private func clusters(withEndpointsBesides lost: ClusterSet) -> [NodeID] {
    let clusters = service?.answer(from: agent.cluster, store, lost: lost)
    return clusters?.members.map { NodeID(Int($0.index)) } ?? []
  }
}
