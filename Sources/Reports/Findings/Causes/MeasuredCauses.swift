import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics

/// The causes of one design's poor figures. Each is the largest part of a measured breakdown, and a
/// figure without a breakdown gets no cause.
package struct MeasuredCauses {
  /// The median latency above which requests count as slow, in nanoseconds.
  package static let slowLatency: Int64 = 20_000_000

  /// The evidence. The classifiers get it through `limited(to:)`, without that of other periods.
  @Indirect package private(set) var outcome: Outcome
  package private(set) var card: Scorecard
  /// The breakdowns of the harms and of high latency, the most serious first.
  package private(set) var allBreakdowns: [Breakdown] = []
  /// The first of them for each main cause.
  package private(set) var breakdowns: [Breakdown] = []

  package init(_ outcome: Outcome, _ card: Scorecard) {
    (self.outcome, self.card) = (outcome, card)
    let hasSlowWatchers = outcome.configuration.has(.watchProcessing)
    let requests = ScoreRow.latencies.filter {
      $0.measured?.quantity.isRequest == true || hasSlowWatchers && $0.measured?.quantity == .watch
    }
    // The nanoseconds from which a figure of normal operation deserves an explanation.
    let slow: [(ScoreRow, Int64)] =
      requests.map { ($0, Self.slowLatency) } + [
        (.writeTail, 500_000_000), (.readTail, 500_000_000), (.rollout, 1_000_000_000),
      ]
    let rows = card.harms + slow.filter { card[$0]?.value ?? 0 > $1 }.map(\.0)
    // The failed calls and requests of an outage are explained with its downtime.
    let repeated: [ScoreRow] =
      (rows.contains(.callDowntime) ? [.callsFailed] : [])
      + (rows.contains(.apiDowntime) && card[.apiDowntime]?.metric == .apiDowntime
        ? [.requestsFailed, .requestsFailedInFault] : [])
    allBreakdowns = rows.distinct.filter { !repeated.contains($0) }.compactMap { row in
      card.stated(row).flatMap { breakdown(of: row, $0) }
    }
    for row in card.harms {
      allBreakdowns += harmsInOtherPeriods(row).compactMap { breakdown(of: row, $0) }
    }
    var known: Set<RootCause.Identity> = []
    breakdowns = allBreakdowns.filter { known.insert($0.cause.identity).inserted }
  }

  /// Returns these causes with only the evidence from the period of `figure`.
  package func limited(to figure: ScoreFigure) -> MeasuredCauses {
    guard let period = figure.period, outcome.focus == nil else { return self }
    let isDelay = figure.metric?.entry.unit == .duration
    let outage = figure.outages.first { $0.to > period.start }
    let length = outage.map { $0.to &- period.start } ?? (isDelay ? figure.value : nil)
    var limited = self
    limited.outcome = outcome.limited(to: period, lasting: length ?? 0)
    limited.card = card.limited(to: period)
    return limited
  }

  /// Returns the harms of `row` beside the stated one, in the periods that have their own causes.
  func harmsInOtherPeriods(_ row: ScoreRow) -> [ScoreFigure] {
    guard row.measured != nil || row == .lagLongest || card[row]?.metric == .kindDowntime else {
      return []
    }
    return card.harmsInOtherPeriods(row)
  }

  /// Returns the main cause of `row`; nil if no cause was measured.
  package func diagnosis(for row: ScoreRow) -> Diagnosis? {
    if row == .regionsDown || row == .regionsNotRecovered {
      return diagnosis(for: card.leadingDowntime)
    }
    let figure = card.stated(row)
    if figure?.isUnanswered == true { return nil }
    guard let figure, figure.value != nil else {
      return row == .dataLoss ? nil : events.unfinishedRollout
    }
    if !outcome.isDisturbed, [.apiDowntime, .requestsFailed, .requestsPending].contains(row),
      Overload(ofRequestsIn: outcome) != nil
    {
      return Diagnosis(.overload)
    }
    // A comparison can turn on a lag that is excused, and so is not among the harms.
    if row == .lagLongest, figure.period != nil { return diagnosis(for: row, figure) }
    return diagnosis(
      from: allBreakdowns.first { $0.row == row && $0.figure == figure }, for: row, figure)
  }

  /// Returns the waits that add up to the stated figure of `row`; nil if it has none.
  package func waits(of row: ScoreRow) -> Breakdown? {
    card.stated(row).flatMap { breakdown(of: row, $0) }.flatMap { $0.hasOwnWaits ? $0 : nil }
  }

  /// Returns the main cause of another `figure` of `row` than the one that is stated.
  package func diagnosis(for row: ScoreRow, _ figure: ScoreFigure) -> Diagnosis? {
    figure.value == nil ? nil : diagnosis(from: breakdown(of: row, figure), for: row, figure)
  }

  private func diagnosis(from found: Breakdown?, for row: ScoreRow, _ figure: ScoreFigure)
    -> Diagnosis?
  {
    guard let found, !isFarFrom(figure, found),
      found.hasOwnWaits || found.cause.kind != .unexplainedTime
    else { return limited(to: figure).events.diagnosis(for: row) }
    return Diagnosis(found)
  }

  /// Returns whether the requests that `found` divides differ too much from those of a latency's
  /// `figure` to explain it. That can be so for a mean, or for the loads of a region together.
  private func isFarFrom(_ figure: ScoreFigure, _ found: Breakdown) -> Bool {
    guard found.unit == .nanoseconds, let value = figure.value, found.row.baseline != nil,
      found.row.measured?.quantity != .staleReads
    else { return false }
    guard figure.statistic == .p50, found.total / 4 > value else { return found.total < value / 4 }
    let latency = LatencyCauses(
      outcome: limited(to: figure).outcome, row: found.row, figure: figure)
    return found.row.isNormal || !found.hasOwnWaits || !latency.isUsualLatency
  }

  /// The overloads of etcd and of the replication.
  package var overloads: [Overload] {
    [Overload(ofRequestsIn: outcome), Overload(ofChangesIn: outcome)].compactMap(\.self)
  }

  /// The overload of etcd that has left a backlog, if requests already waited for over a second
  /// before the first fault; nil otherwise.
  package var overloadBeforeFault: Overload? {
    guard let run = outcome.runs.first(where: \.endsWithRequestBacklog),
      let fault = run.disturbances.first
    else { return nil }
    let wasSlow = ScoreRow.latencies.compactMap { card[$0] }.contains {
      $0.isUnanswered || $0.value ?? 0 > SeedResult.leastStall
    }
    let oldestRequest = run.endTime &- (run.histogram(.inFlight)?.max ?? 0)
    let wasWaiting = fault.from &- oldestRequest > SeedResult.leastStall
    return wasSlow || wasWaiting ? Overload(ofRequestsIn: outcome) : nil
  }

  private var data: DataLossCauses { DataLossCauses(outcome: outcome, card: card) }

  private var events: MeasuredEvents { MeasuredEvents(outcome: outcome, card: card) }

  /// Returns one remark for each cause, the most serious first. The causes of the `explained`
  /// rows have been given already.
  /// With `isBrief`, no latency is explained beside an outage whose cause is known, and no usual
  /// one beside a slowdown.
  package func remarks(besides explained: [ScoreRow], isBrief: Bool = false) -> [Remark] {
    let hasOutage = allBreakdowns.contains {
      !$0.row.isNormal && $0.row.baseline == nil && $0.cause.kind != .timeouts
    }
    let hasSlowdown = card.harms.contains(where: \.isOfDisturbedPeriod)
    let (events, overloads) = (events, overloads.map(Remark.overload))
    let known = allBreakdowns.filter { explained.contains($0.row) }.map(\.cause)
    let others = breakdowns.filter {
      ![.unexplainedTime, .timeouts].contains($0.cause.kind) && !known.contains($0.cause)
        && !(isBrief && hasOutage && ($0.row.baseline != nil || !card.showsHarm($0.row)))
        && !(isBrief && hasSlowdown && !card.showsHarm($0.row))
    }
    let found = others.map(Remark.breakdown)
    let count = others.count { card.showsHarm($0.row) }
    // An overload during a fault is usually an effect of it, and not the story.
    let isEffect = outcome.isDisturbed && overloadBeforeFault == nil
    return events.origins + (isEffect ? [] : overloads) + found.prefix(count)
      + data.remarks + events.effects(besides: explained)
      + (isEffect ? overloads : []) + found.dropFirst(count)
  }

  package func breakdown(of row: ScoreRow, _ figure: ScoreFigure) -> Breakdown? {
    // The downtime of etcd's clients has parts in several periods.
    let isDivided = row == .apiDowntime && figure.metric?.stages != nil
    var found = isDivided ? downtime(figure) : limited(to: figure).classify(row, figure)
    let source = row == .callDowntime ? card.mainCallOutage?.downtime ?? figure : figure
    found?.figure = figure
    found?.period =
      source.period ?? (row.isNormal || !source.outages.isEmpty ? nil : periodOfEvents(figure))
    return found
  }

  /// Returns the period of a harm of pods or deployments whose outages are not recorded.
  private func periodOfEvents(_ figure: ScoreFigure) -> FaultPeriod? {
    guard figure.metric != .operationsFailed else { return nil }
    let run = outcome.runs[figure.worstRun]
    guard figure.metric == .podsStoppedFor, let start = run.number(.podOutageStart) else {
      return card.periods.count == 1 ? card.periods[0] : nil
    }
    return card.periods.first { run.reach(of: $0).covers(start) }
  }

  private func classify(_ row: ScoreRow, _ figure: ScoreFigure) -> Breakdown? {
    if isWaitForCopies(figure) { return lag(row, figure) }
    if let quantity = row.measured?.quantity { return breakdown(of: quantity, row, figure) }
    return switch row {
    case .callDowntime:
      card.mainCallOutage.flatMap { callDowntime($0.downtime) } ?? failedCalls(row, figure)
    case .callsFailed: failedCalls(row, figure)
    case .dataLoss: data.breakdown
    case .changesNotCopied: uncopiedChanges(figure)
    case .emptyLookups: emptyLookups(figure)
    case .leasesLost: outcome.lostLeases(figure)
    case .leaseBlocks: outcome.blockingLease(figure)
    case .apiDowntime: apiDowntime(figure) ?? failedRequests(row, figure)
    case .requestsFailed, .requestsFailedInFault: failedRequests(row, figure)
    case .deployBlocked: blockedDeployments(row, figure, parts: .deployBlockedBy)
    case .deployPartlyBlocked: blockedDeployments(row, figure, parts: .deployPartlyBlockedBy)
    case .podsMissingFor: longestMissingPods(figure)
    case .rollout, .rolloutInFault: rollout(row, figure)
    case .lagLongest, .lagAmongOthers: lag(row, figure)
    case .watchLongest: breakdown(of: .watch, row, figure)
    default: nil
    }
  }

  private func breakdown(of quantity: ScoreQuantity, _ row: ScoreRow, _ figure: ScoreFigure)
    -> Breakdown?
  {
    let latency = LatencyCauses(outcome: outcome, row: row, figure: figure)
    return switch quantity {
    case .call: CallCauses(outcome: outcome, row: row, figure: figure).breakdown
    case .write: latency.breakdown(.write)
    case .read: latency.breakdown(.read)
    case .update: latency.breakdown(.update)
    case .keepAlive: latency.breakdown(.keepAlive)
    case .watch: latency.breakdown(.watch)
    case .lag: lag(row, figure)
    // A federation's reads are stale for the same reason that its copies are late.
    case .staleReads: outcome.hasFederation && !row.isNormal ? lag(row, figure) : nil
    case .serializableRead: latency.serializableReads
    case .lookup: nil
    }
  }

  /// Returns the parts of a time, which `metric` has by cause. If the outage has not ended, the
  /// main part is the one that still blocks the recovery.
  package func time(
    _ row: ScoreRow, _ subject: Breakdown.Subject, _ figure: ScoreFigure, parts metric: Metric,
    part: (Labels, Int64) -> Breakdown.Part?
  ) -> Breakdown? {
    let all = counts(of: metric, like: figure).compactMap(part)
    var subject = subject
    subject.isLowerBound = figure.isUnrecovered
    var found = Breakdown(row, subject, all)
    found?.blame(remaining: remainingBlockers(of: metric, figure).map { part($0, 0)?.cause })
    return found
  }

  /// Returns the labels of the parts of `metric` that keep the outage of `figure` from ending.
  func remainingBlockers(of metric: Metric, _ figure: ScoreFigure) -> [Labels] {
    figure.isUnrecovered
      ? outcome.runs[figure.worstRun].remainingBlockers(of: metric, figure.filter) : []
  }

  private func apiDowntime(_ figure: ScoreFigure) -> Breakdown? {
    let subject = Breakdown.Subject(.apiDowntime, region: figure.region)
    return time(.apiDowntime, subject, figure, parts: .apiDowntimeBy, part: failedCommands)
  }

  /// Returns the part for the kubectl commands whose root cause or failure `labels` name.
  func failedCommands(_ labels: Labels, _ amount: Int64) -> Breakdown.Part {
    let kind = labels[.kind] ?? ""
    if kind == Blocker.partition.rawValue {
      return .init(.recorded(kind), .unreachableQuorum, amount)
    } else if let blocker = Blocker(rawValue: kind) {
      return blocker.part(amount, cluster: labels[.cluster], in: outcome)
    }
    let isFull =
      ClientExperience(outcome: outcome).mainError?.contains("database space exceeded") == true
    let cause: RootCause =
      switch kind {
      case "unreachable": RootCause(.error, .brokenConnections, naming: [kind])
      case "rejected": RootCause(.error, .noSeats, key: .seats, naming: [kind])
      default:
        isFull
          ? RootCause(error: "database space exceeded")
          : outcome.repeatedElections(in: CauseScope(cluster: labels[.cluster]))
            ?? RootCause(.slowResponses)
      }
    return Breakdown.Part(.recorded(kind), cause, amount)
  }

  /// Returns the counts of `metric` by their `kind` label, in the run and the scope of `figure`.
  /// Those of lost clusters are left out, as they are in the figure.
  func counts(of metric: Metric, like figure: ScoreFigure) -> [(labels: Labels, count: Int64)] {
    let filter = Labels(
      figure.filter.pairs.filter { [.region, .cluster, .load].contains($0.name) })
    let records = outcome.runs[figure.worstRun].wholeRunRecords(metric).filter {
      $0.labels.matches(filter) && $0.scalar > 0
        && ($0.labels[.kind] != Blocker.clusterLost.rawValue || card.lostClusters.isEmpty
          || metric == .deployBlockedBy)
    }
    func key(_ record: MetricRecord) -> Labels {
      Labels(record.labels.pairs.filter { [.kind, .service, .cluster].contains($0.name) })
    }
    return records.map(key).distinct.map { labels in
      (labels, records.filter { key($0) == labels }.reduce(0) { $0 &+ $1.scalar })
    }
  }
}
