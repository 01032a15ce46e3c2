import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// Where a call goes depends on what balancers and proxies believe. Whether it is answered depends
// on what really runs when it arrives.
extension ServiceClients {
  /// Sends `new` from its client to its site.
  mutating func send(_ new: CallAttempt, _ context: inout ClientContext) {
    var call = new
    let slot = attempts.insert(call)
    if slot == callers.count { callers.append([]) }
    let kept = call.connection.flatMap { connections[$0].route }
    let node =
      context.looksUpEndpoints
      ? nil
      : kept?.entry
        ?? entryNode(
          of: call.service, at: call.site, isInside: context.loads[call.load].plan.isInCluster,
          context)
    (call.stage, call.entryPlace) = (.atServer, call.site.number)
    if let node { call.entryPlace = context.endpoints.nodes[node].place }
    call.server = .init(service: call.service, place: call.entryPlace)
    if let stall = call.connection.flatMap({ connections[$0].stall }) {
      call.failure = stall.failure
      call.failure?.blocker = .keptConnection
      return drop(&call, slot, .deadPod, &context)
    }
    let path = network.paths(of: call.load, to: call.entryPlace).out
    guard let arrival = context.sendCall(on: path) else {
      return drop(&call, slot, context.looksUpEndpoints ? .unreachable : .noSite, &context)
    }
    guard let node else { return schedule(&call, slot, at: arrival, &context) }
    enter(&call, slot, at: node, keptPod: kept?.pod, after: arrival - context.now, &context)
  }

  /// Returns the node to which the load balancer of `site` passes a call.
  private mutating func entryNode(
    of service: Int, at site: SiteIndex, isInside: Bool, _ context: ClientContext
  ) -> NodeIndex {
    let nodes = balancers.entryNodes(of: service, at: site, isInside: isInside, context)
    guard let node = draws.element(of: nodes) else { preconditionFailure("a site has no node") }
    return node
  }

  /// Continues the attempt in `slot`, which has reached its stage.
  mutating func advance(_ slot: UInt32, _ context: inout ClientContext) {
    guard var call = attempts[slot] else { preconditionFailure("an attempt went on after its end") }
    if call.operation != nil, waitingOperation(for: call) == nil { return release(slot) }
    switch call.stage {
    case .atServer: serve(&call, slot, &context)
    case .atCaller:
      guard answers(call.server, context) else { return drop(&call, slot, .deadPod, &context) }
      callNextDependency(&call, slot, &context)
    case .committing:
      guard let pod = call.server.pod else { preconditionFailure("a site cannot commit") }
      commit(&call, slot, at: pod, &context)
    case .atClient:
      release(slot)
      guard let id = call.operation else { return endUserAttempt(call, at: context.now, &context) }
      receive(call, of: id, &context)
    }
  }

  /// Routes a call that reaches `node` after `delay`. This happens when the call is sent, which
  /// saves an event and uses routes that are older by that delay.
  private mutating func enter(
    _ call: inout CallAttempt, _ slot: UInt32, at node: NodeIndex, keptPod: PodIndex?,
    after delay: SimDuration,
    _ context: inout ClientContext
  ) {
    let service = call.service
    guard context.endpoints.nodes[node].runsPods else {
      let isSiteDown = context.endpoints.sites[call.site].runningNodes.isEmpty
      return drop(&call, slot, isSiteDown ? .noSite : .deadNode, &context)
    }
    var pod = keptPod
    if pod == nil, services[service].routing == .local, !context.loads[call.load].plan.isInCluster {
      pod =
        draws.element(of: context.endpoints.localRoutes(to: service, on: node))
        ?? context.endpoints.drainingPod(of: service, on: node, at: context.now)
      // kube-proxy drops the packets of a node that has no pod.
      if pod == nil { return drop(&call, slot, .noEndpoint, &context) }
    }
    // The entry prefers the pods of its own cluster.
    pod = pod ?? choosePod(of: service, from: node, &context)
    guard let pod = pod ?? chooseImportedPod(of: service, from: node, &context) else {
      fail(&call, .noEndpoint, context)
      return respond(&call, slot, after: delay, &context)
    }
    if let id = call.connection, keptPod == nil {
      connections.open(id, on: .init(site: call.site, entry: node, pod: pod), at: context.now)
    }
    let place = context.endpoints.place(ofPod: pod)
    forward(
      &call, slot, to: .init(service: service, place: place, pod: pod), after: delay, &context)
  }

  private mutating func choosePod(
    of service: Int, from node: NodeIndex, _ context: inout ClientContext
  )
    -> PodIndex?
  {
    if services[service].replication != nil { return states.databases[service]?.primary(for: node) }
    return context.endpoints.choosePod(of: service, from: node, &draws)
  }

  /// Returns a pod in another cluster, if the endpoints that `node` has imported lead there. The
  /// call enters that cluster as through a gateway, whose node chooses the pod.
  private mutating func chooseImportedPod(
    of service: Int, from node: NodeIndex, _ context: inout ClientContext
  ) -> PodIndex? {
    importedSite(of: service, from: node, &context).flatMap { site in
      choosePod(
        of: service, from: entryNode(of: service, at: site, isInside: true, context), &context)
    }
  }

  private mutating func forward(
    _ call: inout CallAttempt, _ slot: UInt32, to server: CallAttempt.Server,
    after delay: SimDuration = .zero,
    _ context: inout ClientContext
  ) {
    let path = network.path(from: call.server.place, to: server.place)
    (call.stage, call.server) = (.atServer, server)
    guard let arrival = context.sendCall(on: path) else {
      return drop(&call, slot, answers(server, context) ? .unreachable : .deadPod, &context)
    }
    schedule(&call, slot, at: arrival + delay, &context)
  }

  private func answers(_ server: CallAttempt.Server, _ context: ClientContext) -> Bool {
    if let pod = server.pod { return context.endpoints.answers(pod, at: context.now) }
    return context.readyEndpoints(of: ServiceID(server.service), at: server.place) > 0
  }

  private mutating func serve(
    _ call: inout CallAttempt, _ slot: UInt32, _ context: inout ClientContext
  ) {
    let server = call.server
    if !answers(server, context) {
      // A machine without power is silent, whereas a running one refuses the connection.
      if let pod = server.pod, !context.endpoints.nodes[context.endpoints.pods[pod].node].hasPower {
        return drop(&call, slot, .deadPod, &context)
      }
      fail(&call, .deadPod, context)
    } else if let pod = server.pod, context.endpoints.pods[pod].isFaulty {
      fail(&call, .badVersion, context)
    } else if let pod = server.pod, !states.takesWrites(pod, of: server.service) {
      return drop(&call, slot, .noLeader, &context)
    } else if admission?.admits(call, network, context.queues) == false {
      fail(&call, .overload, context)
    }
    callNextDependency(&call, slot, &context)
  }

  /// Calls the server's next dependency, which for an ingress is its backend, or else responds.
  private mutating func callNextDependency(
    _ call: inout CallAttempt, _ slot: UInt32, _ context: inout ClientContext
  ) {
    let (server, made) = (call.server, call.server.callsMade)
    guard call.failure == nil else { return respond(&call, slot, &context) }
    let service: Int
    var next: CallAttempt.Server?
    let (count, isProxy) = (
      services[server.service].dependencies.count, services[server.service].isProxy
    )
    if let pod = server.pod, made < (isProxy ? 1 : count) {
      service =
        services[server.service].dependencies[isProxy ? Int(draws.below(UInt64(count))) : made]
      let node = context.endpoints.pods[pod].node
      let imported = chooseImportedPod(of: service, from: node, &context)
      next = (imported ?? choosePod(of: service, from: node, &context)).map {
        .init(service: service, place: context.endpoints.place(ofPod: $0), pod: $0)
      }
    } else if let id = call.operation, made == 0, callers[Int(slot)].isEmpty,
      let backend = resolvers[call.load].backends[ServiceID(server.service)]
    {
      service = resolveAlias(backend).number
      next = chooseBackend(backend, for: id, fromIngressAt: server.place, &context).map {
        .init(service: service, place: $0)
      }
    } else if let pod = server.pod, services[server.service].replication != nil {
      call.writeTime = context.now
      return commit(&call, slot, at: pod, &context)
    } else {
      return respond(&call, slot, &context)
    }
    guard let next else {
      fail(&call, .noEndpoint, of: service, context)
      return respond(&call, slot, &context)
    }
    call.server.callsMade += 1
    callers[Int(slot)].append(call.server)
    forward(&call, slot, to: next, &context)
  }

  /// Sends the server's response or error to the pod that called it, or back to the client.
  mutating func respond(
    _ call: inout CallAttempt, _ slot: UInt32, after wait: SimDuration = .zero,
    _ context: inout ClientContext
  ) {
    let (server, now) = (call.server, context.now)
    var delay = wait
    let caller = callers[Int(slot)].popLast()
    if caller != nil || server.pod != nil {
      let path = network.path(from: server.place, to: caller?.place ?? call.entryPlace)
      guard let arrival = context.sendCall(on: path) else {
        return drop(&call, slot, .unreachable, &context)
      }
      delay += arrival - now
    }
    if let caller {
      (call.stage, call.server, call.backend) = (.atCaller, caller, server)
      return schedule(&call, slot, at: now + delay, &context)
    }
    guard let arrival = context.sendCall(on: network.paths(of: call.load, to: call.entryPlace).back)
    else { return drop(&call, slot, .unreachable, &context) }
    call.stage = .atClient
    let end = arrival + delay
    // Nothing can happen to a user's answer any more, so it needs no event.
    guard call.operation == nil, call.failure == nil, end <= min(call.deadline, context.engine.end)
    else { return schedule(&call, slot, at: end, &context) }
    release(slot)
    endUserAttempt(call, at: end, &context)
  }

  /// Schedules the attempt's next stage, or its timeout if that comes first.
  mutating func schedule(
    _ call: inout CallAttempt, _ slot: UInt32, at time: SimTime, _ context: inout ClientContext
  ) {
    if time > call.deadline {
      fail(&call, .timeout, context)
      call.stage = .atClient
    }
    attempts[slot] = call
    context.schedule(Event.hop(slot), for: call.load, at: min(time, call.deadline))
  }

  /// Ends the way of an attempt that gets no response, so that its client waits for the timeout.
  mutating func drop(
    _ call: inout CallAttempt, _ slot: UInt32, _ cause: CallFailure, _ context: inout ClientContext
  ) {
    fail(&call, cause, context)
    if let id = call.connection, cause != .noLeader, callers[Int(slot)].isEmpty,
      call.server.service == call.service
    {
      call.isConnectionLost = true
      let paths = [
        network.paths(of: call.load, to: call.entryPlace).out,
        network.path(from: call.entryPlace, to: call.server.place),
      ]
      let oneWay = paths.reduce(SimDuration.zero) {
        $0 + context.engine.network.medianDelay(of: $1)
      }
      connections.recordLoss(on: id, call.failure, roundTrip: oneWay * 2, at: context.now)
    }
    guard let id = call.operation else {
      return schedule(&call, slot, at: .distantFuture, &context)
    }
    calls[id]?.failure = call.failure
    release(slot)
  }

  private mutating func release(_ slot: UInt32) {
    _ = attempts.remove(slot)
    if !callers[Int(slot)].isEmpty { callers[Int(slot)].removeAll(keepingCapacity: true) }
  }

  /// Records the first failure of `call`, at its server unless another `service` is given.
  private func fail(
    _ call: inout CallAttempt, _ cause: CallFailure, of service: Int? = nil,
    _ context: ClientContext
  ) {
    guard call.failure == nil else { return }
    let service = service ?? call.server.service
    if let misdirection = balancers.misdirection(of: call, states, context) {
      call.failure = .init(cause: misdirection, service: call.service)
    } else {
      let isVacant =
        states.databases[service].map { !($0.primary.map($0.takesWrites) ?? false) } ?? false
      call.failure = .init(cause: isVacant ? .noLeader : cause, service: service)
    }
    guard !context.looksUpEndpoints else { return }
    let found = blocker(of: call, context)
    call.failure?.blocker = found
  }
}

extension ClientContext {
  /// Sends a request or response over `path`, and returns when it arrives; nil if it is lost.
  fileprivate mutating func sendCall(on path: PathID) -> SimTime? {
    engine.send(bytes: Engine.requestBytes, on: path, as: .client)
  }
}

extension Draws {
  /// Returns a random one of `elements`; nil if there is none.
  fileprivate mutating func element<Element>(of elements: [Element]) -> Element? {
    elements.isEmpty ? nil : elements[Int(below(UInt64(elements.count)))]
  }
}
