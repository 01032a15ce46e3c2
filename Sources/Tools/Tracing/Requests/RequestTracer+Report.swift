import FedsimDocuments
import FedsimExperiments
import FedsimJSON
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimReporting
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

// The diagram of a request.
extension RequestTracer {
  var path: (any RaftPath)? { attempts.last?.path }
  var latency: Int64 { (request.ended - request.due).nanoseconds }
  var load: LoadPlan { log.plan.loads[request.load] }
  private var subject: TraceSubject { request.kind.isWrite ? .write : .read }
  var noun: String {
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
        "leader": .string(log.key(of: quorum.leader)),
        "members": .strings(quorum.members.map(log.key)), "voters": .number(quorum.voterCount),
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
      if step.step.kind == .fsync {
        if step.duration * 25 < latency { step.step.importance = .minor }
      } else if [.commit, .confirm].contains(step.step.kind)
        || step.step.kind == .ack && step.step.shape.lanes.allSatisfy(quorum.contains)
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
          ? "other cluster"
          : member == leader
            ? "leader" : member == initialLeader ? "old leader" : isLearner ? "learner" : "follower"
        return log.lane(of: member, role: role, rank: index + 1)
      }
  }

  /// A sentence that says which request this is.
  private var selection: String {
    let place = choice.regionCount > 1 ? " from the slowest region" : ""
    let when = "It began at \(request.due.secondsText) under seed \(log.run.engine.seed)."
    if choice.isNamed { return when }
    guard let count = choice.count else {
      return "This is the next \(noun)\(place) after the given time. \(when)"
    }
    let period = choice.isBeforeDisruption ? " before the first fault or step" : ""
    return "This is the median of \(counted(count, noun))\(place)\(period). \(when)"
  }
}
