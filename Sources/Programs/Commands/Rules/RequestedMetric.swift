import FedsimReporting
import FedsimResults

/// An item of `--metric`: a metric, and the statistic to show if one was given.
struct RequestedMetric: Sendable {
  let metric: Metric
  fileprivate let statistic: Statistic?
  /// The item as it was typed.
  fileprivate let text: String

  /// Reads "write", "sync max" or "write.p99".
  static func read(_ text: String) throws(BadValue) -> RequestedMetric {
    if let metric = Metric.named(text) {
      return RequestedMetric(metric: metric, statistic: nil, text: text)
    }
    let reference = try MetricReference.read(text)
    return RequestedMetric(metric: reference.metric, statistic: reference.statistic, text: text)
  }

  fileprivate func metric(in outcomes: [Outcome]) -> Metric {
    metric.meant(by: text, hasRecoveryStep: outcomes.contains(where: \.hasRecoveryStep))
  }
}

extension [RequestedMetric] {
  /// Makes a report on `outcomes` show these metrics.
  func apply(to options: inout ReportOptions, for outcomes: [Outcome]) {
    var metrics: [Metric] = []
    for item in self {
      let metric = item.metric(in: outcomes)
      if !metrics.contains(metric) { metrics.append(metric) }
      guard let statistic = item.statistic, metric.entry.kind == .distribution else { continue }
      options.statistics[metric, default: []].append(statistic)
    }
    options.metrics = metrics
  }

  /// Warns of each metric that a report leaves out, because none of `outcomes` has data for it.
  func warnIfUnmeasured(in outcomes: [Outcome], _ context: CommandContext) {
    for item in self where !outcomes.contains(where: { $0.hasData(item.metric(in: outcomes)) }) {
      context.warn("--metric '\(item.text)' is left out, because no run has data for it")
    }
  }
}
