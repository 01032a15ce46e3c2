import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

// The zones and nodes whose loss hurts a design most, judged by where its pods run.
extension DesignEvent {
  /// The pods that one service which users need has in one cluster, when a run begins.
  private struct Workload {
    let pods: [KubernetesLayout.Location]
    let hasLimitedCapacity: Bool
    let isDatabase: Bool

    func survivors(without zone: KubernetesLayout.Location) -> Int { pods.count { $0 != zone } }
  }

  /// The number of replicas from which the scheduler fills the zones about as their nodes do.
  private static let evenlySpread: Int = 20

  /// Returns the losses of zones and of nodes. `plan` is the design without faults. The pods'
  /// placement depends on the seed, and every design is tried with the first of `seeds`.
  static func smallOutages(
    of design: Design, in plan: Plan, _ request: KubernetesRequest, seeds: [UInt64] = [1]
  ) -> [DesignEvent] {
    let sites =
      (mainSites(of: design, request) + (request.base.survives == .zone ? design.sites : []))
      .withoutRepeats
    let placements = seeds.map { smallWorkloads(in: plan, request, seed: $0) }
    var events: [DesignEvent] = []
    for site in (sites + design.sites).withoutRepeats {
      guard let region = plan.sites.firstIndex(of: site) else { continue }
      let name = request.base.shortName(site)
      for place in weakestZones(of: region, in: plan, placements[0]) {
        let number = place.zone > 0 ? "-\(place.zone)" : ""
        var event = DesignEvent(
          extent: .zone, name: "lose-zone\(number)-of-\(fileName(name))",
          title: "the loss of a zone of \(name)",
          faults: [["kind": "zoneLoss", "region": .string(site.name), "zone": .number(place.zone)]])
        event.seedsWithEmptyService = zip(seeds, placements).filter { _, workloads in
          workloads.contains { $0.survivors(without: place) == 0 }
        }.map(\.0)
        // The main sites stand for the others, unless a zone there has a service's only pod.
        let hasOnlyPod = placements[0].contains { !$0.isDatabase && $0.pods == [place] }
        if sites.contains(site) || hasOnlyPod { events.append(event) }
      }
    }
    return events + nodeLosses(of: design, in: plan, request)
  }

  /// Returns the workloads that have too few pods to be spread evenly.
  private static func smallWorkloads(in plan: Plan, _ request: KubernetesRequest, seed: UInt64)
    -> [Workload]
  {
    let services = request.application.services
    return plan.kubernetes.flatMap { cluster -> [Workload] in
      let small = services.indices.filter {
        services[$0].isCalled && (1..<evenlySpread).contains(cluster.services[$0].replicas)
      }
      guard !small.isEmpty else { return [] }
      let pods = plan.initialPods(of: cluster, seed: seed)
      return small.filter { !pods[$0].isEmpty }.map {
        Workload(
          pods: pods[$0], hasLimitedCapacity: services[$0].utilization != nil,
          isDatabase: services[$0].isDatabase)
      }
    }
  }

  /// Returns the zones of `region` that stand for all of its zones.
  private static func weakestZones(of region: Int, in plan: Plan, _ workloads: [Workload])
    -> [KubernetesLayout.Location]
  {
    let nodes = plan.kubernetes.flatMap { cluster in
      let layout = cluster.layout(of: plan.groups[cluster.group])
      return layout.workers.map(layout.location(ofNode:)).filter { $0.region == region }
    }
    let used = nodes.distinct.sorted { $0.zone < $1.zone }
    let fullest = used.max { one, other in nodes.count { $0 == one } < nodes.count { $0 == other } }
    // The first zone has the leaders, and the first one with nodes has a primary's volume.
    var chosen = [KubernetesLayout.Location(region: region, zone: 0), used.first, fullest]
      .compactMap(\.self)
    for workload in workloads.sorted(by: { $0.pods.count < $1.pods.count }) {
      let survivors = workload.survivors
      guard let worst = used.min(by: { survivors($0) < survivors($1) }),
        let known = chosen.map(survivors).min(), survivors(worst) < known
      else { continue }
      // Pods without a limit miss one another only if none is left, or until the dead are noticed.
      let isSpared = known == workload.pods.count
      if survivors(worst) == 0 || isSpared || workload.hasLimitedCapacity { chosen.append(worst) }
    }
    return chosen.distinct.sorted { $0.zone < $1.zone }
  }

  /// Returns the loss of a node of each primary, and of the entry with the fewest pods. The
  /// balancer's checks do not protect the services behind it, so the weakest of those is tried too.
  private static func nodeLosses(of design: Design, in plan: Plan, _ request: KubernetesRequest)
    -> [DesignEvent]
  {
    let services = request.application.services
    let serving = clusters(of: design, in: plan, request).map(\.cluster)
    typealias Victim = (service: Int, cluster: KubernetesPlan)
    let victims = services.indices.filter { services[$0].isCalled }.compactMap { index -> Victim? in
      let homes = serving.filter { $0.services[index].replicas > 0 }
      let weakest = homes.first { $0.services[index].replicas == 1 } ?? homes.first
      return services[index].replication == .managed ? nil : weakest.map { (index, $0) }
    }
    // Of equally few pods, those with volumes take longest to replace.
    func strength(_ victim: Victim) -> (Int, Int, Int) {
      let service = services[victim.service]
      return (
        victim.cluster.services[victim.service].replicas, service.isStateful ? 0 : 1,
        service.replicas
      )
    }
    let weakest = [true, false].compactMap { isEntry in
      victims.filter { !services[$0.service].isDatabase && services[$0.service].isEntry == isEntry }
        .min { strength($0) < strength($1) }
    }
    return (weakest + victims.filter { services[$0.service].isDatabase }).map { index, cluster in
      let service = services[index]
      let group: JSONNode =
        service.isDatabase ? [:] : ["group": .string(plan.groups[cluster.group].name)]
      return DesignEvent(
        extent: .node, name: "lose-node-of-\(fileName(service.name))",
        title: "the loss of a node of \(service.name)",
        faults: [["kind": "nodeLoss", "service": .string(service.name)] + group])
    }
  }
}
