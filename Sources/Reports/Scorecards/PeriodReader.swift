import FedsimResults
import FedsimStatistics

/// Takes the figures of one latency from an outcome, in each period and for each group of clients.
struct PeriodReader {
  private var reader: FigureReader
  private let quantity: ScoreQuantity
  private let metric: Metric
  private let filter: Labels
  /// The regions whose replication lag an old result leaves out in and after its faults.
  private let downRegions: [String]
  /// The number of regions that have figures at any time.
  private let regionCount: Int
  private let hasLeaderChange: Bool

  private var outcome: Outcome { reader.outcome }

  /// Fails if the scenario does not measure `quantity`.
  init?(_ quantity: ScoreQuantity, _ reader: FigureReader) {
    precondition(quantity != .staleReads, "stale reads are not a latency")
    guard let (metric, filter) = quantity.source(isKubernetes: reader.isKubernetes),
      reader.outcome.hasData(metric, filter: filter)
    else { return nil }
    (self.reader, self.quantity, self.metric, self.filter) = (reader, quantity, metric, filter)
    downRegions = quantity == .lag ? reader.leaderlessRegions.map(\.name) : []
    hasLeaderChange = reader.outcome.runs.contains { $0.number(.leaderChanges) ?? 0 > 0 }
    regionCount =
      reader.region == nil ? reader.outcome.labelValues(quantity.regionLabel, of: metric).count : 1
  }

  /// The labels that tell regions apart. The requests to independent clusters are not mixed.
  private var regionLabels: [LabelName] {
    let isKubectl = metric == .apiWrite || metric == .apiRead
    let isApart = isKubectl || !reader.isKubernetes && !outcome.hasFederation
    let hasClusters = isApart && outcome.labelValues(.cluster, of: metric).count > 1
    return [quantity.regionLabel] + (hasClusters && quantity.isRequest ? [.cluster] : [])
  }

  /// The label that tells a region's services or sources apart, of which a fault may slow only one.
  private var detailLabel: LabelName? {
    guard quantity.isRequest else { return .from }
    let loads = quantity == .call ? outcome.labelValues(.load, of: metric) : []
    return loads.contains { outcome.configuration.load($0).service != nil } ? .load : nil
  }

  /// Adds the rows of the quantity, and how each group of clients fares in and after each period.
  func read(_ periods: [FigureReader], into card: inout Scorecard) {
    let readers = periods.map { period in
      var own = self
      own.reader = period
      return own
    }
    for isTail in [false, true] {
      let usual = reading(.init(quantity: quantity, period: .normal, isTail: isTail))
      card[.of(quantity, .normal, isTail: isTail)] = usual.worst
      card.setFiguresByPlace(usual.all, of: .of(quantity, .normal, isTail: isTail))
      let during = readers.map {
        $0.reading(.init(quantity: quantity, period: .fault, isTail: isTail))
      }
      let after = readers.map {
        $0.reading(.init(quantity: quantity, period: .after, isTail: isTail))
      }
      let before = [usual] + after
      // A figure that is as high before and after a period is what an earlier fault has left.
      add(during, to: .of(quantity, .fault, isTail: isTail), since: usual, &card) { change, index in
        let sides = [before[index], after[index]].compactMap { $0.isExceeded(by: change) }
        return index == 0 || sides.isEmpty || sides.contains(true)
      }
      guard !isTail || quantity.isRequest && !card.periods.isEmpty else { continue }
      // A p99 after a fault is of interest only if the recovery is worse than the fault.
      add(after, to: .of(quantity, .after, isTail: isTail), since: usual, &card) { change, index in
        let isNew = index == 0 || before[index].isExceeded(by: change) ?? true
        return isNew && (!isTail || during[index].isExceeded(by: change) ?? true)
      }
    }
  }

  /// The figures of one statistic, before the faults or in or after one period.
  private struct Reading {
    let worst: ScoreFigure?
    let all: [ScoreFigure]
    /// Those of `all` that tell the most clients apart.
    let finest: [ScoreFigure]

    /// Returns whether `change` is notable beside this figure of its clients too; nil without one.
    func isExceeded(by change: PeriodChange) -> Bool? {
      guard let own = finest.first(where: { $0.filter == change.figure.filter }) else { return nil }
      return PeriodChange(change.row, from: own, to: change.figure).isNotable
    }
  }

  private func reading(_ measured: ScoreRow.Measured) -> Reading {
    let regionLabels = regionLabels
    let byRegion = figures(of: measured, by: regionLabels)
    let details = detailLabel.map { figures(of: measured, by: regionLabels + [$0]) }
    let finest = details ?? byRegion
    // A pooled median would hide a slow service among fast ones.
    let isPooled = measured.period == .normal || measured.isTail
    let worst =
      reader.unanswered(metric, measured.statistic, measured.period, filter)
      ?? worstRegion(among: isPooled ? byRegion : finest)
    return Reading(worst: worst, all: byRegion + (details ?? []), finest: finest)
  }

  /// Adds the `readings` of the periods, and those of their changes that each period has caused.
  private func add(
    _ readings: [Reading], to row: ScoreRow, since usual: Reading, _ card: inout Scorecard,
    isOwn: (PeriodChange, _ period: Int) -> Bool
  ) {
    // Never iterated.
    let before = Dictionary(usual.finest.map { ($0.filter, $0) }) { first, _ in first }
    for (index, reading) in readings.enumerated() {
      let all = reading.finest.filter { !$0.isUnanswered }.map {
        PeriodChange(row, from: before[$0.filter], to: $0)
      }
      card.changes += all.filter { $0.isNotable && isOwn($0, index) }
    }
    card.setFiguresByPlace(readings.flatMap(\.all), of: row)
    card.takeWorstPeriod(among: readings.compactMap(\.worst), of: row)
  }

  private func worstRegion(among figures: [ScoreFigure]) -> ScoreFigure? {
    let byRegion = Dictionary(grouping: figures) { $0.filter[quantity.regionLabel] ?? "" }
    let worst = byRegion.keys.sorted().compactMap { byRegion[$0]?.reduce(nil, ScoreFigure.worse) }
    return FigureReader.worst(of: worst, among: regionCount, by: quantity.regionLabel)
  }

  /// Returns a figure for each combination of the labels `names` that has samples or no answers.
  private func figures(of measured: ScoreRow.Measured, by names: [LabelName]) -> [ScoreFigure] {
    // The samples of each seed by their place.
    var samples: [Labels: [[Histogram]]] = [:]
    for (index, run) in outcome.runs.enumerated() {
      for record in records(of: run, in: measured.period) {
        let place = Labels(filter.pairs + record.labels.pairs.filter { names.contains($0.name) })
        guard let histogram = record.value.histogram else { continue }
        samples[place, default: outcome.runs.map { _ in [] }][index].append(histogram)
      }
    }
    let down = reader.unansweredPlaces(metric, measured.statistic, measured.period, filter)
    let silent = down.map { Labels(filter.pairs + $0.pairs.filter { names.contains($0.name) }) }
    let isReelected =
      measured.period != .normal && hasLeaderChange
    return Set(samples.keys).union(silent).sorted().compactMap { place in
      var figure = ScoreFigure(value: nil, metric: metric)
      (figure.statistic, figure.filter, figure.phase) = (measured.statistic, place, measured.period)
      figure.period = outcome.focus
      figure.region = regionCount > 1 ? place[quantity.regionLabel] : nil
      figure.hasRandomLeader = isReelected || outcome.configuration.has(.hasRandomLeader)
      figure.isUnanswered = silent.contains(where: place.matches)
      if !figure.isUnanswered { figure.estimate(from: samples[place] ?? []) }
      figure.unrecoveredRun = runWithStalledChanges(behind: figure)
      return figure.isUnanswered || figure.value != nil ? figure : nil
    }
  }

  /// Returns the index of a run whose end has left the changes of `figure` stalled. They count with
  /// their age at that time, so a delay of a second or more is then only a lower bound.
  private func runWithStalledChanges(behind figure: ScoreFigure) -> Int? {
    guard !quantity.isRequest, let value = figure.value, value >= 1_000_000_000 else { return nil }
    return outcome.runs.firstIndex { run in
      guard figure.phase == .normal else {
        return run.hasStalledChanges(metric, figure.filter) == true
      }
      return run.isUnderstatedByBacklog(value, of: metric, figure.statistic, filter: figure.filter)
    }
  }

  private func records(of run: SeedResult, in period: RunPhase) -> [MetricRecord] {
    let phase = run.recordedPhase(period, of: metric)
    let own = reader.region.map { filter.adding(quantity.regionLabel, $0) } ?? filter
    let all = run.records(metric, filter: own, window: nil, phase: phase)
    return period == .normal ? all : all.filter { !$0.labels.joins(anyOf: downRegions) }
  }
}

extension ScoreFigure {
  /// Sets the value to the figure's percentile of the samples of all seeds, if there are any.
  fileprivate mutating func estimate(from samplesBySeed: [[Histogram]]) {
    guard let rank = statistic.partsPerMillion else {
      preconditionFailure("\(statistic) is not a percentile")
    }
    var pooled = Histogram()
    for parts in samplesBySeed {
      let own = parts.reduce(into: Histogram()) { $0.merge($1) }
      bySeed.append(own.value(of: statistic))
      pooled.merge(own)
    }
    guard pooled.count > 0 else { return }
    let ranks = Self.plausibleShares(around: rank, of: pooled.count)
    let found = pooled.quantiles(partsPerMillion: [ranks.lowerBound, rank, ranks.upperBound])
    // With so few samples that the range reaches the largest, other samples could be well above it.
    let highest = ranks.upperBound < 1_000_000 ? found[2] : Int64(clamping: Int128(found[2]) * 2)
    (value, plausible) = (found[1], found[0]...highest)
  }

  /// Returns the shares within two standard errors of `share` of `count` samples, in millionths.
  static func plausibleShares(around share: Int64, of count: Int64) -> ClosedRange<Int64> {
    precondition(count > 0 && (0...1_000_000).contains(share), "\(share) ppm of \(count) samples")
    let variance: Double = Double(share * (1_000_000 - share)) / Double(count)
    let error = Int64(2 * variance.squareRoot())
    return max(0, share - error)...min(1_000_000, share + error)
  }
}

extension Labels {
  /// Returns whether these labels are those of changes from or to one of `regions`.
  package func joins(anyOf regions: [String]) -> Bool {
    regions.contains { $0 == self[.from] || $0 == self[.to] }
  }
}
