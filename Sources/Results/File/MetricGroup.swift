import JSON
import Statistics

/// The values of one metric under one set of labels from all seeds, in one window or phase.
struct MetricGroup {
  let metric: Metric
  let labels: Labels
  let window: ExpectRule.Window?
  let phase: RunPhase?
  /// In the runs' order; those that were cut short do not count among all seeds, unless all were.
  var values: [(seed: UInt64, value: MetricRecord.Value, counts: Bool)]

  private struct Key: Hashable {
    var metric: Metric
    var labels: Labels
    var window: ExpectRule.Window?
    var phase: RunPhase?
  }

  /// The groups of `outcome` in the catalogue's order, then by labels, the whole run first.
  static func all(
    of outcome: Outcome, _ records: KeyPath<SeedResult, [MetricRecord]> = \.records
  ) -> [MetricGroup] {
    let isAnyComplete = outcome.runs.contains(where: \.isComplete)
    var places: [Key: Int] = [:]
    var groups: [MetricGroup] = []
    for run in outcome.runs {
      for record in run[keyPath: records] {
        let key = Key(
          metric: record.metric, labels: record.labels, window: record.window, phase: record.phase)
        let place = places[key] ?? groups.count
        if place == groups.count {
          places[key] = place
          groups.append(
            MetricGroup(
              metric: record.metric, labels: record.labels, window: record.window,
              phase: record.phase, values: []))
        }
        groups[place].values.append((run.seed, record.value, run.isComplete || !isAnyComplete))
      }
    }
    let ranks = Dictionary(uniqueKeysWithValues: Metric.allCases.enumerated().map { ($1, $0) })
    return groups.sorted { a, b in
      if a.metric != b.metric { return ranks[a.metric, default: 0] < ranks[b.metric, default: 0] }
      if a.labels != b.labels { return a.labels < b.labels }
      if a.phase != b.phase { return a.phase?.index ?? -1 < b.phase?.index ?? -1 }
      guard let right = b.window else { return false }
      guard let left = a.window else { return true }
      return left < right
    }
  }

  var encoded: JSONNode {
    let entry = metric.entry
    var members: JSONNode = [
      "id": .string(metric.rawValue), "labels": labels.encoded,
      "window": window?.encoded ?? .null, "phase": phase?.encoded ?? .null,
      "unit": .string(entry.unit.rawValue),
      "better": .string(entry.better.rawValue),
    ]
    switch entry.kind {
    case .distribution: members += distributionMembers
    case .scalar: members += scalarMembers
    }
    return members
  }

  private var scalarMembers: JSONNode {
    let numbers = values.map { seed, value, counts -> (seed: UInt64, value: Int64?, counts: Bool) in
      guard case .scalar(let number) = value else { return (seed, nil, counts) }
      return (seed, number, counts)
    }
    let interval = Interval(of: numbers.filter(\.counts).compactMap(\.value))
    return [
      "kind": "scalar",
      "value": .number(interval?.median), "ci95": Self.confidence(interval),
      "perSeed": .array(numbers.map { ["seed": .number($0.seed), "value": .number($0.value)] }),
    ]
  }

  private var distributionMembers: JSONNode {
    let samples = values.map { seed, value, _ -> (seed: UInt64, histogram: Histogram) in
      guard case .distribution(let histogram) = value else { return (seed, Histogram()) }
      return (seed, histogram)
    }
    let counted = zip(values, samples).filter(\.0.counts).map(\.1.histogram)
    var whole = Histogram()
    for histogram in counted { whole.merge(histogram) }
    let quantiles = Self.quantiles.map { rank, statistic -> JSONNode in
      let each = counted.compactMap { $0.value(of: statistic) }
      return [
        "q": .fraction(rank), "value": .number(whole.value(of: statistic)),
        "ci95": Self.confidence(Interval(of: each)),
      ]
    }
    return [
      "kind": "histogram", "quantiles": .array(quantiles),
      "perSeed": .array(samples.map { Self.members($0.seed, $0.histogram) }),
    ] + Self.members(nil, whole).without("quantiles")
  }

  private static let quantiles: [(Int64, Statistic)] = Statistic.allCases.compactMap { statistic in
    statistic.partsPerMillion.map { ($0, statistic) }
  }

  private static func confidence(_ interval: Interval?) -> JSONNode {
    guard let interval, interval.isConfidence else { return .null }
    return .numbers([interval.low, interval.high])
  }

  private static func members(
    _ seed: UInt64?, _ histogram: Histogram
  ) -> JSONNode {
    let isEmpty = histogram.count == 0
    let pairs = quantiles.map { rank, statistic -> JSONNode in
      .array([.fraction(rank), .number(histogram.value(of: statistic))])
    }
    return (seed.map { ["seed": .number($0)] } ?? [:]) + [
      "count": .number(histogram.count),
      "min": isEmpty ? .null : .number(histogram.min),
      "max": isEmpty ? .null : .number(histogram.max),
      "sum": .number(histogram.sum),
      "quantiles": .array(pairs),
      "buckets": [
        "scheme": "hdr", "subBucketCount": .number(1_024),
        "nonZero": .array(histogram.nonZero.map { .numbers([$0.value, $0.count]) }),
      ],
    ]
  }
}

extension JSONNode {
  /// `partsPerMillion` as a decimal fraction: 999_900 is "0.9999".
  fileprivate static func fraction(_ partsPerMillion: Int64) -> JSONNode {
    let digits = String(partsPerMillion % 1_000_000)
    var text = String(repeating: "0", count: 6 - digits.count) + digits
    while text.hasSuffix("0") { text.removeLast() }
    return .verbatim("\(partsPerMillion / 1_000_000)" + (text.isEmpty ? "" : ".\(text)"))
  }
}
