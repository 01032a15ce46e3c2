import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// The one way in which a client, an ingress or a pod calls a service that it has discovered: the
// choice of a site, and the retries of its proxy.
extension ServiceClients {
  /// Returns the hop on which `node` calls `service`; nil if kube-proxy alone routes that call.
  func hop(to service: Int, from node: NodeIndex, _ context: inout ClientContext) -> MeshHop? {
    guard let endpoints = states.discoveredEndpoints(of: service, from: node, &context),
      let member = context.federation?.transport.localMembers[context.endpoints.group(of: node)]
    else { return nil }
    return MeshHop(source: .node(node), service: service, endpoints: endpoints, member: member)
  }

  /// Sends `call` to one of the endpoints of `new` after `delay`.
  mutating func begin(
    _ new: MeshHop, of call: inout CallAttempt, _ slot: UInt32, after delay: SimDuration = .zero,
    _ context: inout ClientContext
  ) {
    var hop = new
    switch hop.source {
    case .client: break
    case .ingress, .node:
      context.engine.trace(
        .lookedUp(
          service: hop.service, hop.endpoints, in: context.engine.cluster(of: hop.member),
          load: nil, ignoresTTL: false))
    }
    hop.depth = callers[Int(slot)].count
    // A connection that a client keeps to a pod passes no proxy.
    if let proxy = mesh.proxy, call.connection == nil || hop.depth > 0 {
      hop.retriesLeft = proxy.retries
      hop.timeLeft = proxy.connectTimeout
    }
    hops[Int(slot)].append(hop)
    tryEndpoint(&call, slot, after: delay, &context)
  }

  /// Repeats the current hop of `call`, whose last try has failed.
  mutating func retry(_ call: inout CallAttempt, _ slot: UInt32, _ context: inout ClientContext) {
    guard let index = currentHop(of: slot) else { preconditionFailure("no proxy has the call") }
    hops[Int(slot)][index].earlierFailure = call.failure.take()
    hops[Int(slot)][index].retriesLeft -= 1
    hops[Int(slot)][index].timeLeft = mesh.proxy?.connectTimeout
    tryEndpoint(&call, slot, after: .zero, &context)
  }

  /// Returns the index of the hop to the server that has the call in `slot`; nil if the call did
  /// not reach that server through discovery.
  func currentHop(of slot: UInt32) -> Int? {
    hops[Int(slot)].last?.depth == callers[Int(slot)].count ? hops[Int(slot)].count - 1 : nil
  }

  private mutating func tryEndpoint(
    _ call: inout CallAttempt, _ slot: UInt32, after delay: SimDuration,
    _ context: inout ClientContext
  ) {
    guard let index = currentHop(of: slot) else { preconditionFailure("no hop has begun") }
    let hop = hops[Int(slot)][index]
    let site = mesh.choosers[mesh.chooserIndex(of: hop.source, context)].choose(
      hop.service, for: hop.caller, among: hop.endpoints, tried: hop.tried,
      affinity: services[hop.service].affinity, at: context.now)
    hops[Int(slot)][index].tried.append(site)
    context.engine.trace(
      .siteCalled(site, service: hop.service, from: context.engine.cluster(of: hop.member)))
    if let id = call.operation { recordCall(id, of: hop, at: site, &context) }
    var server = CallAttempt.Server(service: hop.service, place: site)
    let (path, origin): (PathID, Station)
    switch hop.source {
    case .client(let load):
      (call.site, call.entryPlace) = (SiteIndex(site), site)
      (path, origin) = (network.paths(of: load, to: site).out, context.loads[load].station)
    case .ingress(let from):
      (path, origin) = (network.path(from: from, to: site), network.places[from])
    case .node(let node):
      let from = context.endpoints.nodes[node].place
      guard let pod = choosePod(on: hop, in: ClusterID(site), from: node, &context) else {
        call.server = .init(service: hop.service, place: from)
        fail(&call, slot, .noEndpoint, &context)
        return respond(&call, slot, after: delay, &context)
      }
      if let id = call.connection, hop.depth == 0 {
        connections.open(id, on: .init(site: call.site, entry: node, pod: pod), at: context.now)
      }
      (server.place, server.pod) = (context.endpoints.place(ofPod: pod), pod)
      (path, origin) = (network.path(from: from, to: server.place), network.places[from])
    }
    if hop.timeLeft != nil,
      context.engine.refusesConnection(from: origin, to: network.places[server.place])
    {
      hops[Int(slot)][index].timeLeft = context.engine.network.medianDelay(of: path) * 2
    }
    forward(&call, slot, to: server, on: path, after: delay, &context)
  }

  /// Returns the pod in `cluster` that a call from `node` reaches. Unless the caller has pod
  /// addresses, it enters another cluster as through a gateway, whose node chooses the pod. If that
  /// lists none, the call goes to a pod that has been removed. Returns nil if there never was one.
  private mutating func choosePod(
    on hop: MeshHop, in cluster: ClusterID, from node: NodeIndex, _ context: inout ClientContext
  ) -> PodIndex? {
    let service = hop.service
    let pods = context.endpoints.addressedPods(
      of: service, at: cluster.number, among: hop.endpoints)
    if let pods { return draws.element(of: pods) }
    var chooser = node
    if cluster != context.endpoints.group(of: node) {
      guard let site = context.endpoints.gateway(of: cluster) else { return nil }
      chooser = entryNode(of: service, at: site, isInside: true, context)
    }
    return context.endpoints.choosePod(of: service, from: chooser, &draws)
      ?? context.endpoints.formerPod(of: service, in: cluster, at: context.now)
  }

  // MARK: The proxy

  /// Counts `time` in the network against the current try. Returns false if that is so long that
  /// the proxy tries another endpoint instead.
  mutating func spend(_ time: SimDuration, inHopOf slot: UInt32) -> Bool {
    guard let index = currentHop(of: slot), let left = hops[Int(slot)][index].timeLeft else {
      return true
    }
    if time > left, hops[Int(slot)][index].retriesLeft > 0 { return false }
    hops[Int(slot)][index].timeLeft = max(.zero, left - time)
    return true
  }

  /// Lets the proxy wait in vain for the current try. Returns whether it then makes another.
  mutating func waitForProxy(
    _ call: inout CallAttempt, _ slot: UInt32, _ context: inout ClientContext
  ) -> Bool {
    guard let index = currentHop(of: slot), case let hop = hops[Int(slot)][index],
      let left = hop.timeLeft, let site = hop.tried.last
    else { return false }
    if mesh.ejects {
      // The caller may have given up by then, so this is no stage of the attempt.
      let event = Event.proxyTimeout(
        chooser: Int32(mesh.chooserIndex(of: hop.source, context)), service: Int32(hop.service),
        site: Int32(site))
      context.schedule(event, for: call.load, at: context.now + left)
    }
    let deadline =
      call.operation == nil ? call.deadline : call.began + context.loads[call.load].attemptTimeout
    guard hop.retriesLeft > 0, context.now + left < deadline else { return false }
    call.stage = .atProxy
    schedule(&call, slot, at: context.now + left, &context)
    return true
  }

  /// Ends the current try, whose response reaches its caller at `time`. Returns whether the proxy
  /// makes another, which it does if the server has refused or rejected the call.
  mutating func endTry(
    of call: inout CallAttempt, _ slot: UInt32, at time: SimTime, _ context: inout ClientContext
  ) -> Bool {
    guard let index = currentHop(of: slot), case let hop = hops[Int(slot)][index],
      let site = hop.tried.last
    else { return false }
    let chooser = mesh.chooserIndex(of: hop.source, context)
    if let failure = call.failure {
      mesh.choosers[chooser].recordFailure(of: hop.service, at: site, context.now)
      if hop.retriesLeft > 0, call.server.callsMade == 0, failure.service == hop.service,
        failure.cause != .badVersion
      {
        call.stage = .atProxy
        schedule(&call, slot, at: time, &context)
        return true
      }
    } else {
      mesh.choosers[chooser].recordSuccess(of: hop.service, at: site)
    }
    hops[Int(slot)].removeLast()
    return false
  }
}

extension ServiceStates {
  /// Returns the clusters among which a caller on `node` chooses for `service`; nil if no
  /// federation exports the service.
  func discoveredEndpoints(of service: Int, from node: NodeIndex, _ context: inout ClientContext)
    -> [SiteEndpoints]?
  {
    guard isExported[service], services[service].replication == nil else { return nil }
    let own = context.endpoints.group(of: node)
    let count = context.endpoints.routes(to: service, from: node).count
    let local = count > 0 ? [SiteEndpoints(site: own.number, count: count)] : []
    // A routing that prefers nearby pods leaves its cluster only if that has none, or is ejected.
    if count > 0, [.zone, .region].contains(services[service].routing),
      context.federation?.plan.endpointChoice != .ambassador
    {
      return local
    }
    guard let member = context.federation?.transport.localMembers[own] else { return nil }
    let known = context.routes(to: ServiceID(service), at: member, in: nil) ?? []
    // kube-proxy knows the cluster's own pods sooner than the federation does.
    let usable = known.filter { $0.site != own.number || count > 0 }
    return usable.isEmpty ? local : usable
  }
}

extension EndpointTable {
  /// Returns the cluster of `node`, which must not be an instance of a managed database.
  func group(of node: NodeIndex) -> ClusterID { groups[sites[nodes[node].site].cluster] }

  /// Returns the site through which other clusters call `cluster`; nil if it has no nodes.
  func gateway(of cluster: ClusterID) -> SiteIndex? {
    sites.firstIndex { group(of: $0) == cluster && !$0.runningNodes.isEmpty }
      ?? sites.firstIndex { group(of: $0) == cluster }
  }

  /// Returns the newest pod that `service` has had in `cluster`, preferably one that still answers.
  fileprivate func formerPod(of service: Int, in cluster: ClusterID, at now: SimTime) -> PodIndex? {
    let all = podsByService[service].filter { group(of: pods[$0].node) == cluster }
    return all.last { answers($0, at: now) } ?? all.last
  }
}
