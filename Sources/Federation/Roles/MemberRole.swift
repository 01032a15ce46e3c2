import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// An agent's part in a member cluster of a hub. It claims Works, reports on their copies and pods,
/// and sends heartbeats. The copies themselves come through a mirror or from the hub's pushes.
struct MemberRole: Sendable {
  /// The period in which a workload's status keeps changing after a write of its copy.
  typealias StatusChanges = (end: SimTime, interval: SimDuration)

  private let cluster: ClusterID
  @Indirect private var setup: FederationSetup
  /// The calls of the real system; nil without a preset.
  private let boxedCosts: Indirect<HubCosts?>
  private var costs: HubCosts? { @_transparent _read { yield boxedCosts.wrappedValue } }
  /// The heartbeats and the fence; nil if the hub expects no heartbeats.
  @CopyOnWrite var heartbeat: MemberHeartbeat?
  /// The reports to the hub; nil if the hub needs none, and while the controllers are stopped.
  private var reports: RemoteCalls?
  /// The calls to the hub that precede the write of a copy; nil if there are none.
  private var claims: RemoteCalls?
  /// The schedule on which the agent checks for reports to send; nil if it sends them at once.
  private var reportPolls: PollSchedule?
  /// The latest status of each workload in this cluster. Never iterated.
  private var workloads: [KeyID: WorkloadStatus] = [:]
  /// The workloads whose status is still changing. Never iterated.
  private var rollouts: [KeyID: StatusChanges] = [:]
  private var callTimer: WakeTimer = WakeTimer()

  /// Returns nil unless `setup` has a hub other than `cluster`.
  init?(_ cluster: ClusterID, _ setup: FederationSetup, seed: UInt64) {
    guard let hub = setup.authority, hub != cluster else { return nil }
    self.cluster = cluster
    self.setup = setup
    boxedCosts = Indirect(wrappedValue: setup.placement?.rules.hubCosts)
    heartbeat = MemberHeartbeat(cluster, setup, seed: seed)
  }

  /// What holds up the claims; nil if none is waiting.
  var claimBlocker: ProgressBlocker? { claims?.blocker }

  mutating func start(
    epoch: UInt32, _ start: FederationAgent.Start, _ limits: inout CallLimits,
    _ draws: inout Draws, _ context: inout AgentContext
  ) {
    (workloads, rollouts, callTimer) = ([:], [:], WakeTimer())
    if setup.strategy.hasPullAgents {
      reports = RemoteCalls(.reports, setup.agents, workers: costs?.reportWorkers, epoch: epoch)
      if let costs, costs.new.before > 0 {
        claims = RemoteCalls(.claims, setup.agents, workers: costs.claimWorkers, epoch: epoch)
      }
      reportPolls = setup.agents.reportEvery.map { period in
        PollSchedule(
          period: period, jitterPerMille: ControllerSettings.reportJitter,
          first: context.now + draws.duration(below: period))
      }
    } else if setup.placement?.tracksReadiness == true {
      // These calls stand for the hub's watch of the member's Deployments, so they are repeated
      // with the backoff of a watch.
      var watch = setup.agents
      let backoff = setup.watches.backoff
      watch.retry = RetryPolicy(base: backoff.lowerBound, longest: backoff.upperBound)
      reports = RemoteCalls(.reports, watch, epoch: epoch)
    }
    if start != .settled { queueAllReports(&limits, &draws, context) }
    heartbeat?.start(epoch: epoch, start, &draws, &context)
  }

  mutating func stop() { (reports, claims) = (nil, nil) }

  // MARK: Queueing calls

  /// Queues the reports of every copy, because the agent does not know what the hub has.
  mutating func queueAllReports(
    _ limits: inout CallLimits, _ draws: inout Draws, _ context: AgentContext
  ) {
    guard reports != nil else { return }
    let events = setup.strategy.hasPullAgents ? costs?.restartEvents ?? 0 : 0
    for (key, _) in context.store.all() where context.catalogue.owner(of: key) == setup.center {
      limits.record(events: events, at: context.now)
      queueReports(of: key, after: .unchanged, &draws, context)
    }
  }

  /// Queues the reports that follow from a change of the local store. Neither a manual edit nor its
  /// correction changes the status of a Work.
  mutating func handle(
    _ event: WatchEvent, isManualEdit: Bool, _ draws: inout Draws, _ context: AgentContext
  ) {
    guard reports != nil, context.catalogue.owner(of: event.key) == setup.center else { return }
    var change = CopyChange.unchanged
    if costs != nil, !isManualEdit {
      let old = context.store.record(of: event.key, asOf: Revision(event.revision.rawValue - 1))
      change = CopyChange(from: old?.value, to: event.value)
    }
    queueReports(of: event.key, after: change, &draws, context)
  }

  /// Records the `status` of the pods of `workload`, and queues its report.
  mutating func update(
    _ workload: KeyID, to status: WorkloadStatus, _ draws: inout Draws, _ context: AgentContext
  ) {
    precondition(context.catalogue.owner(of: workload) == setup.center, "not the hub's workload")
    workloads[workload] = status
    queueReadinessReport(of: workload, &draws, context)
  }

  /// Queues the calls that must precede the writes of the copies of `objects`.
  mutating func claim(_ objects: [KeyID], at now: SimTime) {
    precondition(claims != nil, "a mirror waits for claims that its agent does not make")
    let hub = setup.center
    for object in objects { claims?.add(object, for: hub, at: now) }
  }

  private mutating func queueReports(
    of object: KeyID, after change: CopyChange, _ draws: inout Draws, _ context: AgentContext
  ) {
    if setup.strategy.hasPullAgents { queueCopyReport(of: object, after: change, &draws, context) }
    // The hub may have deleted the last status together with an earlier Work.
    queueReadinessReport(of: object, &draws, context)
  }

  private mutating func queueCopyReport(
    of object: KeyID, after change: CopyChange, _ draws: inout Draws, _ context: AgentContext
  ) {
    var isPolled = true
    if let costs {
      let hasPods = context.catalogue.isWorkload(object) && (change == .new || change == .changed)
      // An agent that polls does not see the intermediate statuses.
      if hasPods, reportPolls == nil, let changes = costs.aggregation?.statusChanges(after: change)
      {
        rollouts[object] = (context.now + changes.time, changes.interval)
      }
      // Without reports of its pods, the report of a workload stands for them as well.
      isPolled = !costs.pollsOnlyPods || hasPods && setup.placement?.tracksReadiness != true
    }
    let (time, hub) = (isPolled ? nextPoll(after: context.now, &draws) : context.now, setup.center)
    reports?.add(object, for: hub, after: change, at: time)
  }

  /// Queues a report of the pods of `object`, if this cluster has it and knows their status.
  private mutating func queueReadinessReport(
    of object: KeyID, _ draws: inout Draws, _ context: AgentContext
  ) {
    // The statuses of one Work are written in sequence, so this follows those of a rollout.
    guard workloads[object] != nil, reports != nil, rollouts[object] == nil,
      context.store.record(of: object) != nil
    else { return }
    let (time, hub) = (nextPoll(after: context.now, &draws), setup.center)
    reports?.add(context.catalogue.key(.readiness(cluster), of: object), for: hub, at: time)
  }

  private mutating func nextPoll(after now: SimTime, _ draws: inout Draws) -> SimTime {
    while reportPolls?.poll(at: now, draws: &draws) == true {}
    return reportPolls?.next ?? now
  }

  // MARK: Making calls

  /// Makes the calls that are possible now, and sets the timer for the rest. No copy is reported
  /// before all copies reflect the hub's `leastRevision`.
  mutating func work(
    leastRevision: Revision?, _ limits: inout CallLimits, _ context: inout AgentContext
  ) {
    guard reports != nil else { return }
    var effects: [AgentEffect] = []
    func send(_ write: RemoteWrite, to hub: ClusterID) {
      effects.append(.send(.write(write), to: hub, .status))
    }
    let view = context
    let planner = ReportPlanner(
      boxedCosts: boxedCosts, isWatched: setup.strategy.carrier == .push, workloads: workloads,
      rollouts: rollouts, leastRevision: leastRevision)
    claims?.begin(at: view.now, &limits, { key, _, _ in planner.claim(of: key) }, send: send)
    reports?.begin(at: view.now, &limits, { planner.report(of: $0, to: $1, $2, view) }, send: send)
    context.effects += effects
    let next = min(
      reports?.nextDeadline() ?? .distantFuture, claims?.nextDeadline() ?? .distantFuture)
    callTimer.scheduleWake(.calls, at: next, now: context.now, into: &context.effects)
  }

  mutating func wakeCalls(at now: SimTime) {
    callTimer.recordWake(at: now)
    reports?.meetDeadlines(at: now)
    claims?.meetDeadlines(at: now)
  }

  mutating func handleRefusal(of call: UInt64, at now: SimTime) {
    reports?.refused(call, at: now)
    claims?.refused(call, at: now)
  }

  mutating func failCalls(to hub: ClusterID, at now: SimTime) {
    reports?.failCalls(to: hub, at: now)
    claims?.failCalls(to: hub, at: now)
  }

  /// Handles the response to a `call`. Returns the object whose claim it completes, if any.
  mutating func handleResponse(
    to call: UInt64, _ limits: inout CallLimits, _ draws: inout Draws, _ context: AgentContext
  ) -> KeyID? {
    if let claim = claims?.answered(call, at: context.now, &limits) {
      if !claim.write.isLimited { limits.count(remote: 1) }
      return claim.write.object
    }
    guard let done = reports?.answered(call, at: context.now, &limits) else { return nil }
    switch done.write.content {
    case .condition, .report: continueRollout(after: done, &draws, context)
    case .readiness: break
    case .copy, .tombstone, .claim: preconditionFailure("a report has no status")
    }
    return nil
  }

  /// Queues the next status of a workload that is still changing, or else that of its pods.
  private mutating func continueRollout(
    after report: RemoteCalls.Completion, _ draws: inout Draws, _ context: AgentContext
  ) {
    let object = report.write.object
    guard let (end, interval) = rollouts[object] else { return }
    if report.sentAt < end || report.write.content == .condition(object) {
      reports?.add(object, for: report.target, at: min(end, report.sentAt + interval))
    } else {
      rollouts[object] = nil
      queueReadinessReport(of: object, &draws, context)
    }
  }
}
