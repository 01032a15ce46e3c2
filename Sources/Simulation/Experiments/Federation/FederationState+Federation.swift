import Federation
import KeyValue
import Plans
import RaftCore
import RaftHost
import SimKernel
import SimNetwork
import Workloads

extension FederationState {
  /// Starts the control planes.
  mutating func startFederation(_ engine: inout Engine) {
    for cluster in engine.groups.indices { startPlane(cluster, isSettled: true, &engine) }
    scheduleExports(&engine)
  }

  private mutating func startPlane(
    _ cluster: ClusterID, isSettled: Bool = false, _ engine: inout Engine
  ) {
    let epoch = epochs[cluster]
    epochs[cluster] = epoch + 1
    // A process that starts anew has made no calls.
    for peer in engine.groups.indices where epoch > 0 {
      callLimits[FederationLink(origin: cluster, importer: peer)] = nil
    }
    for number in openCommits[cluster].removeAll() { _ = takeCommit(number) }
    if !isSettled {
      checkCursors(in: cluster, &engine)
      forgetServices(in: cluster, &engine)
    }
    step(plane: cluster, .started(epoch: epoch + 1, isSettled: isSettled), &engine)
  }

  /// The store that a cluster's control plane reads.
  mutating func localStore(_ cluster: ClusterID, _ engine: inout Engine) -> Store {
    engine.members[readsFrom[cluster]].store
  }

  mutating func step(
    plane cluster: ClusterID, _ input: FederationAgent.Input, _ engine: inout Engine
  ) {
    planes[cluster].step(
      input, store: engine.members[readsFrom[cluster]].store, catalogue: engine.keys.catalogue,
      now: engine.agenda.now, into: &effects)
    if let count = planes[cluster].backlog { engine.recorder.federation.waited(count) }
    carryOut(cluster, &engine)
  }

  private mutating func carryOut(_ cluster: ClusterID, _ engine: inout Engine) {
    if effects.isEmpty { return }
    // Executing one may cause others; the buffer is lent meanwhile.
    var taken: [PlaneEffect] = []
    swap(&taken, &effects)
    for i in taken.indices { carryOut(taken[i], of: cluster, &engine) }
    taken.removeAll(keepingCapacity: true)
    if effects.isEmpty { effects = taken }
  }

  private mutating func carryOut(
    _ effect: PlaneEffect, of cluster: ClusterID, _ engine: inout Engine
  ) {
    switch effect {
    case .send(let message, let peer, let cause):
      send(message, from: cluster, to: peer, cause, &engine)
    case .commit(let token, let mutations, let work):
      commit(token, mutations, for: cluster, after: work, &engine)
    case .wake(let part, let time):
      engine.agenda.schedule(
        .federationWake(cluster: cluster, part), at: max(time, engine.now), .control,
        actor: engine.actors.agents(of: cluster))
    case .observe(.listing(let reason), let origin) where reason != .first && reason != .polled:
      let link = FederationLink(origin: origin, importer: cluster)
      if relisting.insert(link).inserted { resyncs[link, default: 0] += 1 }
    case .observe(.listed, let origin):
      relisting.remove(FederationLink(origin: origin, importer: cluster))
      learnServices(of: origin, in: cluster, at: engine.now, &engine)
    case .observe(.streamDead, let origin) where setup.peerHealth == nil:
      noteLoss(of: origin, by: cluster, &engine)
    case .judged(let peer, let verdict) where setup.authority == nil:
      if verdict == .bad { noteLoss(of: peer, by: cluster, &engine) }
    case .refused(let count, let peer):
      engine.recorder.federation.refused(region: engine.groupRegion(peer), count: count)
    case .judged(let member, let verdict): noteVerdict(verdict, on: member, &engine)
    case .evicted(let member): noteEviction(of: member, &engine)
    case .stopped(let isDown): noteStop(isDown, in: cluster, &engine)
    case .observe: break
    }
  }

  mutating func send(
    _ message: PlaneMessage, from cluster: ClusterID, to peer: ClusterID, _ cause: TrafficCause,
    _ engine: inout Engine
  ) {
    guard let path = path(from: cluster, to: peer) else { return }
    if engine.keys.catalogue.hasSecrets { checkIsolation(message, to: peer, &engine) }
    if case .write = message { checkRate(from: cluster, to: peer, &engine) }
    var copies = 1
    if case .stream = message { copies = engine.plan.federation?.watchers ?? 1 }
    let bytes = message.wireBytes * copies
    engine.recorder.sent(
      .federation(cause), from: agents[cluster].region, to: agents[peer].region, bytes: bytes,
      messages: copies, at: engine.now)
    guard
      case .arrives(let arrival) = engine.network.send(
        on: path, bytes: bytes, connections: max(1, copies), at: engine.now)
    else { return refuse(message, from: cluster, to: peer, &engine) }
    if case .write = message {
      noteCall(from: cluster, oneWay: arrival - engine.now, at: engine.now)
    }
    deliver(message, from: cluster, to: peer, at: arrival, &engine)
  }

  private mutating func deliver(
    _ message: PlaneMessage, from cluster: ClusterID, to peer: ClusterID, at arrival: SimTime,
    _ engine: inout Engine
  ) {
    let packet = FederationPacket(from: cluster, to: peer, message: message)
    let slot = packets.insert(packet)
    engine.agenda.schedule(
      .federationArrived(slot), at: arrival, .message, actor: engine.actors.agents(of: peer))
  }

  /// Reports to the sender, after a round trip, that its connection was refused.
  private mutating func refuse(
    _ message: PlaneMessage, from cluster: ClusterID, to peer: ClusterID, _ engine: inout Engine
  ) {
    guard let answer = message.refusal,
      engine.isRefused(from: agents[cluster], to: agents[peer])
    else { return }
    let roundTrip = 2 * engine.plan.delay(from: agents[cluster], to: agents[peer])
    deliver(
      answer, from: peer, to: cluster, at: engine.now + SimDuration(nanoseconds: roundTrip), &engine
    )
  }

  mutating func receiveFederation(_ slot: UInt32, _ engine: inout Engine) {
    guard let packet = packets.remove(slot) else { return }
    engine.digest.combine(packet.message.digestWord)
    engine.digest.combine(UInt64(packet.message.wireBytes))
    let cluster = packet.to
    guard isPlaneUp(cluster, &engine) else { return }
    let isServing = isServing(cluster, &engine)
    planes[cluster].isServing = isServing
    step(plane: cluster, .message(packet.message, from: packet.from), &engine)
  }

  mutating func wakeFederation(_ cluster: ClusterID, _ part: PlanePart, _ engine: inout Engine) {
    guard isPlaneUp(cluster, &engine) else { return }
    let isServing = isServing(cluster, &engine)
    planes[cluster].isServing = isServing
    step(plane: cluster, .wake(part), &engine)
  }

  /// Whether the cluster's API server finds a member that knows a leader.
  private mutating func isServing(_ cluster: ClusterID, _ engine: inout Engine) -> Bool {
    for m in engine.groups[cluster].members
    where engine.members[m].isUp && !engine.runtimes[m].isPaused
      && engine.members[m].knownLeader != .none
    {
      return true
    }
    return false
  }

  private mutating func isPlaneUp(_ cluster: ClusterID, _ engine: inout Engine) -> Bool {
    !engine.lostRegions[agents[cluster].region]
  }

  /// A control plane's transaction goes to the member it stands beside.
  private mutating func commit(
    _ token: PlaneToken, _ mutations: [Mutation], for cluster: ClusterID, after work: SimDuration,
    _ engine: inout Engine
  ) {
    let m = readsFrom[cluster]
    guard engine.members[m].isUp, !engine.runtimes[m].isPaused else {
      return step(plane: cluster, .outcomeUnknown(token), &engine)
    }
    let writes = mutations.count - (token.part == .hub ? 0 : 1)
    let slot = commits.insert(
      Commit(cluster: cluster, member: m, token: token, since: engine.now, writes: writes))
    let number = CommitNumber(slot: slot, generation: commits.generation(of: slot))
    let isFirst = openCommits[cluster].nextDeadline == nil
    let deadline = engine.now + engine.groups[cluster].plan.requestTimeout
    openCommits[cluster].append(number, deadline: deadline)
    if isFirst { scheduleExpiry(ofCommitsIn: cluster, at: deadline, &engine) }
    engine.proposeAside(.mutations(mutations), request: MemberRequestID(number), at: m, after: work)
  }

  private mutating func scheduleExpiry(
    ofCommitsIn cluster: ClusterID, at deadline: SimTime, _ engine: inout Engine
  ) {
    engine.agenda.schedule(
      .federationExpiry(cluster: cluster), at: deadline, .control,
      actor: engine.actors.agents(of: cluster))
  }

  /// A control plane's transaction was applied, or its comparison failed.
  mutating func answerFederation(
    _ number: CommitNumber, _ result: Store.ApplyResult, _ engine: inout Engine
  ) {
    guard let commit = takeCommit(number) else { return }
    noteWork(commit, at: engine.now)
    let outcome: FederationAgent.Input =
      result.succeeded ? .committed(commit.token, at: result.revision) : .rejected(commit.token)
    step(plane: commit.cluster, outcome, &engine)
  }

  mutating func loseCommit(_ number: CommitNumber, _ engine: inout Engine) {
    guard let commit = takeCommit(number) else { return }
    step(plane: commit.cluster, .outcomeUnknown(commit.token), &engine)
  }

  private mutating func takeCommit(_ number: CommitNumber) -> FederationState.Commit? {
    guard commits.generation(of: number.slot) == number.generation else { return nil }
    return commits.remove(number.slot)
  }

  mutating func expireCommits(in cluster: ClusterID, _ engine: inout Engine) {
    while let number = popCommit(of: cluster, &engine) { loseCommit(number, &engine) }
    if let deadline = openCommits[cluster].nextDeadline {
      scheduleExpiry(ofCommitsIn: cluster, at: max(deadline, engine.now), &engine)
    }
  }

  private mutating func popCommit(of cluster: ClusterID, _ engine: inout Engine) -> CommitNumber? {
    let commits = commits
    return openCommits[cluster].popFirst(at: engine.now) { number in
      commits.generation(of: number.slot) == number.generation
    }
  }

  /// Member `m` died: its cluster's control plane turns to another.
  mutating func federationLost(member m: MemberPlace, _ engine: inout Engine) {
    let g = engine.runtimes[m].group
    let open = openCommits[g].removeAll()
    chooseReader(g, &engine)
    for number in open { loseCommit(number, &engine) }
  }

  /// The control plane of cluster `g` reads from its first member that runs.
  mutating func chooseReader(_ g: ClusterID, _ engine: inout Engine) {
    let old = readsFrom[g]
    let reader = engine.groups[g].members.first { engine.members[$0].isUp } ?? old
    guard reader != old else { return }
    readsFrom[g] = reader
    storeAdvanced(reader, &engine)
  }

  /// The store of member `m` changed; its cluster's control plane looks for news if it reads it.
  mutating func storeAdvanced(_ m: MemberPlace, _ engine: inout Engine) {
    let g = engine.runtimes[m].group
    if readsFrom[g] == m, isPlaneUp(g, &engine) { step(plane: g, .storeAdvanced, &engine) }
  }

  /// The control planes of a region come back with it, and remember nothing.
  mutating func restartAgents(in region: Int, _ engine: inout Engine) {
    let now = engine.now
    failover.backAt[region] = now
    for g in agents.indices where agents[g].region == region {
      chooseReader(g, &engine)
      startPlane(g, &engine)
      restartPods(in: g, &engine)
    }
  }
}
