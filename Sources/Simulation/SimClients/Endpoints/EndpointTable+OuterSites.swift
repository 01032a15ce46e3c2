import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

// The sites outside of the Kubernetes clusters: those of `groups`, which have no nodes, and the
// regions of managed databases.
extension EndpointTable {
  /// Returns the etcd cluster to which `site` belongs; nil for a region of a managed database.
  public func group(of site: Site) -> ClusterID? {
    site.cluster < groups.count ? groups[site.cluster] : nil
  }

  /// Adds a site that counts as a cluster of its own, with one node at each of `stations`.
  private mutating func addSite(at stations: [Station]) -> SiteIndex {
    let index = sites.nextIndex
    var site = Site(cluster: replicas[0].count, region: stations[0].region, place: places.count)
    for station in stations {
      site.nodes.append(nodes.nextIndex)
      nodes.append(Node(site: index, place: places.count, hasPower: true, runsPods: true))
      places.append(station)
      siteOfPlace.append(index)
      podsByNode.append([])
      for service in routes.indices { routes[service].append(Routes(pods: [])) }
    }
    sites.append(site)
    for service in routes.indices {
      replicas[service].append(0)
      wasEmptied[service].append(false)
    }
    return index
  }

  private mutating func add(_ pod: Pod, of service: Int) {
    podsByService[service].append(pods.nextIndex)
    podsByNode[pod.node].append((pods.nextIndex, service))
    pods.append(pod)
    readinessChanges.append([])
  }

  // MARK: Clusters without nodes

  public mutating func addLightCluster(_ group: ClusterID, at station: Station) {
    precondition(groups.count == replicas[0].count, "managed databases come after all clusters")
    lightSites.append(addSite(at: [station]))
    groups.append(group)
  }

  /// Gives a site that `addLightCluster` has added the pods in `counts`, by service.
  public mutating func updateLightSite(_ site: SiteIndex, isUp: Bool, _ counts: [LightPods]) {
    let node = sites[site].nodes[0]
    for (pod, service) in podsByNode[node] where !isUp && isRunning(pod) { losses[service] += 1 }
    (nodes[node].hasPower, nodes[node].runsPods, hasChanged) = (isUp, isUp, true)
    sites[site].runningNodes = isUp ? [node] : []
    for (service, count) in counts.enumerated() {
      var own = podsByNode[node].filter { $0.service == service }.map(\.pod)
      while own.count < count.ready {
        own.append(pods.nextIndex)
        add(Pod(node: node), of: service)
      }
      for (index, pod) in own.enumerated() {
        let isReady = index < count.ready
        pods[pod] = Pod(
          node: node, ordinal: index, hasStarted: isReady, isFaulty: index < count.faulty,
          isReady: isReady)
        readinessChanges[pod] = isReady ? [Revision(0)] : []
      }
      routes[service][node].pods = Array(own.prefix(count.ready))
      replicas[service][sites[site].cluster] = count.wanted
    }
  }

  // MARK: Managed databases

  /// Adds an instance in each zone of each region of each managed database.
  public mutating func addManagedInstances(_ plan: Plan) {
    for (service, own) in plan.kubernetesServices.enumerated() where own.isManaged {
      for (region, zones) in zip(own.regions, own.managedZoneCounts) {
        let name = plan.regions[region].name
        let site = addSite(
          at: (0..<zones).map {
            Station(region: region, zone: $0, key: randomStreamKey("managed", name, "\($0)"))
          })
        managedSites.append(site)
        for (zone, node) in sites[site].nodes.enumerated() {
          add(Pod(node: node, ordinal: zone, hasStarted: true, isReady: true), of: service)
        }
      }
    }
  }

  /// Begins or ends one loss of a zone.
  public mutating func setZone(_ zone: Int, of region: Int, isLost: Bool) {
    if isLost { return lostZones.append([region, zone]) }
    if let index = lostZones.firstIndex(of: [region, zone]) { lostZones.remove(at: index) }
  }

  /// Stops the instances in lost zones and regions, and starts the others.
  public mutating func updateManagedInstances(lostRegions: [Bool]) {
    for site in managedSites {
      for node in sites[site].nodes {
        let place = places[nodes[node].place]
        let isUp = !lostRegions[place.region] && !lostZones.contains([place.region, place.zone])
        nodes[node].hasPower = isUp
        nodes[node].runsPods = isUp
      }
      sites[site].runningNodes = sites[site].nodes.filter { nodes[$0].runsPods }
    }
  }
}
