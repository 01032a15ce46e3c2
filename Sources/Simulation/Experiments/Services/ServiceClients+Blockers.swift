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
      return call.server.pod.flatMap { context.endpoints.blocker(ofDeadPod: $0) }
    case .overload:
      if isOverloadedByKeptConnections(call, context) { return .unevenConnections }
      guard let most = services[failure.service].maxReplicas, let pod = call.server.pod else {
        return nil
      }
      let cluster = context.endpoints.cluster(ofPod: pod)
      let running = capacity.runningCount(of: failure.service, in: cluster, context.endpoints)
      return running >= most ? nil : context.endpoints.states[cluster].blocker ?? .podAutoscaler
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
      return context.endpoints.blocker(
        ofEmpty: failure.service, in: site.cluster, isStateful: services[failure.service].hasVolumes
      )
    default: return nil
    }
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
  /// Returns why calls still go to `pod`, which does not run; nil if it was shut down.
  func blocker(ofDeadPod pod: PodIndex) -> Blocker? {
    let node = nodes[pods[pod].node]
    let cluster = sites[node.site].cluster
    if pods[pod].hasCrashed { return .podCrash }
    guard !node.runsPods, cluster < states.count else { return nil }
    if let blocker = states[cluster].blocker, blocker != .scheduler { return blocker }
    if node.hasPower { return .podRestart }
    return !pods[pod].isReady ? .endpoints : node.isMarked ? .markingQueue : .grace
  }

  /// Returns why the Service of `service` has no ready pod in `cluster`; nil if that is not known.
  fileprivate func blocker(ofEmpty service: Int, in cluster: Int, isStateful: Bool) -> Blocker? {
    guard cluster < states.count else { return nil }
    if isStateful, states[cluster].holdsVolumes { return .volumeDetach }
    let pod = podsByService[service].last {
      self.cluster(ofPod: $0) == cluster && pods[$0].stopsAt == .distantFuture
    }
    guard let pod, pods[pod].hasStarted else { return nil }
    if pods[pod].hasCrashed { return .podCrash }
    if isRunning(pod) { return nodes[pods[pod].node].isMarked ? .markedNodes : nil }
    if let blocker = states[cluster].blocker { return blocker }
    return !pods[pod].isTerminating ? .toleration : isStateful ? .oldPod : nil
  }
}

extension Engine {
  /// Returns the kind of the latest fault that degrades a link between two of `regions`.
  fileprivate func linkFault(among regions: [Int]) -> Blocker? {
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
