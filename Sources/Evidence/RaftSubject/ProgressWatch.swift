import HostileWorld
import RaftCore
import RaftHost
import SimKernel

/// What a member owes to progress where messages are lost and clients go on writing: it asks again
/// for a read's index, answers a read as soon as it can, and keeps the log that the receiver of a
/// snapshot will need.
struct ProgressWatch: Sendable {
  /// The question for a read's index that has no answer, and the ticks since it was due again in
  /// which other messages left.
  fileprivate var question: (leader: MemberID, again: SimTime, ticks: Int)?
  fileprivate var isAnswered = false
  fileprivate var hasSent = false
  /// Where a leader's log began while a snapshot was under way.
  fileprivate var heldFrom: LogIndex?
  /// The end of the time that the receiver of the last snapshot has to ask for what follows.
  var heldUntil = SimTime.zero
  fileprivate var applied = (index: LogIndex(0), at: SimTime.zero)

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
    if member.appliedIndex != progress.applied.index {
      progress.applied = (member.appliedIndex, io.now)
    }
    if let read = output.reads.first {
      progress.isAnswered = false
      let wait = io.now - max(read.trace.indexKnown, progress.applied.at)
      if wait > .zero {
        complain("read/late", "it answers a read \(wait.text) after it could have", &io)
      }
    }
    if !outgoing.isEmpty || io.now < progress.heldUntil, member.node.isLeader {
      if let first = progress.heldFrom, first < member.node.firstIndex {
        complain("snapshot/log", "it cuts the log that the receiver of a snapshot needs", &io)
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

  /// The answer to a question of a former life may still come, and must not fit a new one.
  mutating func watchQuestion(
    _ payload: RaftPayload, from sender: NodeID, _ io: inout NodeIO<RaftPayload>
  ) {
    guard !deliveries.isNew(question: payload, from: sender) else { return }
    let text = "\(sender) asks it for a read's index under a context of a former life"
    io.note(.misconduct(Misconduct(.answer, site: "read/context", text)))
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
