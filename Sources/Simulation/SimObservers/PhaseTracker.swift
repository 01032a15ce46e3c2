import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Divides a run into the phases before, during and after faults.
///
/// The fault phase lasts until no disruption is in force and every load has had five healthy
/// seconds in a row: their operations have all ended, no more than the usual share has failed, and
/// latency is no longer falling. It may settle at a new level, for example under another leader.
struct PhaseTracker: Sendable {
  private static let healthySeconds: Int64 = 5
  /// The number of recent seconds whose totals are kept. An operation that takes longer is ignored
  /// when checking for recovery.
  private static let historyLength: Int64 = 64

  /// The operations of one load that were due in one second, or before the first fault.
  private struct OperationTotals: Sendable {
    var inFlight: Int = 0
    var succeeded: Int64 = 0
    var failed: Int64 = 0
    /// The sum of the successful operations' latencies in nanoseconds.
    var latency: Int64 = 0

    mutating func add(_ other: OperationTotals) {
      succeeded += other.succeeded
      failed += other.failed
      latency += other.latency
    }

    /// Returns whether the share of failures is at most twice that of `baseline`.
    func hasFailureRateWithinTwice(of baseline: OperationTotals) -> Bool {
      let own = Int128(failed) * Int128(baseline.succeeded + baseline.failed)
      let usual = Int128(baseline.failed) * Int128(succeeded + failed)
      return failed == 0 || baseline.failed > 0 && own <= 2 * usual
    }

    /// Returns whether the mean latency is at most twice that of `later`, plus 5 ms. A higher one
    /// means that a backlog was still draining.
    func hasLatencyWithinTwice(of later: OperationTotals) -> Bool {
      guard succeeded > 0, later.succeeded > 0 else { return true }
      return latency / succeeded <= 2 * (later.latency / later.succeeded) + 5_000_000
    }
  }

  private(set) var current: RunPhase = .normal
  /// The periods of the fault phase so far.
  private(set) var disturbances: [ExpectRule.Window] = []
  private var lastDisruption: SimTime?
  private var activeDisruptions: Int = 0
  /// The first second that can count as healthy; nil while a disruption is in force.
  private var firstCandidate: Int64?
  /// The latest second that has a row in `history`.
  private var latestSecond: Int64 = -1
  private var baseline: IndexedTable<LoadIndex, OperationTotals>
  /// The totals of recent seconds, in a ring.
  private var history: [IndexedTable<LoadIndex, OperationTotals>] = []

  init(loads: Int) { baseline = IndexedTable(repeating: OperationTotals(), count: loads) }

  mutating func beginDisruption(at now: SimTime, isTemporary: Bool) {
    if current != .fault { disturbances.append(.init(from: now.nanoseconds, to: now.nanoseconds)) }
    (current, lastDisruption, firstCandidate) = (.fault, now, nil)
    activeDisruptions += 1
    if !isTemporary { endDisruption(at: now) }
  }

  mutating func endDisruption(at now: SimTime) {
    activeDisruptions -= 1
    guard activeDisruptions == 0 else { return }
    latestSecond = now.nanoseconds / 1_000_000_000 + 1
    firstCandidate = latestSecond
    let empty = IndexedTable<LoadIndex, OperationTotals>(
      repeating: OperationTotals(), count: baseline.count)
    history = Array(repeating: empty, count: Int(Self.historyLength))
  }

  /// Records that an operation is due, and returns the current phase of the run.
  mutating func recordOffer(of load: LoadIndex, at now: SimTime) -> RunPhase {
    guard current == .fault, let firstCandidate else { return current }
    let second = now.nanoseconds / 1_000_000_000
    if second > latestSecond { detectRecoveryOrAdvanceHistory(to: second, from: firstCandidate) }
    if let row = historyRow(of: now) { history[row][load].inFlight += 1 }
    return current
  }

  /// Returns the phase of an operation that has lasted until now: the fault phase if a disruption
  /// began after it was `due`, and otherwise the phase in which it was offered.
  func phase(due: SimTime, offeredIn offered: RunPhase) -> RunPhase {
    due < lastDisruption ?? due ? .fault : offered
  }

  /// Records the end of an operation, and returns its phase.
  mutating func recordEnd(
    of load: LoadIndex, due: SimTime, offeredIn offered: RunPhase, latency: SimDuration,
    succeeded: Bool
  ) -> RunPhase {
    let phase = phase(due: due, offeredIn: offered)
    let outcome =
      succeeded
      ? OperationTotals(succeeded: 1, latency: latency.nanoseconds) : OperationTotals(failed: 1)
    if phase == .normal { baseline[load].add(outcome) }
    if offered == .fault, let row = historyRow(of: due) {
      history[row][load].inFlight -= 1
      history[row][load].add(outcome)
    }
    return phase
  }

  /// Forgets an operation in flight whose client was lost.
  mutating func withdraw(of load: LoadIndex, due: SimTime, offeredIn offered: RunPhase) {
    if offered == .fault, let row = historyRow(of: due) { history[row][load].inFlight -= 1 }
  }

  /// Extends the fault phase to `end` if it has not ended.
  mutating func finish(at end: SimTime) {
    if current == .fault { disturbances[disturbances.count - 1].to = end.nanoseconds }
  }

  /// Returns the row in `history` of the second of `time`; nil if it cannot count as healthy.
  private func historyRow(of time: SimTime) -> Int? {
    let second = time.nanoseconds / 1_000_000_000
    guard current == .fault, let firstCandidate, second >= firstCandidate,
      second > latestSecond - Self.historyLength
    else { return nil }
    return Int(second % Self.historyLength)
  }

  /// Ends the fault phase if five seconds in a row before `second` were healthy. Otherwise clears
  /// the slots of the ring buffer `history` for the new seconds up to `second`.
  private mutating func detectRecoveryOrAdvanceHistory(to second: Int64, from firstCandidate: Int64)
  {
    let oldest = second - Self.historyLength + 1
    let starts = stride(
      from: max(firstCandidate, oldest), through: second - Self.healthySeconds, by: 1)
    if let start = starts.first(where: { areHealthy($0..<$0 + Self.healthySeconds) }) {
      (current, history) = (.after, [])
      disturbances[disturbances.count - 1].to = start * 1_000_000_000
      return
    }
    for reused in max(latestSecond + 1, oldest)...second {
      history[Int(reused % Self.historyLength)] = .init(
        repeating: OperationTotals(), count: baseline.count)
    }
    latestSecond = second
  }

  /// Returns whether something succeeded in `seconds`, and every load was healthy in them.
  private func areHealthy(_ seconds: Range<Int64>) -> Bool {
    let middle = (seconds.lowerBound + seconds.upperBound) / 2
    var halves = Array(
      repeating: (early: OperationTotals(), late: OperationTotals()), count: baseline.count)
    for second in seconds {
      for (load, totals) in history[Int(second % Self.historyLength)].enumerated() {
        if totals.inFlight > 0 { return false }
        if second < middle { halves[load].early.add(totals) } else { halves[load].late.add(totals) }
      }
    }
    return halves.contains { $0.early.succeeded + $0.late.succeeded > 0 }
      && zip(halves, baseline).allSatisfy { half, baseline in
        half.early.hasLatencyWithinTwice(of: half.late)
          && half.early.hasFailureRateWithinTwice(of: baseline)
          && half.late.hasFailureRateWithinTwice(of: baseline)
      }
  }
}
