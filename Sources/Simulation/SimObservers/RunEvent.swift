import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Something that happened in a traced run, at the engine's current time.
public enum RunEvent: Sendable {
  /// Something happened to the Raft node of a member of a followed cluster.
  case raft(MemberIndex, RaftActivity)
  case timeline(TimelineEvent)
  case roleChanged(MemberIndex, MemberOutput.RoleChange)
  /// `Group.reachableLeader` of a cluster took a new value.
  case leaderChanged(ClusterID, MemberIndex?)
  /// An operation of any client succeeded or failed.
  case requestEnded(EndedRequest)
  /// The followed request passed a stage outside of Raft.
  case request(RequestStage)
  /// Something happened above Raft, in a run that traces the whole system.
  indirect case system(SystemEvent)
}

/// An operation of a client that has succeeded or failed.
public struct EndedRequest: Sendable {
  /// The ID under which members know it, which no other operation of the run has.
  package let id: MemberRequestID
  package let kind: LoadPlan.Operation
  package let key: KeyID
  /// The index of its load in the plan.
  package let load: Int
  /// The cluster that got its last attempt.
  package let cluster: ClusterID
  package let due: SimTime
  package let ended: SimTime
  /// Whether it was due in the measured period.
  package let isMeasured: Bool
  /// The error that its client got; nil if it succeeded.
  package let error: String?

  init(_ id: OperationID, _ operation: Operation, succeeded: Bool, _ engine: Engine) {
    (self.id, kind, load) = (id.request, operation.kind, operation.load.number)
    (key, cluster) = (operation.key, engine.cluster(of: operation.member))
    (due, ended, isMeasured) = (operation.intended, engine.now, operation.isMeasured)
    error = succeeded ? nil : (operation.failure ?? .unanswered).text
  }
}

/// A stage of one attempt at a request.
public enum RequestStage: Sendable {
  /// The client has no connection, not even to `member`, which is its nearest endpoint.
  case waitsForConnection(to: MemberIndex)
  /// The client sent an attempt to `member`, over a link whose median delay is `delay`.
  case sent(to: MemberIndex, over: ConnectionID, delay: SimDuration)
  /// The request reached a member, or left the queue of that member's processor.
  case arrived(at: MemberIndex)
  case admitted
  /// The member passed the request on to `member` of the cluster that owns the object.
  case forwarded(to: MemberIndex)
  /// A ReadIndex round began that will answer the read.
  case joinedReadRound
  /// The member sent its response or an error.
  case responded
  /// The response reached the member that had forwarded the request.
  case relayed
  /// The response reached the client. `error` is nil for a success.
  case responseArrived(error: String?)
}
