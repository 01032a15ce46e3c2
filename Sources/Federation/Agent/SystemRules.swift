import Controllers
import SimKernel

/// The rules of a federated system that only its preset sets, never a single key of a scenario.
public struct SystemRules: Hashable, Sendable {
  /// The name of the preset; nil where a scenario names no system.
  public var name: String?
  /// What a scenario sets in the place of the preset, each key with its value.
  public var changes: [String] = []
  /// The rule by which clusters without a hub find that others are gone; nil for their watches.
  public var peerHealth: HealthPreset?
  /// Whether the members of a hub hear of each other's services through it (Karmada: the
  /// endpointslice collect and dispatch controllers; Clusternet: its parent cluster).
  public var relaysServices = false
  /// Whether services are known in their own cluster alone, whose servers answer the lookups of
  /// others (Consul and Nomad: forwardDC and forwardRegion in their rpc.go).
  public var forwardsLookups = false
  /// Whether objects stay in the members that they were given, be these lost; only pods that are
  /// divided go elsewhere (KubeFed: placement is a list of clusters, and a
  /// ReplicaSchedulingPreference counts the healthy ones).
  public var keepsPlaces = false
  /// Whether calls go to all clusters alike, however many endpoints each has (Submariner
  /// Lighthouse: coredns/resolver/service_info.go).
  public var takesClustersAlike = false
  /// The pace at which a hub moves the objects of a lost member; nil for all at once.
  public var evictions: EvictionPace?
  /// Whether a hub takes an object off its last member when that is lost and no other will do, and
  /// the time from then until it does; nil where the object stays ordered there. A member that
  /// comes back deletes what it ran.
  public var emptiesAfter: SimDuration?
  /// The longest time for which an object stays on a member that it is to leave while nobody else
  /// runs it; nil for ever.
  public var evictionLasts: SimDuration?
  /// Whether object by object is drawn which of equal clusters gets the replica that is left over:
  /// the first by name, or the last (Karmada: a hash of the object's uid, pkg/util/helper).
  public var drawsReplicaTies = false
  /// The time from one look of an agent at its copies to the next; nil where it hears of each
  /// change.
  public var driftLooks: ClosedRange<SimDuration>?
  /// Where it hears of each, the time until it acts (KubeFed: RetryDelay in util/worker.go).
  public var driftDelay = SimDuration.zero
  /// Whether a cluster that restarts knows the services of another only once it has listed them
  /// (istiod has them in memory, KVStoreMesh in an etcd without a volume).
  public var forgetsServices = false
  /// Whether an order to remove a copy is carried out before the object can be ordered there again,
  /// as it has a finalizer (Karmada's Work).
  public var removesFirst = false
  /// Whether equal clusters are chosen by their names, so that all objects go to the same; else
  /// they are drawn object by object.
  public var choosesByName = false

  public init(name: String? = nil) { self.name = name }

  /// The time from any instant to an agent's next look at its copies. Each look waits for a uniform
  /// draw, so that a long wait is met more often.
  public func timeToLook(draws: inout Draws) -> SimDuration {
    guard let looks = driftLooks else { return driftDelay }
    while true {
      let wait = draws.duration(in: looks)
      if draws.duration(below: looks.upperBound) < wait { return draws.duration(below: wait) }
    }
  }

  /// Open Cluster Management's work agent watches its orders alone, and applies them again after 4
  /// to 6 min (ResyncInterval in manifestwork_controller.go, with a jitter of a half).
  public static let ocmLooks: ClosedRange<SimDuration> = .seconds(240) ... .seconds(360)
}

/// Workers that each move one object, and pause.
public struct EvictionPace: Hashable, Sendable {
  public var workers: Int
  public var pause: SimDuration

  public init(workers: Int, pause: SimDuration) { (self.workers, self.pause) = (workers, pause) }

  /// Karmada since 1.16: three workers (controllermanager.go), 0.5 objects a second each
  /// (--resource-eviction-rate, eviction_worker.go).
  public static let karmada = EvictionPace(workers: 3, pause: .seconds(2))

  /// The time from the eviction of a member until the turn of its object `number`, from 0.
  public func wait(of number: Int) -> SimDuration { pause * Int64(number / workers) }
}
