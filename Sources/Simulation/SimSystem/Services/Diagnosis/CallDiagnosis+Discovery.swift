import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// Why discovery has led a call to an endpoint that does not answer, or to none.
extension CallDiagnosis {
  /// Returns why `hop` has not led to an endpoint that works. `inCluster` is what Kubernetes itself
  /// is waiting for, which counts only in a cluster that the caller can reach.
  func blocker(
    of hop: MeshHop, deadPod: PodIndex? = nil, inCluster: Blocker?, _ context: ClientContext
  ) -> Blocker? {
    let site = hop.tried.last
    let isLost = site.map { self.isLost($0, for: hop.source, context) } ?? false
    if let deadPod, !isLost, isStaleAddress(deadPod, on: hop, context) {
      return context.engine.members[hop.member].isUp ? .stalePods : .frozenRoutes
    }
    if let inCluster, !isLost { return inCluster }
    let places = servingPlaces(of: hop.service, context)
    guard !places.isEmpty else { return waitsForHub(hop, context) ? .hubFailover : .noPods }
    let exported = places.filter { isExported(hop.service, at: $0, context) }
    guard !exported.isEmpty else { return .notExported }
    guard exported.contains(where: { reaches($0, from: hop.source, context) }) else {
      return inCluster == .packetLoss ? .packetLoss : .partition
    }
    guard let federation = context.engine.plan.federation,
      context.looksUpEndpoints || !federation.system.forwardsLookups
    else { return nil }
    if hasOnlyConflictingExports(hop, context) { return .portConflict }
    if site != nil, hop.timeLeft != nil, ejects { return .ejection }
    if let site, site >= context.engine.groups.count { return .staticEndpoints }
    let isUp = context.engine.members[hop.member].isUp
    if let client = hop.dnsClient, isUp {
      let now = context.federation?.currentEndpoints(
        of: ServiceID(hop.service), at: hop.member, context.engine)
      let clusters = now?.backends.map(\.cluster.number) ?? []
      if site.map({ !clusters.contains($0) }) ?? !clusters.isEmpty {
        return client.ignoresTimeToLive ? .ignoredTTL : .nameCache
      }
    }
    if isLost, federation.staleEndpoints == .keep { return .keptEndpoints }
    guard isUp else { return .frozenRoutes }
    guard isLost else {
      if site == nil, hasWithdrawnPods(hop, context) { return .withdrawnEndpoints }
      return isOutdated(hop, context) ? .endpointSync : nil
    }
    return federation.peerHealth == nil ? .watchTimeout : .peerProbes
  }

  /// Returns whether the caller of `hop` ignores every cluster with endpoints because of its port.
  private func hasOnlyConflictingExports(_ hop: MeshHop, _ context: ClientContext) -> Bool {
    guard let directory = context.federation?.directory else { return false }
    let (service, store) = (ServiceID(hop.service), context.engine.members[hop.member].store)
    let serving = directory.clusters(of: service).filter {
      context.readyEndpoints(of: service, at: $0.number) > 0
    }
    return !serving.isEmpty
      && serving.allSatisfy { directory.hasPortConflict(service, in: $0, seenBy: store) }
  }

  /// Returns whether the endpoints of `service` at `place` are exported by now.
  private func isExported(_ service: Int, at place: Int, _ context: ClientContext) -> Bool {
    guard context.looksUpEndpoints, place < context.engine.groups.count else { return true }
    return context.federation?.isExported(
      ServiceID(service), from: ClusterID(place), context.engine)
      ?? true
  }

  /// Returns whether discovery has sent `hop` to a cluster without endpoints, or has given it none
  /// although a cluster that it may use has some.
  private func isOutdated(_ hop: MeshHop, _ context: ClientContext) -> Bool {
    let service = ServiceID(hop.service)
    if let site = hop.tried.last { return context.readyEndpoints(of: service, at: site) == 0 }
    if case .client(let load) = hop.source, let only = context.loads[load].plan.endpointsIn {
      return context.readyEndpoints(of: service, at: only) > 0
    }
    return !context.servingSites(of: service).isEmpty
  }

  /// Returns whether `hop` has used the address of a `pod` that its own cluster no longer lists,
  /// although the service has other pods that the call could have reached.
  private func isStaleAddress(_ pod: PodIndex, on hop: MeshHop, _ context: ClientContext) -> Bool {
    let hasAddress = hop.endpoints.contains { $0.site == hop.tried.last && $0.podsAsOf != nil }
    guard hasAddress, !context.endpoints.pods[pod].isReady else { return false }
    return hasReachablePod(hop.service, from: hop.source, context)
  }

  /// Returns whether `service` really has an endpoint that `source` can reach.
  func hasReachablePod(_ service: Int, from source: MeshHop.Source, _ context: ClientContext)
    -> Bool
  {
    servingPlaces(of: service, context).contains { reaches($0, from: source, context) }
  }

  /// Returns whether `pod` is overloaded only because the caller of `hop` does not know the other
  /// ready pods of its cluster.
  func lacksNewPods(_ hop: MeshHop, beside pod: PodIndex, _ context: ClientContext) -> Bool {
    let table = context.endpoints
    guard let site = hop.tried.last,
      let known = table.addressedPods(of: hop.service, at: site, among: hop.endpoints)
    else { return false }
    let ready = table.podsByService[hop.service].count {
      table.cluster(ofPod: $0) == table.cluster(ofPod: pod) && table.pods[$0].isReady
    }
    let needed = context.queues.utilization(of: pod.number) * Double(known.count)
    return known.count < ready && needed <= Double(ready)
  }

  private func reaches(_ place: Int, from source: MeshHop.Source, _ context: ClientContext) -> Bool
  {
    let paths: RoundTripPath =
      switch source {
      case .client(let load): network.paths(of: load, to: place)
      case .ingress(let site): network.paths(between: site, and: place)
      case .node(let node): network.paths(between: context.endpoints.nodes[node].place, and: place)
      }
    return ![paths.out, paths.back].contains(where: context.engine.network.dropsEverything)
  }

  /// Returns whether the whole of `site` is down, or cut off from `source`.
  private func isLost(_ site: Int, for source: MeshHop.Source, _ context: ClientContext) -> Bool {
    guard !context.looksUpEndpoints else { return !reaches(site, from: source, context) }
    let table = context.endpoints
    return table.sites.allSatisfy {
      table.group(of: $0)?.number != site || !reaches($0.place, from: source, context)
        || $0.runningNodes.isEmpty && $0.cluster < table.states.count
          && table.states[$0.cluster].isLost
    }
  }

  /// Returns the places at which `service` really has an endpoint.
  private func servingPlaces(of service: Int, _ context: ClientContext) -> [Int] {
    guard !context.looksUpEndpoints else { return context.servingSites(of: ServiceID(service)) }
    let table = context.endpoints
    return table.podsByService[service].filter(table.isRunning).map(table.place(ofPod:))
  }

  /// Returns whether the cluster of the caller has withdrawn one in which the service has pods.
  private func hasWithdrawnPods(_ hop: MeshHop, _ context: ClientContext) -> Bool {
    let local = context.engine.cluster(of: hop.member)
    return context.federation?.withdrawnClusters(in: local, context.engine).members.contains {
      context.readyEndpoints(of: ServiceID(hop.service), at: $0.number) > 0
    } ?? false
  }

  /// Returns whether the service of `hop` has pods in a lost cluster, which a hub could move.
  private func waitsForHub(_ hop: MeshHop, _ context: ClientContext) -> Bool {
    guard let service = context.engine.plan.federation?.services[hop.service],
      service.replicas != nil, !service.hasVolumes,
      let wanted = context.federation?.pods.wanted[ServiceID(hop.service)]
    else { return false }
    return wanted.indices.contains {
      wanted[$0] > 0 && isLost($0.number, for: hop.source, context)
        && context.federation?.failover.isStranded(ServiceID(hop.service), in: $0) != true
    }
  }
}
