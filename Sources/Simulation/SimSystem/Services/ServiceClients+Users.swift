import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

// The users of services in Kubernetes clusters: their arrivals, timeouts and retries.
extension ServiceClients {
  mutating func claimClients(of load: LoadIndex, count: Int, _ context: inout ClientContext) -> Bool
  {
    guard context.engine.plan.isEndUsers(context.loads[load].plan) else { return false }
    let start = context.now + (context.loads[load].plan.during?.start ?? .zero)
    var offsets = Draws(seed: context.engine.seed, .think, context.loads[load].salt)
    switch context.loads[load].plan.arrivals {
    case .closed(_, let thinkTime):
      for _ in 0..<count {
        let offset = offsets.duration(below: max(thinkTime, .milliseconds(10)))
        context.schedule(Event.arrival(load), for: load, at: start + offset)
      }
    case .poisson(let gap), .fixed(let gap):
      context.schedule(Event.arrival(load), for: load, at: start + offsets.duration(below: gap))
    }
    return true
  }

  mutating func beginUserCall(of load: LoadIndex, _ context: inout ClientContext) {
    let now = context.now
    if let end = context.loads[load].plan.during?.end, .zero + end <= now { return }
    if let gap = context.loads[load].arrivals.nextGap() {
      context.schedule(Event.arrival(load), for: load, at: now + gap)
    }
    let areLost = context.areUsersLost(load)
    context.recordDueRequest(of: load, isSent: !areLost)
    guard !areLost else {
      return scheduleNextCall(of: load, after: now + .milliseconds(100), &context)
    }
    let attempt = CallAttempt(
      load: load, service: resolvers[load].nextService().number,
      client: resolvers[load].nextClient(), began: now, site: SiteIndex(0))
    sendUserAttempt(attempt, &context)
  }

  private mutating func sendUserAttempt(_ next: CallAttempt, _ context: inout ClientContext) {
    var attempt = next
    (attempt.connection, attempt.isConnectionLost) = (takeConnection(for: attempt, context), false)
    let kept = attempt.connection.flatMap { connections[$0].route?.site }
    guard
      let site = kept ?? context.homeSite(of: attempt.load)
        ?? states.managedSite(of: attempt.service, for: attempt.load, context)
        ?? balancers.site(
          of: attempt.service, for: attempt.client, of: attempt.load, at: context.now)
    else { preconditionFailure("a service has no site") }
    (attempt.site, attempt.failure) = (site, nil)
    attempt.deadline = context.now + context.loads[attempt.load].attemptTimeout
    send(attempt, &context)
  }

  /// Returns the connection on which `call` is sent; nil if its load keeps none.
  private mutating func takeConnection(for call: CallAttempt, _ context: ClientContext)
    -> ConnectionPools.ID?
  {
    guard context.loads[call.load].plan.connection != .new,
      context.loads[call.load].plan.keepsConnections(to: services[call.service])
    else {
      return nil
    }
    let kind = context.loads[call.load].plan.connection
    let count = context.loads[call.load].plan.connectionCount
    let id = connections.next(of: call.load, to: call.service, kind: kind, count: count)
    let state = connections[id].route.map {
      balancers.state(of: $0, from: call.load, to: call.service, states, context)
    }
    connections.beginCall(on: id, state: state, at: context.now)
    return id
  }

  /// Ends a user's attempt at `time`, and makes the next one if it has failed.
  mutating func endUserAttempt(
    _ attempt: CallAttempt, at time: SimTime, _ context: inout ClientContext
  ) {
    let (load, isLost) = (attempt.load, context.areUsersLost(attempt.load))
    if let id = attempt.connection, !attempt.isConnectionLost {
      connections.endCall(on: id, hasTimedOut: time >= attempt.deadline)
    }
    if attempt.failure != nil, !isLost, attempt.number < context.loads[load].plan.retries {
      var next = attempt
      next.number += 1
      return sendUserAttempt(next, &context)
    }
    admission?.recordDuration(time - attempt.began, of: load, context)
    scheduleNextCall(of: load, after: time, &context)
    guard attempt.began >= context.engine.measuredFrom, !isLost else { return }
    let outcome =
      attempt.failure.map(CallRecord.Outcome.failed) ?? .answered(pod: attempt.server.pod)
    record(CallRecord(load, from: attempt.began, to: time, outcome, context.engine), &context)
  }

  /// Schedules the next call of one client, if `load` is a closed loop.
  private func scheduleNextCall(
    of load: LoadIndex, after time: SimTime, _ context: inout ClientContext
  ) {
    guard case .closed(_, let thinkTime) = context.loads[load].plan.arrivals else { return }
    context.schedule(Event.arrival(load), for: load, at: time + max(thinkTime, .microseconds(1)))
  }

  /// Records the users' calls that are in flight at the end of the run. One whose last attempt is
  /// already lost has failed.
  mutating func recordOpenUserCalls(_ context: inout ClientContext) {
    for slot in callers.indices {
      guard let attempt = attempts[UInt32(slot)], attempt.operation == nil,
        attempt.began >= context.engine.measuredFrom
      else { continue }
      let isLast =
        attempt.number == context.loads[attempt.load].plan.retries && attempt.stage != .atProxy
      let outcome = (isLast ? attempt.failure : nil).map(CallRecord.Outcome.failed) ?? .pending
      record(
        CallRecord(attempt.load, from: attempt.began, to: context.now, outcome, context.engine),
        &context)
    }
  }
}

extension ClientContext {
  /// Returns the site in which the callers of `load` run; nil if they are outside of the clusters.
  func homeSite(of load: LoadIndex) -> SiteIndex? {
    guard loads[load].plan.isInCluster else { return nil }
    return endpoints.sites.firstIndex { $0.region == loads[load].plan.region }
  }

  /// Returns whether the callers of `load` are down, and so make no calls.
  func areUsersLost(_ load: LoadIndex) -> Bool {
    areClientsDownWithRegion(load)
      || homeSite(of: load).map { endpoints.sites[$0].runningNodes.isEmpty }
        == true
  }
}
