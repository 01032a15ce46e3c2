import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimStatistics

/// The metrics, timeline and violations of a run, as its observers collect them.
public struct RunRecords: Sendable {
  private struct MetricSeriesKey: Hashable {
    var metric: Metric
    var labels: Labels
    var window: ExpectRule.Window?
    var phase: RunPhase?
  }

  /// The finished records, which do not include the counters and distributions below.
  public private(set) var metrics: [MetricRecord] = []
  public private(set) var timeline: [TimelineEvent] = []
  public private(set) var violations: [SafetyViolation] = []
  package private(set) var downtimes: [Downtime] = []
  private var counters: [MetricSeriesKey: Int64] = [:]
  private var distributions: [MetricSeriesKey: Histogram] = [:]
  /// The times so far of what the end of the run has cut short.
  private var cutShort: [MetricSeriesKey: Histogram] = [:]
  /// Whether the run is over, so that the durations which are still sampled have been cut short.
  public var isClosing: Bool = false

  private var periods: [RunRecords] = []

  public init() {}

  /// The records of the period with this index.
  public subscript(period index: Int) -> RunRecords {
    get { index < periods.count ? periods[index] : RunRecords() }
    _modify {
      while periods.count <= index { periods.append(RunRecords()) }
      yield &periods[index]
    }
  }

  /// Adds `amount` to a counter, which starts at zero.
  public mutating func count(
    _ metric: Metric, _ labels: Labels, _ amount: Int64, window: ExpectRule.Window? = nil,
    phase: RunPhase? = nil
  ) {
    let key = MetricSeriesKey(metric: metric, labels: labels, window: window, phase: phase)
    counters[key, default: 0] += amount
  }

  /// Records that something which `metric` measures has lasted for `age` when the run ends.
  public mutating func markCutShort(
    _ metric: Metric, _ labels: Labels, age: SimDuration, window: ExpectRule.Window? = nil
  ) {
    let key = MetricSeriesKey(metric: metric, labels: labels, window: window)
    cutShort[key, default: Histogram()].record(age.nanoseconds)
  }

  /// Records that an outage which `metric` measures has lasted for `age` when the run ends.
  public mutating func markUnrecovered(_ metric: Metric, _ labels: Labels, age: SimDuration) {
    guard age > .zero else { return }
    let key = MetricSeriesKey(metric: .unrecovered, labels: labels.with(kind: metric.rawValue))
    counters[key] = max(counters[key] ?? 0, age.nanoseconds)
  }

  /// Records the `periods` that a metric of downtime has counted, if there are any.
  public mutating func addDowntime(
    _ metric: Metric, _ labels: Labels, _ periods: [ExpectRule.Window]
  ) {
    if !periods.isEmpty {
      downtimes.append(Downtime(metric: metric, labels: labels, periods: periods))
    }
  }

  /// Records which of the `parts` of an outage is in progress when the run ends.
  public mutating func markStillBlocked(_ parts: Metric, _ labels: Labels) {
    counters[MetricSeriesKey(metric: .stillBlockedBy, labels: labels.with(outage: parts))] = 1
  }

  /// Adds one value to a distribution.
  public mutating func sample(
    _ metric: Metric, _ labels: Labels, _ value: Int64, window: ExpectRule.Window? = nil,
    phase: RunPhase? = nil
  ) {
    let key = MetricSeriesKey(metric: metric, labels: labels, window: window, phase: phase)
    distributions[key, default: Histogram()].record(value)
    guard isClosing, phase == nil, metric.entry.unit == .duration, metric != .inFlight else {
      return
    }
    markCutShort(metric, labels, age: SimDuration(nanoseconds: value), window: window)
  }

  /// Adds `samples` to a distribution, unless there are none.
  public mutating func merge(
    _ metric: Metric, _ labels: Labels, _ samples: Histogram, phase: RunPhase? = nil
  ) {
    guard samples.count > 0 else { return }
    let key = MetricSeriesKey(metric: metric, labels: labels, phase: phase)
    distributions[key, default: Histogram()].merge(samples)
    distributions[key]?.pack()
  }

  /// Adds the metrics and violations of `other`, whose series must differ from these.
  public mutating func merge(_ other: RunRecords) {
    metrics += other.sortedMetrics() + other.sortedMetrics(ofPhases: true)
    downtimes += other.downtimes
    for (index, records) in other.periods.enumerated() { self[period: index].merge(records) }
    cutShort.merge(other.cutShort) { own, _ in own }
    for violation in other.violations { addViolation(violation) }
  }

  /// Adds one finished record for each of `values` that is not nil.
  public mutating func add(
    _ labels: Labels, _ values: KeyValuePairs<Metric, Int64?>, window: ExpectRule.Window? = nil,
    phase: RunPhase? = nil
  ) {
    for case (let metric, let value?) in values {
      metrics.append(
        MetricRecord(
          metric: metric, labels: labels, window: window, phase: phase, value: .scalar(value)))
    }
  }

  /// Adds a finished distribution, unless it is empty.
  public mutating func add(
    _ metric: Metric, _ labels: @autoclosure () -> Labels, _ histogram: Histogram,
    window: ExpectRule.Window? = nil, phase: RunPhase? = nil
  ) {
    guard histogram.count > 0 else { return }
    metrics.append(
      MetricRecord(
        metric: metric, labels: labels(), window: window, phase: phase,
        value: .distribution(histogram)))
  }

  /// Adds an event to the timeline. The limit keeps a storm of pre-votes from filling the memory.
  /// It does not apply to faults, whose number the scenario bounds.
  public mutating func addToTimeline(_ event: TimelineEvent) {
    let isOfFault = event.kind == .faultStarted || event.kind == .faultEnded
    if timeline.count < 20_000 || isOfFault { timeline.append(event) }
  }

  /// Adds a violation, unless there are 100 already.
  public mutating func addViolation(_ violation: SafetyViolation) {
    if violations.count < 100 { violations.append(violation) }
  }

  public mutating func addViolation(of invariant: String, at time: SimTime, _ text: String) {
    addViolation(SafetyViolation(invariant: invariant, time: time.nanoseconds, text: text))
  }

  /// Returns the metrics of the whole run or those of its phases, ordered by name, labels, phase
  /// and window.
  public func sortedMetrics(ofPhases: Bool = false) -> [MetricRecord] {
    // Each series occurs once, so the sort makes the order of the dictionaries irrelevant.
    var all = self
    for (key, value) in counters { all.add(value, to: key) }
    for (key, histogram) in distributions {
      all.add(key.metric, key.labels, histogram, window: key.window, phase: key.phase)
    }
    return all.metrics.filter { ($0.phase != nil) == ofPhases }.ordered { a, b in
      if a.metric != b.metric { return a.metric.rawValue < b.metric.rawValue }
      if a.labels != b.labels { return a.labels < b.labels }
      if a.phase != b.phase { return a.phase?.index ?? 0 < b.phase?.index ?? 0 }
      guard let first = a.window else { return b.window != nil }
      return b.window.map { first < $0 } ?? false
    }
  }

  /// Returns the records for `SeedResult.cutShort`: what was marked as such, and every total to
  /// which an outage that has not ended still adds.
  public func cutShortMetrics() -> [MetricRecord] {
    var marked = self
    var marks = RunRecords()
    marks.metrics = metrics.filter { Self.marksOutage($0.metric) }
    for (key, age) in counters where Self.marksOutage(key.metric) { marks.add(age, to: key) }
    for record in marks.sortedMetrics() {
      for (metric, labels) in Self.totals(stillGrowingWith: record) {
        let age = record.metric == .unrecovered ? record.value.scalar ?? 0 : 0
        marked.markCutShort(metric, labels, age: SimDuration(nanoseconds: age))
      }
    }
    var all = RunRecords()
    for (key, ages) in marked.cutShort {
      if key.metric.entry.kind == .scalar {
        all.add(ages.max, to: key)
      } else {
        all.add(key.metric, key.labels, ages, window: key.window)
      }
    }
    return all.sortedMetrics()
  }

  private static func marksOutage(_ metric: Metric) -> Bool {
    metric == .unrecovered || metric == .stillBlockedBy
  }

  /// Adds the finished record of a scalar series.
  private mutating func add(_ value: Int64, to series: MetricSeriesKey) {
    add(series.labels, [series.metric: value], window: series.window, phase: series.phase)
  }

  /// Returns the scalars that grow while the outage lasts which `record` marks as not recovered.
  private static func totals(stillGrowingWith record: MetricRecord) -> [(Metric, Labels)] {
    let naming: LabelName = record.metric == .unrecovered ? .kind : .from
    guard let outage = record.labels[naming].flatMap(Metric.init) else { return [] }
    let related: [Metric] =
      switch outage {
      case .unserved: [.outage]
      case .syncLag: [.convergence]
      case .capacityLostFor: [.capacityShortFor]
      default: []
      }
    let labels = Labels(record.labels.pairs.filter { $0.name != naming })
    return ([outage] + related).filter { $0.entry.kind == .scalar }.map { ($0, labels) }
  }
}
