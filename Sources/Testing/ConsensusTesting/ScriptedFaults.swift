import FedsimSwarm

/// Tracks which of the faults that a test's own `TrialSource` scripts have taken effect.
///
/// A fault is scripted unless a built-in source draws it for the same seed. Faults with the same ID
/// and kind count as one, because a source may vary their times and targets.
struct ScriptedFaults: Hashable, Sendable {
  private struct Entry: Hashable, Sendable {
    /// The fault in the first trial that had it.
    let fault: Fault
    var hasTakenEffect: Bool
  }

  private var entries: [Entry] = []
  private var hasAnyFaultTakenEffect: Bool = false

  mutating func add(_ run: CheckedRun, _ configuration: SimulationConfiguration) {
    guard configuration.hasOwnSource, !(configuration.source is SwarmSource) else { return }
    if !run.result.effectiveFaults.isEmpty { hasAnyFaultTakenEffect = true }
    let drawn = configuration.builtInFaults(seed: run.seed)
    for fault in run.trial.faults.faults where !drawn.contains(fault) {
      let hasTakenEffect = run.result.effectiveFaults.contains(fault.id)
      let known = entries.firstIndex { $0.fault.id == fault.id && $0.fault.kind == fault.kind }
      if let known {
        if hasTakenEffect { entries[known].hasTakenEffect = true }
      } else {
        entries.append(Entry(fault: fault, hasTakenEffect: hasTakenEffect))
      }
    }
  }

  /// Whether there are scripted faults, and yet no fault took effect in any trial.
  var haveAllMissed: Bool { !entries.isEmpty && !hasAnyFaultTakenEffect }

  /// Names the first few faults that took effect in no trial; nil if there are none.
  var gap: String? {
    let missed = entries.filter { !$0.hasTakenEffect }.map { "'\($0.fault)'" }
    guard !missed.isEmpty else { return nil }
    let rest = missed.count > 3 ? " and \(missed.count - 3) more" : ""
    let noun = missed.count == 1 ? "fault" : "faults"
    let list = missed.prefix(3).joined(separator: ", ")
    return "the scripted \(noun) \(list)\(rest), which took effect in no trial"
  }
}

extension SimulationConfiguration {
  /// Returns the faults that `DefaultTrialSource` or the subject's own source draws for `seed`.
  fileprivate func builtInFaults(seed: UInt64) -> [Fault] {
    let sources: [any TrialSource] = [DefaultTrialSource()] + [defaults.source].compactMap { $0 }
    return sources.flatMap { source in
      var builtIn = self
      builtIn.source = source
      return builtIn.trial(seed: seed).faults.faults
    }
  }
}
