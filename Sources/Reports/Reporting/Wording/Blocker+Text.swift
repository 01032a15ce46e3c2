import FedsimFindings
import FedsimResults

extension Blocker {
  typealias Words = (title: String, text: String)

  /// Returns the label of the blocker in a table, and the noun phrase for it.
  func words(_ blockage: Blockage, service: String) -> Words {
    let place = blockage.place.map { " in \($0.noun)" } ?? ""
    return wordsAboutLoss(blockage) ?? words(place: place, service: service, blockage)
  }

  /// Returns the words of a blocker that follows from the loss of one of several clusters.
  private func wordsAboutLoss(_ blockage: Blockage) -> Words? {
    let name = blockage.cluster.map { "the cluster \($0)" } ?? "a cluster"
    switch self {
    case .clusterLost: return ("cluster lost", "the loss of \(name)")
    case .earlierWave:
      return (
        "earlier wave", "an earlier wave of the rollout that waits for \(name), which is lost"
      )
    default: break
    }
    guard let replicas = blockage.lostReplicas else { return nil }
    let owner = blockage.gitOpsTool.map { "\($0.name) does not move" } ?? "nothing moves"
    let ending =
      switch replicas {
      case .awaitHub: ", whose replicas the hub cannot move while it is down"
      case .moved: ""
      case .leftByHub: ", whose replicas the hub does not move"
      case .leftWithoutHub: ", whose replicas \(owner)"
      }
    return ("no nodes", "the loss of every node of \(name)\(ending)")
  }

  private func words(place: String, service: String, _ blockage: Blockage) -> Words {
    let tool = (blockage.gitOpsTool ?? .argocd).name
    return switch self {
    case .controlPlaneDown:
      ("no control plane", "the loss of the whole control plane\(place), and so of etcd's quorum")
    case .noQuorum: ("no quorum", "the loss of etcd's quorum\(place)")
    case .slowDisk: ("slow disk", "the slowed-down disk")
    case .etcdElection: ("etcd election", "the election of an etcd leader\(place)")
    case .reconnecting:
      ("TCP's backoff", "etcd members that wait for TCP to retransmit or reconnect\(place)")
    case .etcdBackoff:
      ("gRPC's backoff", "the API servers' backoff before they dial etcd again\(place)")
    case .oldLog:
      (
        "old logs",
        "candidates with old logs, which cannot win the election\(place)"
      )
    case .apiServers: ("no API server", "API servers that are down or restarting\(place)")
    case .manager: ("new manager", "the wait for a new controller manager\(place)")
    case .scheduler: ("new scheduler", "the wait for a new scheduler\(place)")
    case .partition: ("partition", "the partition")
    case .regionCutOff:
      ("region cut off", "a partition between a region's nodes and the control plane")
    case .packetLoss: ("packet loss", "packet loss between regions")
    case .linkDelay: ("link delay", "the delay that the fault adds to a link")
    case .hub: ("hub down", "the outage of the federation's hub")
    case .agent: ("agent down", "the wait for the hub's agent\(place)")
    case .gitOpsController: ("\(tool) down", "the outage of \(tool)'s controller")
    case .gitOpsPod where blockage.gitOpsTool == .flux:
      ("Flux down", "the replacement of Flux's only controller pod")
    case .gitOpsPod:
      (
        "Argo CD down",
        "Argo CD's only controller pod, which is not replaced while its Node exists"
      )
    case .healthChecks: ("health checks", "Flux's workers waiting for health checks")
    case .repository: ("no Git", "a Git repository that \(tool) cannot reach")
    case .rateLimit: ("rate limit", "the rate limit of the controllers")
    case .evictedByHub:
      ("eviction by the hub", "the hub's eviction of a running cluster, which removes its pods")
    case .grace:
      ("grace period", "the grace period before a silent node is marked NotReady")
    case .markingQueue:
      ("marking pods", "the rate limit at which pods are marked as not ready")
    default:
      wordsAboutDiscovery(service) ?? wordsAboutDatabase(service, blockage)
        ?? wordsAboutPods(place: place, service: service)
    }
  }

  private func wordsAboutDiscovery(_ service: String) -> Words? {
    switch self {
    case .keptEndpoints:
      (
        "stale endpoints",
        "the endpoints of an unreachable cluster, which the callers' cluster keeps"
      )
    case .watchTimeout:
      ("watch timeout", "stale endpoints, until the watch on their cluster times out")
    case .peerProbes:
      ("health probes", "stale endpoints, until the health probes of their cluster fail")
    case .endpointSync:
      ("synchronization", "a change of endpoints that has not reached the callers' cluster")
    case .stalePods:
      (
        "stale pod addresses",
        "stale endpoints of \(service), whose pods are gone but stay listed until the "
          + "synchronization catches up"
      )
    case .frozenRoutes:
      ("frozen routes", "routes that the callers' cluster cannot update without its control plane")
    case .withdrawnEndpoints:
      ("withdrawn endpoints", "the withdrawal of a cluster whose pods still answer")
    case .nameCache: ("DNS cache", "outdated addresses in the callers' DNS caches")
    case .ignoredTTL: ("ignored TTL", "clients that keep their first DNS answer")
    case .staticEndpoints:
      ("static endpoints", "a dead external endpoint, which nothing checks")
    case .ejection: ("ejection", "the wait until the callers' proxies eject a failing cluster")
    case .notExported:
      ("no export", "\(service) not being exported yet by any cluster that runs it")
    case .portConflict:
      (
        "port conflict",
        "a conflict of ports, in which the oldest export of \(service) excludes the others"
      )
    case .notShared: ("not shared", "exports that the federation does not copy there")
    case .emptyCluster: ("no endpoint", "asking only for a cluster that exports no endpoint")
    case .noPods: ("no endpoint", "\(service) having no endpoint in any cluster")
    case .hubFailover:
      ("hub failover", "\(service) having no endpoint until the hub moves its pods")
    default: nil
    }
  }

  private func wordsAboutDatabase(_ service: String, _ blockage: Blockage) -> Words? {
    let kind = blockage.database?.replication
    let elsewhere =
      kind == .managed
      ? " in another region" : blockage.hasSeveralClusters ? " in another cluster" : ""
    return switch self {
    case .failover: ("failover", "the failover of \(service)")
    case .lockExpiry:
      ("lock", "the wait until the lock of the primary of \(service) expires")
    case .lockRenewal:
      (
        "lock renewal",
        "renewals of the lock of \(service) that fail or time out, which makes it read-only"
      )
    case .failsafeTimeout:
      (
        "failsafe mode",
        "a replica of \(service) that failsafe mode cannot reach within 2 s while the lock "
          + "cannot be renewed"
      )
    case .promotion:
      ("promotion", "the wait for somebody to promote a replica of \(service)\(elsewhere)")
    case .noPromotion:
      ("no promotion", "a replica of \(service)\(elsewhere) that nobody promotes")
    case .onlyReplica:
      ("only replica", "the only replica of \(service), whose volume is in a lost zone")
    case .noReplica where blockage.database?.replicas == 1:
      ("no replica", "the loss of the only replica of \(service)")
    case .noReplica: ("no replica", "the loss of every replica of \(service)")
    case .noMajority:
      ("no majority", "the loss of a majority of the replicas of \(service)")
    case .staleReplicas:
      ("stale replicas", "the lack of a replica of \(service) that has all of its writes")
    case .noStandby:
      (
        "no standby",
        "writes of \(service) that wait for a synchronous replica that they cannot reach"
      )
    case .primaryCutOff:
      (
        "partition",
        "the partition that separates the callers from the "
          + "\(kind == .quorum ? "leader" : "primary") of \(service)"
      )
    default: nil
    }
  }

  private func wordsAboutPods(place: String, service: String) -> Words {
    switch self {
    case .toleration: ("toleration", "the pods' toleration of an unreachable node")
    case .markedNodes:
      ("nodes NotReady", "nodes that are marked NotReady, whose running pods leave the Service")
    case .evicted:
      ("eviction", "the eviction of running pods whose nodes were out of contact")
    case .podCrash: ("crash", "the crash of a pod")
    case .keptConnection:
      ("kept connections", "connections that stay with a dead or unreachable pod")
    case .unevenConnections:
      ("kept connections", "connections that stay with overloaded pods while other pods have room")
    case .podAutoscaler:
      ("autoscaling", "the time that the pod autoscaler needs to add pods")
    case .replicaLimit:
      ("replica limit", "an overload of \(service), whose autoscaler is at its limit")
    case .volumeDetach:
      ("volume", "the wait before a volume is detached from a dead node")
    case .endpoints: ("stale endpoints", "the wait until kube-proxy drops the dead pods")
    case .noPower: ("no power", "the wait for a node that returns before its pods are evicted")
    case .podRestart: ("pod restart", "the wait until a restarted node runs its pods again")
    case .taintsRestricted:
      ("taints held back", "the rule that holds back evictions while most of a zone is down")
    case .noNodes: ("no nodes", "the loss of every node\(place)")
    case .oldPod:
      (
        "old pod",
        "the StatefulSet\(service.isEmpty ? "" : " \(service)"), which replaces no pod "
          + "while its dead Node exists"
      )
    case .newNode: ("new node", "the wait for the autoscaler to add a node")
    case .nodeLimit:
      ("node limit", "full nodes, to which the autoscaler may add no more")
    case .noRoom: ("no room", "the lack of a ready node with room")
    case .spread:
      ("spread constraint", "a hard spread constraint that requires a zone without ready nodes")
    case .pinnedRegion:
      ("pinned region", "pods that may run only in a region without ready nodes")
    case .volumeZone: ("zone of the volume", "a volume in a zone without ready nodes")
    default: preconditionFailure("\(self) has no words")
    }
  }
}

extension DecodedSettings.GitOpsTool {
  fileprivate var name: String { self == .flux ? "Flux" : "Argo CD" }
}
