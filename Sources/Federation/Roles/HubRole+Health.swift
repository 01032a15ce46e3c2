import FedsimKeyValue
import FedsimSimKernel

// The hub's health checks of its member clusters, and the evictions that follow from them.
extension HubRole {
  /// The time by which the hub's clock is ahead of true time.
  private var clockOffset: SimDuration { setup.clockOffsets[setup.center] ?? .zero }

  mutating func startHealthChecks(isSettled: Bool, _ context: inout AgentContext) {
    guard health != nil else { return }
    for member in pipeline.settings.members.map(\.id) {
      var effects: [HealthEffect] = []
      let age = isSettled ? setup.initialLeaseAge(of: member, seed: seed) : nil
      let renewal = lastRenewal(of: member, context) - (age ?? .zero)
      health?.start(member, at: context.now, renewal: renewal, isSettled: isSettled, into: &effects)
      perform(effects, for: member, &context)
    }
  }

  /// Stores a heartbeat with the `timestamp` of its sender. It counts once it is committed.
  func renewLease(of member: ClusterID, timestamp: SimTime, _ context: inout AgentContext) {
    let number = UInt64(bitPattern: (timestamp - clockOffset).nanoseconds)
    let key = context.catalogue.key(.lease, of: context.catalogue.cursorKey(of: member))
    context.effects.append(
      .commit(
        CommitToken(part: .health(member), number: number),
        [.put(key, ClusterLease.value(renewedAt: number))], after: .zero))
  }

  /// Handles a heartbeat which says that the API server of `member` is unavailable.
  mutating func handleUnready(
    _ member: ClusterID, timestamp: SimTime, _ context: inout AgentContext
  ) {
    updateHealth(of: member, .unready(sentAt: timestamp - clockOffset), &context)
  }

  /// Runs the check of `member` that is due, unless the hub's own API server is unavailable.
  mutating func checkHealth(of member: ClusterID, isServing: Bool, _ context: inout AgentContext) {
    var effects: [HealthEffect] = []
    let renewal = lastRenewal(of: member, context)
    let isDue = health?.looks(
      at: member, isServing: isServing, context.now, renewal: renewal, into: &effects)
    perform(effects, for: member, &context)
    if isDue == true { updateHealth(of: member, .wake, &context) }
  }

  /// Passes `input` to the failure detector of `member`, and reschedules objects if necessary.
  mutating func updateHealth(
    of member: ClusterID, _ input: HealthInput, _ context: inout AgentContext
  ) {
    precondition(member != pipeline.hub, "a hub checks its own health")
    var effects: [HealthEffect] = []
    let (catalogue, now) = (context.catalogue, context.now)
    let transition = health?.step(member, input, at: now, into: &effects)
    perform(effects, for: member, &context)
    switch transition {
    case .evicted:
      pipeline.reschedule(catalogue) { $0.evict(member, catalogue, at: now) }
      context.effects.append(.evicted(member))
    case .readmitted: pipeline.reschedule(catalogue) { $0.readmit(member, catalogue, at: now) }
    case .proven: pipeline.reschedule(catalogue) { $0.rebalance(catalogue, at: now) }
    case .none?, nil: break
    }
  }

  /// Returns the time in the stored Lease of `member`, as the hub's clock interprets it. Without a
  /// Lease, the member has just renewed it by its own clock.
  private func lastRenewal(of member: ClusterID, _ context: AgentContext) -> SimTime {
    if let lease = context.record(.lease, of: context.catalogue.cursorKey(of: member)) {
      return SimTime(nanoseconds: Int64(bitPattern: lease.value.identity))
    }
    return context.now + (setup.clockOffsets[member] ?? .zero) - clockOffset
  }

  private mutating func perform(
    _ effects: [HealthEffect], for member: ClusterID, _ context: inout AgentContext
  ) {
    for effect in effects {
      switch effect {
      case .probe(let number): context.effects.append(.send(.probe(number), to: member, .heartbeat))
      case .wake(let time): context.effects.append(.wake(.health(member), at: time))
      case .verdict(let verdict):
        context.effects.append(.judged(member, verdict))
        if verdict == .good { pushes?.reconnect(member, at: context.now) }
        if verdict == .bad { pushes?.leave(member) }
      }
    }
  }
}
