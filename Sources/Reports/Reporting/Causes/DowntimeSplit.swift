import Results
import Text

/// The downtime of one region's clients, divided into stages that add up to it.
struct DowntimeSplit {
  let facts: ServiceFacts
  let gap: ServiceFacts.Gap
  /// The stages that took any time, in the order of `DowntimeStage`, with the members at which the
  /// clients waited.
  let stages: [(stage: DowntimeStage, time: Int64, members: [String])]

  /// Splits `gap` in the run that it was taken from. Fails for results of older versions.
  init?(_ gap: ServiceFacts.Gap, of facts: ServiceFacts) {
    let records = facts.outcome.runs[gap.run].records.filter {
      $0.metric == .downtimeStage && $0.labels.matches(gap.users.labels)
        && $0.labels[.operation] == gap.missing.operation
    }
    (self.facts, self.gap) = (facts, gap)
    stages = DowntimeStage.allCases.compactMap { stage in
      let own = records.filter { $0.labels[.kind] == stage.rawValue }
      guard !own.isEmpty else { return nil }
      return (stage, own.reduce(0) { $0 + $1.scalar }, own.compactMap { $0.labels[.to] })
    }
    if stages.isEmpty { return nil }
  }

  /// Splits the longest downtime of any region.
  init?(worstOf facts: ServiceFacts) {
    guard let gap = facts.gaps.first else { return nil }
    self.init(gap, of: facts)
  }

  /// Returns the nanoseconds spent in `stage`.
  func time(of stage: DowntimeStage) -> Int64 { stages.first { $0.stage == stage }?.time ?? 0 }

  /// The cause of the longest stage.
  var cause: Cause {
    let longest = stages.max { $0.time < $1.time } ?? stages[0]
    return longest.stage.cause(in: facts, members: longest.members)
  }

  /// Returns a sentence that names the longest stage with its setting, and lists the other stages
  /// unless `isBrief`.
  func sentence(isBrief: Bool) -> String {
    let ranked = stages.sorted { $0.time > $1.time }
    let cause = cause.described(in: facts.outcome)
    guard ranked[0].time * 100 < gap.time * 98 else { return "The downtime is caused by \(cause)." }
    guard !isBrief else {
      return
        "\(ranked[0].time * 2 > gap.time ? "Most" : "The largest part") of the downtime is caused "
        + "by \(cause)."
    }
    // Stages under 1% are summed up, so that the list stays short and still adds up.
    let others = stages.filter { $0.stage != ranked[0].stage && $0.time * 100 >= gap.time }
    var parts = others.map { "\($0.stage.title) (\(PlainNumber.duration($0.time)))" }
    let rest = gap.time - ranked[0].time - others.reduce(0) { $0 + $1.time }
    if rest * 100 >= gap.time || parts.isEmpty {
      parts.append("shorter stages (\(PlainNumber.duration(rest)))")
    }
    return "Of the \(PlainNumber.duration(gap.time)) of downtime, "
      + "\(PlainNumber.duration(ranked[0].time)) is caused by \(cause); the rest is "
      + "\(parts.listed)."
  }

  /// Returns a table with a row for each stage and a column for each of up to four regions, the
  /// longest downtime first. The rounded rows add up to the total. Returns nil without downtime.
  static func table(of facts: ServiceFacts, in frame: ReportFrame) -> ReportTable? {
    let splits = facts.gaps.prefix(4).compactMap { DowntimeSplit($0, of: facts) }
    guard !splits.isEmpty else { return nil }
    let stages = DowntimeStage.allCases.filter { stage in splits.contains { $0.time(of: stage) > 0 }
    }
    let columns = splits.map { split -> ReportTable.BarColumn in
      let times = stages.map(split.time)
      let hundredths = Apportion.rounded(times, unit: 10_000_000)
      let texts = (hundredths + [hundredths.reduce(0, +)]).map {
        NumberText.fixed($0, per: 100, decimals: 2)
      }
      return (
        facts.name(of: split.gap.users), .plain, texts.map { $0.paddedLeft(to: texts.width) }, times
      )
    }
    return ReportTable(parts: stages.map(\.title), columns, frame)
  }
}

extension DowntimeStage {
  /// The name of the stage in tables and lists.
  var title: String {
    switch self {
    case .noQuorum: "loss of quorum"
    case .startUp: "member start-up"
    case .firstElection: "the first election"
    case .detection: "failure detection"
    case .election: "leader election"
    case .forcedElection: "a forced election"
    case .spuriousElection: "a spurious election"
    case .clientTimeout: "client timeouts"
    case .pinnedMember: "a pinned member"
    case .unreachable: "an unreachable cluster"
    case .catchUp: "catch-up"
    case .backendBlocked: "a blocked backend"
    case .lostRequest: "lost requests"
    case .deadEndpoints: "dead endpoints"
    case .noEndpoints: "missing endpoints"
    case .rejected: "rejected requests"
    case .clientPause: "clients not yet retrying"
    case .slowRequests: "request latency"
    }
  }

  /// Returns the cause behind the stage. `members` are those at which the clients waited.
  func cause(in facts: ServiceFacts, members: [String]) -> Cause {
    let settings = facts.outcome.settings
    switch self {
    case .noQuorum where settings["load.failover"] != nil:
      return Cause("the loss of quorum in the only cluster that these clients use", "load.failover")
    case .noQuorum: return Cause("the loss of quorum: too few voters are left", "groups.members")
    case .startUp: return Cause("a member opening its database", "load.keys.count")
    case .firstElection:
      return facts.hasClusterWithoutLeader
        ? Cause("elections that never succeed", "groups.electionTimeout")
        : Cause("the first election, which falls inside the measured time", "warmup")
    case .detection:
      return Cause(
        "failure detection: followers wait for the election timeout", "groups.electionTimeout")
    case .election: return Cause("repeated rounds of the leader election", "groups.electionTimeout")
    case .forcedElection:
      return Cause("an election forced by a returning member without pre-vote", "groups.preVote")
    case .spuriousElection:
      guard let queue = Bottleneck(in: facts.outcome, waitingAtLeast: 100_000_000) else {
        return Cause("followers timing out on a working leader", "groups.electionTimeout")
      }
      return Cause(
        "elections after heartbeats were delayed by \(queue.cause.text)", queue.cause.setting)
    case .clientTimeout:
      let target =
        members.count == 1 ? "a dead or cut-off member" : "\(members.count) dead or cut-off members"
      return settings["load.keepAlive"] == nil
        ? Cause("clients waiting out their timeout on \(target)", "load.timeout")
        : Cause("clients keeping their connection to \(target)", "load.keepAlive")
    case .pinnedMember:
      return Cause("clients that use only one member, which cannot serve them", "load.members")
    case .unreachable:
      return Cause("the fault itself: clients cannot reach a working cluster", "faults.for")
    case .catchUp:
      guard let queue = Bottleneck(in: facts.outcome, waitingAtLeast: 100_000_000) else {
        return Cause("a member catching up on what it missed during the fault", "faults.for")
      }
      return Cause("a member catching up, limited by \(queue.cause.text)", queue.cause.setting)
    case .backendBlocked:
      return settings["steps.takes"] == nil
        ? Cause("a member loading its database", "groups.diskThroughput")
        : Cause("defragmentation, which blocks the member's backend", "steps.takes")
    case .lostRequest:
      return Cause("clients waiting for requests that were lost in the fault", "load.timeout")
    case .noEndpoints:
      return settings["federation.evictAfter"] == nil
        ? Cause("a service that has no endpoint left", "federation.services.endpoints")
        : Cause("a service without pods, which the hub has yet to move", "federation.evictAfter")
    case .deadEndpoints:
      let keys = ["endpointChoice", "staleEndpoints", "nameTTL", "streamDeadAfter"]
      return Cause(
        "calls to dead endpoints that clients still know",
        keys.map { "federation.\($0)" }.first { settings[$0] != nil })
    case .rejected: return Cause(error: facts.mainError ?? "various")
    case .clientPause:
      return Cause(
        "the pause until the clients' next request",
        settings["load.lease.ttl"] == nil ? nil : "load.lease.ttl")
    case .slowRequests:
      let lasting = (facts.gaps.first?.time ?? 0) / 4
      let isTimeout = facts.mainError == "context deadline exceeded"
      return Bottleneck(in: facts.outcome, waitingAtLeast: 100_000_000, lasting: lasting)?.cause
        ?? (isTimeout ? nil : LatencyCause(facts: facts).baselineCause)
        ?? Cause("requests that take longer than the clients wait", "load.timeout")
    }
  }
}
