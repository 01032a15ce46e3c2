import FedsimControlPlane
import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimSimKernel

// The presets for Consul, Nomad and Serf.
extension FederationPreset {
  /// The election timeout of the system's own servers; nil if its clusters run etcd.
  ///
  /// In hashicorp/raft, a follower checks after every one to two heartbeat timeouts whether it has
  /// had no contact for one. Its first round fails because the other follower still knows the
  /// leader or has voted for itself, so three servers need 2.9 heartbeat timeouts in the median.
  /// etcd's Raft needs 1.3 election timeouts, so its timeout has to be 2.2 times as long. The
  /// heartbeat timeout is 1 s times `raft_multiplier`, which is 5 in Consul and 1 in Nomad.
  package var electionTimeout: SimDuration? {
    switch self {
    case .consulWAN, .consulPeering: .seconds(11)
    case .nomad: .milliseconds(2_200)
    default: nil
    }
  }

  func configureHashiCorp(_ plan: inout FederationPlan) {
    plan.system.hasPortConflicts = false
    if self == .consulWAN || self == .nomad {
      // The other datacenters or regions replicate the first, which is the primary.
      (plan.strategy, plan.hub, plan.staleEndpoints) = (.snapshotDiff, 0, .withdraw)
      plan.system.forwardsLookups = true
      plan.system.lookupRouting = self == .nomad ? .nomad : .consul
      // Replication uses the same connections as lookups, and its stale reads land on followers.
      plan.watches.keepalive = LookupRouting.pingInterval
      plan.watches.streamDeadAfter = LookupRouting.pingInterval + LookupRouting.pingTimeout
      plan.watches.dialTimeout = LookupRouting.dialTimeout
      plan.watches.pollLag = LookupRouting.followerLag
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
