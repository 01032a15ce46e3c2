import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

extension PeriodLog {
  /// Returns the measurements of each period, from the finished `records` of a run.
  func results(until end: SimTime, _ records: RunRecords, _ attributor: Attributor, _ plan: Plan)
    -> [PeriodResult]
  {
    periods(until: end).enumerated().map { index, period in
      var result = PeriodResult()
      result.period = period
      // An outcome does not list the steps that are requests.
      result.period.steps = period.steps.map { plan.steps[..<$0].count { $0.request == nil } }
      result.records = [false, true].flatMap { records[period: index].sortedMetrics(ofPhases: $0) }
      result.attributions = [RunPhase.fault, .after].flatMap {
        attributor.attributions(in: $0, of: index)
      }
      // Only limits read the downtime of single loads.
      let reported = records.downtimes.filter { $0.metric != .loadDowntime }
      result.downtimes = reported.compactMap { outages(of: $0, in: index) }
      result.foreignSettings = plan.settings(foreignTo: period).map(\.rawValue)
      return result
    }
  }

  private func outages(of downtime: Downtime, in period: Int) -> Downtime? {
    var own = downtime
    own.periods = downtime.periods.flatMap { outage in
      let (start, end) = (SimTime(nanoseconds: outage.from), SimTime(nanoseconds: outage.to))
      return parts(ofOutageFrom: start, to: end).filter { $0.position.period == period }.map {
        ExpectRule.Window(from: $0.from.nanoseconds, to: $0.to.nanoseconds)
      }
    }
    return own.periods.isEmpty ? nil : own
  }
}

extension Plan {
  /// Returns the settings of faults and steps that none of those in `period` has.
  fileprivate func settings(foreignTo period: FaultPeriod) -> [Setting] {
    var own = period.faults.compactMap { faults[$0].kind.slowdown }
    for case .defragment in period.steps.map({ steps[$0].kind }) { own.append(.stepTime) }
    return [.faultLoss, .faultRTT, .faultDiskDelay, .stepTime].filter { !own.contains($0) }
  }
}
