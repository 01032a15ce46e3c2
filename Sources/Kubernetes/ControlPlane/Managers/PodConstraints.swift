/// The zones in which a pod may run: those of its regions, that of its volume, and those that a
/// hard topology spread constraint allows.
struct PodConstraints: Sendable {
  /// The zone of each node, numbered from 0.
  let zone: [Int]
  private let layout: KubernetesLayout
  /// The region of each zone.
  private let regions: [Int]
  /// For each service, the zones in which its volumes are, in the order of the pods' ordinals.
  private let volumeZones: [[Int]]

  var zoneCount: Int { regions.count }

  init(_ layout: KubernetesLayout) {
    let zone = layout.zoneOfEachNode(hasLabels: true)
    var regions = Array(repeating: 0, count: (zone.max() ?? -1) + 1)
    var places = [KubernetesLayout.Location?](repeating: nil, count: regions.count)
    for node in layout.nodes.indices {
      regions[zone[node]] = layout.location(ofNode: node).region
      if layout.workers.contains(node) { places[zone[node]] = layout.location(ofNode: node) }
    }
    (self.layout, self.zone, self.regions) = (layout, zone, regions)
    volumeZones = layout.services.map { service in
      guard service.isStateful else { return [] }
      // The regions take turns, so that the loss of one takes as few replicas as possible.
      let zones = places.indices.compactMap { zone -> [Int]? in
        guard let place = places[zone],
          let rank = service.regions.isEmpty
            ? place.region : service.regions.firstIndex(of: place.region)
        else { return nil }
        return [
          places.count { $0?.region == place.region && $0?.zone ?? 0 < place.zone }, rank, zone,
        ]
      }.sorted { $0.lexicographicallyPrecedes($1) }.map { $0[2] }
      guard let most = service.replicasByRegion.max() else { return zones }
      let byRegion = zones.filter { zone in zones.first { regions[$0] == regions[zone] } == zone }
        .map { first in zones.filter { regions[$0] == regions[first] } }
      return (0..<most).flatMap { turn in
        byRegion.filter { turn < service.replicasByRegion[regions[$0[0]]] }.map {
          $0[turn % $0.count]
        }
      }
    }
  }

  /// Returns for each region whether it lacks pods of the ReplicaSet of `pod`, which belongs to a
  /// service with `replicasByRegion`.
  private func regionsWithRoom(
    for pod: APIObject.Pod, of service: KubernetesLayout.ServiceWorkload, in cache: ObjectCache,
    assumedZone: (ObjectID) -> Int?
  ) -> [Bool] {
    var counts = service.replicasByRegion.map { _ in 0 }
    for id in cache.dependents(of: pod.owner) {
      guard let peer = cache[id]?.pod, !peer.isTerminating,
        let zone = peer.node.map({ zone[$0] }) ?? assumedZone(id)
      else { continue }
      counts[regions[zone]] += 1
    }
    let wanted = cache[pod.deployment]?.deployment?.replicas ?? service.replicas
    let total = service.replicasByRegion.reduce(0, +)
    return zip(counts, service.replicasByRegion).map { $0 * total < $1 * wanted }
  }

  /// Returns for each zone whether `pod` may be bound to a node there.
  ///
  /// - Parameter assumedZone: Returns the zone of a pod whose binding `cache` does not show yet.
  func allowedZones(
    for pod: APIObject.Pod, in cache: ObjectCache, assumedZone: (ObjectID) -> Int?
  ) -> [Bool] {
    guard let index = layout.service(ofDeployment: pod.deployment) else {
      let region = cache[pod.deployment]?.deployment?.region
      return regions.map { $0 == region ?? $0 }
    }
    let service = layout.services[index]
    if service.isStateful {
      let zones = volumeZones[index]
      return regions.indices.map { !zones.isEmpty && $0 == zones[Int(pod.ordinal) % zones.count] }
    }
    var isEligible = regions.map { service.regions.isEmpty || service.regions.contains($0) }
    if !service.replicasByRegion.isEmpty {
      let hasRoom = regionsWithRoom(for: pod, of: service, in: cache, assumedZone: assumedZone)
      isEligible = zip(isEligible, regions).map { $0 && hasRoom[$1] }
    }
    guard service.hasHardSpread else { return isEligible }
    // A zone counts for as long as it has a Node, even a tainted one, and terminating pods do not
    // count (pkg/scheduler/framework/plugins/podtopologyspread/filtering.go).
    var counts = [Int?](repeating: nil, count: regions.count)
    for node in layout.podNodes where isEligible[zone[node]] && cache[layout.nodeID(node)] != nil {
      counts[zone[node]] = 0
    }
    for id in cache.pods(of: pod.deployment) {
      guard let peer = cache[id]?.pod, !peer.isTerminating,
        let zone = peer.node.map({ zone[$0] }) ?? assumedZone(id)
      else { continue }
      counts[zone]? += 1
    }
    let least = counts.compactMap(\.self).min()
    return counts.map { $0 != nil && $0 == least }
  }
}
