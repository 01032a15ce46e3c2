import HostileWorld
import RaftCore
import RaftHost
import SimKernel

/// What a leader has told the checks of the others.
struct ToldPeers: Sendable {
  /// The end of what it counts on each to hold.
  fileprivate var credits: [UInt64] = []
  fileprivate var successor = MemberID.none
}

extension RaftUnderTest {
  /// A leader tells another to take over, which must have all that it has (thesis §3.10). While it
  /// does so it takes no proposals.
  mutating func vouch(for message: Message, to node: NodeID, _ io: inout NodeIO<RaftPayload>) {
    if message.type == .snapshot { tellSnapshot(message, to: node, &io) }
    guard message.type == .timeoutNow, member.node.leadTransferee == message.to else { return }
    io.note(.vouched(peer: node, index: member.node.lastIndex.rawValue))
  }

  /// A leader heard `sender`, which may have told it what it holds.
  mutating func tellProgress(
    of sender: NodeID, after payload: RaftPayload, _ io: inout NodeIO<RaftPayload>
  ) {
    guard let progress = member.node.progress(of: sender.member) else {
      return peers.credits.removeAll(keepingCapacity: true)
    }
    while peers.credits.count <= sender.index { peers.credits.append(0) }
    if peers.credits[sender.index] != progress.match.rawValue {
      peers.credits[sender.index] = progress.match.rawValue
      io.note(.credited(peer: sender, index: progress.match.rawValue))
    }
    guard progress.state != .replicate, !member.roster.isRemoved(sender.member) else { return }
    if progress.state == .snapshot, member.isIdle, member.replayedIndex >= member.node.commit,
      !outgoing.contains(where: { $0.to == sender }),
      !output.messages.contains(where: { $0.state != nil })
    {
      io.complain(
        .flow, "snapshot/unsent", "it keeps \(sender) waiting for a snapshot that is not being sent"
      )
    }
    guard payload.message.type == .appendResponse,
      payload.message.term == member.node.term
    else { return }
    if progress.state == .snapshot {
      io.note(.awaitingSnapshot(peer: sender, firstIndex: member.node.firstIndex.rawValue))
    } else {
      let held = payload.message.reject ? nil : payload.message.index.rawValue
      io.note(.probing(peer: sender, next: progress.next.rawValue, held: held))
    }
  }

  /// The wish for a transfer may come long after the operator uttered it, by way of a follower.
  mutating func tellSuccessor(_ io: inout NodeIO<RaftPayload>) {
    let successor = member.node.leadTransferee
    guard successor != peers.successor else { return }
    peers.successor = successor
    if let peer = successor.node { io.note(.handingOver(peer: peer)) }
  }

  /// A leader that checks its quorum forgets who was silent for an election timeout, and has its
  /// snapshots wait for the state machine.
  private mutating func tellSnapshot(
    _ message: Message, to node: NodeID, _ io: inout NodeIO<RaftPayload>
  ) {
    let isPrompt = options.checkQuorum && options.applyCost == .zero
    let silence = deliveries.silence(of: node, at: waitedSince)
    io.note(
      .sendingSnapshot(
        peer: node, index: message.snapshot?.index.rawValue ?? 0,
        isHeard: !isPrompt || silence.map { $0 < options.electionTicks * 4 } ?? true))
  }
}

extension ToldState {
  /// A leader that makes a learner a voter at an operator's wish says that the learner has nine
  /// tenths of its log (etcd readyPercentThreshold).
  func vouch(
    for change: ConfChange, in entry: Entry, _ member: inout Member,
    _ io: inout NodeIO<RaftPayload>
  ) {
    guard member.isLeader, entry.term == member.node.term, change.isV1, change.context.last == 1,
      let peer = change.changes.first?.nodeID.node
    else { return }
    let held = member.node.progress(of: member.id)?.match.rawValue ?? 0
    io.note(.vouched(peer: peer, index: (held * 9 + 9) / 10))
  }
}
