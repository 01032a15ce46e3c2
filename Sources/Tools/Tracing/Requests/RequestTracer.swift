import FedsimDocuments
import FedsimExperiments
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// The members whose responses let a leader commit a write or confirm a read.
struct Quorum {
  let leader: MemberIndex
  /// The voters that had responded, including the leader if it counted itself.
  let members: [MemberIndex]
  let voterCount: Int

  var text: String { "quorum: \(members.count) of \(voterCount)" }
}

/// The steps that Raft takes for one attempt at a request.
protocol RaftPath: AnyObject {
  /// The step after which the serving member can respond; nil until there is one.
  var result: TracedStep? { get }
  var quorum: Quorum? { get }
  /// The member that took the request up as the leader; nil if none has.
  var leader: MemberIndex? { get }
  /// The member to which the request was last sent and that has not handled it, and when it left.
  var unhandled: (member: MemberIndex, sent: Int64)? { get }
  /// A sentence that says how far the request has come without a result.
  var obstacle: String { get }

  func consume(_ activity: RaftActivity, at member: MemberIndex)
}

/// Turns the events of one request into steps, from its client's first attempt to its end.
final class RequestTracer {
  /// One request of the client to a member, of which an operation can need several.
  final class Attempt {
    /// The member that the client sent it to, and the one that has it now.
    let contacted: MemberIndex
    var server: MemberIndex
    let connection: ConnectionID
    let sent: Int64
    let linkDelay: Int64
    /// The latest step outside of Raft; nil until the request has arrived.
    var latest: TracedStep?
    /// When the message that is in flight between a member and the next hop left.
    var departure: Int64?
    var hasResponse: Bool = false
    var error: String?
    var path: (any RaftPath)?

    init(to member: MemberIndex, over connection: ConnectionID, sent: Int64, linkDelay: Int64) {
      self.connection = connection
      (contacted, server, self.sent, self.linkDelay) = (member, member, sent, linkDelay)
    }
  }

  let choice: RequestSurvey.Choice
  let log: StepLog
  private(set) var attempts: [Attempt] = []
  /// The latest step at the client.
  private(set) var last: TracedStep?
  /// The member that led when the request was due; nil if none did.
  let initialLeader: MemberIndex?
  /// The index of the entry of the latest attempt that had one.
  private var previousIndex: LogIndex = 0
  /// The nearest endpoint of a client that has no connection, and since when the request waits.
  private(set) var connectionWait: (member: MemberIndex, since: Int64)?

  var request: EndedRequest { choice.request }

  init(_ choice: RequestSurvey.Choice, _ log: StepLog) {
    (self.choice, self.log) = (choice, log)
    initialLeader = log.run.engine.groups[log.cluster].leader
  }

  /// Records `event`, and returns whether the request is still in flight.
  func consume(_ event: RunEvent) -> Bool {
    defer { log.record(event) }
    switch event {
    case .request(let stage): consume(stage)
    case .raft(let member, let activity):
      if attempts.last?.hasResponse == false { attempts.last?.path?.consume(activity, at: member) }
    case .roleChanged(let member, .leader(let term)) where log.members.contains(member):
      log.add(.elected, "is elected leader of term \(term)", .event(member.number))
    case .requestEnded(let ended) where ended.id == request.id:
      finish(error: ended.error)
      return false
    default: break
    }
    return true
  }

  private var verb: String {
    switch request.kind {
    case .put: "put"
    case .delete, .deleteRange: "delete"
    case .linearizableGet, .serializableGet: "get"
    case .linearizableRange, .serializableRange: "range"
    default: "txn"
    }
  }

  /// What the client does before its next step.
  private var clientWait: String {
    attempts.last?.hasResponse == false ? "gets no response" : "waits to retry"
  }

  private func consume(_ stage: RequestStage) {
    if case .waitsForConnection(let member) = stage {
      connectionWait = connectionWait ?? (member, log.now)
    } else if case .sent(let member, let connection, let delay) = stage {
      closeAttempt()
      addConnectionWait()
      connectionWait = nil
      return attempts.append(
        Attempt(to: member, over: connection, sent: log.now, linkDelay: delay.nanoseconds))
    }
    guard let attempt = attempts.last else { return }
    let server = attempt.server.number
    switch stage {
    case .sent, .waitsForConnection: break
    case .arrived(let member): recordArrival(of: attempt, at: member)
    case .admitted:
      guard let arrival = attempt.latest else { return }
      let step = log.add(
        .processor, "is queued and decoded", .event(server), since: arrival.end, after: arrival)
      step.step.importance = .minor
      attempt.latest = step
      guard request.kind.isWrite else { return }
      attempt.path = WritePath(request.id, at: attempt.server, after: step, previousIndex, log)
    case .forwarded: (attempt.departure, attempt.path) = (log.now, nil)
    case .joinedReadRound:
      guard var step = attempt.latest else { return }
      if step.end < log.now {
        let label = "waits for the previous ReadIndex"
        step = log.add(.previousRead, label, .event(server), since: step.end, after: step)
      }
      (attempt.latest, attempt.path) = (step, ReadPath(at: attempt.server, after: step, log))
    case .responded: attempt.departure = log.now
    case .relayed:
      attempt.latest = addResponse(.relay, "response", of: attempt, to: attempt.contacted.number)
      splitOffStallOfRelay(in: attempt)
      (attempt.server, attempt.departure) = (attempt.contacted, log.now)
    case .responseArrived(let error):
      guard attempt.latest != nil, !attempt.hasResponse else { return }
      (attempt.hasResponse, attempt.error) = (true, error)
      let label = error == nil ? "ok" : "error"
      last = addResponse(.response, label, of: attempt, to: StepLog.clientLane)
      last?.linkDelay = attempt.linkDelay
      if let last { log.splitOffStall(of: attempt.connection, from: last) }
    }
  }

  private func recordArrival(of attempt: Attempt, at member: MemberIndex) {
    if attempt.latest == nil {
      let wait = attempts.dropLast().last?.hasResponse == false ? "gets no response" : "backs off"
      let shape = Diagram.Shape.message(from: StepLog.clientLane, to: member.number)
      let step = log.add(.request, verb, shape, since: attempt.sent, after: last, wait: wait)
      (attempt.latest, step.linkDelay) = (step, attempt.linkDelay)
      log.splitOffStall(of: attempt.connection, from: step)
    } else if let departure = attempt.departure, member != attempt.server {
      let shape = Diagram.Shape.message(from: attempt.server.number, to: member.number)
      attempt.latest = log.add(.relay, verb, shape, since: departure, after: attempt.latest)
      (attempt.server, attempt.departure) = (member, nil)
      splitOffStallOfRelay(in: attempt)
    }
  }

  /// Separates the wait for TCP from the latest step, which is a message between two clusters.
  private func splitOffStallOfRelay(in attempt: Attempt) {
    guard let relay = attempt.latest,
      let connection = log.run.forwardingConnection(from: attempt.contacted, to: attempt.server)
    else { return }
    log.splitOffStall(of: connection, from: relay)
  }

  private func addResponse(_ kind: StepKind, _ label: String, of attempt: Attempt, to lane: Int)
    -> TracedStep
  {
    let departure = attempt.departure ?? log.now
    let result = attempt.path?.result.flatMap {
      $0.end <= departure && $0.step.shape.lanes.last == attempt.server.number ? $0 : nil
    }
    let wait =
      attempt.error != nil && result == nil
      ? "gets no result from Raft"
      : request.kind.isWrite ? "applies the write" : "catches up and reads its store"
    return log.add(
      kind, label, .message(from: attempt.server.number, to: lane), since: departure,
      after: result ?? attempt.latest, wait: wait)
  }

  /// Returns whether the connection of `attempt` lives, and has been stalled since `time`.
  func isStalled(_ attempt: Attempt, since time: Int64) -> Bool {
    let connection = attempt.connection
    return log.run.engine.connections[connection].isStalled
      && !log.run.engine.connections[connection].isHalfOpen
      && log.run.engine.connections[connection].lastStall.contains(SimTime(nanoseconds: time))
  }

  /// Adds the steps that say how the current attempt has ended, if it was without success.
  private func closeAttempt(isLast: Bool = false) {
    guard let attempt = attempts.last else { return }
    previousIndex = (attempt.path as? WritePath)?.entry?.index ?? previousIndex
    if attempt.latest == nil, isStalled(attempt, since: attempt.sent) {
      log.addHeld(verb, from: StepLog.clientLane, to: attempt.contacted, sent: attempt.sent)
    } else if attempt.latest == nil {
      log.addLost(
        .request, verb, from: StepLog.clientLane, to: attempt.contacted.number, sent: attempt.sent)
    }
    if let (member, sent) = attempt.path?.unhandled, attempt.path?.result == nil {
      let step = log.add(
        .unhandled, "sends it to \(log.name(of: member))", .event(attempt.server.number),
        since: sent)
      step.step.end = sent
    }
    guard let error = attempt.error, let response = last, !isLast else { return }
    let step = log.add(.error, error, .event(StepLog.clientLane), since: response.end)
    (step.step.end, step.step.isHarm) = (response.end, true)
  }

  private func addConnectionWait() {
    guard let since = connectionWait?.since else { return }
    last = log.add(
      .connectionWait, "waits for a connection", .event(StepLog.clientLane), since: since,
      after: last, wait: clientWait)
  }

  private func finish(error: String?) {
    closeAttempt(isLast: true)
    addConnectionWait()
    guard let error else { return }
    last = log.add(.error, error, .event(StepLog.clientLane), after: last, wait: clientWait)
    last?.step.isHarm = true
  }
}
