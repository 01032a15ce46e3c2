import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

// Leader transfers, rolling restarts, and rebuilding a cluster that has lost its quorum.
extension OperatorStep {
  /// The stages that each member goes through in a rolling restart.
  private enum RestartStage {
    static let (drain, handOver, stop, start, awaitHealth) = (0, 1, 2, 3, 4)
  }

  /// The intervals at which a draining and a restarted member are checked (assumed).
  private static let drainPoll: SimDuration = .milliseconds(10)
  private static let healthPoll: SimDuration = .milliseconds(500)
  /// The time for which a stopped member waits for its peers' connections before its process exits
  /// (etcd embed/etcd.go, Close).
  private static let peerListenerTimeout: SimDuration = .seconds(1)

  /// Transfers leadership. etcd's MoveLeader polls once per heartbeat interval (server.go), so its
  /// duration is a multiple of that.
  mutating func transferLeader(
    of cluster: ClusterID, to position: Int, _ system: inout SimulatedSystem
  ) {
    let id = MemberID(position: position)
    let poll = system.engine.plan.groups[cluster].heartbeat + MachinePlan.lateTimer
    guard let old = targets?.first else {
      guard let leader = system.engine.groups[cluster].leader else {
        return scheduleAdvance(Self.retryPause, &system.engine)
      }
      if system.engine.members[leader].id == id { return succeed(&system.engine) }
      lastError = system.engine.members[leader].problem(ofTransferTo: id)
      if lastError != nil { return fail(&system.engine) }
      targets = [leader]
      system.engine.transferLeadership(from: leader, to: id)
      return enter(1, wait: poll, &system.engine)
    }
    let isUp = system.engine.members[old].isUp
    if isUp, system.engine.members[old].knownLeader == id { return succeed(&system.engine) }
    if isUp, system.engine.now - stageBegan < Self.commandTimeout {
      return scheduleAdvance(poll, &system.engine)
    }
    lastError = .transferTimedOut
    fail(&system.engine)
  }

  /// Returns the member that the step is working on, or ends the step if none is left. It goes
  /// through the running members at `positions`, or only the leader if there are no positions.
  mutating func currentMemberOrFinish(
    among positions: [Int], of cluster: ClusterID, _ engine: inout Engine
  ) -> MemberIndex? {
    if targets == nil {
      let chosen =
        positions.isEmpty
        ? engine.members(matching: .leader(group: cluster.number))
        : positions.map { engine.groups[cluster].member(at: $0) }
      targets = chosen.filter { engine.members[$0].isUp && !engine.runtimes[$0].isRetired }
    }
    if targets?.first == nil { succeed(&engine) }
    return targets?.first
  }

  /// Restarts one member after another, and waits until each is healthy again.
  mutating func advanceRollingRestart(
    _ positions: [Int], of cluster: ClusterID, downFor down: SimDuration,
    _ change: StepPlan.MemberChange, _ system: inout SimulatedSystem
  ) {
    guard let member = currentMemberOrFinish(among: positions, of: cluster, &system.engine) else {
      return
    }
    let group = system.engine.plan.groups[cluster]
    let mayWait = system.engine.now - stageBegan < group.requestTimeout
    switch stage {
    case RestartStage.drain:
      // The member accepts no more requests, and waits up to one request timeout for those that it
      // has. Streams never end by themselves (etcd embed/etcd.go, Close).
      system.context.beginDraining(member)
      if mayWait, system.context.isBusy(member) {
        return scheduleAdvance(Self.drainPoll, &system.engine)
      }
      system.context.closeConnections(at: member, hostSurvives: true)
      enter(RestartStage.handOver, wait: .zero, &system.engine)
    case RestartStage.handOver:
      // A leader transfers its leadership before it stops (etcd server.go, Stop).
      if let successor = system.engine.leadershipSuccessor(of: member) {
        system.engine.transferLeadership(from: member, to: successor)
      }
      enter(RestartStage.stop, wait: group.heartbeat, &system.engine)
    case RestartStage.stop:
      if mayWait, system.engine.leadershipSuccessor(of: member) != nil {
        return scheduleAdvance(group.heartbeat, &system.engine)
      }
      system.crash(member, hostSurvives: true)
      let hasPeers = system.engine.members[member].roster.members.count > 1
      enter(
        RestartStage.start, wait: down + (hasPeers ? Self.peerListenerTimeout : .zero),
        &system.engine)
    case RestartStage.start:
      system.restart(member, with: system.engine.members[member].options.applying(change))
      enter(RestartStage.awaitHealth, wait: Self.healthPoll, &system.engine)
    default:
      guard system.engine.isHealthy(member) else {
        return scheduleAdvance(Self.healthPoll, &system.engine)
      }
      targets?.removeFirst()
      enter(RestartStage.drain, wait: .zero, &system.engine)
    }
  }

  /// Returns the current member of a rolling restart to service when the step has timed out.
  func abortRestart(
    _ change: StepPlan.MemberChange, _ system: inout SimulatedSystem
  ) {
    guard let member = targets?.first else { return }
    system.engine.setDraining(member, false)
    guard stage == RestartStage.start else { return }
    system.restart(member, with: system.engine.members[member].options.applying(change))
  }

  /// Stops all members of `cluster` after `preparation`, starts those at the positions `founders`
  /// as a new cluster, and waits for its leader. Without positions, all remaining members found it.
  mutating func rebuild(
    _ cluster: ClusterID, founders positions: [Int], from backup: StateSnapshot?,
    preparation: SimDuration, _ system: inout SimulatedSystem
  ) {
    let (all, heartbeat) = (
      system.engine.groups[cluster].members, system.engine.plan.groups[cluster].heartbeat
    )
    if stage == 0 { return enter(1, wait: preparation, &system.engine) }
    guard stage == 1 else {
      let hasLeader = system.engine.groups[cluster].leader != nil
      return hasLeader ? succeed(&system.engine) : scheduleAdvance(heartbeat, &system.engine)
    }
    let remaining = all.filter {
      !system.engine.runtimes[$0].isRetired && system.engine.runtimes[$0].hasEverRun
    }
    let founders = positions.isEmpty ? remaining : positions.map { all[$0] }
    guard !founders.isEmpty else { return fail("no member is left", &system.engine) }
    if backup == nil, system.engine.members[founders[0]].node.isLearner {
      // etcd removes the other members without making this one a voter (server/storage/util.go).
      system.crash(founders[0], hostSurvives: true)
      return fail(
        "etcd panics on a learner; instead, restore its database file with "
          + "`etcdutl snapshot restore --skip-hash-check`", &system.engine)
    }
    for member in all {
      system.crash(member, hostSurvives: true)
      if !founders.contains(member) { system.retire(member) }
    }
    system.engine.rebuild(cluster, founders: founders, from: backup)
    system.notifyClients(of: .clusterRebuilt(cluster, founders: founders))
    // Writes that the new cluster has lost must not make later reads count as stale.
    system.context.resetMemberStalenessLedger()
    for member in founders { system.startAndAddToEndpoints(member) }
    enter(2, wait: heartbeat, &system.engine)
  }
}

extension Engine {
  /// Returns the voter to which `member` transfers its leadership when it stops: the one that has
  /// been connected longest (etcd util.go, longestConnected). Returns nil if it is not the leader
  /// or has no such peer. The seed decides among peers that connected together.
  fileprivate func leadershipSuccessor(of member: MemberIndex) -> MemberID? {
    guard members[member].isLeader else { return nil }
    var best: (id: MemberID, rank: (SimTime, UInt64))?
    for (peer, since) in zip(groups[cluster(of: member)].members, connectionTimes(of: member)) {
      guard peer != member, let since,
        members[member].roster.member(members[peer].id)?.isLearner == false
      else { continue }
      let rank = (since, Draws(seed: seed, .tickPhase, runtimes[peer].station.key, 5).draw(0))
      if rank < best?.rank ?? (.distantFuture, 0) { best = (members[peer].id, rank) }
    }
    return best?.id
  }

  /// Returns whether `etcdctl endpoint health` would pass: `member` knows the actual leader and has
  /// caught up.
  fileprivate func isHealthy(_ member: MemberIndex) -> Bool {
    let cluster = cluster(of: member)
    guard members[member].isUp, let leader = groups[cluster].leader else { return false }
    return members[leader].id == members[member].knownLeader
      && members[member].appliedIndex + 100 >= groups[cluster].highestApplied
  }
}

extension MemberOptions {
  /// Returns these options with the changes that an operator makes during a restart.
  fileprivate func applying(_ change: StepPlan.MemberChange) -> MemberOptions {
    var options = self
    options.preVote = change.preVote ?? preVote
    options.snapshotEvery = change.snapshotEvery ?? snapshotEvery
    options.readRetryReusesContext = change.readRetryReusesContext ?? readRetryReusesContext
    if let version = change.version { options.server.adopt(version) }
    return options
  }
}
