import FedsimFederation
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimKernel

/// Something that happened at the engine's current time, reported to the observers of the run.
public enum EngineObservation: Sendable {
  /// The measured period began, in a scenario without a fixed warm-up.
  case measuringBegan
  /// A member began an fsync of its log, or a commit of its backend, that takes this long.
  case walSync(MemberIndex, SimDuration)
  case backendCommit(MemberIndex, SimDuration)
  /// A member changed its role while `leader` was the reachable leader of its cluster.
  case roleChanged(MemberIndex, MemberOutput.RoleChange, leader: MemberIndex?)
  /// `Group.leader` or `Group.reachableLeader` of a cluster took a new value.
  case leaderChanged(ClusterID, MemberIndex?)
  case reachableLeaderChanged(ClusterID, MemberIndex?)
  /// A cluster was rebuilt from the entries up to `keptIndex`.
  case clusterRebuilt(ClusterID, keptIndex: LogIndex)
  /// A fault or an operator's step began. If it is temporary, `disruptionEnded` follows.
  case disruptionBegan(isTemporary: Bool)
  case disruptionEnded

  /// An amount to add to a counter. Adding zero makes the counter appear in the result.
  indirect case count(Metric, Labels, Int64)
  /// An amount to add to a counter of one phase.
  indirect case countInPhase(Metric, Labels, Int64, RunPhase)
  /// An amount to add to a counter of one period.
  indirect case countInPeriod(Metric, Labels, Int64, PeriodPosition)
  /// A value to add to a distribution.
  indirect case sample(Metric, Labels, Int64)
  indirect case timeline(TimelineEvent)
  indirect case violation(SafetyViolation)
  /// The run reached a situation that an owner and its observer identify by number, such as one
  /// that tests an invariant. Unlike `custom`, it does not allocate.
  case reached(Int)
  /// An observation of a type that an owner and its observer agree on.
  indirect case custom(any Sendable)

  /// A member learned of another leader, or lost it. Emitted only after `emitDetails`.
  case knownLeaderChanged(MemberIndex, leader: MemberIndex?)
  /// A member applied an entry. Emitted only after `emitDetails`.
  case applied(MemberIndex, LogIndex)
  /// Something happened to a member's Raft node. Emitted only after `emitRaftActivity`.
  indirect case raft(MemberIndex, RaftActivity)
}

/// An input of one member's Raft node, or the loss of one.
public enum RaftActivity: Sendable {
  case stepped(CoreNote)
  /// A stalled connection holds a message to the member, which is delivered or lost later.
  case held(Message)
  /// The network lost a message to the member.
  case lost(Message, sent: SimTime)
  /// A message that left its sender at `sent` is about to be passed to the Raft node. Its `from`
  /// is the last hop, also for a request that a former leader has passed on.
  case delivered(Message, sent: SimTime)
  /// A message reached the member while it was down.
  case missed(Message, sent: SimTime)
  case crashed
  /// The member received a proposal from `Engine.proposeLater`.
  case deferredProposal
  /// The member's log had entries before the run began.
  case preloaded
}

/// The observations that have not been collected yet. It is a class so that code can emit without
/// having write access to the engine.
@usableFromInline @safe final class ObservationBuffer {
  // The buffer is accessed for every event, and its accesses never overlap.
  @usableFromInline @exclusivity(unchecked) var items: ContiguousArray<EngineObservation> = []
}

extension Engine {
  /// The observations that have been emitted since `clearObservations`, oldest first.
  @inlinable public var observations: ContiguousArray<EngineObservation> { unsafe emitted.items }
  @inlinable public var hasObservations: Bool { unsafe !emitted.items.isEmpty }

  public func emit(_ observation: consuming EngineObservation) {
    unsafe emitted.items.append(observation)
  }

  /// Emits a violation of `invariant`, which is a name in the catalog of invariants.
  public func emitViolation(of invariant: String, at time: SimTime? = nil, _ text: String) {
    let time = (time ?? now).nanoseconds
    emit(.violation(SafetyViolation(invariant: invariant, time: time, text: text)))
  }

  /// Discards `observations` after they have been passed on.
  public mutating func clearObservations() {
    while hasObservations { unsafe emitted.items.removeLast() }
  }

  /// Turns on the observations of applied entries and of the leader that each member knows.
  public mutating func emitDetails() { isVerbose = true }

  /// Turns the observations of everything that happens to the Raft nodes of `cluster` on or off.
  public mutating func emitRaftActivity(of cluster: ClusterID, isOn: Bool = true) {
    (tracesRaft, groups[cluster].isTraced) = (true, isOn)
    for member in groups[cluster].members {
      if isOn { members[member].keepNotes() } else { members[member].stopKeepingNotes() }
      emitDetails(of: member)
      if members[member].appliedIndex > 0 { trace(member, .preloaded) }
      if !members[member].isUp { trace(member, .crashed) }
    }
  }

  func trace(_ member: MemberIndex, _ activity: @autoclosure () -> RaftActivity) {
    if tracesRaft, groups[cluster(of: member)].isTraced { emit(.raft(member, activity())) }
  }

  func emitTimeline(_ kind: TimelineEvent.Kind, _ member: MemberIndex, term: Term = 0) {
    let event = TimelineEvent(
      time: now.nanoseconds, kind: kind, cluster: name(of: cluster(of: member)),
      subject: runtimes[member].name, term: term.rawValue)
    emit(.timeline(event))
  }

  /// Emits a duration that is labeled with the cluster and region of `member`.
  func emitSample(_ metric: Metric, _ member: MemberIndex, _ duration: SimDuration) {
    let labels = plan.labels(cluster: cluster(of: member), region: region(of: member))
    emit(.sample(metric, labels, duration.nanoseconds))
  }
}
