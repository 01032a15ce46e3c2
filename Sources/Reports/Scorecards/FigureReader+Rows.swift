import FedsimResults

// The definition of each row in terms of metrics.
extension FigureReader {
  var isKubernetes: Bool { outcome.hasData(.nodesTotal) }
  var isDisturbed: Bool { outcome.runs.contains { !$0.disturbances.isEmpty } }

  /// Returns `part` as parts per million of `whole`, and at least 1 if `part` is not zero.
  func share(_ part: Int64, of whole: Int128) -> Int64? {
    whole > 0 ? max(min(part, 1), Int64(clamping: Int128(part) * 1_000_000 / whole)) : nil
  }

  /// Returns the age up to which a change or event with this usual delay is merely in flight.
  func usualAge(_ delay: ScoreFigure?) -> Int64 { min(delay?.value ?? 0, .max / 3) * 3 }

  /// Returns the share of the requests that failed in the worst region, in the fault or in the
  /// whole run. The requests to the `lost` clusters are left out.
  private func failedShare(
    _ failed: Metric, of all: Metric, in phase: RunPhase?, without lost: [String] = []
  ) -> ScoreFigure? {
    worstRegion(of: all) { filter in
      var figure = computed(failed, filter) { run in
        func sum(_ metric: Metric) -> Int64 {
          let records = run.records(of: metric, byPhase: phase != nil).filter {
            $0.phase == phase && $0.window == nil && $0.labels.matches(filter)
              && !lost.contains($0.labels[.cluster] ?? "")
          }
          return Int64(clamping: records.reduce(Int128(0)) { $0 + Int128($1.value.scalar ?? 0) })
        }
        return share(sum(failed), of: Int128(sum(all)))
      }
      figure?.phase = phase
      return figure
    }
  }

  func readLatencies(_ periods: [FigureReader], into card: inout Scorecard) {
    for quantity in ScoreQuantity.allCases where quantity != .staleReads {
      PeriodReader(quantity, self)?.read(periods, into: &card)
    }
    guard !isKubernetes else { return }
    let age = usualAge(card[.watchMedian])
    card[.watchLongest] = longest(.watchDelay, by: .to, usualAge: age)
    card.setFiguresByPeriod(
      periods.compactMap { $0.longest(.watchDelay, by: .to, usualAge: age) }, of: .watchLongest)
  }

  /// The longest catch-up of a member, which is a lower bound if the member is still behind.
  private var catchUp: ScoreFigure? {
    worstRegion(of: .catchUp) { filter in
      var figure = worstSeed(.catchUp, filter)
      figure?.markUnfinished(by: outcome.runs.map { $0.unfinished(.catchUp, filter) })
      // Usually only one region has such a member, and it still needs its name.
      figure?.region = outcome.regions.count > 1 && region == nil ? filter[.region] : nil
      return figure
    }
  }

  func readFailures(_ periods: [FigureReader], into card: inout Scorecard) {
    card[.callsFailed] = worstRegion(of: .callsOffered) { filter in
      computed(.callsFailed, filter) { run in
        let failed = run.number(.callsFailed, filter) ?? 0
        return share(failed, of: Int128(failed) + Int128(run.number(.callsSucceeded, filter) ?? 0))
      }
    }
    card[.callDowntime] = downtime(in: .callDowntime, beside: card)
    card.callOutages = callOutages
    card[.callsFailedInOutage] = shareOfFailedCalls(in: card.callOutages)
    card[.leasesLost] = total(.leasesLost)
    card[.leaseBlocks] = total(.leaseAbandoned)
    card[.stepsFailed] = total(.stepsFailed)
    card[.catchUp] = catchUp
    card[.deployBlocked] = total(.deployBlocked)
    let lost = card.lostClusters
    card[.deployPartlyBlocked] =
      lost.isEmpty || region != nil
      ? total(.deployPartlyBlocked)
      : withoutLostClusters(.deployPartlyBlocked, parts: .deployPartlyBlockedBy)
    guard !isKubernetes else {
      card[.apiDowntime] = downtime(in: .apiDowntime, beside: card)
      let shares = periods.compactMap {
        $0.failedShare(.apiFailed, of: .apiCommands, in: .fault, without: lost)
      }
      card.takeWorstPeriod(among: shares, of: .requestsFailedInFault)
      card[.requestsFailed] = failedShare(.apiFailed, of: .apiCommands, in: nil, without: lost)
      return
    }
    let failedEarly = failedShare(.operationsFailed, of: .operationsOffered, in: .normal)
    card.failedBeforeFault = failedEarly?.value ?? 0
    // The counts of requests include the calls, which have rows of their own.
    card[.requestsFailed] = worstRegion(of: .operationsOffered) { filter in
      computed(.operationsFailed, filter) { run in
        func count(_ all: Metric, _ calls: Metric) -> Int64 {
          max(0, max(0, run.number(all, filter) ?? 0) - max(0, run.number(calls, filter) ?? 0))
        }
        return share(
          count(.operationsFailed, .callsFailed),
          of: Int128(count(.operationsOffered, .callsOffered)))
      }
    }
    guard card[.requestsFailed] != nil else { return }
    card.setFiguresByPlace(
      [failedShareOfWorstKind(in: nil)].compactMap(\.self), of: .requestsFailed)
    card[.requestsPending] = failedShare(.operationsPending, of: .operationsOffered, in: nil)
    if card[.callsFailed] == nil {
      let shares = periods.compactMap {
        $0.failedShare(.operationsFailed, of: .operationsOffered, in: .fault)
      }
      card.takeWorstPeriod(among: shares, of: .requestsFailedInFault)
      let ofWorstKind = periods.compactMap { $0.failedShareOfWorstKind(in: .fault) }
      card.setFiguresByPlace(ofWorstKind, of: .requestsFailedInFault)
    }
    card[.apiDowntime] = downtime(in: .apiDowntime, beside: card)
  }

  func readRollouts(into card: inout Scorecard) {
    let changes = outcome.runs.flatMap { $0.records(of: .rolloutPods) }.compactMap {
      $0.labels[.load]
    }
    for name in Set(changes).sorted() {
      let filter = Labels([.init(.load, name)])
      func occurs(_ metric: Metric, kind: String? = nil) -> Bool {
        total(metric, kind.map(filter.with) ?? filter)?.value ?? 0 > 0
      }
      var figure = total(.rolloutTime, filter)
      let isUnfinished = occurs(.rolloutsUnfinished)
      if isUnfinished {
        figure = total(.rolloutsUnfinished, filter)
        figure?.value = nil
      }
      let isInFault =
        occurs(.rolloutsDisturbed) || isUnfinished && isDisturbed
        || outcome.configuration.step(name).hasBadVersion
      let row: ScoreRow = isInFault ? .rolloutInFault : .rollout
      card[row] = ScoreFigure.worse(card[row], figure)
    }
    if outcome.steps.contains(where: { outcome.configuration.step($0.text).hasBadVersion }) {
      card[.badVersion] = total(.blastRadius, Labels.none.with(kind: "rollout"))
    }
  }

  func readCapacity(into card: inout Scorecard) {
    card[.nodesLost] = total(.nodesLost)
    card[.nodesUnmanaged] = total(.nodesUnmanaged)
    card[.healthyNotReady] = total(.nodesHealthyNotReady)
    card[.healthyEvicted] = total(.podsHealthyEvicted)
    card[.doubleRun] = total(.doubleRun)
    guard isDisturbed || card[.badVersion] != nil else { return }
    if outcome.hasData(.readyCapacity) {
      // Results before 0.4 have only the capacity that each region's users can reach.
      card[.podsDown] =
        byService(.capacityLost).reduce(nil, ScoreFigure.worse)
        ?? computed(.readyCapacity) {
          $0.number(.readyCapacity).map { 1_000_000 - min(max($0, 0), 1_000_000) }
        }
      card[.podsMissingFor] =
        byService(.capacityLostFor).reduce(nil, ScoreFigure.worse) ?? total(.capacityShortFor)
      if card[.podsDown]?.value != 1_000_000 { card[.headroom] = total(.headroom) }
    } else if isKubernetes {
      card[.podsDown] = computed(.podsStopped) { run in
        let peak = run.stoppedPods?.values.compactMap(\.self).max() ?? 0
        // An outage can be shorter than a step of the series, and older results have no series.
        return share(
          peak > 0 ? peak : run.number(.podsStopped) ?? 0, of: Int128(run.number(.podsTotal) ?? 0)
        )
        .map { min($0, 1_000_000) }
      }
      card[.podsMissingFor] =
        total(.podsStoppedFor)
        ?? card[.podsDown].map { _ in ScoreFigure(value: 0, metric: .podsStoppedFor) }
    } else {
      card[.podsMissingFor] = total(
        .aftermath, Labels.none.with(kind: FaultImpact.lostRun.rawValue))
    }
  }
}

extension SeedResult {
  /// The number of stopped pods of all clusters over time; nil if no pod stopped.
  package var stoppedPods: SeriesRecord? { summedSeries(of: .podsStopped) }

  /// Returns the sum of the series of `metric` that match `filter`; nil if there is none.
  package func summedSeries(of metric: Metric, _ filter: Labels = .none) -> SeriesRecord? {
    let all = series.filter { $0.metric == metric && $0.labels.matches(filter) }
    guard var sum = all.first else { return nil }
    for other in all.dropFirst() {
      sum.values = zip(sum.values, other.values).map {
        Int64(clamping: Int128($0 ?? 0) + Int128($1 ?? 0))
      }
    }
    return sum
  }
}

extension Scorecard {
  /// Selects the API writes that stand for all of them, because each is one write to etcd.
  package static let apiWrites: Labels = Labels([.init(.operation, "patch")])
  static let apiReads: Labels = Labels([.init(.operation, "get")])
}
