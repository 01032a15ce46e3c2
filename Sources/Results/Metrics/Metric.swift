/// A quantity that a run measures.
///
/// Each metric is declared once, in one of the `Metric+` files beside this one, and
/// named in the list at the top of that file. Expectations, listings, reference pages, result
/// files, exports and report tables all derive from that declaration.
public struct Metric: RawRepresentable, CaseIterable, Hashable, Sendable, CustomStringConvertible {
  /// A shared reference to the entry, which keeps a metric small and quick to compare.
  private final class Storage: Sendable {
    let entry: Entry
    init(_ entry: Entry) { self.entry = entry }
  }

  private let storage: Storage

  /// Declares a metric; `Entry` describes the parameters. `aggregation` defaults to the mean for a
  /// ratio, and to the sum for any other unit.
  init(
    _ kind: Kind, _ name: String, _ title: String, _ unit: Unit, _ better: Better,
    _ labels: [LabelName], aliases: [String] = [], needs: [Prerequisite] = [],
    hasWindows: Bool = false, aggregation: Aggregation? = nil, row: Row? = nil,
    meaning: String
  ) {
    storage = Storage(
      Entry(
        kind: kind, name: name, title: title, unit: unit, better: better, labels: labels,
        aliases: aliases, prerequisites: needs, hasWindows: hasWindows,
        aggregation: aggregation ?? (unit == .ratio ? .mean(weight: nil) : .sum), row: row,
        meaning: meaning))
  }

  /// Returns the metric with this full name, or nil.
  public init?(rawValue: String) {
    guard let metric = Self.byFullName[rawValue] else { return nil }
    self = metric
  }

  /// The metric's declaration.
  public var entry: Entry { storage.entry }
  /// The full name, such as "client.write.latency".
  public var rawValue: String { storage.entry.name }
  public var description: String { rawValue }

  public static func == (a: Metric, b: Metric) -> Bool { a.storage === b.storage }

  /// All metrics, in the order of listings, result files and exports.
  public static let allCases: [Metric] =
    clientMetrics + callMetrics + outageMetrics + clusterMetrics + federationMetrics
    + kubernetesMetrics + databaseMetrics + causeMetrics + [.unfinishedRuns]

  /// The full names of all metrics, followed by their aliases.
  public static let allNames: [String] =
    allCases.map(\.rawValue) + allCases.flatMap(\.entry.aliases)

  private static let byFullName: [String: Metric] = Dictionary(
    uniqueKeysWithValues: allCases.map { ($0.rawValue, $0) })

  /// Returns the metric that has `name` as its full name or as an alias, or nil.
  public static func named(_ name: String) -> Metric? {
    Metric(rawValue: name) ?? allCases.first { $0.entry.aliases.contains(name) }
  }

  /// Returns the metric and the statistic of a name such as "write" or "write.p99.9", or nil.
  public static func parse(_ text: String) -> (metric: Metric, statistic: Statistic?)? {
    if let metric = named(text) { return (metric, nil) }
    for statistic in Statistic.allCases where text.hasSuffix("." + statistic.rawValue) {
      let name = text.dropLast(statistic.rawValue.count + 1)
      if let metric = named(String(name)) { return (metric, statistic) }
    }
    return nil
  }

  /// The names of the statistics that apply to this metric.
  public var statisticNames: [String] {
    Statistic.allCases.filter { $0.applies(to: entry.kind) }.map(\.rawValue)
  }

  public static let unfinishedRuns = Metric(
    .scalar, "run.unfinished", "unfinished runs", .count, .lower, [], aliases: ["unfinished"],
    meaning: "Number of runs that a command did not finish because it was interrupted. The metric "
      + "is absent otherwise.")
}

extension Metric {
  /// The declaration of a metric.
  public struct Entry: Sendable {
    public let kind: Kind
    let name: String
    /// A name for table rows, shorter than 28 characters.
    public let title: String
    public let unit: Unit
    public let better: Better
    /// The labels that a sample can carry, in order.
    public let labels: [LabelName]
    /// Other names that are accepted on the command line and in `expect`. No two metrics share one.
    public let aliases: [String]
    /// The features that a scenario must have to produce the metric.
    public let prerequisites: [Prerequisite]
    /// Whether a run also records the metric for the time windows of expectations (`during`).
    public let hasWindows: Bool
    let aggregation: Aggregation
    /// The metric's rows in `compare` and Markdown tables; nil if it appears only on request.
    public let row: Row?
    /// The definition, in sentences that can be read without any other entry.
    public let meaning: String
  }

  public enum Kind: String, Sendable {
    /// Many samples: percentiles, mean, min, max and count apply.
    case distribution
    /// One number per run; `value` applies (`max`, `mean` and `count` mean the same).
    case scalar
  }

  public enum Unit: String, CaseIterable, Sendable {
    /// Nanoseconds.
    case duration = "ns"
    case count, bytes
    /// Thousandths of an event per second.
    case rate = "milli/s"
    /// Parts per million.
    case ratio = "ppm"
  }

  /// The direction in which a metric improves.
  public enum Better: String, CaseIterable, Sendable { case lower, higher, neither }

  /// A feature of a scenario without which a metric has no data.
  public enum Prerequisite: Sendable {
    case load, writes, linearizableReads, serializableReads, lookups, calls, updates, leases
    case watches, sessions, manualEdits, readsOrFederation, federation, faults, steps, recoveryStep
    case kubernetes, endUsers, database
  }

  /// The way in which a scalar's records, such as those of several regions, combine into one value.
  enum Aggregation: Sendable {
    case sum, maximum, minimum
    /// The mean, with each record weighted by the value or sample count of the metric `weight`.
    case mean(weight: Metric?)
    /// The value of the record whose labels have the highest value of another metric.
    case atHighest(of: Metric)
    /// The successful requests divided by the offered requests.
    case successRate
  }

  /// The presentation of a metric in tables that compare scenarios.
  public struct Row: Sendable {
    /// The position in the table; lower ranks come first.
    public var rank: Int
    /// The title without the statistic; nil for the metric's title.
    public var title: String?
    /// The statistics that get a row each; nil for p50 and p99, or for the value of a scalar.
    public var statistics: [Statistic]?
    /// Whether `sweep` shows the metric by default too.
    public var inSweeps: Bool = false
    /// Whether a number of bytes is divided by the measured time.
    public var isPerSecond: Bool = false
  }

}
