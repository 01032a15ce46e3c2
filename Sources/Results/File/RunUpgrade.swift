/// What the measurements of a run from an earlier release mean today. `ResultDocument` finds that
/// when it reads the run. The records themselves stay as they were saved, so that tables list them
/// and files keep them unchanged.
struct RunUpgrade: Sendable {
  /// Each metric that has replaced another. The stages of a pod's outage have replaced those of its
  /// replacement in 0.4. Since 0.8, a change that was not copied is lost only if no cluster has it.
  private static let successors: KeyValuePairs<Metric, Metric> = [
    .podOutageStage: .replacementStage, .changesDestroyed: .changesLost,
  ]
  /// The metrics that were not divided into phases before 0.7, with the phase that dominates each.
  private static let undivided: KeyValuePairs<Metric, RunPhase> = [
    .queueWait: .fault, .addedDelay: .fault, .watchDelay: .normal,
  ]

  /// The metric that the run has in place of each one that it lacks. Never iterated.
  private(set) var substitutes: [Metric: Metric] = [:]
  /// The phase for which the records of the whole run stand, by their metric. Never iterated.
  private(set) var phases: [Metric: RunPhase] = [:]
  /// Whether the run lacks `Metric.failedOfKind`, so that other metrics must tell what has failed.
  private(set) var lacksFailuresByKind: Bool = false
  /// Whether the run's release would have recorded an overload.
  private(set) var detectsOverload: Bool = true

  /// Creates the upgrade of a run that needs none.
  init() {}

  init(of run: SeedResult, savedBy version: String?) {
    detectsOverload = version != "0.1.0"
    lacksFailuresByKind = run.records(of: .failedOfKind).isEmpty
    for (metric, predecessor) in Self.successors
    where run.records(of: metric).isEmpty && !run.records(of: predecessor).isEmpty {
      substitutes[metric] = predecessor
    }
    for (metric, phase) in Self.undivided
    where !run.disturbances.isEmpty && !run.records(of: metric).isEmpty
      && run.records(of: metric, byPhase: true).isEmpty
    {
      phases[metric] = phase
    }
  }
}

extension Outcome {
  mutating func upgradeRuns() {
    for index in runs.indices {
      runs[index].upgrade = RunUpgrade(of: runs[index], savedBy: savedBy.version)
    }
  }

  /// Returns the metric under which the runs have recorded what `metric` measures.
  package func source(of metric: Metric) -> Metric {
    runs.lazy.compactMap { $0.upgrade.substitutes[metric] }.first ?? metric
  }
}
