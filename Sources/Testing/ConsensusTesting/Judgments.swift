/// Counts how often each check had something to judge, over all runs of a test.
struct Judgments: Hashable, Sendable {
  /// The number of judgments of each time limit that is declared. Never iterated.
  private var limits: [TimeLimit: Int] = [:]
  /// The limits that the test has set itself, rather than its subject. Never iterated.
  private var ownLimits: Set<TimeLimit> = []
  private var hasOwnSyncLatency: Bool = false
  /// The number of trials in which each `eventually` invariant held.
  private var eventualChecks: [Witness] = []
  /// The number of trials in which L4 compared the logs; nil if L4 does not apply.
  private var logComparisons: Int?
  /// The situations that the subject's own observers look for, in the order of their first report.
  private var situations: [Witness] = []

  mutating func add(_ run: CheckedRun, _ configuration: SimulationConfiguration) {
    addLimits(of: run, configuration)
    if eventualChecks.isEmpty {
      eventualChecks = run.result.eventualChecks
    } else {
      for (index, check) in run.result.eventualChecks.enumerated() {
        eventualChecks[index].count += check.count
      }
    }
    for witness in run.result.witnesses where TimeLimit(rawValue: witness.what) == nil {
      if witness.what == LivenessInvariants.convergence {
        logComparisons = (logComparisons ?? 0) + witness.count
      } else if let index = situations.firstIndex(where: { $0.what == witness.what }) {
        situations[index].count += witness.count
      } else {
        situations.append(witness)
      }
    }
  }

  private mutating func addLimits(of run: CheckedRun, _ configuration: SimulationConfiguration) {
    let steadyState = configuration.steadyStateLimits?(run.trial)
    var declared = TimeLimit.allCases.filter { steadyState?[$0] != nil }
    if configuration.electionDeadline != nil { declared.append(.electionDeadline) }
    for limit in declared {
      let count = run.result.witnesses.first { $0.what == limit.rawValue }?.count ?? 0
      limits[limit, default: 0] += configuration.enforces(limit) ? count : 0
    }
    guard steadyState != nil || !declared.isEmpty else { return }
    ownLimits.formUnion(configuration.ownLimits(in: run.trial))
    let usualSync = configuration.defaults.steadyStateLimits?(run.trial).syncLatency
    if let sync = steadyState?.syncLatency, sync != usualSync { hasOwnSyncLatency = true }
  }

  /// Returns the number of judgments of `limit`, which is 0 if the test has not declared it.
  func count(of limit: TimeLimit) -> Int { limits[limit] ?? 0 }

  /// The declared limits that judged nothing.
  var unjudged: [TimeLimit] { TimeLimit.allCases.filter { limits[$0] == 0 } }

  /// The limits and invariants that the test has stated itself, and that judged nothing.
  var ownGaps: [String] {
    var gaps = unjudged.filter(ownLimits.contains).map(\.rawValue)
    if hasOwnSyncLatency { gaps.append("syncLatency (an assumption about the disk, not a limit)") }
    for check in eventualChecks where check.count == 0 {
      gaps.append("\"\(check.what)\" (no trial recovered from all its faults)")
    }
    return gaps
  }

  /// The other limits and invariants that judged nothing.
  var builtInGaps: [String] {
    let limits = unjudged.filter { !ownLimits.contains($0) }.map { "\($0.subject) (\($0.code))" }
    return limits + (logComparisons == 0 ? ["equal logs (L4, which needs healing.settling)"] : [])
  }

  /// Whether the test has declared `SteadyStateLimits`, and each of them judged something.
  var hasJudgedSteadyState: Bool {
    let counts = TimeLimit.allCases.filter { $0 != .electionDeadline }.compactMap { limits[$0] }
    return !counts.isEmpty && !counts.contains(0)
  }

  /// The situations that no run reached.
  var unseen: [String] { situations.filter { $0.count == 0 }.map(\.what) }

  /// The numbers of judgments of the `eventually` invariants, and of all time limits if the test
  /// has set any.
  var descriptions: [String] {
    let judgedLimits = ownLimits.isEmpty ? [] : TimeLimit.allCases.filter { count(of: $0) > 0 }
    let ofLimits = judgedLimits.map { "\(count(of: $0).counting($0.unit)) by \($0.rawValue)" }
    let ofInvariants = eventualChecks.filter { $0.count > 0 }.map {
      "\($0.count.counting("run")) by \"\($0.what)\""
    }
    return ofInvariants + ofLimits
  }
}

extension SimulationConfiguration {
  /// Returns the time limits in `trial` that differ from the defaults of the subject.
  func ownLimits(in trial: Trial) -> [TimeLimit] {
    let (steadyState, usual) = (steadyStateLimits?(trial), defaults.steadyStateLimits?(trial))
    var own = TimeLimit.allCases.filter {
      steadyState?[$0] != nil && steadyState?[$0] != usual?[$0]
    }
    if let deadline = electionDeadline?(trial), deadline != defaults.electionDeadline?(trial) {
      own.append(.electionDeadline)
    }
    return own
  }

  /// Returns whether exceeding `limit` fails a trial.
  fileprivate func enforces(_ limit: TimeLimit) -> Bool {
    guard !disabledInvariants.contains(limit.code) else { return false }
    if limit == .electionDeadline { return checks.contains(.recovers) }
    return checks.contains(.timeLimits) && budget != .beyond
  }
}
