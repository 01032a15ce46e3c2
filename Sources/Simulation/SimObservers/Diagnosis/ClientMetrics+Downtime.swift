import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

extension ClientMetrics {
  /// Gaps shorter than this are not examined. They are attributed to the first stage found later.
  private static let shortestGap: SimDuration = .milliseconds(100)

  /// Updates the stage of every region whose clients have been without an answer for a while.
  mutating func sampleDowntime(_ context: ClientContext, _ clusters: ClusterMetrics) {
    for load in (0..<loads.count).lazy.map(LoadIndex.init) {
      let (cluster, target) = (loads[load].cluster, loads[load].target)
      sampleDowntime(of: load, at: cluster, context, clusters)
      if target != cluster { sampleDowntime(of: load, at: target, context, clusters) }
    }
  }

  private mutating func sampleDowntime(
    of load: LoadIndex, at cluster: ClusterID, _ context: ClientContext, _ clusters: ClusterMetrics
  ) {
    let (now, region) = (context.now, loads[load].region)
    // The meters often wait for the same request.
    var known: (request: OperationID, stage: DowntimeStage)?
    for i in outages[cluster][region].meters.indices {
      guard let start = outages[cluster][region].meters[i].gapStart,
        now - start >= Self.shortestGap,
        var request = outages[cluster][region].meters[i].newest, request.load == load
      else { continue }
      if context.operations.contains(request.id) {
        request = RequestSnapshot(request.id, context.operations[request.id])
      }
      if known?.request != request.id { known = nil }
      let stage = known?.stage ?? context.downtimeStage(of: request, in: phases.current, clusters)
      known = (request.id, stage)
      var wait = DowntimeTally.Wait(stage: stage, member: request.member)
      // A keepalive stream has no timeout, and repeats what was lost.
      if request.kind == .lease, stage == .clientTimeout || stage == .lostRequest {
        wait.stage = .slowRequests
      }
      if wait.stage == .slowRequests, i >= RegionOutages.firstMeterOfKinds {
        wait.delay = delays.longestWait(of: request, since: start, context)
      }
      outages[cluster][region].meters[i].enter(wait, at: now, periods)
    }
    if known != nil { outages[cluster][region].allowForSlowKinds(at: now) }
  }

  /// Returns how long `request`, which has succeeded, waited for an election or the end of a fault.
  func holdup(of request: Operation, _ engine: Engine) -> TypicalLatency.Holdup {
    let (group, faultEnd) = (
      engine.groups[loads[request.load].cluster], engine.disruptions.lastEnded
    )
    let election = group.leader.flatMap { engine.runtimes[$0].electedAt } ?? .zero
    return TypicalLatency.Holdup(
      time: max(request.intended, election, faultEnd) - request.intended,
      isFirstElection: group.electionCount == 1 && faultEnd <= request.intended)
  }
}

extension ClientContext {
  /// Returns what keeps `request`, the newest of its region, from succeeding.
  fileprivate func downtimeStage(
    of request: RequestSnapshot, in phase: RunPhase, _ clusters: ClusterMetrics
  ) -> DowntimeStage {
    switch request.failure {
    case .noEndpoint, .unavailable: return .noEndpoints
    case .etcd, .tooLargeToSend, .notOwner, .notFound: return .rejected
    default: break
    }
    if let call = request.call {
      guard call.deadFor != nil else { return .unreachable }
      return servingSites(of: call.service).isEmpty ? .noEndpoints : .deadEndpoints
    }
    if request.kind.namesService, engine.plan.federation?.system.forwardsLookups == true {
      return stage(ofRoutedLookup: request, in: phase, clusters)
    }
    let (member, load, entry) = (request.member, request.load, request.forwarder ?? request.member)
    let cluster = engine.cluster(of: member)
    let leader = engine.groups[cluster].reachableLeader
    let needsLeader = !request.kind.isSerializableRead && !request.kind.namesService
    let hasAlternative = clients[load.client].endpoints.members.contains { other in
      other != entry && canServe(other, load, needsLeader: needsLeader)
    }
    if needsLeader, leader == nil, !(hasAlternative && loads[load].plan.failsOver) {
      let stage = leaderlessStage(of: cluster, clusters)
      if stage == .noQuorum || stage == .startUp || awaitsElection(request) { return stage }
    }
    if request.isWaitingForConnection, isBackingOff(request.client) { return .clientBackoff }
    if let stage = stageOfConnection(from: request.client, to: entry) { return stage }
    if !canServe(entry, load, needsLeader: needsLeader && entry == member) {
      let isCutFromLeader =
        needsLeader && entry == member && canServe(entry, load, needsLeader: false)
        && leader.map { !engine.reaches(entry, from: $0) } == true
      if hasAlternative, request.failure != nil, !engine.members[entry].isUp { return .clientPause }
      if hasAlternative { return isCutFromLeader ? .memberCutOff : stageAtSilentMember(of: load) }
      return stage(
        ofOnlyMember: entry, of: load, needsOwnLeader: needsLeader && entry == member, under: leader
      )
    }
    if entry != member, let path = federation?.path(from: engine.cluster(of: entry), to: cluster),
      engine.network.isCut(path) || !engine.members[member].isUp
    {
      return .unreachable
    }
    if entry != member, isForwardStalled(from: engine.cluster(of: entry), to: cluster) {
      return .clientRetransmission
    }
    if needsLeader, let leader, let stage = stage(of: member, under: leader) { return stage }
    if engine.runtimes[member].catchUp != nil { return .catchUp }
    // A renewal also waits until the leader has applied its log.
    let appliers = [member, request.kind == .lease ? leader : nil].compactMap(\.self)
    if appliers.contains(where: { engine.members[$0].backendHeldUntil > now }) {
      return .backendBlocked
    }
    if needsLeader, let leader, request.sent < engine.runtimes[leader].electedAt ?? .zero {
      return .lostRequest
    }
    if request.failure != nil { return .clientPause }
    return request.sent < engine.disruptions.lastHeal ? .lostRequest : .slowRequests
  }

  /// Returns what `load` waits for at an unresponsive member. If its next request will go to
  /// another member anyway, no timeout ends that wait.
  private func stageAtSilentMember(of load: LoadIndex) -> DowntimeStage {
    let plan = loads[load].plan
    if case .closed = plan.arrivals { return .clientTimeout }
    let movesOn = [.inTurn, .leader].contains(plan.memberChoice) && !plan.failsOver
    return movesOn ? .lostRequest : .clientTimeout
  }

  /// Returns why `entry` cannot serve the clients of `load`, which have no other member to turn to.
  private func stage(
    ofOnlyMember entry: MemberIndex, of load: LoadIndex, needsOwnLeader: Bool,
    under leader: MemberIndex?
  ) -> DowntimeStage {
    if engine.runtimes[entry].isDraining, engine.isRunning(entry) { return .gracefulStop }
    if engine.runtimes[entry].startsAt != nil { return .startUp }
    let peers = engine.groups[engine.cluster(of: entry)].members
    let isPinned = clients[load.client].endpoints.members.count < peers.count
    let hasUnusedPeer = peers.contains { peer in
      leader == nil && needsOwnLeader
        ? canServe(peer, load, needsLeader: false) && engine.reachesQuorum(peer)
        : canServe(peer, load, needsLeader: needsOwnLeader)
    }
    guard isPinned, hasUnusedPeer else { return .unreachable }
    let isCutOff =
      needsOwnLeader
      && !(leader.map { engine.reaches(entry, from: $0) } ?? engine.reachesQuorum(entry))
    return isCutOff && canServe(entry, load, needsLeader: false) ? .memberCutOff : .pinnedMember
  }

  /// Returns whether a new leader would serve `request`. Otherwise it waits for the end of a cut.
  private func awaitsElection(_ request: RequestSnapshot) -> Bool {
    let cluster = engine.cluster(of: request.member)
    if let entry = request.forwarder {
      let path = federation?.path(from: engine.cluster(of: entry), to: cluster)
      return path.map(engine.network.isCut) != true
    }
    return clients[request.load.client].endpoints.members.contains { member in
      !engine.isCut(clients[request.load.client][member].path)
        && (!engine.isRunning(member) || engine.reachesQuorum(member))
    }
  }

  /// Returns why the connection to a serving `member` is stalled although no partition cuts it; nil
  /// if it is not. Packet loss counts as slow requests, which have a delay of their own.
  private func stageOfConnection(from client: ClientIndex, to member: MemberIndex) -> DowntimeStage?
  {
    let connection = clients[client][member].connection
    guard engine.connections[connection].isStalled, engine.isServing(member),
      !engine.isCut(clients[client][member].path)
    else { return nil }
    return engine.connections[connection].isBackingOff ? .clientRetransmission : .slowRequests
  }

  /// Returns whether the connection for forwarded requests still waits after a cut.
  private func isForwardStalled(from entry: ClusterID, to owner: ClusterID) -> Bool {
    let connection = ClusterConnection(.forwards, from: entry, to: owner)
    guard let state = federation?.transport.network.state(of: connection, engine) else {
      return false
    }
    return state.isBackingOff || state.isDialing
  }

  /// Returns what keeps `member` from following `leader`; nil if it does.
  func stage(of member: MemberIndex, under leader: MemberIndex) -> DowntimeStage? {
    guard engine.isRunning(member) else { return .memberDown }
    if let obstacle = engine.obstacle(between: member, andLeader: leader) { return obstacle }
    guard engine.members[member].node.lead == .none else { return nil }
    let deposesLeader = engine.members[member].node.term > engine.members[leader].node.term
    return deposesLeader && !engine.members[member].options.preVote
      ? .forcedElection : .unknownLeader
  }

  /// Returns why `cluster` has no leader that a majority can reach.
  func leaderlessStage(of cluster: ClusterID, _ clusters: ClusterMetrics) -> DowntimeStage {
    guard let obstacle = engine.obstacleToElection(in: cluster) else {
      return clusters.electionStage(of: cluster)
    }
    let isStarting = engine.groups[cluster].members.contains { engine.runtimes[$0].startsAt != nil }
    return obstacle == .noQuorum && isStarting ? .startUp : obstacle
  }

  /// Returns what keeps a lookup of Consul or Nomad from succeeding.
  private func stage(
    ofRoutedLookup request: RequestSnapshot, in phase: RunPhase, _ clusters: ClusterMetrics
  )
    -> DowntimeStage
  {
    let (load, plan) = (request.load, loads[request.load].plan)
    let (home, cluster) = (
      engine.cluster(of: request.forwarder ?? request.member), engine.cluster(of: request.member)
    )
    let peers = engine.groups[cluster].members
    let known = clients[load.client].endpoints.members
    guard known.contains(where: { canServe($0, load, needsLeader: false) }) else {
      return known.count < engine.groups[home].members.count ? .pinnedMember : .unreachable
    }
    let paths = [
      federation?.path(from: home, to: cluster), federation?.path(from: cluster, to: home),
    ]
    let isCut = paths.contains { $0.map(engine.network.isCut) == true }
    // The paths between clusters belong to their first members, which may be cut off alone.
    let isClusterCut =
      isCut && engine.reachesQuorum(peers[0])
      && engine.reachesQuorum(engine.groups[home].firstMember)
    if isClusterCut || !peers.contains(where: { engine.isRunning($0) }) {
      let hasAlternative = plan.endpointsIn == nil && request.failure != .clusterUnreachable
      return hasAlternative ? .deadServer : .unreachable
    }
    if plan.consistency(of: request.kind) != .stale, engine.groups[cluster].reachableLeader == nil {
      return leaderlessStage(of: cluster, clusters)
    }
    if request.failure == .noClusterLeader { return .clientPause }
    return phase == .fault && hasLostServer ? .deadServer : .slowRequests
  }

  /// Whether a server is down or cut off, or has been.
  private var hasLostServer: Bool {
    engine.disruptions.lastHeal > .zero
      || engine.members.indices.contains {
        !engine.reachesQuorum($0) || engine.runtimes[$0].upSince > engine.measuredFrom
      }
  }

  /// Returns whether `member` would answer a request of `load` now.
  private func canServe(_ member: MemberIndex, _ load: LoadIndex, needsLeader: Bool) -> Bool {
    guard canConnect(load.client, to: member), !engine.runtimes[member].isPaused else {
      return false
    }
    guard needsLeader else { return true }
    guard let leader = engine.groups[engine.cluster(of: member)].reachableLeader else {
      return false
    }
    return !engine.members[member].node.isLearner && engine.reaches(member, from: leader)
  }
}

extension RequestFailure {
  /// The stage in which a closed loop awaits this error for a lost request; nil for no timeout.
  var timedOutStage: DowntimeStage? {
    switch self {
    case .deadline: .lostUntilClientTimeout
    case .timedOut, .timedOutAfterLeaderFailure, .timedOutAfterConnectionLoss:
      .lostUntilServerTimeout
    default: nil
    }
  }
}
