import FedsimJSON
import FedsimPlans
import FedsimSimKernel
import FedsimText

/// The services of a scenario and their calls, from the workloads of all its clusters.
struct Application {
  private(set) var services: [ImportedService] = []
  private(set) var outsideDatabases: [OutsideDatabase] = []
  /// The calls between the services and the outside databases, which follow them.
  private(set) var graph: CallGraph = CallGraph(count: 0)
  private(set) var warnings: [String] = []
  /// Sentences on what the scenario says about the application although no file can show it.
  private(set) var assumptions: [String] = []
  /// The keys of each service and each outside database.
  private var values: [[CommentedValue]] = []

  /// The most services with pods that a scenario gets. It may get a fifth as many outside
  /// databases.
  private static let mostServices: Int = 100

  init(_ clusters: [ImportedCluster]) {
    let workloads = clusters.map {
      ClusterWorkloads($0.inventory.application, podNodes: $0.podNodes)
    }
    // A scenario limits the product of services and nodes.
    let most = min(Self.mostServices, 400_000 / max(1, clusters.reduce(0) { $0 + $1.podNodes }))
    let indexes = addServices(of: workloads, atMost: most)
    let hosts = Set(clusters.flatMap(\.inventory.nodes).flatMap(\.hosts))
    for index in services.indices {
      services[index].name = Self.name(services[index].present[0].id.name, hosts: hosts)
    }
    services = services.withDistinctNames(\.name)
    if services.map(\.present[0].id.name).distinct.count < services.count {
      warnings.append(
        "some services have the same name in several namespaces, so those in later namespaces "
          + "of the alphabet have a number"
      )
    }
    // Tools are the application if there is no other.
    if !services.contains(where: { $0.role == .application }) {
      for index in services.indices where services[index].role == .tool {
        services[index].isPartOfApplication = true
      }
    }
    let routes = zip(workloads, indexes).flatMap { own, indexes in
      own.routes.map { (classes: $0.classes, backends: $0.backends.compactMap { indexes[$0] }) }
    }
    for cluster in workloads.indices {
      addReferences(in: cluster, workloads[cluster], indexes[cluster])
    }
    let builder = CallGraphBuilder(services, routes: routes, mostOutsideDatabases: most / 5)
    (graph, outsideDatabases) = (builder.graph, builder.outsideDatabases)
    let writer = ServiceWriter(services, names: names, graph, rate: rate, clusters)
    let entries = services.indices.map(writer.entry) + outsideDatabases.map(writer.entry)
    values = entries.map(\.values)
    assumptions = (builder.assumptions + entries.flatMap(\.assumptions)).distinct
    if lacksDatabase { assumptions.insert(Self.noDatabase, at: 0) }
    warnings +=
      builder.warnings + gaps
      + entries.flatMap(\.ignored).distinct.map { setting in
        let affected = zip(names, entries).filter { $1.ignored.contains(setting) }.map(\.0)
        return "ignored for \(affected.abbreviated(to: 3)): \(setting)"
      }
    warnings += workloads.flatMap(\.warnings).distinct
  }

  /// Adds a service for each name, and returns the service of each workload of each cluster.
  private mutating func addServices(of clusters: [ClusterWorkloads], atMost most: Int) -> [[Int?]] {
    var positions: [[String]: Int] = [:]
    let all = clusters.enumerated().map { cluster, own in
      own.groups.map { group in
        var key = [group.id.namespace, group.id.name]
        // Two groups of one cluster can have the same name.
        while let known = positions[key], services[known].groups[cluster] != nil {
          key.append(group.main.name)
        }
        let position = positions[key] ?? services.count
        positions[key] = position
        if position == services.count {
          services.append(ImportedService(groups: clusters.map { _ in nil }))
        }
        services[position].groups[cluster] = group
        return position
      }
    }
    let positionsOfWorkloads = zip(clusters, all).map { own, groups in
      own.groupOf.map { groups[$0] }
    }
    let selection = ServiceSelection(services, clusters, indexes: positionsOfWorkloads)
    let kept = selection.kept(most)
    let renumbered = Dictionary(uniqueKeysWithValues: zip(kept, kept.indices))
    let leftOut =
      clusters.flatMap(\.leftOut)
      + services.indices.filter { renumbered[$0] == nil }.map {
        "beyond the limit of \(most), "
          + (selection.isReached($0)
            ? "although calls reach them; import fewer namespaces" : "which no known call reaches")
      }
    warnings = leftOut.distinct.map { reason in
      "left out: \(counted(leftOut.count { $0 == reason }, "workload")) \(reason)"
    }
    services = kept.map { services[$0] }
    return positionsOfWorkloads.map { $0.map { renumbered[$0] } }
  }

  /// Adds what the workloads of one cluster name. `indexes` has the service of each workload.
  private mutating func addReferences(in cluster: Int, _ own: ClusterWorkloads, _ indexes: [Int?]) {
    let references = own.references
    // A workload with a volume that is addressed as a database is one, whatever its name.
    for (workload, kind) in references.sources.flatMap(\.databases) {
      guard let index = indexes[workload], services[index].role == .application,
        services[index].isStateful
      else { continue }
      services[index].addressedStore = kind
    }
    for index in services.indices {
      let members = services[index].groups[cluster]?.indexes ?? []
      for number in members + members.flatMap({ references.maps[$0] }).distinct {
        let source = references.sources[number]
        let users = source.users.map { own.groupOf[$0] }.distinct
        var targets = source.targets.joined().compactMap { indexes[$0] }.distinct
        // A ConfigMap that most of the services in it share is a directory, not a list of calls.
        let sharers = Set(source.users.compactMap { indexes[$0] })
        let peers = targets.filter { !services[$0].holdsData }
        if peers.count(where: sharers.contains) * 2 > peers.count, peers.contains(index),
          !services[index].looksLikeFront, !services[index].isExposed
        {
          targets.removeAll(where: peers.contains)
        }
        for target in targets where target != index {
          if [.tool, .loadGenerator].contains(services[target].role) {
            services[index].droppedReferences.append(target)
          } else {
            services[index].references.append(
              CallGraph.Edge(target: target, isGuessed: users.count > 1))
          }
        }
        services[index].outsideDatabases += source.outsideDatabases
        if source.namesOutsideStore { services[index].namesOutsideStore = true }
      }
      if members.contains(where: references.incomplete.contains) {
        services[index].lacksConfigMap = true
      }
      let all = services[index].references
      services[index].references = all.filter { !$0.isGuessed } + all.filter(\.isGuessed)
      // A gateway that names the services that it calls is no ingress controller.
      let words = services[index].main.name.words
      if services[index].role == .proxy,
        !words.contains(where: ["ingress", "controller", "ingressgateway"].contains),
        all.contains(where: { services[$0.target].role == .application })
      {
        services[index].isPartOfApplication = true
      }
    }
    // An address of an ingress controller says nothing about the service behind it.
    for index in services.indices {
      services[index].references = services[index].references.filter {
        services[$0.target].role != .proxy
      }
    }
  }

  var count: Int { graph.calls.count }

  /// The names of the services and the outside databases, by their indexes in the graph.
  var names: [String] { services.map(\.name) + outsideDatabases.map(\.name) }

  private static let noDatabase: String =
    "No database was found that the calls of users reach, not counting caches, search engines or "
    + "etcd. If the application has one, add it as a service with a replication, such as managed, "
    + "and to the dependsOn of its callers."

  private var lacksDatabase: Bool {
    !graph.entries.isEmpty
      && !graph.calls.indices.contains {
        graph.isReached($0) && ($0 >= services.count || services[$0].store?.holdsRecords == true)
      }
  }

  /// Returns the number of replicas of all services in one cluster.
  func replicas(in cluster: Int) -> Int { services.reduce(0) { $0 + $1.replicas[cluster] } }

  /// The scenario's list of services; nil if there are none.
  var value: CommentedValue? {
    let names = names
    let entries = graph.nearestFirst.map {
      CommentedValue(nil, object: [CommentedValue("name", .string(names[$0]))] + values[$0])
    }
    let notice = CommentedValue(remark: Self.noDatabase, .assumed("it has none"))
    return entries.isEmpty
      ? nil : CommentedValue("services", list: (lacksDatabase ? [notice] : []) + entries)
  }

  /// The calls per second that the users of one region make to each entry.
  private var rate: Int { max(1, 10 / max(1, graph.entries.count)) }

  /// Returns the loads of end users in `regions`. `roundTrip` is the longest one between any
  /// regions, in seconds.
  func loads(from regions: [String], roundTrip: Double) -> [CommentedValue] {
    graph.entries.enumerated().map { index, entry in
      let origin: Origin =
        entry.isGuessed
        ? .assumed("nothing is exposed")
        : .read(
          services[entry.target].isExposed ? "its Service is exposed" : "an Ingress or a route")
      // Each call may cross the longest link, and so may the user's handshake.
      let longest = Double(graph.nestedCalls[entry.target] + 4) * roundTrip * 1.5
      let needsTime = longest * 1e9 > Double(LoadPlan.endUserTimeout.nanoseconds)
      return CommentedValue(
        nil,
        object: [
          CommentedValue("name", .string(index == 0 ? "users" : "users-\(index + 1)")),
          CommentedValue("from", .strings(regions), .assumed("users are where the nodes are")),
          CommentedValue("operation", "call"),
          CommentedValue("service", .string(services[entry.target].name), origin),
          CommentedValue(
            "arrivals", ["poisson": .string("\(rate)/s")], .assumed("no object gives a rate")),
          needsTime
            ? CommentedValue(
              "timeout", .string("\(Int(longest) + 1)s"), .assumed("the nested calls cross regions")
            )
            : nil,
        ])
    }
  }

  /// Returns a workload's name, unless it could be that of a host or an address.
  private static func name(_ name: String, hosts: Set<String>) -> String {
    let isPlain = name.wholeMatch(of: /[a-z][a-z0-9-]{0,50}/) != nil && !hosts.contains(name)
    guard isPlain, name.split(separator: "-").count(where: { Int($0) != nil }) < 4 else {
      return "service"
    }
    // The scenario's other pods have the names app-1, app-2 and so on.
    return name == "app" || name.hasPrefix("app-") && Int(name.dropFirst(4)) != nil
      ? "service-" + name : name
  }
}
