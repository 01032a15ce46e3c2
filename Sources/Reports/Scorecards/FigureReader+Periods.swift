import FedsimResults

// The periods to which the totals and maxima of a whole run belong.
extension FigureReader {
  /// Returns a reader for each of `periods`. A result from before 0.8 has one for all its faults.
  func readers(of periods: [FaultPeriod]) -> [FigureReader] {
    guard !periods.isEmpty else { return isDisturbed ? [self] : [] }
    return periods.map { FigureReader(outcome: outcome.limited(to: $0), region: region) }
  }

  /// Finds the period of each figure that has none yet, and divides the downtimes among them.
  func assignPeriods(_ readers: [FigureReader], in card: inout Scorecard) {
    for row in ScoreRow.failureRows where row.measured == nil {
      guard var figure = card[row], figure.value != 0, figure.period == nil else { continue }
      if row.unit == .nanoseconds { figure = located(figure, readers) }
      let alike = card.figuresByPeriod(of: row).first { $0.value == figure.value }
      figure.period = figure.period ?? alike?.period
      card[row] = figure
    }
    for index in card.callOutages.indices {
      card.callOutages[index].downtime = located(card.callOutages[index].downtime, readers)
    }
    for row in ScoreRow.downtimes {
      card.setFiguresByPlace(card.figuresByPlace(of: row).map { located($0, readers) }, of: row)
      guard readers.count > 1, let total = card[row] else { continue }
      let parts = readers.compactMap { $0.part(of: total, without: card.lostClusters) }
      card.setFiguresByPeriod(parts, of: row)
    }
    guard let failed = card[.requestsFailed] else { return }
    card[.requestsFailed]?.period = periodOfMostFailures(in: failed, readers)
  }

  /// Returns a time with its outages, and with the period in which most of it began.
  private func located(_ figure: ScoreFigure, _ readers: [FigureReader]) -> ScoreFigure {
    guard figure.value ?? 0 > 0, outcome.runs.indices.contains(figure.worstRun),
      outcome.hasData(.kindDowntime) || !outcome.runs[figure.worstRun].periods.isEmpty,
      let whole = outcome.runs[figure.worstRun].downtime(behind: figure)
    else { return figure }
    var located = figure
    located.outages = whole.periods
    located.period = Self.largest(of: whole.periods.totalLength, among: readers) { own in
      let records = own.runs[figure.worstRun].downtimes
      return records.filter { $0.metric == whole.metric && $0.labels == whole.labels }
        .flatMap(\.periods).totalLength
    }
    return located
  }

  private func periodOfMostFailures(in share: ScoreFigure, _ readers: [FigureReader])
    -> FaultPeriod?
  {
    guard let metric = share.metric else { return nil }
    let total = outcome.runs[share.worstRun].number(metric, share.filter) ?? 0
    return Self.largest(of: total, among: readers) { own in
      let records = own.runs[share.worstRun].records(of: metric, byPhase: true)
      return records.filter { $0.phase != .normal && $0.labels.matches(share.filter) }
        .reduce(0) { $0 &+ ($1.value.scalar ?? 0) }
    }
  }

  /// Returns the period with the largest `part` of `total`; nil if more lies before all periods.
  private static func largest(
    of total: Int64, among readers: [FigureReader], part: (Outcome) -> Int64
  ) -> FaultPeriod? {
    let parts = readers.map { part($0.outcome) }
    guard let (reader, size) = zip(readers, parts).max(by: { $0.1 < $1.1 }) else { return nil }
    return size > parts.reduce(total, &-) ? reader.outcome.focus : nil
  }

  /// Returns the downtime of the clients that fare worst in this reader's period.
  private func part(of total: ScoreFigure, without lost: [String]) -> ScoreFigure? {
    guard let metric = total.metric else { return nil }
    func worst(in run: SeedResult) -> Downtime? {
      let own = run.downtimes.filter {
        $0.metric == metric && !lost.contains($0.labels[.cluster] ?? "")
          && $0.labels[.region] == region ?? $0.labels[.region]
      }
      return own.max { $0.periods.totalLength < $1.periods.totalLength }
    }
    guard var figure = computed(metric, number: { worst(in: $0)?.periods.totalLength ?? 0 }) else {
      return nil
    }
    figure.markUnrecovered { run in
      let last = worst(in: outcome.runs[run])?.periods.last
      return last?.to == outcome.runs[run].endTime
        || total.unrecoveredRun == run && last == total.outages.last
    }
    figure.phase = .fault
    guard let record = worst(in: outcome.runs[figure.worstRun]) else { return figure }
    guard record.periods != total.outages else { return total }
    figure.filter = Labels(record.labels.pairs.filter { total.filter[$0.name] != nil })
    figure.outages = record.periods
    figure.region = total.region == nil ? nil : record.labels[.region]
    return figure
  }
}

extension SeedResult {
  /// Returns the outages of the clients whose downtime `figure` is; nil if none are recorded.
  package func downtime(behind figure: ScoreFigure) -> Downtime? {
    func distance(_ downtime: Downtime) -> UInt64 {
      ((figure.value ?? 0) &- downtime.periods.totalLength).magnitude
    }
    return downtimes.filter { $0.metric == figure.metric && $0.labels.matches(figure.filter) }
      .min { distance($0) < distance($1) }
  }
}
