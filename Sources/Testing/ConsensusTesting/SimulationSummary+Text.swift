import FedsimText

extension SimulationSummary: CustomStringConvertible {
  /// The number of trials that the summary recommends for a thorough test.
  private static let thoroughRuns: Int = 1_000

  /// A few lines of at most 80 columns, apart from the command at their end.
  public var description: String {
    let gaps = uncheckedNames(of: applicable) + ownGaps + builtInGaps
    var lines = [totals, operations] + rarestBug + latencies.lines
    lines += Fold.list("judged", judgments.descriptions)
    lines += Fold.list("points reached", Array(counts.reachedPoints.prefix(20)))
    lines += Fold.list("never seen", unseen + unseenCombinations)
    lines += Fold.list("faults that never happened", missedFaults)
    lines += Fold.list("disabled", disabledInvariants)
    lines += Fold.list("not checked", gaps)
    return (lines + thoroughCommand).joined(separator: "\n")
  }

  /// Lists what the test has asked for itself but nothing has checked; nil if there is no such
  /// thing. `checks` are the built-in checks that it has selected.
  func warning(about checks: Checks) -> String? {
    let gaps = uncheckedNames(of: checks) + ownGaps
    return gaps.isEmpty ? nil : "not checked: " + gaps.joined(separator: ", ")
  }

  private var totals: String {
    var parts = [runs.counting("run")]
    if calmRuns > 0 { parts.append(calmRuns.counting("calm run")) }
    if fixtures > 0 { parts.append(fixtures.counting("fixture")) }
    parts.append(counts.faultsBegun.counting("fault"))
    parts.append(counts.crashes.counting("crash", pluralEnding: "es"))
    if counts.probedRuns > 0 { parts.append(counts.leaderChanges.counting("election")) }
    return parts.joined(separator: ", ")
  }

  private var operations: String {
    let answered = "\(counts.operationsAnswered) of \(counts.operationsCalled) operations answered"
    guard counts.operationsUnsupported > 0 else { return answered }
    return answered + ", \(counts.operationsUnsupported) of them as unsupported"
  }

  /// Says how rare a bug the runs rule out; empty if they are too few. A bug that fails the share
  /// 3/n of all trials survives n of them with a probability below e^-3, which is under 5%.
  private var rarestBug: [String] {
    let trials = (runs - unavailable) / 3
    guard trials >= 2 else { return [] }
    return ["a bug that fails 1 in \(trials) such trials would be found with 95% probability"]
  }

  /// The first of the enabled kinds of faults that never happened.
  private var missedFaults: [String] {
    let kinds = unseenFaults.filter(enabledFaults.contains)
    return kinds.count > 4 ? kinds.prefix(3) + ["and \(kinds.count - 3) more"] : kinds
  }

  /// The lines that say how to run many more trials; empty if there were enough.
  private var thoroughCommand: [String] {
    guard let test, runs < Self.thoroughRuns else { return [] }
    #if DEBUG && Optimized
      // The existing build is fast enough, and a first release build would take minutes.
      let (lines, command) = (["for 1,000 trials, run:"], "swift test")
    #elseif DEBUG
      let trait = "for faster trials, add traits: [\"Optimized\"] to your dependency on fedsim"
      let lines = [trait, "for 1,000 optimized trials, run:"]
      let command = FailureReport.releaseCommand
    #else
      let (lines, command) = (["for 1,000 optimized trials, run:"], FailureReport.releaseCommand)
    #endif
    let filter = shellQuoted(test.filter)
    return lines + ["FEDSIM_RUNS=\(Self.thoroughRuns) \(command) --filter \(filter)"]
  }

  /// Returns the names of those of `checks` that never applied.
  private func uncheckedNames(of checks: Checks) -> [String] {
    var gaps = unchecked.intersection(checks)
    // The name of a single limit says more than that of its group.
    if judgments.unjudged.contains(where: { $0 != .electionDeadline }) { gaps.remove(.timeLimits) }
    return gaps.names
  }

  /// The limits, invariants, operations and faults of the test itself that went unchecked.
  private var ownGaps: [String] {
    var gaps = judgments.ownGaps
    if uncheckedOperations > 0 {
      gaps.append(
        "\(uncheckedOperations) of \(customServed) custom operations (no model checked them)")
    }
    if let gap = scriptedFaults.gap { gaps.append(gap) }
    return gaps
  }

  private var builtInGaps: [String] {
    var gaps = judgments.builtInGaps + missingChecks
    if !handlesDiskErrors, preparedChecks == nil, counts.syncsFailed == 0 {
      let untested = counts.writesFailed > 0 ? "failed syncs" : "failed writes and syncs"
      gaps.append("\(untested) (no handlesDiskErrors)")
    }
    if !reportsState { gaps.append("its state (it has no probe or notes)") }
    return gaps
  }
}

extension Int {
  /// Returns the number with its noun, such as "1 run" or "2 runs".
  func counting(_ noun: String, pluralEnding: String = "s") -> String {
    "\(self) \(noun)" + (self == 1 ? "" : pluralEnding)
  }
}
