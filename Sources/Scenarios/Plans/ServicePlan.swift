import FedsimControllers
import FedsimSimKernel

/// A Service that clients call. Its pods run in Kubernetes clusters or in those of a federation.
public struct ServicePlan: Equatable, Sendable {
  public var name: String
  public var namespace: String
  /// Ready endpoints at the start, by exporting group.
  public var backends: [Backend]
  /// Pods that a hub has run by its members: a Deployment; nil where `backends` says who runs them.
  public var replicas: Int?
  /// The longest time from the creation of a pod until it is ready, and five times the shortest.
  public var startTime = SimDuration.seconds(5)
  /// Whether these keep data on volumes, and so stay where they are: a StatefulSet.
  public var hasVolumes = false
  /// Regions with an address outside of all clusters: a Service with Endpoints written by hand.
  public var outside: [Int] = []
  /// The service that its name leads to in the end (ExternalName); nil for itself.
  public var alias: Int?
  /// Whether clients get the addresses of its pods, and keep them; else it has one of its own.
  public var isHeadless = false
  /// The rules by which its endpoints pass requests on to others: an Ingress.
  public var routes: [IngressRoute] = []
  /// The time after their last call for which clients stay where they were served; nil for none.
  public var affinity: SimDuration?
  /// By group, the number of its port where it is not the usual one.
  public var ports: [Int: Int] = [:]
  public static let defaultPort = 80
  /// By group, when it is exported if not at the start.
  public var exportedAt: [Int: SimDuration] = [:]
  /// What sends users to a healthy site; nil if nothing does.
  public var globalBalancer: GlobalBalancerPlan?
  /// The calls that one pod can serve; nil for any number.
  public var podRate: RateLimit?

  /// Whether the clusters of a federation tell each other of its endpoints.
  public var isExported: Bool = true
  /// Whether it stands for a Deployment that a step creates at a hub, which nobody calls.
  public var isCreatedByStep: Bool = false
  /// Whether a step exports, withdraws or resolves it.
  public var isNamedBySteps: Bool = false
  /// The highest number of replicas that a step gives it; 0 if no step does.
  public var mostReplicas: Int = 0

  // These apply only to services in Kubernetes clusters.
  public var routing: Routing = .any
  /// The check with which a site's load balancer finds the nodes that can take calls.
  public var nodeCheck: HealthCheckPlan = .networkLoadBalancer
  /// The regions in which the pods may run; empty for all.
  public var regions: [Int] = []
  public var spread: Spread = .soft
  /// How the replicas of a StatefulSet depend on one another; nil if each answers by itself.
  public var replication: Replication?
  /// The time that an automatic failover takes once it has begun.
  public var failoverTime: SimDuration = .seconds(10)
  /// The time from the failure of the primary until somebody promotes a replica in another cluster,
  /// or in another region of a managed database; nil if nobody does.
  public var promoteAfter: SimDuration?
  /// The time by which an asynchronous replica trails its primary, beyond the network's delay.
  public var replicationLag: SimDuration = .zero
  /// Whether a write waits for a replica.
  public var isSynchronous: Bool = false
  /// Whether a standby in the primary's own region may confirm a write, although others have one.
  public var acceptsAnyStandby: Bool = false
  /// Whether the operator of a synchronous `primary` lets writes go on once no standby is ready.
  public var givesUpUnreadyStandby: Bool = false
  public var patroni: Patroni = Patroni()
  /// For a managed database, the number of zones that it uses in each of its `regions`.
  public var managedZoneCounts: [Int] = []
  /// The most replicas that a horizontal pod autoscaler gives it in each cluster; nil without one.
  public var maxReplicas: Int?
  /// The share of `podRate` at which that autoscaler keeps the pods, in parts per million.
  public var targetUtilization: Int64 = 800_000
  /// The services that a pod calls, one after the other, before it answers.
  public var dependencies: [Int] = []
  /// Whether a pod calls only one of them, as an ingress controller does.
  public var isProxy: Bool = false

  /// The most calls between pods that one call of a user may cause.
  public static let mostNestedCalls: Int = 64

  /// The share of the service's calls that each of its dependencies gets.
  public var shareOfEachDependency: Double { isProxy ? 1 / Double(max(1, dependencies.count)) : 1 }

  /// The pods among which kube-proxy chooses.
  public enum Routing: String, CaseIterable, Hashable, Sendable {
    /// All ready pods of the cluster.
    case any
    /// The ready pods in the caller's zone or region, or all if there is none. Kubernetes itself
    /// has no field for the region.
    case zone, region
    /// The pods on the node at which a user's call enters (externalTrafficPolicy: Local).
    case local
  }

  public enum Spread: String, CaseIterable, Hashable, Sendable { case soft, hard }

  public enum Replication: String, CaseIterable, Hashable, Sendable {
    /// A leader answers while it reaches a majority, and the replicas elect a new one themselves.
    case quorum
    /// A primary answers, and an operator promotes a replica once Kubernetes has marked it.
    case primary
    /// A primary answers while it renews a lock in the Kubernetes API, as under Patroni.
    case lock
    /// A cloud provider runs the database outside of the clusters, in each of `regions`.
    case managed

    /// The default of `failoverTime`. That of `lock` was measured, and that of `managed` is what
    /// Cloud SQL states and the lower end of what RDS and Azure state.
    public var usualFailoverTime: SimDuration {
      switch self {
      case .quorum, .primary: .seconds(10)
      case .lock: .seconds(2)
      case .managed: .seconds(60)
      }
    }

    /// The default of `replicationLag`. That of `managed` is what Aurora Global Database states.
    public var usualLag: SimDuration { self == .managed ? .seconds(1) : .zero }
  }

  /// The settings of Patroni, with its defaults (docs/dynamic_configuration.rst).
  public struct Patroni: Equatable, Sendable {
    public var timeToLive: SimDuration = .seconds(30)
    public var loopWait: SimDuration = .seconds(10)
    public var retryTimeout: SimDuration = .seconds(10)
    public var hasFailsafeMode: Bool = false

    public init() {}
  }

  public func backend(in group: Int) -> Backend? { backends.first { $0.group == group } }

  /// Returns whether its pods in the Kubernetes cluster `group` may run in `region`.
  public func mayRun(in region: Int, of group: Int) -> Bool {
    let counts = backend(in: group)?.byRegion ?? []
    return (regions.isEmpty || regions.contains(region)) && (counts.isEmpty || counts[region] > 0)
  }

  /// Whether it is a database that has no pods in any cluster.
  public var isManaged: Bool { replication == .managed }

  public struct Backend: Equatable, Sendable {
    public var group: Int
    public var endpoints: Int
    /// The pods in each region of a Kubernetes cluster, by its index; empty if they run anywhere.
    public var byRegion: [Int] = []
    /// The most endpoints that a step exports from here; nil if no step exports or withdraws any.
    public var mostByStep: Int?
    /// Whether the scenario declares it. Otherwise it does not exist until a step exports it.
    public var isDeclared: Bool = true

    public init(group: Int, endpoints: Int) {
      self.group = group
      self.endpoints = endpoints
    }
  }

  public init(name: String, namespace: String, backends: [Backend]) {
    self.name = name
    self.namespace = namespace
    self.backends = backends
  }
}

extension LoadPlan {
  /// Returns whether the users' connections reach the pods of `service` and stay with them. An
  /// anycast proxy ends them at its edge, and routes each call by itself.
  public func keepsConnections(to service: ServicePlan) -> Bool {
    connection != .new && (isInCluster || service.globalBalancer?.isProxy != true)
  }
}

extension Plan {
  /// All services, whether they run in a federation or in Kubernetes clusters.
  public var services: [ServicePlan] {
    kubernetesServices.isEmpty ? federation?.services ?? [] : kubernetesServices
  }

  /// Returns whether `load` stands for the users of services in Kubernetes clusters. Their calls
  /// never reach etcd, and only the `client.call` metrics count them.
  public func isEndUsers(_ load: LoadPlan) -> Bool {
    !kubernetesServices.isEmpty && load.mix.contains { $0.operation == .call }
  }

  /// Returns whether `load` keeps connections to the pods of any service.
  public func keepsConnections(_ load: LoadPlan) -> Bool {
    services(of: load).contains { load.keepsConnections(to: services[$0]) }
  }

  /// The services of Kubernetes clusters that users call, directly or through other services.
  public var calledServices: Set<Int> {
    var pending = loads.filter(isEndUsers).flatMap(services(of:))
    var called: Set<Int> = []
    while let service = pending.popLast() {
      if called.insert(service).inserted { pending += kubernetesServices[service].dependencies }
    }
    return called
  }

  /// Whether the calls of users reach a service with `replication`.
  public var hasDatabase: Bool { calledServices.contains { services[$0].replication != nil } }

  /// Returns the services that `load` uses in turn: the one that it names, or all on which no other
  /// service depends.
  public func services(of load: LoadPlan) -> [Int] {
    if let service = load.service { return [service] }
    let (all, dependencies) = (services.indices, Set(services.flatMap(\.dependencies)))
    return all.filter { !dependencies.contains($0) && !services[$0].isCreatedByStep }
  }
}
