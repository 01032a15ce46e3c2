import FedsimKeyValue
import FedsimSimKernel

extension FederationAgent {
  /// A hub begins to look after its members; a member to show that it lives, if it has to.
  mutating func startHealth(_ start: Start, _ context: inout AgentContext) {
    let isSettled = start == .settled
    if let hub = setup.authority, hub != cluster,
      let renewals = setup.placement?.health?.renewals
    {
      let age = isSettled ? setup.initialLeaseAge(of: cluster, seed: seed) : nil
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

  mutating func wakeHealth(_ peer: ClusterID, _ context: inout AgentContext) {
    if hub != nil { return hub?.checkHealth(of: peer, isServing: isServing, &context) ?? () }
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

}
