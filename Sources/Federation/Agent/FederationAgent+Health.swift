import FedsimKeyValue
import FedsimSimKernel

extension FederationAgent {
  /// A hub begins to look after its members; a member to show that it lives, if it has to.
  mutating func startHealth(_ start: Start, _ context: inout AgentContext) {
    let isSettled = start == .settled
    if health != nil {
      for member in hub?.settings.members ?? [] {
        var effects: [HealthEffect] = []
        let age = isSettled ? initialLeaseAge(of: member.id) : nil
        let renewal = lastRenewal(of: member.id, context) - (age ?? .zero)
        health?.start(
          member.id, at: context.now, renewal: renewal, isSettled: isSettled, into: &effects)
        carryOut(effects, for: member.id, &context)
      }
    } else if let hub = setup.authority, hub != cluster,
      let renewals = setup.placement?.health?.renewals
    {
      let age = isSettled ? initialLeaseAge(of: cluster) : nil
      let phase =
        age.map { renewals.period - $0 }
        ?? (start == .takeover ? .zero : draws.duration(below: renewals.period))
      nextRenewal = start == .takeover ? context.now : nil
      context.effects.append(.wake(.health(hub), at: context.now + phase))
      if isSettled {
        fence?.heardAt = context.now - (age ?? .zero)
        raiseFence(&context)
      } else if start == .takeover {
        // The time of the hub's last answer is stored in the cluster, and outlives a leader.
        lookAtFence(&context)
      } else if fence != nil {
        // Others may run by now what it ran.
        fence?.isDown = true
        context.effects.append(.stopped(true))
      }
    }
  }

  /// Returns the time since `member` last renewed its lease when a settled run begins, or nil if
  /// the hub does not judge a lease by the time of its renewal. The hub and the member must use the
  /// same age, or the first two renewals could be up to two periods apart.
  private func initialLeaseAge(of member: ClusterID) -> SimDuration? {
    guard let rule = setup.placement?.health, let renewals = rule.renewals,
      case .listening(let detector) = rule.detector, detector.rule.basis == .sending
    else { return nil }
    return renewalPhases.phase(ofTimer: UInt64(member.index), below: renewals.period)
  }

  /// The time of the last sign of life of `member` that the hub's store has, by the clock of the
  /// hub. Where it has none, the member renewed just now by its own clock.
  private func lastRenewal(of member: ClusterID, _ context: AgentContext) -> SimTime {
    let key = context.catalogue.key(.lease, of: context.catalogue.cursorKey(of: member))
    if let lease = context.store.record(of: key) {
      return SimTime(nanoseconds: Int64(bitPattern: lease.value.identity))
    }
    let ahead = setup.clockOffsets[member] ?? .zero
    return context.now + ahead - (setup.clockOffsets[cluster] ?? .zero)
  }

  func answer(toProbe number: UInt32, of peer: ClusterID, _ store: Store) -> AgentMessage {
    guard isServing else { return .refused(number) }
    guard hub != nil, let i = server(for: peer) else { return .probed(number) }
    return .probedHub(number, ordersUpTo: servers[i].lastNews(in: store))
  }

  /// A member runs nothing again before it has fetched what its hub had for it when that answered.
  mutating func resumeIfCaughtUp(_ context: inout AgentContext) {
    guard let fence, context.now < fence.deadline, let orders = fence.ordersUpTo,
      let i = setup.authority.flatMap(mirror(of:)),
      let reached = mirrors[i].knownCursor.reflected, reached >= orders
    else { return }
    raiseFence(&context)
  }

  private mutating func raiseFence(_ context: inout AgentContext) {
    guard let deadline = fence?.deadline else { return }
    if fence?.isDown == true { context.effects.append(.stopped(false)) }
    fence?.isDown = false
    context.effects.append(.wake(.fence, at: deadline))
  }

  mutating func lookAtFence(_ context: inout AgentContext) {
    guard let fence, !fence.isDown else { return }
    guard fence.deadline <= context.now else {
      return context.effects.append(.wake(.fence, at: fence.deadline))
    }
    self.fence?.isDown = true
    context.effects.append(.stopped(true))
  }

  /// A sign of life counts once the hub's store has it.
  mutating func renewLease(
    of member: ClusterID, sentAt time: SimTime, _ context: inout AgentContext
  ) {
    let number = UInt64(bitPattern: time.nanoseconds)
    let key = context.catalogue.key(.lease, of: context.catalogue.cursorKey(of: member))
    context.effects.append(
      .commit(
        CommitToken(part: .health(member), number: number),
        [.put(key, ClusterLease.value(renewedAt: number))], after: .zero))
  }

  mutating func wakeHealth(_ peer: ClusterID, _ context: inout AgentContext) {
    if health != nil {
      var effects: [HealthEffect] = []
      let renewal = lastRenewal(of: peer, context)
      let looks = health?.looks(
        at: peer, isServing: isServing, context.now, renewal: renewal, into: &effects)
      carryOut(effects, for: peer, &context)
      return looks == true ? judge(peer, .wake, &context) : ()
    }
    guard let renewals = setup.placement?.health?.renewals,
      nextRenewal ?? context.now <= context.now
    else { return }
    let clock = context.now + (setup.clockOffsets[cluster] ?? .zero)
    readiness?.recordProbe(isServing: isServing, at: context.now)
    let isReady = readiness?.isReady ?? isServing
    if isReady || readiness != nil {
      let sign: AgentMessage = isReady ? .renewal(clock) : .unready(clock)
      context.effects.append(.send(sign, to: peer, .heartbeat))
    }
    // Who may have to stop wants an answer.
    if let number = fence?.ask(at: context.now) {
      context.effects.append(.send(.probe(number), to: peer, .heartbeat))
    }
    let next = context.now + renewals.wait(draws: &draws)
    if nextRenewal != nil { nextRenewal = next }
    context.effects.append(.wake(.health(peer), at: next))
  }

  mutating func judge(_ member: ClusterID, _ input: HealthInput, _ context: inout AgentContext) {
    var effects: [HealthEffect] = []
    let turn = health?.step(member, input, at: context.now, into: &effects)
    carryOut(effects, for: member, &context)
    let (catalogue, now) = (context.catalogue, context.now)
    switch turn {
    case .evicted:
      hub?.reschedule(catalogue) { $0.evict(member, catalogue, at: now) }
      context.effects.append(.evicted(member))
    case .readmitted: hub?.reschedule(catalogue) { $0.readmit(member, catalogue, at: now) }
    case .proven: hub?.reschedule(catalogue) { $0.rebalance(catalogue, at: now) }
    case .none?, nil: break
    }
  }

  private mutating func carryOut(
    _ effects: [HealthEffect], for member: ClusterID, _ context: inout AgentContext
  ) {
    for effect in effects {
      switch effect {
      case .probe(let number):
        context.effects.append(.send(.probe(number), to: member, .heartbeat))
      case .wake(let time): context.effects.append(.wake(.health(member), at: time))
      case .verdict(let verdict):
        context.effects.append(.judged(member, verdict))
        switch verdict {
        case .good: calls?.reconnect(member, at: context.now)
        case .bad: calls?.leave(member)
        case .unknown: break
        }
      }
    }
  }
}
