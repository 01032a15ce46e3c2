import FedsimControlPlane
import FedsimFederation
import FedsimJSON
import FedsimLayoutSearch
import FedsimPlans
import FedsimRegions
import FedsimResults
import FedsimSimKernel

/// The changes that an operator could make, by the problem that they address.
struct RemedyCatalog {
  @Indirect var plan: Plan
  @Indirect var outcome: Outcome

  private var isKubernetes: Bool { !plan.kubernetes.isEmpty }
  private var isKarmada: Bool {
    outcome.settings["federation.preset"]?.hasPrefix("karmada") == true
  }
  /// The path of etcd's settings.
  private var etcd: String { isKubernetes ? "kubernetes.etcd" : "groups" }
  var document: JSONNode? { try? JSONParser.parseStrictly(Array(plan.document.utf8)) }

  /// The scenario without each of its faults, if it has at most four.
  var withoutEachFault: [Remedy] {
    guard let faults = document?["faults"]?.elements, faults.count == outcome.faults.count,
      faults.count <= 4
    else { return [] }
    return faults.indices.map { index in
      let others = JSONNode.array(faults.indices.filter { $0 != index }.map { faults[$0] })
      var remedy = Remedy("faults=\(others.text(.compact))", field: outcome.faults[index].clause)
      remedy.removesFault = true
      return remedy
    }
  }

  var servicesPath: String { document?["services"] == nil ? "federation.services" : "services" }

  var anycast: Remedy {
    Remedy(
      "\(servicesPath).globalBalancer=anycast", field: "an anycast proxy with health checks",
      risk: "All calls then depend on that proxy.")
  }

  var forCalls: [Remedy] {
    guard !plan.services.isEmpty else { return [] }
    let path = servicesPath
    var all = [
      Remedy(
        "\(path).globalBalancer={\"preset\":\"route53\",\"interval\":\"10s\",\"ttl\":\"10s\"}",
        field: "Route 53 \(Upstream.requestInterval) and the record's TTL",
        risk: "It needs more probes and DNS queries."),
      anycast,
    ]
    guard isKubernetes else {
      return all + [
        Remedy(
          "federation.staleEndpoints=withdraw", field: "the health check of remote endpoints",
          risk: "A short partition then removes healthy endpoints."),
        Remedy(
          "federation.staleEndpoints=withdraw", "federation.streamDeadAfter=10s",
          field: "the health check and the keepalive of remote endpoints",
          risk: "A short partition then removes healthy endpoints."),
      ] + hubFailover
    }
    if plan.loads.contains(where: { $0.connection == .http2 && plan.keepsConnections($0) }) {
      all.append(
        Remedy("load.connection=http2Pings", field: "HTTP/2 keepalive pings in the clients"))
    }
    let uneven = "The load on the pods becomes uneven."
    return all + [
      Remedy(
        "\(path).routing=zone", field: "Service \(Upstream.trafficDistribution): PreferSameZone",
        risk: uneven),
      Remedy(
        "\(path).routing=region", field: "a service mesh, or a Service for each region",
        risk: uneven),
    ]
  }

  private var hubFailover: [Remedy] {
    guard plan.federation?.strategy.hasHub == true else { return [] }
    return [
      Remedy(
        "federation.evictAfter=30s",
        field: isKarmada
          ? Upstream.karmadaFailover(after: 30) : "the hub's delay before a failover",
        risk: "A short partition then runs pods in two clusters.")
    ]
  }

  var forLostPods: [Remedy] {
    guard isKubernetes else { return hubFailover }
    let evicts = "A short partition then evicts healthy pods."
    let toleration = Remedy(
      "kubernetes.toleration=30s", field: "kube-apiserver \(Upstream.unreachableToleration)",
      risk: evicts)
    let taints = Remedy(
      "kubernetes.taintEvery=1s", field: "kube-controller-manager \(Upstream.evictionRate)=1",
      risk: evicts)
    var together = Remedy(
      field:
        "\(Upstream.unreachableToleration)=30 on the API server, with "
        + "\(Upstream.evictionRate)=1 and \(Upstream.apiRate)=100 on the controller manager",
      risk: evicts)
    together.overrides = toleration.overrides + taints.overrides + controllerRate.overrides
    let grace = Remedy(
      "kubernetes.nodeGrace=25s", field: "kube-controller-manager \(Upstream.nodeGrace)",
      risk: "A slow control plane then marks healthy nodes NotReady.")
    return hubFailover + [toleration, grace, controllerRate, taints, together]
  }

  private var controllerRate: Remedy {
    Remedy(
      "kubernetes.calls=100/s", field: "kube-controller-manager \(Upstream.apiRate)",
      risk: "It puts more load on the API servers.")
  }

  private var allEtcdServers: Remedy {
    Remedy(
      "kubernetes.etcdServers=all", field: "kube-apiserver \(Upstream.etcdServers)",
      risk: "Some requests then go to a distant member.")
  }

  var forHealthyNodes: [Remedy] {
    let grace = max(.seconds(50), (plan.kubernetes.first?.settings.nodeGrace ?? .zero) * 2)
    return [
      Remedy(
        "kubernetes.nodeGrace=\(durationText(grace.nanoseconds))",
        field: "kube-controller-manager \(Upstream.nodeGrace)",
        risk: "Dead nodes are then noticed later."),
      Remedy(
        "kubernetes.toleration=1h", field: "Pod \(Upstream.tolerationSeconds)",
        risk: "The pods of dead nodes are then replaced later."),
      Remedy("kubernetes.probes=true", field: "the API server's readiness probe"),
      Remedy(
        "kubernetes.connectionTimeout=15s",
        field: "\(Upstream.readIdleTimeout) and \(Upstream.pingTimeout)"),
      allEtcdServers,
    ]
  }

  var forDowntime: [Remedy] {
    guard let group = plan.groups.first else { return [] }
    func timeout(_ ticks: Int, _ risk: String) -> Remedy {
      Remedy(
        "\(etcd).electionTimeout=\(durationText((group.heartbeat * Int64(ticks)).nanoseconds))",
        field: "etcd \(Upstream.electionTimeout)", risk: risk)
    }
    let timers = [
      timeout(max(5, group.electionTicks / 2), "A slow disk or link then causes elections."),
      timeout(group.electionTicks * 4, "A dead leader is then replaced later."),
      Remedy("\(etcd).preVote=true", field: "etcd \(Upstream.preVote)"),
    ]
    let isFull = outcome.labelValues(.kind, of: .errors).contains { $0.contains("space exceeded") }
    let quota = isFull ? [Remedy("\(etcd).quota=8GiB", field: "etcd \(Upstream.quota)")] : []
    guard !isKubernetes else { return quota + otherPlacements + [allEtcdServers] + timers }
    var clients = [
      Remedy(
        "load.timeout=2s", field: "the clients' request timeout", risk: "Slow requests then fail.")
    ]
    if plan.loads.contains(where: { $0.keepAlive != nil }) {
      clients.append(
        Remedy(
          "load.keepAlive=3s",
          field: "clientv3 \(Upstream.keepAliveTime) and \(Upstream.keepAliveTimeout)"))
    }
    if outcome.value(.leasesLost, .value).present.contains(where: { $0 > 0 }) {
      clients.append(
        Remedy(
          "load.lease.ttl=60s", field: "the TTL of the lease",
          risk: "The keys of dead clients then stay longer."))
    }
    return quota + otherPlacements + clients + timers
  }

  /// The voters of the only cluster, or of the hub, in three regions, if they are in fewer. The
  /// further regions are the nearest ones, whichever region a fault hits.
  var otherPlacements: [Remedy] {
    let hub =
      plan.federation?.strategy.hasHub == true ? plan.federation?.hub ?? 0 : plan.managementCluster
    guard let group = plan.groups.count == 1 ? 0 : isKubernetes ? hub : nil else { return [] }
    // Where the members are matters only if too many of them were lost or cut off.
    let losses: [Blocker] = [.noQuorum, .controlPlaneDown, .clusterLost, .partition]
    guard
      !isKubernetes
        || losses.contains(where: {
          outcome.hasData(.apiDowntimeBy, filter: Labels.none.with(kind: $0.rawValue))
        })
    else { return [] }
    let sites = plan.sites
    var voters = plan.groups[group].members.filter { !$0.isLearner }.reduce(into: [Site]()) {
      if !$0.contains(sites[$1.region]) { $0.append(sites[$1.region]) }
    }
    guard voters.count < 3 else { return [] }
    let home = plan.groups[group].members[0].region
    let own = sites.indices.sorted {
      (plan.roundTrip(home, $0), $0) < (plan.roundTrip(home, $1), $1)
    }
    for site in own.map({ sites[$0] }) + nearestRegions(to: sites[home])
    where voters.count < 3 && !voters.contains(site) {
      voters.append(site)
    }
    guard voters.count == 3 else { return [] }
    let index = plan.groups.count == 1 ? nil : plan.kubernetes.firstIndex { $0.group == group }
    var remedy = members(
      voters.map { ($0.name, 1) }, of: index, risk: "Every write then crosses regions.")
    // etcd's tuning guide asks for an election timeout of at least ten round trips.
    let map = SiteMap(scenario: plan)
    let trips = voters.flatMap { one in
      voters.compactMap { map.roundTrip(between: one, and: $0)?.time }
    }
    if let slowest = trips.max(), slowest * 10 > plan.groups[group].electionTimeout {
      let path = index.map { "kubernetes.\($0).etcd" } ?? etcd
      let heartbeat = (slowest.nanoseconds / 50_000_000 + 1) * 50
      remedy.overrides += [
        "\(path).heartbeat=\(heartbeat)ms", "\(path).electionTimeout=\(heartbeat * 10)ms",
      ]
    }
    return [remedy]
  }

  /// Returns the other regions of the cloud provider of `site`, the nearest first.
  private func nearestRegions(to site: Site) -> [Site] {
    // A scenario that lists its regions would refuse a further one.
    guard document?["regions"] == nil else { return [] }
    let map = SiteMap()
    let regions = RegionCatalogue.builtIn.regions.filter { $0.provider == site.cloud?.provider }
    return regions.map(Site.init).filter { !$0.isNear(site) }.compactMap { other in
      map.roundTrip(between: site, and: other).map { (site: other, time: $0.time) }
    }.sorted { ($0.time, $0.site.name) < ($1.time, $1.site.name) }.map(\.site)
  }

  /// Returns the change that moves the members of the only cluster, or of the one at `index`.
  private func members(_ counts: [(region: String, count: Int)], of index: Int? = nil, risk: String)
    -> Remedy
  {
    let object = JSONNode.object(counts.map { ($0, .number($1)) })
    let key =
      isKubernetes ? "kubernetes.\(index.map { "\($0)." } ?? "")controlPlane" : "groups.members"
    return Remedy(
      "\(key)=\(object.text(.compact))",
      field: "the placement of \(index == nil ? "the" : "the hub's") etcd members", risk: risk)
  }

  var forBadVersions: [Remedy] {
    let (key, slower) = (
      plan.gitOps == nil ? "federation.placement.wave" : "gitops.wave", "Rollouts take longer."
    )
    let staged = Remedy("\(key)=1", field: "a rollout to one cluster at a time", risk: slower)
    guard plan.gitOps?.settings.isCentral == true else { return forRollouts + [staged] }
    return forRollouts + [
      Remedy(
        "gitops.wave=1",
        field:
          "ApplicationSet \(Upstream.syncStrategy): RollingSync, and \(Upstream.progressiveSyncs) "
          + "on its controller", risk: "A later cluster can overtake an earlier one."),
      Remedy(
        "gitops.wave=1", "gitops.perCluster=true",
        field: "an Argo CD in each cluster, and a pipeline that promotes each version", risk: slower
      ),
    ]
  }

  /// The changes that let a GitOps tool deploy without its lost pod, or past a lost cluster.
  var forGitOps: [Remedy] {
    guard let settings = plan.gitOps?.settings else { return [] }
    var all = plan.kubernetes.contains { $0.addOns?.workload != nil } ? [outOfService] : []
    if settings.isCentral {
      all.append(Remedy("gitops.perCluster=true", field: "an Argo CD in each cluster"))
    }
    if settings.wave != nil {
      all.append(
        Remedy(
          "gitops.skipAfter=1m", field: "a pipeline that skips a cluster which it cannot reach",
          risk: "The later clusters then get a version that was not tried."))
    }
    return all
  }

  var outOfService: Remedy {
    Remedy(
      "kubernetes.outOfServiceAfter=1m", field: "the taint \(Upstream.outOfService)",
      risk: "A node that is tainted while it still runs can corrupt its volumes.")
  }

  var forLag: [Remedy] {
    let load = "It puts more load on the API servers."
    func remedy(_ change: String, _ flag: Upstream, or words: String) -> Remedy {
      let field = isKarmada ? "karmada-controller-manager \(flag)" : words
      return Remedy("federation.controllers.\(change)", field: field, risk: load)
    }
    return [
      remedy("workers=50", .workSyncs, or: "the number of the hub's workers"),
      remedy("calls=500/s", .clusterRate, or: "the rate limit on calls between clusters"),
      remedy("writes=500/s", .apiRate, or: "the rate limit on the controllers' own writes"),
      remedy("retry.max=5s", .maxDelay, or: "the longest backoff after a failed call"),
      Remedy(
        "federation.controllers.exports=500/s", field: "the exporter's client rate limit",
        risk: load),
      Remedy("federation.backoff.max=5s", field: "the watch's longest backoff", risk: load),
      Remedy("federation.streamDeadAfter=10s", field: "the watch's keepalive"),
      Remedy("federation.listEvery=1s", field: "the interval between lists", risk: load),
    ]
  }

  var forRollouts: [Remedy] {
    [controllerRate]
      + (plan.gitOps == nil
        ? [] : [Remedy("gitops.webhook=true", field: "a webhook from the Git server")])
  }

  var forLatency: [Remedy] {
    let disks = [
      Remedy(
        "\(etcd).disk=local-nvme", field: "the volume of etcd \(Upstream.dataDirectory)",
        risk: "A local disk is lost with its machine."),
      Remedy("\(etcd).diskThroughput=1GB/s", field: "the provisioned throughput of etcd's volume"),
    ]
    // With a fault, a move of the leader or of all members could rely on knowing its region.
    guard plan.groups.count == 1, plan.faults.isEmpty else { return disks }
    let voters = Set(plan.groups[0].members.filter { !$0.isLearner }.map(\.region)).sorted()
    guard voters.count > 1 else { return disks }
    let leader = plan.groups[0].preferredLeaderRegion
    let moves = voters.filter { $0 != leader }.prefix(3).map {
      Remedy(
        "\(etcd).leader=\(plan.regions[$0].name)", field: "etcdctl move-leader",
        risk: "An election moves the leader again.")
    }
    return disks + moves + [
      members(
        [(plan.regions[leader ?? voters[0]].name, 3)],
        risk: "The loss of that region then stops the cluster.")
    ]
  }
}
