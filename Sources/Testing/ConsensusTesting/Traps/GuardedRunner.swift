import FedsimHostileWorld

/// A trial and its checked result.
struct CheckedRun {
  /// The seed from which the trial was generated.
  var seed: UInt64
  var trial: Trial
  var result: RunResult
  var trap: Trap?
  /// The wall-clock time that the run took.
  var duration: Duration
  /// The CPU time that the run took. Of a run that trapped, the last events are missing.
  var cpuTime: Duration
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
  /// The CPU time after which one event counts as a hang; nil for no limit.
  var eventTimeLimit: Duration?

  /// Runs the trials that `draw` generates from `seeds` on one thread, and stops after the first
  /// that does not pass. `seeds` must not be empty. With a time `limit`, nothing is printed. Throws
  /// `InvalidTrial` or `RunTimeout`. `afterEvent` receives the number of events handled so far.
  func run(
    _ seeds: [UInt64], tracingTo tape: TraceBuffer? = nil, within limit: Duration? = nil,
    afterEvent: ((Int) -> Void)? = nil, draw: @escaping (UInt64) -> Trial
  ) throws -> [CheckedRun] {
    let clock = Stopwatch()
    var attendance = Attendance()
    if let tape {
      attendance = Attendance(isRecorded: true, listener: tape.add, logListener: tape.log)
    }
    let sequence = RunSequence(runner)
    var current = (offset: 0, since: Duration.zero)
    func reportProgress() {
      let offset = sequence.offset
      if offset != current.offset { current = (offset, clock.elapsed) }
      let age = clock.elapsed - current.since
      let isBlocked = age >= .seconds(5) && TrapGuard.parked > 0
      progress.wait(
        progress.describeRun(offset: offset, seed: seeds[offset], age: age, events: sequence.events)
          + (isBlocked ? " (an earlier trap may hold a lock)" : ""))
    }
    // With a worker thread, the waiting thread reports, even if a handler never returns.
    let hasWorker = catchesTraps && TrapGuard.isSupported
    attendance.isCalledOff = {
      sequence.events += 1
      afterEvent?(sequence.events)
      if sequence.events % 1_024 == 0 { sequence.measureCPUTime() }
      if let limit { return clock.elapsed > limit }
      if !hasWorker, sequence.events % 1_024 == 0 { reportProgress() }
      return false
    }
    func work() { sequence.run(seeds, attendance, draw) }
    func shouldWaitForWorker() -> Bool {
      if let limit { return clock.elapsed < limit + .milliseconds(500) }
      reportProgress()
      return true
    }
    var latest = (position: [-1], since: Duration.zero)
    func isHanging(cpuTime: Duration) -> Bool {
      let position = [sequence.offset, sequence.events]
      if position != latest.position { latest = (position, cpuTime) }
      return sequence.isSimulating && eventTimeLimit.map { cpuTime - latest.since >= $0 } == true
    }
    defer { if limit == nil { reportProgress() } }
    if !catchesTraps {
      work()
    } else if let trap = try TrapGuard.run(
      isQuiet: limit != nil, isHanging: isHanging, work, shouldWaitForWorker: shouldWaitForWorker)
    {
      return sequence.runs + [try sequence.resultAfterTrap(for: trap, tape ?? TraceBuffer())]
    }
    if let error = sequence.error { throw error }
    return sequence.runs
  }
}

/// A sequence of runs on one thread, with enough state to report a run that traps.
private final class RunSequence {
  /// The position of the current run among the seeds, the events that it has handled, and whether
  /// its nodes are running. No other property may be read while the thread is running.
  private(set) var offset = 0
  var events = 0
  private(set) var isSimulating = false
  private var seed: UInt64 = 0
  private(set) var runs: [CheckedRun] = []
  private(set) var error: (any Error)?
  private var trial: Trial?
  private var end: SimTime?
  private var clock = Stopwatch()
  /// The CPU time of the thread at the start of the current run, and when it was last measured.
  private var cpuTime: (start: Duration, latest: Duration) = (.zero, .zero)
  private let runner: TrialRunner

  init(_ runner: TrialRunner) { self.runner = runner }

  /// Records the CPU time so far. Only the thread of the runs may call it.
  func measureCPUTime() { cpuTime.latest = Stopwatch.threadCPUTime }

  func run(_ seeds: [UInt64], _ attendance: Attendance, _ draw: (UInt64) -> Trial) {
    do {
      for (offset, seed) in seeds.enumerated() {
        (self.offset, events) = (offset, 0)
        (self.seed, self.trial, end, clock) = (seed, nil, nil, Stopwatch())
        measureCPUTime()
        cpuTime.start = cpuTime.latest
        let trial = draw(seed)
        self.trial = trial
        isSimulating = true
        let unjudged = try runner.unjudged(trial, attendance)
        isSimulating = false
        if attendance.isCalledOff?() == true { throw RunTimeout(isStuck: false) }
        end = unjudged.endedAt
        let (result, modelled) = ModelCheckedCalls.collecting { runner.judged(unjudged, trial) }
        measureCPUTime()
        runs.append(
          CheckedRun(
            seed: seed, trial: trial, result: result, duration: clock.elapsed,
            cpuTime: cpuTime.latest - cpuTime.start, modelled: modelled))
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
    return CheckedRun(
      seed: seed, trial: trial, result: result, trap: trap, duration: clock.elapsed,
      cpuTime: cpuTime.latest - cpuTime.start)
  }
}
