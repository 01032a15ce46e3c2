import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// How the clients of a federation find the endpoints of a service.
extension ServiceClients {
  /// The state of one lookup or call that is an operation.
  struct Call: Sendable {
    let service: ServiceID
    let caller: ServiceCaller
    let client: DNSClient
    /// The result of the lookup; nil until there is one.
    var endpoints: [SiteEndpoints]?
    /// Whether the client has the addresses of the endpoints from DNS, and chooses among them.
    var usesDNS: Bool = false
    /// The site that was called last.
    var site: Int?
    /// The number of the attempt, from 0.
    var attempt: UInt8 = 0
    var triedSites: [Int] = []
    /// Why the latest attempt, or a try of its proxy, has failed; nil if none has.
    var failure: AttemptFailure?
    /// Whether the latest attempt can only time out.
    var isLost: Bool = false
  }

  mutating func intercept(
    _ id: OperationID, at stage: OperationStage, _ context: inout ClientContext
  ) -> Bool {
    let load = context.operations[id].load
    guard let call = calls[id] else {
      beginLookup(id, of: load, &context)
      return true
    }
    switch stage {
    case .started: preconditionFailure("an operation started twice")
    case .admitted(let member): serveLookup(id, of: call.service, at: member, &context)
    case .responded:
      guard let endpoints = call.endpoints else { return false }
      receiveAnswer(endpoints, to: id, &context)
    case .givingUp: return false
    case .timedOut:
      if call.site == nil {
        let operation = context.operations[id]
        context.avoidIfUnusable(operation.forwarder ?? operation.member, for: load.client)
        switchNameServer(of: load, &context)
      }
    }
    return true
  }

  mutating func complete(
    _ id: OperationID, _ operation: Operation, _ outcome: OperationOutcome,
    _ context: inout ClientContext
  ) {
    admission?.recordDuration(context.now - operation.intended, of: operation.load, context)
    record(operation, of: calls.take(id), outcome: outcome, &context)
  }

  /// Returns the site that a global balancer gives the operation `id`; nil if there is no balancer.
  func balancedEndpoints(for id: OperationID, _ context: ClientContext)
    -> [SiteEndpoints]?
  {
    let load = context.operations[id].load
    guard let call = calls[id], !balancers.global[load].isEmpty,
      var balancer = balancers.global[load][resolveAlias(call.service).number]
    else { return nil }
    let site = balancer.site(for: call.client, at: context.now)
    return site.map { [SiteEndpoints(site: $0.number, count: 1)] } ?? []
  }

  /// Returns the service of which `service` is an alias, or `service` itself.
  func resolveAlias(_ service: ServiceID) -> ServiceID {
    services[service].alias.map { ServiceID($0) } ?? service
  }

  /// Looks up the load's next service at its global balancer, in the nodes' routes or in a DNS
  /// cache, or else asks a member.
  private mutating func beginLookup(
    _ id: OperationID, of load: LoadIndex, _ context: inout ClientContext
  ) {
    let service = resolvers[load].nextService()
    let client = resolvers[load].nextClient()
    calls[id] = Call(service: service, caller: resolvers[load].nextCaller(), client: client)
    let (now, member) = (context.now, context.nextEndpoint(of: load))
    let cache = resolvers[load].cache(of: client)
    let routes =
      balancedEndpoints(for: id, context)
      ?? clusterIPRoutes(to: service, of: load, at: member, &context)
    calls[id]?.usesDNS = routes == nil
    guard let endpoints = routes ?? resolvers[load].names[cache].answer(of: service.number, at: now)
    else {
      guard router != nil else { return context.send(id, to: member) }
      router?.begin(id, of: service, at: member, &context)
      return takeRoutedLookups(&context)
    }
    context.operations[id].beginAttempt(at: member, now)
    finishLookup(id, of: service, with: endpoints, &context)
  }

  /// Returns the endpoints behind the ClusterIP of `service`, as the nodes of the member's cluster
  /// know them. Returns nil if clients resolve endpoints themselves: for headless services and
  /// ingresses, from outside of the clusters, and when lookups are forwarded.
  func clusterIPRoutes(
    to service: ServiceID, of load: LoadIndex, at member: MemberIndex,
    _ context: inout ClientContext
  ) -> [SiteEndpoints]? {
    guard service.number < services.count,
      context.engine.plan.federation?.system.forwardsLookups == false
    else { return nil }
    let target = services[resolveAlias(service)]
    guard !target.isHeadless, target.routes.isEmpty,
      context.engine.region(of: member) == context.loads[load].plan.region
    else { return nil }
    let cluster = context.loads[load].plan.endpointsIn.map { ClusterID($0) }
    return context.routes(to: service, at: member, in: cluster)
  }

  /// Answers a lookup from what the member's cluster knows.
  private mutating func serveLookup(
    _ id: OperationID, of service: ServiceID, at member: MemberIndex, _ context: inout ClientContext
  ) {
    let wanted = context.loads[context.operations[id].load].plan.endpointsIn.map { ClusterID($0) }
    calls[id]?.endpoints = context.knownEndpoints(of: service, at: member, in: wanted)
    context.respond(to: id, from: member)
  }

  /// Passes the results of the router's lookups to the clients that still wait for them.
  mutating func takeRoutedLookups(_ context: inout ClientContext) {
    while let lookup = router?.finished.popLast() {
      let (id, load) = (lookup.operation, lookup.load)
      guard context.operations.contains(id) else { continue }
      let entry = context.operations[id].forwarder ?? context.operations[id].member
      if let failure = lookup.failure {
        context.avoidIfUnusable(entry, for: load.client)
        switchNameServer(of: load, &context)
        context.operations[id].failure = failure
        context.finishedOperations.append((id, .failed))
      } else if context.operations[id].requestsLeft > 0 {
        context.operations[id].requestsLeft -= 1
        router?.begin(id, of: lookup.service, at: entry, &context)
      } else {
        receiveAnswer(lookup.endpoints, to: id, &context)
      }
    }
  }

  /// Puts the answer of a server into the client's cache, and continues the operation with it.
  private mutating func receiveAnswer(
    _ endpoints: [SiteEndpoints], to id: OperationID, _ context: inout ClientContext
  ) {
    guard let call = calls[id] else { return }
    let load = context.operations[id].load
    let cache = resolvers[load].cache(of: call.client)
    resolvers[load].names[cache].keep(
      endpoints, of: call.service.number, isNegative: endpoints.isEmpty, at: context.now)
    finishLookup(id, of: call.service, with: endpoints, &context)
  }

  /// Ends a lookup with its result, or continues a call with it.
  private mutating func finishLookup(
    _ id: OperationID, of service: ServiceID, with endpoints: [SiteEndpoints],
    _ context: inout ClientContext
  ) {
    let region = context.loads[context.operations[id].load].plan.region
    if context.engine.tracesSystem, service.number < services.count {
      let load = context.operations[id].load
      context.engine.trace(
        .lookedUp(
          service: resolveAlias(service).number, endpoints, in: context.loads[load].cluster,
          load: load.number,
          ignoresTTL: calls[id]?.client.ignoresTimeToLive == true))
    }
    for site in endpoints.map(\.site) {
      let service = resolveAlias(service)
      context.federation?.recordFailoverStage(
        .found, of: service, in: ClusterID(site), by: region, &context.engine)
    }
    guard context.operations[id].kind == .resolve else {
      return callEndpoint(id, to: endpoints, &context)
    }
    if context.operations[id].isMeasured {
      let isLocal = endpoints.contains { context.engine.region(ofSite: $0.site) == region }
      let deadFor = endpoints.compactMap { context.timeWithoutEndpoints(of: service, at: $0.site) }
      context.emit(.resolved(region: region, isLocal: isLocal, deadFor: deadFor.max()))
      if endpoints.isEmpty {
        let (operation, cause) = (context.operations[id], causeOfEmptyAnswer(to: id, context))
        context.emit(
          .foundNothing(
            load: operation.load, due: operation.intended, service: service.number, cause: cause))
      }
    }
    context.finishedOperations.append((id, .succeeded))
  }

  /// Returns why the lookup `id` has found nothing, as the name of a `LagCause` or a `Blocker`; nil
  /// if no cluster has exported its service yet.
  private func causeOfEmptyAnswer(to id: OperationID, _ context: ClientContext) -> String? {
    guard let call = calls[id], call.service.number < services.count,
      let federation = context.federation
    else { return nil }
    let (service, operation) = (resolveAlias(call.service), context.operations[id])
    guard federation.hasBeenExported(service, context.engine) else { return nil }
    let only = context.loads[operation.load].plan.endpointsIn
    let exporters = federation.exporters(of: service, context.engine)
    guard let exporter = exporters.first(where: { $0.number == only ?? $0.number }) else {
      return (exporters.isEmpty ? Blocker.noPods : .emptyCluster).rawValue
    }
    let member = operation.forwarder ?? operation.member
    if call.usesDNS, operation.intended == context.now,
      federation.plan.system.forwardsLookups
        || federation.currentEndpoints(of: service, at: member, context.engine) != .nxdomain
    {
      return (call.client.ignoresTimeToLive ? Blocker.ignoredTTL : .nameCache).rawValue
    }
    return federation.causeOfWrongAnswer(about: exporter, of: service, at: member, context.engine)
  }

  /// Points clients outside of all clusters at the nearest cluster that they can reach, as a
  /// resolver does with the name servers of a zone.
  private func switchNameServer(of load: LoadIndex, _ context: inout ClientContext) {
    let next = context.loads[load].nameServers.first { server in
      context.engine.groups[server.cluster].members.contains {
        context.canConnect(load.client, to: $0)
      }
    }
    guard let next, next.cluster != context.loads[load].cluster else { return }
    (context.loads[load].cluster, context.clients[load.client].endpoints) = next
  }
}
