import FedsimDocuments
import FedsimExperiments
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// Follows the log entry of one write: to the leader, to the followers' disks, and back to the
/// serving member as a commit index.
final class WritePath: RaftPath {
  private let request: MemberRequestID
  private let server: MemberIndex
  private let log: StepLog
  /// The index of the entry of an earlier attempt, which has the same request ID.
  private let previousIndex: LogIndex
  /// The entry, once a leader has appended it.
  private(set) var entry: EntryID?
  private(set) var result: TracedStep?
  private(set) var quorum: Quorum?
  private(set) var leader: MemberIndex?
  private(set) var unhandled: (member: MemberIndex, sent: Int64)?

  /// The step with which each member got the write, and that in which it stored the entry.
  private var received: [MemberIndex: TracedStep]
  private var stored: [MemberIndex: TracedStep] = [:]
  /// The time at which each member began the fsync of the entry.
  private var fsyncStarts: [MemberIndex: Int64] = [:]
  private var acknowledgments: [(from: MemberIndex, to: MemberIndex, step: TracedStep)] = []
  private var commit: TracedStep?
  /// The message that a member is about to step, and its step if it has one.
  private var delivery: (message: Message, sent: SimTime, step: TracedStep?)?
  private var lost: [Diagram.Shape] = []
  /// The last member that got the proposal, and the last to which it was sent.
  private var proposer: MemberIndex
  private var forwardedTo: MemberIndex?
  /// Whether a stalled connection holds the proposal.
  private var isForwardHeld: Bool = false

  init(
    _ request: MemberRequestID, at server: MemberIndex, after step: TracedStep,
    _ previousIndex: LogIndex, _ log: StepLog
  ) {
    (self.request, self.server, self.log) = (request, server, log)
    (self.previousIndex, received, proposer) = (previousIndex, [server: step], server)
  }

  func consume(_ activity: RaftActivity, at member: MemberIndex) {
    if let undelivered = UndeliveredMessage(activity, at: log.now) {
      let message = undelivered.message
      guard let kind = kind(of: message) else { return }
      let from = message.type == .propose ? proposer : log.member(message.from)
      if message.type == .propose {
        (forwardedTo, unhandled, isForwardHeld) = (member, nil, undelivered.isHeld)
      }
      let shape = Diagram.Shape.lost(from: from.number, to: member.number)
      guard !lost.contains(shape) else { return }
      lost.append(shape)
      log.add(kind, kind.rawValue, undelivered, from: from)
    } else if case .delivered(let message, let sent) = activity {
      delivery = (message, sent, addStep(for: message, sent: sent, to: member))
    } else if case .stepped(let note) = activity {
      if member == server, case .takeReady(let ready) = note.step,
        let proposal = (ready.messages + ready.messagesAfterPersist).first(where: {
          kind(of: $0) == .forward
        })
      {
        (forwardedTo, unhandled) = (log.member(proposal.to), (log.member(proposal.to), log.now))
      }
      recordDisk(note.step, at: member)
      recordCommit(note, at: member)
    }
  }

  /// Returns the kind of step that `message` is; nil if it does not concern the write.
  private func kind(of message: Message) -> StepKind? {
    let from = log.member(message.from)
    switch message.type {
    case .propose:
      return message.entries.contains { Member.request(of: $0) == request } ? .forward : nil
    case .append:
      let isNew = fsyncStarts[log.member(message.to)] == nil
      return isNew && message.entries.contains { $0.id == entry } ? .append : nil
    case .appendResponse:
      guard let entry, !message.reject, message.index >= entry.index, stored[from] != nil,
        !acknowledgments.contains(where: { $0.from == from && $0.to == log.member(message.to) })
      else { return nil }
      return .ack
    default: return nil
    }
  }

  private func addStep(for message: Message, sent: SimTime, to member: MemberIndex) -> TracedStep? {
    guard let kind = kind(of: message) else { return nil }
    let from = log.member(message.from)
    guard kind != .ack else {
      guard let fsync = stored[from], fsync.end <= sent.nanoseconds else { return nil }
      let label = log.voters(knownTo: member).contains(from) ? "ack" : "ack, no vote"
      let step = log.add(kind, label, message, sent: sent, after: fsync)
      acknowledgments.append((from, member, step))
      return step
    }
    guard let cause = received[from], cause.end <= sent.nanoseconds else { return nil }
    let wait = kind == .append ? "holds the append back (flow control)" : "waits"
    let step = log.add(kind, kind.rawValue, message, sent: sent, after: cause, wait: wait)
    if kind == .forward {
      (forwardedTo, proposer, unhandled, isForwardHeld) = (member, member, nil, false)
    }
    // The member has rejected the earlier appends, or it would have begun its fsync.
    if received[member]?.step.kind == .append { received[member]?.step.importance = .minor }
    if kind == .append || entry == nil { received[member] = step }
    return step
  }

  private func recordDisk(_ step: CoreStep, at member: MemberIndex) {
    switch step {
    case .takeReady(let ready) where fsyncStarts[member] == nil:
      if entry == nil, received[member] != nil {
        let own = ready.entries.first {
          $0.index > previousIndex && Member.request(of: $0) == request
        }
        (entry, leader) = (own?.id, own == nil ? nil : member)
      }
      if ready.entries.contains(where: { $0.id == entry }) { fsyncStarts[member] = log.now }
    case .finishReady where stored[member] == nil:
      guard let start = fsyncStarts[member] else { return }
      stored[member] = log.add(
        .fsync, "fsync", .event(member.number), since: start, after: received[member])
    case .start where stored[member] == nil: fsyncStarts[member] = nil
    default: break
    }
  }

  private func recordCommit(_ note: CoreNote, at member: MemberIndex) {
    guard result == nil, let entry, note.state.commit >= entry.index,
      log.run.engine.members[member].node.term(at: entry.index) ?? entry.term == entry.term
    else { return }
    if commit == nil, note.state.role == .leader {
      let voters = log.voters(knownTo: member)
      let own = acknowledgments.filter { $0.to == member && voters.contains($0.from) }
      let holders = (stored[member] == nil ? [] : [member]) + own.map(\.from)
      let quorum = Quorum(leader: member, members: holders, voterCount: voters.count)
      let causes = own.map(\.step) + [stored[member]].compactMap(\.self)
      let cause = causes.max { $0.end < $1.end } ?? received[member]
      commit = log.add(.commit, "committed, \(quorum.text)", .event(member.number), after: cause)
      (self.quorum, leader) = (quorum, member)
      if member == server { result = commit }
    }
    guard result == nil, member == server, let commit, case .receive = note.step,
      let (message, sent, own) = delivery
    else { return }
    // The append that brings the entry to a slow follower can bring its commit index too.
    own?.step.importance = .minor
    result = log.add(.commitNotice, "committed", message, sent: sent, after: commit)
  }

  var obstacle: String {
    guard let leader else {
      guard let forwardedTo else {
        let isLeaderless = log.states[server]?.lead == MemberID.none
        return "\(log.name(of: server)) "
          + (isLeaderless ? "knows no leader to forward it to." : "does not pass it to a leader.")
      }
      // A stream to a process that has died delivers nothing.
      let stream = log.run.engine.stream(from: proposer, to: forwardedTo)
      if isForwardHeld, !log.run.engine.connections[stream].isHalfOpen {
        return "\(log.name(of: proposer)) forwards it to \(log.name(of: forwardedTo)), but it "
          + "still waits for TCP's next retransmission, so it can commit later."
      }
      let verb = forwardedTo != proposer ? "never handles it" : "no longer leads"
      return "\(log.name(of: server)) forwards it to \(log.name(of: forwardedTo)), which \(verb)."
    }
    guard quorum == nil else {
      return "\(log.name(of: leader)) commits it, but \(log.name(of: server)) does not learn that "
        + "in time."
    }
    if let current = log.run.engine.groups[log.cluster].leader, current != leader {
      return
        "\(log.name(of: leader)) appends it but cannot commit it, and "
        + "\(log.name(of: current)) has replaced it as the leader."
    }
    let voters = log.voters(knownTo: leader)
    let count =
      acknowledgments.count { $0.to == leader && voters.contains($0.from) }
      + (stored[leader] == nil ? 0 : 1)
    return "The leader \(log.name(of: leader)) appends it, but only \(count) of "
      + "\(voters.count) voters acknowledge it, and a quorum is \(voters.count / 2 + 1)."
  }
}
