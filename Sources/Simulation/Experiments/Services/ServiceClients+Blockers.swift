import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// Why the cause of a failed call has not been removed yet.
extension ServiceClients {
  /// Returns what the system is waiting for while `call` fails; nil if its cause says it all.
  func blocker(of call: CallAttempt, _ context: ClientContext) -> Blocker? {
    guard let failure = call.failure else { return nil }
    if let id = call.connection, connections[id].isEstablished,
      call.server.service == call.service,
      [.deadPod, .deadNode, .unreachable, .staleDNS].contains(failure.cause)
    {
      return .keptConnection
    }
    if failure.service == call.server.service,
      let blocker = databaseBlocker(of: call, failure.cause, context)
    {
      return blocker
    }
    switch failure.cause {
    case .deadPod:
      guard let pod = call.server.pod else { return nil }
      let table = context.endpoints
      return blocker(ofVolumesOf: failure.service, in: table.cluster(ofPod: pod), table)
        ?? table.blocker(ofDeadPod: pod)
    case .overload:
      if isOverloadedByKeptConnections(call, context) { return .unevenConnections }
      return call.server.pod.flatMap {
        blocker(
          ofShortageOf: failure.service, in: context.endpoints.cluster(ofPod: $0), context.endpoints
        )
      }
    case .timeout:
      let places = [call.entryPlace, call.server.place, call.backend?.place ?? call.server.place]
      let regions =
        [context.loads[call.load].plan.region] + places.map { network.places[$0].region }
      return context.engine.linkFault(among: regions)
    case .noEndpoint, .undetected, .staleDNS, .noBalancer:
      let site = context.endpoints.sites[call.site]
      guard !site.runningNodes.isEmpty else { return nil }
      if context.engine.plan.federation?.strategy.hasHub == true,
        context.endpoints.wasEmptied[failure.service][site.cluster]
      {
        return .evictedByHub
      }
      guard failure.cause == .noEndpoint else { return nil }
      return blocker(ofVolumesOf: failure.service, in: site.cluster, context.endpoints)
        ?? context.endpoints.blocker(ofEmpty: failure.service, in: site.cluster)
    default: return nil
    }
  }

  /// Returns why a service with volumes has no running pod that callers in `cluster` could use; nil
  /// if it has one, or if its volumes are not the reason. No timer of a Deployment's pod applies.
  private func blocker(ofVolumesOf service: Int, in cluster: Int, _ table: EndpointTable)
    -> Blocker?
  {
    guard services[service].hasVolumes, cluster < table.states.count else { return nil }
    let all = table.podsByService[service]
    let own = all.filter { table.cluster(ofPod: $0) == cluster }
    let pods = own.isEmpty ? all : own
    guard !pods.contains(where: table.isRunning),
      let last = pods.last(where: { table.pods[$0].hasStarted }),
      !table.nodes[table.pods[last].node].hasPower
    else { return nil }
    let (place, home) = (table.place(ofPod: last), table.cluster(ofPod: last))
    let neighbors = table.sites[table.siteOfPlace[place]].runningNodes
    guard neighbors.contains(where: { table.nodes[$0].place == place }) else {
      return table.replicas[service].reduce(0, +) == 1 ? .onlyReplica : .volumeZone
    }
    guard home < table.states.count else { return nil }
    if table.states[home].holdsVolumes { return .volumeDetach }
    return table.pods[last].stopsAt == .distantFuture ? .oldPod : nil
  }

  /// Returns why `service` does not get the further pods that it needs in `cluster`; nil if nobody
  /// asks for any.
  private func blocker(ofShortageOf service: Int, in cluster: Int, _ table: EndpointTable)
    -> Blocker?
  {
    guard cluster < table.states.count else { return nil }
    let (state, wanted) = (table.states[cluster], table.replicas[service][cluster])
    let isShort = capacity.runningCount(of: service, in: cluster, table) < wanted
    if isShort, let obstacle = state.obstacle(to: service) { return obstacle }
    let limit = services[service].maxReplicas
    if let limit, wanted < limit { return state.blocker ?? .podAutoscaler }
    guard isShort else { return limit == nil ? nil : .replicaLimit }
    let lost = table.podsByService[service].last {
      table.cluster(ofPod: $0) == cluster && table.pods[$0].hasStarted && !table.isRunning($0)
        && !table.pods[$0].isTerminating
    }
    guard let lost else { return state.blocker ?? (limit == nil ? nil : .podAutoscaler) }
    let blocker = table.blocker(ofDeadPod: lost)
    return blocker == .endpoints ? .toleration : blocker
  }

  /// Returns whether the pod of `call` rejects it while a pod that a new connection could choose
  /// has room. Such a pod also lowers the mean utilization, which can stall the autoscaler.
  private func isOverloadedByKeptConnections(_ call: CallAttempt, _ context: ClientContext) -> Bool
  {
    guard call.connection != nil, call.server.service == call.service, let own = call.server.pod,
      services[call.service].replication == nil
    else { return false }
    let table = context.endpoints
    return table.podsByService[call.service].contains { pod in
      guard table.isRunning(pod), context.queues.utilization(of: pod.number) < 1 else {
        return false
      }
      let places = (table.place(ofPod: pod), table.place(ofPod: own))
      return switch services[call.service].routing {
      case .any: table.cluster(ofPod: pod) == table.cluster(ofPod: own)
      case .region, .local: table.siteOfPlace[places.0] == table.siteOfPlace[places.1]
      case .zone: places.0 == places.1
      }
    }
  }
}

extension EndpointTable {
  /// Returns why calls still go to `pod`, which does not run; nil after an orderly shutdown.
  func blocker(ofDeadPod pod: PodIndex) -> Blocker? {
    let node = nodes[pods[pod].node]
    let cluster = sites[node.site].cluster
    if pods[pod].hasCrashed { return .podCrash }
    guard !node.runsPods, cluster < states.count else {
      return pods[pod].wasEvicted ? .evicted : nil
    }
    if let blocker = states[cluster].blocker, blocker != .scheduler { return blocker }
    if node.hasPower { return .podRestart }
    return !pods[pod].isReady ? .endpoints : node.isMarked ? .markingQueue : .grace
  }

  /// Returns why the Service of `service` has no ready pod in `cluster`; nil if that is not known.
  fileprivate func blocker(ofEmpty service: Int, in cluster: Int) -> Blocker? {
    guard cluster < states.count else { return nil }
    if let obstacle = states[cluster].obstacle(to: service) { return obstacle }
    let pod = podsByService[service].last {
      self.cluster(ofPod: $0) == cluster && pods[$0].stopsAt == .distantFuture
    }
    guard let pod, pods[pod].hasStarted else { return nil }
    if pods[pod].hasCrashed { return .podCrash }
    if isRunning(pod) { return nodes[pods[pod].node].isMarked ? .markedNodes : nil }
    if let blocker = states[cluster].blocker { return blocker }
    if nodes[pods[pod].node].hasPower { return .podRestart }
    return pods[pod].isTerminating ? nil : .toleration
  }
}

extension Engine {
  /// Returns the kind of the latest fault that degrades a link between two of `regions`.
  func linkFault(among regions: [Int]) -> Blocker? {
    for index in activeLinkFaults.reversed() {
      switch plan.faults[index].kind {
      case .linkLoss(let from, let to, _, _) where regions.contains(from) && regions.contains(to):
        return .packetLoss
      case .linkDelay(let from, let to, _, _) where regions.contains(from) && regions.contains(to):
        return .linkDelay
      default: continue
      }
    }
    return nil
  }
}
