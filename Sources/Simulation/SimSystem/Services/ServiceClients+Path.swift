import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// Where a call goes depends on what balancers and proxies believe. Whether it is answered depends
// on what really runs when it arrives.
extension ServiceClients {
  /// Stores a new attempt, and returns its slot.
  mutating func insert(_ call: CallAttempt) -> UInt32 {
    let slot = attempts.insert(call)
    if slot == callers.count {
      callers.append([])
      hops.append([])
    }
    return slot
  }

  /// Sends `new` from a user of Kubernetes clusters to its site.
  mutating func send(_ new: CallAttempt, _ context: inout ClientContext) {
    var call = new
    let slot = insert(call)
    let kept = call.connection.flatMap { connections[$0].route }
    let node =
      kept?.entry
      ?? entryNode(
        of: call.service, at: call.site, isInside: context.loads[call.load].plan.isInCluster,
        context)
    (call.stage, call.entryPlace) = (.atServer, context.endpoints.nodes[node].place)
    call.server = .init(service: call.service, place: call.entryPlace)
    if let stall = call.connection.flatMap({ connections[$0].stall }) {
      call.failure = stall.failure
      call.failure?.blocker = .keptConnection
      return drop(&call, slot, .deadPod, &context)
    }
    let path = network.paths(of: call.load, to: call.entryPlace).out
    guard let arrival = context.sendCall(on: path, until: call.deadline) else {
      return drop(&call, slot, .noSite, &context)
    }
    legs.add(arrival - context.now, to: .entry, of: call, context.engine)
    enter(&call, slot, at: node, keptPod: kept?.pod, after: arrival - context.now, &context)
  }

  /// Returns the node to which the load balancer of `site` passes a call.
  mutating func entryNode(
    of service: Int, at site: SiteIndex, isInside: Bool, _ context: ClientContext
  ) -> NodeIndex {
    let nodes = balancers.entryNodes(of: service, at: site, isInside: isInside, context)
    guard let node = draws.element(of: nodes) else { preconditionFailure("a site has no node") }
    return node
  }

  /// Continues the attempt in `slot`, which has reached its stage.
  mutating func advance(_ slot: UInt32, _ context: inout ClientContext) {
    guard var call = attempts[slot] else { preconditionFailure("an attempt went on after its end") }
    if call.operation != nil, waitingOperation(for: call) == nil {
      return release(slot, context.engine)
    }
    switch call.stage {
    case .atServer: serve(&call, slot, &context)
    case .atCaller:
      guard answers(call.server, context) else { return drop(&call, slot, .deadPod, &context) }
      callNextDependency(&call, slot, &context)
    case .atProxy: retry(&call, slot, &context)
    case .committing:
      guard let pod = call.server.pod else { preconditionFailure("a site cannot commit") }
      commit(&call, slot, at: pod, &context)
    case .atClient:
      release(slot, context.engine)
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
    // For users outside of the clusters, the entry prefers the pods of its own cluster.
    let isInside = context.loads[call.load].plan.isInCluster
    if pod == nil, !isInside { pod = choosePod(of: service, from: node, &context) }
    let hop = pod == nil ? hop(to: service, from: node, &context) : nil
    if let hop, !hop.endpoints.isEmpty {
      return begin(hop, of: &call, slot, after: delay, &context)
    }
    if pod == nil, isInside { pod = choosePod(of: service, from: node, &context) }
    guard let pod else {
      fail(&call, slot, .noEndpoint, on: hop, &context)
      return respond(&call, slot, after: delay, &context)
    }
    if let id = call.connection, keptPod == nil {
      connections.open(id, on: .init(site: call.site, entry: node, pod: pod), at: context.now)
    }
    forward(&call, slot, to: pod, of: service, after: delay, &context)
  }

  private mutating func choosePod(
    of service: Int, from node: NodeIndex, _ context: inout ClientContext
  )
    -> PodIndex?
  {
    if services[service].replication != nil { return states.databases[service]?.primary(for: node) }
    return context.endpoints.choosePod(of: service, from: node, &draws)
  }

  private mutating func forward(
    _ call: inout CallAttempt, _ slot: UInt32, to pod: PodIndex, of service: Int,
    after delay: SimDuration = .zero, _ context: inout ClientContext
  ) {
    let place = context.endpoints.place(ofPod: pod)
    forward(
      &call, slot, to: .init(service: service, place: place, pod: pod),
      on: network.path(from: call.server.place, to: place), after: delay, &context)
  }

  /// Sends the request over `path` to `server`, after `delay`.
  mutating func forward(
    _ call: inout CallAttempt, _ slot: UInt32, to server: CallAttempt.Server, on path: PathID,
    after delay: SimDuration, _ context: inout ClientContext
  ) {
    (call.stage, call.server) = (.atServer, server)
    guard let arrival = context.sendCall(on: path, until: call.deadline) else {
      let isDead = server.pod != nil && !answers(server, context)
      return drop(&call, slot, isDead ? .deadPod : .unreachable, &context)
    }
    guard spend(arrival - context.now, inHopOf: slot) else {
      return drop(&call, slot, .timeout, &context)
    }
    legs.add(arrival - context.now, to: .hop, of: call, context.engine)
    legs.recordRequest(of: call, context.engine)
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
    let retries = currentHop(of: slot).map { hops[Int(slot)][$0].tried.count - 1 } ?? 0
    if !answers(server, context) {
      // A machine without power is silent, whereas a running one refuses the connection.
      if let pod = server.pod, !context.endpoints.nodes[context.endpoints.pods[pod].node].hasPower {
        return drop(&call, slot, .deadPod, &context)
      }
      fail(&call, slot, .deadPod, &context)
    } else if let pod = server.pod, context.endpoints.pods[pod].isFaulty {
      fail(&call, slot, .badVersion, &context)
    } else if let pod = server.pod, !states.takesWrites(pod, of: server.service) {
      return drop(&call, slot, .noLeader, &context)
    } else if admission?.admits(call, retries: retries, network, context.queues) == false {
      fail(&call, slot, .overload, &context)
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
    var (hop, next): (MeshHop?, PodIndex?)
    let (count, isProxy) = (
      services[server.service].dependencies.count, services[server.service].isProxy
    )
    if let pod = server.pod, made < (isProxy ? 1 : count) {
      service =
        services[server.service].dependencies[isProxy ? Int(draws.below(UInt64(count))) : made]
      let node = context.endpoints.pods[pod].node
      hop = self.hop(to: service, from: node, &context)
      if hop == nil { next = choosePod(of: service, from: node, &context) }
    } else if call.operation != nil, made == 0, callers[Int(slot)].isEmpty,
      let backend = resolvers[call.load].backends[ServiceID(server.service)]
    {
      service = resolveAlias(backend).number
      hop = self.hop(to: backend, fromIngressOf: call, &context)
    } else if let pod = server.pod, services[server.service].replication != nil {
      call.writeTime = context.now
      return commit(&call, slot, at: pod, &context)
    } else {
      return respond(&call, slot, &context)
    }
    guard next != nil || hop?.endpoints.isEmpty == false else {
      fail(&call, slot, .noEndpoint, of: service, on: hop, &context)
      return respond(&call, slot, &context)
    }
    call.server.callsMade += 1
    callers[Int(slot)].append(call.server)
    if let hop { begin(hop, of: &call, slot, &context) }
    if let next { forward(&call, slot, to: next, of: service, &context) }
  }

  /// Sends the server's response or error to the pod that called it, or back to the client.
  mutating func respond(
    _ call: inout CallAttempt, _ slot: UInt32, after wait: SimDuration = .zero,
    _ context: inout ClientContext
  ) {
    let (server, now) = (call.server, context.now)
    let caller = callers[Int(slot)].last
    let back = network.paths(of: call.load, to: call.entryPlace).back
    let isAtEntry = caller == nil && server.pod == nil
    let path =
      isAtEntry ? back : network.path(from: server.place, to: caller?.place ?? call.entryPlace)
    guard let arrival = context.sendCall(on: path, until: call.deadline) else {
      return drop(&call, slot, .unreachable, &context)
    }
    guard spend(arrival - now, inHopOf: slot) else { return drop(&call, slot, .timeout, &context) }
    legs.add(arrival - now, to: .hop, of: call, context.engine)
    var end = arrival + wait
    if endTry(of: &call, slot, at: end, &context) { return }
    if let caller {
      callers[Int(slot)].removeLast()
      (call.stage, call.server, call.backend) = (.atCaller, caller, server)
      return schedule(&call, slot, at: end, &context)
    }
    if !isAtEntry {
      guard let arrival = context.sendCall(on: back, until: call.deadline) else {
        return drop(&call, slot, .unreachable, &context)
      }
      end = end + (arrival - now)
      legs.add(arrival - now, to: .entry, of: call, context.engine)
    }
    call.stage = .atClient
    // Nothing can happen to a user's answer any more, so it needs no event.
    guard call.operation == nil, call.failure == nil, end <= min(call.deadline, context.engine.end)
    else { return schedule(&call, slot, at: end, &context) }
    release(slot, context.engine)
    endUserAttempt(call, at: end, &context)
  }

  /// Schedules the attempt's next stage, or its timeout if that comes first.
  mutating func schedule(
    _ call: inout CallAttempt, _ slot: UInt32, at time: SimTime, _ context: inout ClientContext
  ) {
    if time > call.deadline {
      fail(&call, slot, .timeout, &context)
      call.stage = .atClient
    }
    attempts[slot] = call
    context.schedule(Event.hop(slot), for: call.load, at: min(time, call.deadline))
  }

  /// Ends the way of an attempt that gets no response, so that its proxy or its client waits for
  /// the timeout.
  mutating func drop(
    _ call: inout CallAttempt, _ slot: UInt32, _ cause: CallFailure, _ context: inout ClientContext
  ) {
    fail(&call, slot, cause, &context)
    if let id = call.operation { calls[id]?.failure = call.failure }
    if waitForProxy(&call, slot, &context) { return }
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
    calls[id]?.isLost = true
    release(slot, context.engine)
  }

  private mutating func release(_ slot: UInt32, _ engine: Engine) {
    if let call = attempts[slot] { legs.recordEnd(of: call, engine) }
    _ = attempts.remove(slot)
    if !callers[Int(slot)].isEmpty { callers[Int(slot)].removeAll(keepingCapacity: true) }
    if !hops[Int(slot)].isEmpty { hops[Int(slot)].removeAll(keepingCapacity: true) }
  }
}

extension ClientContext {
  /// Sends a request or response over `path`, and returns when it arrives; nil if it is lost. It
  /// counts the losses that real TCP might have repaired before the call's `deadline`.
  fileprivate mutating func sendCall(on path: PathID, until deadline: SimTime) -> SimTime? {
    let arrival = engine.send(bytes: Engine.requestBytes, on: path, as: .client, isAlone: true)
    if arrival == nil, let length = engine.lengthOfSilentPartition(on: path),
      length < min(.seconds(5), deadline - now)
    {
      engine.emit(.count(.callsCutBriefly, .none, 1))
    }
    return arrival
  }
}

extension Draws {
  /// Returns a random one of `elements`; nil if there is none.
  mutating func element<Element>(of elements: [Element]) -> Element? {
    elements.isEmpty ? nil : elements[Int(below(UInt64(elements.count)))]
  }
}
