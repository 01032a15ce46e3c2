import HostileWorld
import RaftCore
import RaftHost
import SimKernel

/// What a member owes to reads where messages are lost and clients go on writing: it asks again for
/// their index, and answers as soon as it can.
struct ReadWatch: Sendable {
  /// The question for a read's index that has no answer, and the ticks since it was due again in
  /// which other messages left.
  fileprivate var question: (leader: MemberID, again: SimTime, ticks: Int)?
  fileprivate var isAnswered = false
  fileprivate var hasSent = false
  /// What was applied after the last event.
  fileprivate var applied: LogIndex = 0
  /// Its own questions that came back to it, from a member that takes it for the leader.
  fileprivate var returned: [[UInt8]] = []

  mutating func received(_ payload: RaftPayload, by member: MemberID) {
    switch payload.message.type {
    case .readIndexResponse: (question, isAnswered) = (nil, true)
    case .readIndex where payload.message.from == member:
      returned += payload.message.entries.map(\.data)
    default: break
    }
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
        io.complain(.flow, "read/late", "it delayed a read that it could have served earlier")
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
        .flow, "read/again", "it did not retry a ReadIndex request that got no response")
    }
  }

  /// A message leaves, which may be a question of its own.
  mutating func watchSending(_ message: Message, _ io: inout NodeIO<RaftPayload>) {
    readWatch.hasSent = true
    guard message.type == .readIndex, message.from == member.id,
      let context = message.entries.first, !readWatch.returned.contains(context.data)
    else { return }
    if !options.readRetryReusesContext { io.note(.askingReadIndex(number: context.digest)) }
    guard !readWatch.isAnswered else { return }
    readWatch.question = (message.to, io.now + options.readRetryAfter, 0)
  }
}

extension PendingRequests {
  fileprivate var hasReads: Bool {
    waiting.contains { if case .get = $0.command { true } else { false } }
  }
}
