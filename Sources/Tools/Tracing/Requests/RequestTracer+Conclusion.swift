import FedsimDocuments
import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

// The sentences that say where the time of a request went, or how far it came.
extension RequestTracer {
  /// Returns the sentences about the request, which waited for the steps of `chain`.
  func conclusion(_ chain: [TracedStep]) -> [String] {
    let region = log.plan.shortName(ofRegion: load.region)
    let target = log.plan.groups.count > 1 ? " to the cluster \(log.group.name)" : ""
    let opening =
      load.apiServerZone == nil
      ? "\(noun == "update" ? "An" : "A") \(noun) from \(region)\(target)"
      : "An etcd \(noun) from an API server in \(region)\(target)"
    let time = PlainNumber.duration(latency)
    if let error = request.error {
      return ["\(opening) fails after \(time) with \"\(error)\"."]
        + [obstacle, outage, stall(in: chain)].compactMap(\.self)
    }
    let parts = shares(of: chain).filter { $0.time * 20 >= latency }
    let texts = parts.map { "\(PlainNumber.duration($0.time)) for \($0.reason)" }
    let remarks =
      request.kind.isSerializableRead
      ? ["The member answers from its own store without a quorum, so the result can be stale."]
      : parts.contains { $0.reason == Self.previousRound }
        ? ["A member has one ReadIndex round in flight at a time, and later reads wait for it."]
        : []
    return ["\(opening) takes \(time)" + (texts.isEmpty ? "." : ": \(texts.listed).")] + remarks
      + [absence(in: chain)].compactMap(\.self)
  }

  /// Returns a sentence on TCP if the failed request has mostly waited for it, or if it still keeps
  /// the cluster from a quorum; otherwise nil.
  private func stall(in chain: [TracedStep]) -> String? {
    if chain.contains(where: { $0.step.kind == .retransmissionWait && $0.duration * 2 > latency }) {
      return "For most of that time, a connection waits for TCP to retransmit."
    }
    guard !request.kind.isSerializableRead, obstacleToQuorum == .reconnecting else { return nil }
    return "A quorum needs members that still wait for TCP to retransmit after a cut."
  }

  /// What keeps the leader from committing, or the members from electing one; nil if nothing does.
  private var obstacleToQuorum: DowntimeStage? {
    guard let leader = log.run.engine.groups[log.cluster].reachableLeader else {
      return log.run.engine.obstacleToElection(in: log.cluster)
    }
    return log.run.engine.obstacle(between: leader, andLeader: leader)
  }

  /// A sentence that names a member which the failed request needed, and which was down or paused
  /// for most of the time; nil if there is none.
  private var outage: String? {
    let needed = [
      connectionWait?.member ?? attempts.last?.server, path?.leader ?? path?.unhandled?.member,
    ].compactMap(\.self)
    let period = request.due.nanoseconds..<request.ended.nanoseconds
    return needed.first { log.timeDown($0.number, in: period) * 2 > latency }.map {
      let time = PlainNumber.duration(log.timeDown($0.number, in: period))
      return "\(log.name(of: $0)) does not run for \(time) of that time."
    }
  }

  /// Returns a sentence that says why the quorum lacks a voter that is much nearer to the leader
  /// than the one that completed it; nil if it lacks none.
  private func absence(in chain: [TracedStep]) -> String? {
    guard let quorum = path?.quorum, let index = chain.lastIndex(where: { $0.step.kind == .ack }),
      let sent = chain[..<index].last(where: { $0.linkDelay != nil })?.start,
      let decider = chain[index].step.shape.lanes.first.map({ MemberIndex($0) })
    else { return nil }
    let runtimes = log.run.engine.runtimes
    func distance(to member: MemberIndex) -> Int64 {
      log.plan.delay(from: runtimes[quorum.leader].station, to: runtimes[member].station)
    }
    let nearer = log.voters(knownTo: quorum.leader).filter {
      !quorum.members.contains($0) && distance(to: $0) * 2 + 1_000_000 < distance(to: decider)
    }
    guard let member = nearer.min(by: { distance(to: $0) < distance(to: $1) }) else { return nil }
    let period = sent..<chain[index].end
    let length = period.upperBound - period.lowerBound
    let reason =
      log.timeDown(member.number, in: period) * 2 > length
      ? "does not run"
      : log.timeInFsync(member, in: period) * 2 > length
        ? "still waits for its own fsync" : "is nearer but has not responded yet"
    return "The quorum needs \(log.name(of: decider)), because \(log.name(of: member)) \(reason)."
  }

  /// A sentence that says how far the last attempt came; nil if the error says it all.
  private var obstacle: String? {
    if let member = connectionWait?.member {
      return "Its client has no connection to \(log.name(of: member)), and gRPC backs off between "
        + "its attempts to open one."
    }
    guard let attempt = attempts.last else { return nil }
    let name = log.name(of: attempt.server)
    if attempt.latest == nil, isStalled(attempt, since: attempt.sent) {
      return "Its request to \(name) still waits for TCP's next retransmission"
        + (request.kind.isWrite ? ", so it can commit later." : ".")
    }
    guard attempt.latest != nil else { return "Its request does not reach \(name)." }
    if let path, path.result == nil {
      let hasTimedOut = attempt.error.map { $0.contains("timed out") || $0.contains("deadline") }
      return hasTimedOut ?? true ? path.obstacle : nil
    }
    if attempt.hasResponse, path != nil || !request.kind.isLinearizableRead { return nil }
    if let departure = attempt.departure, !attempt.hasResponse {
      return isStalled(attempt, since: departure)
        ? "The response of \(name) still waits for TCP's next retransmission."
        : "What \(name) sends does not arrive in time."
    }
    return path == nil && request.kind.isLinearizableRead
      && attempt.latest?.step.kind == .processor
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
      guard step.start >= finalStart || step.step.kind == .connectionWait else {
        add(step.duration, earlierAttempts)
        continue
      }
      // A message that takes much longer than its link has waited somewhere on the way.
      var excess = step.duration - (step.linkDelay ?? step.duration)
      if excess < max(2_000_000, (step.linkDelay ?? 0) / 4) { excess = 0 }
      add(excess, reason(forDelayOf: step))
      add(step.duration - excess, reason(for: step))
    }
    return shares.enumerated().sorted {
      ($1.element.time, $0.offset) < ($0.element.time, $1.offset)
    }
    .map(\.element)
  }

  /// Returns why the message `step` takes longer than its link alone would.
  private func reason(forDelayOf step: TracedStep) -> String {
    if let lane = step.step.shape.lanes.last, log.timeDown(lane, in: step.start..<step.end) > 0 {
      return "the paused \(log.name(of: MemberIndex(lane))) to resume"
    }
    if let wait = step.windowWait { return wait }
    if log.plan.losesPackets { return "messages that are retransmitted or queued" }
    return request.kind.isWrite && load.valueSize >= 50_000
      ? "sending \(Int64(load.valueSize).grouped) bytes with limited bandwidth"
      : "messages that queue for bandwidth or a processor"
  }

  /// Returns whether the member's connection from its leader was stalled for most of `wait`.
  private func isHeldByTCP(_ wait: TracedStep) -> Bool {
    guard let lane = wait.step.shape.lanes.first else { return false }
    let stalled = log.timeWithoutLeaderStream(of: MemberIndex(lane), in: wait.start..<wait.end)
    return stalled * 2 > wait.duration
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
    case .request, .response: return "the client's round trip to \(names[0])"
    case .relay: return "the round trip to the cluster that owns the object"
    case .forward, .commitNotice, .readIndex, .readIndexResponse:
      return "the round trip to the leader \(path?.leader.map(log.name) ?? "")"
    case .append, .heartbeat, .ack:
      let follower = step.step.kind == .ack ? names[0] : names[1]
      let quorum =
        path?.quorum?.members.count ?? 0 > 2 ? "the last member of its quorum" : "its quorum"
      return "the leader's round trip to \(quorum) (\(follower))"
    case .fsync, .diskWait: return "fsyncs"
    case .retransmissionWait: return "TCP to retransmit on a stalled connection"
    case .connectionWait: return "the client to connect again"
    case .previousRead where isHeldByTCP(step):
      return "the previous ReadIndex round, which TCP holds"
    case .previousRead: return Self.previousRound
    case .leaderWait: return "a leader to be elected"
    case .processor, .processorWait: return "the processor of \(names[0])"
    default: return "the time in which \(names.first ?? "the client") \(step.step.label)"
    }
  }
}
