import FedsimResults

/// What is known of the system in which a `Blocker` holds up a recovery.
package struct Blockage: Equatable, Sendable {
  /// What happens to the replicas of a cluster that has lost all of its nodes.
  package enum LostReplicas: Sendable { case awaitHub, moved, leftByHub, leftWithoutHub }

  package var hasSeveralClusters: Bool = false
  /// The name of the cluster that waits, and its role; nil if it is unknown or the only one.
  package var cluster: String?
  package var place: ClusterRole?
  package var gitOpsTool: DecodedSettings.GitOpsTool?
  /// The settings of the service that waits.
  package var database: DecodedSettings.Service?
  /// Nil unless the blocker is the loss of every node of one of several clusters.
  package var lostReplicas: LostReplicas?

  /// The blockage of which nothing is known.
  package static let unknown: Blockage = Blockage()
}

extension Blocker {
  /// Returns the part of a breakdown that the blocker has caused. `cluster` and `service` are the
  /// names of those that were waiting, if they are known.
  package func part(
    _ amount: Int64, cluster: String? = nil, service: String = "", in outcome: Outcome
  ) -> Breakdown.Part {
    if self == .etcdElection,
      var elections = outcome.failingElections(in: CauseScope(cluster: cluster))
    {
      elections.affected = [service]
      return Breakdown.Part(.shortName, elections, amount)
    }
    let blockage = blockage(of: cluster, service, in: outcome)
    let names = [
      namesCluster && blockage.place != nil ? cluster : nil, namesService ? service : nil,
    ]
    let cause = RootCause(
      .blocker(self), .blocked(self, blockage), key: setting(blockage, for: amount, in: outcome),
      of: service, naming: names.compactMap(\.self))
    var part = Breakdown.Part(.shortName, cause, amount)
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

  private func blockage(of cluster: String?, _ service: String, in outcome: Outcome) -> Blockage {
    let configuration = outcome.configuration
    var blockage = Blockage(hasSeveralClusters: outcome.clusters.count > 1)
    blockage.gitOpsTool = configuration.gitOpsTool
    blockage.database = configuration.service(service)
    blockage.cluster = blockage.hasSeveralClusters ? cluster : nil
    let isHub =
      cluster != nil && [configuration.hub, configuration.gitOpsCluster].contains(cluster)
    blockage.place =
      isHub && configuration.gitOpsTool == nil ? .hub : blockage.cluster.map(ClusterRole.member)
    guard self == .noNodes, blockage.cluster != nil else { return blockage }
    let isHubDown = outcome.hasData(.deployBlockedBy, filter: Labels(.kind, Self.hub.rawValue))
    blockage.lostReplicas =
      switch outcome.system?.failover {
      case .on: isHubDown ? .awaitHub : .moved
      case .off: .leftByHub
      case .noHub, nil: .leftWithoutHub
      }
    return blockage
  }

  /// Returns the setting that controls a wait of `time` nanoseconds; nil if none does.
  private func setting(_ blockage: Blockage, for time: Int64, in outcome: Outcome) -> Setting? {
    switch blockage.lostReplicas {
    case .moved:
      // The hub's toleration begins only when it has noticed the loss.
      let noticed = outcome.value(.failover, .max, filter: FailoverStage.detected.filter).merged
      return noticed ?? .max < time / 2 ? .evictAfter : nil
    case .leftByHub: return .evictAfter
    default: break
    }
    return switch self {
    case .earlierWave: blockage.gitOpsTool == nil ? .hubWave : .skipAfter
    case .gitOpsPod: blockage.gitOpsTool == .flux ? .toleration : .deleteLostNodesAfter
    default: blockage.database.flatMap(setting(ofDatabase:)) ?? usualSetting
    }
  }

  private func setting(ofDatabase database: DecodedSettings.Service) -> Setting? {
    switch self {
    case .failover: .failoverTime
    case .lockExpiry: .lockTTL
    case .promotion, .noPromotion: .promoteAfter
    case .onlyReplica: .replication
    case .noReplica where database.replicas == 1: .replicas
    case .noReplica, .noMajority: database.hasFixedEndpoints ? .endpoints : .regions
    case .staleReplicas:
      database.isNeverPromoted && database.replication != .quorum ? .promoteAfter : nil
    case .noStandby: .synchronous
    default: nil
    }
  }

  private var usualSetting: Setting? {
    switch self {
    case .controlPlaneDown, .noQuorum: .members
    case .slowDisk: .faultDiskDelay
    case .partition, .regionCutOff: .faultLength
    case .packetLoss: .faultLoss
    case .linkDelay: .faultRTT
    case .healthChecks: .gitOpsWait
    case .rateLimit, .markingQueue: .controllerRate
    case .evictedByHub, .hubFailover: .evictAfter
    case .grace: .nodeGrace
    case .keptEndpoints, .withdrawnEndpoints: .staleEndpoints
    case .watchTimeout: .streamDeadAfter
    case .nameCache: .nameTTL
    case .ignoredTTL: .ignoreTTL
    case .staticEndpoints: .endpointChoice
    case .notExported: .exportedAt
    case .portConflict: .ports
    case .toleration, .evicted: .toleration
    case .keptConnection, .unevenConnections: .connection
    case .podAutoscaler: .targetUtilization
    case .replicaLimit: .maxReplicas
    case .volumeDetach, .oldPod: .outOfServiceAfter
    case .newNode: .nodeStart
    case .nodeLimit: .maxNodesPerZone
    case .noRoom: .maxPods
    case .spread: .spread
    default: nil
    }
  }
}
