/// The periods that a metric of downtime has counted for some clients.
package struct Downtime: Sendable {
  /// The metric, such as `Metric.apiDowntime`, with the labels of its record.
  package var metric: Metric
  package var labels: Labels
  /// The periods in ascending order.
  package var periods: [ExpectRule.Window]

  package init(metric: Metric, labels: Labels, periods: [ExpectRule.Window]) {
    (self.metric, self.labels, self.periods) = (metric, labels, periods)
  }
}

extension Outcome {
  /// The metric by which reports judge the downtime of etcd's clients.
  package var requestDowntime: Metric { hasData(.kindDowntime) ? .kindDowntime : .unserved }
}

extension SeedResult {
  /// The same as `Outcome.requestDowntime`. Results before 0.8 tell only reads from writes.
  package var requestDowntime: Metric {
    records(of: .kindDowntime).isEmpty ? .unserved : .kindDowntime
  }

  /// Returns, in ascending order, the periods in which any clients that match `filter` are down. If
  /// `filter` names no region, that must be so in all regions at once.
  package func downPeriods(of metric: Metric, _ filter: Labels) -> [ExpectRule.Window] {
    let own = downtimes.filter { $0.metric == metric && $0.labels.matches(filter) }
    let regions =
      filter[.region] == nil ? Set(records(of: metric).compactMap { $0.labels[.region] }).count : 1
    let changes = own.flatMap { downtime in
      downtime.periods.flatMap {
        [($0.from, 1, downtime.labels[.region]), ($0.to, -1, downtime.labels[.region])]
      }
    }
    // The number of open periods of each region. Never iterated.
    var open: [String?: Int] = [:]
    var (periods, since): ([ExpectRule.Window], Int64?) = ([], nil)
    for (time, change, region) in changes.sorted(by: { ($0.0, $1.1) < ($1.0, $0.1) }) {
      let count = (open[region] ?? 0) + change
      open[region] = count > 0 ? count : nil
      if open.count >= regions {
        since = since ?? time
      } else if let start = since {
        periods.append(.init(from: start, to: time))
        since = nil
      }
    }
    return periods
  }
}
