import HostileWorld

/// A trial, and what came of it.
struct JudgedRun {
  /// The seed that drew it.
  var seed: UInt64
  var trial: Trial
  var result: RunResult
  var trap: Trap?
  /// On the clock of the machine.
  var duration: Duration
  /// The calls that own models judged; nil if none was asked.
  var modelled: Set<RequestID>?

  var finding: Finding? {
    if case .violation(let finding) = result.verdict { finding } else { nil }
  }
}

/// Draws, runs and judges trials for a campaign, so that a trap in any of it ends no process.
struct GuardedRunner {
  let runner: TrialRunner
  /// Whether traps are findings; else they end the process.
  let catchesTraps: Bool
  let progress: CampaignProgress

  /// Runs the trials that `draw` makes of `seeds` on one thread, at least one, and ends with the
  /// first that does not pass. With a `limit` nothing reaches the terminal. Throws `InvalidTrial`
  /// and `Overdue`.
  func run(
    _ seeds: [UInt64], onto tape: Tape? = nil, within limit: Duration? = nil,
    draw: @escaping (UInt64) -> Trial
  ) throws -> [JudgedRun] {
    let clock = Stopwatch()
    var attendance = Attendance()
    if let tape {
      attendance = Attendance(isRecorded: true, listener: tape.add, logListener: tape.log)
    }
    if let limit { attendance.isCalledOff = { clock.elapsed > limit } }
    let series = Series(runner, attendance)
    func work() { series.run(seeds, draw) }
    func goesOn() -> Bool {
      if let limit { return clock.elapsed < limit + .milliseconds(500) }
      guard clock.elapsed >= .seconds(10) else { return true }
      let hint = TrapGuard.parked > 0 ? " (an earlier trap may hold a lock)" : ""
      progress.wait("seed \(series.seed) is still running\(hint)")
      return true
    }
    if !catchesTraps {
      work()
    } else if let trap = try TrapGuard.run(isQuiet: limit != nil, work, goesOn: goesOn) {
      return series.runs + [try series.stopped(by: trap, tape ?? Tape())]
    }
    if let error = series.error { throw error }
    return series.runs
  }
}

/// Runs on one thread, and how far they have come.
private final class Series {
  /// Of the run that goes on: all that another thread may look at meanwhile.
  private(set) var seed: UInt64 = 0
  private(set) var runs: [JudgedRun] = []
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
        if attendance.isCalledOff?() == true { throw Overdue(isStuck: false) }
        end = unjudged.endedAt
        let (result, modelled) = ModelledCalls.during { runner.judged(unjudged, trial) }
        runs.append(
          JudgedRun(
            seed: seed, trial: trial, result: result, duration: clock.elapsed, modelled: modelled))
        guard case .pass = result.verdict else { return }
      }
    } catch {
      self.error = error
    }
  }

  /// The run that went on when the thread stopped.
  func stopped(by trap: Trap, _ tape: Tape) throws -> JudgedRun {
    guard let trial else {
      throw InvalidTrial(problems: ["the trial source trapped on seed \(seed): \(trap.message)"]
      )
    }
    let ofCheck = end.map {
      Finding(
        .crash, "Trap", site: "check", "the history check trapped: \(trap.message)", at: $0)
    }
    let (finding, story) = (ofCheck ?? tape.finding(of: trap), tape.story)
    var result = RunResult(
      verdict: .violation(finding), digest: RunDigest(), events: UInt64(story.count),
      endedAt: finding.time, history: [], recovery: .notTried, counts: RunCounts(), trace: story)
    for record in story { result.digest.combine(record.time.nanoseconds) }
    if ofCheck == nil { result = runner.judged(result, trial) }
    return JudgedRun(seed: seed, trial: trial, result: result, trap: trap, duration: clock.elapsed)
  }
}
