import FedsimFederation
import FedsimKeyValue
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// One mutation of a log entry, as the first member of a cluster has just applied it.
struct AppliedChange {
  let mutation: Mutation
  let cluster: ClusterID
  /// The etcd member that applied the entry.
  let member: MemberIndex
  /// The revision of the member's store after the entry.
  let revision: Revision
  let index: LogIndex

  var key: KeyID { mutation.key }
  var value: Value { mutation.value }
  /// The identity of the written value; nil for a deletion or a removal marker.
  var identity: UInt64? { mutation.identity }

  /// Returns when the leader appended the entry to its log; now if that is no longer known.
  func proposalTime(_ engine: Engine) -> SimTime {
    let time = engine.groups[cluster].traces.commits.trace(of: index)?.proposed ?? .zero
    return time > .zero ? min(time, engine.now) : engine.now
  }

  /// Returns whether the key had a value other than a removal marker before this change.
  func replacesLiveValue(in store: Store) -> Bool {
    store.record(of: key, asOf: Revision(revision.rawValue - 1))?.value.isRemoval == false
  }
}

extension Mutation {
  /// The written value; for a deletion, an empty value with identity 0.
  var value: Value {
    switch self {
    case .put(_, let value), .compareAndSwap(_, _, let value): value
    case .delete: Value(identity: 0, sizeInBytes: 0)
    }
  }
  /// The identity of the written value; nil for a deletion or a removal marker.
  public var identity: UInt64? { value.liveIdentity }
}

extension Value {
  /// The identity that clients see; nil for a removal marker.
  var liveIdentity: UInt64? { isRemoval ? nil : identity }
}

extension Store {
  /// Returns the identity of the value of `key`; nil if it is absent or a removal marker.
  func liveIdentity(of key: KeyID) -> UInt64? { record(of: key)?.value.liveIdentity }

  /// Returns whether this hub store has a Work that assigns `object` to `cluster`.
  public func hasWork(on object: KeyID, for cluster: ClusterID, _ catalogue: ObjectCatalogue)
    -> Bool
  {
    liveIdentity(of: catalogue.key(.work(cluster), of: object)) != nil
  }

  /// Returns whether this hub store has marked `object` for foreground deletion.
  func isTerminating(_ object: KeyID, _ catalogue: ObjectCatalogue) -> Bool {
    record(of: catalogue.key(.deletion, of: object)) != nil
  }
}
