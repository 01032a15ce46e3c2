import HostileWorld
import RaftCore
import RaftHost
import SimKernel

/// What a member owes to progress where messages are lost and clients go on writing: it asks again
/// for a read's index, and keeps the log that the receiver of a snapshot will need.
struct ProgressWatch: Sendable {
  /// The question for a read's index that has no answer, and the ticks since it was due again in
  /// which other messages left.
  fileprivate var question: (leader: MemberID, again: SimTime, ticks: Int)?
  fileprivate var isAnswered = false
  fileprivate var hasSent = false
  /// Where a leader's log began while a snapshot was under way.
  fileprivate var heldFrom: LogIndex?

  mutating func received(_ type: MessageType) {
    if type == .readIndexResponse { (question, isAnswered) = (nil, true) }
  }

  mutating func sent(_ message: Message, again: SimTime) {
    hasSent = true
    if message.type == .readIndex, !isAnswered { question = (message.to, again, 0) }
  }
}

extension RaftUnderTest {
  /// A question may wait for two writes to the disk, and its timer behind a tick.
  private static let patientTicks = 5

  /// Looks at what an event came to.
  mutating func watchProgress(isTick: Bool, _ io: inout NodeIO<RaftPayload>) {
    if !output.reads.isEmpty { progress.isAnswered = false }
    if !outgoing.isEmpty, member.node.isLeader {
      if let first = progress.heldFrom, first < member.node.firstIndex {
        complain("snapshot/log", "it cuts its log while a snapshot is under way", &io)
      }
      progress.heldFrom = member.node.firstIndex
    } else {
      progress.heldFrom = nil
    }
    guard let question = progress.question else { return }
    guard question.leader == member.node.lead, requests.hasReads, output.refusals.isEmpty else {
      progress.question = nil
      return
    }
    guard isTick, progress.hasSent, io.now > question.again else { return }
    progress.hasSent = false
    progress.question?.ticks += 1
    if question.ticks >= Self.patientTicks {
      complain("read/again", "it does not ask again for the index that its reads wait for", &io)
    }
  }

  private func complain(_ site: String, _ text: String, _ io: inout NodeIO<RaftPayload>) {
    io.note(.misconduct(Misconduct(.flow, site: site, text)))
  }
}

extension PendingRequests {
  fileprivate var hasReads: Bool {
    waiting.contains { if case .get = $0.command { true } else { false } }
  }
}
