import FedsimKeyValue
import FedsimSimKernel

// The calls between a hub and its member clusters: pushed copies, and agents' claims and reports.
extension FederationAgent {
  /// Queues a call for every object, because the agent does not know what other clusters have.
  mutating func queueAllCalls(_ context: AgentContext) {
    guard calls != nil else { return }
    for (key, _) in context.store.all() {
      noticeForCalls(key, context.catalogue.meaning(of: key), after: nil, context)
    }
  }

  /// Queues a report of the pods of `object`, if this cluster has it and knows their status.
  mutating func queueReadinessReport(of object: KeyID, _ context: AgentContext) {
    // The statuses of one Work are written in sequence, so this follows those of a rollout.
    guard workloads[object] != nil, calls?.purpose == .reports, rollouts[object] == nil,
      context.store.record(of: object) != nil
    else { return }
    let time = nextReport(after: context.now)
    let (key, hub) = (context.catalogue.key(.readiness(cluster), of: object), setup.center)
    calls?.add(key, for: hub, at: time)
  }

  /// Returns what `event` does to a copy, if that determines the calls of this agent.
  func change(in event: WatchEvent, _ role: ObjectRole, _ context: AgentContext) -> CopyChange {
    guard costs != nil, calls?.purpose == .reports, role == .object else { return .unchanged }
    let old = context.store.record(of: event.key, asOf: Revision(event.revision.rawValue - 1))
    return CopyChange(from: old?.value, to: event.value)
  }

  /// Queues the call that a `change` of `key` requires. Without one, the agent has restarted.
  mutating func noticeForCalls(
    _ key: KeyID, _ meaning: (role: ObjectRole, object: KeyID), after change: CopyChange?,
    _ context: AgentContext
  ) {
    switch (calls?.purpose, meaning.role) {
    case (.reports, .object):
      guard context.catalogue.owner(of: key) == setup.center else { return }
      if setup.strategy.hasPullAgents {
        if change == nil { limits.record(events: costs?.restartEvents ?? 0, at: context.now) }
        queueReport(of: key, after: change ?? .unchanged, context)
      }
      // The hub may have deleted the last status together with an earlier Work.
      queueReadinessReport(of: key, context)
    default: break
    }
  }

  private mutating func queueReport(
    of object: KeyID, after change: CopyChange, _ context: AgentContext
  ) {
    var isPolled = true
    if let costs {
      let hasPods = context.catalogue.isWorkload(object) && (change == .new || change == .changed)
      // An agent that polls does not see the intermediate statuses.
      if hasPods, reportLooks == nil, let changes = costs.aggregation?.statusChanges(after: change)
      {
        rollouts[object] = (context.now + changes.time, changes.interval)
      }
      // Without reports of its pods, the report of a workload stands for them as well.
      isPolled = !costs.pollsOnlyPods || hasPods && setup.placement?.tracksReadiness != true
    }
    let (time, hub) = (isPolled ? nextReport(after: context.now) : context.now, setup.center)
    calls?.add(object, for: hub, after: change, at: time)
  }

  private mutating func nextReport(after now: SimTime) -> SimTime {
    guard var looks = reportLooks else { return now }
    while looks.poll(at: now, draws: &draws) {}
    reportLooks = looks
    return looks.next
  }

  /// Counts the calls of the mirror `i`, and queues those that its step has made necessary. Its
  /// effects begin at the index `first`.
  mutating func accountForCalls(ofMirror i: Int, from first: Int, _ context: inout AgentContext) {
    if hub != nil, setup.relaysServices, costs?.relay != nil {
      hub?.relayCommits(from: first, &limits, &context)
    } else {
      limits.count(local: mirrors[i].uncountedCalls)
    }
    mirrors[i].uncountedCalls = 0
    guard !mirrors[i].newClaims.isEmpty else { return }
    let hub = setup.center
    for object in mirrors[i].newClaims { claims?.add(object, for: hub, at: context.now) }
    mirrors[i].newClaims = []
  }

  /// Makes the calls to other clusters that can be made now.
  mutating func workOnCalls(_ context: inout AgentContext) {
    guard let purpose = calls?.purpose else { return }
    var effects: [AgentEffect] = []
    let cause: TrafficCause = purpose == .copies ? .change : .status
    let (agent, view) = (CallPlanner(self, pushes: purpose == .copies), context)
    func send(_ write: RemoteWrite, to target: ClusterID) {
      effects.append(.send(.write(write), to: target, cause))
    }
    claims?.begin(at: view.now, &limits, { key, _, _ in agent.claim(of: key) }, send: send)
    calls?.begin(at: view.now, &limits, { agent.turn(of: $0, for: $1, $2, view) }, send: send)

    context.effects += effects
  }

  /// Handles a call whose connection was refused.
  mutating func refused(_ number: UInt64, at now: SimTime) {
    hub?.handleRefusal(of: number, at: now)
    calls?.refused(number, at: now)
    claims?.refused(number, at: now)
  }

  /// Handles the answer to a call. A copy that a hub has pushed counts as reported by its member.
  mutating func answered(_ number: UInt64, _ context: inout AgentContext) {
    hub?.handleResponse(to: number, &writer, &limits, &context)
    if let claim = claims?.answered(number, at: context.now, &limits), let i = ordersMirror {
      if !claim.write.isLimited { limits.count(remote: 1) }
      mirrors[i].claims[claim.write.object]? = true
      return step(mirror: i, .wake, &context)
    }
    guard let done = calls?.answered(number, at: context.now, &limits) else { return }
    let object = done.write.object
    switch done.write.content {
    case .condition, .report:
      guard let (end, interval) = rollouts[object] else { return }
      if done.sentAt < end || done.write.content == .condition(object) {
        return calls?.add(object, for: done.target, at: min(end, done.sentAt + interval)) ?? ()
      }
      rollouts[object] = nil
      queueReadinessReport(of: object, context)
    case .copy, .readiness, .tombstone, .claim: break
    }
  }
}

/// Decides what the workers of an agent's `RemoteCalls` write, and which calls that takes.
private struct CallPlanner {
  @Indirect private var costs: HubCosts?
  private let pushes: Bool
  /// Whether the reports stand for the watches of a hub that pushes, and so are no calls.
  private let isWatched: Bool
  private let workloads: [KeyID: WorkloadStatus]
  private let rollouts: [KeyID: (end: SimTime, interval: SimDuration)]
  /// The revision of the hub that the copies must reflect before any of them can be reported.
  private let leastRevision: Revision?

  init(_ agent: borrowing FederationAgent, pushes: Bool) {
    (_costs, self.pushes) = (agent.boxedCosts, pushes)
    (workloads, rollouts) = (agent.workloads, agent.rollouts)
    isWatched = agent.setup.strategy.carrier == .push
    if let index = agent.mirror(of: agent.setup.center) {
      leastRevision = agent.mirrors[index].tornUntil
    } else {
      leastRevision = nil
    }
  }

  func claim(of object: KeyID) -> RemoteCalls.Turn {
    .write(
      .claim(object), stamp: Revision(0), RemoteCalls.Script(isLimited: costs?.limitsClaims ?? true)
    )
  }

  func turn(of key: KeyID, for target: ClusterID, _ change: CopyChange?, _ context: AgentContext)
    -> RemoteCalls.Turn
  {
    let statusEvents = costs?.aggregation?.statusChange.events ?? 0
    if case (.readiness, let workload) = context.catalogue.meaning(of: key) {
      guard let status = workloads[workload] else { return .nothing }
      let script = RemoteCalls.Script(
        events: isWatched ? 0 : statusEvents, isLimited: !isWatched || costs == nil)
      return .write(.readiness(workload, status), stamp: status.revision, script)
    }
    // During a list, or within a frame, it is not known what the copies reflect.
    let cursor = MirrorCursor(context.store.record(of: context.catalogue.cursorKey(of: target)))
    guard let reflected = cursor.reflected, reflected >= leastRevision ?? reflected else {
      return .later
    }
    var script = RemoteCalls.Script()
    if let change, let delivery = costs?[change] {
      let count = delivery.after + delivery.statusWrites
      (script.remoteBefore, script.isLimited) = (max(0, count - 1), count > 0)
      (script.conflicts, script.events) = (delivery.conflicts, delivery.events)
    }
    guard let end = rollouts[key]?.end else {
      return .write(.report(key), stamp: reflected, script)
    }
    (script.isLimited, script.events) = (true, script.events + statusEvents)
    return .write(context.now < end ? .condition(key) : .report(key), stamp: reflected, script)
  }

}
