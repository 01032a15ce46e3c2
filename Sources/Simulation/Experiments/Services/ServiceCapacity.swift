import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

/// Admits calls to the pods of one service in one place, which share their load evenly.
struct CallBudget: Sendable {
  /// The smallest burst, so that random arrivals alone do not overload a few slow pods.
  private static let leastBurst: Double = 30

  /// The calls that have been admitted and not yet worked off.
  private var backlog: Double = 0
  private var updated: SimTime = .zero

  /// Returns whether pods that together serve `rate` calls per second can take one more. Their
  /// queues hold the calls of one second.
  mutating func admit(rate: Double, at now: SimTime) -> Bool {
    backlog = max(0, backlog - rate * Double((now - updated).nanoseconds) / 1e9)
    updated = now
    guard backlog + 1 <= max(rate, Self.leastBurst) else { return false }
    backlog += 1
    return true
  }
}

/// The running pods of the services in Kubernetes clusters, and the demand on them.
struct CapacitySample: Equatable, Sendable {
  struct Reach: Equatable, Sendable {
    let region: Int
    let service: Int
    /// The number of running pods in regions that the users in `region` can reach.
    let pods: Int
  }

  var reach: [Reach] = []
  /// For each service, the calls per second that are meant for each of its busiest pods.
  var podRates: [Double]
  /// For each service, the number of replicas that its clusters want.
  var replicas: [Int]
  /// For each service, the number of replicas that its operators want.
  var intended: [Int]
  /// For each service, the running pods that some users can reach, and `EndpointTable.losses`.
  var serving: [Int] = []
  var losses: [Int] = []
  /// For each service, whether pods run that no user can reach.
  var hasUnreachablePods: [Bool] = []
}

/// The running pods of each service, and how many more calls they can take.
struct ServiceCapacity: Sendable {
  private let services: [ServicePlan]
  private let network: CallNetwork
  /// By service and place, the number of running pods and what they have left to work off.
  private var runningPods: [[Int]]
  private var budgets: [[CallBudget]]

  init(_ services: [ServicePlan], _ network: CallNetwork) {
    self.services = services
    self.network = network
    runningPods = services.map { _ in [] }
    budgets = services.map { $0.podRate == nil ? [] : network.places.map { _ in CallBudget() } }
  }

  mutating func countRunningPods(_ table: EndpointTable) {
    for service in services.indices {
      runningPods[service] = network.places.map { _ in 0 }
      for pod in table.podsByService[service] where table.isRunning(pod) {
        runningPods[service][table.place(ofPod: pod)] += 1
      }
    }
  }

  func runningCount(of service: Int, in cluster: Int, _ table: EndpointTable) -> Int {
    zip(runningPods[service], table.siteOfPlace).reduce(0) {
      $0 + (table.sites[$1.1].cluster == cluster ? $1.0 : 0)
    }
  }

  /// Returns whether `server` has the capacity for the call that has just reached it.
  mutating func admit(at server: CallAttempt.Server, _ context: inout ClientContext) -> Bool {
    let service = server.service
    guard let limit = services[service].podRate else { return true }
    let pods =
      server.pod == nil
      ? context.readyEndpoints(of: ServiceID(service), at: server.place)
      : services[service].replication == nil ? runningPods[service][server.place] : 1
    let rate = Double(max(1, pods)) * 1e9 / Double(limit.interval.nanoseconds)
    guard budgets[service][server.place].admit(rate: rate, at: context.now) else { return false }
    if let pod = server.pod, services[service].maxReplicas != nil {
      context.endpoints.servedCalls[service][context.endpoints.cluster(ofPod: pod)] += 1
    }
    return true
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
      for next in services[service].dependencies { spread(received, over: next, isExternal: false) }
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
      reach += services.indices.map { service in
        let pods = zip(running[service], isReached).reduce(0) { $0 + ($1.1 ? $1.0 : 0) }
        return .init(region: plan.region, service: service, pods: pods)
      }
    }
    for service in services.indices { spread(rates[service], over: service, isExternal: true) }
    let replicas = context.endpoints.replicas.map { $0.reduce(0, +) }
    let serving = running.map { zip($0, isUsed).reduce(0) { $0 + ($1.1 ? $1.0 : 0) } }
    return CapacitySample(
      reach: reach,
      podRates: services.indices.map { service in
        zip(demand[service], running[service]).map { $0 / Double(max(1, $1)) }.max() ?? 0
      }, replicas: replicas,
      intended: replicas.enumerated().map {
        context.federation?.intendedPods(of: ServiceID($0)) ?? $1
      }, serving: serving, losses: context.endpoints.losses,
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
