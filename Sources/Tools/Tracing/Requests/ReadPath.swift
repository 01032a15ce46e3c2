import FedsimDocuments
import FedsimExperiments
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// Follows the ReadIndex round of one linearizable read: to the leader, through a round of
/// heartbeats that confirms its leadership, and back to the serving member.
final class ReadPath: RaftPath {
  /// One ReadIndex request at a leader. A member repeats its request every 500 ms.
  private final class Question {
    let context: [UInt8]
    let leader: MemberIndex
    let arrival: TracedStep
    /// The contexts of the heartbeats for earlier reads, whose responses do not confirm this one.
    let staleContexts: Set<MessageContext>
    var heartbeats: [MemberIndex: TracedStep] = [:]
    var responses: [(from: MemberIndex, context: MessageContext)] = []
    var steps: [TracedStep] = []
    var confirmation: (step: TracedStep, quorum: Quorum)?

    init(
      _ context: [UInt8], at leader: MemberIndex, after arrival: TracedStep,
      staleContexts: Set<MessageContext>
    ) {
      (self.context, self.leader, self.arrival) = (context, leader, arrival)
      self.staleContexts = staleContexts
    }

    func isConfirmed(by message: Message) -> Bool {
      message.context != .none && !staleContexts.contains(message.context)
    }
  }

  private let server: MemberIndex
  private let origin: TracedStep
  private let log: StepLog
  private(set) var result: TracedStep?
  private(set) var quorum: Quorum?
  private(set) var leader: MemberIndex?
  private(set) var unhandled: (member: MemberIndex, sent: Int64)?
  /// The contexts with which the serving member has asked in this round.
  private var contexts: [[UInt8]] = []
  private var questions: [Question] = []
  private var lost: [Diagram.Shape] = []
  private var askedMember: MemberIndex?
  /// The requests that have reached a member which no longer leads, and which passes them on.
  private var detours: [(context: [UInt8], member: MemberIndex, step: TracedStep)] = []

  init(at server: MemberIndex, after step: TracedStep, _ log: StepLog) {
    (self.server, origin, self.log) = (server, step, log)
  }

  func consume(_ activity: RaftActivity, at member: MemberIndex) {
    guard result == nil else { return }
    if let undelivered = UndeliveredMessage(activity, at: log.now) {
      record(undelivered, to: member)
    } else if case .delivered(let message, let sent) = activity {
      recordDelivery(of: message, sent: sent, to: member)
    } else if case .stepped(let note) = activity, member == server,
      case .request(let message) = note.step, message.type == .readIndex,
      let context = message.entries.first?.data
    {
      contexts.append(context)
      if note.state.role == .leader { addQuestion(context, at: member, after: origin) }
      if askedMember == nil, unhandled == nil, note.state.role == .follower,
        note.state.lead != .none
      {
        unhandled = (log.member(note.state.lead), log.now)
      }
    }
  }

  /// Returns whether `message` is a ReadIndex request or response of this round.
  private func isOwn(_ message: Message) -> Bool {
    (message.type == .readIndex || message.type == .readIndexResponse)
      && contexts.contains { $0 == message.entries.first?.data }
  }

  private func record(_ undelivered: UndeliveredMessage, to member: MemberIndex) {
    let message = undelivered.message
    let from = log.member(message.from)
    let isHeartbeat =
      message.type == .heartbeat
      && questions.contains { $0.leader == from && $0.isConfirmed(by: message) }
    let shape = Diagram.Shape.lost(from: from.number, to: member.number)
    guard isHeartbeat || isOwn(message), !lost.contains(shape) else { return }
    lost.append(shape)
    if message.type == .readIndex { (askedMember, unhandled) = (member, nil) }
    let (kind, label) =
      isHeartbeat
      ? (StepKind.heartbeat, "heartbeat")
      : message.type == .readIndex ? (.readIndex, "ReadIndex") : (.readIndexResponse, "index")
    log.add(kind, label, undelivered, from: from)
  }

  private func recordDelivery(of message: Message, sent: SimTime, to member: MemberIndex) {
    let from = log.member(message.from)
    switch message.type {
    case .readIndex where isOwn(message):
      recordRequest(message, sent: sent, to: member)
    case .heartbeat:
      for question in questions
      where question.leader == from && question.heartbeats[member] == nil
        && question.arrival.end <= sent.nanoseconds && question.isConfirmed(by: message)
      {
        question.heartbeats[member] = add(
          .heartbeat, message, sent, for: question, question.arrival)
      }
    case .heartbeatResponse:
      for question in questions where question.leader == member && question.isConfirmed(by: message)
      {
        recordResponse(message, sent: sent, for: question)
      }
    case .readIndexResponse where isOwn(message) && member == server:
      let answered = questions.last {
        $0.context == message.entries.first?.data
          && $0.confirmation?.step.end ?? .max <= sent.nanoseconds
      }
      let cause = answered?.confirmation?.step ?? origin
      result = log.add(.readIndexResponse, "index", message, sent: sent, after: cause)
      if let answered { choose(answered) }
    default: break
    }
  }

  private func recordRequest(_ message: Message, sent: SimTime, to member: MemberIndex) {
    let (context, from) = (message.entries.first?.data ?? [], log.member(message.from))
    let detour = detours.last {
      $0.context == context && $0.member == from && $0.step.end <= sent.nanoseconds
    }
    let step = log.add(
      .readIndex, "ReadIndex", message, sent: sent, after: detour?.step ?? origin,
      wait: detour == nil ? "waits, and asks again" : "waits")
    if askedMember != nil { step.step.importance = .minor }
    (askedMember, unhandled) = (member, nil)
    guard log.states[member]?.role == .leader else {
      return detours.append((context, member, step))
    }
    addQuestion(context, at: member, after: step)
  }

  private func add(
    _ kind: StepKind, _ message: Message, _ sent: SimTime, for question: Question,
    _ cause: TracedStep
  ) -> TracedStep {
    let step = log.add(kind, kind.rawValue, message, sent: sent, after: cause)
    if question !== questions.first { step.step.importance = .minor }
    question.steps.append(step)
    return step
  }

  private func addQuestion(_ context: [UInt8], at member: MemberIndex, after step: TracedStep) {
    // A repeated request with the same context joins the one that still waits.
    guard !questions.contains(where: { $0.context == context && $0.confirmation == nil }) else {
      return
    }
    let question = Question(
      context, at: member, after: step, staleContexts: log.readContexts[member] ?? [])
    questions.append(question)
    leader = member
    if log.voters(knownTo: member) == [member] { confirm(question, by: [], after: step) }
  }

  private func recordResponse(_ message: Message, sent: SimTime, for question: Question) {
    let from = log.member(message.from)
    guard let heartbeat = question.heartbeats[from], heartbeat.end <= sent.nanoseconds else {
      return
    }
    // etcd 3.5 counts only the responses that carry the same context.
    let isByContext =
      log.run.engine.members[question.leader].node.options.readConfirmation == .context
    let context = isByContext ? message.context : .none
    guard !question.responses.contains(where: { $0.from == from && $0.context == context }) else {
      return
    }
    let isRepeated = question.responses.contains { $0.from == from }
    question.responses.append((from, context))
    let voters = log.voters(knownTo: question.leader)
    let others = question.responses.filter { $0.context == context && voters.contains($0.from) }
    let isDecisive = question.confirmation == nil && others.count >= voters.count / 2
    guard isDecisive || !isRepeated else { return }
    let step = add(.ack, message, sent, for: question, heartbeat)
    if isDecisive { confirm(question, by: others.map(\.from), after: step) }
  }

  private func confirm(_ question: Question, by others: [MemberIndex], after cause: TracedStep) {
    let leader = question.leader
    let quorum = Quorum(
      leader: leader, members: [leader] + others, voterCount: log.voters(knownTo: leader).count)
    let step = log.add(
      .confirm, "still leads, \(quorum.text)", .event(leader.number), after: cause)
    if question !== questions.first { step.step.importance = .minor }
    question.confirmation = (step, quorum)
    guard leader == server else { return }
    result = step
    choose(question)
  }

  /// Records that `question` is the one whose answer the read got.
  private func choose(_ question: Question) {
    (quorum, leader) = (question.confirmation?.quorum, question.leader)
    for step in question.steps { step.step.importance = .supporting }
  }

  var obstacle: String {
    let name = log.name(of: server)
    guard let question = questions.last else {
      guard let askedMember = askedMember ?? unhandled?.member else {
        return "\(name) knows no leader to ask for the read index."
      }
      let isHeld = log.run.engine.connections[log.run.engine.stream(from: server, to: askedMember)]
        .isStalled
      return "\(name) asks \(log.name(of: askedMember)) for the read index, "
        + (isHeld ? "but that waits for TCP's next retransmission." : "and no leader handles that.")
    }
    let leader = log.name(of: question.leader)
    guard !questions.contains(where: { $0.confirmation != nil }) else {
      return "\(leader) confirms the read, but \(name) does not learn that in time."
    }
    return "No quorum confirms in time that \(leader) still leads."
  }
}
