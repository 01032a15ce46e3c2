import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics

/// Divides the latency of one row into distance, disks and queues.
struct LatencyCauses {
  @Indirect var outcome: Outcome
  let row: ScoreRow
  let figure: ScoreFigure

  /// The time on the way that neither the distance nor a measured queue accounts for.
  static let unexplained: RootCause = RootCause(
    .unexplainedTime, "messages that take longer than the distance explains", nil)
  private static let range: RootCause = RootCause(
    .rangeTime, "the CPU time for the keys that a range counts and returns", nil)

  private var phase: RunPhase { figure.phase ?? .normal }
  /// Whether the parts are those of the slowest requests, and not those of the mean.
  private var isTail: Bool {
    row == .writeTail || row == .readTail || row.measured?.isTail == true && phase == .after
  }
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
        .init(
          "trip to API server", .apiServerTrip, cause, phase == .normal ? .members : nil,
          remote.trip),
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
      found.compare(withUsual: parts(of: before, before.mean))
    }
    return found
  }

  /// The mean latency of serializable reads, if ranges are among them; otherwise nil.
  var serializableRanges: Breakdown? {
    let clients = Labels(figure.filter.pairs.filter { $0.name != .load })
    let reads = outcome.histogram(.staleReadLatency, filter: clients, phase: phase)
    let own = min(
      reads.mean, rangeTime(of: clients.adding(.operation, "serializableRead"), per: reads.count))
    guard own > 0 else { return nil }
    let period = outcome.isDisturbed ? "\(PeriodWords(outcome)[phase]), " : ""
    let origin = figure.region.map { " from \(outcome.withoutProvider($0))" } ?? ""
    let rest = RootCause(.unexplainedTime, "the trip to the member and the wait there", nil)
    return Breakdown(
      row, "\(period)the average serializable read\(origin) takes",
      [.init("range", Self.range, own), .init("other", rest, reads.mean - own)])
  }

  /// Returns the time that members spent on the ranges of `clients`, divided by `count` requests.
  private func rangeTime(of clients: Labels, per count: Int64) -> Int64 {
    let ranges = outcome.histogram(.rangeTime, filter: clients, phase: phase)
    return Int64(clamping: Int128(ranges.sum) / Int128(max(1, count)))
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
      $0.cluster == figure.filter[.cluster] ?? $0.cluster && !isStuck($0)
    }
  }

  /// Returns whether the API servers of `split` wait for a connection to etcd so much longer than
  /// the median call takes that other API servers must have answered it.
  private func isStuck(_ split: WhySplit) -> Bool {
    guard isKubernetes, figure.statistic == .p50, let median = figure.value else { return false }
    return LatencyFactor.clientWait.time(in: split.mean) / 10 > median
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
      var part = Breakdown.Part(factor.entry.name, cause(of: factor, time, split), time)
      part.component = .init(kind: .latency(factor), names: [])
      // Jitter makes the mean trip a little longer than the median one.
      if let trip = roundTrip(of: factor, in: split), time > trip &+ trip / 5 {
        delay &+= time &- trip
        part.amount = trip
      }
      return part
    }
    let conflicts =
      row.measured?.quantity == .update ? outcome.total(.conflicts, filter: figure.filter) : 0
    var rest: Breakdown.Part =
      conflicts > split.count / 10
      ? .init("conflicts", .conflicts, "attempts that are repeated after a conflict", nil, delay)
      : .init("delays on the way", causeOfDelay(delay, split), delay)
    rest.component = Self.unexplained.identity
    assert((parts + [rest]).sum == times.reduce(0, &+), "the parts must add up to the latency")
    return parts + [rest]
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

  private func scope(of split: WhySplit) -> CauseScope {
    var scope = CauseScope(phase, cluster: split.cluster, region: split.region, in: outcome)
    // A watch event can come from a writer in any region.
    if row.measured?.quantity == .watch { scope.regions = nil }
    return scope
  }

  /// Returns the queue of one of these `kinds` that can account for `time` in the period and on the
  /// way of `split`; nil if there is none.
  private func queue(_ kinds: [QueueKind], explaining time: Int64, _ split: WhySplit) -> RootCause?
  {
    guard time >= 1_000_000 else { return nil }
    let scope = scope(of: split)
    let lasting = isTail ? 500_000_000 : scope.length(in: outcome) / 20
    let queue = Bottleneck(
      in: outcome, scope, waitingAtLeast: time / 10, lasting: lasting, where: kinds.contains)
    switch queue?.kind {
    case .slowDisk: return .slowDisk
    // Lost leadership outranks the queue that it causes.
    case .window, .slowStart: return outcome.repeatedElections(in: scope) ?? queue?.cause
    default: return queue?.cause
    }
  }

  /// Returns whether the waits for TCP after a cut are at least half of the mean `time` of `split`.
  private func isRetransmission(_ time: Int64, _ split: WhySplit) -> Bool {
    let waits = outcome.histogram(.retransmissionWait, filter: Labels(.region, split.region))
    guard phase == .fault, waits.count > 0 else { return false }
    return Int128(waits.sum) * 2 >= Int128(time) * Int128(split.count)
  }

  private func causeOfDelay(_ time: Int64, _ split: WhySplit) -> RootCause {
    if isRetransmission(time, split) { return .retransmission }
    // A message waits on its link, or else for a receiver that is busy.
    let onLink = queue([.linkDelay, .packetLoss, .bandwidth, .window], explaining: time, split)
    var cause = onLink ?? queue(QueueKind.allCases, explaining: time, split) ?? Self.unexplained
    // A message that is sent again also waits for a slow disk meanwhile, so the two overlap.
    if cause.setting == .faultLoss, outcome.settings[.faultDiskDelay] != nil { cause.setting = nil }
    return cause
  }

  /// Returns why a request has spent `time` with the processors of its member.
  private func causeOfServing(_ time: Int64, _ split: WhySplit) -> RootCause {
    let reads = Labels(.cluster, split.cluster).adding(.region, split.region).adding(
      .operation, "read")
    let count = isTail ? split.count / 100 : split.count
    if row.measured?.quantity == .read, rangeTime(of: reads, per: count) > time / 2 {
      return Self.range
    }
    if outcome.duration(ofSetting: .requestCPU) ?? 0 > time / 2 {
      return RootCause(.queue(.processor), "the CPU time of each request", .requestCPU)
    }
    return queue([.processor, .largeValues], explaining: time, split)
      ?? RootCause(.latency(.serving), "the CPU time within the etcd members", nil)
  }

  private func cause(of factor: LatencyFactor, _ time: Int64, _ split: WhySplit) -> RootCause {
    let (settings, leader) = (outcome.settings, outcome.label(ofMember: split.floor.leader))
    func disk(_ text: String) -> RootCause {
      queue([.slowDisk, .diskThroughput], explaining: time, split)
        ?? RootCause(.latency(factor), text, phase == .normal ? .disk : nil)
    }
    switch factor {
    case .replication, .readBatch:
      let decider = outcome.label(ofMember: split.deciders.first?.member ?? split.floor.decider)
      return RootCause(
        .latency(.replication),
        "the round trip for a quorum, from the leader to the member \(decider)", .members,
        naming: [decider]
      )
    case .leaderTrip:
      let title = phase != .normal && split.leaderChanged ? "new leader" : "etcd leader"
      return RootCause(
        .latency(factor), "the round trip to the \(title), \(leader)",
        phase == .normal ? .leader : nil, naming: [leader])
    // Other clusters forward their writes to the hub, and lease holders connect to it.
    case .clientTrip where settings[.hub] ?? split.cluster != split.cluster,
      .clientTrip where settings[.hub] != nil && settings[.leaseTTL] != nil:
      return RootCause(
        .latency(factor), "the round trip to the cluster that owns the objects", .hub)
    case .clientTrip:
      return RootCause(.latency(factor), "the round trip to the nearest working member", .members)
    case .leaderDisk: return disk("the WAL fsync on the leader")
    case .followerDisk: return disk("the WAL fsync on the followers")
    case .memberDisk: return disk("the WAL fsync on the member that takes the request")
    case .noLeader where outcome.total(.elections) == 0 && isRetransmission(time, split):
      return .retransmission
    case .noLeader where row.measured?.quantity == .keepAlive && outcome.total(.elections) == 0:
      return settings[.stepTime] == nil
        ? RootCause(.latency(factor), "the wait for earlier renewals on the same stream", nil)
        : RootCause(.stage(.backendBlocked), "defragmentation, which blocks renewals", .stepTime)
    case .noLeader:
      return outcome.repeatedElections(in: scope(of: split))
        ?? RootCause(.latency(factor), "the wait for a leader", nil)
    case .clientWait:
      return outcome.missingConnection(in: split.region, explaining: time)
        ?? RootCause(.latency(factor), "failed attempts and retries", nil)
    case .serving: return causeOfServing(time, split)
    case .apply where settings[.session] != nil:
      return RootCause(
        .latency(factor), "the wait for a version that the same clients have already seen", .session
      )
    case .apply:
      if let queue = queue(QueueKind.allCases, explaining: time, split) { return queue }
      // In results before 0.7, this part includes the time of a range.
      let hasWrites = Metric.writeLatencies.contains { outcome.hasData($0) }
      return hasWrites
        ? RootCause(.latency(factor), "the wait until the member has applied earlier writes", nil)
        : RootCause(.slowResponses, "the wait within the etcd member", nil)
    case .fanOut where settings[.watchProcessing] != nil:
      return RootCause(.latency(factor), "watchers that read events too slowly", .watchProcessing)
    case .fanOut: return causeOfFanOut(time, split)
    }
  }

  /// Returns why watch events have spent `time` at their member.
  private func causeOfFanOut(_ time: Int64, _ split: WhySplit) -> RootCause {
    if queue([.largeValues], explaining: time, split) == nil {
      // Flow control keeps the backlog of a slow link at the member, so any lasting queue counts.
      let onLink = queue([.packetLoss, .bandwidth, .window], explaining: 1_000_000_000, split)
      if let onLink, time > 100_000_000 { return onLink }
      guard phase == .normal else {
        return RootCause(.unexplainedTime, "the wait of events at the watchers' member", nil)
      }
    }
    return RootCause(
      .latency(.fanOut), "the member's CPU, which encodes each event for every watcher", .watchEvent
    )
  }
}
