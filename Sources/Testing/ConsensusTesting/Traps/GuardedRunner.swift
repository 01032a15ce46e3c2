import HostileWorld

/// A trial and its checked result.
struct CheckedRun {
  /// The seed from which the trial was generated.
  var seed: UInt64
  var trial: Trial
  var result: RunResult
  var trap: Trap?
  /// The wall-clock time that the run took.
  var duration: Duration
  /// The calls that the user's models checked; nil if no model was used.
  var modelled: Set<RequestID>?

  var finding: Finding? {
    if case .violation(let finding) = result.verdict { finding } else { nil }
  }
}

/// Generates, runs and checks trials so that a trap in any of these steps does not end the process.
struct GuardedRunner {
  let runner: TrialRunner
  /// Whether a trap is reported as a violation rather than ending the process.
  let catchesTraps: Bool
  let progress: CampaignProgress

  /// Runs the trials that `draw` generates from `seeds` on one thread, and stops after the first
  /// that does not pass. `seeds` must not be empty. With a time `limit`, nothing is printed. Throws
  /// `InvalidTrial` or `RunTimeout`.
  func run(
    _ seeds: [UInt64], tracingTo tape: TraceBuffer? = nil, within limit: Duration? = nil,
    draw: @escaping (UInt64) -> Trial
  ) throws -> [CheckedRun] {
    let clock = Stopwatch()
    var attendance = Attendance()
    if let tape {
      attendance = Attendance(isRecorded: true, listener: tape.add, logListener: tape.log)
    }
    if let limit { attendance.isCalledOff = { clock.elapsed > limit } }
    let sequence = RunSequence(runner, attendance)
    func work() { sequence.run(seeds, draw) }
    func shouldWaitForWorker() -> Bool {
      if let limit { return clock.elapsed < limit + .milliseconds(500) }
      guard clock.elapsed >= .seconds(10) else { return true }
      let hint = TrapGuard.parked > 0 ? " (an earlier trap may hold a lock)" : ""
      progress.wait("seed \(sequence.seed) is still running\(hint)")
      return true
    }
    if !catchesTraps {
      work()
    } else if let trap = try TrapGuard.run(
      isQuiet: limit != nil, work, shouldWaitForWorker: shouldWaitForWorker)
    {
      return sequence.runs + [try sequence.resultAfterTrap(for: trap, tape ?? TraceBuffer())]
    }
    if let error = sequence.error { throw error }
    return sequence.runs
  }
}

/// A sequence of runs on one thread, with enough state to report a run that traps.
private final class RunSequence {
  /// The seed of the current run. No other property may be read while the thread is running.
  private(set) var seed: UInt64 = 0
  private(set) var runs: [CheckedRun] = []
  private(set) var error: (any Error)?
  private var trial: Trial?
  private var end: SimTime?
  private var clock = Stopwatch()
  private let runner: TrialRunner
  private let attendance: Attendance

  init(_ runner: TrialRunner, _ attendance: Attendance) {
    self.runner = runner
    self.attendance = attendance
  }

  func run(_ seeds: [UInt64], _ draw: (UInt64) -> Trial) {
    do {
      for seed in seeds {
        (self.seed, self.trial, end, clock) = (seed, nil, nil, Stopwatch())
        let trial = draw(seed)
        self.trial = trial
        let unjudged = try runner.unjudged(trial, attendance)
        if attendance.isCalledOff?() == true { throw RunTimeout(isStuck: false) }
        end = unjudged.endedAt
        let (result, modelled) = ModelCheckedCalls.collecting { runner.judged(unjudged, trial) }
        runs.append(
          CheckedRun(
            seed: seed, trial: trial, result: result, duration: clock.elapsed, modelled: modelled))
        guard case .pass = result.verdict else { return }
      }
    } catch {
      self.error = error
    }
  }

  /// Returns the result of the run during which the thread trapped.
  func resultAfterTrap(for trap: Trap, _ tape: TraceBuffer) throws -> CheckedRun {
    guard let trial else {
      throw InvalidTrial(problems: ["the trial source trapped on seed \(seed): \(trap.message)"]
      )
    }
    let checkerTrap = end.map {
      Finding(
        .crash, "Trap", site: "check", "the history check trapped: \(trap.message)", at: $0)
    }
    let (finding, records) = (checkerTrap ?? tape.finding(of: trap), tape.trace)
    var result = RunResult(
      verdict: .violation(finding), digest: RunDigest(), events: UInt64(records.count),
      endedAt: finding.time, history: [], recovery: .notTried, counts: RunCounts(), trace: records)
    for record in records { result.digest.combine(record.time.nanoseconds) }
    if checkerTrap == nil { result = runner.judged(result, trial) }
    return CheckedRun(seed: seed, trial: trial, result: result, trap: trap, duration: clock.elapsed)
  }
}
