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

  /// Records a change of `part` that has waited `downtime` for a cluster.
  mutating func record(_ lag: SimDuration, downtime: SimDuration, in part: RunPart) {
    if downtime > .zero {
      withOutage[part].record(lag.nanoseconds)
      beyondOutage[part].record((lag - downtime).nanoseconds)
    }
    lags[downtime > .zero ? RunPart(part.phase, .outside) : part].record(lag.nanoseconds)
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
