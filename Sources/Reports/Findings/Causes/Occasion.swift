import FedsimResults

/// The time before, in or after a fault or a step.
package struct Occasion: Equatable {
  package let phase: RunPhase
  /// The period of that fault; nil for all faults together.
  package let period: FaultPeriod?

  init(_ phase: RunPhase, of period: FaultPeriod?) { (self.phase, self.period) = (phase, period) }
}

extension Outcome {
  /// Returns `phase` of the period to which the outcome is limited; nil if nothing disturbs it.
  package func occasion(_ phase: RunPhase) -> Occasion? {
    isDisturbed ? Occasion(phase, of: focus) : nil
  }

  /// Returns whether the runs have `period` and some other.
  package func isOneOfSeveral(_ period: FaultPeriod?) -> Bool {
    let all = periods
    return period.map { all.count > 1 && all.contains(where: $0.corresponds) } ?? false
  }
}
