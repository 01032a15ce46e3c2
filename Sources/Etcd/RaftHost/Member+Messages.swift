import FedsimRaftCore
import FedsimSimKernel

extension Member {
  /// A peer's message arrived; `sent` is when it left there, `way` the append it answers.
  public mutating func receive(
    _ message: Message, sent: SimTime, way: AppendTrace, state: StateSnapshot?, at now: SimTime,
    books: inout GroupBooks, output: inout MemberOutput
  ) {
    // etcd answers 410 Gone and Raft never sees it (rafthttp; server.go, Process).
    if roster.isRemoved(message.from) {
      output.strangers.append(message.from)
      if keepsNotes { noteDiscarded(message) }
      return
    }
    if message.type == .propose, options.server.isWhole, node.lead == .none {
      if heldProposals.count < Self.heldLimit { heldProposals.append(message) }
      return
    }
    if message.type == .readIndex, dropsReadIndex { return }
    let commit = node.commit
    var waitingReads = 0
    switch message.type {
    case .append where !message.entries.isEmpty:
      appends.note(
        last: message.index + UInt64(message.entries.count), sent: sent, received: now)
    case .heartbeatResponse:
      waitingReads = node.unconfirmedReadCount
      if disk.skipped.interval != nil, node.progress(of: message.from)?.match == node.lastIndex {
        disk.skipped.counts.idleHeartbeats += 1
      }
    case .readIndex where node.isLeader:
      if let context = message.entries.first?.data { books.reads.reachedLeader(context, at: now) }
    case .snapshot: keep(state)
    default: break
    }
    if message.type == .readIndex, leaseEnd(at: now) != nil {
      var leased = message
      leased.context = .leaseHeld
      step(leased)
    } else {
      take(message, at: now, books: &books)
    }
    if waitingReads > 0, node.unconfirmedReadCount < waitingReads {
      lastReadQuorum = (message.from, now)
    }
    if node.isLeader {
      noteCommit(since: commit, decider: message.from, way: way, at: now, books: &books)
    }
    runLoop(at: now, books: &books, output: &output)
  }

  /// Proposals of others that wait for a leader at most (etcd rafthttp/peer.go,
  /// maxPendingProposals).
  static let heldLimit = 4_096

  /// Steps `message`, and notes what this leader appended for it.
  mutating func take(_ message: Message, at now: SimTime, books: inout GroupBooks) {
    let (last, commit) = (node.lastIndex, node.commit)
    step(message)
    guard node.isLeader, let range = node.indexes(after: last) else { return }
    books.commits.proposed(range, by: id, commit: commit, at: now)
  }

  /// The transport does not reach `member` (etcd rafthttp, ReportUnreachable).
  public mutating func reportUnreachable(
    _ member: MemberID, at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    noteUnreachable(member)
    runLoop(at: now, books: &books, output: &output)
  }

  mutating func noteUnreachable(_ member: MemberID) {
    node.reportUnreachable(member)
    if keepsNotes { note(.request(Message(.unreachable, from: member))) }
  }

  private mutating func step(_ message: Message) {
    // A dropped forwarded proposal or a removed peer's answer: etcd logs and goes on.
    try? node.step(message)
    if keepsNotes { noteReceived(message) }
  }

  /// Notes the entries that this leader committed since `commit`.
  mutating func noteCommit(
    since commit: LogIndex, decider: MemberID, way: AppendTrace, at now: SimTime,
    books: inout GroupBooks
  ) {
    guard node.isLeader, node.commit > commit else { return }
    books.commits.committed(
      commit.rawValue + 1...node.commit.rawValue, by: id, decider: decider, way: way, at: now)
  }
}

/// The times at which the appends that wait for this follower's disk left the leader and arrived.
struct AppendWays: Sendable {
  private var ways: [(last: LogIndex, sent: SimTime, received: SimTime)] = []

  mutating func note(last: LogIndex, sent: SimTime, received: SimTime) {
    if ways.count >= 1_024 { ways.removeFirst(512) }
    ways.append((last, sent, received))
  }

  /// The way of the append whose last entry is `index`, answered at `now`; older ones are dropped.
  mutating func take(upTo index: LogIndex, at now: SimTime) -> AppendTrace {
    var trace = AppendTrace()
    trace.acknowledged = now
    trace.sent = now
    trace.received = now
    var used = 0
    for way in ways {
      guard way.last <= index else { break }
      (trace.sent, trace.received) = (way.sent, way.received)
      used += 1
    }
    if used > 0 { ways.removeFirst(used) }
    return trace
  }

  mutating func removeAll() { ways.removeAll(keepingCapacity: true) }
}
