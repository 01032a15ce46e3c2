import FedsimControllers
import FedsimSimKernel

/// The behaviors of a real federation system that only its preset can set, not a scenario key.
public struct SystemRules: Equatable, Sendable {
  /// The name of the preset; nil if the scenario uses none.
  public var name: String?
  /// The keys with which the scenario overrides the preset, each with its value.
  public var changes: [String] = []
  /// The detector with which clusters without a hub probe each other; nil to rely on watch
  /// timeouts.
  public var peerHealth: HealthPreset?
  /// Whether the hub relays services between its member clusters (Karmada: the endpointslice
  /// collect and dispatch controllers; Clusternet: its parent cluster).
  public var relaysServices = false
  /// Whether services are not replicated, and lookups are forwarded to the cluster that has them
  /// (Consul and Nomad: forwardDC and forwardRegion in their rpc.go).
  public var forwardsLookups = false
  /// How those lookups reach a server.
  public var lookupRouting: LookupRouting = .consul
  /// Whether objects stay assigned to failed member clusters, so that only divided pods move
  /// (KubeFed: placement is a list of clusters, and a ReplicaSchedulingPreference counts the
  /// healthy ones).
  public var keepsPlaces = false
  /// Whether calls are spread evenly over clusters, regardless of their endpoint counts (Submariner
  /// Lighthouse: coredns/resolver/service_info.go).
  public var takesClustersAlike = false
  /// The rate at which a hub moves the objects of a failed cluster; nil to move all at once.
  public var evictions: EvictionPace?
  /// The delay after which a hub removes an object from a failed cluster although no other cluster
  /// can take it; nil if it stays assigned there. The cluster deletes its copy when it recovers.
  public var emptiesAfter: SimDuration?
  /// The longest time for which an evicted object stays in its old cluster while no replacement
  /// runs; nil for no limit.
  public var evictionLasts: SimDuration?
  /// Whether each object randomly gives a leftover replica to the first or the last of equal
  /// clusters by name (Karmada: a hash of the object's uid, pkg/util/helper).
  public var drawsReplicaTies = false
  /// The range of the interval at which an agent polls its copies for drift; nil if it watches
  /// them.
  public var driftLooks: ClosedRange<SimDuration>?
  /// The delay before an agent that watches its copies corrects drift (KubeFed: RetryDelay in
  /// util/worker.go).
  public var driftDelay = SimDuration.zero
  /// Whether a restarted cluster must list remote services again before it can resolve them (istiod
  /// has them in memory, KVStoreMesh in an etcd without a volume).
  public var forgetsServices = false
  /// Whether a Kubernetes cluster exports the addresses of its pods, which other clusters then call
  /// directly (Cilium: the Backends of a ClusterService; Karmada: deriveEndpointSlice).
  public var exportsPods: Bool = false
  /// Whether the oldest export decides the port of a service (KEP-1645). Cilium matches backends by
  /// the port's name instead (service_merger.go).
  public var hasPortConflicts: Bool = true
  /// Whether an agent must hold a Lease. Each replica of Cilium's clustermesh-apiserver is active.
  public var electsLeader: Bool = true
  /// Whether the removal of a copy must complete before the object can be assigned to that cluster
  /// again (the finalizer of Karmada's Work).
  public var removesFirst = false
  /// Whether ties between clusters are broken by name instead of randomly for each object.
  public var choosesByName = false

  /// How the callers' proxy retries a call; nil if there is none.
  public var proxy: ProxyRetries?
  /// The API calls of the hub and its agents; nil for one call for each record that is written.
  @Indirect public var hubCosts: HubCosts? = nil

  public init(name: String? = nil) { self.name = name }

  /// Returns a random delay from a manual edit to its correction. With polling, a longer interval
  /// is proportionally more likely to contain the edit.
  public func driftCorrectionDelay(draws: inout Draws) -> SimDuration {
    guard let looks = driftLooks else { return driftDelay }
    while true {
      let wait = draws.duration(in: looks)
      if draws.duration(below: looks.upperBound) < wait { return draws.duration(below: wait) }
    }
  }

  /// The interval at which Open Cluster Management's agent reapplies its Works (ResyncInterval in
  /// manifestwork_controller.go, with 50% jitter).
  public static let ocmLooks: ClosedRange<SimDuration> = .seconds(240) ... .seconds(360)
}

/// The rate of evictions: each of `workers` moves one object and then waits for `pause`.
public struct EvictionPace: Equatable, Sendable {
  public var workers: Int
  public var pause: SimDuration

  public init(workers: Int, pause: SimDuration) { (self.workers, self.pause) = (workers, pause) }

  /// Karmada since 1.16: three workers (controllermanager.go), 0.5 objects a second each
  /// (--resource-eviction-rate, eviction_worker.go).
  public static let karmada = EvictionPace(workers: 3, pause: .seconds(2))

  /// Returns the delay from the eviction of a cluster until its object `number`, from 0, is moved.
  public func wait(of number: Int) -> SimDuration { pause * Int64(number / workers) }
}

/// The retries of a proxy, each at an endpoint that it has not tried if there is one.
public struct ProxyRetries: Equatable, Sendable {
  /// The time for which it waits for an endpoint that does not answer.
  public var connectTimeout: SimDuration
  public var retries: Int

  public init(connectTimeout: SimDuration, retries: Int) {
    (self.connectTimeout, self.retries) = (connectTimeout, retries)
  }
}
