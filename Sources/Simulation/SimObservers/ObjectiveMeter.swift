import FedsimResults
import FedsimSimKernel

/// Measures the time for which the share of one load's calls that succeeded was below an objective.
///
/// Calls are judged in consecutive groups of whole seconds, by the time at which they began. A
/// period runs from the first failure in a group that misses the objective to the last failure
/// before a group that meets it, so its ends do not depend on the size of the groups.
///
/// Two corrections keep its length from depending on the rate of calls. A recovery that is shorter
/// than a group does not count. The first and the last failure are on average one gap between
/// failures away from the real ends, so a period that has ended gets two such gaps more.
///
/// `WaitSpans` divides that time among its causes.
struct ObjectiveMeter<Cause: WaitCause>: Sendable {
  private struct Tally: Sendable {
    var calls: Int64 = 0
    var failed: Int64 = 0
    var firstFailure: SimTime = .distantFuture
    var lastFailure: SimTime = .zero
    /// The calls of the seconds before the first failure, and of those after the last.
    var before: Int64 = 0
    var after: Int64 = 0
    /// The calls of the recovery that the first failure ends; nil if it ends none.
    var endedRecovery: Int64?
    /// The length and the calls of the recoveries between the first failure and the last.
    var recoveredFor: SimDuration = .zero
    var recoveredCalls: Int64 = 0
    /// The successes that share a second with a failure but are outside the outage: before its
    /// first failure, after its last, and at the ends of its recoveries.
    var justBefore: Int64 = 0
    var justAfter: Int64 = 0
    var besideRecoveries: Int64 = 0
    /// The longest other time between two failures in different seconds.
    var longestPause: SimDuration = .zero
    /// The causes of a second that is still open, and the waits of those that are closed.
    var causes: [Cause] = []
    var waits: WaitSpans<Cause> = WaitSpans()
    /// The times at which the successful calls of an open second began.
    var successes: [SimTime] = []

    /// The calls from the second of the first failure to that of the last, without recoveries.
    var spanned: Int64 { calls - before - after - recoveredCalls }
    /// The calls from the first failure to the last, without recoveries.
    var callsInOutage: Int64 { spanned - justBefore - justAfter - besideRecoveries }
    /// The time from the first failure to the last, without recoveries.
    var length: SimDuration { lastFailure - firstFailure - recoveredFor }

    /// Adds the calls of a later time.
    mutating func append(_ other: Tally) {
      let (first, last) = (failed == 0 ? calls + other.before : before, after)
      if failed == 0 {
        (endedRecovery, justBefore) = (other.endedRecovery, other.justBefore)
      } else if let calls = other.endedRecovery {
        recoveredFor += other.firstFailure - lastFailure
        recoveredCalls += calls
        besideRecoveries += justAfter + other.justBefore
      } else if other.failed > 0 {
        longestPause = max(longestPause, other.firstFailure - lastFailure)
      }
      waits.append(other.waits)
      recoveredFor += other.recoveredFor
      recoveredCalls += other.recoveredCalls
      besideRecoveries += other.besideRecoveries
      if other.failed > 0 { justAfter = other.justAfter }
      longestPause = max(longestPause, other.longestPause)
      add(other)
      guard failed > 0 else { return }
      (before, after) = (first, other.failed > 0 ? other.after : last + other.calls)
    }

    mutating func add(_ other: Tally) {
      (calls, failed) = (calls + other.calls, failed + other.failed)
      firstFailure = min(firstFailure, other.firstFailure)
      lastFailure = max(lastFailure, other.lastFailure)
    }
  }

  struct Result: Sendable {
    /// The total time below the objective.
    var downtime: SimDuration = .zero
    /// The time from the first failure to the last of each period.
    var periods: [ExpectRule.Window] = []
    /// The calls of that time, and how many of them failed.
    var calls: Int64 = 0
    var failed: Int64 = 0
    /// The length of the last period if it has not ended, and otherwise zero.
    var unrecovered: SimDuration = .zero
    /// The time by which `downtime` could differ if there were many more calls.
    var uncertainty: SimDuration = .zero
    /// The parts of `downtime`.
    var causes: TimeByCause<Cause> = TimeByCause()
    /// The share of each part in which calls would have failed without its cause too.
    var overlaps: TimeByCause<Cause> = TimeByCause()
    /// The time within `downtime` in which each kind of wait was present.
    var presence: TimeByCause<Cause.Kind> = TimeByCause()
    /// The causes in the last seconds of a period that has not ended.
    var remainingCauses: [Cause] = []
  }

  private static var leastCalls: Int64 { 200 }
  /// A period counts as ended once this many calls would have failed at its rate, and none has.
  /// The chance of that during the period is below 1%.
  private static var missedFailures: Int64 { 5 }
  /// The calls in an outage that is just noticed: one that fails a tenth of them, and so the three
  /// that take a group below 99%.
  private static var shortestOutage: Int64 { 30 }
  /// The number of seconds with failures from which the cause at the end of a run is taken.
  private static var recentSeconds: Int { 7 }

  /// The share of calls that should succeed, in parts per million.
  private let objective: Int64
  /// The seconds in which calls that have not ended may have begun, and the number of the first.
  private var seconds: [Tally] = []
  private var firstSecond: Int = 0
  /// The causes of the latest seconds with failures.
  private var recentCauses: [[Cause]] = []
  /// The failures of the closed seconds, by which `WaitSpans` tells that a wait has ended.
  private var failureCount: Int64 = 0
  private var recoveries: RecoveryDetector = RecoveryDetector()
  private var group: Tally = Tally()
  /// The groups that have missed the objective since the last that met it.
  private var period: Tally = Tally()
  private var result: Result = Result()
  /// The number of all calls, and the starts of the first and the last.
  private var calls: Int64 = 0
  private var firstCall: SimTime = .distantFuture
  private var lastCall: SimTime = .zero

  init(objective: Int64) { self.objective = objective }

  /// Records a call, which has succeeded if `failure` is nil.
  mutating func record(began: SimTime, failure: Cause?) {
    let index = openSecond(at: began)
    calls += 1
    firstCall = min(firstCall, began)
    lastCall = max(lastCall, began)
    guard let failure else {
      seconds[index].calls += 1
      seconds[index].successes.append(began)
      return
    }
    seconds[index].add(Tally(calls: 1, failed: 1, firstFailure: began, lastFailure: began))
    recordWait(for: failure, at: began)
  }

  /// Records that a call which began at `time` has met `cause`, or would have met it later.
  mutating func recordWait(for cause: Cause, at time: SimTime) {
    let index = openSecond(at: time)
    if !seconds[index].causes.contains(cause) { seconds[index].causes.append(cause) }
  }

  /// Returns the index in `seconds` of the second that contains `time`.
  private mutating func openSecond(at time: SimTime) -> Int {
    let index = Int(time.nanoseconds / 1_000_000_000) - firstSecond
    precondition(index >= 0, "a call ended after its second had been judged")
    while seconds.count <= index { seconds.append(Tally()) }
    return index
  }

  /// Judges the calls that began before `time`, all of which must have been recorded.
  mutating func close(before time: SimTime) {
    let count = max(0, Int(time.nanoseconds / 1_000_000_000) - firstSecond)
    for var second in seconds.prefix(count) {
      second.endedRecovery = recoveries.record(calls: second.calls, failed: second.failed)
      if second.failed > 0 {
        second.justBefore = Int64(second.successes.count { $0 < second.firstFailure })
        second.justAfter = Int64(second.successes.count { $0 > second.lastFailure })
        if second.endedRecovery != nil { failureCount += WaitSpans<Cause>.longestAbsence }
        for cause in second.causes.sorted() {
          second.waits.add(
            .init(
              cause: cause, from: second.firstFailure, to: second.lastFailure + .milliseconds(1),
              failuresBefore: failureCount, failuresUntil: failureCount + second.failed))
        }
        failureCount += second.failed
        recentCauses = recentCauses.suffix(Self.recentSeconds - 1) + [second.causes.sorted()]
      }
      group.append(second)
      if group.calls >= Self.leastCalls { judgeGroup() }
    }
    seconds.removeFirst(min(count, seconds.count))
    firstSecond += count
  }

  private func misses(failed: Int64, of calls: Int64) -> Bool {
    failed * 1_000_000 > calls * (1_000_000 - objective)
  }

  private mutating func judgeGroup() {
    if misses(failed: group.failed, of: max(group.calls, Self.leastCalls)) {
      period.append(group)
    } else {
      endPeriod()
    }
    group = Tally()
  }

  private mutating func endPeriod(hasRecovered: Bool = true) {
    defer { period = Tally() }
    guard period.failed > 0 else { return }
    let meanGap = period.length / max(1, period.failed - 1)
    result.downtime += period.length + (hasRecovered ? meanGap * 2 : .zero)
    if period.length > .zero {
      result.periods.append(
        .init(from: period.firstFailure.nanoseconds, to: period.lastFailure.nanoseconds))
    }
    period.waits.settle()
    result.causes.add(period.waits.parts)
    result.overlaps.add(period.waits.overlaps)
    result.presence.add(period.waits.presence)
    // The ends are known to about one gap, and the longest pause may hide a recovery.
    result.uncertainty += period.longestPause + meanGap
    result.calls += period.callsInOutage
    result.failed += period.failed
  }

  /// Judges the remaining calls. If the failures have stopped, the last group is judged as a longer
  /// run would judge it. The outage of a load that `hasStopped` has ended with it.
  mutating func finish(hasStopped: Bool = false) -> Result {
    close(before: .zero + .seconds(Int64(firstSecond + seconds.count)))
    var last = period
    last.append(group)
    if !hasStopped, period.failed > 0 || misses(failed: group.failed, of: group.calls),
      last.after * last.failed < Self.missedFailures * last.spanned
    {
      (period, result.unrecovered) = (last, last.length)
      endPeriod(hasRecovered: false)
      var votes = TimeByCause<Cause>()
      for cause in recentCauses.reversed().joined() { votes.add(.seconds(1), to: cause) }
      result.remainingCauses = votes.parts.filter { cause, count in
        result.unrecovered > .zero
          && (cause == votes.largest || count * 2 > .seconds(Int64(recentCauses.count)))
      }.map(\.cause)
    } else {
      judgeGroup()
      endPeriod()
    }
    guard calls > 1 else { return result }
    let span = lastCall - firstCall
    result.downtime = min(result.downtime, span)
    let (parts, overlaps) = (result.causes, result.overlaps)
    (result.causes, result.overlaps) = (parts.scaled(to: result.downtime), TimeByCause())
    for (cause, time) in overlaps.parts where time > .zero {
      let scaled =
        Int128(result.causes[cause].nanoseconds) * Int128(time.nanoseconds)
        / Int128(parts[cause].nanoseconds)
      result.overlaps.add(SimDuration(nanoseconds: Int64(scaled)), to: cause)
    }
    let measured = parts.parts.reduce(0) { $0 + $1.time.nanoseconds }
    let presence = result.presence
    result.presence = TimeByCause()
    for (kind, time) in presence.parts where measured > 0 {
      let scaled = Int128(time.nanoseconds) * Int128(result.downtime.nanoseconds) / Int128(measured)
      result.presence.add(min(result.downtime, SimDuration(nanoseconds: Int64(scaled))), to: kind)
    }
    if result.downtime == .zero {
      result.uncertainty = min(span, span / (calls - 1) * Self.shortestOutage)
    }
    return result
  }
}
