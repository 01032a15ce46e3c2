import FedsimDocuments
import FedsimResults
import FedsimScorecards

// A run records a request or a change at the time at which it was due. Charts must also show what
// happened while it waited.
extension SeriesRecord {
  /// Returns this share of successes, lowered in each step to the share that is not in `periods`.
  func withoutSuccess(during periods: [ExpectRule.Window]) -> SeriesRecord {
    var series = self
    // The requests after the last value are still waiting, so they show no recovery.
    let last = values.lastIndex { $0 != nil } ?? values.count
    for (index, down) in shares(in: periods).enumerated() where down > 0 {
      series.values[index] = min(values[min(index, last)] ?? 1_000_000, 1_000_000 - down)
    }
    return series
  }

  /// Returns this latency without the steps that lie mostly in `periods`.
  fileprivate func withoutValues(during periods: [ExpectRule.Window]) -> SeriesRecord {
    var series = self
    series.values = zip(values, shares(in: periods)).map { $1 < 500_000 ? $0 : nil }
    return series
  }

  /// Returns the share of each step that lies in `periods`, in parts per million.
  private func shares(in periods: [ExpectRule.Window]) -> [Int64] {
    let step = Int128(step)
    return values.indices.map { index in
      let (from, to) = (Int128(index) * step, Int128(index + 1) * step)
      let time = periods.reduce(0) {
        $0 + max(0, min(to, Int128($1.to)) - max(from, Int128($1.from)))
      }
      return Int64(min(time, step) * 1_000_000 / step)
    }
  }

  /// This longest lag of the changes that were made in each step, as the age of the oldest change
  /// that has not arrived. A backlog then rises until it is cleared, also at the end of the run.
  var asAgeOfBacklog: SeriesRecord {
    let (lags, step) = (values, Int128(step))
    var series = self
    series.values = lags.indices.map { now in
      (0...now).compactMap { made -> Int64? in
        guard let lag = lags[made].map({ Int128($0) }),
          made == now || lag >= max(step, Int128(now - made - 1) * step)
        else { return nil }
        return Int64(min(lag, Int128(now - made + 1) * step))
      }.max()
    }
    return series
  }
}

extension SeedResult {
  /// Returns the series of `metric` that has exactly `labels`, without any success at a time that
  /// counts as downtime.
  func chartedSeries(of metric: Metric, _ statistic: Statistic, _ labels: Labels) -> SeriesRecord? {
    let found = series.first {
      $0.metric == metric && $0.statistic == statistic && $0.labels == labels
    }
    if metric == .okRatio {
      // A run records no share if all requests succeed in the end.
      let periods = downPeriods(of: requestDowntime, labels)
      return (found ?? (periods.isEmpty ? nil : fullShare(labels)))?.withoutSuccess(during: periods)
    }
    let isWrite = Metric.writeLatencies.contains(metric)
    guard isWrite || metric == .readLatency else { return found }
    let filter = labels.adding(.operation, metric.operation(in: requestDowntime))
    return found?.withoutValues(during: downPeriods(of: requestDowntime, filter))
  }

  /// Returns a share of 100% in each step of the run; nil if the run has no series.
  func fullShare(_ labels: Labels = .none) -> SeriesRecord? {
    series.first.map {
      SeriesRecord(
        metric: .okRatio, labels: labels, statistic: .value, step: $0.step,
        values: $0.values.map { _ in 1_000_000 })
    }
  }
}

extension TimeAxis {
  /// Returns the highest value of `series` in each column; nil where it has none.
  func columnMaxima(of series: SeriesRecord) -> [Int64?] {
    let values = series.values
    let (step, count) = (Int128(max(1, series.step)) * Int128(columns), values.count)
    return (0..<Int128(columns)).map { column in
      let first = min(count, Int(clamping: column * Int128(duration) / step))
      let last = Int(clamping: ((column + 1) * Int128(duration) - 1) / step + 1)
      return values[first..<max(first, min(count, last))].compactMap(\.self).max()
    }
  }
}
