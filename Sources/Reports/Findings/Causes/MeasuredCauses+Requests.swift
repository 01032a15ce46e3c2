import FedsimResults
import FedsimScorecards
import FedsimSimKernel

// The breakdowns of the downtime and of the failed requests of etcd's clients.
extension MeasuredCauses {
  private typealias StagePart = (stage: DowntimeStage, part: Breakdown.Part)

  /// Returns the etcd cluster whose downtime `figure` is, since a region's clients can use several.
  package func cluster(of figure: ScoreFigure) -> String? {
    let run = outcome.runs[figure.worstRun]
    if let outage = figure.outages.first {
      return (run.downtimes + run.periods.flatMap(\.downtimes)).first {
        $0.metric == figure.metric && $0.labels.matches(figure.filter)
          && $0.periods.contains(outage)
      }?.labels[.cluster]
    }
    return run.wholeRunRecords(run.requestDowntime).first {
      $0.labels.matches(figure.filter) && $0.scalar == figure.value
    }?.labels[.cluster]
  }

  /// Returns the longest period of the downtime of etcd's clients; nil if the result has none.
  package func longestGap(of figure: ScoreFigure) -> ExpectRule.Window? {
    let own = outcome.runs[figure.worstRun].downtimes.filter {
      $0.metric == figure.metric && $0.labels.matches(figure.filter)
    }
    return own.flatMap(\.periods).max { $0.to &- $0.from < $1.to &- $1.from }
  }

  package func downtime(_ figure: ScoreFigure) -> Breakdown? {
    let (run, cluster) = (outcome.runs[figure.worstRun], cluster(of: figure))
    func isOwn(_ labels: Labels) -> Bool {
      labels.matches(figure.filter) && labels[.cluster] == cluster
        && labels[.operation] == figure.filter[.operation]
    }
    let metric = figure.metric?.stages ?? .downtimeStage
    let stages: [StagePart]
    if run.periods.isEmpty || metric != .kindDowntimeStage {
      let records = run.wholeRunRecords(metric).filter { isOwn($0.labels) }
      let phase = longestGap(of: figure).map { run.phase(at: $0.from / 2 + $0.to / 2) }
      let waits = run.wholeRunRecords(.slowRequestWait).filter { isOwn($0.labels) }
      stages = parts(
        ofStages: records, slowRequests: metric == .kindDowntimeStage ? waits : [],
        stageCauses(behind: records, in: phase, lasting: figure.value ?? 0))
    } else {
      stages = stagesByPeriod(of: figure, isOwn)
    }
    let subject = Breakdown.Subject(
      .apiDowntime, region: figure.region, occasion: occasion(of: figure),
      isLowerBound: figure.isUnrecovered)
    var found = Breakdown(
      .apiDowntime, subject,
      isRecovery: true, stages.map(\.part))
    found?.hasOwnWaits = true
    let last = run.remainingBlockers(of: metric, figure.filter).first(where: isOwn)
    // TCP recovers by itself, so these waits are only the end of the partition's harm.
    var passing: [DowntimeStage] = [.reconnecting, .clientRetransmission]
    if stages.contains(where: { $0.stage == .reconnecting }) {
      passing += [.unknownLeader, .catchUp]
    }
    let blocking = stages.filter {
      $0.stage.rawValue == last?[.kind] && !passing.contains($0.stage)
    }
    .max { $0.part.amount < $1.part.amount }
    found?.blame(remaining: figure.isUnrecovered ? [blocking?.part.cause] : [])
    return found
  }

  /// Returns the time of an outage or a longest delay, if one of several periods has all of it.
  package func occasion(of figure: ScoreFigure) -> Occasion? {
    guard card.periods.count > 1, let period = figure.period else { return nil }
    let own = outcome.runs[figure.worstRun].periods.filter { $0.period.corresponds(to: period) }
    let outages = Set(own.flatMap(\.downtimes).flatMap(\.periods))
    guard figure.outages.allSatisfy(outages.contains) else { return nil }
    let beginsLater = figure.outages.first.map {
      own.flatMap(\.period.windows).sorted().overlap(with: $0) == 0
    }
    return Occasion(beginsLater == true ? .after : .fault, of: period)
  }

  /// Returns the stages of a downtime in each period, with the causes that were measured there.
  private func stagesByPeriod(of figure: ScoreFigure, _ isOwn: (Labels) -> Bool) -> [StagePart] {
    // A figure without a phase is the total of all periods, and of the time before them.
    let periods: [FaultPeriod?] = figure.phase == nil ? [nil] + card.periods : [figure.period]
    return periods.flatMap { period in
      var part = figure
      part.period = period
      let run = outcome.runs[figure.worstRun]
      let all =
        period.map { wanted in
          run.periods.filter { $0.period.corresponds(to: wanted) }.flatMap(\.records)
        } ?? run.phased.filter { $0.phase == .normal }
      let records = all.filter { $0.metric == .kindDowntimeStage && isOwn($0.labels) }
      guard !records.isEmpty else { return [StagePart]() }
      let length = records.reduce(0) { $0 &+ $1.scalar }
      let causes = limited(to: part).stageCauses(
        behind: records, in: period == nil ? .normal : nil, lasting: length)
      let waits = all.filter { $0.metric == .slowRequestWait && isOwn($0.labels) }
      var stages = parts(ofStages: records, slowRequests: waits, causes)
      for index in stages.indices { stages[index].part.period = period }
      return stages
    }
  }

  /// Returns the causes for the cluster and the clients that all of `records` have in common.
  private func stageCauses(behind records: [MetricRecord], in phase: RunPhase?, lasting: Int64)
    -> StageCauses
  {
    let scope = CauseScope(
      phase, cluster: records.common { $0.labels[.cluster] } ?? nil,
      region: records.common { $0.labels[.region] } ?? nil, in: outcome)
    return StageCauses(scope, lasting: lasting, in: outcome)
  }

  /// Returns a part for each stage among the `kind` labels of `records`, in the order of an outage.
  /// The stage of slow requests is divided into the waits that `slowRequests` has.
  private func parts(
    ofStages records: [MetricRecord], slowRequests: [MetricRecord] = [], _ causes: StageCauses
  ) -> [StagePart] {
    let stages = DowntimeStage.allCases.sorted {
      WaitKind.stage($0).order < WaitKind.stage($1).order
    }
    let present = records.compactMap { $0.labels[.kind].flatMap(DowntimeStage.init) }
    let hasFixedEnd = present.contains(where: \.hasFixedEnd)
    return stages.flatMap { stage -> [StagePart] in
      let own = records.filter { $0.labels[.kind] == stage.rawValue }
      guard !own.isEmpty else { return [] }
      var cause = causes.cause(of: stage, own)
      if stage == .detection, hasFixedEnd { cause = cause.withoutSetting }
      let waits = (stage == .slowRequests && cause == .unexplained ? slowRequests : []).map {
        let regions = [$0.labels[.from], $0.labels[.to]].compactMap(\.self).distinct
        return (WaitKind($0.labels[.kind], among: WaitKind.ofRequests), regions, $0.scalar)
      }
      let known = causes.parts(of: waits)
      let rest = own.reduce(0) { $0 &+ $1.scalar } &- known.sum
      return (known + [Breakdown.Part(cause, rest)]).map { (stage, $0) }
    }
  }

  package func failedRequests(_ row: ScoreRow, _ figure: ScoreFigure) -> Breakdown? {
    let isKubernetes = figure.metric == .apiFailed || figure.metric == .apiDowntime
    let subject = Breakdown.Subject(
      .failedRequests(areOfKubectl: isKubernetes), region: figure.region,
      occasion: outcome.isOneOfSeveral(outcome.focus) ? Occasion(.fault, of: outcome.focus) : nil)
    guard !isKubernetes else {
      if row != .apiDowntime, figure.value ?? 0 < 10_000 { return nil }
      // Without a root cause in this scope, the commands count by what they have met.
      let causes = counts(of: .apiRootCauses, like: figure)
      let all = causes.isEmpty ? counts(of: .apiFailed, like: figure) : causes
      return Breakdown(row, subject, unit: .count, all.map(failedCommands))
    }
    // The requests that fail in an outage have its cause.
    return areFailuresDueToOutage ? nil : Breakdown(row, subject, unit: .count, failures(figure))
  }

  /// The time for which all requests would have to fail to give the share that has failed.
  private var equivalentDowntime: Int64 {
    let ofRun =
      (outcome.duration &- outcome.warmup) / 1_000_000 &* (card[.requestsFailed]?.value ?? 0)
    guard card.periods.count > 1, let period = outcome.focus,
      let share = card[.requestsFailedInFault]?.value, share > 0
    else { return ofRun }
    return period.length / 1_000_000 &* share
  }

  /// Whether the downtime is that of keepalives, which wait and so explain no failed request.
  var isOutageOfKeepalives: Bool {
    card[.apiDowntime]?.filter[.operation] == RequestClass.keepAlive.rawValue
  }

  /// Whether the downtime accounts for at least half of the failed requests.
  var areFailuresDueToOutage: Bool {
    card.showsHarm(.apiDowntime) && !isOutageOfKeepalives
      && card[.apiDowntime]?.value ?? 0 >= equivalentDowntime / 2
  }

  /// Returns the failed requests by the state of their members, or else by their errors.
  private func failures(_ figure: ScoreFigure) -> [Breakdown.Part] {
    let records = outcome.runs[figure.worstRun].records(
      .failedBy, filter: figure.filter, window: nil, phase: figure.phase)
    let causes = stageCauses(behind: records, in: figure.phase, lasting: equivalentDowntime)
    let (elections, queue) = (outcome.repeatedElections(in: causes.scope), causes.queue)
    let errors = records.compactMap { record -> Breakdown.Part? in
      guard let error = record.labels[.kind], DowntimeStage(rawValue: error) == nil else {
        return nil
      }
      var part = part(for: error, record.scalar, elections)
      if part.cause.kind == .timeouts, let queue { part.cause = queue }
      return part
    }
    return parts(ofStages: records, causes).map(\.part) + errors
  }

  /// Returns the part for one of etcd's errors, which repeated `elections` may explain.
  private func part(for error: String, _ count: Int64, _ elections: RootCause?) -> Breakdown.Part {
    let cause = RootCause(error: error)
    let needsLeader =
      cause.kind == .timeouts || error.contains("leader") || error.contains("proposal dropped")
    return Breakdown.Part(.recorded(error), (needsLeader ? elections : nil) ?? cause, count)
  }
}
