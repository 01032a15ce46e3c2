import HostileWorld
import RaftCore
import RaftHost
import SimKernel

/// What a member owes to reads where messages are lost and clients go on writing: it asks again for
/// their index, never as in a former life, and answers as soon as it can.
struct ReadWatch: Sendable {
  /// The question for a read's index that has no answer, and the ticks since it was due again in
  /// which other messages left.
  fileprivate var question: (leader: MemberID, again: SimTime, ticks: Int)?
  fileprivate var isAnswered = false
  fileprivate var hasSent = false
  /// What was applied after the last event.
  fileprivate var applied: LogIndex = 0
  /// The first question that came from each life of the others.
  fileprivate var heard: [(sender: NodeID, life: UInt32, context: [UInt8])] = []

  mutating func received(_ type: MessageType) {
    if type == .readIndexResponse { (question, isAnswered) = (nil, true) }
  }

  mutating func sent(_ message: Message, by member: MemberID, again: SimTime) {
    hasSent = true
    guard message.type == .readIndex, message.from == member, !isAnswered else { return }
    question = (message.to, again, 0)
  }
}

extension RaftUnderTest {
  /// A question may wait for two writes to the disk, and its timer behind a tick.
  private static let patientTicks = 5

  /// Looks at what an event came to.
  mutating func watchReads(isTick: Bool, _ io: inout NodeIO<RaftPayload>) {
    if let read = output.reads.first {
      readWatch.isAnswered = false
      if read.index <= readWatch.applied, read.trace.indexKnown < io.now {
        io.complain(.flow, "read/late", "it answers a read that it could have answered before")
      }
    }
    readWatch.applied = member.appliedIndex
    guard let question = readWatch.question else { return }
    guard question.leader == member.node.lead, requests.hasReads, output.refusals.isEmpty else {
      readWatch.question = nil
      return
    }
    guard isTick, readWatch.hasSent, io.now > question.again else { return }
    readWatch.hasSent = false
    readWatch.question?.ticks += 1
    if question.ticks >= Self.patientTicks {
      io.complain(
        .flow, "read/again", "it does not ask again for the index that its reads wait for")
    }
  }

  /// The answer to a question of a former life may still come, and must not fit a new one.
  mutating func watchQuestion(
    _ payload: RaftPayload, from sender: NodeID, _ io: inout NodeIO<RaftPayload>
  ) {
    guard payload.message.from == sender.member, let context = payload.message.entries.first?.data
    else { return }
    var isFirst = true
    for known in readWatch.heard where known.sender == sender {
      if known.life == payload.life {
        isFirst = false
      } else if known.context == context {
        io.complain(.answer, "read/context", "\(sender) asks it under a context of another life")
      }
    }
    if isFirst { readWatch.heard.append((sender, payload.life, context)) }
  }
}

extension PendingRequests {
  fileprivate var hasReads: Bool {
    waiting.contains { if case .get = $0.command { true } else { false } }
  }
}
