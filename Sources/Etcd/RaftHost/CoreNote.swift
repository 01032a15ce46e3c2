import FedsimRaftCore
import FedsimSimKernel

/// A step, and how the core stood right after it.
public struct CoreNote: Sendable {
  public var step: CoreStep
  public var state: CoreState
  /// The rest of it; nil for notes that go without (`MemberOptions.keepsNotes`).
  public var status: Status? { whole?.status }
  /// The core's `RawNode.readContext`; nil whenever `status` is.
  public var readContext: MessageContext? { whole?.readContext }
  fileprivate var whole: Whole?

  /// Apart, as most notes have none and are copied often.
  fileprivate final class Whole: Sendable {
    let status: Status
    let readContext: MessageContext
    init(_ node: RawNode) { (status, readContext) = (node.status, node.readContext) }
  }
}

/// The state that one step of a core may change, except its members and what it knows of them.
public struct CoreState: Equatable, Sendable {
  public var term: Term
  public var vote: MemberID
  public var lead: MemberID
  public var role: Role
  public var commit: LogIndex
  /// Last index of the log, durable or not.
  public var lastIndex: LogIndex
  /// First index that is not known to be durable.
  public var firstUnstable: LogIndex
  public var leadTransferee: MemberID
  public var pendingConfIndex: LogIndex
  public var uncommittedSize: UInt64
  public var electionElapsed: Int
  /// Ticks without a leader after which it campaigns.
  public var electionTimeout: Int

  public init(
    term: Term, vote: MemberID, lead: MemberID, role: Role, commit: LogIndex, lastIndex: LogIndex,
    firstUnstable: LogIndex, leadTransferee: MemberID, pendingConfIndex: LogIndex,
    uncommittedSize: UInt64, electionElapsed: Int, electionTimeout: Int
  ) {
    self.term = term
    self.vote = vote
    self.lead = lead
    self.role = role
    self.commit = commit
    self.lastIndex = lastIndex
    self.firstUnstable = firstUnstable
    self.leadTransferee = leadTransferee
    self.pendingConfIndex = pendingConfIndex
    self.uncommittedSize = uncommittedSize
    self.electionElapsed = electionElapsed
    self.electionTimeout = electionTimeout
  }

  init(_ node: RawNode) {
    self.init(
      term: node.term, vote: node.vote, lead: node.lead, role: node.role, commit: node.commit,
      lastIndex: node.lastIndex, firstUnstable: node.firstUnstable,
      leadTransferee: node.leadTransferee, pendingConfIndex: node.pendingConfIndex,
      uncommittedSize: node.uncommittedSize, electionElapsed: node.electionElapsed,
      electionTimeout: node.electionTimeout)
  }
}

/// `note` follows each use of the core: whoever adds one adds its note. It costs a test of one word
/// when nobody wants notes.
extension Member {
  @inline(never) mutating func note(_ step: consuming CoreStep) {
    notes.append(
      CoreNote(
        step: step, state: CoreState(node), whole: notesHaveStatus ? .init(node) : nil))
  }

  // Out of line, so that the hot path has nothing of it but the test.

  @inline(never) mutating func noteReady() { note(.takeReady(ready)) }

  @inline(never) mutating func noteFinished() { note(.finishReady) }

  @inline(never) mutating func noteReceived(_ message: Message) { note(.receive(message)) }

  @inline(never) mutating func noteDiscarded(_ message: Message) { note(.discard(message)) }

  /// A request of `type`, which proposes or asks `entry`.
  @inline(never) mutating func noteRequest(_ type: MessageType, _ entry: Entry) {
    note(.request(Message(type, entries: [entry])))
  }

  @inline(never) mutating func noteRead(_ context: [UInt8], holdsLease: Bool) {
    note(
      .request(
        Message(
          .readIndex, entries: [Entry(data: context)], context: holdsLease ? .leaseHeld : .none)))
  }

  /// Keeps notes from now on, with the whole status; the first is that the member started.
  public mutating func keepNotes() {
    (keepsNotes, notesHaveStatus) = (true, true)
    note(.start(node.options))
  }

  /// Undoes `keepNotes`.
  package mutating func stopKeepingNotes() { (keepsNotes, notesHaveStatus) = (false, false) }

  /// Puts the notes since the last call in the place of `old`, whose room is used again.
  public mutating func takeNotes(into old: inout [CoreNote]) {
    old.empty()
    swap(&notes, &old)
  }
}
