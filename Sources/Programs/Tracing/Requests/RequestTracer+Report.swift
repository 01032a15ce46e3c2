import FedsimExperiments
import FedsimJSON
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimReporting
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

// The diagram of a request, and the sentences that say where its time went.
extension RequestTracer {
  private var path: (any RaftPath)? { attempts.last?.path }
  private var latency: Int64 { (request.ended - request.due).nanoseconds }
  private var load: LoadPlan { log.plan.loads[request.load] }
  private var subject: TraceSubject { request.kind.isWrite ? .write : .read }
  private var noun: String {
    request.kind.isSerializableRead
      ? "serializable read" : request.kind == .update ? "update" : subject.rawValue
  }

  /// Returns the trace of the request, which must have ended.
  func report() -> TraceReport {
    let due = request.due.nanoseconds
    let chain = last.map { log.markAwaited(endingWith: $0, from: due) } ?? []
    rankSteps()
    var diagram = log.diagram(lanes: lanes(awaiting: chain), until: request.ended.nanoseconds)
    diagram.origin = due
    if attempts.count > 1, let final = attempts.last {
      let label = attempts.count > 2 ? "\(attempts.count) requests in all" : "further steps"
      diagram.repetition = (attempts[1].sent + 1..<final.sent + 1, label)
    }
    var report = TraceReport(
      scenario: log.plan.name, seed: log.run.engine.seed, subject: subject.rawValue,
      cluster: log.group.name, diagram: diagram)
    report.conclusion = conclusion(chain) + [log.earlierDisruptions(at: due)].compactMap(\.self)
    report.notes = [selection]
    let quorum = path?.quorum.map { quorum -> JSONNode in
      [
        "leader": .string(log.name(of: quorum.leader)),
        "members": .strings(quorum.members.map(log.name)), "voters": .number(quorum.voterCount),
      ]
    }
    report.details = [
      "region": .string(log.plan.regions[load.region].name), "start": .number(due),
      "end": .number(request.ended.nanoseconds), "error": .string(request.error),
      "quorum": quorum ?? .null,
    ]
    return report
  }

  /// Keeps the messages of the quorum, and hides the short fsyncs that nothing waited for.
  private func rankSteps() {
    let quorum = path?.quorum?.members.map(\.number) ?? []
    for step in log.steps where !step.step.isAwaited && step.step.importance > .minor {
      if step.step.kind == "fsync" {
        if step.duration * 25 < latency { step.step.importance = .minor }
      } else if ["commit", "confirm"].contains(step.step.kind)
        || step.step.kind == "ack" && step.step.shape.lanes.allSatisfy(quorum.contains)
      {
        step.step.importance = .key
      }
    }
  }

  /// Returns the client's lane, those of the members that it talks to, the leader's, and the rest.
  private func lanes(awaiting chain: [TracedStep]) -> [Diagram.Lane] {
    let leader = path?.leader ?? initialLeader
    let first =
      attempts.suffix(1).flatMap { [$0.contacted, $0.server] } + [leader].compactMap(\.self)
    let awaited = chain.flatMap(\.step.shape.lanes).filter { $0 >= 0 }.map { MemberIndex($0) }
    let quorum = path?.quorum?.members ?? []
    let all = first + awaited + quorum + attempts.map(\.contacted) + log.members
    let client = Diagram.Lane(
      id: StepLog.clientLane, name: load.apiServerZone == nil ? "client" : "API server",
      role: String(log.plan.regions[load.region].name.split(separator: ":").last ?? ""), rank: 0)
    return [client]
      + all.distinct.enumerated().map { index, member in
        let isLearner = log.run.engine.members[member].node.isLearner
        let role =
          !log.members.contains(member)
          ? "other cluster" : member == leader ? "leader" : isLearner ? "learner" : "follower"
        return log.lane(of: member, role: role, rank: index + 1)
      }
  }

  private func conclusion(_ chain: [TracedStep]) -> [String] {
    let region = log.plan.shortName(ofRegion: load.region)
    let target = log.plan.groups.count > 1 ? "the cluster \(log.group.name)" : nil
    let opening =
      load.apiServerZone == nil
      ? "\(noun == "update" ? "An" : "A") \(noun) from \(region)\(target.map { " to \($0)" } ?? "")"
      : "A \(noun) of an API server in \(region) to \(target.map { "the etcd of \($0)" } ?? "etcd")"
    let time = PlainNumber.duration(latency)
    if let error = request.error {
      return ["\(opening) fails after \(time) with \"\(error)\"."] + [obstacle].compactMap(\.self)
    }
    let parts = shares(of: chain).filter { $0.time * 20 >= latency }.prefix(4)
    let texts = parts.map { "\(PlainNumber.duration($0.time)) for \($0.reason)" }
    let remarks =
      request.kind.isSerializableRead
      ? ["The member answers from its own store without a quorum, so the result can be stale."]
      : parts.contains { $0.reason == Self.previousRound }
        ? ["A member has one ReadIndex round in flight at a time, and later reads wait for it."]
        : []
    return ["\(opening) takes \(time)" + (texts.isEmpty ? "." : ": \(texts.listed).")] + remarks
  }

  /// A sentence that says how far the last attempt came; nil if the error says it all.
  private var obstacle: String? {
    guard let attempt = attempts.last else { return nil }
    let name = log.name(of: attempt.server)
    guard attempt.latest != nil else { return "Its request does not reach \(name)." }
    if let path, path.result == nil {
      return attempt.error?.contains("timed out") ?? true ? path.obstacle : nil
    }
    if attempt.hasResponse, path != nil || !request.kind.isLinearizableRead { return nil }
    if attempt.departure != nil, !attempt.hasResponse {
      return "What \(name) sends does not arrive in time."
    }
    return path == nil && request.kind.isLinearizableRead
      && attempt.latest?.step.kind == "processor"
      ? "It waits at \(name) for an earlier ReadIndex round, which does not end." : nil
  }

  private static let previousRound: String = "the previous ReadIndex round to end"

  /// Returns the time of the awaited steps by its reason, the largest first.
  private func shares(of chain: [TracedStep]) -> [(reason: String, time: Int64)] {
    var shares: [(reason: String, time: Int64)] = []
    func add(_ time: Int64, _ reason: String) {
      if let index = shares.firstIndex(where: { $0.reason == reason }) {
        shares[index].time += time
      } else {
        shares.append((reason, time))
      }
    }
    let finalStart = attempts.last?.sent ?? 0
    for step in chain {
      guard step.start >= finalStart else {
        add(step.duration, earlierAttempts)
        continue
      }
      // A message that takes much longer than its link has waited somewhere on the way.
      var excess = step.duration - (step.linkDelay ?? step.duration)
      if excess < max(2_000_000, (step.linkDelay ?? 0) / 4) { excess = 0 }
      add(excess, "messages that are queued or retransmitted")
      add(step.duration - excess, reason(for: step))
    }
    return shares.enumerated().sorted {
      ($1.element.time, $0.offset) < ($0.element.time, $1.offset)
    }
    .map(\.element)
  }

  private var earlierAttempts: String {
    let earlier = attempts.dropLast()
    guard earlier.allSatisfy({ $0.hasResponse && $0.error == nil }) else {
      return counted(earlier.count, "failed attempt")
    }
    return request.kind == .update
      ? counted(earlier.count, "conflicting transaction")
      : counted(earlier.count, "earlier request")
  }

  private func reason(for step: TracedStep) -> String {
    let names = step.step.shape.lanes.filter { $0 >= 0 }.map { log.name(of: MemberIndex($0)) }
    switch step.step.kind {
    case "request", "response": return "the client's round trip to \(names[0])"
    case "relay": return "the round trip to the cluster that owns the object"
    case "forward", "commitNotice", "readIndex", "readIndexResponse":
      return "the round trip to the leader \(path?.leader.map(log.name) ?? "")"
    case "append", "heartbeat", "ack":
      let follower = step.step.kind == "ack" ? names[0] : names[1]
      return "the leader's round trip to its quorum (\(follower))"
    case "fsync", "diskWait": return "fsyncs"
    case "previousRead": return Self.previousRound
    case "leaderWait": return "a leader to be elected"
    case "processor": return "the processor of \(names[0])"
    default: return "the time in which \(names.first ?? "the client") \(step.step.label)"
    }
  }

  /// A sentence that says which request this is.
  private var selection: String {
    let place = choice.regionCount > 1 ? " from the slowest region" : ""
    let when = "It began at \(request.due.secondsText) under seed \(log.run.engine.seed)."
    guard let count = choice.count else {
      return "This is the next \(noun)\(place) after the given time. \(when)"
    }
    let period = choice.isBeforeDisruption ? " before the first fault or step" : ""
    return "This is the median of \(counted(count, noun))\(place)\(period). \(when)"
  }
}
