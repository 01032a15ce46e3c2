import FedsimResults
import FedsimSimKernel

/// A part of a pod's outage.
struct OutageStage: Sendable {
  let name: String
  var from: SimTime
  var to: SimTime
}

/// The periods in which something held up the replacement of pods.
struct BlockedPeriods: Sendable {
  /// The periods in order. The last one lasts until the distant future while it is in progress.
  private var periods: [OutageStage] = []

  /// Ends the current period, and begins one with this name unless it is nil.
  mutating func enter(_ name: String?, at now: SimTime) {
    if let last = periods.last, last.to == .distantFuture {
      if last.name == name { return }
      periods[periods.count - 1].to = now
    }
    if let name { periods.append(OutageStage(name: name, from: now, to: .distantFuture)) }
  }

  /// Returns `stages` with these periods in place of the time that they overlap. Only the stage
  /// `name` is affected, or all if that is nil.
  func overlaid(on stages: [OutageStage], only name: String? = nil) -> [OutageStage] {
    stages.flatMap { stage -> [OutageStage] in
      guard stage.name == name ?? stage.name else { return [stage] }
      var (parts, rest): ([OutageStage], OutageStage) = ([], stage)
      for period in periods where period.to > rest.from && period.from < rest.to {
        let (from, to) = (max(period.from, rest.from), min(period.to, rest.to))
        parts.append(OutageStage(name: stage.name, from: rest.from, to: from))
        parts.append(OutageStage(name: period.name, from: from, to: to))
        rest.from = to
      }
      return parts + [rest]
    }
  }
}
