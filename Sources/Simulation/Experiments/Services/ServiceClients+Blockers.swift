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
    switch failure.cause {
    case .deadPod:
      return call.server.pod.flatMap { context.endpoints.blocker(ofDeadPod: $0) }
    case .noLeader:
      guard let group = replicaGroups[failure.service] else { return nil }
      if group.failsOverAt != nil { return .failover }
      guard let pod = group.leader, context.endpoints.pods[pod].isReady,
        services[failure.service].replication == .primary
      else { return nil }
      return context.endpoints.blocker(ofDeadPod: pod)
    case .timeout:
      let places = [call.entryPlace, call.server.place, call.backend?.place ?? call.server.place]
      let regions =
        [context.loads[call.load].plan.region] + places.map { network.places[$0].region }
      return context.engine.linkFault(among: regions)
    case .noEndpoint, .undetected, .staleDNS, .noBalancer:
      let site = context.endpoints.sites[call.site]
      guard context.engine.plan.federation?.strategy.hasHub == true, !site.runningNodes.isEmpty,
        siteStates[call.service].indices.contains(call.site),
        siteStates[call.service][call.site] != .serving
      else { return nil }
      return context.endpoints.wasEmptied[call.service][site.cluster] ? .evictedByHub : nil
    default: return nil
    }
  }
}

extension EndpointTable {
  /// Returns why calls still go to `pod`, which does not run; nil if it was shut down.
  fileprivate func blocker(ofDeadPod pod: Int) -> Blocker? {
    let node = nodes[pods[pod].node]
    let cluster = sites[node.site].cluster
    guard !node.runsPods, cluster < blockers.count else { return nil }
    if let blocker = blockers[cluster], blocker != .scheduler { return blocker }
    if node.hasPower { return .podRestart }
    return !pods[pod].isReady ? .endpoints : node.isMarked ? .markingQueue : .grace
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
