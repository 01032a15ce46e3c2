import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// The global load balancers and those of the sites, with their health checks. They know only what
/// their probes have found, which lags behind `ServiceStates`.
struct LoadBalancers: Sendable {
  /// One prober of a load balancer.
  private struct HealthCheck: Sendable {
    enum Target: Sendable {
      /// A site, as the global balancer sees it from the region of a load.
      case site(SiteIndex, from: LoadIndex)
      /// A node, as the load balancer of its site sees it.
      case node(NodeIndex)
    }

    let service: Int
    let target: Target
    var detector: HealthDetector
    /// The number of consecutive probes that have passed.
    var passes: Int = 0
  }

  private let services: [ServicePlan]
  /// The global balancers by load and service. A load without calls has none.
  private(set) var global: IndexedTable<LoadIndex, [GlobalBalancer?]> = IndexedTable()
  private var checks: [HealthCheck] = []
  /// By service and site, the nodes that pass the check of the site's load balancer. Each is listed
  /// once, under its own site. A service that no user enters from outside has no sites here.
  private var healthyNodes: [IndexedTable<SiteIndex, [NodeIndex]>]

  /// Creates the balancers of the services that `resolvers` call, and schedules their probes.
  init(
    _ resolvers: IndexedTable<LoadIndex, ServiceResolver>, _ states: ServiceStates,
    _ context: inout ClientContext
  ) {
    let services = states.services
    self.services = services
    healthyNodes = services.map { _ in IndexedTable() }
    let plan = context.engine.plan
    let isEntered = plan.loads.contains { !$0.isInCluster && plan.isEndUsers($0) }
    for load in context.loads.indices {
      global.append([])
      guard context.loads[load].plan.mix.contains(where: { $0.operation == .call }) else {
        continue
      }
      for service in resolvers[load].services.map({ services[$0].alias ?? $0 })
      where !context.looksUpEndpoints || services[service].globalBalancer != nil {
        if global[load].isEmpty { global[load] = services.map { _ in nil } }
        guard global[load][service] == nil else { continue }
        addGlobalBalancer(of: service, for: load, states, &context)
        guard isEntered, healthyNodes[service].count == 0, !services[service].isManaged else {
          continue
        }
        addNodeChecks(service, states, &context)
      }
    }
  }

  private mutating func addGlobalBalancer(
    of service: Int, for load: LoadIndex, _ states: ServiceStates, _ context: inout ClientContext
  ) {
    let (plan, station) = (context.engine.plan, context.loads[load].station)
    let sites = sites(of: service, context).map { site in
      let region = states.network.places[context.place(of: site)].region
      let distance = plan.delay(from: station, to: Station(region: region, zone: 0, key: 0))
      return (site: site, distance: region == station.region ? 0 : distance)
    }
    let settings = services[service].globalBalancer
    let (table, isLookedUp) = (context.endpoints, context.looksUpEndpoints)
    global[load][service] = GlobalBalancer(sites: sites, timeToLive: settings?.timeToLive ?? .zero)
    { site in
      guard !isLookedUp else { return true }
      // With local traffic, a site has failed its probes long ago unless a pod runs there.
      return services[service].routing == .local
        ? table.podsByService[service].contains { table.nodes[table.pods[$0].node].site == site }
        : table.replicas[service][table.sites[site].cluster] > 0
    }
    guard let settings else { return }
    for (site, _) in sites {
      addCheck(
        settings.check, pauses: settings.pausesBetweenProbes, of: service, .site(site, from: load),
        key: randomStreamKey(plan.regions[station.region].name, "\(site.number)"), states, &context)
    }
  }

  /// Returns the sites at which users can call `service`.
  private func sites(of service: Int, _ context: ClientContext) -> [SiteIndex] {
    let (own, plan, table) = (services[service], context.engine.plan, context.endpoints)
    guard let federation = plan.federation, context.looksUpEndpoints else {
      // A hub can move pods to any member, where a global balancer finds them.
      let hub = own.replicas != nil && own.globalBalancer != nil ? plan.federation?.authority : nil
      return table.sites.indices.filter {
        guard let group = table.group(of: table.sites[$0]) else { return false }
        return (table.replicas[service][table.sites[$0].cluster] > 0 || hub != nil && group != hub)
          && own.mayRun(in: table.sites[$0].region, of: group.number)
      }
    }
    let numbers =
      own.replicas == nil
      ? own.backends.map(\.group) + own.outside.map { plan.groups.count + $0 }
      : plan.groups.indices.filter { $0 != federation.center }
    return numbers.map { SiteIndex($0) }
  }

  private mutating func addNodeChecks(
    _ service: Int, _ states: ServiceStates, _ context: inout ClientContext
  ) {
    healthyNodes[service] = IndexedTable(
      context.endpoints.sites.map { site in
        site.nodes.filter { probe($0, for: service, context) == true }
      })
    for node in context.endpoints.nodes.indices {
      addCheck(
        services[service].nodeCheck, of: service, .node(node), key: UInt64(node.number), states,
        &context)
    }
  }

  /// Starts a prober at a phase that depends on the seed, the service and `key`.
  private mutating func addCheck(
    _ plan: HealthCheckPlan, pauses: Bool = false, of service: Int, _ target: HealthCheck.Target,
    key: UInt64, _ states: ServiceStates, _ context: inout ClientContext
  ) {
    let rule = ProbeRule(
      period: plan.interval, pace: pauses ? .pauses : .starts, timeout: plan.timeout,
      failures: plan.threshold)
    var phase = Draws(seed: context.engine.seed, .tickPhase, key, ~UInt64(service))
    var (detector, effects): (HealthDetector, [HealthEffect]) = (.probing(.init(rule)), [])
    detector.start(at: context.now, phase: phase.duration(below: plan.interval), into: &effects)
    checks.append(HealthCheck(service: service, target: target, detector: detector))
    carryOut(effects, of: checks.count - 1, states, &context)
  }

  // MARK: Routing

  /// Returns the site to which `client` of `load` sends a new connection; nil if there is none.
  mutating func site(of service: Int, for client: DNSClient, of load: LoadIndex, at now: SimTime)
    -> SiteIndex?
  {
    global[load][service]?.site(for: client, at: now)
  }

  /// Returns the share of the new connections of `load` that goes to each site of `service`.
  func siteShares(of service: Int, for load: LoadIndex, _ context: ClientContext)
    -> [(site: SiteIndex, share: Double)]
  {
    let ignoring = Double(context.loads[load].plan.ignoresTimeToLive) / 1e6
    return global[load][service]?.shares(ignoringTimeToLive: ignoring, at: context.now) ?? []
  }

  /// Returns the nodes among which the load balancer of `site` chooses. It uses all nodes if none
  /// is healthy. A caller that `isInside` the cluster is on a node that runs.
  func entryNodes(of service: Int, at site: SiteIndex, isInside: Bool, _ context: ClientContext)
    -> [NodeIndex]
  {
    let healthy =
      isInside || healthyNodes[service].count == 0
      ? context.endpoints.sites[site].runningNodes : healthyNodes[service][site]
    return healthy.isEmpty ? context.endpoints.sites[site].nodes : healthy
  }

  /// Returns what a packet would meet on a connection that `load` keeps to `service`.
  func state(
    of route: ConnectionPools.Route, from load: LoadIndex, to service: Int, _ states: ServiceStates,
    _ context: ClientContext
  ) -> ConnectionPools.RouteState {
    let entry = context.endpoints.nodes[route.entry]
    // A machine that has power again resets the connections that it does not know, even before it
    // has started its pods.
    let isSiteDown = !entry.hasPower && context.endpoints.sites[route.site].runningNodes.isEmpty
    if isSiteDown || context.engine.isCut(states.network.paths(of: load, to: entry.place)) {
      return .silent
    }
    guard entry.runsPods else {
      // A caller in the cluster is replaced with its node. A load balancer resets the connections
      // to a node that has failed its checks.
      let isInUse =
        !context.loads[load].plan.isInCluster && !services[service].isManaged
        && healthyNodes[service][route.site].contains(route.entry)
      return isInUse && !entry.hasPower ? .silent : .reset
    }
    guard context.endpoints.nodes[context.endpoints.pods[route.pod].node].hasPower,
      states.network.connects(
        entry.place, context.endpoints.place(ofPod: route.pod), context.engine)
    else { return .silent }
    let leads =
      states.databases[service].map {
        $0.primary(for: route.entry) == route.pod || $0.takesWrites(route.pod)
      } ?? true
    return context.endpoints.answers(route.pod, at: context.now) && leads ? .open : .reset
  }

  /// Returns why `call` went to a site that has failed while another one works; nil if it did not.
  func misdirection(of call: CallAttempt, _ states: ServiceStates, _ context: ClientContext)
    -> CallFailure?
  {
    func works(_ site: SiteIndex) -> Bool {
      states.state(of: site, for: call.service, from: call.load, context) == .serving
    }
    guard !global[call.load].isEmpty, !context.loads[call.load].plan.isInCluster,
      let balancer = global[call.load][call.service],
      !works(call.site), balancer.sites.contains(where: { works($0.site) })
    else { return nil }
    guard services[call.service].globalBalancer != nil else { return .noBalancer }
    return balancer.currentSites.contains(call.site) ? .undetected : .staleDNS
  }

  // MARK: Health checks

  /// Records which site in use has stopped working, in order to measure the time of its detection.
  mutating func recordFailingSites(_ states: ServiceStates, _ context: ClientContext) {
    for load in global.indices {
      for service in global[load].indices where services[service].globalBalancer != nil {
        guard let balancer = global[load][service] else { continue }
        let failed = balancer.currentSites.first {
          states.state(of: $0, for: service, from: load, context) != .serving
        }
        guard failed != balancer.failing?.site else { continue }
        global[load][service]?.failing = failed.map { ($0, context.now) }
      }
    }
  }

  mutating func runCheck(
    _ index: Int, _ input: HealthInput, _ states: ServiceStates, _ context: inout ClientContext
  ) {
    // A probing detector takes a random stream, but does not use it.
    var unused = Draws(seed: 0, .operations, 0)
    var effects: [HealthEffect] = []
    checks[index].detector.step(input, at: context.now, draws: &unused, into: &effects)
    carryOut(effects, of: index, states, &context)
  }

  private mutating func carryOut(
    _ effects: [HealthEffect], of index: Int, _ states: ServiceStates,
    _ context: inout ClientContext
  ) {
    let service = checks[index].service
    for effect in effects {
      switch (effect, checks[index].target) {
      case (.wake(let time), _):
        context.schedule(
          ServiceClients.Event.check(index), for: LoadIndex(0), at: max(time, context.now))
      case (.probe(let number), let target):
        let passes =
          switch target {
          case .site(let site, let load): probe(site, for: service, from: load, states, context)
          case .node(let node): probe(node, for: service, context)
          }
        checks[index].passes = passes == true ? checks[index].passes + 1 : 0
        if case .site(let site, let load) = target,
          checks[index].passes == services[service].globalBalancer?.recoveryThreshold
        {
          setHealthy(true, site, of: service, for: load, states, &context)
        }
        guard let passes else { continue }
        runCheck(index, passes ? .probeAnswered(number) : .probeFailed(number), states, &context)
      case (.verdict(let verdict), .node(let node)):
        let site = context.endpoints.nodes[node].site
        if context.engine.tracesSystem, verdict == .bad, healthyNodes[service][site].contains(node)
        {
          context.engine.trace(
            .nodeFailedCheck(node.number, region: context.endpoints.sites[site].region))
        }
        healthyNodes[service][site].removeAll { $0 == node }
        if verdict == .good { healthyNodes[service][site].append(node) }
      // A site recovers by its number of passed probes.
      case (.verdict(.good), .site), (.verdict(.unknown), .site): break
      case (.verdict(.bad), .site(let site, let load)):
        if case (site, let since)? = global[load][service]?.failing {
          let labels = Labels(
            context.engine.plan.labels(region: context.loads[load].plan.region).pairs
              + [.init(.service, services[service].name)])
          context.engine.emit(.sample(.callDetection, labels, (context.now - since).nanoseconds))
        }
        setHealthy(false, site, of: service, for: load, states, &context)
      }
    }
  }

  private mutating func setHealthy(
    _ isHealthy: Bool, _ site: SiteIndex, of service: Int, for load: LoadIndex,
    _ states: ServiceStates, _ context: inout ClientContext
  ) {
    let isNews = global[load][service]?.setHealthy(isHealthy, site, at: context.now)
    context.endpoints.hasChanged = true
    guard context.engine.tracesSystem, isNews == true else { return }
    let regions = ([site] + (global[load][service]?.currentSites ?? [])).map {
      states.network.places[context.place(of: $0)].region
    }
    context.engine.trace(
      .siteChecked(
        region: regions[0], isHealthy: isHealthy, load: load.number,
        targets: Array(regions.dropFirst())))
  }

  /// Returns whether a probe of `node` passes; nil if it gets no answer.
  private func probe(_ node: NodeIndex, for service: Int, _ context: ClientContext) -> Bool? {
    guard context.endpoints.nodes[node].hasPower else { return nil }
    return context.endpoints.nodes[node].runsPods
      && (services[service].routing != .local
        || !context.endpoints.localRoutes(to: service, on: node).isEmpty)
  }

  /// Returns whether the global balancer's probe of `site` passes; nil if it gets no answer.
  private func probe(
    _ site: SiteIndex, for service: Int, from load: LoadIndex, _ states: ServiceStates,
    _ context: ClientContext
  ) -> Bool? {
    switch states.state(of: site, for: service, from: load, context) {
    case .silent: nil
    case .noEndpoints, .failing: false
    case .deadEndpoints: services[service].globalBalancer?.trustsEndpoints == true ? true : nil
    case .serving: true
    }
  }
}
