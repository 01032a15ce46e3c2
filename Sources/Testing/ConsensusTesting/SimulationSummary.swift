import FedsimHostileWorld

/// The summary of a series of randomized trials that found no counterexample.
public struct SimulationSummary: Hashable, Sendable {
  /// The number of trials that were generated from seeds.
  public var runs = 0
  /// The number of trials without faults that a test with `regions` or time limits has added.
  public var calmRuns: Int = 0
  /// The number of saved failing trials that were replayed first.
  public var fixtures = 0
  /// The number of runs whose faults made progress impossible.
  public var unavailable = 0
  /// The total number of events in all runs.
  public var events: UInt64 = 0
  /// The counts of all runs together.
  public var counts = RunCounts()
  /// The number of answered custom operations that no `historyCheck` checked.
  public var uncheckedOperations = 0
  /// The checks that applied to at least one run; nil before the first run.
  private var applied: Checks?
  /// The checks that a `PreparedSubject` must pass; nil for other subjects.
  private(set) var preparedChecks: Checks?
  private(set) var judgments: Judgments = Judgments()
  var scriptedFaults: ScriptedFaults = ScriptedFaults()
  var latencies: RegionLatencies = RegionLatencies()
  /// The test, without its line; nil if only a fixture was replayed.
  var test: TestSite?
  /// The names of the kinds of faults that the default trials could have had.
  private(set) var enabledFaults: [String] = []
  /// The checks that the subject lacks with its options.
  private(set) var missingChecks: [String] = []
  private(set) var handlesDiskErrors = false
  private var hasTimeLimits = false
  private var servesOperators = false
  private(set) var disabledInvariants: [String] = []
  private var hasCommands: Bool = false
  private var hasChangedMembers: Bool = false
  private var customCalled = 0
  private(set) var customServed = 0
  private var othersServed = 0

  /// The checks that never applied: they are turned off, no trial exercised them, or the subject
  /// does not report the state that they need. Includes `referenceModel`
  /// unless a node reported a mismatch, since nodes need not make that comparison, and
  /// `timeLimits` if any of the `steadyStateLimits` judged nothing.
  public var unchecked: Checks {
    var checks = Checks.missing(in: counts).union(Checks.all.subtracting(applied ?? .all))
    if hasTimeLimits, !judgments.hasJudgedSteadyState { checks.insert(.timeLimits) }
    return checks
  }

  /// The number of requests that were compared with the limit `requestLatency`.
  public var judgedRequests: Int { judgments.count(of: .requestLatency) }

  /// Returns a percentile of the latency of the writes, or of the reads, that clients in `region`
  /// sent in the calm trials; nil if none was answered. The test must set `regions`.
  public func latency(_ percentile: LatencyPercentile, from region: String, ofReads: Bool = false)
    -> SimDuration?
  {
    latencies.latency(percentile, from: region, ofReads: ofReads)
  }

  /// The number of all trials that were run.
  var allRuns: Int { runs + calmRuns + fixtures }

  /// Whether the subject has a probe or notes, with which it reports its state to the checks.
  var reportsState: Bool { counts.probedRuns > 0 || counts.noteKinds != 0 }

  /// The checks that suit the subject, as far as its runs show what kind of protocol it is.
  var applicable: Checks {
    var checks: Checks = [.linearizable, .recovers, .deterministic]
    if reportsState { checks.formUnion([.elections, .logs, .durability, .reads, .exactlyOnce]) }
    if counts.noted(.appended) { checks.insert(.flowControl) }
    if reportsState && servesOperators || counts.noted(.configured) { checks.insert(.membership) }
    if counts.noted(.store) { checks.insert(.store) }
    if hasTimeLimits { checks.insert(.timeLimits) }
    return checks.intersection(preparedChecks ?? .all)
  }

  /// The situations that a protocol must handle but that occurred in no run, such as "crashes".
  public var unseen: [String] {
    let facts: [(String, isMissing: Bool)] = [
      ("faults", counts.faultsBegun == 0),
      ("crashes", counts.crashes == 0),
      ("writes damaged by a crash", counts.crashes > 0 && counts.writesDamaged == 0),
      ("torn writes", counts.crashes > 0 && counts.writesTorn == 0),
      ("leader changes", counts.probedRuns > 0 && counts.leaderChanges <= allRuns),
      ("truncated logs", counts.noted(.appended) && counts.truncations == 0),
      ("installed snapshots", counts.noted(.snapshotTaken) && counts.snapshotsInstalled == 0),
      ("successful writes", counts.writesDone == 0),
      ("reads that returned a value", counts.valuesRead == 0),
    ]
    return facts.filter(\.isMissing).map(\.0) + judgments.unseen
  }

  /// The faults that happened but never met a partition, such as "a pause during a partition", and
  /// "membership changes" if none of the configured `commands` succeeded.
  public var unseenCombinations: [String] {
    let kinds: [(FaultKind, String)] = [
      (.crash, "a crash"), (.pause, "a pause"), (.clockStep, "a clock step"),
      (.diskStall, "a disk stall"),
      (.admin, "an operator's command"),
    ]
    return kinds.filter { counts.met($0.0) && !counts.metPartition($0.0) }.map {
      "\($0.1) during a partition"
    }
      + (hasCommands && !hasChangedMembers ? ["membership changes"] : [])
  }

  /// Lists the situations and combinations that no run reached; nil if there are none.
  var unseenDescription: String? {
    let all = unseen + unseenCombinations
    return all.isEmpty ? nil : "never seen: " + all.joined(separator: ", ")
  }

  /// The names of the kinds of faults that happened in no run, whether or not they were enabled:
  /// those of `FaultKind`, and "syncFailure". A disk error counts only if an operation failed, a
  /// duplicate only if a message was duplicated, and `crashAtStep` only if a node crashed.
  public var unseenFaults: [String] {
    FaultKind.allCases.flatMap { kind -> [(name: String, happened: Bool)] in
      switch kind {
      case .duplicate: [(kind.rawValue, counts.messagesDuplicated > 0)]
      case .crashAtStep: [(kind.rawValue, counts.crashesAtSteps > 0)]
      case .diskFull:
        [(kind.rawValue, counts.writesFailed > 0), ("syncFailure", counts.syncsFailed > 0)]
      case .diskReadError: [(kind.rawValue, counts.readsFailed > 0)]
      default: [(kind.rawValue, counts.met(kind))]
      }
    }.filter { !$0.happened }.map(\.name)
  }

  /// Whether a write or custom operation succeeded or, if none was called, any other operation.
  var hadEffect: Bool {
    counts.writesCalled + customCalled > 0 ? counts.writesDone + customServed > 0 : othersServed > 0
  }

  mutating func add(_ run: CheckedRun, _ configuration: SimulationConfiguration) {
    events += run.result.events
    handlesDiskErrors = configuration.handlesDiskErrors
    disabledInvariants = configuration.disabledInvariants
    enabledFaults = configuration.hasOwnSource ? [] : configuration.faultKinds.map(\.rawValue)
    if enabledFaults.contains(FaultKind.diskFull.rawValue), handlesDiskErrors {
      enabledFaults.append("syncFailure")
    }
    missingChecks = configuration.subject.missingChecks
    hasCommands = !configuration.commands.isEmpty
    hasTimeLimits = configuration.steadyStateLimits != nil
    preparedChecks = configuration.prepared?.checks
    counts.add(run.result.counts)
    judgments.add(run, configuration)
    // The reference store is the model of a prepared subject's custom operations.
    let hasStoreModel = preparedChecks != nil && configuration.checks.contains(.store)
    var inapplicable = Checks.linearizable
    for call in run.result.history where call.command != .openSession {
      let isCustom = if case .custom = call.command { true } else { false }
      if isCustom { customCalled += 1 }
      guard case .answered(let reply, _) = call.ending, reply != .unsupported else { continue }
      if case .admin = call.command {
        (servesOperators, hasChangedMembers) = (true, hasChangedMembers || reply == .done)
      }
      if isCustom { customServed += 1 } else { othersServed += 1 }
      if call.command.key != nil
        || run.modelled?.contains(call.id) ?? (configuration.historyCheck != nil)
      {
        inapplicable = []
      } else if isCustom, !hasStoreModel {
        uncheckedOperations += 1
      }
    }
    if run.result.recovery == .notTried || !run.trial.isQuorumSafe {
      inapplicable.insert(.recovers)
    }
    if configuration.steadyStateLimits == nil { inapplicable.insert(.timeLimits) }
    if configuration.budget == .beyond {
      inapplicable.formUnion([.raftSafety, .exactlyOnce, .referenceModel, .timeLimits])
    }
    applied = configuration.checks.subtracting(inapplicable).union(applied ?? [])
  }
}

/// The error for a campaign in which no node reached some of the `requiredPoints`.
public struct UnreachedPoints: Error, CustomStringConvertible {
  public var site: TestSite
  public var points: [String]
  public var summary: SimulationSummary

  public var description: String {
    let reached = summary.counts.reachedPoints
    return "\(site.fileID):\(site.line): none of \(summary.runs) runs reached "
      + points.map { "\"\($0)\"" }.joined(separator: ", ") + "; they reached "
      + (reached.isEmpty ? "no point" : reached.prefix(20).joined(separator: ", "))
  }
}

/// The error for a campaign that ran no trial, or in which no operation or none of the scripted
/// faults had an effect.
public struct UntestedSubject: Error, CustomStringConvertible {
  public var site: TestSite
  /// The counts of the runs that were made.
  public var summary: SimulationSummary
  var isForLackOfFaults: Bool = false

  public var description: String {
    if isForLackOfFaults, let gap = summary.scriptedFaults.gap {
      return "\(site.fileID):\(site.line): not checked: \(gap). A fault must begin before the "
        + "trial's duration ends, last some time, have an amount, and find its target: a leader "
        + "exists only after an election, and a restart needs a node that is down."
    }
    let prefix = "\(site.fileID):\(site.line): nothing was tested: "
    guard summary.allRuns > 0 else { return prefix + "no trials were run" }
    let counts = summary.counts
    guard counts.operationsCalled > 0 else { return prefix + "no client sent a request" }
    return prefix
      + "none of the \(counts.operationsCalled) operations had an effect; "
      + "\(counts.operationsUnsupported) were rejected as unsupported"
  }
}
