import FedsimResults

extension Blocker {
  private typealias Words = (title: String, text: String, setting: Setting?)

  /// Returns the label of the blocker in a table, and its cause. `cluster` and `service` are the
  /// names of those that were waiting, if they are known.
  func part(
    _ amount: Int64, cluster: String? = nil, service: String = "", in outcome: Outcome
  ) -> Breakdown.Part {
    if self == .etcdElection,
      let elections = outcome.failingElections(in: CauseScope(cluster: cluster))
    {
      return Breakdown.Part("etcd elections", elections, amount)
    }
    let configuration = outcome.configuration
    let isHub =
      cluster != nil && [configuration.hub, configuration.gitOpsCluster].contains(cluster)
    let place =
      isHub && configuration.gitOpsTool == nil
      ? " in the hub"
      : outcome.clusters.count > 1 ? cluster.map { " in the cluster \($0)" } ?? "" : ""
    let (title, text, key) =
      wordsAboutLoss(of: outcome.clusters.count > 1 ? cluster : nil, for: amount, in: outcome)
      ?? words(place: place, service: service, in: outcome)
    let names = [namesCluster && !place.isEmpty ? cluster : nil, namesService ? service : nil]
    let cause = RootCause(.blocker(self), text, key, of: service, naming: names.compactMap(\.self))
    var part = Breakdown.Part(title, cause, amount)
    part.staleService = isStaleDiscovery ? service : nil
    // A wait for a new node that is shorter than its start has ended with the fault.
    part.outlastsTimers =
      strandsPods
      || self == .newNode && amount < outcome.configuration.duration(of: .nodeStart) ?? 0
    return part
  }

  /// Whether it is another cause in each cluster.
  private var namesCluster: Bool {
    stopsAPI && self != .slowDisk
      || [.manager, .scheduler, .agent, .earlierWave, .noNodes].contains(self)
  }

  /// Whether it is another cause for each service.
  private var namesService: Bool {
    switch self {
    case .podAutoscaler, .spread: false
    case .stalePods, .noPods, .hubFailover, .notExported, .lockRenewal, .failsafeTimeout,
      .primaryCutOff, .oldPod:
      true
    default: !isCommonToServices
    }
  }

  /// Returns the words of a blocker that follows from the loss of `cluster`, which is one of
  /// several.
  private func wordsAboutLoss(of cluster: String?, for time: Int64, in outcome: Outcome) -> Words? {
    let (name, tool) = (cluster.map { "the cluster \($0)" } ?? "a cluster", outcome.gitOpsTool)
    switch self {
    case .clusterLost: return ("cluster lost", "the loss of \(name)", nil)
    case .earlierWave:
      let text = "an earlier wave of the rollout that waits for \(name), which is lost"
      return ("earlier wave", text, tool == nil ? .hubWave : .skipAfter)
    case .noNodes where cluster != nil:
      let text = "the loss of every node of \(name)"
      let isHubDown = outcome.hasData(.deployBlockedBy, filter: Labels(.kind, Self.hub.rawValue))
      // The hub's toleration begins only when it has noticed the loss.
      let noticed = outcome.value(.failover, .max, filter: FailoverStage.detected.filter).merged
      return switch outcome.system?.failover {
      case .on where isHubDown:
        ("no nodes", "\(text), whose replicas the hub cannot move while it is down", nil)
      case .on: ("no nodes", text, noticed ?? .max < time / 2 ? .evictAfter : nil)
      case .off: ("no nodes", "\(text), whose replicas the hub does not move", .evictAfter)
      case .noHub, nil:
        (
          "no nodes",
          "\(text), whose replicas \(tool.map { "\($0) does not move" } ?? "nothing moves")", nil
        )
      }
    default: return nil
    }
  }

  private func words(place: String, service: String, in outcome: Outcome) -> Words {
    let tool = outcome.gitOpsTool ?? "Argo CD"
    return switch self {
    case .controlPlaneDown:
      (
        "no control plane", "the loss of the whole control plane\(place), and so of etcd's quorum",
        .members
      )
    case .noQuorum: ("no quorum", "the loss of etcd's quorum\(place)", .members)
    case .slowDisk: ("slow disk", "the slowed-down disk", .faultDiskDelay)
    case .etcdElection: ("etcd election", "the election of an etcd leader\(place)", nil)
    case .reconnecting:
      ("TCP's backoff", "etcd members that wait for TCP to retransmit or reconnect\(place)", nil)
    case .etcdBackoff:
      ("gRPC's backoff", "the API servers' backoff before they dial etcd again\(place)", nil)
    case .oldLog:
      (
        "old logs",
        "candidates with old logs, which cannot win the election\(place)", nil
      )
    case .apiServers: ("no API server", "API servers that are down or restarting\(place)", nil)
    case .manager: ("new manager", "the wait for a new controller manager\(place)", nil)
    case .scheduler: ("new scheduler", "the wait for a new scheduler\(place)", nil)
    case .partition: ("partition", "the partition", .faultLength)
    case .regionCutOff:
      ("region cut off", "a partition between a region's nodes and the control plane", .faultLength)
    case .packetLoss: ("packet loss", "packet loss between regions", .faultLoss)
    case .linkDelay: ("link delay", "the delay that the fault adds to a link", .faultRTT)
    case .hub: ("hub down", "the outage of the federation's hub", nil)
    case .agent: ("agent down", "the wait for the hub's agent\(place)", nil)
    case .gitOpsController: ("\(tool) down", "the outage of \(tool)'s controller", nil)
    case .gitOpsPod where tool == "Flux":
      ("Flux down", "the replacement of Flux's only controller pod", .toleration)
    case .gitOpsPod:
      (
        "Argo CD down",
        "Argo CD's only controller pod, which is not replaced while its Node exists",
        .deleteLostNodesAfter
      )
    case .healthChecks: ("health checks", "Flux's workers waiting for health checks", .gitOpsWait)
    case .repository: ("no Git", "a Git repository that \(tool) cannot reach", nil)
    case .rateLimit: ("rate limit", "the rate limit of the controllers", .controllerRate)
    case .evictedByHub:
      (
        "eviction by the hub", "the hub's eviction of a running cluster, which removes its pods",
        .evictAfter
      )
    case .grace:
      ("grace period", "the grace period before a silent node is marked NotReady", .nodeGrace)
    case .markingQueue:
      ("marking pods", "the rate limit at which pods are marked as not ready", .controllerRate)
    default:
      wordsAboutDiscovery(service) ?? wordsAboutDatabase(service, in: outcome)
        ?? wordsAboutPods(place: place, service: service)
    }
  }

  private func wordsAboutDiscovery(_ service: String) -> Words? {
    switch self {
    case .keptEndpoints:
      (
        "stale endpoints",
        "the endpoints of an unreachable cluster, which the callers' cluster keeps",
        .staleEndpoints
      )
    case .watchTimeout:
      (
        "watch timeout", "stale endpoints, until the watch on their cluster times out",
        .streamDeadAfter
      )
    case .peerProbes:
      ("health probes", "stale endpoints, until the health probes of their cluster fail", nil)
    case .endpointSync:
      ("synchronization", "a change of endpoints that has not reached the callers' cluster", nil)
    case .stalePods:
      (
        "stale pod addresses",
        "stale endpoints of \(service), whose pods are gone but stay listed until the "
          + "synchronization catches up", nil
      )
    case .frozenRoutes:
      (
        "frozen routes", "routes that the callers' cluster cannot update without its control plane",
        nil
      )
    case .withdrawnEndpoints:
      (
        "withdrawn endpoints", "the withdrawal of a cluster whose pods still answer",
        .staleEndpoints
      )
    case .nameCache: ("DNS cache", "outdated addresses in the callers' DNS caches", .nameTTL)
    case .ignoredTTL: ("ignored TTL", "clients that keep their first DNS answer", .ignoreTTL)
    case .staticEndpoints:
      ("static endpoints", "a dead external endpoint, which nothing checks", .endpointChoice)
    case .ejection: ("ejection", "the wait until the callers' proxies eject a failing cluster", nil)
    case .notExported:
      ("no export", "\(service) not being exported yet by any cluster that runs it", .exportedAt)
    case .portConflict:
      (
        "port conflict",
        "a conflict of ports, in which the oldest export of \(service) excludes the others", .ports
      )
    case .notShared: ("not shared", "exports that the federation does not copy there", nil)
    case .emptyCluster: ("no endpoint", "asking only for a cluster that exports no endpoint", nil)
    case .noPods: ("no endpoint", "\(service) having no endpoint in any cluster", nil)
    case .hubFailover:
      ("hub failover", "\(service) having no endpoint until the hub moves its pods", .evictAfter)
    default: nil
    }
  }

  private func wordsAboutDatabase(_ service: String, in outcome: Outcome) -> Words? {
    let database = outcome.configuration.service(service)
    let kind = database.replication
    let placement: Setting = database.hasFixedEndpoints ? .endpoints : .regions
    let elsewhere =
      kind == .managed
      ? " in another region" : outcome.clusters.count > 1 ? " in another cluster" : ""
    return switch self {
    case .failover: ("failover", "the failover of \(service)", .failoverTime)
    case .lockExpiry:
      ("lock", "the wait until the lock of the primary of \(service) expires", .lockTTL)
    case .lockRenewal:
      (
        "lock renewal",
        "renewals of the lock of \(service) that fail or time out, which makes it read-only", nil
      )
    case .failsafeTimeout:
      (
        "failsafe mode",
        "a replica of \(service) that failsafe mode cannot reach within 2 s while the lock "
          + "cannot be renewed", nil
      )
    case .promotion:
      (
        "promotion", "the wait for somebody to promote a replica of \(service)\(elsewhere)",
        .promoteAfter
      )
    case .noPromotion:
      ("no promotion", "a replica of \(service)\(elsewhere) that nobody promotes", .promoteAfter)
    case .onlyReplica:
      (
        "only replica", "the only replica of \(service), whose volume is in a lost zone",
        .replication
      )
    case .noReplica where database.replicas == 1:
      ("no replica", "the loss of the only replica of \(service)", .replicas)
    case .noReplica: ("no replica", "the loss of every replica of \(service)", placement)
    case .noMajority:
      ("no majority", "the loss of a majority of the replicas of \(service)", placement)
    case .staleReplicas:
      (
        "stale replicas", "the lack of a replica of \(service) that has all of its writes",
        database.isNeverPromoted && kind != .quorum ? .promoteAfter : nil
      )
    case .noStandby:
      (
        "no standby",
        "writes of \(service) that wait for a synchronous replica that they cannot reach",
        .synchronous
      )
    case .primaryCutOff:
      (
        "partition",
        "the partition that separates the callers from the "
          + "\(kind == .quorum ? "leader" : "primary") of \(service)", nil
      )
    default: nil
    }
  }

  private func wordsAboutPods(place: String, service: String) -> Words {
    switch self {
    case .toleration: ("toleration", "the pods' toleration of an unreachable node", .toleration)
    case .markedNodes:
      (
        "nodes NotReady", "nodes that are marked NotReady, whose running pods leave the Service",
        nil
      )
    case .evicted:
      ("eviction", "the eviction of running pods whose nodes were out of contact", .toleration)
    case .podCrash: ("crash", "the crash of a pod", nil)
    case .keptConnection:
      ("kept connections", "connections that stay with a dead or unreachable pod", .connection)
    case .unevenConnections:
      (
        "kept connections", "connections that stay with overloaded pods while other pods have room",
        .connection
      )
    case .podAutoscaler:
      ("autoscaling", "the time that the pod autoscaler needs to add pods", .targetUtilization)
    case .replicaLimit:
      ("replica limit", "an overload of \(service), whose autoscaler is at its limit", .maxReplicas)
    case .volumeDetach:
      ("volume", "the wait before a volume is detached from a dead node", .outOfServiceAfter)
    case .endpoints: ("stale endpoints", "the wait until kube-proxy drops the dead pods", nil)
    case .noPower: ("no power", "the wait for a node that returns before its pods are evicted", nil)
    case .podRestart: ("pod restart", "the wait until a restarted node runs its pods again", nil)
    case .taintsRestricted:
      ("taints held back", "the rule that holds back evictions while most of a zone is down", nil)
    case .noNodes: ("no nodes", "the loss of every node\(place)", nil)
    case .oldPod:
      (
        "old pod",
        "the StatefulSet\(service.isEmpty ? "" : " \(service)"), which replaces no pod "
          + "while its dead Node exists",
        .outOfServiceAfter
      )
    case .newNode: ("new node", "the wait for the autoscaler to add a node", .nodeStart)
    case .nodeLimit:
      ("node limit", "full nodes, to which the autoscaler may add no more", .maxNodesPerZone)
    case .noRoom: ("no room", "the lack of a ready node with room", .maxPods)
    case .spread:
      (
        "spread constraint", "a hard spread constraint that requires a zone without ready nodes",
        .spread
      )
    case .pinnedRegion:
      ("pinned region", "pods that may run only in a region without ready nodes", nil)
    case .volumeZone: ("zone of the volume", "a volume in a zone without ready nodes", nil)
    default: preconditionFailure("\(self) has no words")
    }
  }
}

extension Outcome {
  /// The name of the GitOps tool; nil without one.
  var gitOpsTool: String? { configuration.gitOpsTool.map { $0 == .flux ? "Flux" : "Argo CD" } }
}
