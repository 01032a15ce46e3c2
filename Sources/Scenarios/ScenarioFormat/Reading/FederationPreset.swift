import FedsimControlPlane
import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimSimKernel

/// The defaults of a real federation system. A scenario can change any of them.
package enum FederationPreset: String, CaseIterable {
  case karmadaPush = "karmada-push"
  case karmadaPull = "karmada-pull"
  /// The last Karmada release that evicted workloads from failed member clusters by default.
  case karmada111 = "karmada-1.11"
  /// Karmada 1.11 as its operator installs it, with shorter timeouts.
  case karmada111Operator = "karmada-1.11-operator"
  case ocm, clusternet, kubefed
  case federationV1 = "federation-v1"
  /// Argo CD and Rancher Fleet. A write to the hub stands for a revision that has been fetched.
  case argocd, fleet
  case lighthouse, clustermesh, linkerd, istio
  case consulPeering = "consul-peering"
  case consulWAN = "consul-wan"
  case nomad, serf
  case makeMirror = "make-mirror"
  /// The defaults that fedsim's authors would choose.
  case fedsim

  /// The federation of a scenario that sets nothing but this preset.
  var plan: FederationPlan {
    var plan = FederationPlan.defaults
    plan.system.name = rawValue
    // client-go's default rate limiter, for systems that do not set their own.
    plan.controllers.retry = .karmada
    switch self {
    case .karmadaPush, .karmadaPull, .karmada111, .karmada111Operator: configureKarmada(&plan)
    case .ocm, .clusternet, .kubefed, .federationV1, .fedsim: configureHub(&plan)
    case .argocd, .fleet: configureGitOps(&plan)
    case .lighthouse, .clustermesh, .linkerd, .istio: configureMesh(&plan)
    case .consulPeering, .consulWAN, .nomad, .serf: configureHashiCorp(&plan)
    case .makeMirror:
      plan.strategy = .naiveMirror
      // An etcd server never ends a watch.
      plan.watches.watchLifetime = PeerWatchSettings.endless
      plan.watches.pageSize = 1_000
      plan.watches.process = MirrorProcess()
      // etcdctl's keepalive timeout is 6 s, and gRPC pings at most every 10 s.
      (plan.watches.keepalive, plan.watches.streamDeadAfter) = (.seconds(10), .seconds(16))
      // gRPC's minConnectTimeout.
      plan.watches.dialTimeout = .seconds(20)
    }
    (plan.watches.costs, plan.system.hubCosts) = (copyCosts, hubCosts)
    return plan
  }

  private func configureKarmada(_ plan: inout FederationPlan) {
    plan.strategy = self == .karmadaPush ? .hubPush : .hubPull
    plan.watches.actAsInformers()
    // --kube-api-qps and --cluster-api-qps, with their bursts.
    plan.controllers.ownWrites = .karmada
    plan.controllers.electsAtHub = self != .karmadaPush
    // Imported EndpointSlices have the service's own name, so kube-proxy treats all alike.
    plan.endpointChoice = .all
    // The propagated object is a template (pkg/apis/policy/v1alpha1/propagation_helper.go).
    plan.placement.division = .duplicated
    plan.system.relaysServices = true
    plan.system.exportsPods = true
    plan.system.choosesByName = true
    plan.system.removesFirst = true
    plan.system.drawsReplicaTies = true
    // --graceful-eviction-timeout.
    plan.system.evictionLasts = .seconds(600)
    if self == .karmada111 || self == .karmada111Operator {
      plan.health = self == .karmada111 ? .karmada111 : .karmada111Operator
      plan.system.emptiesAfter = .zero
    } else {
      plan.health.preset = self == .karmadaPush ? .karmadaPush : .karmadaPull
      plan.system.emptiesAfter = plan.system.evictionLasts
      plan.system.evictions = .karmada
    }
  }

  private func configureHub(_ plan: inout FederationPlan) {
    plan.strategy = self == .kubefed || self == .federationV1 ? .hubPush : .hubPull
    if self != .fedsim { plan.watches.actAsInformers() }
    switch self {
    case .ocm:
      plan.health = HealthRule(.ocm, evictAfter: .zero)
      (plan.controllers.limit, plan.controllers.ownWrites) = (.ocm, .ocm)
      // Status feedback is polled.
      plan.controllers.reportEvery = .seconds(10)
      plan.system.driftLooks = SystemRules.ocmLooks
      // A ManifestWork has a finalizer, and is deleted as soon as its cluster leaves the decision.
      (plan.placement.deletion, plan.placement.division) = (.foreground, .duplicated)
      (plan.system.emptiesAfter, plan.system.evictionLasts) = (.zero, .zero)
      plan.system.removesFirst = true
    case .clusternet:
      plan.health = HealthRule(.clusternet, evictAfter: .zero)
      // DefaultThreadiness.
      plan.controllers.workers = 10
      plan.controllers.retry = .clusternet
      // The agent's client of the hub keeps client-go's default limit.
      (plan.controllers.limit, plan.controllers.ownWrites) = (.clientDefault, .clusternet)
      plan.endpointChoice = .all
      plan.placement.division = .duplicated
      plan.system.relaysServices = true
    case .kubefed:
      // --cluster-unavailable-delay.
      plan.health = HealthRule(.kubefed, evictAfter: .seconds(60))
      // --cluster-available-delay, after which the weights apply to all available clusters again.
      plan.health.failbackAfter = .seconds(20)
      // DefaultSyncControllerMaxConcurrentReconciles.
      plan.controllers.workers = 1
      plan.controllers.callsTogether = true
      (plan.controllers.limit, plan.controllers.ownWrites) = (.kubefed, .kubefedHost)
      plan.controllers.retry = .kubefed
      // A federated object has a finalizer.
      (plan.placement.deletion, plan.placement.division) = (.foreground, .duplicated)
      plan.system.keepsPlaces = true
      plan.system.driftDelay = .seconds(10)
    case .federationV1:
      // The health check is an assumption.
      plan.health = HealthRule(.kubefed, evictAfter: .zero)
      // Each write to a member builds a new client, so only the hub's limit has an effect.
      (plan.controllers.limit, plan.controllers.ownWrites) = (nil, .kubefed)
      (plan.controllers.workers, plan.controllers.callsTogether) = (1, true)
      plan.controllers.retry = RetryPolicy(base: .seconds(5), longest: .seconds(60))
      plan.nameTTL = .seconds(180)
    default:
      // No real system fences its member clusters.
      plan.health = HealthRule(.karmadaPull, evictAfter: .seconds(60), fenceAfter: .seconds(30))
      plan.controllers.retry = .fedsim
      (plan.endpointChoice, plan.staleEndpoints) = (.locality, .withdraw)
    }
  }

  private func configureGitOps(_ plan: inout FederationPlan) {
    plan.watches.actAsInformers()
    // Neither system moves objects between clusters, and drift correction is optional in both.
    (plan.placement.division, plan.placement.correctsDrift) = (.duplicated, false)
    if self == .argocd {
      plan.strategy = .hubPush
      // --operation-processors.
      plan.controllers.workers = 10
      (plan.controllers.limit, plan.controllers.retry) = (.argoCD, .argoCD)
      // This declares that a change can be dropped, so that convergence is not an invariant.
      plan.watches.copyRetry = .argoCD
    } else {
      plan.strategy = .hubPull
      // The chart's controller.reconciler.workers.bundle.
      plan.controllers.workers = 50
      // The agent's clients of the hub keep client-go's default limit. One patches the status of
      // BundleDeployments, and another reads the Content that each deployment needs.
      (plan.controllers.limit, plan.controllers.ownWrites) = (.clientDefault, .clientDefault)
      plan.controllers.retry = .fleet
      // Before it writes a BundleDeployment, the hub tries to delete that target's options Secret.
      plan.controllers.processing = APIServerCosts.read + APIServerCosts.write
      // enqueueDelay in drift_controller.go.
      plan.system.driftDelay = .seconds(5)
    }
  }

  private func configureMesh(_ plan: inout FederationPlan) {
    plan.strategy = self == .lighthouse ? .broker : .peerWatch
    plan.system.hasPortConflicts = self == .lighthouse
    plan.watches.actAsInformers()
    switch self {
    case .lighthouse:
      // Its agent keeps client-go's default limit.
      (plan.controllers.ownWrites, plan.controllers.exports) = (.clientDefault, .clientDefault)
      plan.watches.compareEvery = nil
      (plan.endpointChoice, plan.staleEndpoints) = (.localFirst, .withdrawAll)
      plan.system.takesClustersAlike = true
    case .clustermesh:
      plan.watches.actAsClusterMesh()
      plan.watches.pageSize = 256
      plan.system.exportsPods = true
      plan.system.electsLeader = false
      // The chart's etcd.qps for clustermesh-apiserver.
      plan.controllers.exports = RateLimit(perSecond: 20, burst: 20)
      // The etcd client's keepalive is 15 s, with a timeout of 25 s (pkg/kvstore/etcd.go).
      (plan.watches.keepalive, plan.watches.streamDeadAfter) = (.seconds(15), .seconds(40))
      // KVStoreMesh's etcd.qps, which is also its burst.
      plan.controllers.ownWrites = RateLimit(perSecond: 100, burst: 100)
      (plan.endpointChoice, plan.system.forgetsServices) = (.all, true)
    case .linkerd:
      // The ResyncTime of its informers.
      plan.watches.compareEvery = .seconds(600)
      (plan.watches.copyRetry, plan.controllers.exports) = (.linkerd, .clientDefault)
      (plan.staleEndpoints, plan.system.peerHealth) = (.withdraw, .linkerdGateway)
    default:
      plan.system.proxy = ProxyRetries(connectTimeout: .seconds(10), retries: 2)
      // Istio prefers near endpoints only with outlier detection, which is off (loadbalancer.go).
      (plan.endpointChoice, plan.system.forgetsServices) = (.all, true)
    }
  }
}
