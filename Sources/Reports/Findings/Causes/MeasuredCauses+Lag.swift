import FedsimResults
import FedsimScorecards
import FedsimStatistics

// The breakdown of a federation's replication lag.
extension MeasuredCauses {
  /// Returns the waits of the slowest change for a longest lag or a p99, and else those of the
  /// average change. Returns nil if none are recorded.
  package func lag(_ row: ScoreRow, _ figure: ScoreFigure) -> Breakdown? {
    let waits = LagWaitReader(
      outcome: outcome, filter: figure.filter,
      leftOut: row == .lagAmongOthers ? card.struckRegions : [])
    let phase = row.measured?.period
    let isAverage = row.measured?.isTail == false
    let period = figure.period ?? outcome.focus
    let named: RunPhase? = phase ?? (outcome.isOneOfSeveral(period) ? .fault : nil)
    let occasion = outcome.isDisturbed ? named.map { Occasion($0, of: period) } : nil
    let parts =
      switch phase {
      case nil: waits.ofChange(withLag: figure.value ?? 0, in: outcome.runs[figure.worstRun])
      case let phase? where isAverage: waits.ofAverageChange(in: phase)
      case let phase?: waits.ofSlowestChange(in: phase)
      }
    let subject = Breakdown.Subject(
      .change(isAverage: isAverage, isAmongOthers: row == .lagAmongOthers),
      region: figure.filter[.to], occasion: occasion, isLowerBound: figure.isUnrecovered)
    var found = Breakdown(row, subject, parts)
    found?.hasOwnWaits = true
    found?.isAverage = isAverage
    if phase == .fault || phase == .after {
      found?.compare(withUsual: waits.ofAverageChange(in: .normal))
    }
    // A change that is never copied has waited for that reason last.
    if row == .lagLongest, card.isUnended(row),
      let dropped = card[.changesNotCopied].flatMap(uncopiedChanges)
    {
      found?.blame(remaining: [dropped.cause])
    }
    return found
  }

  /// Returns whether `figure` is the delay of watchers that mostly wait for copies.
  func isWaitForCopies(_ figure: ScoreFigure) -> Bool {
    guard figure.metric == .watchDelay, outcome.hasFederation, let delay = figure.value else {
      return false
    }
    let links = outcome.runs.flatMap { $0.wholeRunRecords(.watchDelay) }.filter {
      $0.labels.matches(figure.filter) && $0.value.histogram?.max ?? 0 >= delay / 2
    }
    return links.contains { record in
      let link = Labels(record.labels.pairs.filter { [.from, .to].contains($0.name) })
      return outcome.histogram(.syncLag, filter: link).max >= delay / 2
    }
  }

  /// Returns the changes that will never reach the region of `figure`, by their cause.
  package func uncopiedChanges(_ figure: ScoreFigure) -> Breakdown? {
    let records = outcome.runs[figure.worstRun].wholeRunRecords(.changesNotCopied)
    let parts = records.filter { $0.labels.matches(figure.filter) }.compactMap { record in
      let cause = record.labels[.kind].flatMap(LagCause.init)?.cause(in: outcome)
      return cause.map { Breakdown.Part($0, record.scalar) }
    }
    return Breakdown(.changesNotCopied, .init(.uncopiedChanges), unit: .count, parts)
  }

  /// Returns the lookups of `figure` that have found no endpoint, by their cause.
  package func emptyLookups(_ figure: ScoreFigure) -> Breakdown? {
    let parts = counts(of: .resolveMissed, like: figure).map { labels, count in
      let cause = outcome.causeOfWrongAnswer(labels[.kind] ?? "", service: labels[.service] ?? "")
      var part = Breakdown.Part(cause, count)
      part.staleService = labels[.service]
      return part
    }
    return Breakdown(.emptyLookups, .init(.emptyLookups), unit: .count, parts)
  }
}

extension Outcome {
  /// Returns the cause of a stale answer, which has the `name` of a `LagCause` or `Blocker`.
  package func causeOfWrongAnswer(_ name: String, service: String) -> RootCause {
    if let cause = LagCause(rawValue: name) { return cause.cause(in: self) }
    guard let blocker = Blocker(rawValue: name), blocker != .partition else { return .partition }
    return blocker.part(0, service: service, in: self).cause
  }
}
