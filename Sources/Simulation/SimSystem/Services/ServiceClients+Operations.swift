import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// The attempts of a call in a federation of `groups`, and the retries of its client.
extension ServiceClients {
  /// Sends the call `id` to one of `endpoints`.
  mutating func callEndpoint(
    _ id: OperationID, to endpoints: [SiteEndpoints], _ context: inout ClientContext
  ) {
    guard let call = calls[id] else { preconditionFailure("an owner does not know its operation") }
    let (load, service) = (context.operations[id].load, resolveAlias(call.service).number)
    let hop = MeshHop(
      source: .client(load), service: service, endpoints: endpoints,
      member: context.operations[id].member, caller: call.caller,
      dnsClient: call.usesDNS ? call.client : nil, tried: call.usesDNS ? call.triedSites : [])
    if call.attempt == 0 { admission?.siteFlows.recordEndpoints(of: hop, for: load) }
    guard !endpoints.isEmpty else {
      context.operations[id].failure = .noEndpoint
      let blocker = diagnosis.blocker(of: hop, inCluster: nil, context)
      calls[id]?.failure = .init(cause: .noEndpoint, service: service, blocker: blocker)
      return context.finishedOperations.append((id, .failed))
    }
    calls[id]?.endpoints = endpoints
    calls[id]?.failure = nil
    calls[id]?.isLost = false
    var attempt = CallAttempt(
      load: load, service: service, client: call.client, began: context.now, site: SiteIndex(0))
    (attempt.operation, attempt.number) = (id, call.attempt)
    let slot = insert(attempt)
    begin(hop, of: &attempt, slot, &context)
    guard context.loads[load].plan.retries > 0 else { return }
    context.schedule(
      Event.attemptTimeout(id, attempt: call.attempt), for: load,
      at: context.now + context.loads[load].attemptTimeout)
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
      return retryOrFail(id, &context)
    }
    let (backend, region) = (
      attempt.backend ?? attempt.server, context.loads[attempt.load].plan.region
    )
    context.federation?.recordFailoverStage(
      .reached, of: ServiceID(backend.service), in: ClusterID(backend.place), by: region,
      &context.engine)
    context.finishedOperations.append((id, .succeeded))
  }

  /// Repeats the call `id` if its client has a retry left, and otherwise lets it fail.
  mutating func retryOrFail(_ id: OperationID, _ context: inout ClientContext) {
    guard let call = calls[id], let site = call.site else { return }
    let (load, member) = (context.operations[id].load, context.operations[id].member)
    let retries = context.loads[load].plan.retries
    guard Int(call.attempt) < retries,
      let endpoints = balancedEndpoints(for: id, context)
        ?? clusterIPRoutes(to: call.service, of: load, at: member, &context) ?? call.endpoints
    else {
      let error: RequestFailure = retries > 0 ? .deadline : .unavailable
      context.operations[id].failure = context.operations[id].failure ?? error
      return context.finishedOperations.append((id, .failed))
    }
    calls[id]?.attempt += 1
    calls[id]?.triedSites.append(site)
    context.operations[id].failure = nil
    callEndpoint(id, to: endpoints, &context)
  }

  /// Returns the hop on which the ingress that has `call` passes it to `backend`.
  mutating func hop(
    to backend: ServiceID, fromIngressOf call: CallAttempt, _ context: inout ClientContext
  ) -> MeshHop {
    let site = call.server.place
    let member = context.federation?.transport.localMembers[ClusterID(site)] ?? MemberIndex(0)
    let hop = MeshHop(
      source: .ingress(site: site), service: resolveAlias(backend).number,
      endpoints: context.routes(to: backend, at: member, in: nil) ?? [], member: member)
    admission?.siteFlows.recordEndpoints(of: hop, for: call.load)
    return hop
  }

  /// Records that `hop` sends the call `id` to `site`. If the service has no ready endpoint there,
  /// the operation gets the time for which it has had none.
  mutating func recordCall(
    _ id: OperationID, of hop: MeshHop, at site: Int, _ context: inout ClientContext
  ) {
    if case .client = hop.source { calls[id]?.site = site }
    let (service, earlier) = (ServiceID(hop.service), context.operations[id].call)
    let deadFor = context.timeWithoutEndpoints(of: service, at: site) ?? earlier?.deadFor
    context.operations[id].call = (earlier?.service ?? service, deadFor)
  }

  /// Records the operation `id` if it is a call, when the run ends. A call whose last attempt is
  /// already lost has failed, and its `failure` tells the metrics of all requests so.
  mutating func recordOpenCall(_ id: OperationID, _ context: inout ClientContext) {
    guard let call = calls[id], context.operations[id].kind == .call else { return }
    let retries = context.loads[context.operations[id].load].plan.retries
    context.operations[id].failure = call.isLost && Int(call.attempt) == retries ? .unanswered : nil
    record(context.operations[id], of: call, outcome: nil, &context)
  }

  /// Records `operation` if it is a measured call. Its `outcome` is nil at the end of the run.
  mutating func record(
    _ operation: Operation, of call: Call?, outcome: OperationOutcome?,
    _ context: inout ClientContext
  ) {
    guard let call, operation.kind == .call, operation.isMeasured, outcome != .abandoned else {
      return
    }
    var other = AttemptFailure(
      cause: call.site == nil ? .lookup : .timeout, service: resolveAlias(call.service).number)
    if let site = call.site, outcome == .failed {
      let regions = [context.loads[operation.load].plan.region, network.places[site].region]
      other.blocker = context.engine.linkFault(among: regions)
    }
    let result: CallRecord.Outcome =
      outcome == nil && operation.failure == nil
      ? .pending : outcome == .succeeded ? .answered(pod: nil) : .failed(call.failure ?? other)
    record(
      CallRecord(operation.load, from: operation.intended, to: context.now, result, context.engine),
      &context)
  }
}
