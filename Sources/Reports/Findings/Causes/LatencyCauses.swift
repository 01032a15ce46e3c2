import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics

/// Divides the latency of one row into the waits that the simulator has labeled.
struct LatencyCauses {
  @Indirect var outcome: Outcome
  let row: ScoreRow
  let figure: ScoreFigure

  private var phase: RunPhase {
    figure.phase ?? (row == .watchLongest && outcome.isDisturbed ? .fault : .normal)
  }
  /// The requests whose waits are given: those around the p99 or the median, or all.
  private var statistic: Statistic {
    if isKubernetes, phase == .fault { return .mean }
    if row == .watchLongest || row.measured?.isTail == true { return .p99 }
    return phase == .normal || isKubernetes || isUsualLatency ? .mean : .p50
  }

  /// Whether a tenth of the requests were about as slow as the figure before the fault. Such a
  /// median has moved only because other requests have become slower, so its waits explain nothing.
  var isUsualLatency: Bool {
    guard let metric = figure.metric, let value = figure.value else { return false }
    let usual = outcome.value(metric, .p90, filter: figure.filter, phase: .normal).merged ?? 0
    return usual >= value - value / 10
  }
  private var isKubernetes: Bool { figure.metric == .apiWrite || figure.metric == .apiRead }

  /// Returns the waits of the requests from the figure's region.
  func breakdown(_ operation: Attribution.Operation) -> Breakdown? {
    let (local, remote) = (split(operation, phase), nearestAPIServer(operation))
    guard let own = local ?? remote?.split else { return nil }
    let isAverage = statistic == .mean || statistic == .p50 && own.waits.isEmpty
    // Each seed records the waits of its own median request, whereas a figure pools the seeds.
    let sample: Breakdown.Subject.Sample =
      statistic == .p99
      ? .slowest : isAverage ? .average : .median(isOfSeveralSeeds: outcome.runs.count > 1)
    let kind = Breakdown.Subject.Kind.requests(
      operation, sample, layer(hasTripToAPIServer: local == nil),
      cluster: isKubernetes ? nil : figure.filter[.cluster])
    let subject = Breakdown.Subject(kind, region: figure.region, occasion: outcome.occasion(phase))
    var all = parts(of: own)
    if local == nil, let remote {
      let cause = RootCause(
        .apiServerTrip, .apiServerTrip(region: own.shortRegion),
        key: phase == .normal ? .members : nil)
      all.insert(.init(.shortName, cause, remote.trip), at: 0)
    }
    guard var found = Breakdown(row, subject, all) else { return nil }
    // The requests to etcd do not explain a call that spends most of its time elsewhere.
    if isKubernetes, let metric = figure.metric,
      let mean = outcome.value(metric, .mean, filter: figure.filter, phase: phase).merged,
      found.total < mean / 2
    {
      return nil
    }
    (found.hasOwnWaits, found.isAverage) = (!isKubernetes, isAverage)
    if phase != .normal, let before = split(operation, .normal) {
      found.compare(withUsual: parts(of: before))
    }
    return found
  }

  /// Returns what the waits of a request cover. With Kubernetes, they cover an API server's request
  /// to etcd, and any trip to that server.
  func layer(hasTripToAPIServer: Bool) -> RequestLayer {
    guard isKubernetes else { return .client }
    return hasTripToAPIServer ? .apiWithoutServer : .etcd
  }

  /// The mean latency of serializable reads; nil if none is a range or leaves its region.
  var serializableReads: Breakdown? {
    let subject = Breakdown.Subject(
      .serializableRead, region: figure.region, occasion: outcome.occasion(phase))
    let parts = partsOfSerializableReads(in: phase)
    var found = Breakdown(row, subject, parts)
    if phase != .normal { found?.compare(withUsual: partsOfSerializableReads(in: .normal)) }
    return parts.dropLast().contains { $0.amount > 0 } ? found : nil
  }

  private func partsOfSerializableReads(in phase: RunPhase) -> [Breakdown.Part] {
    let clients = Labels(figure.filter.pairs.filter { $0.name != .load })
    let reads = outcome.histogram(.staleReadLatency, filter: clients, phase: phase)
    func mean(_ metric: Metric, _ filter: Labels) -> Int64 {
      let sum = outcome.histogram(metric, filter: filter, phase: phase).sum
      return Int64(clamping: sum / Int128(max(1, reads.count)))
    }
    let range = min(reads.mean, mean(.rangeTime, clients.adding(.operation, "serializableRead")))
    let trip = min(reads.mean - range, mean(.remoteReadTrip, clients))
    let remote = RootCause(.latency(.clientTrip), .remoteMemberTrip)
    return [
      .init(.shortName, .range, range), .init(.shortName, remote, trip),
      .init(.shortName, .unexplained, reads.mean - range - trip),
    ]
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

  /// Returns the waits of `split`. A kind of wait that occurs in several places gets none.
  private func parts(of split: WhySplit) -> [Breakdown.Part] {
    let time: KeyPath<Attribution.Wait, Int64> =
      statistic == .p99 ? \.p99 : statistic == .p50 ? \.median : \.mean
    let waits = (split.waits.isEmpty ? olderWaits(of: split) : split.waits)
      .filter { $0[keyPath: time] > 0 }
    let usual = LatencyFactor.allCases.map { factor in
      let own = waits.filter { factor.parts.map(\.name).contains($0.kind) }
      let amount = own.reduce(0) { $0 &+ $1[keyPath: time] }
      var part = Breakdown.Part(.component(factor), cause(of: factor, amount, split), amount)
      part.component = .init(kind: .latency(factor), names: [])
      return part
    }
    let labeled = waits.map {
      (WaitKind($0.kind, among: WaitKind.ofRequests), $0.regions, $0[keyPath: time])
    }
    let delays = labeled.filter { if case .part = $0.0 { false } else { true } }
    return usual + StageCauses(scope(of: split), in: outcome).parts(of: delays)
  }

  /// Returns the waits of a result before 0.9, whose trips are explained only up to their distance.
  private func olderWaits(of split: WhySplit) -> [Attribution.Wait] {
    let distances: [LatencyFactor: Int64] = [
      .replication: split.floor.quorumRoundTrip, .readBatch: split.floor.total,
      .leaderTrip: split.floor.leaderRoundTrip, .clientTrip: split.floor.clientRoundTrip,
    ]
    return LatencyFactor.allCases.map { factor in
      let time = factor.time(in: statistic == .p99 ? split.p99 : split.mean)
      let isExplained = time / 2 <= distances[factor] ?? .max
      let kind: WaitKind = isExplained ? .part(factor.parts[0]) : .unexplained
      var wait = Attribution.Wait(kind: kind.name, regions: [])
      (wait.mean, wait.median, wait.p99) = (time, time, time)
      return wait
    }
  }

  private func scope(of split: WhySplit) -> CauseScope {
    CauseScope(phase, cluster: split.cluster, region: split.region, in: outcome)
  }

  /// Returns the cause of the `time` in which `factor` has taken its usual course.
  private func cause(of factor: LatencyFactor, _ time: Int64, _ split: WhySplit) -> RootCause {
    let configuration = outcome.configuration
    let leader = configuration.label(ofMember: split.floor.leader)
    func named(_ detail: CauseDetail? = nil, key: Setting? = nil) -> RootCause {
      RootCause(.latency(factor), detail, key: key)
    }
    let isNew = phase != .normal && split.leaderChanged
    switch factor {
    case .readBatch where !isKubernetes:
      return named(key: .members)
    case .replication, .readBatch:
      // Under packet loss, for example, a farther member often completes the quorum.
      let others = split.deciders.dropFirst().filter { $0.shareInPartsPerMillion >= 200_000 }
      let members = [split.deciders.first?.member ?? split.floor.decider] + others.map(\.member)
      let names = members.map(configuration.label(ofMember:))
      let detail = CauseDetail.quorumTrip(members: names, hasNewLeader: isNew)
      return RootCause(.latency(.replication), detail, key: .members, naming: names)
    case .leaderTrip:
      let home = outcome.regions.firstIndex(of: split.region)
      let canMove = phase == .normal && outcome.regionIndex(ofMember: split.floor.leader) != home
      return RootCause(
        .latency(factor), .leaderTrip(leader: leader, isNew: isNew), key: canMove ? .leader : nil,
        naming: [leader])
    // Other clusters forward their writes to the hub, and lease holders connect to it.
    case .clientTrip where configuration.hub ?? split.cluster != split.cluster,
      .clientTrip where configuration.hub != nil && configuration.has(.leaseTTL):
      return named(.ownerTrip, key: .hub)
    case .clientTrip: return named(key: .members)
    case .leaderDisk, .followerDisk, .memberDisk:
      let key: Setting = split.isWALBoundByThroughput ? .diskThroughput : .disk
      return named(key: phase == .normal ? key : nil)
    case .noLeader where row.measured?.quantity == .keepAlive:
      return named(.earlierRenewals)
    case .noLeader:
      return outcome.repeatedElections(in: scope(of: split)) ?? named()
    case .clientWait: return named()
    case .serving where outcome.configuration.duration(of: .requestCPU) ?? 0 > time / 2:
      return RootCause(.queue(.processor), .costlyRequests, key: .requestCPU)
    case .serving: return named()
    case .apply where configuration.has(.session):
      return named(.sessionVersion, key: .session)
    case .apply where configuration.has(.applyTime): return QueueKind.apply.cause(in: outcome)
    // In results before 0.7, this part includes the time of a range.
    case .apply where !Metric.writeLatencies.contains(where: { outcome.hasData($0) }):
      return .unexplained
    case .apply: return named()
    case .fanOut where configuration.has(.watchProcessing):
      return named(.slowWatchers, key: .watchProcessing)
    case .fanOut where phase != .normal: return .unexplained
    case .fanOut:
      return named(key: .watchEvent)
    }
  }
}

extension WhySplit {
  /// Whether writing the values takes most of the followers' time for the WAL. The median request
  /// waits for at most two fsyncs there, and for a write of the log that is far below 10 ms.
  fileprivate var isWALBoundByThroughput: Bool {
    let kinds = LatencyFactor.followerDisk.parts.map(\.name)
    let median = waits.filter { kinds.contains($0.kind) }.reduce(0) { $0 &+ $1.median }
    return median / 4 > floor.disk && median > 10_000_000
  }
}
