import FedsimSimKernel

/// The results of all runs of one scenario, with the scenario's metadata that reports show.
public struct Outcome: Sendable {
  /// Name of the scenario: its file name without folder and extension.
  public var name: String
  public var title: String = ""
  public var question: String = ""
  /// A one-line description of the deployment, such as "1 cluster, 5 voters over 3 regions".
  public var summary: String = ""
  /// Digest of the resolved scenario: 32 hexadecimal digits.
  public var scenarioDigest: String = ""
  /// The resolved scenario document as it was given, for the result file; may be empty.
  public var document: String = ""
  /// Canonical text of load, duration and warm-up; equal texts are comparable loads.
  public var loadSignature: String = ""
  /// The same text with the clients' settings at their defaults; nil in results before 0.8.
  package var demandSignature: String?
  /// The names of those `metricsOfWorkload` that the loads and steps are meant to produce; nil in
  /// results before 0.9.
  package var workload: [String]?
  /// Canonical text of the faults and of the steps that destroy members; nil in old result files.
  package var faultSignature: String?
  /// The configured run length and the unmeasured warm-up at its start, in simulated nanoseconds.
  public var duration: Int64 = 0
  public var warmup: Int64 = 0
  public var regions: [String] = []
  public var clusters: [ClusterSummary] = []
  /// The matrix of round-trip times between regions, in nanoseconds.
  public var roundTrips: [[Int64]] = []
  /// Pairs of regions whose round trip is estimated and not measured, such as "lab to aws:x".
  public var estimatedLinks: [String] = []
  /// Sources of the round trips used, one sentence each.
  public var sources: [String] = []
  public var hasFederation: Bool = false
  public var faults: [FaultSummary] = []
  public var rules: [ExpectRule] = []
  /// Whether a limit must hold for every region and kind of request, with failures counted.
  package var hasStrictLimits: Bool = false
  /// Warnings about the scenario's configuration.
  public var warnings: [ScenarioWarning] = []
  /// The codes of the warnings that the scenario does not want to be told of.
  package var suppressedWarnings: [String] = []
  /// The result of each run, in ascending order of seed.
  public var runs: [SeedResult] = []
  /// The layout as a phrase, such as "one cluster over three regions"; empty in old result files.
  public var topology = ""
  /// How clients choose a member, such as "clients use the nearest member"; empty if the loads
  /// differ in that, and in old result files.
  public var clients = ""
  /// The scenario's operator actions, such as adding a member or defragmenting.
  public var steps: [FaultSummary] = []
  /// The published measurement that the scenario tries to reproduce, if any.
  @Indirect public var published: PublishedClaim?
  /// The federation's description; nil without a federation, and in old result files.
  @Indirect public var system: FederationSummary?
  /// The values of the settings that a report may name as a cause, by key. A value is empty if it
  /// differs between loads or clusters. Results of older versions have none.
  public var settings: [String: String] = [:] {
    didSet { configuration = DecodedSettings(settings) }
  }
  /// The same settings as typed values.
  @Indirect package private(set) var configuration: DecodedSettings = .empty
  /// The machines to pay for; nil unless all clusters are Kubernetes clusters, and in old files.
  @Indirect package var machines: MachineInventory?
  /// The version of fedsim that saved the outcome; empty if it was not read from a file.
  public var savedBy = ToolVersion()
  /// The period to which `limited(to:lasting:)` has reduced the outcome; nil for a whole one.
  package internal(set) var focus: FaultPeriod?

  public struct ClusterSummary: Equatable, Sendable {
    public var name: String
    /// Names of its members, such as "us-east-1a".
    public var members: [String]
    public init(name: String, members: [String]) {
      self.name = name
      self.members = members
    }
  }
  public struct FaultSummary: Hashable, Sendable {
    /// The kinds of fault that reports tell apart.
    public enum Kind: String, CaseIterable, Sendable {
      case partition, packetLoss, other
    }

    /// Short name, such as "cut eu-west-1".
    public var text: String
    /// The start and end in nanoseconds; nil if a trigger starts the fault, or if it never ends.
    public var start: Int64?
    public var end: Int64?
    /// The fault as a clause, such as "eu-west-1 is cut off"; empty in old result files.
    public var clause: String
    public var kind: Kind = .other
    /// The etcd members that a partition cuts off from all others.
    public var isolatedMembers: [String] = []
    /// The region that is lost as a whole; nil for any other fault.
    package var lostRegion: String?

    public init(text: String, start: Int64?, end: Int64?, clause: String = "") {
      self.text = text
      self.start = start
      self.end = end
      self.clause = clause
    }
  }

  /// Creates an outcome with all other properties empty.
  public init(name: String) { self.name = name }
}

extension Outcome {
  /// Returns whether the clients of `other` ask for the same as these, whatever their timeouts and
  /// other settings.
  package func hasSameDemand(as other: Outcome) -> Bool {
    loadSignature == other.loadSignature
      || demandSignature ?? loadSignature == other.demandSignature ?? other.loadSignature
  }

  /// This outcome without its interrupted runs, whose metrics cover less simulated time.
  public var complete: Outcome {
    var complete = self
    complete.runs = runs.filter(\.isComplete)
    return complete
  }

  /// This outcome without its interrupted runs, or unchanged if all runs were interrupted.
  public var completeOrAll: Outcome { complete.runs.isEmpty ? self : complete }

  /// The number of runs that the command did not finish because it was interrupted.
  public var unfinishedRuns: Int {
    Int(runs.first?.scalar(.unfinishedRuns, filter: .none, window: nil)?.value ?? 0)
  }

  /// Returns this outcome marked as part of a command that left `count` runs unfinished. The mark
  /// is a metric of every run, so it survives in all formats that hold metrics.
  public func interrupted(leaving count: Int) -> Outcome {
    var marked = self
    let record = MetricRecord(metric: .unfinishedRuns, labels: .none, value: .scalar(Int64(count)))
    for index in runs.indices where count > 0 {
      marked.runs[index].records.removeAll { $0.metric == .unfinishedRuns }
      let position = marked.runs[index].records.count {
        $0.metric.rawValue < record.metric.rawValue
      }
      marked.runs[index].records.insert(record, at: position)
    }
    return marked
  }
}
