import FedsimFederation
import FedsimJSON
import FedsimPlans

// The keys of service discovery that no caller of a scenario depends on.
extension PlanBuilder {
  /// One way in which a load, an ingress or a pod finds a service.
  private struct Lookup {
    let service: ServicePlan
    /// Whether the caller keeps the addresses for their TTL.
    var isCached: Bool = false
    /// Whether the caller asks for the endpoints of one cluster.
    var namesCluster: Bool = false
    var isCall: Bool = true
  }

  /// Warns of each key of discovery that cannot change a call or a lookup.
  mutating func checkDiscovery() {
    guard let federation, let view = root.view("federation"), findings.errorCount == 0 else {
      return
    }
    var whole = plan
    (whole.loads, whole.federation) = (loads, federation)
    let all = whole.kubernetesServices.isEmpty ? lightLookups(whole) : kubernetesLookups(whole)
    let open = all.filter { !$0.namesCluster }
    let discovered = open.filter(\.service.outside.isEmpty)
    let isProxied = federation.endpointChoice == .ambassador && open.contains(where: \.isCall)
    let (reason, help) = whyNothingIsDiscovered(whole, all)
    if discovered.isEmpty, !isProxied, !federation.system.forwardsLookups || all.isEmpty {
      warnIfSet("endpointChoice", in: view, reason, help: help)
    }
    // "keep" also confirms that a failover leaves endpoints behind.
    if discovered.isEmpty, serviceRequests.isEmpty, federation.staleEndpoints != .keep {
      warnIfSet("staleEndpoints", in: view, reason, help: help)
    }
    let owner = root.node("services") == nil ? view : root
    let setsBalancerTTL = zip(services, owner.views("services")).contains {
      $0.globalBalancer?.isProxy == false && $1.view("globalBalancer")?.has("ttl") != true
    }
    if !all.contains(where: \.isCached), !setsBalancerTTL {
      warnIfSet(
        "nameTTL", in: view, "because no caller caches the addresses of endpoints",
        help: "callers in a cluster use a virtual IP"
          + (whole.kubernetesServices.isEmpty ? ", unless the service is \"headless\"" : ""))
    }
    guard !whole.kubernetesServices.isEmpty else {
      let usesDNS =
        all.contains(where: \.isCached) || services.contains { $0.globalBalancer?.isProxy == false }
      for load in root.views("load") where !usesDNS && !all.isEmpty {
        warnIfSet("ignoreTTL", in: load, "because no caller caches the addresses of endpoints")
      }
      return
    }
    if federation.system.forwardsLookups, all.contains(where: \.isCall) {
      warnIfSet(
        "preset", in: view, "on calls in Kubernetes clusters, which stay in their cluster",
        help: "it forwards lookups, which only the clients of \"groups\" make")
    }
    endConnectionsAtProxies(whole)
  }

  private func lightLookups(_ whole: Plan) -> [Lookup] {
    var lookups: [Lookup] = []
    for load in loads where load.mix.contains(where: \.operation.namesService) {
      let isCall = load.mix.contains { $0.operation == .call }
      for index in whole.services(of: load) {
        let service = services[services[index].alias ?? index]
        if isCall, let next = service.route(of: load.request ?? LoadPlan.defaultRequest) {
          lookups.append(Lookup(service: services[services[next].alias ?? next]))
        }
        guard service.globalBalancer == nil || !isCall else { continue }
        lookups.append(lookup(of: service, by: load))
      }
    }
    return lookups
  }

  private func lookup(of service: ServicePlan, by load: LoadPlan) -> Lookup {
    let isInside =
      load.target == .nearest
      && groups.contains { $0.plan.members.allSatisfy { $0.region == load.region } }
    return Lookup(
      service: service,
      isCached: !isInside || service.isHeadless || !service.routes.isEmpty
        || federation?.system.forwardsLookups == true,
      namesCluster: load.endpointsIn != nil, isCall: load.mix.contains { $0.operation == .call })
  }

  private func kubernetesLookups(_ whole: Plan) -> [Lookup] {
    let inside =
      loads.filter(\.isInCluster).flatMap(whole.services(of:))
      + whole.calledServices.sorted().flatMap { services[$0].dependencies }
    let resolved = loads.filter { $0.mix.contains { $0.operation == .resolve } }.flatMap { load in
      whole.services(of: load).map { lookup(of: services[$0], by: load) }
    }
    return inside.map { Lookup(service: services[$0]) }.filter { $0.service.replication == nil }
      + resolved
  }

  private func whyNothingIsDiscovered(_ whole: Plan, _ lookups: [Lookup])
    -> (reason: String, help: String)
  {
    if !loads.contains(where: { $0.mix.contains(where: \.operation.namesService) }) {
      return ("on calls, because no load uses \"call\" or \"resolve\"", "")
    }
    if lookups.contains(where: { !$0.service.outside.isEmpty }) {
      return (
        "on \"externalEndpoints\", which all get calls",
        "only the \"endpointChoice\" \"ambassador\" avoids a dead one"
      )
    }
    if !lookups.isEmpty { return ("on a load with \"endpointCluster\"", "") }
    if whole.kubernetesServices.isEmpty {
      return ("on a service whose \"globalBalancer\" chooses the cluster", "")
    }
    return (
      "on calls to a database, or on users who enter a cluster that has pods",
      "it applies to loads with \"inCluster\", and to \"dependsOn\" and \"forwardsTo\""
    )
  }

  /// Removes the kept connections of callers whose proxy chooses an endpoint for each call.
  private mutating func endConnectionsAtProxies(_ whole: Plan) {
    guard federation?.proxy != nil else { return }
    var names: Set<String> = []
    for index in loads.indices where loads[index].isInCluster && loads[index].connection != .new {
      guard whole.services(of: loads[index]).allSatisfy({ services[$0].replication == nil }) else {
        continue
      }
      loads[index].connection = .new
      names.insert(loads[index].name)
    }
    for (name, view) in zip(loadNames, root.views("load")) where names.contains(name) {
      warnIfSet("connection", in: view, "behind a proxy, which routes each call by itself")
    }
  }
}
