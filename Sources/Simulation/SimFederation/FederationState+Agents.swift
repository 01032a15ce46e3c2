import FedsimControllers
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// The inputs of the federation agents, and the execution of their effects.
extension FederationState {
  /// Starts the agents in their steady state, and schedules the services that are exported later.
  public mutating func start(_ engine: inout Engine) {
    for cluster in engine.groups.indices {
      startAgent(cluster, as: { .started(epoch: $0, isSettled: true) }, &engine)
    }
    discovery.scheduleExports(&engine)
    if setup.strategy.has(.makeMirror) || setup.strategy.hasPullAgents && setup.agents.electsAtHub {
      for cluster in engine.groups.indices where cluster != setup.authority {
        countExits(0, of: cluster, engine)
      }
    }
    for case .overreach(let group) in engine.plan.faults.map(\.kind) {
      countRefusedObjects(0, of: ClusterID(group), engine)
    }
  }

  /// Counts the objects that `cluster` requested although they are not shared with it.
  private func countRefusedObjects(_ count: Int, of cluster: ClusterID, _ engine: Engine) {
    let labels = engine.plan.labels(region: engine.region(of: cluster))
    engine.emit(.count(.refused, labels, Int64(count)))
  }

  /// Restarts the agents and pods of a region that has recovered. They have lost their memory.
  mutating func restartAgents(in region: Int, _ engine: inout Engine) {
    for cluster in engine.groups.indices {
      let hasPods = engine.region(of: cluster) == region && !transport.isFull[cluster]
      defer { if hasPods { reconcilePods(in: cluster, &engine) } }
      guard transport.region(of: cluster) == region else { continue }
      transport.network.endConnections(of: cluster, &engine)
      reconnectAgent(of: cluster, &engine)
      transport.hubLeases[cluster].reset()
      transport.recoveredAt[cluster] = engine.now
      checker.checkAllCursors(in: cluster, transport, engine)
      discovery.forgetRemoteServices(in: cluster, pods, at: engine.now)
      // The controllers of a Kubernetes cluster start when one of its candidates wins the Lease.
      if transport.isFull[cluster] {
        stepAgent(cluster, .serversStarted, &engine)
        reportEndedConnections(of: cluster, &engine)
      } else {
        startAgent(cluster, as: { .started(epoch: $0, isSettled: false) }, &engine)
        stopAgentIfCrashed(cluster, &engine)
      }
      guard setup.watches.process?.isBesideSource == true else { continue }
      for peer in setup.peers(of: cluster) { restartMirror(from: cluster, to: peer, &engine) }
    }
  }

  /// Starts the agent of `cluster` with the `input` for its new epoch.
  mutating func startAgent(
    _ cluster: ClusterID, as input: (UInt32) -> FederationAgent.Input, _ engine: inout Engine
  ) {
    checker.resetCallRate(of: cluster)
    let epoch = transport.beginEpoch(of: cluster, at: engine.now)
    stepAgent(cluster, input(epoch), &engine)
    for service in ready.indices {
      guard let object = pods.objects[service], let status = pods.members[service][cluster].status
      else { continue }
      stepAgent(cluster, .workloadChanged(object, status), &engine)
    }
  }

  /// Fires the timer of `component` in the agent of `cluster`, unless the agent is down.
  mutating func wake(
    _ component: AgentComponent, in cluster: ClusterID, _ engine: inout Engine
  ) {
    guard transport.refreshAgentIfRunning(cluster, engine) else { return }
    if case .mirror(let origin) = component {
      reportPartialData(from: origin, to: cluster, &engine)
    }
    stepAgent(cluster, .wake(component), &engine)
  }

  /// Tells an agent that its transaction was applied at `revision`, or that its comparison failed
  /// if that is nil. Does nothing if the agent has stopped waiting.
  public mutating func completeCommit(
    _ number: CommitNumber, at revision: Revision?, _ engine: inout Engine
  ) {
    guard let commit = transport.takeCommit(number) else { return }
    checker.clock.recordCommit(commit, setup, at: engine.now)
    let outcome: FederationAgent.Input =
      revision.map { .committed(commit.token, at: $0) } ?? .rejected(commit.token)
    stepAgent(commit.cluster, outcome, &engine)
  }

  /// Completes the transactions that went through an API server, and that the agent's store shows.
  mutating func deliverAwaitedCommits(in cluster: ClusterID, _ engine: inout Engine) {
    while let (number, revision) = transport.popAwaitedCommit(of: cluster, engine) {
      completeCommit(number, at: revision, &engine)
    }
  }

  /// Tells the agent that waits for a transaction, if any, that the outcome is unknown.
  public mutating func reportCommitOutcomeUnknown(_ number: CommitNumber, _ engine: inout Engine) {
    guard let commit = transport.takeCommit(number) else { return }
    stepAgent(commit.cluster, .outcomeUnknown(commit.token), &engine)
  }

  /// Tells the agent that waits for a transaction, if any, that its cluster is out of space.
  public mutating func reportNoSpace(_ number: CommitNumber, _ engine: inout Engine) {
    guard let commit = transport.takeCommit(number) else { return }
    stepAgent(commit.cluster, .noSpace(commit.token), &engine)
  }

  /// Times out the transactions of `cluster` whose deadline has passed.
  mutating func expireCommits(in cluster: ClusterID, _ engine: inout Engine) {
    while let number = transport.popExpiredCommit(of: cluster, at: engine.now) {
      reportCommitOutcomeUnknown(number, &engine)
    }
    transport.scheduleCommitTimeout(in: cluster, &engine)
  }

  /// Handles the crash of member `m`: its cluster's agent loses its transactions in flight, and
  /// switches to another member if necessary.
  public mutating func handleCrash(of m: MemberIndex, _ engine: inout Engine) {
    let cluster = engine.cluster(of: m)
    // The API server of a Kubernetes cluster reports the failure of a transaction itself.
    let inFlight = transport.isFull[cluster] ? [] : transport.removeCommitDeadlines(of: cluster)
    reconnectAgent(of: cluster, &engine)
    for number in inFlight { reportCommitOutcomeUnknown(number, &engine) }
  }

  /// Moves the agent of `cluster` to another member, unless its own answers again.
  mutating func leaveSilentMember(of cluster: ClusterID, _ engine: inout Engine) {
    transport.silentUntil[cluster] = engine.now
    guard transport.hasSilentMember(cluster, engine) else { return }
    handleCrash(of: transport.localMembers[cluster], &engine)
    publishMissedEndpoints(of: cluster, &engine)
  }

  /// Connects the agent of `cluster` to the cluster's first running member.
  public mutating func reconnectAgent(of cluster: ClusterID, _ engine: inout Engine) {
    if let member = transport.switchMember(of: cluster, engine) {
      notifyAgentOfStoreChange(member, &engine)
    }
  }

  /// Notifies the agent that reads member `m`, if there is one, that the store has changed.
  mutating func notifyAgentOfStoreChange(_ m: MemberIndex, _ engine: inout Engine) {
    let cluster = engine.cluster(of: m)
    guard transport.localMembers[cluster] == m, !transport.isDown(cluster, engine) else { return }
    stepAgent(cluster, .storeAdvanced, &engine)
    deliverAwaitedCommits(in: cluster, &engine)
  }

  /// Makes the compromised agent of `cluster` request from each peer all objects that are shared
  /// with that peer but not with `cluster`.
  public mutating func requestUnsharedObjects(by cluster: ClusterID, _ engine: inout Engine) {
    let catalogue = engine.keys.catalogue
    let hidden = engine.groups.indices.flatMap { catalogue.keys(ownedBy: $0) }
      .filter { !catalogue.isShared($0, with: cluster) }
    for peer in setup.peers(of: cluster) {
      let wanted = hidden.filter { catalogue.isShared($0, with: peer) }
      if !wanted.isEmpty { execute(.send(.wanted(wanted), to: peer, .control), cluster, &engine) }
    }
  }

  /// Passes `input` to the agent of `cluster` and executes the resulting effects.
  mutating func stepAgent(
    _ cluster: ClusterID, _ input: FederationAgent.Input, _ engine: inout Engine
  ) {
    if hasForeignChanges.contains(cluster) {
      hasForeignChanges.remove(cluster)
      transport.step(cluster, .storeAdvanced, into: &effects, &engine)
    }
    transport.step(cluster, input, into: &effects, &engine)
    let busyUntil = transport.endOfThrottling(in: cluster)
    if engine.now < busyUntil { checker.clock.pause(from: engine.now, to: busyUntil) }
    if effects.isEmpty { return }
    // An effect can cause a nested step, which needs an empty buffer.
    var pending: [AgentEffect] = []
    swap(&pending, &effects)
    pending.drain { execute($0, cluster, &engine) }
    effects = pending
  }

  /// Executes one effect of the agent of `cluster`.
  private mutating func execute(
    _ effect: AgentEffect, _ cluster: ClusterID, _ engine: inout Engine
  ) {
    if engine.tracesSystem { trace(effect, in: cluster, engine) }
    switch effect {
    case .send(let message, let peer, let cause):
      send(message, from: cluster, to: peer, cause, &engine)
    case .disconnect(let origin):
      transport.network.close(ClusterConnection(.watch, from: cluster, to: origin), &engine)
    case .commit(let token, let mutations, let work):
      if engine.disruptions.activeCount > 0 {
        transport.timeOutMemberIfSilent(of: cluster, &engine)
      }
      let isProposed = transport.propose(mutations, token, in: cluster, after: work, &engine)
      if !isProposed { stepAgent(cluster, .outcomeUnknown(token), &engine) }
    case .wake(let component, let time):
      engine.schedule(.wake(cluster, component), at: time, in: cluster)
    case .observe(.listing(let reason), let origin) where reason != .first && reason != .polled:
      replication.beginRelist(on: FederationLink(origin: origin, importer: cluster))
    case .observe(.exited, let origin): mirrorExited(from: origin, to: cluster, &engine)
    case .observe(.remoteWriteFailed, let destination):
      stepAgent(destination, .mirrorExited(cluster), &engine)
    case .observe(.listed, let origin):
      replication.endRelist(on: FederationLink(origin: origin, importer: cluster))
      discovery.relearnServices(of: origin, in: cluster, at: engine.now, engine)
    case .observe(.streamDead, let peer) where setup.peerHealth == nil && setup.authority == nil,
      .judged(let peer, .bad) where setup.authority == nil:
      impact.recordDetection(of: peer, by: cluster, engine)
    case .judged(let member, let verdict) where setup.authority != nil:
      checker.recordVerdict(verdict, on: member, engine)
      if verdict == .good {
        changes.recordReadmission(of: member)
        replication.moves.recordReadmission(of: member, at: engine.now)
      }
      guard verdict == .bad else { return }
      traceWorkload(.missed(member), in: setup.center, engine)
      failover.recordDetection(of: member, engine)
      replication.moves.recordDetection(of: member, at: engine.now)
    case .evicted(let member):
      checker.recordHubInputChange(at: engine.now)
      replication.moves.recordEviction(of: member, at: engine.now)
      traceWorkload(.givenUp(member), in: cluster, engine)
      if checker.misjudgedUntil[member] == .distantFuture {
        changes.recordWrongEviction(of: member)
      }
      failover.recordEviction(of: member, transport, engine)
    case .held(let object, let hold): replication.recordHold(hold, of: object, engine)
    case .stopped(let isFenced):
      engine.markExercised(.fenced)
      guard failover.recordFencing(isFenced, of: cluster, at: engine.now) else { return }
      if isFenced { engine.record(.impactSince(FaultImpact.fenced.rawValue, nil)) }
      fencePods(isFenced, in: cluster, &engine)
    case .refused(let count, let peer):
      countRefusedObjects(count, of: peer, engine)
    case .observe, .judged, .ignoredWrite: break
    }
  }
}
