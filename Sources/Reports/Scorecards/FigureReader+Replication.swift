import FedsimResults
import FedsimStatistics

// The rows of replication, stale reads, lost data and traffic.
extension FigureReader {
  /// The regions whose own cluster was down or cut off.
  private var struckRegions: [String] {
    let down = outcome.labelValues(.cluster, of: .clusterDown).compactMap(onlyRegion)
    let struck = Set(down + leaderlessRegions.map(\.name) + isolatedRegions)
    return outcome.regions.filter(struck.contains)
  }

  /// The regions whose own cluster a partition cuts off from all others.
  private var isolatedRegions: [String] {
    let isolated = Set(outcome.faultsInFocus.flatMap(\.isolatedMembers))
    guard !isolated.isEmpty else { return [] }
    return outcome.clusters.filter { isolated.isSuperset(of: $0.members) }.map(\.name)
      .compactMap(onlyRegion)
  }

  /// Returns the region of all members of `cluster`; nil if it is stretched.
  func onlyRegion(ofCluster cluster: String) -> String? {
    let members = outcome.runs.first?.records(of: .led).filter { $0.labels[.cluster] == cluster }
    return members?.count == 1 ? members?.first?.labels[.region] : nil
  }

  func readReplication(_ periods: [FigureReader], into card: inout Scorecard) {
    readLongestLag(periods, into: &card)
    card[.drift] = longest(.drift)
    if outcome.hasData(.resolveEmpty) {
      card[.emptyLookups] = longest(.resolveMissed) ?? computed(.resolveMissed) { _ in 0 }
    }
    guard region == nil else { return }
    card[.lostWrites] = total(.lostWrites) ?? total(outcome.source(of: .changesDestroyed))
    if total(.changesDestroyed) != nil {
      let none = computed(.changesNotCopied) { _ in 0 }
      card[.changesNotCopied] = longest(.changesNotCopied, by: .to) ?? none
    }
    card[.dataLossWindow] = total(.lostSpan)
    card[.lostUpdates] = total(.lostUpdates)
    card[.dataLoss] = dataLoss
    card[.traffic] = traffic
    guard !isKubernetes else { return }
    card[.staleReads] = staleReads(in: .normal)
    card.setFiguresByPlace([card[.staleReads]].compactMap(\.self), of: .staleReads)
    for phase in [RunPhase.fault, .after] {
      let row = ScoreRow.of(.staleReads, phase)
      let figures = periods.compactMap { $0.staleReads(in: phase) }
      card.setFiguresByPlace(figures, of: row)
      card.changes += figures.map { PeriodChange(row, from: card[.staleReads], to: $0) }
      card.takeWorstPeriod(among: figures, of: row)
    }
  }

  /// Reads the longest lag, and that between the clusters which a fault has spared.
  private func readLongestLag(_ periods: [FigureReader], into card: inout Scorecard) {
    let age = usualAge(card[.lagTail])
    card[.lagLongest] = longest(.syncLag, by: .to, usualAge: age)
    guard let longest = card[.lagLongest], isDisturbed else { return }
    card.takeWorstPeriod(
      among: periods.compactMap { $0.longestLagAmongOthers() }, of: .lagAmongOthers)
    let worst = periods.first { $0.outcome.focus == card[.lagAmongOthers]?.period }
    card.struckRegions = (worst ?? self).struckRegions
    guard !card.periods.isEmpty else { return excusePooledLag(in: &card) }
    let byRegion = periods.map { $0.longestLags() }
    if let same = byRegion.joined().first(where: {
      $0.value == longest.value && $0.filter == longest.filter
    }) {
      card[.lagLongest]?.excused = same.excused
      card[.lagLongest]?.period = same.period
    }
    let least = max(1_000_000_000, age)
    let figures = byRegion.compactMap { all in
      let harmful = all.filter { $0.unexcused >= least }
      return Self.worst(
        of: harmful.isEmpty ? all : harmful,
        among: region == nil ? outcome.labelValues(.to, of: .syncLag).count : 1, by: .to)
    }
    card.setFiguresByPeriod(figures, of: .lagLongest)
  }

  /// Returns the longest lag to each region in this reader's period. The time that a change has
  /// waited for a cluster that was down is excused, because nobody could have read it there.
  func longestLags() -> [ScoreFigure] {
    (region.map { [$0] } ?? outcome.regions).compactMap { target in
      let filter = Labels.none.adding(.to, target)
      func longest(besides metric: Metric) -> ScoreFigure? {
        computed(.syncLag, filter) { run in
          let records = [.syncLag, metric].flatMap { run.records($0, filter: filter, window: nil) }
          return records.compactMap(\.value.histogram?.max).max()
        }
      }
      guard var figure = longest(besides: .lagWithOutage) else { return nil }
      figure.statistic = .max
      figure.markUnrecovered { outcome.runs[$0].hasStalledChanges(.syncLag, filter) == true }
      figure.excuse((figure.value ?? 0) &- (longest(besides: .lagBeyondOutage)?.value ?? 0))
      return figure
    }
  }

  /// Returns the longest lag of the changes that neither come from nor go to the `struckRegions`.
  private func longestLagAmongOthers() -> ScoreFigure? {
    let struck = struckRegions
    guard !struck.isEmpty, region == nil else { return nil }
    func spared(_ records: [MetricRecord]) -> [MetricRecord] {
      records.filter { $0.window == nil && !$0.labels.joins(anyOf: struck) }
    }
    var figure = computed(.syncLag) { run in
      spared(run.records(of: .syncLag)).compactMap(\.value.histogram?.max).max()
    }
    figure?.statistic = .max
    figure?.markUnrecovered { !spared(outcome.runs[$0].unfinished(.syncLag)).isEmpty }
    return figure
  }

  /// Returns the share of stale reads in the worst seed.
  private func staleReads(in period: RunPhase) -> ScoreFigure? {
    func counts(in run: SeedResult) -> (stale: Int64, all: Int64) {
      let records =
        period == .normal
        ? run.normalRecords(of: .staleness)
        : run.records(of: .staleness, byPhase: true).filter { $0.phase == period }
      // In a federation, only the objects of other regions can be stale.
      let relevant = records.filter { !outcome.hasFederation || $0.labels[.from] != $0.labels[.to] }
      let ages = relevant.reduce(into: Histogram()) { $0.merge($1.value.histogram ?? Histogram()) }
      return (ages.nonZero.reduce(0) { $1.value > 0 ? $0 + $1.count : $0 }, ages.count)
    }
    let found = computed(.staleness) { run in
      let (stale, all) = counts(in: run)
      return share(stale, of: Int128(all))
    }
    guard var figure = found, let value = figure.value else { return nil }
    let count = outcome.runs.reduce(0) { $0 &+ counts(in: $1).all }
    figure.plausible = ScoreFigure.plausibleShares(around: value, of: max(1, count))
    return figure
  }

  /// The bytes per second between regions in normal operation.
  private var traffic: ScoreFigure? {
    computed(.wanBytes) { run in
      let time = run.normalTime(in: outcome)
      let bytes = run.normalRecords(of: .wanBytes).reduce(Int128(0)) {
        $0 + Int128($1.value.scalar ?? 0)
      }
      return time > 0 && run.number(.wanBytes) != nil
        ? Int64(clamping: Int128(Int64(clamping: bytes)) * 1_000_000_000 / time) : nil
    }
  }

  /// The application's lost writes. They are unknown if they are so in any seed.
  private var dataLoss: ScoreFigure? {
    guard var unknown = total(.lossUnknown), unknown.value != 0 else {
      return total(.dataLoss)
    }
    unknown.value = nil
    unknown.metric = .dataLoss
    unknown.bySeed = outcome.runs.map { $0.number(.dataLoss) }
    return unknown
  }
}

extension ScoreFigure {
  var unexcused: Int64 { (value ?? 0) &- excused }

  /// Excuses the `downtime` of a cluster. Catching up is a harm only if it clearly adds to that.
  mutating func excuse(_ downtime: Int64) {
    guard downtime > 0 else { return }
    excused = min(downtime &+ ScoreRow.lagLongest.margin(at: downtime), value ?? 0)
  }
}

extension ScoreFigure {
  /// Returns whether the receiving cluster was down for most of the time that this lag is
  /// excused. Otherwise, that of the sender was.
  package func awaitsOwnCluster(in outcome: Outcome) -> Bool {
    let receiver = Labels.none.adding(.region, filter[.to] ?? "")
    // Older results do not say which cluster was down.
    guard outcome.hasData(.clusterDown) else { return true }
    return outcome.runs[worstRun].number(.clusterDown, receiver) ?? 0 > excused / 2
  }

  /// Returns whether this is a longest lag with a large wait that some other region lacks.
  func isLagWithSeveralCauses(in outcome: Outcome) -> Bool {
    guard metric == .syncLag, statistic == .max else { return false }
    func time(of wait: MetricRecord) -> Int64 { wait.value.scalar ?? 0 }
    let waits = outcome.runs[worstRun].records(of: .longestLagWait).filter { $0.window == nil }
    let ownWaits = waits.filter { $0.labels[.to] == filter[.to] }
    let largest = ownWaits.map(time).max() ?? 0
    let regions = Set(waits.map { $0.labels[.to] })
    return ownWaits.filter { time(of: $0) > largest / 4 }.contains { own in
      let alike = waits.filter {
        $0.labels[.kind] == own.labels[.kind] && time(of: $0) > time(of: own) / 10
      }
      return Set(alike.map { $0.labels[.to] }) != regions
    }
  }
}
