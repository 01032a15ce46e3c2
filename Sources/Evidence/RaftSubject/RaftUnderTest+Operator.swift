import FedsimHostileWorld
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// What a member remembers of the operator's commands that are still in progress.
struct OperatorState: Sendable {
  /// The requests for a leadership transfer whose target does not lead yet.
  var transfers: [(request: RequestID, target: MemberID)] = []
  /// The removed members whose connections this one has closed.
  var disconnected: [MemberID] = []
  /// Whether this member knows that it was removed.
  var isLeaving: Bool = false
  /// The time at which it last heard from a peer, or dialed one.
  var lastContact: SimTime = .zero
}

// How leadership transfers and removals end.
extension RaftUnderTest {
  /// Answers the transfers whose target is known to lead (etcd server.go, MoveLeader). Also refuses
  /// each removed member when its removal is applied, and whenever it sends a message (rafthttp
  /// answers 410 Gone).
  mutating func followUpOnCommands(_ io: inout NodeIO<RaftPayload>) {
    let leader = member.knownLeader
    for transfer in operatorState.transfers where transfer.target == leader {
      io.reply(.done, to: transfer.request)
    }
    operatorState.transfers.removeAll { $0.target == leader }

    let removed = member.roster.removed.filter { !operatorState.disconnected.contains($0) }
    operatorState.disconnected += removed
    for node in (removed + output.strangers).compactMap(\.node) where node != io.id {
      send(.transport(.memberRemoved), to: node, &io)
    }
    if member.node.isLearner { redialIfSilent(&io) }
  }

  /// Dials the voters after an election timeout without contact. A learner never campaigns, so it
  /// would otherwise not learn of a removal that it has missed.
  private mutating func redialIfSilent(_ io: inout NodeIO<RaftPayload>) {
    guard io.now - operatorState.lastContact >= options.electionTimeout else { return }
    operatorState.lastContact = io.now
    for voter in told.configuration.voters.nodes { send(.transport(.dial), to: voter, &io) }
  }

  /// Refuses a removed member that dials, or learns that this member was removed.
  mutating func receive(
    _ message: RaftPayload.TransportMessage, from peer: NodeID, _ io: inout NodeIO<RaftPayload>
  ) {
    switch message {
    case .dial:
      if member.roster.isRemoved(peer.member) { send(.transport(.memberRemoved), to: peer, &io) }
    case .memberRemoved: learnOfRemoval(&io)
    }
  }

  /// Lets the member stop in a second (etcd server.go, stopWithDelay).
  mutating func learnOfRemoval(_ io: inout NodeIO<RaftPayload>) {
    if options.isScripted, operatorState.isLeaving { return }
    operatorState.isLeaving = true
    io.setTimer(Timer.removed, after: .seconds(1))
  }

  /// Ends the process. In a trial, the member only ignores all events, and its checks continue.
  mutating func stopAfterRemoval(_ io: inout NodeIO<RaftPayload>) {
    isStopped = true
    if options.isScripted { io.exit("removed from the cluster") }
  }
}
