// The records of the whole run and of its phases, however the run's release has divided them.
extension SeedResult {
  /// Returns the records of `metric`, except those that cover only a time window.
  package func wholeRunRecords(_ metric: Metric) -> [MetricRecord] {
    storedRecords(of: metric, byPhase: false).filter { $0.window == nil }
  }

  /// Returns the records of `metric` in `phases`. A run without faults has only those of the whole
  /// run, which then count for any phase.
  package func records(of metric: Metric, in phases: [RunPhase]) -> [MetricRecord] {
    if disturbances.isEmpty || upgrade.phases[metric].map(phases.contains) == true {
      return wholeRunRecords(metric)
    }
    return records(of: metric, byPhase: true).filter { $0.phase.map(phases.contains) == true }
  }

  /// Returns the phase under which the records of `metric` in `phase` are kept; nil if they are
  /// those of the whole run.
  package func recordedPhase(_ phase: RunPhase, of metric: Metric) -> RunPhase? {
    upgrade.phases[metric] == phase ? nil : phase
  }

  /// Whether the traffic and the staleness before the first fault are recorded apart. They are not
  /// in a run without faults, nor in results before 0.6.
  private var separatesNormalOperation: Bool {
    !disturbances.isEmpty && !records(of: .zoneBytes, byPhase: true).isEmpty
  }

  /// Returns the records of the traffic or the staleness in normal operation.
  package func normalRecords(of metric: Metric) -> [MetricRecord] {
    records(of: metric, byPhase: separatesNormalOperation).filter {
      $0.window == nil && $0.phase ?? .normal == .normal
    }
  }

  /// Returns the nanoseconds that `normalRecords` cover.
  package func normalTime(in outcome: Outcome) -> Int128 {
    let end = separatesNormalOperation ? disturbances[0].from : endTime
    return max(0, Int128(end) - Int128(measuredFrom ?? outcome.warmup))
  }
}

extension Outcome {
  /// Returns the records of `metric` in all runs, except those that cover only a time window.
  package func wholeRunRecords(_ metric: Metric) -> [MetricRecord] {
    runs.flatMap { $0.wholeRunRecords(metric) }
  }
}
