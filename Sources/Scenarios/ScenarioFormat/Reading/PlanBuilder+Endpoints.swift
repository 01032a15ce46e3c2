import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimText

// The `endpoints` of a service in Kubernetes clusters, which name clusters or regions.
extension PlanBuilder {
  private struct Entry {
    let member: JSONMember
    let group: Int
    /// The region by which it names the cluster; nil if it uses the cluster's name.
    let region: Int?
    let count: Int
  }

  mutating func readKubernetesEndpoints() {
    let views = root.views("services")
    guard views.count == plan.kubernetesServices.count else { return }
    for (index, view) in views.enumerated() {
      plan.kubernetesServices[index].backends = backends(of: services[index], view)
      warnOfUnusedRegions(of: services[index], view)
    }
  }

  /// Returns the pods of `service` in each cluster. A region keeps its pods, unless it only
  /// names a cluster that cannot run them there, or nowhere else.
  private mutating func backends(of service: ServicePlan, _ view: ObjectView)
    -> [ServicePlan.Backend]
  {
    let entries = view.entries("endpoints").compactMap { entry(for: $0) }
    return Set(entries.map(\.group)).sorted().map { group in
      let own = entries.filter { $0.group == group }
      var backend = ServicePlan.Backend(group: group, endpoints: own.reduce(0) { $0 + $1.count })
      let hasMember = groups[group].plan.members.contains { $0.region == own[0].region }
      guard own.count > 1 || own[0].region != nil && !hasMember || pins(own[0], of: service) else {
        return backend
      }
      guard let cluster = plan.kubernetes.first(where: { $0.group == group }),
        Set(own.compactMap(\.region)).count == own.count
      else {
        findings.add(
          .duplicateName, "the same cluster is listed twice", at: own[own.count - 1].member.keySpan,
          help: "name either the cluster, or each of its regions once")
        return backend
      }
      backend.byRegion = regions.indices.map { region in
        own.first { $0.region == region }?.count ?? 0
      }
      for entry in own where entry.count > 0 { checkRoom(for: entry, of: service, in: cluster) }
      return backend
    }
  }

  /// Returns whether `entry` names one of several regions in which its cluster can run `service`.
  private func pins(_ entry: Entry, of service: ServicePlan) -> Bool {
    guard let region = entry.region else { return false }
    let all = podRegions(of: service, in: entry.group)
    return all.count > 1 && all.contains(region)
  }

  /// Returns the regions in which the cluster `group` has workers that `service` may use.
  private func podRegions(of service: ServicePlan, in group: Int) -> [Int] {
    guard let cluster = plan.kubernetes.first(where: { $0.group == group }) else { return [] }
    return regions.indices.filter {
      runsPods(cluster, in: $0) && (service.regions.isEmpty || service.regions.contains($0))
    }
  }

  /// Warns of `regions` that cannot move a pod, because `endpoints` has placed them all.
  private mutating func warnOfUnusedRegions(of service: ServicePlan, _ view: ObjectView) {
    guard view.has("endpoints"), !service.regions.isEmpty, findings.errorCount == 0 else { return }
    var unrestricted = service
    unrestricted.regions = []
    let possible = service.backends.filter { $0.endpoints > 0 }.flatMap { backend in
      podRegions(of: unrestricted, in: backend.group).filter {
        unrestricted.mayRun(in: $0, of: backend.group)
      }
    }
    let help = "give each region its pods in \"endpoints\", or use \"replicas\" instead"
    if let unused = service.regions.first(where: { !possible.contains($0) }) {
      warnIfSet(
        "regions", in: view,
        "on \(quoted(regions[unused].name)), where \"endpoints\" places no pod", help: help)
    } else if possible.allSatisfy(service.regions.contains), !service.hasVolumes {
      // The order of the regions still chooses the first replica of a StatefulSet.
      warnIfSet("regions", in: view, "beside \"endpoints\", which places every pod", help: help)
    }
  }

  private mutating func entry(for member: JSONMember) -> Entry? {
    guard let count = SchemaType.integer(0...100_000).baseUnitsAssumingUnit(member.value) else {
      return nil
    }
    let region = groups.contains { $0.plan.name == member.key } ? nil : regionIndex[member.key]
    if plan.kubernetes.count == 1, region == nil, member.key.contains(":"),
      !groups.contains(where: { $0.plan.name == member.key })
    {
      let known = regions.indices.filter { runsPods(plan.kubernetes[0], in: $0) }
      findings.add(
        .unknownRegion, "the cluster has no workers in \(quoted(member.key))", at: member.keySpan,
        help: "regions with workers: \(known.map { regions[$0].name }.joined(separator: ", "))")
      return nil
    }
    var group: Int?
    if let region, !groups.contains(where: { $0.plan.members.contains { $0.region == region } }) {
      let hosts = plan.kubernetes.filter { runsPods($0, in: region) }
      if hosts.count == 1 { group = hosts[0].group }
    }
    return (group ?? groupOrRegion(named: member.key, at: member.keySpan)).map {
      Entry(member: member, group: $0, region: region, count: Int(count))
    }
  }

  private mutating func checkRoom(
    for entry: Entry, of service: ServicePlan, in cluster: KubernetesPlan
  ) {
    var regional = service
    regional.regions = [entry.region].compactMap(\.self)
    let workers = workerCount(for: regional, in: cluster)
    let room = workers * max(0, cluster.settings.maxPods - cluster.settings.podsPerNode)
    let name = quoted(entry.member.key)
    if workers == 0 {
      findings.add(
        .unknownRegion, "the cluster has no workers in \(name)", at: entry.member.keySpan)
    } else if !service.regions.isEmpty, !service.regions.contains(regional.regions[0]) {
      findings.add(
        .conflictingKeys, "\(name) is not among the service's \"regions\"", at: entry.member.keySpan
      )
    } else if entry.count > room {
      findings.add(
        .withoutEffect,
        "\(name) has room for only \(room.grouped) of \(entry.count.grouped) replicas",
        at: entry.member.keySpan, help: "add \"nodes\", raise \"maxPods\" or lower \"podsPerNode\"")
    }
  }
}
