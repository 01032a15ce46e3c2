import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// Divides the latency of one row into distance, disks and queues.
struct LatencyCauses {
  @Indirect var outcome: Outcome
  let row: ScoreRow
  let figure: ScoreFigure

  /// The time on the way that neither the distance nor a measured queue accounts for.
  static let unexplained: RootCause = RootCause(
    "messages that take longer than the distance explains", nil)

  private var phase: RunPhase { figure.phase ?? .normal }
  private var isKubernetes: Bool { figure.metric == .apiWrite || figure.metric == .apiRead }

  /// Returns the parts of the mean latency in the figure's region, or those of its tail.
  func breakdown(_ operation: Attribution.Operation) -> Breakdown? {
    let target = figure.filter[.cluster].map { " to the cluster \($0)" } ?? ""
    let origin =
      (figure.region.map { " from \(outcome.withoutProvider($0))" } ?? "")
      + (isKubernetes ? "" : target)
    let period = outcome.isDisturbed ? "\(PeriodWords(outcome)[phase]), " : ""
    let (local, remote) = (split(operation, phase), nearestAPIServer(operation))
    guard let own = local ?? remote?.split else { return nil }
    let isTail = row == .writeTail
    let noun =
      (!isKubernetes ? "" : local == nil ? "API " : "etcd ")
      + (operation == .watch ? "watch event" : operation == .read ? "read" : operation.noun)
    let subject =
      isTail
      ? "\(period)the slowest 1% of \(noun)s\(origin) take"
      : "\(period)the average \(noun)\(origin) takes"
    var all = parts(of: own, isTail ? own.p99 : own.mean)
    if local == nil, let remote {
      let cause = "the round trip to the nearest working API server, in \(own.shortRegion)"
      all.insert(
        .init("trip to API server", cause, phase == .normal ? .members : nil, remote.trip),
        at: 0)
    }
    guard var found = Breakdown(row, subject, all) else { return nil }
    // The requests to etcd do not explain a call that spends most of its time elsewhere.
    if isKubernetes, let metric = figure.metric,
      let mean = outcome.value(metric, .mean, filter: figure.filter, phase: phase).merged,
      found.total < mean / 2
    {
      return nil
    }
    if phase != .normal, let before = split(operation, .normal) {
      found.blameGrowth(since: parts(of: before, before.mean))
    }
    return found
  }

  /// Returns the components of the slowest requests from the figure's region.
  func split(_ operation: Attribution.Operation, _ phase: RunPhase) -> WhySplit? {
    let region = figure.filter[.region] ?? figure.filter[.to]
    return splits(operation, phase).filter { $0.region == region ?? $0.region }
      .max { $0.meanTotal < $1.meanTotal }
  }

  /// Returns the components of the requests to the figure's cluster, by region.
  private func splits(_ operation: Attribution.Operation, _ phase: RunPhase) -> [WhySplit] {
    WhySplit.all(of: outcome, operation, phase).filter {
      $0.cluster == figure.filter[.cluster] ?? $0.cluster
    }
  }

  /// Returns the etcd requests of the API servers nearest to the figure's region, with the round
  /// trip to them.
  func nearestAPIServer(_ operation: Attribution.Operation) -> (
    split: WhySplit, trip: Int64
  )? {
    guard isKubernetes, let from = figure.filter[.region].flatMap(outcome.regions.firstIndex) else {
      return nil
    }
    return splits(operation, phase).map {
      (split: $0, trip: trip(from, outcome.regions.firstIndex(of: $0.region)))
    }
    .min { $0.trip < $1.trip }
  }

  /// Returns the round trip between the regions with these indexes; 0 if one is unknown.
  func trip(_ one: Int?, _ other: Int?) -> Int64 {
    guard let one, let other else { return 0 }
    return outcome.roundTrips.dropFirst(one).first?.dropFirst(other).first ?? 0
  }

  /// Returns `times` by cause. A trip counts as distance only up to the round trip of its link.
  private func parts(of split: WhySplit, _ times: [Int64]) -> [Breakdown.Part] {
    var delay: Int64 = 0
    let parts = LatencyFactor.allCases.map { factor -> Breakdown.Part in
      let time = factor.time(in: times)
      guard let trip = roundTrip(of: factor, in: split) else {
        return .init(factor.entry.name, cause(of: factor, time, split), time)
      }
      // Jitter makes the mean trip a little longer than the median one.
      let distance = time <= trip &+ trip / 5 ? time : trip
      delay &+= time - distance
      return .init(factor.entry.name, cause(of: factor, time, split), distance)
    }
    let conflicts =
      row.measured?.quantity == .update ? outcome.total(.conflicts, filter: figure.filter) : 0
    if conflicts > split.count / 10 {
      return parts + [.init("conflicts", "attempts that are repeated after a conflict", nil, delay)]
    }
    return parts + [.init("delays on the way", causeOfDelay(delay), delay)]
  }

  /// Returns the longest time that distance alone gives `factor`; nil if it is not a trip.
  private func roundTrip(of factor: LatencyFactor, in split: WhySplit) -> Int64? {
    let leader = outcome.regionIndex(ofMember: split.floor.leader)
    // After a leader change, the requests of one phase have taken different paths.
    let farthest = split.leaderChanged ? outcome.roundTrips.joined().max() ?? 0 : 0
    let own = outcome.clusters.filter { $0.name == split.cluster }.flatMap(\.members).map(
      outcome.regionIndex)
    let widest = min(farthest, own.flatMap { one in own.map { trip(one, $0) } }.max() ?? .max)
    switch factor {
    case .replication, .readBatch:
      let decider = split.deciders.first.flatMap { outcome.regionIndex(ofMember: $0.member) }
      return max(split.floor.quorumRoundTrip, trip(leader, decider), widest)
    case .leaderTrip: return max(split.floor.leaderRoundTrip, widest)
    case .clientTrip: return max(split.floor.clientRoundTrip, phase == .fault ? farthest : 0)
    default: return nil
    }
  }

  /// Returns the measured queue that can account for `time`; nil if there is none.
  private func queue(explaining time: Int64) -> RootCause? {
    guard time >= 1_000_000 else { return nil }
    let isFault = phase == .fault
    let length =
      isFault
      ? outcome.runs.first?.disturbances.first.map { $0.to &- $0.from } ?? 0 : outcome.duration
    let queue = Bottleneck(
      in: outcome, waitingAtLeast: time / 10, lasting: row == .writeTail ? 500_000_000 : length / 20
    ) {
      isFault || $0 != .slowDisk && ($0 != .packetLoss || outcome.settings[.faultLoss] == nil)
    }
    // Lost leadership outranks the queue that it causes.
    return queue.map {
      [.window, .slowStart].contains($0.kind) ? outcome.repeatedElections ?? $0.cause : $0.cause
    }
  }

  private func causeOfDelay(_ time: Int64) -> RootCause {
    if phase == .fault, outcome.settings[.faultRTT] != nil { return .slowLink }
    var cause = queue(explaining: time) ?? Self.unexplained
    // A message that is sent again also waits for a slow disk meanwhile, so the two overlap.
    if cause.setting == .faultLoss, outcome.settings[.faultDiskDelay] != nil { cause.setting = nil }
    return cause.setting == .faultDiskDelay ? .slowDisk : cause
  }

  private func cause(of factor: LatencyFactor, _ time: Int64, _ split: WhySplit) -> RootCause {
    let (settings, leader) = (outcome.settings, split.floor.leader)
    func disk(_ text: String) -> RootCause {
      phase == .fault && settings[.faultDiskDelay] != nil
        ? .slowDisk : queue(explaining: time) ?? RootCause(text, phase == .normal ? .disk : nil)
    }
    switch factor {
    case .replication, .readBatch:
      let decider = split.deciders.first?.member ?? split.floor.decider
      return RootCause(
        "the round trip for a quorum, from the leader to the member \(decider)", .members
      )
    case .leaderTrip:
      let title = phase != .normal && split.leaderChanged ? "new leader" : "etcd leader"
      return RootCause(
        "the round trip to the \(title), \(leader)", phase == .normal ? .leader : nil)
    case .clientTrip where settings[.hub] ?? split.cluster != split.cluster:
      return RootCause("the round trip to the cluster that owns the objects", .hub)
    case .clientTrip: return RootCause("the round trip to the nearest working member", .members)
    case .leaderDisk: return disk("the WAL fsync on the leader")
    case .followerDisk: return disk("the WAL fsync on the followers")
    case .memberDisk: return disk("the WAL fsync on the member that takes the request")
    case .noLeader: return outcome.repeatedElections ?? RootCause("the wait for a leader", nil)
    case .clientWait: return RootCause("failed attempts and retries", nil)
    case .serving where phase != .normal:
      return queue(explaining: time) ?? RootCause("the wait within the etcd member", nil)
    case .serving: return queue(explaining: time) ?? QueueKind.processor.cause(in: outcome)
    case .apply where settings[.session] != nil:
      return RootCause("the wait for a version that the same clients have already seen", .session)
    case .apply:
      return queue(explaining: time)
        ?? RootCause("the wait until the member has applied earlier writes", nil)
    case .fanOut where settings[.watchProcessing] != nil:
      return RootCause("watchers that read events too slowly", .watchProcessing)
    case .fanOut:
      return RootCause("the member's CPU, which encodes each event for every watcher", .watchEvent)
    }
  }
}
