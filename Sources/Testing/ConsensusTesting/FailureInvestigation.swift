import FedsimSwarm

/// Reruns a failing trial to record its trace, shrink it, and measure how often it traps. Each
/// rerun has a deadline, and `example` stays a valid counterexample even if reruns fail.
final class FailureInvestigation {
  private(set) var example: Counterexample
  private let first: CheckedRun
  private let guarded: GuardedRunner
  private let configuration: SimulationConfiguration
  /// The CPU time of the reruns so far, which does not grow when the machine is busy.
  private var timeUsed: Duration = .zero
  private var hasTrapped: Bool
  private var hasOverflowed: Bool
  private var isStuck = false

  init(
    _ example: Counterexample, after first: CheckedRun, _ guarded: GuardedRunner,
    _ configuration: SimulationConfiguration
  ) {
    self.example = example
    self.first = first
    self.guarded = guarded
    self.configuration = configuration
    hasTrapped = first.trap != nil
    hasOverflowed = first.trap?.isStackOverflow == true
  }

  /// Adds a trace to `example`, and first shrinks its trial if `shrinking` is true.
  func traceFailure(shrinking: Bool) {
    let trial = first.trial
    if example.finding.kind == .nondeterminism {
      example.finding = firstDifference()
    } else if first.trap?.isHang == true {
      // Each further run would take the whole time limit of an event.
      if let run = rerun(trial, recording: true), run.trap != nil { useForReport(run) }
      return
    } else if first.trap != nil || isReproducible() {
      // The signature of a trap depends on the last event of its trace.
      if first.trap != nil, let run = rerun(trial, recording: true), run.trap != nil {
        useForReport(run)
      }
      if shrinking, mayRerun() { shrink() }
    }
    if example.result.trace.isEmpty, example.shrunk == nil, !isStuck,
      let run = rerun(trial, recording: true)
    {
      example.result = run.result
    }
    if example.result.trace.isEmpty {
      addRemark(
        "no trace was recorded; set FEDSIM_SEED and FEDSIM_TRACE=path to write one during the run")
    }
  }

  private func firstDifference() -> Finding {
    NondeterminismFinder.findFirstDifference { rerun(first.trial, recording: true)?.result }
  }

  /// Reruns the trial as it is and with a pause. If it goes differently, reports that instead of
  /// the violation, which cannot be trusted, and returns false.
  private func isReproducible() -> Bool {
    guard let again = rerun(first.trial, recording: true) else { return true }
    let signature = example.finding.signature
    let differs = again.result.digest != first.result.digest
    guard configuration.checks.contains(.deterministic) else {
      if differs { addRemark("this trial is not deterministic, so its seed may not reproduce it") }
      return true
    }
    if differs {
      example.finding = firstDifference()
    } else if let pause = configuration.systemClockPause,
      let paused = rerun(first.trial, pausedFor: pause), paused.result.digest != first.result.digest
    {
      example.finding = NondeterminismFinder.dependenceOnRealTime(
        again.result, paused: paused.result, for: pause)
      example.result = paused.result
    } else {
      return true
    }
    addRemark("one run failed with \(signature), which may be only a consequence of this")
    return false
  }

  /// Reruns `trial` with one pause. The pause comes late, when most timeouts have been started.
  private func rerun(_ trial: Trial, pausedFor pause: Duration) -> CheckedRun? {
    guard mayRerun() else { return nil }
    let moment = max(1, Int(clamping: first.result.events) / 4 * 3)
    return run(trial.seed, tracingTo: TraceBuffer(), within: timeout + pause) {
      if $0 == moment { Stopwatch.wait(for: pause) }
    } draw: { _ in
      trial
    }
  }

  /// Runs `seeds` until ten runs have trapped, and adds the count to the report. `before` is the
  /// number of runs that passed before the first trap.
  func countTraps(in seeds: [UInt64], before: Int, draw: @escaping (UInt64) -> Trial) {
    var (runs, traps, others) = (before + 1, 1, 0)
    for seed in seeds {
      guard traps < 10, mayRerun(), let run = rerun(seed, draw: draw) else { break }
      runs += 1
      if run.trap != nil { traps += 1 } else if run.finding != nil { others += 1 }
    }
    let left = before + 1 + seeds.count - runs
    addRemark(
      "\(traps) of \(runs) runs trapped" + (others > 0 ? ", \(others) failed in other ways" : "")
        + (left > 0 ? "; \(left) more were not run" : ""))
  }

  private func shrink() {
    // Leave the rest of the time for recording the trace of the shrunk trial.
    let share = 0.8
    let original = example
    var bounds = Shrinker.Bounds()
    bounds.runs = configuration.shrinkLimit
    bounds.events = configuration.shrinkEventLimit
    bounds.members = configuration.drawnMembers.lowerBound
    bounds.isOver = { [self] shrunk in
      guarded.progress.wait(
        "shrinking \(original.finding.signature) (seed \(first.seed)): \(shrunk.trial.sizeText) "
          + "after \(shrunk.runs) runs"
      )
      return !mayRerun(withinShare: share)
    }
    let shrunk = Shrinker.shrink(first.trial, within: bounds) { [self] in
      rerun($0, recording: true, share: share)?.result.trace ?? []
    } run: { [self] trial in
      if trial == first.trial {
        return .init(failure: TrialFailure(original.finding), events: original.result.events)
      }
      // Without a client, the deadline would count from a cluster that may not have started yet.
      if original.finding.isMissedDeadline, first.trial.hasOperations, !trial.hasOperations {
        return .init(failure: nil, events: 0)
      }
      let run =
        mayRerun(withinShare: share)
        ? rerun(trial, recording: first.trap != nil, share: share) : nil
      if let run, run.finding?.signature == original.finding.signature { useForReport(run) }
      return .init(failure: run?.finding.map { TrialFailure($0) }, events: run?.result.events ?? 0)
    }
    guard let shrunk else { return }
    (example.trial, example.shrunk) = (shrunk.trial, shrunk)
    guard example.result.trace.isEmpty, let run = rerun(shrunk.trial, recording: true) else {
      return
    }
    if run.finding?.signature == original.finding.signature {
      useForReport(run)
    } else {
      example = original
    }
  }

  private func useForReport(_ run: CheckedRun) {
    if let finding = run.finding { (example.finding, example.result) = (finding, run.result) }
  }

  private func addRemark(_ text: String) {
    if !example.remarks.contains(text) { example.remarks.append(text) }
  }

  private func timeLeft(inShare share: Double) -> Duration? {
    configuration.shrinkTimeLimit.map { $0 * share - timeUsed }
  }

  /// Returns whether an optional rerun may start within `share` of the time limit. If a limit
  /// prevents it, adds the reason to the report.
  private func mayRerun(withinShare share: Double = 1) -> Bool {
    if isStuck || hasOverflowed { return false }
    if let left = timeLeft(inShare: share), left <= .zero {
      addRemark("shrinkTimeLimit was reached")
      return false
    }
    // Only a run that traps uses up a thread.
    guard hasTrapped, !TrapGuard.hasSpareThreads else { return true }
    addRemark("further runs were skipped because too many traps occurred in this process")
    return false
  }

  private func rerun(_ trial: Trial, recording: Bool, share: Double = 1) -> CheckedRun? {
    rerun(trial.seed, tracingTo: recording ? TraceBuffer() : nil, share: share) { _ in trial }
  }

  private func rerun(
    _ seed: UInt64, tracingTo tape: TraceBuffer? = nil, share: Double = 1,
    draw: @escaping (UInt64) -> Trial
  ) -> CheckedRun? {
    // After a trap, a rerun may wait forever for a lock, and use no CPU time. Only a rerun can name
    // the node of a hang, so `shrinkTimeLimit` does not cut that one short.
    let left = hasTrapped && first.trap?.isHang != true ? timeLeft(inShare: share) : nil
    let limit = min(timeout, max(.seconds(1), left ?? timeout))
    return run(seed, tracingTo: tape, within: limit, afterEvent: nil, draw: draw)
  }

  private var timeout: Duration { .seconds(10) + first.duration * 20 }

  private func run(
    _ seed: UInt64, tracingTo tape: TraceBuffer?, within limit: Duration,
    afterEvent: ((Int) -> Void)?, draw: @escaping (UInt64) -> Trial
  ) -> CheckedRun? {
    guard !hasOverflowed else { return nil }
    do {
      let run = try guarded.run(
        [seed], tracingTo: tape, within: limit, afterEvent: afterEvent, draw: draw)[0]
      timeUsed += run.cpuTime
      if let trap = run.trap { (hasTrapped, hasOverflowed) = (true, trap.isStackOverflow) }
      return run
    } catch {
      if error is RunTimeout { timeUsed += limit }
      guard (error as? RunTimeout)?.isStuck == true else { return nil }
      isStuck = true
      let reason =
        hasTrapped
        ? "a trapped thread may still hold a lock" : "a handler may be in an infinite loop"
      addRemark("a rerun did not finish and was abandoned; \(reason)")
      return nil
    }
  }
}

extension Trial {
  /// Whether some client must be served after the faults.
  fileprivate var hasOperations: Bool {
    clients.contains { !$0.isSticky && !$0.operations.isEmpty }
  }
}
