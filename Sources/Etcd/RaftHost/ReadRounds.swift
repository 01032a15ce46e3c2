import FedsimRaftCore
import FedsimSimKernel

/// The linearizable reads of one member: one ReadIndex round is outstanding at a time, and a read
/// that comes during a round waits for the next (etcd v3_server.go, linearizableReadLoop).
struct ReadRounds: Sendable {
  /// The state of the loop.
  enum Phase: Equatable, Sendable {
    case idle
    /// The leader was asked for an index.
    case asking
    /// The index is known and not applied yet; the next round waits for that too.
    case applying(LogIndex, ReadTrace)
  }

  /// Reads for the next round.
  var next: [MemberRequestID] = []
  /// Reads of the round under way.
  var current: [MemberRequestID] = []
  var phase = Phase.idle
  /// Numbers the questions asked; unique in this life of the member.
  var question: UInt64 = 0
  /// The first question of the round under way: an answer to any since then counts.
  var firstQuestion: UInt64 = 0
  var started = SimTime.zero
  var retryAt = SimTime.zero
  var deadline = SimTime.zero
  /// The empty entry of a new term was applied, and the round not asked again since.
  var isFirstCommitNews = false

  /// The next instant at which the round must be checked.
  var nextTimer: SimTime? { phase == .asking ? min(retryAt, deadline) : nil }

  /// Puts the waiting reads into a round and returns whether one must be asked for.
  mutating func begin(
    at now: SimTime, retryAfter: SimDuration, timeout: SimDuration
  ) -> Bool {
    guard phase == .idle, !next.isEmpty else { return false }
    swap(&current, &next)
    phase = .asking
    question += 1
    firstQuestion = question
    started = now
    retryAt = now + retryAfter
    deadline = now + timeout
    isFirstCommitNews = false
    return true
  }

  static func context(question: UInt64, member: MemberID, incarnation: UInt32) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(16)
    bytes.append(word: question, count: 8)
    bytes.append(word: member.rawValue << 32 | UInt64(incarnation), count: 8)
    return bytes
  }

  /// The question that `context` of this life of this member stands for.
  static func question(in context: [UInt8]) -> UInt64 {
    var question: UInt64 = 0
    for index in 0..<min(8, context.count) { question |= UInt64(context[index]) << (8 * index) }
    return question
  }
}

/// The read rounds a group has under way, as the leader sees them. It watches only.
public struct ReadTraceBook: Sendable {
  struct Entry: Sendable {
    var context: [UInt8]
    var atLeader: SimTime
    var confirmed: SimTime?
    var decider: MemberID
  }
  private var entries: [Entry] = []

  public init() {}

  mutating func reachedLeader(_ context: [UInt8], at now: SimTime) {
    // Asked again while the answer is under way: the first question is the one it answers.
    if entries.contains(where: { $0.context == context }) { return }
    if entries.count >= 64 { entries.removeFirst() }
    entries.append(Entry(context: context, atLeader: now, confirmed: nil, decider: .none))
  }

  mutating func confirmed(_ context: [UInt8], by decider: MemberID, at now: SimTime) {
    guard let i = entries.firstIndex(where: { $0.context == context }) else { return }
    entries[i].confirmed = now
    entries[i].decider = decider
  }

  /// Takes the record of `context` out.
  mutating func take(_ context: [UInt8]) -> Entry? {
    guard let i = entries.firstIndex(where: { $0.context == context }) else { return nil }
    return entries.remove(at: i)
  }
}
