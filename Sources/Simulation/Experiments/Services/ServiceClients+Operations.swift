import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// The attempts of a call in a federation, whose client or proxy chooses among the sites.
extension ServiceClients {
  /// Sends the call `id` to one of `endpoints`, preferably at a site that it has not tried.
  mutating func callEndpoint(
    _ id: OperationID, to endpoints: [SiteEndpoints], _ context: inout ClientContext
  ) {
    guard let call = calls[id] else { preconditionFailure("an owner does not know its operation") }
    let (load, service) = (context.operations[id].load, resolveAlias(call.service).number)
    let untried = endpoints.filter { !call.triedSites.contains($0.site) }
    let choices = untried.isEmpty ? endpoints : untried
    guard let site = chooseSite(call.service, for: id, from: call.caller, among: choices, &context)
    else {
      context.operations[id].failure = .noEndpoint
      calls[id]?.failure = .init(cause: .noEndpoint, service: service)
      return context.finishedOperations.append((id, .failed))
    }
    calls[id]?.endpoints = endpoints
    calls[id]?.site = site
    calls[id]?.failure = nil
    var attempt = CallAttempt(
      load: load, service: service, client: call.client, began: context.now, site: SiteIndex(site))
    (attempt.operation, attempt.number) = (id, call.attempt)
    send(attempt, &context)
    if let policy = resolvers[load].retries(of: load, context),
      policy != ServiceResolver.ambassador || call.attempt == 0
    {
      context.schedule(
        Event.attemptTimeout(id, attempt: call.attempt), for: load,
        at: context.now + policy.connectTimeout)
    }
  }

  /// Returns the operation of `attempt`, unless that has ended or has made another attempt.
  func waitingOperation(for attempt: CallAttempt) -> OperationID? {
    attempt.operation.flatMap { calls[$0]?.attempt == attempt.number ? $0 : nil }
  }

  /// Handles the response or the error that the client of the operation `id` has received.
  mutating func receive(_ attempt: CallAttempt, of id: OperationID, _ context: inout ClientContext)
  {
    calls[id]?.failure = attempt.failure
    if let failure = attempt.failure {
      let isRefused = failure.service == attempt.service && failure.cause != .overload
      context.operations[id].failure = isRefused ? .refused : .unavailable
      return retryOrFail(id, isTimeout: false, &context)
    }
    resolvers[attempt.load].chooser.outliers?.succeeded(attempt.site.number)
    let (backend, region) = (
      attempt.backend ?? attempt.server, context.loads[attempt.load].plan.region
    )
    context.federation?.recordFailoverStage(
      .reached, of: ServiceID(backend.service), in: ClusterID(backend.place), by: region,
      &context.engine)
    context.finishedOperations.append((id, .succeeded))
  }

  mutating func retryOrFail(_ id: OperationID, isTimeout: Bool, _ context: inout ClientContext) {
    guard let call = calls[id], let site = call.site else { return }
    let load = context.operations[id].load
    resolvers[load].chooser.outliers?.failed(site, at: context.now)
    let policy = resolvers[load].retries(of: load, context)
    let isAmbassador = policy == ServiceResolver.ambassador
    if Int(call.attempt) < policy?.retries ?? 0,
      let endpoints = balancedEndpoints(for: id, context) ?? call.endpoints,
      !isAmbassador || endpoints.contains(where: { $0.site != site })
    {
      calls[id]?.attempt += 1
      calls[id]?.triedSites.append(site)
      context.operations[id].failure = nil
      callEndpoint(id, to: endpoints, &context)
    } else if !isTimeout || !isAmbassador {
      let error: RequestFailure = context.loads[load].plan.retries > 0 ? .deadline : .unavailable
      context.operations[id].failure = context.operations[id].failure ?? error
      context.finishedOperations.append((id, .failed))
    }
  }

  /// Returns the site to which the ingress at `site` routes the call `id` for `backend`.
  mutating func chooseBackend(
    _ backend: ServiceID, for id: OperationID, fromIngressAt site: Int,
    _ context: inout ClientContext
  ) -> Int? {
    let member = context.federation?.transport.localMembers[ClusterID(site)] ?? MemberIndex(0)
    let known = context.knownEndpoints(of: backend, at: member, in: nil)
    return chooseSite(backend, for: id, from: .ingress(site: site), among: known, &context)
  }

  /// Chooses the cluster or external region that serves the call `id`. If `service` has no ready
  /// endpoint there, records in the operation how long it has had none.
  private mutating func chooseSite(
    _ service: ServiceID, for id: OperationID, from caller: ServiceCaller,
    among endpoints: [SiteEndpoints], _ context: inout ClientContext
  ) -> Int? {
    let target = resolveAlias(service)
    let load = context.operations[id].load
    let site = resolvers[load].chooser.choose(
      target, for: caller, among: endpoints, affinity: services[target].affinity, at: context.now)
    if admission != nil, calls[id]?.attempt == 0 {
      // A proxy with outlier detection does not choose at random.
      let isRandom = resolvers[load].chooser.outliers == nil
      admission?.siteFlows.recordChoice(
        among: endpoints.filter { isRandom || $0.site == site }, of: target.number, for: load,
        from: caller)
    }
    guard let site else { return nil }
    let earlier = context.operations[id].call
    let deadFor = context.timeWithoutEndpoints(of: service, at: site) ?? earlier?.deadFor
    context.operations[id].call = (earlier?.service ?? service, deadFor)
    return site
  }

  /// Records `operation` if it is a measured call. Its `outcome` is nil at the end of the run.
  mutating func record(
    _ operation: Operation, of call: Call?, outcome: OperationOutcome?,
    _ context: inout ClientContext
  ) {
    guard let call, operation.kind == .call, operation.isMeasured, outcome != .abandoned else {
      return
    }
    let other = CallAttempt.Failure(
      cause: call.site == nil ? .lookup : .timeout, service: resolveAlias(call.service).number)
    let result: CallRecord.Outcome =
      outcome == nil
      ? .pending : outcome == .succeeded ? .answered(pod: nil) : .failed(call.failure ?? other)
    record(
      CallRecord(operation.load, from: operation.intended, to: context.now, result, context.engine),
      &context)
  }
}
