import FedsimFederation
import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// The calls of end users in a federation that has Kubernetes clusters.
extension ServiceClients {
  /// Adds a site for each member of `groups` in which the hub can place pods.
  static func addLightClusters(_ context: inout ClientContext) {
    guard !context.looksUpEndpoints, let hub = context.engine.plan.federation?.authority else {
      return
    }
    for cluster in context.engine.groups.indices
    where cluster != hub && context.federation?.transport.isFull[cluster] == false {
      let first = context.engine.runtimes[context.engine.groups[cluster].firstMember].station
      let key = randomStreamKey("pods", context.engine.name(of: cluster))
      context.endpoints.addLightCluster(
        cluster, at: Station(region: first.region, zone: first.zone, key: key))
    }
    updateLightClusters(&context)
  }

  /// Copies the pods of those members from the federation, if they or a region have changed.
  static func updateLightClusters(_ context: inout ClientContext) {
    guard !context.endpoints.lightSites.isEmpty,
      context.endpoints.hasChanged || context.federation?.pods.hasChanged == true,
      let pods = context.federation?.pods
    else { return }
    context.federation?.pods.hasChanged = false
    for site in context.endpoints.lightSites {
      let cluster = context.endpoints.groups[context.endpoints.sites[site].cluster]
      let counts = context.endpoints.podsByService.indices.map { index in
        let service = ServiceID(index)
        return EndpointTable.LightPods(
          wanted: pods.wanted[service][cluster], ready: pods.ready[service][cluster],
          faulty: pods.faultyPodCount(of: service, in: cluster))
      }
      let isUp = !context.engine.isRegionLost(of: cluster)
      context.endpoints.updateLightSite(site, isUp: isUp, counts)
    }
  }
}
