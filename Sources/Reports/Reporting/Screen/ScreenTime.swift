import FedsimResults
import FedsimScorecards

/// A time for which a screen has a column or a heading: that before the faults, or that in or after
/// one period.
struct ScreenTime: Equatable {
  let phase: RunPhase
  /// The period; nil if there is no other from which to tell it apart.
  let period: FaultPeriod?
  let columnTitle: String
  let heading: String

  /// Returns the times of `outcomes` in order; empty if nothing disturbs them.
  static func all(of outcomes: [Outcome]) -> [ScreenTime] {
    let disturbed = outcomes.filter(\.isDisturbed)
    guard let model = disturbed.max(by: { $0.periods.count < $1.periods.count }) else { return [] }
    let periods: [FaultPeriod?] = model.periods.isEmpty ? [nil] : model.periods
    func time(_ phase: RunPhase, _ period: FaultPeriod?) -> ScreenTime {
      let words = PeriodWords(model, period)
      let shared = outcomes.common { PeriodWords($0, period).event }
      let event = shared ?? (periods.count > 1 ? words.occasion : words.during)
      return ScreenTime(
        phase: phase, period: periods.count > 1 && phase != .normal ? period : nil,
        columnTitle: words.columnTitle(of: phase), heading: phase == .fault ? event : words[phase])
    }
    return [time(.normal, periods[0])] + periods.flatMap { [time(.fault, $0), time(.after, $0)] }
  }

  /// The start and the end of one of several periods; empty for any other time.
  var extent: String {
    guard let period, phase == .fault else { return "" }
    if period.length < 1_000_000_000 { return "at \(PlainNumber.duration(period.start))" }
    return period.windows.count > 1
      ? "\(period.windows.count) times" : PlainNumber.range(period.start, period.end)
  }
}
