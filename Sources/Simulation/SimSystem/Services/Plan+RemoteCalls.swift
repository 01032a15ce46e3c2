import FedsimControlPlane
import FedsimFederation
import FedsimPlans
import FedsimResults

extension Plan {
  /// Returns what lets the calls of `load` to `service` leave its region; nil if nothing here does.
  func reasonForRemoteCalls(of load: LoadPlan, to service: ServicePlan) -> RemoteCallReason? {
    if load.endpointsIn != nil { return .pinned }
    if !canRun(service, in: load.region) { return .noEndpoint }
    if service.replication != nil { return .primary }
    if groups.count == 1 { return service.routing == .any ? .routing : nil }
    let usesFederation = kubernetes.isEmpty || load.isInCluster && service.routing == .any
    return usesFederation && federation?.endpointChoice == .all ? .endpointChoice : nil
  }

  private func canRun(_ service: ServicePlan, in region: Int) -> Bool {
    if service.outside.contains(region) { return true }
    if !service.regions.isEmpty { return service.regions.contains(region) }
    let isPlacedFreely = service.replicas != nil || service.backends.isEmpty
    let hosts = groups.indices.filter { group in
      guard let backend = service.backend(in: group) else { return isPlacedFreely }
      return backend.byRegion.isEmpty || backend.byRegion[region] > 0
    }
    return hosts.contains { group in
      guard let cluster = kubernetes.first(where: { $0.group == group }) else {
        return groups[group].members.contains { $0.region == region }
      }
      return cluster.pools.contains { $0.region == region }
    }
  }
}
