import FedsimJSON
import FedsimStatistics

/// The values of one metric under one set of labels from all seeds, in one window or phase.
struct MetricGroup {
  /// One seed's value. `isMerged` says whether it counts in the statistics over all seeds; an
  /// interrupted run counts only if no run completed.
  typealias SeedValue = (seed: UInt64, value: MetricRecord.Value, isMerged: Bool)

  /// The properties that the records of one group have in common.
  struct Key: Hashable {
    var metric: Metric
    var labels: Labels
    var window: ExpectRule.Window?
    var phase: RunPhase?
  }

  var key: Key
  /// The value of each seed, in the order of the runs.
  var values: [SeedValue] = []

  /// Groups the `records` of all runs by metric, labels, window and phase. The groups are in the
  /// order of `Metric.allCases`, then of their labels, with whole-run values first.
  static func allGroups(
    of outcome: Outcome, records: KeyPath<SeedResult, [MetricRecord]>
  ) -> [MetricGroup] {
    let isAnyComplete = outcome.runs.contains(where: \.isComplete)
    var indexes: [Key: Int] = [:]
    var groups: [MetricGroup] = []
    for run in outcome.runs {
      for record in run[keyPath: records] {
        let key = Key(
          metric: record.metric, labels: record.labels, window: record.window, phase: record.phase)
        let index = indexes[key] ?? groups.count
        if index == groups.count {
          indexes[key] = index
          groups.append(MetricGroup(key: key))
        }
        groups[index].values.append((run.seed, record.value, run.isComplete || !isAnyComplete))
      }
    }
    let ranks = Dictionary(uniqueKeysWithValues: Metric.allCases.enumerated().map { ($1, $0) })
    return groups.sorted { first, second in
      let (a, b) = (first.key, second.key)
      if a.metric != b.metric { return ranks[a.metric, default: 0] < ranks[b.metric, default: 0] }
      if a.labels != b.labels { return a.labels < b.labels }
      if a.phase != b.phase { return a.phase?.index ?? -1 < b.phase?.index ?? -1 }
      guard let right = b.window else { return false }
      guard let left = a.window else { return true }
      return left < right
    }
  }
}

extension MetricGroup: ResultFileObject {
  static var initial: Self { Self(key: Key(metric: .okRate, labels: .none)) }
  static var fields: [JSONField<Self>] {
    let kind = JSONCodec.string.withSchema(["enum": .strings(["histogram", "scalar"])])
    let perSeed: [JSONField<SeedValue>] = [
      .computed("seed", .seed) { $0.seed },
      .inlined(scalarFields, .optional) { $0.value.scalar.map(Optional.some) },
      .inlined(SavedHistogram.fields, .optional) { $0.value.histogram.map(SavedHistogram.init) },
    ]
    let quantile: [JSONField<(rank: String, estimate: CrossSeedEstimate)>] = [
      .computed("q", .decimal) { $0.rank }, .inlined(CrossSeedEstimate.fields) { $0.estimate },
    ]
    let merged: [JSONField<MergedDistribution>] = [
      .computed("quantiles", .list(.object(quantile))) { $0.quantiles },
      .inlined(SavedHistogram.totals + [SavedHistogram.buckets]) { SavedHistogram($0.whole) },
    ]
    return [
      .stored("id", \.key.metric, .enumeration("metric")),
      .stored("labels", \.key.labels, .labels),
      .stored("window", \.key.window, .nullable(.window)),
      .computed("kind", kind) { $0.key.metric.entry.kind == .scalar ? "scalar" : "histogram" },
      .computed("unit", .enumeration("unit")) { $0.key.metric.entry.unit },
      .computed("better", .enumeration("direction")) { $0.key.metric.entry.better },
      .computed("perSeed", .list(.object(perSeed))) { $0.values },
      .stored("phase", \.key.phase, .nullable(.enumeration("phase")), .optional),
      .inlined(CrossSeedEstimate.fields, .optional) { $0.mergedScalar },
      .inlined(merged, .optional) { $0.mergedDistribution },
    ]
  }

  fileprivate static var scalarFields: [JSONField<Int64?>] {
    [.stored("value", \.self, .nullable(.integer))]
  }

  /// Decodes a list of groups, and passes each seed's record with its JSON object to `receive`.
  static func decodeRecords(
    _ list: JSONNode, receive: (JSONNode, MetricRecord) throws -> Void
  ) throws {
    let groups = JSONCodec<Self>.savedObject
    let scalars = JSONCodec<Int64?>.object(scalarFields, initial: .some(nil))
    let histograms = JSONCodec<SavedHistogram>.savedObject
    for entry in try list.requiredElements() {
      let key = try groups.decode(entry).key
      for object in try entry.requiredMember("perSeed").requiredElements() {
        let value: MetricRecord.Value? =
          switch key.metric.entry.kind {
          case .scalar: try scalars.decode(object).map { .scalar($0) }
          case .distribution: .distribution(try histograms.decode(object).histogram)
          }
        guard let value else { continue }
        let record = MetricRecord(
          metric: key.metric, labels: key.labels, window: key.window, phase: key.phase,
          value: value)
        try receive(object, record)
      }
    }
  }

  /// A value for all seeds together, and the spread of the seeds' own values; nil without data.
  private struct CrossSeedEstimate {
    var value: Int64?
    var interval: Interval?

    static var fields: [JSONField<Self>] {
      [
        .computed("value", .nullable(.integer)) { $0.value },
        .computed("ci95", .nullable(.list(.integer))) { estimate -> [Int64]? in
          estimate.interval.flatMap { $0.isConfidence ? [$0.low, $0.high] : nil }
        },
      ]
    }
  }

  private typealias MergedDistribution = (
    whole: Histogram, quantiles: [(rank: String, estimate: CrossSeedEstimate)]
  )

  /// The median of the seeds' values; nil if the metric is a distribution.
  private var mergedScalar: CrossSeedEstimate? {
    guard key.metric.entry.kind == .scalar else { return nil }
    let interval = Interval(of: values.filter(\.isMerged).compactMap(\.value.scalar))
    return CrossSeedEstimate(value: interval?.median, interval: interval)
  }

  /// The samples of all seeds and their quantiles; nil if the metric is a scalar.
  private var mergedDistribution: MergedDistribution? {
    guard key.metric.entry.kind == .distribution else { return nil }
    let histograms = values.filter(\.isMerged).compactMap(\.value.histogram)
    var whole = Histogram()
    for histogram in histograms { whole.merge(histogram) }
    let bySeed = histograms.map(SavedHistogram.percentiles(of:))
    let quantiles = SavedHistogram.percentiles(of: whole).enumerated().map { index, merged in
      let interval = Interval(of: bySeed.compactMap { $0[index].value })
      return (merged.rank, CrossSeedEstimate(value: merged.value, interval: interval))
    }
    return (whole, quantiles)
  }
}

extension MetricRecord: ResultFileObject {
  static var initial: Self { Self(metric: .okRate, labels: .none, value: .scalar(0)) }

  static var fields: [JSONField<Self>] {
    let histograms = JSONCodec<SavedHistogram>.savedObject
    return [
      .stored("id", \.metric, .enumeration("metric")),
      .stored("labels", \.labels, .labels),
      .stored("phase", \.phase, .nullable(.enumeration("phase"))),
      .inlined(MetricGroup.scalarFields, .optional) { $0.value.scalar.map(Optional.some) },
      .inlined(SavedHistogram.fields, .optional) { $0.value.histogram.map(SavedHistogram.init) },
      .decodingStep { object, record in
        let value: Value =
          switch record.metric.entry.kind {
          case .scalar: .scalar(try JSONCodec.amount.decode(object.requiredMember("value")))
          case .distribution: .distribution(try histograms.decode(object).histogram)
          }
        record = Self(
          metric: record.metric, labels: record.labels, phase: record.phase, value: value)
      },
    ]
  }
}

/// A histogram with the fields that a result file stores for it: min, max, sum and buckets.
private struct SavedHistogram: ResultFileObject {
  var histogram: Histogram
  /// The extremes; nil for an empty histogram.
  var min: Int64?
  var max: Int64?
  var sum: Int128
  var nonZero: [(value: Int64, count: Int64)]

  init(_ histogram: Histogram) {
    (min, max) = histogram.count == 0 ? (nil, nil) : (histogram.min, histogram.max)
    (self.histogram, sum, nonZero) = (histogram, histogram.sum, histogram.nonZero)
  }

  /// The ranks of the percentiles that are saved, in parts per million and in ascending order.
  private static let ranks: [Int64] = Statistic.allCases.compactMap(\.partsPerMillion)
  private static let rankNames: [String] = ranks.map { String(Double($0) / 1_000_000) }

  /// Returns the percentiles that are saved, each with its rank as a decimal fraction such as
  /// "0.999". An empty histogram has no values.
  static func percentiles(of histogram: Histogram) -> [(rank: String, value: Int64?)] {
    zip(rankNames, histogram.quantiles(partsPerMillion: ranks)).map { rank, value in
      (rank, histogram.count > 0 ? value : nil)
    }
  }

  static var initial: Self { Self(Histogram()) }
  static var fields: [JSONField<Self>] {
    totals + [
      .computed("quantiles", .list(.list(.nullable(.decimal)))) { saved -> [[String?]] in
        percentiles(of: saved.histogram).map { [$0.rank, $0.value?.description] }
      },
      buckets,
      .decodingStep { object, saved in
        let histogram = Histogram(
          nonZero: saved.nonZero, min: saved.min ?? 0, max: saved.max ?? 0, sum: saved.sum)
        guard let histogram, histogram.count <= 1 << 53 else {
          throw try object.requiredMember("buckets")
            .mismatch("buckets, min, max and sum are inconsistent")
        }
        saved.histogram = histogram
      },
    ]
  }

  static var totals: [JSONField<Self>] {
    [
      .computed("count", .unsigned) { $0.histogram.count },
      .stored("min", \.min, .nullable(.unsigned)),
      .stored("max", \.max, .nullable(.unsigned)),
      .stored("sum", \.sum, .unsigned),
    ]
  }

  static var buckets: JSONField<Self> {
    let fields: [JSONField<Self>] = [
      .constant("scheme", "hdr"),
      .computed("subBucketCount", JSONCodec<Int>.unsigned) { _ in 1_024 },
      .stored("nonZero", \.nonZero, .buckets),
    ]
    return .nested(
      "buckets", \.self, fields,
      description: "The histogram. Each pair in \"nonZero\" is a bucket's upper bound and its "
        + "number of samples.")
  }
}
