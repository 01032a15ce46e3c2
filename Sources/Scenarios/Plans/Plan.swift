import FedsimResults
import FedsimSimKernel

/// A scenario that was checked and resolved: everything a run needs except its seed.
///
/// Regions, groups and members are dense numbers here; names are kept for reports only.
public struct Plan: Sendable {
  /// File name without folder and extension; "-" for standard input.
  public var name: String
  public var title: String
  public var question: String
  public var duration: SimDuration
  /// Whether `duration` follows from the faults and steps of a Kubernetes scenario.
  public var hasImpliedDuration: Bool = false
  /// Operations intended to start before this instant are simulated and not measured.
  public var warmup: SimDuration
  /// Whether measuring begins when the clusters first serve; `warmup` is 0 then.
  public var measuresOnceServing = false
  /// The file's seed; 1 by default.
  public var seed: UInt64
  public var regions: [RegionPlan]
  /// Row-major, from * regions.count + to; the diagonal is unused.
  public var links: [LinkPlan]
  public var groups: [GroupPlan]
  public var loads: [LoadPlan]
  @Indirect public var federation: FederationPlan?
  public var kubernetes: [KubernetesPlan] = []
  /// The services whose pods run in the Kubernetes clusters.
  public var kubernetesServices: [ServicePlan] = []
  @Indirect public var gitOps: GitOpsPlan?
  /// In the file's order.
  public var faults: [ScenarioFault]
  /// The steps of operators, in the file's order.
  public var steps: [StepPlan]
  public var rules: [ExpectRule]
  /// Whether a limit must hold for every region and kind of request, with failures counted.
  public var hasStrictLimits: Bool = false
  /// The codes of the warnings that are not to be reported.
  public var suppressedWarnings: [String] = []
  /// What the scenario is held against, if anything.
  @Indirect public var published: PublishedClaim?
  /// The warnings that reading the scenario gave.
  public var warnings: [ScenarioWarning]
  /// The document as it was read, after `--set`.
  public var document: String

  public init(
    name: String, title: String, question: String, duration: SimDuration, warmup: SimDuration,
    seed: UInt64, regions: [RegionPlan], links: [LinkPlan], groups: [GroupPlan],
    loads: [LoadPlan], federation: FederationPlan?, faults: [ScenarioFault], steps: [StepPlan] = [],
    rules: [ExpectRule], warnings: [ScenarioWarning], document: String
  ) {
    self.name = name
    self.title = title
    self.question = question
    self.duration = duration
    self.warmup = warmup
    self.seed = seed
    self.regions = regions
    self.links = links
    self.groups = groups
    self.loads = loads
    self.federation = federation
    self.faults = faults
    self.steps = steps
    self.rules = rules
    self.warnings = warnings
    self.document = document
  }
}

extension Plan {
  /// Returns, in ascending order, the windows in which expectations look at `metric`, or at any
  /// metric if that is nil.
  public func recordedWindows(of metric: Metric?) -> [ExpectRule.Window] {
    let windows = rules.flatMap { rule -> [ExpectRule.Window?] in
      let own: Metric? = if case .metric(let own, _) = rule.subject { own } else { nil }
      return [(own, rule.window), (rule.against?.metric, rule.against?.window)]
        .filter { metric == nil || $0.0 == metric }.map(\.1)
    }
    return Set(windows.compactMap(\.self)).sorted()
  }
}

/// A distribution of durations: quantile points (parts per million, nanoseconds), named.
public struct DistributionPlan: Hashable, Sendable {
  public struct Point: Hashable, Sendable {
    public var partsPerMillion: Int64
    public var value: Int64
    public init(_ partsPerMillion: Int64, _ value: Int64) {
      self.partsPerMillion = partsPerMillion
      self.value = value
    }
  }
  public var name: String
  public var points: [Point]
  public init(name: String, points: [Point]) {
    self.name = name
    self.points = points
  }
}

public struct RegionPlan: Equatable, Sendable {
  /// As written: "aws:us-east-1", or a custom region's name.
  public var name: String
  /// Round trip between two zones of the region, and inside one zone.
  public var interZone: SimDuration
  public var intraZone: SimDuration
  /// The names of its zones, from zone 0 on; empty if they have only numbers.
  public var zoneNames: [String] = []
  public init(name: String, interZone: SimDuration, intraZone: SimDuration) {
    self.name = name
    self.interZone = interZone
    self.intraZone = intraZone
  }
}

/// One direction between two regions.
public struct LinkPlan: Equatable, Sendable {
  /// Median one-way delay; half the round trip unless the file says `oneWay`.
  public var oneWay: SimDuration
  /// Multipliers of the delay in parts per million; a single point of 1,000,000 is no jitter.
  public var jitter: DistributionPlan
  /// The most by which a delay differs from the median, uniformly; only with a constant `jitter`.
  public var spread: SimDuration = .zero
  /// Packets lost, in parts per million.
  public var lossPartsPerMillion: Int64
  /// True (TCP-like): a lost packet is delivered after a retransmission timeout, and order is kept.
  /// False: lost is lost, and packets may overtake each other.
  public var isReliable: Bool
  /// nil for no limit.
  public var bytesPerSecond: Int64?
  /// Bytes that one connection has under way at most; 4 MiB is what Linux allows a sender
  /// (net.ipv4.tcp_wmem).
  public var window: Int64? = usualWindow
  public static let usualWindow: Int64 = 4 << 20
  /// True when the delay was computed from distance and not measured.
  public var isEstimated: Bool
  /// The source of the delay, one sentence.
  public var source: String

  public init(
    oneWay: SimDuration, jitter: DistributionPlan, lossPartsPerMillion: Int64, isReliable: Bool,
    bytesPerSecond: Int64?, isEstimated: Bool, source: String
  ) {
    self.oneWay = oneWay
    self.jitter = jitter
    self.lossPartsPerMillion = lossPartsPerMillion
    self.isReliable = isReliable
    self.bytesPerSecond = bytesPerSecond
    self.isEstimated = isEstimated
    self.source = source
  }
}

extension Plan {
  /// Returns whether a run records more, or skips less, if it also has the expectations `added`.
  package func recordsMore(with added: [ExpectRule]) -> Bool {
    var other = self
    other.rules += added
    return other.needsMetricsByLoad != needsMetricsByLoad
      || other.needsOutageMetrics != needsOutageMetrics
      || other.recordedWindows(of: nil) != recordedWindows(of: nil)
      || kubernetes.contains { other.maySkipRenewals(of: $0) != maySkipRenewals(of: $0) }
  }

  /// Whether an expectation selects a load of a metric that is otherwise recorded only by region.
  public var needsMetricsByLoad: Bool {
    let metrics: [Metric] = [
      .operationsOffered, .operationsSucceeded, .operationsFailed, .operationsPending, .okRatio,
      .watchDelay, .watchCommitDelay,
    ]
    func isByLoad(_ metric: Metric, _ filter: Labels) -> Bool {
      metrics.contains(metric) && filter[.load] != nil
    }
    return rules.contains { (rule: ExpectRule) -> Bool in
      guard case .metric(let metric, _) = rule.subject else { return false }
      return isByLoad(metric, rule.filter)
        || rule.against.map { isByLoad($0.metric, $0.filter) } == true
    }
  }
}
