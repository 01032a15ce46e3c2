import FedsimControlPlane
import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimSimKernel

// The presets for Consul, Nomad and Serf.
extension FederationPreset {
  func configureHashiCorp(_ plan: inout FederationPlan) {
    if self == .consulWAN || self == .nomad {
      // The other datacenters or regions replicate the first, which is the primary.
      (plan.strategy, plan.hub, plan.staleEndpoints) = (.snapshotDiff, 0, .withdraw)
      plan.system.forwardsLookups = true
    }
    // dns_config.service_ttl.
    if self == .consulWAN || self == .consulPeering { plan.nameTTL = .zero }
    switch self {
    case .consulPeering:
      plan.strategy = .peerWatch
      plan.watches.actAsPeering()
      // maxRetryBackoffPeering.
      plan.watches.backoff = .seconds(2) ... .seconds(64)
      // Peers send heartbeats every 15 s. The dialer pings after 30 s without a message, and waits
      // for 10 s (leader_peering.go).
      (plan.watches.keepalive, plan.watches.streamDeadAfter) = (.seconds(15), .seconds(40))
    case .consulWAN:
      // replicationDefaultMaxRetryWait. Consul adds up to 10% to each delay.
      (plan.watches.backoff, plan.watches.waitsEvenly) = (.seconds(1) ... .seconds(120), true)
      // ConfigReplicationApplyLimit; the entries are applied one at a time.
      plan.controllers.ownWrites = RateLimit(perSecond: 100, burst: 1)
    case .nomad:
      // ReplicationBackoff, and the interval between two replication rounds.
      plan.watches.backoff = .seconds(30) ... .seconds(30)
      plan.watches.listEvery = .milliseconds(100)
    default: (plan.strategy, plan.endpointChoice, plan.staleEndpoints) = (.gossip, .all, .withdraw)
    }
  }
}
