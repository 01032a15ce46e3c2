import FedsimSimKernel
import FedsimStatistics

/// The result of one seed of one scenario.
public struct SeedResult: Sendable {
  public var seed: UInt64
  /// 32 hexadecimal digits over every event of the run.
  public var digest: String
  /// False when the run was interrupted; its figures cover only what was simulated.
  public var isComplete: Bool
  /// Events handled.
  public var events: UInt64
  /// Simulated nanoseconds reached.
  public var endTime: Int64
  /// In ascending order of (metric, labels, window).
  public var records: [MetricRecord] { didSet { recordsByMetric = Self.grouped(records) } }
  /// The same for one phase each, in a run with faults; empty in others, normal throughout.
  public var phased: [MetricRecord] = [] { didSet { phasedByMetric = Self.grouped(phased) } }
  /// The ranges in `records` and `phased` of each metric. Never iterated.
  private var recordsByMetric: [Metric: [Range<Int>]]
  private var phasedByMetric: [Metric: [Range<Int>]] = [:]
  public var attributions: [Attribution]
  /// The same for one phase each, in a run with faults.
  public var phasedAttributions: [Attribution] = []
  /// In order of time.
  public var timeline: [TimelineEvent]
  public var series: [SeriesRecord]
  public var violations: [SafetyViolation]
  /// Invariants that nothing in the run could have broken.
  public var untested: [String] = []
  /// The time at which measuring began, in nanoseconds; nil where the scenario's warm-up gives it.
  public var measuredFrom: Int64?
  /// The stretches from a fault until service was as before, in order; one that lasted to the end
  /// of the run ends there.
  public var disturbances: [ExpectRule.Window] = []
  /// The measurements of each fault's period; empty in results before 0.8.
  package var periods: [PeriodResult] = []
  /// When clients were down; empty in results before 0.6.
  package var downtimes: [Downtime] = []
  /// The measurements that the end of the run has cut short, so that they are lower bounds. A
  /// distribution has only those samples. Results before 0.7 have none.
  public var cutShort: [MetricRecord] = []
  /// The objects that steps name, in the order of their first steps.
  public var objects: [ObjectHistory] = []
  /// The endpoints that each cluster had discovered of the exported services.
  public var services: [ObjectHistory] = []
  /// What the records mean if an earlier release has saved them.
  @Indirect var upgrade: RunUpgrade = RunUpgrade()

  public init(
    seed: UInt64, digest: String, isComplete: Bool, events: UInt64, endTime: Int64,
    records: [MetricRecord], attributions: [Attribution], timeline: [TimelineEvent],
    series: [SeriesRecord], violations: [SafetyViolation]
  ) {
    self.seed = seed
    self.digest = digest
    self.isComplete = isComplete
    self.events = events
    self.endTime = endTime
    self.records = records
    recordsByMetric = Self.grouped(records)
    self.attributions = attributions
    self.timeline = timeline
    self.series = series
    self.violations = violations
  }

  /// Returns those of `records`, or of `phased`, that belong to `metric`.
  public func records(of metric: Metric, byPhase: Bool = false) -> [MetricRecord] {
    if metric == .regionDowntime { return byPhase ? [] : regionDowntimes(in: nil) }
    return storedRecords(of: metric, byPhase: byPhase)
  }

  /// Returns the records of `metric` that the run has stored, without those that are derived.
  func storedRecords(of metric: Metric, byPhase: Bool) -> [MetricRecord] {
    guard let ranges = (byPhase ? phasedByMetric : recordsByMetric)[metric] else { return [] }
    let all = byPhase ? phased : records
    return ranges.count == 1 ? Array(all[ranges[0]]) : ranges.flatMap { all[$0] }
  }

  private static func grouped(_ records: [MetricRecord]) -> [Metric: [Range<Int>]] {
    var (ranges, start): ([Metric: [Range<Int>]], Int) = ([:], 0)
    while start < records.count {
      let metric = records[start].metric
      var end = start + 1
      while end < records.count, records[end].metric == metric { end += 1 }
      ranges[metric, default: []].append(start..<end)
      start = end
    }
    return ranges
  }
}

/// The kinds of time in a run with faults: what a normal day is like, what a fault costs, and what
/// stays when it is over.
public enum RunPhase: String, CaseIterable, Sendable {
  /// Before the first fault.
  case normal
  /// From a fault until requests are answered again as before.
  case fault
  /// After that: perhaps under a leader that is elsewhere.
  case after

  /// Its place among all.
  package var index: Int {
    switch self {
    case .normal: 0
    case .fault: 1
    case .after: 2
    }
  }
}

/// A metric's samples or number under one set of labels, over the whole run or a part of it.
public struct MetricRecord: Sendable {
  public enum Value: Sendable {
    indirect case distribution(Histogram)
    /// In the metric's unit.
    case scalar(Int64)

    /// The samples of a distribution; nil for a scalar.
    public var histogram: Histogram? {
      if case .distribution(let samples) = self { samples } else { nil }
    }
    /// The number of a scalar; nil for a distribution.
    public var scalar: Int64? { if case .scalar(let number) = self { number } else { nil } }
  }
  public var metric: Metric
  public var labels: Labels
  /// nil for the whole run after its warm-up.
  public var window: ExpectRule.Window?
  /// nil for both together; given only among the records of phases.
  public var phase: RunPhase?
  public var value: Value

  public init(
    metric: Metric, labels: Labels, window: ExpectRule.Window? = nil, phase: RunPhase? = nil,
    value: Value
  ) {
    self.metric = metric
    self.labels = labels
    self.window = window
    self.phase = phase
    self.value = value
    // A command keeps the records of every seed until it has written its report.
    if case .distribution(var histogram) = value {
      histogram.pack()
      self.value = .distribution(histogram)
    }
  }

  /// Whether the record reports a cluster that could not keep up with its clients' requests.
  public var isRequestOverload: Bool { metric == .overloadOffered && isAtRequestQueue }

  /// Whether the bottleneck that the record names delays requests, as opposed to replication.
  var isAtRequestQueue: Bool { labels[.kind].flatMap(QueueKind.init) != nil }
}

/// A metric against simulated time: one value per step, nil where nothing was sampled.
public struct SeriesRecord: Sendable {
  public var metric: Metric
  public var labels: Labels
  public var statistic: Statistic
  /// Nanoseconds a step.
  public var step: Int64
  /// Decoded on every access, because a command keeps the series of every seed. O(steps).
  public var values: [Int64?] {
    get { packed.numbers }
    set { packed = PackedIntegers(newValue) }
  }
  private var packed: PackedIntegers

  public init(
    metric: Metric, labels: Labels, statistic: Statistic, step: Int64, values: [Int64?]
  ) {
    self.metric = metric
    self.labels = labels
    self.statistic = statistic
    self.step = step
    packed = PackedIntegers(values)
  }
}

/// A safety property seen broken.
public struct SafetyViolation: Equatable, Sendable {
  public var invariant: String
  /// Nanoseconds since the start of the run.
  public var time: Int64
  public var text: String

  public init(invariant: String, time: Int64, text: String) {
    self.invariant = invariant
    self.time = time
    self.text = text
  }
}
