import FedsimJSON
import FedsimText

/// Writes the keys of the imported services.
struct ServiceWriter {
  /// The keys of one service, the settings that they cannot express, and what they assume.
  struct Entry {
    var values: [CommentedValue] = []
    var ignored: [String] = []
    var assumptions: [String] = []

    mutating func add(_ key: String, _ value: JSONNode, _ origin: Origin) {
      values.append(CommentedValue(key, value, origin))
    }
  }

  let services: [ImportedService]
  /// The names of all services of the graph, including the outside databases.
  let names: [String]
  let graph: CallGraph
  let clusters: [ImportedCluster]
  /// The calls per second that the users of one region cause at each service.
  let rates: [Double]

  /// `rate` is that of the calls of one region's users to each entry.
  init(
    _ services: [ImportedService], names: [String], _ graph: CallGraph, rate: Int,
    _ clusters: [ImportedCluster]
  ) {
    self.services = services
    self.names = names
    self.graph = graph
    self.clusters = clusters
    rates = graph.shares.map { $0 * Double(rate) }
  }

  func entry(_ index: Int) -> Entry {
    let service = services[index]
    var entry = Entry()
    addReplicas(of: service, to: &entry)
    addState(of: index, to: &entry)
    addPlacement(of: service, to: &entry)
    let routing = service.isReplicated ? nil : addRouting(of: service, to: &entry)
    addCalls(of: index, to: &entry)
    addAutoscaler(of: index, routing: routing, to: &entry)
    return entry
  }

  private func hasZones(_ service: ImportedService) -> Bool {
    service.homes.allSatisfy { clusters[$0].hasZoneLabels }
  }

  private func addReplicas(of service: ImportedService, to entry: inout Entry) {
    let (group, objects) = (service.present[0], service.present.map(\.main))
    entry.ignored += service.present.flatMap(\.members).flatMap(\.ignored)
    let routings = service.present.map(\.fronts).filter { !$0.isEmpty }.map {
      $0.compactMap(\.routing?.value).sorted().joined()
    }
    let facts = [
      ("kind", objects.map { "\($0.isStateful)" }),
      ("spread", objects.map { "\($0.hasHardSpread)" }),
      ("routing", routings),
    ]
    entry.ignored += facts.filter { $0.1.distinct.count > 1 }.map {
      "the \($0.0) in later clusters, which differs from that in the first"
    }
    let declared = group.members.reduce(0) { $0 + ($1.replicas ?? 0) }
    let origin: Origin =
      if let database = service.database {
        .read("the instances under \(database.manager.rawValue)")
      } else if group.main.kind == .daemonSet {
        .read("a DaemonSet")
      } else if group.replicas > declared {
        group.autoscalers.isEmpty
          ? .assumed("the object gives no number") : .read("its autoscaler's minimum")
      } else {
        .read(
          group.members.count > 1
            ? "\(group.members.count) workloads that share its calls" : "spec.replicas")
      }
    let counts = service.homes.map { ("cluster-\($0 + 1)", JSONNode.number(service.replicas[$0])) }
    if clusters.count == 1 {
      entry.add("replicas", counts[0].1, origin)
    } else {
      entry.add("endpoints", .object(counts), origin)
    }
  }

  private func addPlacement(of service: ImportedService, to entry: inout Entry) {
    let workload = service.main
    // The volumes of a stateful service already keep its pods in their zones.
    if !service.isStateful { addSpread(of: service, to: &entry) }
    let regions = workload.regions.distinct.prefix(ImportLimit.regions.maximum)
      .compactMap(clusters[service.homes[0]].podRegion).distinct
    if !regions.isEmpty, service.homes.count == 1 {
      entry.add("regions", .strings(regions), .read("its selection of nodes"))
    } else if service.present.contains(where: { !$0.main.regions.isEmpty }) {
      entry.ignored.append("a selection of regions that does not fit the nodes")
    }
  }

  private func addSpread(of service: ImportedService, to entry: inout Entry) {
    if service.main.hasHardSpread, hasZones(service) {
      entry.add("spread", "hard", .read("a required spread over zones"))
    } else if service.main.hasHardSpread {
      entry.ignored.append("a required spread over zones, which the nodes do not have")
    } else if service.main.honorsTaints {
      entry.add("spread", "soft", .read("nodeTaintsPolicy: Honor, which leaves out a lost zone"))
    }
  }

  /// Returns the routing that it has added; nil for the default.
  private func addRouting(of service: ImportedService, to entry: inout Entry) -> String? {
    let fronts = service.present.map(\.fronts).first { !$0.isEmpty } ?? []
    entry.ignored += service.present.flatMap(\.fronts).flatMap(\.ignored)
    let routings = (fronts.filter(\.isExposed) + fronts).compactMap(\.routing)
    guard let (value, field) = routings.first else { return nil }
    guard hasZones(service) || value == "local" else {
      entry.ignored.append("\(field), because the nodes have no zones")
      return nil
    }
    entry.add("routing", .string(value), .read(field))
    entry.ignored += routings.filter { $0.value != value }.map { "\($0.field) of a second Service" }
    return value
  }

  private func addCalls(of index: Int, to entry: inout Entry) {
    let (service, calls) = (services[index], graph.calls[index])
    let isProxy = graph.proxies.contains(index)
    if !calls.isEmpty, !graph.entries.isEmpty {
      let guessed = calls.filter(\.isGuessed).map { names[$0.target] }
      let origin: Origin =
        guessed.isEmpty
        ? .read(isProxy ? "its routes" : "the addresses in its configuration")
        : .assumed(
          guessed.count == calls.count ? "a guess" : "\(guessed.abbreviated(to: 3)) by a guess")
      entry.add(
        isProxy && calls.count > 1 ? "forwardsTo" : "dependsOn",
        .strings(calls.map { names[$0.target] }), origin)
    }
    if graph.isReached(index), !isProxy, !calls.isEmpty {
      entry.assumptions.append("Each call needs every service below it in the tree (dependsOn).")
    }
    let regions = service.homes.flatMap { clusters[$0].layout.workers.map(\.region) }.distinct
    if regions.count > 1, graph.entries.contains(where: { $0.target == index }) {
      entry.add("globalBalancer", "dns", .assumed("no object shows one"))
      entry.assumptions.append(
        "DNS failover with Route 53's defaults moves users between regions (globalBalancer).")
    }
  }
}
