import FedsimJSON
import FedsimText

/// Makes the call graph from what the objects show, and guesses only where they show nothing.
struct CallGraphBuilder {
  typealias Edge = CallGraph.Edge
  /// A route from outside: its ingress classes or gateways, and the services behind it.
  typealias Route = (classes: [String], backends: [Int])

  /// The graph, in which the outside databases follow the services.
  private(set) var graph: CallGraph
  private(set) var outsideDatabases: [OutsideDatabase] = []
  private(set) var warnings: [String] = []
  private(set) var assumptions: [String] = []
  private let services: [ImportedService]
  /// The services whose references have been followed.
  private var visited: Set<Int> = []
  /// The calls, such as "web to api", that are left out because they would close a cycle.
  private var cycles: [String] = []
  /// The calls that are left out because a cluster with the caller lacks the called service.
  private var unserved: [String] = []

  /// The prefixes of the ingress classes whose load balancer runs outside of the cluster.
  private static let cloudClasses: [String] = ["alb", "gce", "gke-", "azure"]

  init(_ services: [ImportedService], routes: [Route], mostOutsideDatabases: Int) {
    self.services = services
    graph = CallGraph(count: services.count)
    let fronts = addEntries(routes)
    follow(fronts)
    guess(from: fronts)
    follow(Array(services.indices))
    outsideDatabases = OutsideDatabase.all(of: services, graph, limit: mostOutsideDatabases)
    for database in outsideDatabases {
      let edge = Edge(target: graph.addService(), isGuessed: database.isHidden)
      for caller in database.callers { graph.add(edge, from: caller) }
    }
    let dropped = graph.limitNestedCalls()
    let notes = [
      (cycles.isEmpty, "the calls of \(cycles.abbreviated(to: 3)), which would close a cycle"),
      (unserved.isEmpty, "the calls of \(unserved.abbreviated(to: 3)), which some clusters lack"),
      (
        dropped == 0,
        "\(counted(dropped, "call")) between services, beyond what a scenario allows for "
          + "one call of a user"
      ),
    ]
    warnings += notes.filter { !$0.0 }.map { "left out: \($0.1)" }
  }

  /// Returns those of `indexes` that users can call.
  private func forUsers(_ indexes: [Int]) -> [Int] {
    indexes.filter { [.application, .background].contains(services[$0].role) }
  }

  /// Adds the entries and the routes of the proxies, and returns the services behind them.
  private mutating func addEntries(_ routes: [Route]) -> [Int] {
    let exposed = forUsers(services.indices.filter { services[$0].isExposed })
    graph.entries = exposed.map { Edge(target: $0, isGuessed: false) }
    var (fronts, direct): ([Int], [String]) = (exposed, [])
    for route in routes {
      let proxy = proxy(for: route.classes)
      for backend in forUsers(route.backends)
        + route.backends.filter({ services[$0].role == .proxy && $0 != proxy?.target })
      {
        fronts.append(backend)
        if !enter(backend, through: proxy), !exposed.contains(backend) {
          direct.append(services[backend].name)
        }
      }
    }
    if !direct.isEmpty {
      assumptions.append(
        "The routes to \(direct.distinct.abbreviated(to: 3)) have no ingress controller in the "
          + "input, so users call them directly, as through a cloud's load balancer.")
    }
    let open = services.indices.first { services[$0].role == .proxy && services[$0].isExposed }
    if fronts.map({ services[$0].main.namespace }).distinct.count > 1 {
      let names = fronts.distinct.map { services[$0].name }.abbreviated(to: 8)
      assumptions.append(
        "Users call \(names) alike, although they are in several namespaces. Import only the "
          + "namespaces of the application, and that of its ingress controller, to leave "
          + "others out."
      )
    }
    guard fronts.isEmpty else { return fronts.distinct }
    fronts = likelyFronts
    for front in fronts {
      enter(front, through: open.map { Edge(target: $0, isGuessed: true) }, isGuessed: true)
    }
    let names = fronts.map { services[$0].name }.abbreviated(to: 5)
    if fronts.isEmpty, let open {
      graph.entries = [Edge(target: open, isGuessed: false)]
    } else if open != nil {
      assumptions.append(
        "The ingress controller leads to \(names). Import the Ingress or HTTPRoute objects "
          + "to be sure."
      )
    } else if !services.isEmpty {
      warnings.append(
        "no entry was found, such as a Service of the type LoadBalancer or a route, so "
          + (fronts.isEmpty ? "the scenario has no users" : "users are assumed to call \(names)"))
    }
    return fronts
  }

  /// Lets users call `service` through `proxy`, or else directly. Returns whether they use the
  /// proxy.
  @discardableResult
  private mutating func enter(_ service: Int, through proxy: Edge?, isGuessed: Bool = false) -> Bool
  {
    var entry = Edge(target: service, isGuessed: isGuessed)
    if let proxy, services[service].canServe(services[proxy.target]),
      graph.add(Edge(target: service, isGuessed: proxy.isGuessed), from: proxy.target)
    {
      graph.proxies.insert(proxy.target)
      entry = Edge(target: proxy.target, isGuessed: false)
    }
    if !graph.entries.contains(where: { $0.target == entry.target }) { graph.entries.append(entry) }
    return entry.target != service
  }

  /// Returns the proxy that serves a route of these classes; nil if none in the input does.
  private func proxy(for classes: [String]) -> Edge? {
    let all = services.indices.filter { services[$0].role == .proxy }
    // A controller without a Service for users may still listen on the ports of its nodes.
    let candidates =
      all.filter { services[$0].isExposed }
      + all.filter { !services[$0].isExposed && services[$0].main.kind == .daemonSet }
    let pool = candidates.isEmpty ? all : candidates
    for name in classes {
      let own = pool.first { index in
        let workload = services[index].main
        return WorkloadRole.gatewayLabels.contains { workload.labels[$0]?.text == name }
          || workload.configuration.values.contains {
            $0.text.split(separator: " ").contains("--ingress-class=\(name)")
          }
      }
      let alike = pool.first { Set(services[$0].main.name.words).isSuperset(of: name.words) }
      if let index = own ?? alike { return Edge(target: index, isGuessed: false) }
      if Self.cloudClasses.contains(where: name.hasPrefix) { return nil }
    }
    return pool.first.map { Edge(target: $0, isGuessed: pool.count > 1 || !classes.isEmpty) }
  }

  /// The services that users probably call, although nothing exposes them.
  private var likelyFronts: [Int] {
    let all = forUsers(Array(services.indices)).filter { services[$0].role != .background }
    let stateless = all.filter { !services[$0].holdsData }
    let selected = stateless.filter { services[$0].isSelected }
    let pool = [selected, stateless].first { !$0.isEmpty } ?? all
    let named = Set(all.flatMap { services[$0].references.map(\.target) })
    let loaded = services.filter { $0.role == .loadGenerator }.flatMap {
      $0.references.map(\.target)
    }
    let roots = pool.filter { !named.contains($0) }
    let choices = [
      roots.filter { services[$0].looksLikeFront }, pool.filter { services[$0].looksLikeFront },
      roots.filter(loaded.contains), roots.filter { !services[$0].references.isEmpty }, roots,
    ]
    return choices.first { !$0.isEmpty } ?? Array(pool.prefix(1))
  }

  /// Adds the references of `callers` and of all services that they lead to, the nearest first. Of
  /// the edges of a cycle, the one that leads back toward the users is thus left out.
  private mutating func follow(_ callers: [Int]) {
    var queue = (callers.filter { services[$0].looksLikeFront } + callers)[...]
    while let caller = queue.popFirst() {
      guard visited.insert(caller).inserted else { continue }
      for edge in services[caller].references where connect(caller, edge) {
        queue.append(edge.target)
      }
    }
  }

  /// Adds `edge` if it can be added, and returns whether it could.
  private mutating func connect(_ caller: Int, _ edge: Edge) -> Bool {
    let (from, to) = (services[caller], services[edge.target])
    guard from.makesCalls, !graph.proxies.contains(caller) else { return false }
    if !to.canServe(from) {
      unserved.append("\(from.name) to \(to.name)")
    } else if graph.add(edge, from: caller) {
      return true
    } else if !edge.isGuessed {
      cycles.append("\(from.name) to \(to.name)")
    }
    return false
  }

  /// Guesses the callers of the services that nothing leads to, within each namespace.
  private mutating func guess(from fronts: [Int]) {
    let services = services
    let withoutReferences = fronts.filter { services[$0].references.isEmpty }
    let frontEnds = withoutReferences.filter { services[$0].looksLikeFront }
    let named = Set(
      services.filter { $0.role == .application && $0.isSelected }.flatMap {
        $0.references.map(\.target)
      })
    // A front end that names nothing needs the services that no other one names.
    link(frontEnds.isEmpty ? withoutReferences : frontEnds) { _, target in
      services[target].role == .application && !services[target].holdsData
        && !services[target].looksLikeFront && !named.contains(target)
    }
    let callers = services.indices.filter { graph.isReached($0) && !services[$0].holdsData }
    link(callers) { services[$1].holdsData && services[$1].belongs(to: services[$0]) }
    // A pooler that is reached by a guess needs a second round for its own database.
    for isPoolerRound in [false, true] {
      let hiding = services.indices.filter {
        graph.isReached($0) && services[$0].makesCalls
          && (services[$0].role == .pooler
            || !isPoolerRound && services[$0].main.configuration.mayHideAddress)
      }
      link(hiding) { [graph] caller, target in
        let kind = services[target].role == .pooler ? .primary : services[target].store
        // A Secret that is taken whole need not lead to a store if a dependency already has one.
        let isCovered =
          !services[caller].needsDatabase
          && services.indices.contains {
            services[$0].store == kind && graph.reaches($0, from: caller)
          }
        return kind != nil && !isCovered
          && (services[caller].role != .pooler || services[target].store?.holdsRecords == true)
      }
    }
    link(
      withoutReferences.filter { !services[$0].holdsData && services[$0].outsideDatabases == [] }
    ) { _, target in
      services[target].holdsData && services[target].role != .background
    }
    shareOnlyDatabases()
  }

  /// Lets each caller whose database is hidden use the one of its namespace, if there is only one.
  private mutating func shareOnlyDatabases() {
    for caller in services.indices
    where graph.isReached(caller) && services[caller].needsDatabase
      && services[caller].outsideDatabases.isEmpty
      && !graph.calls[caller].contains(where: { services[$0.target].leadsToDatabase })
    {
      let nearby = services.indices.filter {
        services[$0].role == .database && graph.isReached($0)
          && services[caller].findsItsDatabases(among: [services[$0]])
          && services[$0].main.namespace == services[caller].main.namespace
      }
      if nearby.count == 1 { _ = connect(caller, Edge(target: nearby[0], isGuessed: true)) }
    }
  }

  /// Returns whether `target` is a store that `caller` is not guessed to need: one of a kind that
  /// it already calls, or one that names another of its kind, as a standby names its primary.
  private func isRedundant(_ target: Int, for caller: Int) -> Bool {
    func isAlike(_ other: Int) -> Bool {
      services[other].leadsToDatabase && services[target].leadsToDatabase
        && (services[other].store == .document) == (services[target].store == .document)
        || services[other].store != nil && services[other].store == services[target].store
    }
    let followsAnother = services[target].references.contains { edge in
      services[target].store != nil && isAlike(edge.target)
        && !services[edge.target].references.contains { $0.target == target }
    }
    return followsAnother || graph.calls[caller].contains { isAlike($0.target) }
      || services[target].leadsToDatabase && !services[caller].outsideDatabases.isEmpty
  }

  /// Lets `callers` call the services of their namespace that users do not reach yet, as far as
  /// `isLikely` holds.
  private mutating func link(
    _ callers: [Int], where isLikely: (_ caller: Int, _ target: Int) -> Bool
  ) {
    let open = services.indices.filter {
      !graph.isReached($0) && services[$0].isSelected
        && ![.tool, .loadGenerator].contains(services[$0].role)
    }
    let pairs = callers.flatMap { caller in
      open.filter {
        services[$0].main.namespace == services[caller].main.namespace
          && services[$0].canServe(services[caller]) && isLikely(caller, $0)
          && !isRedundant($0, for: caller)
      }.map { (caller, $0) }
    }
    follow(pairs.filter { connect($0, Edge(target: $1, isGuessed: true)) }.map(\.1))
  }
}
