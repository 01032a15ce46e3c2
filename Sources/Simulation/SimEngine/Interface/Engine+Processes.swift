import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimKernel

// Starting, stopping and pausing the processes of members.
extension Engine {
  /// Schedules the first tick of every member and the first compaction of every cluster.
  public mutating func start() {
    digest.combine(seed)
    for member in members.indices {
      var phase = Draws(seed: seed, .tickPhase, runtimes[member].station.key)
      let heartbeat = groups[cluster(of: member)].plan.heartbeat
      schedule(tickOf: member, after: phase.duration(below: heartbeat))
    }
    for cluster in groups.indices { scheduleFirstCompaction(of: cluster) }
  }

  /// Kills the process of `member`, or cancels its start. Returns whether it was up. Peers get
  /// "connection refused" if the host survives, and no response otherwise.
  public mutating func crash(_ member: MemberIndex, hostSurvives: Bool) -> Bool {
    runtimes[member].startsAt = nil
    guard members[member].isUp else { return false }
    recordActivity(at: member)
    emitTimeline(.crash, member)
    trace(member, .crashed)
    members[member].crash()
    runtimes[member].isHostDown = !hostSurvives
    runtimes[member].pauseCount = 0
    clearLeader(member)
    endConnections(of: member)
    for case .member(_, let event) in runtimes[member].deferred {
      if let slot = event.packetSlot { dropPacket(slot, at: member) }
    }
    (runtimes[member].deferred, runtimes[member].deferredWrites) = ([], [])
    return true
  }

  /// Starts the process of `member`, with new `options` if there are any, unless it is up, retired
  /// or held down. Returns true if it joined its cluster at once. Otherwise `advance` returns
  /// `memberStarted` when its database is open.
  public mutating func launch(_ member: MemberIndex, with options: MemberOptions? = nil) -> Bool {
    guard !members[member].isUp, !runtimes[member].isRetired, runtimes[member].startsAt == nil
    else { return false }
    if let options { runtimes[member].nextOptions = options }
    runtimes[member].isWaitingToStart = runtimes[member].holdCount > 0
    if runtimes[member].isWaitingToStart { return false }
    let ready = now + members[member].openingTime
    (runtimes[member].launchedAt, runtimes[member].startsAt) = (now, ready)
    if ready == now { return finishStarting(member) }
    schedule(.databaseOpened, for: member, at: ready, .control)
    return false
  }

  /// Restarts the Raft node of `member` if its database is due to be open. Returns whether it did.
  mutating func finishStarting(_ member: MemberIndex) -> Bool {
    guard runtimes[member].startsAt == now else { return false }
    (runtimes[member].startsAt, runtimes[member].isDraining) = (nil, false)
    let (options, cluster) = (runtimes[member].nextOptions, cluster(of: member))
    do throws(OptionsError) {
      try members[member].restart(
        with: options, at: now, books: &groups[cluster].traces, output: &output)
    } catch {
      emitViolation(of: "raft.restart", "\(runtimes[member].name) could not restart: \(error)")
      return false
    }
    (runtimes[member].nextOptions, runtimes[member].upSince) = (nil, now)
    runtimes[member].hasReadRetry = false
    peers.start(member, &connections, at: now)
    carryOutConnectionEffects()
    emitTimeline(.restart, member)
    updateReachableLeader(of: cluster)
    emitSample(.startUp, member, now - runtimes[member].launchedAt)
    beginCatchUp(of: member, since: runtimes[member].launchedAt)
    processOutput(of: member)
    schedule(tickOf: member, after: groups[cluster].plan.heartbeat)
    return true
  }

  /// Skips most of the first election timeout of a member that has just started: at once if it is
  /// alone, and otherwise when it has connected to two peers. It checks every 50 ms for 5 s (etcd
  /// server.go, adjustTicks).
  public mutating func shortenFirstElection(of member: MemberIndex) {
    let waited = now - runtimes[member].upSince
    let isAlone = members[member].roster.members.count == 1
    if isAlone || waited > .zero && connectionTimes(of: member).count(where: { $0 != nil }) > 2 {
      let ticks = groups[cluster(of: member)].plan.electionTicks - (isAlone ? 1 : 2)
      guard ticks > 0, !runtimes[member].isPaused else { return }
      step(member) { $0.advanceTicks(ticks, at: $1, books: &$2, output: &$3) }
    } else if waited < .seconds(5) {
      schedule(timer: .peerCheck, for: member, at: now + .milliseconds(50), .timer)
    }
  }

  /// Keeps `member` from starting until a matching call of `release`.
  public mutating func blockStart(_ member: MemberIndex) { runtimes[member].holdCount += 1 }

  /// Undoes one `blockStart`. Returns whether the member should be launched: it has run before, or
  /// its first start was blocked.
  public mutating func release(_ member: MemberIndex) -> Bool {
    runtimes[member].holdCount -= 1
    return runtimes[member].hasEverRun || runtimes[member].isWaitingToStart
  }

  public mutating func setRetired(_ member: MemberIndex, _ isRetired: Bool) {
    runtimes[member].isRetired = isRetired
  }

  public mutating func setDestroyed(_ member: MemberIndex, _ isDestroyed: Bool) {
    guard isDestroyed != runtimes[member].isDestroyed else { return }
    runtimes[member].isDestroyed = isDestroyed
    network.setHost(of: runtimes[member].station, isGone: isDestroyed)
    updateConnections()
  }

  public mutating func setDraining(_ member: MemberIndex, _ isDraining: Bool) {
    runtimes[member].isDraining = isDraining
  }

  /// Freezes the process of `member` until a matching call of `resume`.
  public mutating func pause(_ member: MemberIndex) {
    runtimes[member].pauseCount += 1
    updateReachableLeader(of: cluster(of: member))
  }

  /// Undoes one `pause`. After the last one, the events that were held back are delivered in order.
  /// Missed ticks are dropped, as they are by Go's ticker.
  ///
  /// Proposals come last. etcd reads all connections at once, and queues proposals separately
  /// (rafthttp/peer.go, propc), so a deposed leader forwards them instead of appending them.
  public mutating func resume(_ member: MemberIndex) {
    guard runtimes[member].isPaused else { return }
    runtimes[member].pauseCount -= 1
    if runtimes[member].isPaused { return }
    updateReachableLeader(of: cluster(of: member))
    for event in runtimes[member].deferred {
      agenda.schedule(
        event, at: now, packets.isProposal(event) ? .client : .message, actor: ActorID(member))
    }
    for event in runtimes[member].deferredWrites {
      schedule(wrapped: event, at: now, .client, actor: ActorID(member))
    }
    (runtimes[member].deferred, runtimes[member].deferredWrites) = ([], [])
  }

  /// Makes the stopped members `founders` a new cluster that replaces `cluster`. They start from
  /// `backup`, or from their own data if it is nil.
  public mutating func rebuild(
    _ cluster: ClusterID, founders: [MemberIndex], from backup: StateSnapshot?
  ) {
    let nodes = groups[cluster].members.map { members[$0].node }
    let index = max(nodes.map(\.lastIndex).max() ?? 0, groups[cluster].highestApplied) + 1_000
    let (term, ids) = ((nodes.map(\.term).max() ?? 0) + 1, founders.map { members[$0].id })
    var kept: LogIndex = 0
    for member in founders {
      kept = members[member].beginAnew(from: backup, members: ids, index: index, term: term)
    }
    emit(.clusterRebuilt(cluster, keptIndex: kept))
  }
}
