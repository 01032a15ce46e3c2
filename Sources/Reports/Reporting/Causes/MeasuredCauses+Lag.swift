import FedsimResults
import FedsimScorecards
import FedsimStatistics

// The breakdown of a federation's replication lag.
extension MeasuredCauses {
  /// The `kind` labels of missing copies. A period tells a partition from other outages.
  private static let lagKinds: [String] =
    LagCause.allCases.map(\.rawValue) + [Blocker.partition.rawValue]

  func lag(_ row: ScoreRow, _ figure: ScoreFigure) -> Breakdown? {
    guard Overload(ofChangesIn: outcome) == nil || outcome.total(.alarms) > 0 else { return nil }
    let transit = causeOfTransit(in: row, figure)
    let parts = zip(Self.lagKinds, shares(of: row, figure)).filter { $1 > 0 }.map { name, share in
      let kind = LagCause(rawValue: name)
      let cause = kind == .transit ? transit : kind?.cause(in: outcome) ?? .partition
      return Breakdown.Part(cause.text, cause, share)
    }
    let words = PeriodWords(outcome)
    let period = row.measured?.period ?? (words.isOneOfSeveral ? figure.phase ?? .fault : nil)
    var subject = "replication lag"
    if outcome.isDisturbed, let period { subject += " " + words[period] }
    guard var found = Breakdown(row, subject, unit: .partsPerMillion, parts) else {
      return nil
    }
    // Every change spends time in transit, so a large part that only some have explains a peak
    // better.
    let rival = found.parts.indices.filter { found.parts[$0].cause != transit }
      .max { found.parts[$0].amount < found.parts[$1].amount }
    if !row.isNormal, let rival, found.parts[rival].amount * 4 >= found.total { found.main = rival }
    // A change that is never copied has the longest lag, however few such changes there are.
    if row == .lagLongest, card.isUnended(row),
      let dropped = card[.changesNotCopied].flatMap(uncopiedChanges)
    {
      let cause = dropped.parts[dropped.main].cause
      found.main = found.parts.firstIndex { $0.cause == cause } ?? found.main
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
  func uncopiedChanges(_ figure: ScoreFigure) -> Breakdown? {
    let records = outcome.runs[figure.worstRun].wholeRunRecords(.changesNotCopied)
    let parts = records.filter { $0.labels.matches(figure.filter) }.compactMap { record in
      let cause = record.labels[.kind].flatMap(LagCause.init)?.cause(in: outcome)
      return cause.map { Breakdown.Part($0.text, $0, record.scalar) }
    }
    return Breakdown(.changesNotCopied, "changes that are not copied", unit: .count, parts)
  }

  /// Returns the lookups of `figure` that have found no endpoint, by their cause.
  func emptyLookups(_ figure: ScoreFigure) -> Breakdown? {
    let parts = counts(of: .resolveMissed, like: figure).map { labels, count in
      let cause = outcome.causeOfWrongAnswer(labels[.kind] ?? "", service: labels[.service] ?? "")
      var part = Breakdown.Part(cause.text, cause, count)
      part.staleService = labels[.service]
      return part
    }
    return Breakdown(.emptyLookups, "empty lookups", unit: .count, parts)
  }

  /// Returns the share of each of `lagKinds` in the period and the place of `figure`.
  private func shares(of row: ScoreRow, _ figure: ScoreFigure) -> [Int64] {
    let records = row.isNormal ? [] : missingCopies(.lagBy, behind: row, figure)
    // The usual waits of later changes would outweigh those that a short fault has caused.
    let later =
      isOfChangesInFault(row, figure) ? missingCopies(.lagOnceConverged, behind: row, figure) : []
    let counts = Self.lagKinds.map { cause in
      func total(of records: [MetricRecord]) -> Int64 {
        records.filter { $0.labels[.kind] == cause }.reduce(0) { $0 &+ $1.scalar }
      }
      return max(0, total(of: records) &- total(of: later))
    }
    let total = counts.reduce(0, &+)
    if total > 0 { return counts.map { partsPerMillion($0, of: total) } }
    // Results before 0.7 have the shares only for the whole run.
    let isDivided = outcome.hasData(.lagBy) || outcome.focus != nil
    guard row.isNormal || !isDivided else { return [] }
    return Self.lagKinds.map {
      outcome.total(.lagShare, filter: Labels(.kind, $0), phase: isDivided ? .normal : nil)
    }
  }

  /// Returns whether `figure` is the lag of changes that were made during a fault.
  private func isOfChangesInFault(_ row: ScoreRow, _ figure: ScoreFigure) -> Bool {
    guard !row.isNormal, row.isLag else { return false }
    if let period = row.measured?.period { return period == .fault }
    return outcome.histogram(.syncLag, filter: figure.filter, phase: .fault).max
      >= outcome.histogram(.syncLag, filter: figure.filter, phase: .after).max
  }

  private func missingCopies(_ metric: Metric, behind row: ScoreRow, _ figure: ScoreFigure)
    -> [MetricRecord]
  {
    // A change that is made in a fault can go on waiting after it.
    let scope = CauseScope(
      phases: row.measured.map { $0.period == .fault ? [.fault, .after] : [$0.period] })
    let leftOut = row == .lagAmongOthers ? card.struckRegions : []
    return outcome.runs.flatMap { scope.records(of: metric, in: $0) }.filter { record in
      let isElsewhere = [LabelName.from, .to].contains { end in
        guard row.isLag || figure.metric == .watchDelay, let own = record.labels[end] else {
          return false
        }
        return own != figure.filter[end] ?? own
      }
      return !isElsewhere && !record.labels.joins(anyOf: leftOut)
    }
  }

  /// Returns why changes spend their time on the way. If they take much longer in the fault than
  /// before it, a link or disk on their way that the fault has slowed down by enough is the reason.
  private func causeOfTransit(in row: ScoreRow, _ figure: ScoreFigure) -> RootCause {
    let usual = LagCause.transit.cause(in: outcome)
    let changes = [false, true].flatMap { card.harmfulChanges(in: .of(.lag, .fault, isTail: $0)) }
    guard !row.isNormal,
      let grown = changes.map(\.figure).first(where: { $0.filter.matches(figure.filter) })
    else { return usual }
    let least = (grown.value ?? 0) / 20
    let way = [grown.filter[.from], grown.filter[.to], outcome.system?.center].compactMap(\.self)
    let link = Bottleneck(
      in: outcome, CauseScope(phases: [.fault], regions: way), waitingAtLeast: least
    ) { $0 == .linkDelay }
    // The queues of a cluster without clients are not sampled, but its fsyncs are.
    let fsync = way.map { outcome.histogram(.walFsync, filter: Labels(.region, $0)).max }.max() ?? 0
    if outcome.settings[.faultDiskDelay] != nil, fsync >= link?.meanWait ?? least {
      return .slowDisk
    }
    return link?.cause ?? usual
  }
}

extension Outcome {
  /// Returns the cause of a stale answer, which has the `name` of a `LagCause` or `Blocker`.
  func causeOfWrongAnswer(_ name: String, service: String) -> RootCause {
    if let cause = LagCause(rawValue: name) { return cause.cause(in: self) }
    guard let blocker = Blocker(rawValue: name), blocker != .partition else { return .partition }
    return blocker.part(0, service: service, in: self).cause
  }
}
