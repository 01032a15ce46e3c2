import FedsimResults
import FedsimSimKernel
import FedsimStatistics

/// Latency and throughput against time, in at most 120 steps of whole seconds.
struct StepSeries: Sendable {
  let step: SimDuration
  /// By region, then by the index of the latency metric, then by the step in which the request was
  /// due. The innermost array is empty until its first sample.
  private var latencies: [[[Histogram]]]
  /// By region, then by the step in which the request was due.
  private var failed: [[Int64]]
  private let regions: [String]
  /// The highest staleness in each step, by owning region * regions + reading region.
  private var staleness: [[Int64?]]
  /// By region * `stepCount` + the step in which the request was answered.
  private var succeeded: [Int64]
  private let stepCount: Int

  /// The most client regions that get series of their own. Beyond it, only the total is kept.
  private static let mostRegions: Int = 8
  private let splitsRegions: Bool

  /// The metric under which the share of successful requests is recorded.
  private let ratio: Metric

  /// Returns the length and the number of the steps of a run that ends at `end`.
  static func steps(until end: SimTime) -> (length: SimDuration, count: Int) {
    let length = SimDuration.seconds((max(1, end.nanoseconds / 1_000_000_000) + 119) / 120)
    return (length, Int((end.nanoseconds + length.nanoseconds - 1) / length.nanoseconds))
  }

  init(until end: SimTime, regions: [String], clientRegions: Int, ratio: Metric = .okRatio) {
    splitsRegions = (2...Self.mostRegions).contains(clientRegions)
    let (step, count) = Self.steps(until: end)
    (self.regions, self.ratio, self.step) = (regions, ratio, step)
    let groups = splitsRegions ? regions.count : 1
    stepCount = max(1, count)
    let zeros: [Int64] = Array(repeating: 0, count: stepCount)
    succeeded = Array(repeating: 0, count: groups * stepCount)
    latencies = Array(repeating: ClientMetrics.latencyMetrics.map { _ in [] }, count: groups)
    failed = Array(repeating: zeros, count: groups)
    staleness = Array(repeating: zeros.map { _ in nil }, count: regions.count * regions.count)
  }

  /// Records a successful request. `metric` is an index into `ClientMetrics.latencyMetrics`.
  mutating func record(
    latency: Int64, metric: Int, due: SimTime, in region: Int, at now: SimTime
  ) {
    let group = splitsRegions ? region : 0
    if latencies[group][metric].isEmpty {
      latencies[group][metric] = failed[0].map { _ in Histogram(bucketsPerDoubling: 64) }
    }
    latencies[group][metric][index(due)].record(latency)
    succeeded[group * stepCount + index(now)] += 1
  }

  mutating func recordFailure(due: SimTime, in region: Int) {
    failed[splitsRegions ? region : 0][index(due)] += 1
  }

  private func index(_ time: SimTime) -> Int {
    min(Int(time.nanoseconds / step.nanoseconds), stepCount - 1)
  }

  /// A read of an object of region `from` in region `to`, and how stale it was.
  mutating func record(staleness age: SimDuration, from: Int, to: Int, at now: SimTime) {
    let (i, pair) = (index(now), from * regions.count + to)
    staleness[pair][i] = max(staleness[pair][i] ?? 0, age.nanoseconds)
  }

  /// The series that have data.
  var records: [SeriesRecord] {
    let byRegion = (splitsRegions ? regions.indices : 0..<0).flatMap { region -> [SeriesRecord] in
      let labels = Labels([.init(.region, regions[region])])
      let own = records(of: [region], labels)
      return own.isEmpty ? [] : own + [throughput(of: [region], labels)]
    }
    let all = Array(failed.indices)
    return records(of: all, .none) + [throughput(of: all, .none)] + stalenessRecords + byRegion
  }

  /// Returns the successful requests of `groups` together, in thousandths per second.
  private func throughput(of groups: [Int], _ labels: Labels) -> SeriesRecord {
    let counts = (0..<stepCount).map { index in
      groups.reduce(0) { $0 + succeeded[$1 * stepCount + index] }
    }
    return series(.okRate, .value, labels, counts.map { $0 * 1_000_000_000_000 / step.nanoseconds })
  }

  /// Returns the latencies of `groups` together, and their success ratio if any request failed.
  private func records(of groups: [Int], _ labels: Labels) -> [SeriesRecord] {
    var result: [SeriesRecord] = []
    var answered = failed[0].map { _ in Int64(0) }
    for (index, metric) in ClientMetrics.latencyMetrics.enumerated() {
      let parts = groups.map { latencies[$0][index] }.filter { !$0.isEmpty }
      guard var merged = parts.first else { continue }
      for i in merged.indices {
        for part in parts.dropFirst() { merged[i].merge(part[i]) }
        answered[i] += merged[i].count
      }
      result += [Statistic.p50, .p99].map { statistic in
        series(metric, statistic, labels, merged.map { $0.value(of: statistic) })
      }
    }
    let failures = answered.indices.map { i in groups.reduce(0) { $0 + failed[$1][i] } }
    let ratios = zip(answered, failures).map { $0 + $1 == 0 ? nil : $0 * 1_000_000 / ($0 + $1) }
    return result + (failures.contains { $0 > 0 } ? [series(ratio, .value, labels, ratios)] : [])
  }

  private var stalenessRecords: [SeriesRecord] {
    staleness.indices.compactMap { pair in
      guard staleness[pair].contains(where: { $0 != nil }) else { return nil }
      return SeriesRecord(
        metric: .staleness,
        labels: Labels([
          .init(.from, regions[pair / regions.count]), .init(.to, regions[pair % regions.count]),
        ]), statistic: .max, step: step.nanoseconds, values: staleness[pair])
    }
  }

  private func series(
    _ metric: Metric, _ statistic: Statistic, _ labels: Labels, _ values: [Int64?]
  ) -> SeriesRecord {
    SeriesRecord(
      metric: metric, labels: labels, statistic: statistic, step: step.nanoseconds,
      values: values)
  }
}
