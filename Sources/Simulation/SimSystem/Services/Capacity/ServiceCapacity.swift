import FedsimFederation
import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Counts the running pods of each service, from which the headroom follows.
struct ServiceCapacity: Sendable {
  private let services: [ServicePlan]
  private let network: CallNetwork
  /// By service and place, the number of running pods.
  private var runningPods: [[Int]]

  init(_ services: [ServicePlan], _ network: CallNetwork) {
    self.services = services
    self.network = network
    runningPods = services.map { _ in [] }
  }

  mutating func countRunningPods(_ table: EndpointTable) {
    for service in services.indices {
      runningPods[service] = network.places.map { _ in 0 }
      for pod in table.podsByService[service]
      where table.isRunning(pod) && !services[service].isManaged {
        runningPods[service][table.place(ofPod: pod)] += 1
      }
    }
  }

  func runningCount(of service: Int, in cluster: Int, _ table: EndpointTable) -> Int {
    zip(runningPods[service], table.siteOfPlace).reduce(0) {
      $0 + (table.sites[$1.1].cluster == cluster ? $1.0 : 0)
    }
  }

  /// Returns the capacity and the demand as they will be once all routes have followed the pods.
  func sample(
    _ balancers: LoadBalancers, _ resolvers: IndexedTable<LoadIndex, ServiceResolver>,
    _ context: ClientContext
  ) -> CapacitySample {
    let sites = Array(context.endpoints.sites)
    var running = services.map { _ in sites.map { _ in 0 } }
    for service in services.indices {
      for (place, count) in runningPods[service].enumerated() {
        running[service][context.endpoints.siteOfPlace[place].number] += count
      }
    }
    var demand = services.map { _ in sites.map { _ in 0.0 } }
    /// Divides `rate` calls per second that arise at each site among the pods of `service`.
    func spread(_ rates: [Double], over service: Int, isExternal: Bool) {
      guard services[service].replication == nil else { return }
      let routing = services[service].routing
      var received = sites.map { _ in 0.0 }
      for from in sites.indices where rates[from] > 0 {
        let staysLocal =
          routing == .local ? isExternal : routing != .any && running[service][from] > 0
        let pool = sites.indices.filter {
          staysLocal
            ? $0 == from
            : sites[$0].cluster == sites[from].cluster
              && network.connects(sites[from].place, sites[$0].place, context.engine)
        }
        let pods = Double(max(1, pool.reduce(0) { $0 + running[service][$1] }))
        for site in pool { received[site] += rates[from] * Double(running[service][site]) / pods }
      }
      for site in sites.indices { demand[service][site] += received[site] }
      let passed = received.map { $0 * services[service].shareOfEachDependency }
      for next in services[service].dependencies { spread(passed, over: next, isExternal: false) }
    }
    var (reach, regions): ([CapacitySample.Reach], [Int]) = ([], [])
    var rates = demand
    var isUsed = sites.map { _ in false }
    for load in context.loads.indices where !balancers.global[load].isEmpty {
      let (plan, called) = (context.loads[load].plan, resolvers[load].services)
      let isReached = sites.map { !context.engine.isCut(network.paths(of: load, to: $0.place)) }
      isUsed = zip(isUsed, isReached).map { $0 || $1 }
      for service in called {
        let targets = balancers.global[load][service]?.currentSites.map(\.number) ?? []
        for site in targets where isReached[site] && !sites[site].runningNodes.isEmpty {
          rates[service][site] += plan.nominalRate / Double(called.count * targets.count)
        }
      }
      guard !regions.contains(plan.region) else { continue }
      regions.append(plan.region)
      reach += services.indices.filter { !services[$0].isManaged }.map { service in
        let pods = zip(running[service], isReached).reduce(0) { $0 + ($1.1 ? $1.0 : 0) }
        return .init(region: plan.region, service: service, pods: pods)
      }
    }
    for service in services.indices { spread(rates[service], over: service, isExternal: true) }
    let replicas = context.endpoints.replicas.map { $0.reduce(0, +) }
    let serving = running.map { zip($0, isUsed).reduce(0) { $0 + ($1.1 ? $1.0 : 0) } }
    let podRates: [Double] = services.indices.map { service in
      zip(demand[service], running[service]).map { $0 / Double(max(1, $1)) }.max() ?? 0
    }
    let intended: [Int] = replicas.enumerated().map {
      context.federation?.intendedPods(of: ServiceID($0)) ?? $1
    }
    return CapacitySample(
      reach: reach, podRates: podRates, replicas: replicas, intended: intended, serving: serving,
      losses: context.endpoints.losses,
      hasUnreachablePods: zip(running, serving).map { $0.reduce(0, +) > $1 })
  }
}

extension LoadPlan {
  /// The calls per second of an open loop. Each client of a closed loop counts as one.
  fileprivate var nominalRate: Double {
    switch arrivals {
    case .poisson(let gap), .fixed(let gap): 1e9 / Double(gap.nanoseconds)
    case .closed(let clients, _): Double(clients)
    }
  }
}
