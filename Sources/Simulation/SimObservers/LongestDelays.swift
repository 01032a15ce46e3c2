import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// The longest delay of the changes to each region over time, in the steps of `StepSeries`.
struct LongestDelays: Sendable {
  private let steps: (length: SimDuration, count: Int)
  /// The delays by receiving region, and then by the step in which the change was made. A region's
  /// array is empty until its first change.
  private var delays: [[Int64?]]

  init(_ plan: Plan) {
    steps = StepSeries.steps(until: .zero + plan.duration)
    delays = plan.regions.map { _ in [] }
  }

  mutating func record(_ delay: SimDuration, to region: Int, madeAt time: SimTime) {
    if delays[region].isEmpty { delays[region] = Array(repeating: nil, count: steps.count) }
    let step = min(Int(max(0, time.nanoseconds) / steps.length.nanoseconds), steps.count - 1)
    delays[region][step] = max(delays[region][step] ?? 0, delay.nanoseconds)
  }

  /// Returns a series of `metric` for each region that received a change.
  func series(of metric: Metric, _ plan: Plan) -> [SeriesRecord] {
    zip(plan.regions, delays).filter { !$1.isEmpty }.map { region, values in
      SeriesRecord(
        metric: metric, labels: Labels([.init(.to, region.name)]), statistic: .max,
        step: steps.length.nanoseconds, values: values)
    }
  }
}
