import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Records the metrics of one Kubernetes cluster, for the whole run and for the windows that
/// expectations name.
struct KubernetesRecorder: Sendable {
  var now: SimTime = .zero
  /// The times at which faults and operators' steps began, ascending.
  var disruptions: [SimTime] = []
  var records: RunRecords = RunRecords()
  var series: RunSeries
  /// The measurements that a trace has not taken yet; nil if the run is not traced.
  var traced: [SystemEvent]?
  private let cluster: String
  private let regions: [String]
  private let services: [String]
  /// The labels of the cluster alone, followed by those of each region. Every pod needs them.
  private var plainLabels: [Labels] = []
  private let windows: [ExpectRule.Window?]

  init(_ plan: Plan, group: Int) {
    services = plan.kubernetesServices.map(\.name)
    (cluster, regions) = (plan.groups[group].name, plan.regions.map(\.name))
    windows = Windows(plan).all
    series = RunSeries(until: .zero + plan.duration)
    plainLabels = ([nil] + regions.indices.map(Optional.some)).map { labels(region: $0, [:]) }
  }

  func labels(region: Int? = nil) -> Labels { plainLabels[(region ?? -1) + 1] }

  func labels(service: Int) -> Labels { labels([.service: services[service]]) }

  func labels(region: Int? = nil, _ others: KeyValuePairs<LabelName, String>) -> Labels {
    Labels(
      [.init(.cluster, cluster)] + (region.map { [.init(.region, regions[$0])] } ?? [])
        + others.map { .init($0, $1) })
  }

  /// Ends the run, so that the durations which are still sampled count as cut short.
  mutating func close(at end: SimTime) { (now, records.isClosing) = (end, true) }

  func name(ofRegion region: Int) -> String { regions[region] }

  /// Adds `amount` to a counter. Adding zero makes the counter appear in every window.
  mutating func count(_ metric: Metric, _ labels: Labels, _ amount: Int64 = 1) {
    traced?.append(.measured(metric, labels, amount))
    for window in windows where amount == 0 && metric.entry.hasWindows || contains(window, metric) {
      records.count(metric, labels, amount, window: window)
    }
  }

  mutating func sample(_ metric: Metric, _ labels: Labels, _ value: Int64) {
    traced?.append(.measured(metric, labels, value))
    for window in windows where contains(window, metric) {
      records.sample(metric, labels, value, window: window)
    }
  }

  /// Adds the time since `start` to a distribution.
  mutating func sample(_ metric: Metric, _ labels: Labels, since start: SimTime) {
    sample(metric, labels, (now - start).nanoseconds)
  }

  private func contains(_ window: ExpectRule.Window?, _ metric: Metric) -> Bool {
    window.map { metric.entry.hasWindows && $0.contains(now.nanoseconds) } ?? true
  }

  /// Returns when the trouble of a process began that was last known to be well at `time`: at the
  /// first disruption since then, or else at `time`. A write in flight may outlast the fault's
  /// start.
  func troubleStart(after time: SimTime) -> SimTime {
    disruptions.first { $0 >= time - .seconds(1) } ?? time
  }
}
