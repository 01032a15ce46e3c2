import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Finds what delays the copies between two clusters at this moment.
struct LagDiagnosis: Sendable {
  @Indirect var setup: FederationSetup

  /// Whether a mirror can pass over a change, and so never copy it.
  var mayDropChanges: Bool { !setup.keepsOrder && setup.strategy.mirrorsPeers }

  /// What a copy waits for if nothing holds it up.
  var usualCause: LagCause {
    switch setup.strategy.carrier {
    case .gossip: .gossip
    case .list, .watch, .push: .transit
    }
  }

  /// Returns whether the mirror of `link` will never copy the missing change at `revision`.
  func hasDropped(_ revision: Revision, on link: FederationLink, _ transport: FederationTransport)
    -> Bool
  {
    mayDropChanges && transport.agents[link.importer].hasDropped(revision, of: link.origin)
  }

  /// Returns why the mirror of `link` has dropped changes.
  func causeOfDrop(on link: FederationLink, _ transport: FederationTransport, _ engine: Engine)
    -> LagCause
  {
    if engine.groups[link.importer].alarmCount > 0 { return .quota }
    if case .stopped = transport.agents[link.importer].mirrorBlocker(of: link.origin) {
      return .mirrorStopped
    }
    return .skipped
  }

  /// Returns why the hub has evicted `member`, which is healthy.
  func causeOfEviction(of member: ClusterID) -> LagCause {
    let offsets = setup.clockOffsets
    let isBehind = offsets[member, default: .zero] < offsets[setup.center, default: .zero]
    return isBehind && setup.placement?.health?.trustsTimestamps == true
      ? .clockBehind : .wronglyEvicted
  }

  /// Returns the pairs of clusters between which the copies on `link` travel.
  func hops(of link: FederationLink) -> [(ClusterID, ClusterID)] {
    let relay = setup.source(ofCopiesFrom: link.origin, at: link.importer) ?? link.origin
    return [(link.origin, relay), (relay, link.importer)].filter { $0.0 != $0.1 }
  }

  /// Returns whether a cluster on the way of `link` is down or cut off.
  func isInterrupted(
    _ link: FederationLink, _ transport: FederationTransport, _ engine: Engine
  ) -> Bool {
    for (from, to) in hops(of: link) {
      let isCut = isCut(from, to, transport, engine)
      if isCut || isDown(from, transport, engine) || isDown(to, transport, engine) { return true }
    }
    return false
  }

  /// Returns whether the way of `link` is cut, or a cluster on it lacks a quorum and has no member
  /// that is starting up.
  func isSevered(_ link: FederationLink, _ transport: FederationTransport, _ engine: Engine)
    -> Bool
  {
    func lacksQuorum(_ cluster: ClusterID) -> Bool {
      engine.obstacleToElection(in: cluster) == .noQuorum
        && engine.groups[cluster].members.allSatisfy { engine.runtimes[$0].startsAt == nil }
    }
    return hops(of: link).contains { from, to in
      isCut(from, to, transport, engine) || lacksQuorum(from) || lacksQuorum(to)
    }
  }

  /// Returns whether the way of `link` is cut although all of its clusters have a leader.
  func isPartitioned(
    _ link: FederationLink, _ transport: FederationTransport, _ engine: Engine
  ) -> Bool {
    let hops = hops(of: link)
    return hops.contains { isCut($0, $1, transport, engine) }
      && hops.flatMap { [$0, $1] }.allSatisfy { engine.groups[$0].reachableLeader != nil }
  }

  /// Returns whether a fault has more than doubled a delay on the way of `link`.
  func isSlowedDown(
    _ link: FederationLink, _ transport: FederationTransport, _ engine: Engine
  ) -> Bool {
    hops(of: link).contains { from, to in
      let (sender, receiver) = (transport.region(of: from), transport.region(of: to))
      guard sender != receiver, let path = transport.path(from: from, to: to) else { return false }
      let usual = engine.plan.links[sender * engine.plan.regions.count + receiver].oneWay
      return engine.network.medianDelay(of: path) > usual * 2
    }
  }

  private func isCut(
    _ one: ClusterID, _ other: ClusterID, _ transport: FederationTransport, _ engine: Engine
  ) -> Bool {
    let paths = [transport.path(from: one, to: other), transport.path(from: other, to: one)]
    return paths.compactMap(\.self).contains(where: engine.network.isCut)
  }

  /// Returns what currently delays the copies on `link`. With `pastHub`, the number of missing
  /// copies, it considers only those whose Work the hub has written.
  func lagCause(
    on link: FederationLink, pastHub: Int? = nil, _ transport: FederationTransport,
    _ engine: Engine
  ) -> LagCause {
    if isInterrupted(link, transport, engine) {
      let isRestarting = !transport.hubLeases[link.importer].isLeading
      return isRestarting && engine.disruptions.activeCount == 0 ? .agentRestart : .outage
    }
    // A hub writes a Work for each copy, whereas any other source only serves a watch.
    let isHubFull = link.origin == setup.authority && engine.groups[link.origin].isOutOfSpace
    if isHubFull { return .quota }
    for (_, to) in hops(of: link) where engine.groups[to].isOutOfSpace { return .quota }
    if !transport.silentUntil.isEmpty,
      let cause = silence(in: hops(of: link).flatMap { [$0, $1] }, transport, engine)
    {
      return cause
    }
    if setup.strategy.carrier == .push, link.origin == setup.center,
      let cause = stallCause(
        of: .init(.calls, from: link.origin, to: link.importer), transport, engine)
    {
      return cause
    }
    if transport.agents[link.origin].withholdsPushes(from: link.importer) { return .notReady }
    // A hub that pushes also holds up the copies for which it has not made a call yet.
    let needsHub = pastHub.map {
      setup.strategy.carrier == .push
        && transport.agents[link.origin].callCount(to: link.importer) < $0
    }
    if link.origin == setup.authority, needsHub ?? true, let cause = hubLagCause(transport, engine)
    {
      let committers = cause == .workers ? [link.origin, link.importer] : [link.origin]
      if committers.contains(where: { transport.hasCommitFromEarlierTerm(in: $0, engine) }) {
        return .lostCommit
      }
      if cause == .workers, awaitsLostCall(on: link, transport, engine) { return .lostCall }
      // Further workers would wait for the same lost packets.
      let waitsForPackets =
        cause == .workers && isRetransmitting(between: link.origin, and: link.importer, engine)
      return waitsForPackets ? .retransmission : cause
    }
    for (from, to) in hops(of: link) {
      if let cause = mirrorLagCause(from: from, to: to, transport, engine) { return cause }
    }
    if let hub = setup.authority, link.origin == hub {
      if awaitsLostCall(on: link, transport, engine) { return .lostCall }
      if transport.agents[hub].hasGivenUp(on: link.importer) { return .retriesExhausted }
    }
    return setup.placement?.rollout != nil && pastHub == nil ? .rollout : usualCause
  }

  /// Returns whether the hub waits for a call that a cut or an election has destroyed. One that
  /// still waits in its connection, or has only just left it, is not lost.
  private func awaitsLostCall(
    on link: FederationLink, _ transport: FederationTransport, _ engine: Engine
  ) -> Bool {
    let elected = engine.groups[link.importer].reachableLeader.flatMap {
      engine.runtimes[$0].electedAt
    }
    let recovery = max(engine.disruptions.lastHeal, elected ?? .zero)
    guard transport.agents[link.origin].awaitsCall(to: link.importer, sentBefore: recovery) else {
      return false
    }
    let connection = ClusterConnection(.calls, from: link.origin, to: link.importer)
    guard let state = transport.network.state(of: connection, engine) else { return true }
    return engine.now - state.lastResumption > ReplicationMonitor.convergedLag
  }

  /// Returns whether the agent of `cluster` waits for an etcd member that does not answer.
  func isSilent(_ cluster: ClusterID, _ transport: FederationTransport, _ engine: Engine) -> Bool {
    // A member can answer again before its timeout has passed.
    transport.isTimingOut(cluster) && transport.hasSilentMember(cluster, engine)
  }

  /// Returns the wait for a silent member in any of `clusters`, or else for a call of the hub that
  /// such a member has taken; nil if there is neither.
  private func silence(
    in clusters: some Collection<ClusterID>, _ transport: FederationTransport, _ engine: Engine
  ) -> LagCause? {
    if clusters.contains(where: { isSilent($0, transport, engine) }) { return .silentMember }
    let hasLostCall = clusters.contains { cluster in
      guard let end = transport.silentUntil[cluster], end != .distantFuture else { return false }
      return transport.agents[setup.center].awaitsCall(to: cluster, sentBefore: end)
    }
    return hasLostCall ? .lostCall : nil
  }

  func isDown(
    _ cluster: ClusterID, _ transport: FederationTransport, _ engine: Engine
  ) -> Bool {
    !transport.isLeading(cluster, engine) || engine.groups[cluster].reachableLeader == nil
  }

  /// Returns what delays the hub's controllers, or with `ofWorks` only those that write Works; nil
  /// if nothing does.
  func hubLagCause(_ transport: FederationTransport, _ engine: Engine, ofWorks: Bool = false)
    -> LagCause?
  {
    if isSilent(setup.center, transport, engine) { return .silentMember }
    let blocker =
      ofWorks
      ? transport.agents[setup.center].workBlocker : transport.agents[setup.center].hubBlocker
    return switch blocker {
    case .writeLimit: .hubWriteLimit
    case .callLimit: .callLimit
    case .workers: causeOfBusyWorkers(transport, engine)
    case .listing: .hubStart
    case .retryBackoff: .retryBackoff
    default: nil
    }
  }

  /// Returns the fault that holds the hub's workers, or else that there are too few of them.
  private func causeOfBusyWorkers(_ transport: FederationTransport, _ engine: Engine) -> LagCause {
    if let cause = silence(in: transport.silentUntil.keys, transport, engine) { return cause }
    if slowDiskBehindWorkers(transport, engine) != nil { return .slowDisk }
    let waitsForPackets = transport.agents[setup.center].mostlyAwaitsCalls { member in
      isRetransmitting(between: setup.center, and: member, engine)
    }
    if waitsForPackets { return .retransmission }
    let waitsForLink = transport.agents[setup.center].mostlyAwaitsCalls { member in
      isCongested(from: setup.center, to: member, engine)
    }
    return waitsForLink ? .link : .workers
  }

  /// Returns the cluster whose slowed-down disks hold the hub's workers; nil if there is none.
  func slowDiskBehindWorkers(_ transport: FederationTransport, _ engine: Engine) -> ClusterID? {
    if hasSlowDisk(setup.center, engine) { return setup.center }
    var slowMember: ClusterID?
    let areHeld = transport.agents[setup.center].mostlyAwaitsCalls { member in
      guard hasSlowDisk(member, engine) else { return false }
      slowMember = member
      return true
    }
    return areHeld ? slowMember : nil
  }

  /// Returns what delays the mirror in cluster `to` of cluster `from`; nil if nothing does.
  private func mirrorLagCause(
    from: ClusterID, to: ClusterID, _ transport: FederationTransport, _ engine: Engine
  ) -> LagCause? {
    let now = engine.now
    let stall = stallCause(of: ClusterConnection(.watch, from: to, to: from), transport, engine)
    let exhaustedLimit: LagCause? =
      switch transport.agents[to].exhaustedLimit(of: from) {
      case .writeLimit: .copyWriteLimit
      case .exportLimit: .exportLimit
      default: nil
      }
    switch transport.agents[to].mirrorBlocker(of: from) {
    case .writeLimit: return .copyWriteLimit
    case .exportLimit: return .exportLimit
    case .debounce: return .debounce
    case .claims:
      return stallCause(of: ClusterConnection(.calls, from: to, to: from), transport, engine)
        ?? (isRetransmitting(between: from, and: to, engine) ? .retransmission : .claims)
    case .callLimit: return .callLimit
    case .stopped: return .mirrorStopped
    case .retryBackoff: return .copyRetry
    case .reconnectBackoff:
      // A mirror of full lists also waits between two lists.
      return setup.strategy.carrier == .list && transport.agents[to].hasConnection(to: from)
        ? .listInterval : .reconnectBackoff
    case _ where stall != nil: return stall
    case _ where isCongested(from: from, to: to, engine): return .link
    case _ where transport.hasCommitFromEarlierTerm(in: to, engine): return .lostCommit
    case _ where exhaustedLimit != nil: return exhaustedLimit
    case _ where setup.watches.process?.isBesideSource == true: return .writeRoundTrips
    // Copies also pile up behind a slow commit, which a larger batch would not shorten.
    case .batchLimit where hasSlowDisk(to, engine), .copyWorkers where hasSlowDisk(to, engine):
      return nil
    case .batchLimit: return .batchLimit
    case .copyWorkers: return .copyWorkers
    case .listing where setup.strategy.carrier != .list: return .relist
    case .silence(let since)
    where since < engine.disruptions.lastHeal && now - since > ReplicationMonitor.convergedLag:
      // Nothing waits in the connection or has just left it, so the server has lost the stream.
      let watch = transport.network.state(of: ClusterConnection(.watch, from: to, to: from), engine)
      return now - (watch?.lastResumption ?? .zero) > ReplicationMonitor.convergedLag
        ? .deadStream : nil
    case _ where isRetransmitting(between: from, and: to, engine): return .retransmission
    default: return nil
    }
  }

  /// Returns what `connection` still waits for after a cut; nil if it is not waiting.
  private func stallCause(
    of connection: ClusterConnection, _ transport: FederationTransport, _ engine: Engine
  ) -> LagCause? {
    guard let state = transport.network.state(of: connection, engine) else { return nil }
    if state.isDialing { return .connectRetry }
    guard state.isStalled, let retransmission = state.nextRetransmission else { return nil }
    guard connection.purpose == .watch,
      let timeout = transport.agents[connection.client].watchDeadline(of: connection.server)
    else { return .retransmissionBackoff }
    // The timer that fires first ends the silence.
    return retransmission < timeout ? .retransmissionBackoff : .deadStream
  }

  /// Returns whether a fault adds a notable time to the commits of `cluster`.
  private func hasSlowDisk(_ cluster: ClusterID, _ engine: Engine) -> Bool {
    let members = engine.groups[cluster].members
    let slow = members.filter { engine.members[$0].disk.extra >= OverloadMeter.saturatedWait }
    return slow.count > members.count / 2 || slow.contains { $0 == engine.groups[cluster].leader }
  }

  /// Slow start only takes round trips, and is no sign of a link that is too small.
  private func isCongested(from: ClusterID, to: ClusterID, _ engine: Engine) -> Bool {
    let link = engine.region(of: from) * engine.network.regionCount + engine.region(of: to)
    return Congestion.DelayCause.allCases.filter { $0 != .slowStart }.contains {
      engine.network.congestion.backlog(by: $0, on: link, at: engine.now)
        >= OverloadMeter.saturatedWait
    }
  }

  private func isRetransmitting(between a: ClusterID, and b: ClusterID, _ engine: Engine) -> Bool {
    [(a, b), (b, a)].contains { from, to in
      let link = engine.region(of: from) * engine.network.regionCount + engine.region(of: to)
      return engine.network.congestion.backlog(by: .loss, on: link, at: engine.now) > .zero
    }
  }
}

extension LagCause {
  /// Whether a mirror that nothing holds up has this cause, so that it cannot explain a change
  /// which the mirror has already passed.
  var isOfWorkingMirror: Bool { self == .transit || self == .writeRoundTrips }
}
