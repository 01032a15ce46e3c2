import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimStatistics

/// The replication lag between two regions, in each phase and each period.
struct LagByPeriod: Sendable {
  /// The lag of all changes. Those that waited for a cluster that was down count in no period.
  private var lags: ByRunPart<Histogram> = ByRunPart()
  /// The lag of those changes, and its part in which both clusters were up.
  private var withOutage: ByRunPart<Histogram> = ByRunPart()
  private var beyondOutage: ByRunPart<Histogram> = ByRunPart()
  /// The period of the latest change that a fault has held up, its lag and its arrival.
  private var backlog: (period: Int, lag: SimDuration, clearedAt: SimTime)?

  /// Records a change of `part` that has waited `downtime` for a cluster, and returns the part
  /// of the run to which it belongs.
  mutating func record(
    _ lag: SimDuration, madeAt made: SimTime, downtime: SimDuration, in part: RunPart,
    _ periods: PeriodLog
  ) -> RunPart {
    var part = part
    let isInterrupted =
      if case .during(let own) = part.position { periods.interrupts[own] } else { false }
    if let backlog, !isInterrupted, made < backlog.clearedAt, part.position.period != backlog.period
    {
      // The change has queued behind those of an earlier fault.
      part.position = .after(backlog.period)
    }
    let period = part.position.period

    if let period, lag >= OutageMeter.shortestOutage,
      part.position.phase == .fault || continuesBacklog(lag, madeAt: made, periods)
    {
      backlog = (period, lag, max(made + lag, backlog?.clearedAt ?? .zero))
    }
    if downtime > .zero {
      withOutage[part].record(lag.nanoseconds)
      beyondOutage[part].record((lag - downtime).nanoseconds)
    }
    lags[downtime > .zero ? RunPart(part.phase, .outside) : part].record(lag.nanoseconds)
    return part
  }

  /// Returns whether a late change is part of the backlog. In a later period, its lag must fall.
  private func continuesBacklog(_ lag: SimDuration, madeAt made: SimTime, _ periods: PeriodLog)
    -> Bool
  {
    guard let backlog, made < backlog.clearedAt else { return false }
    return lag < backlog.lag
      || periods.position(ofOutageFrom: made, to: made).period == backlog.period
  }

  func addMetrics(_ labels: Labels, to records: inout RunRecords) {
    let all: [(Metric, ByRunPart<Histogram>)] = [
      (.syncLag, lags), (.lagWithOutage, withOutage), (.lagBeyondOutage, beyondOutage),
    ]
    for (metric, parts) in all {
      records.add(metric, labels, parts.whole)
      records.addParts(metric, labels, parts)
    }
  }
}
