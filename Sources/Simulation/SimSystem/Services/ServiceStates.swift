import FedsimFederation
import FedsimPlans
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// What the entry of a site can do for a service.
enum SiteState: Sendable {
  /// Nothing runs there.
  case silent
  case noEndpoints
  /// Its Service lists pods, but none of them would answer.
  case deadEndpoints
  /// Its pods answer, but with errors that the probes see.
  case failing
  case serving
}

/// What really works, as it follows from the pods and the network: the leader of each replicated
/// service, and the state of each site.
struct ServiceStates: Sendable {
  let services: [ServicePlan]
  let network: CallNetwork
  /// Whether a federation exports each service of the Kubernetes clusters.
  let isExported: [Bool]
  /// The database of each service; nil for one without replication.
  var databases: [Database?]
  /// By service, the state of each site; empty unless a load calls it in Kubernetes clusters.
  private var siteStates: [IndexedTable<SiteIndex, SiteState>]

  init(_ network: CallNetwork, _ context: ClientContext) {
    let plan = context.engine.plan
    let services = plan.services
    self.services = services
    self.network = network
    isExported = services.indices.map { plan.federation?.services[$0].isExported ?? false }
    databases = services.indices.map { Database($0, services[$0], seed: context.engine.seed) }
    siteStates = services.map { _ in IndexedTable() }
    for load in plan.loads where plan.isEndUsers(load) {
      for service in plan.services(of: load) {
        siteStates[service] = IndexedTable(
          repeating: .serving, count: context.endpoints.sites.count)
      }
    }
  }

  /// Returns whether a timer of a database has expired, so that `update` is due.
  func hasExpiredTimer(at now: SimTime) -> Bool {
    databases.contains { $0?.nextUpdate ?? .distantFuture <= now }
  }

  mutating func updateDatabases(runsTimers: Bool, _ context: inout ClientContext) {
    context.endpoints.updateManagedInstances(lostRegions: context.engine.lostRegions)
    for service in services.indices {
      databases[service]?.update(context.endpoints, network, runsTimers: runsTimers, context.engine)
      context.endpoints.leaders[service] = databases[service]?.primary
    }
  }

  /// Works out the leaders and the state of each site in Kubernetes clusters.
  mutating func update(_ context: inout ClientContext) {
    updateDatabases(runsTimers: true, &context)
    for service in services.indices {
      for site in siteStates[service].indices {
        siteStates[service][site] = findState(of: site, for: service, &context)
      }
    }
  }

  /// Returns the state of `site` as the clients of `load` find it.
  func state(of site: SiteIndex, for service: Int, from load: LoadIndex, _ context: ClientContext)
    -> SiteState
  {
    if context.engine.isCut(network.paths(of: load, to: context.place(of: site))) { return .silent }
    guard context.looksUpEndpoints else { return siteStates[service][site] }
    let ready = context.readyEndpoints(of: ServiceID(service), at: site.number)
    return ready > 0 ? .serving : .noEndpoints
  }

  /// Returns the best that any running node of `site` can do for a call to `service`.
  private func findState(of site: SiteIndex, for service: Int, _ context: inout ClientContext)
    -> SiteState
  {
    var state = SiteState.silent
    for node in context.endpoints.sites[site].runningNodes {
      let pods =
        services[service].routing == .local && databases[service] == nil
        ? context.endpoints.localRoutes(to: service, on: node)
        : candidates(of: service, from: node, &context)
      let from = context.endpoints.nodes[node].place
      for pod in pods where answers(pod, from: from, context) {
        guard services[service].globalBalancer?.seesErrors == true,
          !succeeds(at: pod, of: service, &context)
        else { return .serving }
        state = .failing
      }
      if state == .silent || state == .noEndpoints {
        state = pods.isEmpty ? .noEndpoints : .deadEndpoints
      }
    }
    return state
  }

  /// Returns the pods among which `node` chooses for a new connection to `service`.
  func candidates(of service: Int, from node: NodeIndex, _ context: inout ClientContext)
    -> [PodIndex]
  {
    databases[service].map { [$0.primary(for: node)].compactMap(\.self) }
      ?? context.endpoints.routes(to: service, from: node)
  }

  /// Returns whether `pod` answers a call from `place`.
  func answers(_ pod: PodIndex, from place: Int, _ context: ClientContext) -> Bool {
    context.endpoints.answers(pod, at: context.now)
      && network.connects(place, context.endpoints.place(ofPod: pod), context.engine)
  }

  /// Returns whether a call that has reached `pod` can succeed, with all of its dependencies.
  private func succeeds(at pod: PodIndex, of service: Int, _ context: inout ClientContext) -> Bool {
    guard !context.endpoints.pods[pod].isFaulty,
      databases[service].map({ $0.commitTime(ofWriteAt: context.now, by: pod) != nil }) ?? true
    else { return false }
    let (node, place) = (context.endpoints.pods[pod].node, context.endpoints.place(ofPod: pod))
    func works(_ next: Int) -> Bool {
      let pods = candidates(of: next, from: node, &context)
      // One pod that answers stands for all, so that the search stays linear.
      let reached = pods.first { answers($0, from: place, context) }
      return reached.map { succeeds(at: $0, of: next, &context) }
        ?? (isExported[next] && databases[next] == nil)
    }
    let all = services[service].dependencies
    return services[service].isProxy ? all.contains(where: works) : all.allSatisfy(works)
  }
}

extension ClientContext {
  /// Returns the place that stands for `site` in the network.
  func place(of site: SiteIndex) -> Int {
    looksUpEndpoints ? site.number : endpoints.sites[site].place
  }
}
