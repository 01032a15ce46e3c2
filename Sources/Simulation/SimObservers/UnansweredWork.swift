import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// The requests or changes of one origin that have no latency, because they failed, were lost or
/// had not ended with the run. A strict limit counts them against that latency.
struct UnansweredWork: Sendable {
  private struct Series: Equatable {
    let latency: Metric
    let window: ExpectRule.Window?
  }

  private var failures: [(series: Series, count: Int64)] = []
  private var inFlight: [(series: Series, age: SimDuration)] = []

  /// Whether some of the unfinished work is too old to be ordinarily in flight.
  var hasStalledWork: Bool { inFlight.contains { $0.age.nanoseconds > SeedResult.leastStall } }

  mutating func recordFailure(of latency: Metric, due: SimTime, in windows: Windows) {
    for index in windows.all.indices where windows.contain(due, index) {
      let series = Series(latency: latency, window: windows.all[index])
      if let known = failures.firstIndex(where: { $0.series == series }) {
        failures[known].count += 1
      } else {
        failures.append((series, 1))
      }
    }
  }

  mutating func recordInFlight(
    of latency: Metric, due: SimTime, at end: SimTime, in windows: Windows
  ) {
    for index in windows.all.indices where windows.contain(due, index) {
      inFlight.append((Series(latency: latency, window: windows.all[index]), end - due))
    }
  }

  /// Adds the metrics, under the `labels` that the latencies of this origin have.
  func addMetrics(_ labels: Labels, to records: inout RunRecords) {
    for (series, count) in failures {
      let own = labels.with(kind: series.latency.rawValue)
      records.count(.unanswered, own, count, window: series.window)
    }
    for (series, age) in inFlight {
      let own = labels.with(kind: series.latency.rawValue)
      records.sample(.inFlight, own, age.nanoseconds, window: series.window)
    }
  }
}

extension RunRecords {
  /// Adds `amount` to `Metric.failedOfKind` in the whole run and in `part`.
  mutating func countFailures(_ amount: Int64, _ labels: Labels, in part: RunPart) {
    count(.failedOfKind, labels, amount)
    count(.failedOfKind, labels, amount, in: part)
  }
}
