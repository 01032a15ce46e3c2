import FedsimKeyValue

/// The object itself, or one of the records that controllers keep about it under a derived key.
public enum ObjectRole: Hashable, Sendable {
  /// The object, or a replication cursor.
  case object
  /// A hub's decision in which clusters the object runs.
  case binding
  /// The aggregated status of all copies.
  case status
  /// The version of a copy, where versions can arrive out of order.
  case stamp
  /// The object's `metadata.deletionTimestamp`.
  case deletion
  /// The state and the heartbeat lease of a cluster. Both are derived from its cursor key.
  case cluster, lease
  /// The placement policy of a hub, derived from its cursor key.
  case policy
  /// The Work that assigns the object to a member cluster.
  case work(ClusterID)
  /// The status that a member cluster has reported for its Work.
  case report(ClusterID)
  /// The number of ready pods that a member cluster has reported for a workload.
  case readiness(ClusterID)
  /// The copy of a workload whose rollout a member cluster has reported as complete.
  case rolledOut(ClusterID)
  /// A key that does not belong to the federation, such as that of a Kubernetes pod or Lease.
  case foreign
}

// Derived keys are computed from the key of their object, and have no names.
extension ObjectCatalogue {
  private static var firstWork: Int { 8 }

  /// The number of keys that each object needs, including its own.
  private var roleCount: Int { firstReadiness + 2 * clusterCount }

  private var firstReadiness: Int { Self.firstWork + 2 * clusterCount }

  /// The index of the first key that the federation does not use.
  public var firstForeignKey: Int { keyCount * roleCount }

  /// Returns the key of the record with `role` for the object `key`.
  public func key(_ role: ObjectRole, of key: KeyID) -> KeyID {
    let offset =
      switch role {
      case .object, .foreign: 0
      case .binding: 1
      case .status: 2
      case .stamp: 3
      case .deletion: 4
      case .cluster: 5
      case .lease: 6
      case .policy: 7
      case .work(let member): Self.firstWork + 2 * Int(member.index)
      case .report(let member): Self.firstWork + 1 + 2 * Int(member.index)
      case .readiness(let member): firstReadiness + 2 * Int(member.index)
      case .rolledOut(let member): firstReadiness + 1 + 2 * Int(member.index)
      }
    return KeyID(UInt32(truncatingIfNeeded: offset * keyCount) &+ key.index)
  }

  /// Returns the role and the object that `key` stands for.
  public func meaning(of key: KeyID) -> (role: ObjectRole, object: KeyID) {
    let index = Int(key.index)
    guard index >= keyCount else { return (.object, key) }
    guard index < firstForeignKey else { return (.foreign, key) }
    let offset = index / keyCount
    let role: ObjectRole =
      switch offset {
      case 0: .object
      case 1: .binding
      case 2: .status
      case 3: .stamp
      case 4: .deletion
      case 5: .cluster
      case 6: .lease
      case 7: .policy
      case firstReadiness... where offset % 2 == 0:
        .readiness(ClusterID((offset - firstReadiness) / 2))
      case firstReadiness...: .rolledOut(ClusterID((offset - firstReadiness) / 2))
      case _ where offset % 2 == 0: .work(ClusterID((offset - Self.firstWork) / 2))
      default: .report(ClusterID((offset - Self.firstWork) / 2))
      }
    return (role, KeyID(UInt32(index - offset * keyCount)))
  }

}
