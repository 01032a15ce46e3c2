import HostileWorld

/// The summary of a campaign without a counterexample.
public struct SimulationSummary: Hashable, Sendable, CustomStringConvertible {
  /// Trials drawn from seeds.
  public var runs = 0
  /// Trials that had failed before and were run first.
  public var fixtures = 0
  /// Runs in which no progress was possible.
  public var unavailable = 0
  /// Events of all runs.
  public var events: UInt64 = 0
  /// The counts of all runs together.
  public var counts = RunCounts()
  /// Operations of the subject's own that were answered, and that no `historyCheck` judged.
  public var unjudgedOperations = 0
  /// The checks that some run was held to; nil before the first.
  private var applied: Checks?
  private var ownCalled = 0
  private var ownServed = 0
  private var othersServed = 0

  /// The checks that were not judged: they are switched off, the trials give them nothing to judge,
  /// or the subject does not show or note what they need. `conduct` is among them unless misconduct
  /// was noted: silence may be either.
  public var unchecked: Checks {
    Checks.missing(in: counts).union(Checks.all.subtracting(applied ?? .all))
  }

  /// What no run came upon, although a protocol must be ready for it: a few words each.
  public var unseen: [String] {
    let elected = runs + fixtures
    let facts: [(String, isMissing: Bool)] = [
      ("faults", counts.faultsBegun == 0),
      ("crashes", counts.crashes == 0),
      ("writes damaged by a crash", counts.crashes > 0 && counts.writesDamaged == 0),
      ("leader changes", counts.probedRuns > 0 && counts.leaderChanges <= elected),
      ("truncated logs", counts.noted(.appended) && counts.truncations == 0),
      ("installed snapshots", counts.noted(.snapshotTaken) && counts.snapshotsInstalled == 0),
      ("successful writes", counts.writesDone == 0),
      ("reads that returned a value", counts.valuesRead == 0),
    ]
    return facts.filter(\.isMissing).map(\.0)
  }

  public var description: String {
    "\(runs) runs, \(fixtures) fixtures, \(events) events, \(counts.faultsBegun) faults, "
      + "\(counts.crashes) crashes, \(counts.leaderChanges) leader changes, "
      + "\(counts.operationsAnswered) of \(counts.operationsCalled) operations answered"
      + (counts.operationsUnsupported == 0
        ? "" : ", \(counts.operationsUnsupported) of them as unsupported")
      + (unseen.isEmpty ? "" : "; never seen: \(unseen.joined(separator: ", "))")
      + (gaps(in: .all).map { "; \($0)" } ?? "")
  }

  /// What was not checked of `checks` and of own operations; nil for nothing.
  func gaps(in checks: Checks) -> String? {
    var names = unchecked.intersection(checks).names
    if unjudgedOperations > 0 {
      names.append(
        "\(unjudgedOperations) of \(ownServed) custom operations (no model checked them)")
    }
    return names.isEmpty ? nil : "not checked: " + names.joined(separator: ", ")
  }

  /// Whether some operation had an effect: a write or an own one, if any was called.
  var hadEffect: Bool {
    counts.writesCalled + ownCalled > 0 ? counts.writesDone + ownServed > 0 : othersServed > 0
  }

  mutating func add(_ run: JudgedRun, _ configuration: SimulationConfiguration) {
    events += run.result.events
    counts.add(run.result.counts)
    var idle = Checks.linearizable
    for call in run.result.history where call.command != .openSession {
      let isOwn = if case .custom = call.command { true } else { false }
      if isOwn { ownCalled += 1 }
      guard case .answered(let reply, _) = call.ending, reply != .unsupported else { continue }
      if isOwn { ownServed += 1 } else { othersServed += 1 }
      if call.command.key != nil
        || run.modelled?.contains(call.id) ?? (configuration.historyCheck != nil)
      {
        idle = []
      } else if isOwn {
        unjudgedOperations += 1
      }
    }
    if run.result.recovery == .notTried || !run.trial.isQuorumSafe { idle.insert(.recovers) }
    if configuration.calmLimits == nil { idle.insert(.timely) }
    if configuration.budget == .beyond {
      idle.formUnion([.raftSafety, .exactlyOnce, .conduct, .timely])
    }
    applied = configuration.checks.subtracting(idle).union(applied ?? [])
  }
}

/// A campaign in which nothing was tested: no run, or none in which an operation had an effect.
public struct UntestedSubject: Error, CustomStringConvertible {
  public var site: TestSite
  /// What there was.
  public var summary: SimulationSummary

  public var description: String {
    let place = "\(site.fileID):\(site.line): nothing was tested: "
    guard summary.runs + summary.fixtures > 0 else { return place + "no trials were run" }
    let counts = summary.counts
    guard counts.operationsCalled > 0 else { return place + "no client sent a request" }
    return place
      + "none of the \(counts.operationsCalled) operations had an effect; "
      + "\(counts.operationsUnsupported) were rejected as unsupported"
  }
}
