import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// An agent's part as the hub. It runs the controllers that turn objects into Works, checks the
/// health of the member clusters, and in push mode writes the copies into them.
struct HubRole: Sendable {
  @Indirect var setup: FederationSetup
  /// The calls of the real system; nil without a preset.
  let boxedCosts: Indirect<HubCosts?>
  var costs: HubCosts? { @_transparent _read { yield boxedCosts.wrappedValue } }
  let seed: UInt64
  /// Whether relayed exports spend the limit of the hub's controllers instead of one of their own.
  let paysForRelays: Bool
  @CopyOnWrite var pipeline: HubPipeline
  /// The failure detectors of the members; nil if the hub does not check them.
  var health: HealthWatch?
  /// The writes into member clusters; nil in pull mode, and while the controllers are stopped.
  var pushes: RemoteCalls?
  private var outbox: HubOutbox = HubOutbox()
  /// The object of each unfinished transaction, by its number. Never iterated.
  private var commits: [UInt64: KeyID] = [:]
  private var lastCommit: UInt64 = 0
  private var reconcileTimer: WakeTimer = WakeTimer()
  private var pushTimer: WakeTimer = WakeTimer()

  /// Returns nil unless `cluster` is the hub of `setup`.
  init?(_ cluster: ClusterID, _ setup: FederationSetup, seed: UInt64) {
    guard let settings = setup.placement, setup.authority == cluster else { return nil }
    precondition(!settings.members.contains { $0.id == cluster }, "a hub is its own member")
    self.setup = setup
    self.seed = seed
    paysForRelays = setup.relaysServices && settings.rules.hubCosts?.relay != nil
    boxedCosts = Indirect(wrappedValue: settings.rules.hubCosts)
    pipeline = HubPipeline(cluster, settings, inSequence: setup.watches.costs.writesWorksInSequence)
    let draws = Draws(seed: seed, .federation, UInt64(cluster.index), 3)
    health = settings.health.map { HealthWatch($0, clusterCount: setup.clusterCount, draws: draws) }
  }

  /// Returns the rate limits that the hub's controllers share.
  func makeLimits() -> CallLimits {
    let fallback = costs?.syncsPairs == true ? setup.agents.limit : nil
    var limits = CallLimits(
      local: costs?.capacity ?? setup.placement?.controllers.ownWrites ?? fallback,
      remote: setup.agents.limit)
    limits.eventTime = costs?.callTime ?? .zero
    return limits
  }

  mutating func start(
    epoch: UInt32, isSettled: Bool, _ limits: inout CallLimits, _ context: inout AgentContext
  ) {
    precondition(lastCommit <= UInt64(epoch) << 32, "epoch \(epoch) reuses transaction numbers")
    (commits, lastCommit, outbox) = ([:], UInt64(epoch) << 32, HubOutbox())
    (reconcileTimer, pushTimer) = (WakeTimer(), WakeTimer())
    if costs?.syncsPairs == true { pipeline.settings.controllers = .recordKeeping }
    pipeline.start(isSettled: isSettled, context)
    if pipeline.settings.pushes {
      pushes = RemoteCalls(.copies, setup.agents, callTime: costs?.callTime ?? .zero, epoch: epoch)
    }
    if !isSettled { queueAllPushes(&limits, context) }
    startHealthChecks(isSettled: isSettled, &context)
  }

  mutating func stop() { pushes = nil }

  // MARK: Inputs

  /// Queues the work that follows from a change of the record that has `role` for `object`.
  mutating func handleChange(
    of object: KeyID, _ role: ObjectRole, _ limits: inout CallLimits, _ context: AgentContext
  ) {
    switch role {
    case .object, .report, .deletion, .rolledOut:
      pipeline.enqueue(object, context.catalogue, at: context.now)
    case .binding, .status, .work:
      // Outside of a pass, this is a transaction that had timed out and was applied after all.
      guard !pipeline.isReconciling(object) else { break }
      pipeline.enqueue(object, context.catalogue, at: context.now)
    case .cluster, .policy:
      guard pipeline.isCacheSynced else { break }
      pipeline.reschedule(context.catalogue) { $0.followOperators(context) }
    case .stamp, .lease, .readiness, .foreign: break
    }
    if case .work(let member) = role { queuePush(of: object, to: member, &limits, context) }
  }

  /// Reconciles every object again, because changes were compacted before the hub read them.
  mutating func resync(_ limits: inout CallLimits, _ context: AgentContext) {
    commits.removeAll()
    outbox.removeTransactions(of: .hub)
    pipeline.start(isSettled: false, context)
    queueAllPushes(&limits, context)
  }

  /// Handles the end of a transaction of the controllers, or of the write of a member's Lease.
  mutating func commitEnded(_ token: CommitToken, succeeded: Bool, _ context: inout AgentContext) {
    if case .health(let member) = token.part {
      let time = SimTime(nanoseconds: Int64(bitPattern: token.number))
      if succeeded { updateHealth(of: member, .renewed(sentAt: time), &context) }
    } else if let object = commits.removeValue(forKey: token.number) {
      precondition(pipeline.isReconciling(object), "a transaction has outlived its pass")
      pipeline.ended(object, succeeded: succeeded, context)
    }
  }

  /// Aggregates the status that `member` has sent, if its Work still exists.
  mutating func handleStatus(_ write: RemoteWrite, from member: ClusterID, _ context: AgentContext)
  {
    guard pipeline.aggregator != nil,
      context.record(.work(member), of: write.object)?.value.isRemoval == false
    else { return }
    switch write.content {
    case .readiness where pushes != nil:
      pipeline.aggregator?.podsChanged(of: write.object, in: member, context.catalogue)
    case .readiness, .report, .condition:
      guard write.isLimited else { return }
      pipeline.aggregator?.workStatusChanged(of: write.object, context.catalogue)
    case .copy, .tombstone, .claim: break
    }
  }

  mutating func wakeControllers(at now: SimTime) { reconcileTimer.recordWake(at: now) }

  mutating func wakeCalls(at now: SimTime) {
    pushTimer.recordWake(at: now)
    pushes?.meetDeadlines(at: now)
  }

  // MARK: Transactions

  /// Begins all work that is possible now, and sets the timers for the rest. The controllers wait
  /// while the store `isBehind` the one that they read before.
  mutating func work(isBehind: Bool, _ limits: inout CallLimits, _ context: inout AgentContext) {
    if !isBehind { reconcile(&limits, &context) }
    push(&limits, &context)
    if !isBehind {
      let next = min(pipeline.nextStart(), outbox.nextReleaseTime)
      reconcileTimer.scheduleWake(.hub, at: next, now: context.now, into: &context.effects)
    }
    if let next = pushes?.nextDeadline() {
      pushTimer.scheduleWake(.calls, at: next, now: context.now, into: &context.effects)
    }
  }

  /// Begins the controllers' transactions, and proposes those that the rate limit allows.
  private mutating func reconcile(_ limits: inout CallLimits, _ context: inout AgentContext) {
    outbox.release(&limits, &context)
    pipeline.aggregate(&limits, context)
    var transactions: [(KeyID, [Mutation], Bool)] = []
    pipeline.begin(&context) { transactions.append(($0, $1, $2)) }
    for (object, mutations, isFirst) in transactions {
      lastCommit += 1
      commits[lastCommit] = object
      let (step, preparation) = cost(of: mutations, for: object, isFirst: isFirst, context)
      let time = max(setup.agents.processing, setup.watches.costs.writeTime) + preparation
      let token = CommitToken(part: .hub, number: lastCommit)
      outbox.add(
        .commit(token, mutations, after: step.isFree ? .zero : time), for: step, &limits, &context)
    }
  }

  /// Returns the calls of the real hub for a transaction, and the time that it takes to prepare it.
  private func cost(
    of mutations: [Mutation], for object: KeyID, isFirst: Bool, _ context: AgentContext
  ) -> (HubCosts.Step, SimDuration) {
    guard let costs else { return (HubCosts.Step(mutations.count), .zero) }
    let stored = context.store.record(of: mutations[0].key)
    switch (context.catalogue.meaning(of: mutations[0].key).role, mutations[0]) {
    case (.binding, .put):
      guard let binding = BindingRecord(stored) else { return (costs.newBinding, .zero) }
      return (binding.isScheduled ? costs.changedBinding : costs.scheduling, .zero)
    case (.work, .put(_, let value)) where !value.isRemoval:
      let isWorkload = context.catalogue.isWorkload(object)
      return (costs.work, isWorkload ? costs.workloadWorkTime : costs.workTime)
    case (.work, _) where stored?.value.isRemoval == false:
      let isDeleted =
        context.store.record(of: object) == nil || context.record(.deletion, of: object) != nil
      return (isFirst && isDeleted ? costs.work + costs.deletion : costs.work, .zero)
    case (.status, .put): return (costs.status, .zero)
    default: return (HubCosts.Step(), .zero)
    }
  }

  /// Makes the transactions that a mirror has added to the effects from `first` on wait for the
  /// writes with which the hub passes exported objects on to the other member clusters.
  mutating func relayCommits(
    from first: Int, _ limits: inout CallLimits, _ context: inout AgentContext
  ) {
    guard first < context.effects.count, let costs, let relay = costs.relay else { return }
    let effects = Array(context.effects[first...])
    context.effects.removeSubrange(first...)
    for effect in effects {
      // The last mutation of a mirror's transaction is its cursor.
      guard case .commit(let token, let mutations, let time) = effect, mutations.count > 1 else {
        context.effects.append(effect)
        continue
      }
      let changes = mutations.dropLast().count {
        guard case .put(let key, let value) = $0 else { return true }
        return context.store.record(of: key)?.value != value
      }
      let calls = changes * (relay.calls + costs.work.calls * (setup.clusterCount - 2))
      let delay = costs.callTime * Int64(relay.calls) + costs.workTime
      outbox.add(
        .commit(token, mutations, after: time + delay), for: HubCosts.Step(calls), &limits, &context
      )
    }
  }

  // MARK: Status

  /// The number of objects that wait for a worker or for a call to a member cluster.
  var backlog: Int { pipeline.waitingCount + (pushes?.waitingCount ?? 0) }

  /// What holds up the longer of those two queues; nil if nothing does.
  var blocker: ProgressBlocker? {
    guard pipeline.isCacheSynced else { return .listing }
    if let pushes, pushes.waitingCount > pipeline.waitingCount { return pushes.blocker }
    return pipelineBlocker ?? pushes?.blocker
  }

  /// What holds up the controllers that write Works; nil if nothing does.
  var pipelineBlocker: ProgressBlocker? {
    guard pipeline.isCacheSynced else { return .listing }
    if outbox.nextReleaseTime < .distantFuture { return .writeLimit }
    return pipeline.areWorkersBusy ? .workers : nil
  }
}
