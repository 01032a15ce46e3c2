import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Something that the engine or the clients report to the observers of a run.
public enum RunObservation: Sendable {
  case engine(EngineObservation)

  /// An operation of the measured period began.
  case operationOffered(RequestSnapshot)
  /// The operation at `index` of `ClientContext.endedOperations` ended. A guarded update comes with
  /// its state.
  case operationEnded(OperationID, index: Int, OperationOutcome, GuardedUpdate?)
  /// A transaction of a measured, guarded update that was due at the given time found that its key
  /// had changed.
  case updateConflicted(LoadIndex, SimTime)
  /// This many writes of an API server were skipped, and count as successful.
  case writesSkipped(LoadIndex, count: Int)
  /// The clients of a load were lost with their region, or came back.
  case clientsLost(LoadIndex)
  case clientsReturned(LoadIndex)
  /// A client in region `to` read an object of region `from` at `member`.
  case read(KeyID, Staleness, member: MemberIndex, from: Int, to: Int)
  /// A lookup returned its endpoints. `deadFor` is the longest time for which one of them had been
  /// dead, and nil if all were alive.
  case resolved(region: Int, isLocal: Bool, deadFor: SimDuration?)
  /// A lookup of a load has returned no endpoint. It has a cause once the service is exported.
  case foundNothing(load: LoadIndex, due: SimTime, service: Int, cause: String?)

  /// These calls of services have ended, or were in flight at the end of the run.
  case callsEnded([CallRecord])
  /// What else would have failed a call that has just failed.
  case hiddenFailures([AttemptFailure], LoadIndex, began: SimTime)
  indirect case capacityChanged(CapacitySample)

  case namedObjects(NamedObjectObservation)
  case lease(LeaseObservation)
  /// Something happened to the watcher with this index.
  case watch(Int, WatchObservation)
  /// A member without a leader refused or ended a watch.
  case watchRefused(LoadIndex)
  /// A member was the first to apply a revision. This and the next two are emitted only in runs
  /// with watchers.
  indirect case revisionCommitted(MemberIndex, ChangeLog.Origin)
  case revisionApplied(MemberIndex, Revision)
  case storeCompacted(MemberIndex)
  /// A cluster begins a new history with the store of this member.
  case storeRestored(MemberIndex)

  /// A Kubernetes cluster, by its index in the plan, began with these objects or reports something.
  indirect case kubernetesBegan(cluster: Int, ObjectCache)
  indirect case kubernetes(cluster: Int, ClusterReport)
  /// These two are emitted once a second. The second says that a change could not reach the
  /// clusters with these indexes, of which a cluster without Kubernetes has none.
  indirect case controlPlaneSampled(cluster: Int, ControlPlaneState)
  case deliveryBlocked([(cluster: Int?, blocker: Blocker)])
}

/// Something that happened to one lease.
public enum LeaseObservation: Sendable {
  /// A member was the first to apply the grant of a lease, or a lessor renewed the lease.
  case renewed(KeyLeaseID, ttl: SimDuration)
  /// A member was the first to apply the revocation of a lease, which deleted `keyCount` keys.
  case revoked(KeyLeaseID, keyCount: Int, MemberIndex)
  /// The holder of the lease has died, and will not renew it again.
  case abandoned(KeyLeaseID)
  /// A holder of the load has sent a keepalive, which has this to wait for.
  case obstructed(LoadIndex, RenewalObstacle)
}

/// Something that happened to one watcher.
public enum WatchObservation: Sendable {
  case created(LoadIndex, KeyRange)
  /// The watcher began afresh, at its start or after a list.
  case started(from: Revision)
  /// A member confirmed the watch on a new connection.
  case connected(MemberIndex)
  /// The first response after a reconnection arrived.
  case resumed
  /// The events of a response that left the member at `sent` arrived.
  case received([KeyEvent], from: MemberIndex, sent: SimTime)
  case progress(Revision)
  /// The member canceled the watch because its history is compacted up to this revision.
  case compacted(Revision)
  /// The watcher must list again, because its cluster was restored.
  case invalidated
  case relisted(took: SimDuration)
  /// The watcher was lost with its region.
  case stopped
}
