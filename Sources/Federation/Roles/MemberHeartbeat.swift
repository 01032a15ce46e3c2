import FedsimKeyValue
import FedsimSimKernel

/// Sends a member cluster's heartbeats to its hub. With a fence, it also stops the cluster's
/// workloads when the hub has not answered for too long.
struct MemberHeartbeat: Sendable {
  private let hub: ClusterID
  private let renewals: RenewalRule
  /// The time by which the cluster's clock is ahead of true time.
  private let clockOffset: SimDuration
  /// The age of its Lease when a settled run begins; nil if the hub does not look at that.
  private let initialLeaseAge: SimDuration?
  private var readiness: ReadinessReporter?
  private var fence: Fence?
  /// The time of the next heartbeat, if timers of an earlier leader may still fire.
  private var nextRenewal: SimTime?

  /// Returns nil if the hub expects no heartbeats.
  init?(_ cluster: ClusterID, _ setup: FederationSetup, seed: UInt64) {
    guard let rule = setup.placement?.health, let renewals = rule.renewals else { return nil }
    (hub, self.renewals) = (setup.center, renewals)
    clockOffset = setup.clockOffsets[cluster] ?? .zero
    initialLeaseAge = setup.initialLeaseAge(of: cluster, seed: seed)
    readiness = rule.statusLasts.map { ReadinessReporter(threshold: $0) }
    fence = rule.fenceAfter.map { Fence(after: $0) }
  }

  mutating func start(
    epoch: UInt32, _ start: FederationAgent.Start, _ draws: inout Draws,
    _ context: inout AgentContext
  ) {
    var phase = SimDuration.zero
    if start == .settled, let initialLeaseAge {
      phase = renewals.period - initialLeaseAge
    } else if start != .takeover {
      phase = draws.duration(below: renewals.period)
    }
    nextRenewal = start == .takeover ? context.now : nil
    context.effects.append(.wake(.health(hub), at: context.now + phase))
    guard fence != nil else { return }
    fence?.start(epoch: epoch)
    switch start {
    case .settled:
      fence?.heardAt = context.now - (initialLeaseAge ?? .zero)
      runWorkloads(&context)
    // The time of the hub's last answer is stored in the cluster, and outlives a leader.
    case .takeover: checkFence(&context)
    // Other clusters may have taken over its workloads by now.
    case .whole: stopWorkloads(&context)
    }
  }

  /// Sends the heartbeat that is due. `isServing` says whether the cluster's API server answers.
  mutating func renew(isServing: Bool, _ draws: inout Draws, _ context: inout AgentContext) {
    guard nextRenewal ?? context.now <= context.now else { return }
    let timestamp = context.now + clockOffset
    readiness?.recordProbe(isServing: isServing, at: context.now)
    let isReady = readiness?.isReady ?? isServing
    if isReady || readiness != nil {
      let heartbeat: AgentMessage = isReady ? .renewal(timestamp) : .unready(timestamp)
      context.effects.append(.send(heartbeat, to: hub, .heartbeat))
    }
    if let number = fence?.ask(at: context.now) {
      context.effects.append(.send(.probe(number), to: hub, .heartbeat))
    }
    let next = context.now + renewals.wait(draws: &draws)
    if nextRenewal != nil { nextRenewal = next }
    context.effects.append(.wake(.health(hub), at: next))
  }

  // MARK: Fencing

  /// Records the hub's response to a probe. Its Works for this cluster end at `revision`.
  mutating func handleResponse(toProbe number: UInt32, worksUpTo revision: Revision) {
    fence?.answered(number, ordersUpTo: revision)
  }

  /// Stops the workloads if the fence's deadline has passed, and otherwise waits for it.
  mutating func checkFence(_ context: inout AgentContext) {
    guard let fence, !fence.isDown else { return }
    if fence.deadline <= context.now { return stopWorkloads(&context) }
    context.effects.append(.wake(.fence, at: fence.deadline))
  }

  /// Resumes the workloads once the copies have `reached` the Works of the hub's last response.
  mutating func resumeIfCaughtUp(with reached: Revision, _ context: inout AgentContext) {
    guard let fence, fence.isDown, context.now < fence.deadline, let needed = fence.ordersUpTo,
      reached >= needed
    else { return }
    runWorkloads(&context)
  }

  private mutating func stopWorkloads(_ context: inout AgentContext) {
    precondition(fence != nil, "only a fence stops workloads")
    fence?.isDown = true
    context.effects.append(.stopped(true))
  }

  private mutating func runWorkloads(_ context: inout AgentContext) {
    guard let deadline = fence?.deadline else { preconditionFailure("there is no fence to open") }
    if fence?.isDown == true { context.effects.append(.stopped(false)) }
    fence?.isDown = false
    context.effects.append(.wake(.fence, at: deadline))
  }
}
