import FedsimResults
import FedsimSimKernel

/// Counts and levels against time, in the same steps as `StepSeries`.
struct RunSeries: Sendable {
  private struct Series: Sendable {
    let metric: Metric
    let labels: Labels
    /// Whether the values are changes of a level, and not counts of events.
    let isLevel: Bool
    var values: [Int64]
  }

  private let end: SimTime
  private var series: [Series] = []

  init(until end: SimTime) { self.end = end }

  /// Adds `amount` to the count of the step that contains `time`. With `isLevel`, it also counts in
  /// all later steps.
  mutating func add(
    _ amount: Int64, to metric: Metric, _ labels: Labels, at time: SimTime, isLevel: Bool = false
  ) {
    guard time < end else { return }
    let steps = StepSeries.steps(until: end)
    let known = series.firstIndex { $0.metric == metric && $0.labels == labels }
    if known == nil {
      let zeros = [Int64](repeating: 0, count: steps.count)
      series.append(Series(metric: metric, labels: labels, isLevel: isLevel, values: zeros))
    }
    series[known ?? series.count - 1].values[Int(time.nanoseconds / steps.length.nanoseconds)] +=
      amount
  }

  var records: [SeriesRecord] {
    series.map { series in
      var level: Int64 = 0
      let values = series.values.map { value -> Int64? in
        level += value
        return series.isLevel ? level : value
      }
      return SeriesRecord(
        metric: series.metric, labels: series.labels, statistic: .value,
        step: StepSeries.steps(until: end).length.nanoseconds, values: values)
    }
  }
}
