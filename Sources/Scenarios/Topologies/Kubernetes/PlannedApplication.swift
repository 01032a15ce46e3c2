import FedsimControllers
import FedsimJSON
import FedsimLayoutSearch
import FedsimPlans
import FedsimScenarioFormat
import FedsimSimKernel

/// The services and users that every design runs: those of the current scenario, or a stand-in.
package struct PlannedApplication: Sendable {
  package struct Service: Sendable {
    package let name: String
    /// Its keys in a scenario.
    var keys: JSONNode
    /// The replicas that carry the load in normal operation.
    var replicas: Int
    /// The share of their capacity that this uses; nil if their capacity is unlimited.
    var utilization: Double?
    /// Whether users call it directly.
    var isEntry: Bool = true
    package var isStateful: Bool = false
    var replication: ServicePlan.Replication?
    /// The sites to which it is bound; empty for none.
    var sites: [Site] = []
    /// The limit of its own pod autoscaler; nil if it has none.
    var maxReplicas: Int?
  }

  package private(set) var services: [Service] = []
  private(set) var loads: [JSONNode] = []
  /// Whether the services are those of the current scenario.
  package let isFromFile: Bool
  /// The global balancer of a design in several regions, for the services that name none.
  let balancer: JSONNode
  /// Clauses on what is assumed about the application, or left out of the file.
  package private(set) var caveats: [String] = []

  private static let defaultUtilization: Int64 = 600_000

  /// Whether it is known how many calls the pods can serve.
  package var hasCapacity: Bool { services.contains { !$0.isStateful && $0.utilization != nil } }
  /// Whether calls depend on the leader of a replicated database, or on a single pod with volumes.
  package var hasDatabase: Bool {
    services.contains { $0.isStateful && ($0.replication != nil || $0.replicas == 1) }
  }
  /// The service whose rollouts are tried.
  var updated: Service { services.first { !$0.isStateful } ?? services[0] }

  init(_ request: KubernetesRequest) {
    let dns: JSONNode = ["preset": "route53", "interval": "10s", "ttl": "30s"]
    balancer = request.balancer == .anycast ? "anycast" : dns
    isFromFile = request.base.current?.kubernetesServices.isEmpty == false
    loads = zip(request.base.users, request.base.rates).map { users, rate in
      [
        "from": .string(users.site.name), "operation": "call",
        "arrivals": ["poisson": .string("\(max(1, rate / 1_000))/s")],
      ]
    }
    let rate = Double(request.base.rates.reduce(0) { $0 + max(1, $1 / 1_000) })
    if isFromFile, let plan = request.base.current {
      adopt(plan, request, generatedRate: rate)
    } else {
      invent(request, rate: rate)
    }
    if let connection = request.connection {
      loads = loads.map { $0.without("connection") + ["connection": .string(connection.rawValue)] }
    }
    if request.balancer != nil {
      for index in services.indices where services[index].isEntry {
        services[index].keys =
          services[index].keys.without("globalBalancer") + ["globalBalancer": balancer]
      }
    }
  }

  /// Gives `service` the capacity of which `rate` calls per second use `utilization`.
  private static func limit(_ service: inout Service, rate: Double, utilization: Int64) {
    let share = Double(utilization) / 1e6
    let thousandths = max(1, Int((rate / share / Double(service.replicas) * 1_000).rounded(.up)))
    let text = "\(thousandths / 1_000).\(String(1_000 + thousandths % 1_000).dropFirst())/s"
    (service.keys, service.utilization) = (service.keys + ["podRate": .string(text)], share)
  }

  private mutating func invent(_ request: KubernetesRequest, rate: Double) {
    let routing: JSONNode = request.base.survives == .zone ? "zone" : "region"
    var app = Service(
      name: "app", keys: ["name": "app", "routing": routing],
      replicas: max(6 * request.base.users.count, min(request.nodes, 90)))
    Self.limit(&app, rate: rate, utilization: request.utilization ?? Self.defaultUtilization)
    if request.database != nil { app.keys += ["dependsOn": "db"] }
    services = [app]
    if let kind = request.database {
      services.append(
        Service(
          name: "db", keys: ["name": "db", "replication": .string(kind.rawValue)],
          replicas: kind == .quorum ? 3 : 2, isEntry: false, isStateful: true, replication: kind))
    }
    let assumed: [(isAssumed: Bool, clause: String)] = [
      (request.utilization == nil, "pods are 60% busy (--utilization)"),
      (request.database == nil, "there is no database (--database)"),
      (request.connection == nil, "clients keep no connections (--clients)"),
    ]
    caveats = assumed.filter(\.isAssumed).map(\.clause)
    if request.base.current != nil { caveats.insert("the application is a stand-in", at: 0) }
  }

  private mutating func adopt(_ plan: Plan, _ request: KubernetesRequest, generatedRate: Double) {
    let document = GeographyWriter(request.base).current
    func list(_ key: String) -> [JSONNode] { document[key].map { $0.elements ?? [$0] } ?? [] }
    let own = request.keepsUsers ? plan.loads.filter(plan.isEndUsers) : []
    let calls = list("load").filter {
      $0["operation"]?.string == "call" || $0["mix"]?["call"] != nil
    }
    if own.isEmpty {
      if let kind = calls.first?["connection"] { loads = loads.map { $0 + ["connection": kind] } }
      if calls.isEmpty { caveats.append("users call every service on which no other depends") }
    } else {
      // A design may add regions, which have no users.
      let everywhere: JSONNode = ["from": .strings(plan.sites.map(\.name))]
      loads = calls.map {
        $0["from"]?.string == "everywhere" ? $0.without("from") + everywhere : $0
      }
      .map { $0.without("during") }
    }
    // Users who name no service call those on which no other depends.
    let roots = plan.services.indices.filter { index in
      !plan.services.contains { $0.dependencies.contains(index) }
    }
    let demand =
      own.isEmpty
      ? [(roots, generatedRate)] : own.map { (plan.services(of: $0), $0.arrivals.perSecond) }
    var rates = plan.services.map { _ in 0.0 }
    func add(_ rate: Double, to index: Int) {
      rates[index] += rate
      for next in plan.services[index].dependencies { add(rate, to: next) }
    }
    for (entries, rate) in demand {
      for index in entries { add(rate / Double(entries.count), to: index) }
    }
    for (index, (own, keys)) in zip(plan.services, list("services")).enumerated() {
      let replicas = max(1, own.replicas ?? own.backends.reduce(0) { $0 + $1.endpoints })
      var service = Service(
        name: own.name, keys: keys, replicas: replicas,
        utilization: own.podRate.map {
          rates[index] * Double($0.interval.nanoseconds) / 1e9 / Double(replicas)
        },
        isEntry: demand.contains { $0.0.contains(index) }, isStateful: own.hasVolumes,
        replication: own.replication, sites: own.regions.map { plan.sites[$0] },
        maxReplicas: own.maxReplicas)
      if let utilization = request.utilization, !own.hasVolumes, rates[index] > 0 {
        service.keys = keys.without("podRate")
        Self.limit(&service, rate: rates[index], utilization: utilization)
      }
      services.append(service)
    }
    if !hasCapacity { caveats.append("pods have unlimited capacity (--utilization)") }
    if !list("steps").isEmpty || calls.count < list("load").count
      || calls.contains(where: { $0["during"] != nil })
    {
      caveats.append("the file's steps and its other or temporary loads do not matter")
    }
  }
}
