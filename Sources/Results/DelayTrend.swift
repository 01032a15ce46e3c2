/// How the delay of the changes to a region developed, from the start of the last fault until the
/// oldest change that is still pending was made.
enum DelayTrend {
  /// Changes have arrived throughout that time after waiting about as long as the pending one.
  case steady
  /// Every late change has waited clearly longer than every early one.
  case growing
  /// The time is too short to tell, or neither holds.
  case unknown

  /// The number of steps with a change that a third of the time needs to show growth.
  private static let leastSteps: Int = 3

  /// Finds the trend before the `pending` changes of `run`, of which the oldest has this `age`.
  init(before pending: MetricRecord, age: Int64, in run: SeedResult) {
    let delays = Self.longestDelays(before: pending, age: age, in: run)
    let thirds: [[Int64]] = (0..<3).map { third in
      delays[delays.count * third / 3..<delays.count * (third + 1) / 3].compactMap(\.self)
    }
    let peaks = thirds.map { $0.max() ?? 0 }
    func clearlyExceeds(_ high: Int64, _ low: Int64) -> Bool { high / 5 > low / 4 }
    guard peaks.contains(where: { clearlyExceeds(age, $0) }) else {
      self = .steady
      return
    }
    let hasEnoughSteps = thirds.allSatisfy { $0.count >= Self.leastSteps }
    let hasRisen = peaks == peaks.sorted() && clearlyExceeds(thirds[2].min() ?? 0, peaks[0])
    let hasFallenSince = clearlyExceeds(peaks[2], age)
    self = hasEnoughSteps && hasRisen && !hasFallenSince ? .growing : .unknown
  }

  /// Returns the longest delay of the changes that were made in each step of that time. It is empty
  /// if the run has no such series, or if the time is shorter than twice the `age`.
  private static func longestDelays(before pending: MetricRecord, age: Int64, in run: SeedResult)
    -> [Int64?]
  {
    let metric = pending.metric == .watchCommitDelay ? .watchDelay : pending.metric
    let series = run.series.first { $0.metric == metric && $0.labels[.to] == pending.labels[.to] }
    let lastFault = run.timeline.last { $0.kind == .faultStarted }?.time ?? 0
    let (start, end) = (max(0, lastFault), run.endTime &- age)
    guard let series, series.step > 0, start < end, (end - start) / 2 >= age else { return [] }
    let steps = series.values.prefix(Int(end / series.step)).dropFirst(Int(start / series.step))
    // The first step can have changes from before the fault, and the warm-up has none.
    return Array(steps.dropFirst().drop { $0 == nil })
  }
}
