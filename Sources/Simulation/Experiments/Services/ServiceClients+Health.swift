import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// One prober of a load balancer.
struct HealthCheck: Sendable {
  enum Target: Sendable {
    /// A site, as the global balancer sees it from the region of a load.
    case site(Int, from: LoadIndex)
    /// A node, as the load balancer of its site sees it.
    case node(Int)
  }

  let service: Int
  let target: Target
  var detector: HealthDetector
  /// The number of consecutive probes that have passed.
  var passes: Int = 0
}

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

// The health checks of load balancers, and the state of the sites that they probe.
extension ServiceClients {
  /// The interval at which changes of the pods and the network take effect on probes and leaders.
  private static let refreshInterval: SimDuration = .milliseconds(100)

  /// Creates the global balancers and the checks of nodes, for the services that loads call.
  mutating func startBalancers(_ context: inout ClientContext) {
    let (table, plan, isLookedUp) = (
      context.endpoints, context.engine.plan, context.looksUpEndpoints
    )
    (healthyNodes, siteStates) = (services.map { _ in [] }, services.map { _ in [] })
    runningPods = services.map { _ in [] }
    for load in context.loads.indices {
      balancers.append([])
      guard context.loads[load].plan.mix.contains(where: { $0.operation == .call }) else {
        continue
      }
      for service in resolvers[load].services.map({ resolveAlias(ServiceID($0)).number })
      where !context.looksUpEndpoints || services[service].globalBalancer != nil {
        if balancers[load].isEmpty { balancers[load] = services.map { _ in nil } }
        guard balancers[load][service] == nil else { continue }
        let (station, global) = (context.loads[load].station, services[service].globalBalancer)
        let sites = sites(of: service, context).map { site in
          let region = network.places[place(ofSite: site, context)].region
          let isLocal = region == station.region
          let distance = plan.delay(from: station, to: Station(region: region, zone: 0, key: 0))
          return (site: site, distance: isLocal ? 0 : distance)
        }
        balancers[load][service] = GlobalBalancer(
          sites: sites, timeToLive: global?.timeToLive ?? .zero
        ) { site in
          isLookedUp || table.replicas[service][table.sites[site].cluster] > 0
        }
        for (site, _) in sites {
          guard let global else { break }
          addCheck(
            global.check, pauses: global.pausesBetweenProbes, of: service, .site(site, from: load),
            key: randomStreamKey(plan.regions[station.region].name, "\(site)"), &context)
        }
        if !context.looksUpEndpoints, siteStates[service].isEmpty {
          addNodeChecks(service, &context)
        }
      }
    }
    guard let load = balancers.indices.first(where: { !balancers[$0].isEmpty }) else { return }
    updateSites(&context)
    var phase = Draws(seed: context.engine.seed, .tickPhase, randomStreamKey("services"))
    context.schedule(
      Event.refresh, for: load, at: context.now + phase.duration(below: Self.refreshInterval))
  }

  /// Returns the sites at which users can call `service`.
  private func sites(of service: Int, _ context: ClientContext) -> [Int] {
    let (own, plan, table) = (services[service], context.engine.plan, context.endpoints)
    guard let federation = plan.federation, context.looksUpEndpoints else {
      // A hub can move pods to any member, where a global balancer finds them.
      let hub = own.replicas != nil && own.globalBalancer != nil ? plan.federation?.authority : nil
      return table.sites.indices.filter {
        let cluster = table.sites[$0].cluster
        return (table.replicas[service][cluster] > 0 || hub != nil && table.groups[cluster] != hub)
          && (own.regions.isEmpty || own.regions.contains(table.sites[$0].region))
      }
    }
    guard own.replicas != nil else {
      return own.backends.map(\.group) + own.outside.map { plan.groups.count + $0 }
    }
    return plan.groups.indices.filter { $0 != federation.hub ?? 0 }
  }

  private func place(ofSite site: Int, _ context: ClientContext) -> Int {
    context.looksUpEndpoints ? site : context.endpoints.sites[site].place
  }

  private mutating func addNodeChecks(_ service: Int, _ context: inout ClientContext) {
    siteStates[service] = context.endpoints.sites.map { _ in .serving }
    let isEntered = context.loads.indices.contains {
      !context.loads[$0].plan.isInCluster && context.engine.plan.isEndUsers(context.loads[$0].plan)
    }
    guard isEntered else { return }
    healthyNodes[service] = context.endpoints.sites.map { site in
      site.nodes.filter { probe(node: $0, for: service, context) == true }
    }
    for node in context.endpoints.nodes.indices {
      addCheck(services[service].nodeCheck, of: service, .node(node), key: UInt64(node), &context)
    }
  }

  /// Starts a prober at a phase that depends on the seed, the service and `key`.
  private mutating func addCheck(
    _ plan: HealthCheckPlan, pauses: Bool = false, of service: Int, _ target: HealthCheck.Target,
    key: UInt64, _ context: inout ClientContext
  ) {
    let rule = ProbeRule(
      period: plan.interval, pace: pauses ? .pauses : .starts, timeout: plan.timeout,
      failures: plan.threshold)
    var phase = Draws(seed: context.engine.seed, .tickPhase, key, ~UInt64(service))
    var (detector, effects): (HealthDetector, [HealthEffect]) = (.probing(.init(rule)), [])
    detector.start(at: context.now, phase: phase.duration(below: plan.interval), into: &effects)
    checks.append(HealthCheck(service: service, target: target, detector: detector))
    carryOut(effects, of: checks.count - 1, &context)
  }

  mutating func runCheck(_ index: Int, _ input: HealthInput, _ context: inout ClientContext) {
    var (effects, jitter): ([HealthEffect], Draws) = ([], draws)
    checks[index].detector.step(input, at: context.now, draws: &jitter, into: &effects)
    carryOut(effects, of: index, &context)
  }

  private mutating func carryOut(
    _ effects: [HealthEffect], of index: Int, _ context: inout ClientContext
  ) {
    let service = checks[index].service
    for effect in effects {
      switch (effect, checks[index].target) {
      case (.wake(let time), _):
        context.schedule(Event.check(index), for: LoadIndex(0), at: max(time, context.now))
      case (.probe(let number), let target):
        let passes =
          switch target {
          case .site(let site, let load): probe(site: site, for: service, from: load, context)
          case .node(let node): probe(node: node, for: service, context)
          }
        checks[index].passes = passes == true ? checks[index].passes + 1 : 0
        if case .site(let site, let load) = target,
          checks[index].passes == services[service].globalBalancer?.recoveryThreshold
        {
          balancers[load][service]?.setHealthy(true, site, at: context.now)
          context.endpoints.hasChanged = true
        }
        guard let passes else { continue }
        runCheck(index, passes ? .probeAnswered(number) : .probeFailed(number), &context)
      case (.verdict(let verdict), .node(let node)):
        let site = context.endpoints.nodes[node].site
        healthyNodes[service][site].removeAll { $0 == node }
        if verdict == .good { healthyNodes[service][site].append(node) }
      // A site recovers by its number of passed probes.
      case (.verdict(.good), .site), (.verdict(.unknown), .site): break
      case (.verdict(.bad), .site(let site, let load)):
        if case (site, let since)? = balancers[load][service]?.failing {
          let labels = Labels(
            context.engine.plan.labels(region: context.loads[load].plan.region).pairs
              + [.init(.service, services[service].name)])
          context.engine.emit(.sample(.callDetection, labels, (context.now - since).nanoseconds))
        }
        balancers[load][service]?.setHealthy(false, site, at: context.now)
        context.endpoints.hasChanged = true
      }
    }
  }

  /// Returns whether a probe of `node` passes; nil if it gets no answer.
  private func probe(node: Int, for service: Int, _ context: ClientContext) -> Bool? {
    guard context.endpoints.nodes[node].hasPower else { return nil }
    return context.endpoints.nodes[node].runsPods
      && (services[service].routing != .local
        || !context.endpoints.localRoutes(to: service, on: node).isEmpty)
  }

  /// Returns whether the global balancer's probe of `site` passes; nil if it gets no answer.
  private func probe(
    site: Int, for service: Int, from load: LoadIndex, _ context: ClientContext
  )
    -> Bool?
  {
    switch state(of: site, for: service, from: load, context) {
    case .silent: nil
    case .noEndpoints, .failing: false
    case .deadEndpoints: services[service].globalBalancer?.trustsEndpoints == true ? true : nil
    case .serving: true
    }
  }

  private func state(
    of site: Int, for service: Int, from load: LoadIndex, _ context: ClientContext
  )
    -> SiteState
  {
    if context.engine.isCut(network.paths(of: load, to: place(ofSite: site, context))) {
      return .silent
    }
    guard context.looksUpEndpoints else { return siteStates[service][site] }
    return context.readyEndpoints(of: ServiceID(service), at: site) > 0 ? .serving : .noEndpoints
  }

  /// Returns why `call` went to a site that has failed while another one works; nil if it did not.
  func misdirection(of call: CallAttempt, _ context: ClientContext) -> CallFailure? {
    func works(_ site: Int) -> Bool {
      state(of: site, for: call.service, from: call.load, context) == .serving
    }
    guard !balancers[call.load].isEmpty, !context.loads[call.load].plan.isInCluster,
      let balancer = balancers[call.load][call.service],
      !works(call.site), balancer.sites.contains(where: { works($0.site) })
    else { return nil }
    guard services[call.service].globalBalancer != nil else { return .noBalancer }
    return balancer.currentSites.contains(call.site) ? .undetected : .staleDNS
  }

  // MARK: Following the pods and the network

  mutating func refresh(_ context: inout ClientContext) {
    let now = context.now
    context.schedule(Event.refresh, for: LoadIndex(0), at: now + Self.refreshInterval)
    Self.updateLightClusters(&context)
    if context.endpoints.hasChanged
      || replicaGroups.contains(where: { $0?.nextUpdate ?? .distantFuture <= now })
    {
      updateSites(&context)
    }
    for load in balancers.indices {
      for service in balancers[load].indices where services[service].globalBalancer != nil {
        guard let balancer = balancers[load][service] else { continue }
        let failed = balancer.currentSites.first {
          state(of: $0, for: service, from: load, context) != .serving
        }
        guard failed != balancer.failing?.site else { continue }
        balancers[load][service]?.failing = failed.map { ($0, now) }
      }
    }
  }

  /// Works out the leaders, the running pods and the state of each site in Kubernetes clusters.
  private mutating func updateSites(_ context: inout ClientContext) {
    context.endpoints.hasChanged = false
    guard !context.looksUpEndpoints else { return }
    for service in services.indices {
      replicaGroups[service]?.update(context.endpoints, network, context.engine)
      context.endpoints.leaders[service] = replicaGroups[service]?.leader
    }
    for service in services.indices {
      runningPods[service] = network.places.map { _ in 0 }
      for pod in context.endpoints.podsByService[service] where context.endpoints.isRunning(pod) {
        runningPods[service][context.endpoints.place(ofPod: pod)] += 1
      }
      for site in siteStates[service].indices {
        siteStates[service][site] = findState(of: site, for: service, &context)
      }
    }
    context.emit(.capacityChanged(sampleCapacity(context)))
  }

  /// Returns the best that any running node of `site` can do for a call to `service`.
  private func findState(of site: Int, for service: Int, _ context: inout ClientContext)
    -> SiteState
  {
    var state = SiteState.silent
    for node in context.endpoints.sites[site].runningNodes {
      let pods =
        replicaGroups[service].map { group in group.leader.map { [$0] } ?? [] }
        ?? (services[service].routing == .local
          ? context.endpoints.localRoutes(to: service, on: node)
          : context.endpoints.routes(to: service, from: node))
      let from = context.endpoints.nodes[node].place
      for pod in pods
      where context.endpoints.answers(pod, at: context.now)
        && network.connects(from, context.endpoints.place(ofPod: pod), context.engine)
      {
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

  /// Returns whether a call that has reached `pod` can succeed, with all of its dependencies.
  private func succeeds(at pod: Int, of service: Int, _ context: inout ClientContext) -> Bool {
    guard !context.endpoints.pods[pod].isFaulty, replicaGroups[service]?.isServing != false else {
      return false
    }
    let (node, place) = (context.endpoints.pods[pod].node, context.endpoints.place(ofPod: pod))
    return services[service].dependencies.allSatisfy { next in
      let pods =
        replicaGroups[next].map { [$0.leader].compactMap(\.self) }
        ?? context.endpoints.routes(to: next, from: node)
      // One pod that answers stands for all, so that the search stays linear.
      let reached = pods.first {
        context.endpoints.answers($0, at: context.now)
          && network.connects(place, context.endpoints.place(ofPod: $0), context.engine)
      }
      return reached.map { succeeds(at: $0, of: next, &context) } ?? isExported[next]
    }
  }
}
