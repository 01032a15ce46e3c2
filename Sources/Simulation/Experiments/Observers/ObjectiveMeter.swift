import FedsimSimKernel

/// Measures the time for which the share of one load's calls that succeeded was below an objective.
///
/// Calls are judged in consecutive groups of whole seconds, by the time at which they began. A
/// period runs from the first failure in a group that misses the objective to the last failure
/// before a group that meets it, so its ends do not depend on the size of the groups.
struct ObjectiveMeter: Sendable {
  private struct Tally: Sendable {
    var calls: Int64 = 0
    var failed: Int64 = 0
    var firstFailure: SimTime = .distantFuture
    var lastFailure: SimTime = .zero
    /// The calls of the seconds before the first failure, and of those after the last.
    var before: Int64 = 0
    var after: Int64 = 0

    /// The calls from the second of the first failure to that of the last.
    var spanned: Int64 { calls - before - after }

    /// Adds the calls of a later time.
    mutating func append(_ other: Tally) {
      let (first, last) = (failed == 0 ? calls + other.before : before, after)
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
    /// The calls of that time, and how many of them failed.
    var calls: Int64 = 0
    var failed: Int64 = 0
    /// The length of the last period if it has not ended, and otherwise zero.
    var unrecovered: SimDuration = .zero
  }

  private static let leastCalls: Int64 = 200
  /// A period counts as ended once this many calls would have failed at its rate, and none has.
  /// The chance of that during the period is below 1%.
  private static let missedFailures: Int64 = 5

  /// The share of calls that should succeed, in parts per million.
  private let objective: Int64
  /// The seconds in which calls that have not ended may have begun, and the number of the first.
  private var seconds: [Tally] = []
  private var firstSecond: Int = 0
  private var group: Tally = Tally()
  /// The groups that have missed the objective since the last that met it.
  private var period: Tally = Tally()
  private var result: Result = Result()

  init(objective: Int64) { self.objective = objective }

  mutating func record(began: SimTime, succeeded: Bool) {
    let index = Int(began.nanoseconds / 1_000_000_000) - firstSecond
    precondition(index >= 0, "a call ended after its second had been judged")
    while seconds.count <= index { seconds.append(Tally()) }
    seconds[index].add(
      succeeded
        ? Tally(calls: 1) : Tally(calls: 1, failed: 1, firstFailure: began, lastFailure: began))
  }

  /// Judges the calls that began before `time`, all of which must have been recorded.
  mutating func close(before time: SimTime) {
    let count = max(0, Int(time.nanoseconds / 1_000_000_000) - firstSecond)
    for second in seconds.prefix(count) {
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

  private mutating func endPeriod() {
    defer { period = Tally() }
    guard period.failed > 0 else { return }
    result.downtime += period.lastFailure - period.firstFailure
    (result.calls, result.failed) = (result.calls + period.spanned, result.failed + period.failed)
  }

  /// Judges the remaining calls. If the failures have stopped, the last group is judged as a longer
  /// run would judge it.
  mutating func finish() -> Result {
    close(before: .zero + .seconds(Int64(firstSecond + seconds.count)))
    var last = period
    last.append(group)
    if period.failed > 0 || misses(failed: group.failed, of: group.calls),
      last.after * last.failed < Self.missedFailures * last.spanned
    {
      (period, result.unrecovered) = (last, last.lastFailure - last.firstFailure)
    } else {
      judgeGroup()
    }
    endPeriod()
    return result
  }
}
