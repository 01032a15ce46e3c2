import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue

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

  /// The revision of the store, from which all state in this extension follows.
  package var revision: UInt64 { UInt64(store.revision.rawValue) }

  /// The clusters of which the store has endpoints of the service.
  package var discoveredClusters: [NodeID] {
    let clusters = service?.answer(from: agent.cluster, store, lost: ClusterSet())
    return clusters?.members.map { NodeID(Int($0.index)) } ?? []
  }
}
