import Controllers
import Federation
import Plans
import SimKernel

/// The defaults of a system that people run. A scenario can change any of them.
package enum FederationPreset: String, CaseIterable {
  case karmadaPush = "karmada-push"
  case karmadaPull = "karmada-pull"
  /// Up to 1.11 it moved objects away from lost members by itself.
  case karmada111 = "karmada-1.11"
  /// The same as its operator installs it, which waits for less.
  case karmada111Operator = "karmada-1.11-operator"
  case ocm, clusternet, kubefed
  case federationV1 = "federation-v1"
  case lighthouse, clustermesh, linkerd, istio
  case consulPeering = "consul-peering"
  case consulWAN = "consul-wan"
  case nomad, serf
  case makeMirror = "make-mirror"
  /// The defaults that fedsim's authors would choose.
  case fedsim

  var strategy: FederationStrategy {
    switch self {
    case .karmadaPush, .kubefed, .federationV1: .hubPush
    case .karmadaPull, .karmada111, .karmada111Operator, .ocm, .clusternet, .fedsim: .hubPull
    case .lighthouse: .broker
    case .clustermesh, .linkerd, .istio, .consulPeering: .peerWatch
    case .consulWAN, .nomad: .snapshotDiff
    case .serf: .gossip
    case .makeMirror: .naiveMirror
    }
  }

  /// Whose rule tells that a member is gone; that of federation v1 is assumed.
  var health: HealthPreset {
    switch self {
    case .karmadaPush: .karmadaPush
    case .karmadaPull, .karmada111, .karmada111Operator, .fedsim: .karmadaPull
    case .ocm: .ocm
    case .clusternet: .clusternet
    case .kubefed, .federationV1: .kubefed
    default: .none
    }
  }

  var evictAfter: SimDuration? {
    switch self {
    case .karmada111: HealthRule.karmada111.evictAfter
    case .karmada111Operator: HealthRule.karmada111Operator.evictAfter
    case .fedsim: .seconds(60)
    // --cluster-unavailable-delay.
    case .kubefed: .seconds(60)
    case .ocm, .clusternet, .federationV1: .zero
    default: nil
    }
  }

  var evictUnreadyAfter: SimDuration? {
    switch self {
    case .karmada111: HealthRule.karmada111.evictUnreadyAfter
    case .karmada111Operator: HealthRule.karmada111Operator.evictUnreadyAfter
    default: nil
    }
  }

  /// --cluster-available-delay; the weights then count over all that are there.
  var failbackAfter: SimDuration? { self == .kubefed ? .seconds(20) : nil }

  /// Feedback is polled.
  var reportEvery: SimDuration? { self == .ocm ? .seconds(10) : nil }

  /// Whether the others replicate what one datacenter, or region, has.
  var hasPrimary: Bool { self == .consulWAN || self == .nomad }

  /// From one replication round to the next.
  var listEvery: SimDuration { self == .nomad ? .milliseconds(100) : .seconds(1) }

  /// None of the real ones does that.
  var fenceAfter: SimDuration? { self == .fedsim ? .seconds(30) : nil }

  /// Whose works or federated objects have a finalizer.
  var deletion: DeletionPolicy {
    switch self {
    case .kubefed, .ocm: .foreground
    default: .background
    }
  }

  var calls: RateLimit {
    switch self {
    case .kubefed, .federationV1: .kubefed
    case .ocm: .ocm
    default: .karmada
    }
  }

  /// What its controllers write into the store of their own cluster: those of a hub, and the agents
  /// that write copies; nil for no limit.
  var ownWrites: RateLimit? {
    switch self {
    // --kube-api-qps and --cluster-api-qps, -burst.
    case .karmadaPush, .karmadaPull, .karmada111, .karmada111Operator: .karmada
    case .kubefed: .kubefedHost
    case .ocm: .ocm
    // ConfigReplicationApplyLimit, one after the other.
    case .consulWAN: RateLimit(perSecond: 100, burst: 1)
    // KVStoreMesh's etcd.qps, which is its burst, too.
    case .clustermesh: RateLimit(perSecond: 100, burst: 100)
    // Its agent leaves client-go's limit as it is.
    case .lighthouse: RateLimit(perSecond: 5, burst: 10)
    default: nil
    }
  }

  /// Objects that its controllers work on at once; nil for the usual five.
  var workers: Int? {
    switch self {
    // DefaultSyncControllerMaxConcurrentReconciles.
    case .kubefed: 1
    // DefaultThreadiness.
    case .clusternet: 10
    default: nil
    }
  }

  var endpointChoice: EndpointChoice {
    switch self {
    // Their slices carry the service's own name, and kube-proxy takes them all alike.
    case .karmadaPush, .karmadaPull, .karmada111, .karmada111Operator: .all
    // Istio prefers near ones only with outlier detection, which is off (pilot's loadbalancer.go).
    case .clustermesh, .clusternet, .serf, .istio: .all
    case .lighthouse: .localFirst
    case .fedsim: .locality
    default: .nearest
    }
  }

  var staleEndpoints: FederationPlan.StaleEndpoints {
    switch self {
    case .linkerd, .consulWAN, .nomad, .serf, .fedsim: .withdraw
    case .lighthouse: .withdrawAll
    default: .keep
    }
  }

  /// What the members chosen run of a service's replicas: all of them where the propagated object
  /// is a template (Karmada: pkg/apis/policy/v1alpha1/propagation_helper.go).
  var division: Workload.Division {
    switch self {
    case .karmadaPush, .karmadaPull, .karmada111, .karmada111Operator: .duplicated
    case .ocm, .clusternet, .kubefed: .duplicated
    default: .divided
    }
  }

  /// What has no key of its own.
  var system: SystemRules {
    var rules = SystemRules(name: rawValue)
    switch self {
    case .linkerd: rules.peerHealth = .linkerdGateway
    case .lighthouse: rules.takesClustersAlike = true
    case .istio, .clustermesh: rules.forgetsServices = true
    case .kubefed:
      rules.keepsPlaces = true
      rules.driftDelay = .seconds(10)
    case .karmadaPush, .karmadaPull:
      rules.relaysServices = true
      rules.choosesByName = true
      rules.removesFirst = true
      // --graceful-eviction-timeout.
      rules.emptiesAfter = .seconds(600)
      rules.evictionLasts = .seconds(600)
      rules.drawsReplicaTies = true
      rules.evictions = .karmada
    case .karmada111, .karmada111Operator:
      rules.relaysServices = true
      rules.choosesByName = true
      rules.removesFirst = true
      rules.emptiesAfter = .zero
      rules.evictionLasts = .seconds(600)
      rules.drawsReplicaTies = true
    case .clusternet: rules.relaysServices = true
    case .consulWAN, .nomad: rules.forwardsLookups = true
    case .ocm:
      rules.driftLooks = SystemRules.ocmLooks
      // A work goes as soon as its cluster is out of the decision, and has a finalizer.
      rules.emptiesAfter = .zero
      rules.evictionLasts = .zero
      rules.removesFirst = true
    default: break
    }
    return rules
  }

  /// Waits of controllers after a call that failed: client-go's default limiter, where a system
  /// sets none.
  var retry: RetryPolicy {
    switch self {
    case .clusternet: .clusternet
    case .kubefed: .kubefed
    case .fedsim: .fedsim
    default: .karmada
    }
  }

  var nameTTL: SimDuration {
    switch self {
    case .federationV1: .seconds(180)
    // dns_config.service_ttl.
    case .consulPeering, .consulWAN: .zero
    default: .seconds(5)
    }
  }

  /// Gives `watches` the habits that no key of a scenario sets.
  func shape(_ watches: inout PeerWatchSettings) {
    switch self {
    case .consulPeering: watches.actAsPeering()
    case .consulWAN: watches.waitsEvenly = true
    case .nomad, .serf, .fedsim: break
    // No server of etcd ends a watch.
    case .makeMirror: watches.watchLifetime = PeerWatchSettings.endless
    case .clustermesh: watches.actAsClusterMesh()
    default: watches.actAsInformers()
    }
  }

  var backoff: ClosedRange<SimDuration> {
    switch self {
    // ReplicationBackoff.
    case .nomad: .seconds(30) ... .seconds(30)
    // maxRetryBackoffPeering.
    case .consulPeering: .seconds(2) ... .seconds(64)
    // replicationDefaultMaxRetryWait; up to a tenth is added there.
    case .consulWAN: .seconds(1) ... .seconds(120)
    default: PeerWatchSettings.informerBackoff
    }
  }

  /// Silence after which who listens asks for a sign of life, or Consul's peers send one unasked;
  /// nil for two thirds of that.
  var keepalive: SimDuration? {
    switch self {
    case .clustermesh, .consulPeering: .seconds(15)
    default: nil
    }
  }

  /// The waits of who writes copies, where changes can be given up.
  var copyRetry: RetryPolicy? { self == .linkerd ? .linkerd : nil }

  /// The time after which copies are held against their originals again: for Linkerd the ResyncTime
  /// of its informers.
  var compareEvery: SimDuration { .seconds(self == .linkerd ? 600 : 300) }

  /// Silence after which a cluster counts as gone to those who listen to it.
  var streamDeadAfter: SimDuration {
    switch self {
    // etcd's keepalive of 15 s and 25 s (pkg/kvstore/etcd.go).
    case .clustermesh: .seconds(40)
    // Who dials pings after 30 s of silence, and waits for 10 s (leader_peering.go).
    case .consulPeering: .seconds(40)
    default: .seconds(45)
    }
  }
}
