import FedsimResults

/// A latency or the stale reads in or after a fault, beside the same clients' figure before it.
package struct PeriodChange: Equatable, Sendable {
  package let row: ScoreRow
  /// The figure before the fault; nil if these clients had none.
  package let before: ScoreFigure?
  package let figure: ScoreFigure
  private let measured: ScoreRow.Measured

  init(_ row: ScoreRow, from before: ScoreFigure?, to figure: ScoreFigure) {
    guard let measured = row.measured, !row.isNormal, figure.value != nil else {
      preconditionFailure("\(row) has no figure of a disturbed period")
    }
    (self.row, self.before, self.figure, self.measured) = (row, before, figure, measured)
  }

  private var value: Int64 { figure.value ?? 0 }
  private var usual: Int64 { before?.value ?? 0 }
  var growth: Int64 { value &- usual }

  /// Whether the change harms users. A median must grow by a third, and by more than its sampling
  /// error. A p99 must double, and be ten times as high as the least harmful median. Without an
  /// earlier figure, only a time of a second or more is a harm.
  var isHarm: Bool {
    guard let before else { return row.unit == .nanoseconds && value >= 1_000_000_000 }
    let least = measured.quantity.leastHarm
    guard !measured.isTail else { return value >= 10 * least && value / 2 > usual }
    return value >= least && growth > usual / 3 && figure.exceedsSamplingError(of: before)
  }

  /// Whether the change is worth reporting.
  var isNotable: Bool { before?.isUnanswered != true && (isHarm || isDoubled) }

  /// Whether the median latency of requests has doubled and grown by 10 ms, for whatever reason.
  var isDoubled: Bool {
    measured.quantity.isRequest && !measured.isTail && before != nil && growth > usual
      && growth >= measured.quantity.leastHarm
  }
}

extension Scorecard {
  /// Returns the harmful changes in `row`, the largest first.
  package func harmfulChanges(in row: ScoreRow) -> [PeriodChange] {
    guard row.isOfDisturbedPeriod, self[row] != nil else { return [] }
    return changes.filter { $0.row == row && $0.isHarm }.sorted { $0.growth > $1.growth }
  }

  /// Returns the stated figure of `row` in each further period in which it shows harm.
  package func harmsInOtherPeriods(_ row: ScoreRow) -> [ScoreFigure] {
    guard periods.count > 1, let first = stated(row), !figuresByPeriod(of: row).isEmpty else {
      return []
    }
    let cards = periods.filter { !first.belongs(to: $0) }.map(limited).filter { $0.showsHarm(row) }
    return cards.compactMap { $0.stated(row) }.sorted { $0.value ?? 0 > $1.value ?? 0 }
  }

  /// Returns whether the harm of a longest delay says all that `row` would: it has the p99 of that
  /// delay in a fault, the lag during the recovery, or the same maximum among fewer clusters.
  package func isCoveredByLongestDelay(_ row: ScoreRow) -> Bool {
    if row == .lagAmongOthers {
      let longest = showsHarm(.lagLongest) ? stated(.lagLongest) : nil
      return longest?.excused == 0 && longest?.value == self[row]?.value
    }
    let isRecovery = row == .of(.lag, .after) && !periods.isEmpty
    guard let measured = row.measured, measured.isTail || isRecovery, !row.isNormal else {
      return false
    }
    let longest: [ScoreRow] = row.isLag ? [.lagLongest, .lagAmongOthers] : [.watchLongest]
    return !measured.quantity.isRequest && longest.contains(where: showsHarm)
  }

  /// The longest lag, if it is no harm only because most of it was an outage of either cluster.
  package var lagToDownCluster: ScoreFigure? {
    guard let figure = self[.lagLongest], figure.excused > (figure.value ?? 0) / 2,
      !showsHarm(.lagLongest) || stated(.lagLongest) != figure,
      let region = figure.filter[.to], figure.period != nil || struckRegions.contains(region)
    else { return nil }
    return figure.value ?? 0 >= 1_000_000_000 ? figure : nil
  }

  /// Returns the figure of `row` of which reports speak. That is the one of the clients whom a
  /// fault has slowed most, although others may always be slower. A share of failed requests is
  /// that of the worst kind.
  package func stated(_ row: ScoreRow) -> ScoreFigure? {
    if ScoreRow.sharesOfFailedRequests.contains(row), let pooled = self[row] {
      var figure = figuresByPlace(of: row).reduce(nil, ScoreFigure.worse) ?? pooled
      figure.period = figure.period ?? pooled.period
      return figure
    }
    guard row == .lagLongest, let longest = self[row], longest.excused > 0 else {
      return harmfulChanges(in: row).first?.figure ?? self[row]
    }
    // The longest wait was for a cluster that was down, so a shorter one may do more harm.
    let others = figuresByPeriod(of: row).filter {
      $0.unexcused > max(longest.unexcused, 1_000_000_000)
    }
    return others.max { $0.unexcused < $1.unexcused } ?? longest
  }

  /// Returns the figures of `row` in this scorecard and in `other`. If a fault slows requests down
  /// in only one of the two, the other figure is that of the same clients.
  package func figures(of row: ScoreRow, and other: Scorecard) -> (ScoreFigure?, ScoreFigure?) {
    let (own, theirs) = (
      harmfulChanges(in: row).first?.figure, other.harmfulChanges(in: row).first?.figure
    )
    return (
      own ?? theirs.flatMap { figure(row, at: $0.place) } ?? self[row],
      theirs ?? own.flatMap { other.figure(row, at: $0.place) } ?? other[row]
    )
  }

  /// Returns the figure of `row` for the clients that `place` names exactly.
  package func figure(_ row: ScoreRow, at place: Labels, in period: FaultPeriod? = nil)
    -> ScoreFigure?
  {
    figuresByPlace(of: row).filter { $0.place == place && $0.belongs(to: period) }.reduce(
      nil, ScoreFigure.worse)
  }
}
