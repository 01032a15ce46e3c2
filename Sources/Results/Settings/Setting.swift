/// A key of `Outcome.settings`, or another scenario key that a report may name. Its raw value is
/// its path in saved results, in which `*` stands for the name of a service, a load or a step.
package enum Setting: String, CaseIterable, Sendable {
  case rtt, bandwidth, window, loss, warmup
  case jitter = "network.jitter"
  case faultLength = "faults.for"
  case faultDiskDelay = "faults.extra"
  case faultLoss = "faults.loss"
  case faultRTT = "faults.rtt"
  case stepTime = "steps.takes"
  case defect = "steps.*.defect"

  case members = "groups.members"
  case leader = "groups.leader"
  case etcdPreset = "groups.preset"
  case electionTimeout = "groups.electionTimeout"
  case preVote = "groups.preVote"
  case requestTimeout = "groups.requestTimeout"
  case quota = "groups.quota"
  case compactEvery = "groups.compactEvery"
  case disk = "groups.disk"
  case diskThroughput = "groups.diskThroughput"
  case requestCPU = "groups.processing.request"
  case applyTime = "groups.processing.apply"
  case keyWalk = "groups.processing.keyWalk"
  case keyWrite = "groups.processing.keyWrite"
  case watchEvent = "groups.processing.watchEvent"

  case clientTimeout = "load.timeout"
  case keepAlive = "load.keepAlive"
  case clientMembers = "load.members"
  case clientFailover = "load.failover"
  case keyCount = "load.keys.count"
  case valueSize = "load.valueSize"
  case leaseTTL = "load.lease.ttl"
  case watchProcessing = "load.watch.processing"
  case session = "load.session"
  case objective = "load.objective"
  case connection = "load.connection"
  case ignoreTTL = "load.ignoreTTL"
  case calledService = "load.*.service"
  case closedLoopClients = "load.*.clients"

  case replicas = "services.*.replicas"
  case endpoints = "services.*.endpoints"
  case exportedAt = "services.*.exportedAt"
  case ports = "services.*.ports"
  case regions = "services.*.regions"
  case routing = "services.*.routing"
  case spread = "services.*.spread"
  case nodeCheck = "services.*.nodeCheck"
  case globalBalancer = "services.*.globalBalancer"
  case balancerTTL = "services.*.globalBalancer.ttl"
  case podRate = "services.*.podRate"
  case maxReplicas = "services.*.maxReplicas"
  case targetUtilization = "services.*.targetUtilization"
  case volumes = "services.*.volumes"
  case replication = "services.*.replication"
  case failoverTime = "services.*.failoverTime"
  case promoteAfter = "services.*.promoteAfter"
  case replicationLag = "services.*.replicationLag"
  case synchronous = "services.*.synchronous"
  case synchronousStandby = "services.*.synchronousStandby"
  case lockTTL = "services.*.patroni.ttl"

  case nodeGrace = "kubernetes.nodeGrace"
  case toleration = "kubernetes.toleration"
  case taintEvery = "kubernetes.taintEvery"
  case controllerRate = "kubernetes.calls"
  case deleteLostNodesAfter = "kubernetes.deleteLostNodesAfter"
  case outOfServiceAfter = "kubernetes.outOfServiceAfter"
  case maxPods = "kubernetes.maxPods"
  case nodeStart = "kubernetes.autoscaler.nodeStart"
  case maxNodesPerZone = "kubernetes.autoscaler.maxNodesPerZone"
  case podStart = "kubernetes.podStart"
  case leaseDuration = "kubernetes.election.leaseDuration"
  case renewDeadline = "kubernetes.election.renewDeadline"
  case localAPIServer = "kubernetes.localAPIServer"
  case largeZoneAbove = "kubernetes.largeZoneAbove"
  case kubeletCalls = "kubernetes.kubeletCalls"
  case connectionTimeout = "kubernetes.connectionTimeout"
  case apiBalancer = "kubernetes.balancer"
  case etcdServers = "kubernetes.etcdServers"
  case seats = "kubernetes.seats"
  case kubernetesElectionTimeout = "kubernetes.etcd.electionTimeout"

  case gitOpsTool = "gitops.tool"
  case gitOpsCluster = "gitops.cluster"
  case gitOpsInterval = "gitops.interval"
  case gitOpsWait = "gitops.wait"
  case gitOpsWave = "gitops.wave"
  case repository = "gitops.repository"
  case skipAfter = "gitops.skipAfter"
  case webhook = "gitops.webhook"

  case federationPreset = "federation.preset"
  case federatedServices = "federation.services"
  case hub = "federation.hub"
  case health = "federation.health"
  case evictAfter = "federation.evictAfter"
  case clocksAhead = "federation.clocksAhead"
  case conflicts = "federation.conflicts"
  case endpointChoice = "federation.endpointChoice"
  case staleEndpoints = "federation.staleEndpoints"
  case nameTTL = "federation.nameTTL"
  case streamDeadAfter = "federation.streamDeadAfter"
  case watchBackoff = "federation.backoff.max"
  case batchLimit = "federation.batchLimit"
  case listEvery = "federation.listEvery"
  case mirrorBeside = "federation.mirrorBeside"
  case restartAfter = "federation.restartAfter"
  case deletion = "federation.placement.deletion"
  case division = "federation.placement.division"
  case soak = "federation.placement.soak"
  case hubWave = "federation.placement.wave"
  case hubWorkers = "federation.controllers.workers"
  case hubCalls = "federation.controllers.calls"
  case hubWrites = "federation.controllers.writes"
  case agentWrites = "federation.controllers.agentWrites"
  case exports = "federation.controllers.exports"
  case electAtHub = "federation.controllers.electAtHub"
  case reportEvery = "federation.controllers.reportEvery"
  case firstRetry = "federation.controllers.retry.min"
  case retryBackoff = "federation.controllers.retry.max"

  // These are facts about a scenario, which `--set` does not accept.
  case isManaged = "kubernetes.managed"
  case hostedNear = "gitops.hostedNear"
  case connectionsEndAt = "load.connection.endsAt"
  case hasRandomLeader = "groups.leader.isRandom"
  case memberLabel = "groups.members.*.label"
  case loadPeriod = "load.*.period"
  case tooFewConnections = "load.connectionCount.tooFew"

  /// Returns the path for the service, load or step `owner`. Without one, it applies to all.
  package func path(of owner: String = "") -> String {
    rawValue.replacing("*.", with: owner.isEmpty ? "" : "\(owner).")
  }

  /// The settings of a service, load or step, with the parts of their paths around its name.
  private static let patterns: [(setting: Setting, prefix: String, suffix: String)] =
    allCases.compactMap { setting in
      let parts = setting.rawValue.split(separator: "*").map(String.init)
      return parts.count == 2 ? (setting, parts[0], parts[1]) : nil
    }

  /// Returns the setting and the owner for which `path(of:)` gives `path`; nil if it has no owner.
  static func owned(at path: String) -> (setting: Setting, owner: String)? {
    for (setting, prefix, suffix) in patterns where path.hasPrefix(prefix) && path.hasSuffix(suffix)
    {
      let owner = path.dropFirst(prefix.count).dropLast(suffix.count)
      if !owner.isEmpty { return (setting, String(owner)) }
    }
    return nil
  }
}

extension [String: String] {
  /// The value of `setting` among the settings of an outcome.
  package subscript(setting: Setting, of owner: String = "") -> String? {
    get { self[setting.path(of: owner)] }
    set { self[setting.path(of: owner)] = newValue }
  }
}
