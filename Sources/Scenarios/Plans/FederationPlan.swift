import FedsimFederation
import FedsimSimKernel

/// The way in which local clusters form a federation. Every group of the plan is a member cluster.
public struct FederationPlan: Equatable, Sendable {
  public enum StaleEndpoints: String, CaseIterable, Hashable, Sendable {
    /// They stay until their cluster takes them back (Karmada, Cilium).
    case keep
    /// Endpoints of a cluster that is not heard of count for nothing, unless there are no others
    /// (KEP-1645's advice).
    case withdraw
    /// The same, and where there are no others, clients are told of none (Submariner Lighthouse:
    /// coredns/resolver).
    case withdrawAll
  }

  public var strategy: FederationStrategy
  public var watches = PeerWatchSettings()
  public var endpointChoice: EndpointChoice
  /// The same for headless services, whose name stands for the ready pods of all clusters
  /// (KEP-1645) unless a scenario says otherwise.
  public var headlessChoice = EndpointChoice.all
  /// The treatment of the endpoints of a cluster that is lost.
  public var staleEndpoints = StaleEndpoints.keep
  /// The time for which clients keep the answer to a lookup.
  public var nameTTL = SimDuration.seconds(5)
  public var services: [ServicePlan]
  /// The group that is hub or broker; nil for the first.
  public var hub: Int?
  public var placement = Placement()
  public var controllers = ControllerSettings()
  public var health = HealthRule(.none)
  /// The number of nodes in each cluster that watch every other cluster by themselves.
  public var watchers = 1
  /// The rule for what shows where clusters write the same objects; nil where each has its own.
  public var conflicts: ConflictRule?
  /// The times by which the clocks of groups are ahead of true time.
  public var clocksAhead: [ClockAhead] = []
  /// Objects of which only some groups may hold copies.
  public var shares: [Share] = []
  /// The rules that come with a preset and have no key.
  public var system = SystemRules()
  /// Whether members report their ready pods, for which the hub then waits.
  public var tracksReadiness: Bool = false
  /// Whether the agent in a Kubernetes cluster writes through an API server, and not to etcd.
  public var writesThroughAPIServer: Bool = true

  /// The index of the group that is the hub or the broker, if the strategy has one.
  package var center: Int { hub ?? 0 }

  /// The hub; nil if the strategy has none.
  package var authority: ClusterID? { strategy.hasHub ? ClusterID(center) : nil }

  /// The cluster that owns everything that clients write: the hub, or the primary whose lists the
  /// others fetch. Nil if each cluster has its own objects.
  public var owner: ClusterID? { strategy.has(.primary) ? hub.map { ClusterID($0) } : authority }

  /// The rules of systems that people run.
  public static let healthPresets = HealthPreset.allCases.filter {
    $0 != .clusternetChecked && $0 != .none
  }

  /// The rule by which clusters without a hub find that others are gone, beyond the silence of
  /// their watches; nil where nobody leaves them out.
  public var peerHealth: PeerHealth? {
    guard staleEndpoints != .keep else { return nil }
    return switch strategy.detector {
    case .submarinerProbes: .probes(.lighthouse)
    case .swim: .swim(.wan)
    case .presetProbes: system.peerHealth.map { .probes($0) }
    case .none: nil
    }
  }

  /// The retries of the proxy beside each caller; nil if there is none.
  public var proxy: ProxyRetries? {
    guard endpointChoice == .ambassador else { return system.proxy }
    return ProxyRetries(connectTimeout: .seconds(1), retries: system.proxy?.retries ?? 1)
  }

  /// Whether services travel through the hub: who has to leave out lost clusters must hear of them.
  public var relaysServices: Bool { system.relaysServices && staleEndpoints == .keep }

  public struct ClockAhead: Equatable, Sendable {
    public var group: Int
    public var by: SimDuration

    public init(group: Int, by: SimDuration) { (self.group, self.by) = (group, by) }
  }

  /// The clusters in which a hub places each object, beside itself.
  public struct Placement: Equatable, Sendable {
    /// So many clusters; nil for all.
    public var clusters: Int?
    /// In so many regions, if there are; nil for any.
    public var regions: Int?
    /// Groups that come before the others, the first first.
    public var preferred: [Int] = []
    /// So many clusters get a change at a time; nil for all.
    public var wave: Int?
    /// From when they have it until the next get it.
    public var soak = SimDuration.zero
    /// Groups that may have it; empty for all.
    public var allowed: [Int] = []
    public var deletion = DeletionPolicy.background
    /// Of a foreground deletion, how long members that do not answer hold it up; nil for ever.
    public var deletionGrace: SimDuration?
    /// Whether copies that somebody changed are made again what the hub ordered.
    public var correctsDrift = true
    /// By group, bytes that its copies have more than the object; 0 where it is left out.
    public var addedBytes: [Int: Int] = [:]
    public var division = Workload.Division.divided
    /// By group, how many parts of the pods it gets; 1 where it is left out.
    public var weights: [Int: Int] = [:]
    /// By group, pods of one service that it has room for; no limit where it is left out.
    public var room: [Int: Int] = [:]
    /// Whether each cluster keeps its share of the replicas when another one is lost.
    public var hasFixedShares: Bool = false
    public init() {}
  }

  public struct Share: Equatable, Sendable {
    /// Nil for all.
    public var resource: ResourceKind?
    public var namespace: String?
    public var groups: [Int]

    public init(resource: ResourceKind?, namespace: String?, groups: [Int]) {
      (self.resource, self.namespace, self.groups) = (resource, namespace, groups)
    }
  }

  public init(
    strategy: FederationStrategy, endpointChoice: EndpointChoice = .nearest,
    services: [ServicePlan] = []
  ) {
    self.strategy = strategy
    self.endpointChoice = endpointChoice
    self.services = services
  }
}
