import FedsimJSON

/// The workloads of one cluster, joined into the services that Kubernetes makes of them.
struct ClusterWorkloads {
  /// The workloads that answer the same calls, such as a Deployment and its canary.
  struct Group {
    /// The workloads, the one with the most replicas first.
    let members: [WorkloadObject]
    /// Their indexes in the directory.
    let indexes: [Int]
    let replicas: Int
    /// The autoscalers of the members, and the replicas that all members can have together.
    let autoscalers: [AutoscalerObject]
    let maxReplicas: Int?
    var fronts: [ServiceObject] = []

    var main: WorkloadObject { members[0] }
    /// The database as its operator's resource describes it, or else as its pods do.
    var database: ReplicatedDatabase? { (members.first { $0.kind == .database } ?? main).database }

    /// The name of its database, or else the start that the names of its workloads share.
    var id: ObjectName {
      if let database { return database.id }
      let names = members.map { $0.name.split(separator: "-") }
      let shared = names[0].indices.prefix { index in
        names.allSatisfy { $0.dropFirst(index).first == names[0][index] }
      }
      let name = names[0].prefix(shared.count).joined(separator: "-")
      return members.count == 1 || name.isEmpty ? main.id : ObjectName(name, in: main.namespace)
    }
  }

  let directory: NameDirectory
  let references: References
  private(set) var groups: [Group] = []
  /// The index in `groups` of each workload of the directory.
  private(set) var groupOf: [Int] = []
  /// For each route from outside, its ingress classes and the workloads behind it.
  private(set) var routes: [(classes: [String], backends: [Int])] = []
  /// The reason for each workload that is left out.
  private(set) var leftOut: [String] = []
  private(set) var warnings: [String] = []

  /// `podNodes` is the number of nodes that run pods.
  init(_ objects: WorkloadList, podNodes: Int) {
    let list = objects.sorted()
    // Of two objects with one name, the later one counts, unless it only patches the earlier.
    var latest: [[String]: Int] = [:]
    for (index, workload) in list.workloads.enumerated() {
      let key = [workload.namespace, workload.name, workload.kind.rawValue]
      if latest[key] == nil || workload.labels.members?.isEmpty == false { latest[key] = index }
    }
    var workloads: [WorkloadObject] = []
    for (index, var workload) in list.workloads.enumerated() {
      workload.replicas = list.adopted[workload.id] ?? workload.replicas
      workload.hasExclusiveClaim = list.hasExclusiveClaim(workload)
      if latest[[workload.namespace, workload.name, workload.kind.rawValue]] != index {
        leftOut.append("with the name of another one")
      } else if workload.isOfSystem, workload.role != .proxy || list.routes.isEmpty {
        leftOut.append("in a namespace of the system")
      } else if !(1...10_000 ~= workload.replicas ?? 1) {
        leftOut.append("without replicas or with more than 10,000")
      } else if podNodes == 0 {
        leftOut.append("in a cluster where no node runs pods")
      } else {
        workloads.append(workload)
      }
    }
    directory = NameDirectory(workloads, list.services, poolers: list.poolers)
    references = References(directory, configMaps: list.configMaps)
    let splits = readRoutes(list.routes)
    let autoscalers = Dictionary(list.autoscalers.map { (list.target(of: $0), $0) }) { $1 }
    makeGroups(joining: splits, autoscalers, podNodes: podNodes)
    warnOfOrphans(in: list)
  }

  /// Resolves the routes, and returns the sets of workloads that share the calls of one rule.
  private mutating func readRoutes(_ objects: [RouteObject]) -> [[Int]] {
    var (splits, byMatch): ([[Int]], [ObjectName: Int]) = ([], [:])
    for route in objects.filter({ !$0.isCanary }) + objects.filter(\.isCanary) {
      var backends: [Int] = []
      for split in route.splits {
        let own = split.hosts.flatMap {
          directory.resolve(Address(host: $0), from: route.namespace) ?? []
        }
        let match = split.match.map { ObjectName($0, in: route.namespace) }
        if route.isCanary, let known = match.flatMap({ byMatch[$0] }) {
          splits[known] += own
          continue
        }
        if let match { byMatch[match] = splits.count }
        splits.append(own)
        backends += own.prefix(1)
      }
      if route.isExternal { routes.append((route.classes, backends)) }
    }
    return splits
  }

  /// Returns the sets of workloads that a Service joins. One that nothing uses, such as a headless
  /// Service for metrics, does not join workloads that are called by Services of their own.
  private func joinedByServices(besides routed: [[Int]]) -> [[Int]] {
    let selections = directory.selections
    let named = references.sources.flatMap { source in
      source.targets.filter { target in !source.users.prefix(1).allSatisfy(target.contains) }
    }
    let exposed = selections.indices.filter { directory.services[$0].isExposed }.map {
      selections[$0]
    }
    let used = (routed + named + exposed).distinct
    let (claimed, alone) = (Set(used.joined()), Set(selections.filter { $0.count == 1 }.joined()))
    var seen: Set<[Int]> = []
    let others = zip(directory.services, selections).filter {
      $1.count > 1 && seen.insert($1).inserted
    }.map { service, all in
      all.filter {
        !claimed.contains($0) && !alone.contains($0)
          || directory.workloads[$0].name.hasPrefix(service.id.name + "-") && !claimed.contains($0)
      }
    }
    return used + others
  }

  private mutating func makeGroups(
    joining splits: [[Int]], _ autoscalers: [ObjectName: AutoscalerObject], podNodes: Int
  ) {
    let workloads = directory.workloads
    var parents = Array(workloads.indices)
    func root(_ index: Int) -> Int {
      var found = index
      while parents[found] != found {
        parents[found] = parents[parents[found]]
        found = parents[found]
      }
      return found
    }
    let instances = Dictionary(grouping: workloads.indices) { workloads[$0].database?.id }
    let databases = workloads.compactMap(\.database?.id).distinct.map { instances[$0] ?? [] }
    let sets = joinedByServices(besides: splits).flatMap { set in
      [true, false].map { isStateful in
        set.filter { workloads[$0].database == nil && workloads[$0].isStateful == isStateful }
      }
    }
    for set in databases + sets {
      for index in set.dropFirst() {
        let (one, other) = (root(set[0]), root(index))
        parents[max(one, other)] = min(one, other)
      }
    }
    let members = Dictionary(grouping: workloads.indices, by: root)
    groupOf = workloads.map { _ in 0 }
    for first in workloads.indices where parents[first] == first {
      let own = members[first] ?? []
      for index in own { groupOf[index] = groups.count }
      groups.append(Self.group(own, of: workloads, autoscalers, podNodes: podNodes))
    }
    var known: [[Int]: [Int]] = [:]
    for (service, selected) in zip(directory.services, directory.selections) {
      let own = known[selected] ?? Array(selected.map { groupOf[$0] }.distinct.prefix(100))
      known[selected] = own
      for group in own { groups[group].fronts.append(service) }
    }
  }

  private static func group(
    _ indexes: [Int], of workloads: [WorkloadObject], _ autoscalers: [ObjectName: AutoscalerObject],
    podNodes: Int
  ) -> Group {
    let all = indexes.map { index in
      let (workload, autoscaler) = (workloads[index], autoscalers[workloads[index].id])
      let declared = workload.kind == .daemonSet ? podNodes : workload.replicas ?? 1
      return (
        workload: workload, autoscaler: autoscaler,
        count: max(declared, autoscaler?.minReplicas ?? 1)
      )
    }.sorted { $0.count > $1.count }
    // An operator's resource counts the instances that its StatefulSets run.
    let replicas =
      all.first { $0.workload.kind == .database }?.count ?? all.reduce(0) { $0 + $1.count }
    let limits = all.map { $0.autoscaler.flatMap { $0.followsCalls ? $0.maxReplicas : nil } }
    let most = zip(all, limits).reduce(0) { $0 + max($1.0.count, $1.1 ?? 0) }
    return Group(
      members: all.map(\.workload), indexes: indexes, replicas: min(10_000, replicas),
      autoscalers: all.compactMap(\.autoscaler),
      maxReplicas: limits.contains { $0 != nil } ? min(10_000, most) : nil)
  }

  /// Warns of the objects that refer to a workload which is not in the input.
  private mutating func warnOfOrphans(in list: WorkloadList) {
    let labels = Set(
      list.workloads.flatMap { workload in
        (workload.labels.members ?? []).map { [workload.namespace, $0.key, $0.value.text] }
      })
    let orphans = zip(directory.services, directory.selections).filter { service, selected in
      selected.isEmpty && !WorkloadObject.isSystem(service.id.namespace)
        && service.selector.contains {
          !labels.contains([service.id.namespace, $0.key, $0.value.text])
        }
    }.map(\.0)
    let anywhere = Set(labels.map { Array($0.dropFirst()) })
    let misplaced = orphans.count { service in
      service.selector.allSatisfy { anywhere.contains([$0.key, $0.value.text]) }
    }
    for (count, reason) in [
      (orphans.count - misplaced, "is not in the input"),
      (misplaced, "is not in the same namespace; check \"metadata.namespace\" of both"),
    ] where count > 0 {
      warnings.append("left out: \(counted(count, "Service")) whose workload \(reason)")
    }
    if orphans.contains(where: {
      $0.selector.contains { $0.key == ReplicatedDatabase.cloudNativeLabel }
    }) {
      warnings.append("a database of CloudNativePG is left out; add its Cluster object")
    }
    let names = Set(list.workloads.map(\.id))
    let unused = list.autoscalers.count { !names.contains(list.target(of: $0)) }
    if unused > 0 {
      warnings.append(
        "left out: \(counted(unused, "autoscaler")) whose workload is not in the input")
    }
  }
}
