import FedsimControlPlane
import FedsimControllers
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension Plan {
  /// The settings that a report may name as a cause, by the path that `--set` accepts. A value is
  /// empty if it differs between the clusters or loads.
  var settings: [String: String] {
    var settings = serviceSettings
    func recordSetting(_ key: Setting, _ values: [String]) {
      guard let first = values.first else { return }
      settings[key] = values.allSatisfy { $0 == first } ? first : ""
    }
    func recordSetting(_ key: Setting, _ times: [SimDuration]) {
      recordSetting(key, times.map { durationText($0.nanoseconds) })
    }
    recordSetting(.electionTimeout, groups.map(\.electionTimeout))
    let stretched = groups.filter { Set($0.members.map(\.region)).count > 1 }
    let unpinned = stretched.filter { $0.preferredLeader == nil && $0.preferredLeaderRegion == nil }
    recordSetting(.hasRandomLeader, unpinned.map { _ in "true" })
    for (name, label) in memberLabels { settings[.memberLabel, of: name] = label }
    recordSetting(.etcdPreset, groups.map(\.preset))
    recordSetting(.requestCPU, groups.map(\.machine.request))
    recordSetting(
      .clientTimeout,
      loads.flatMap { $0.timeout.map { [$0] } ?? groups.map(\.defaultClientTimeout) })
    recordSetting(.requestTimeout, groups.map(\.requestTimeout))
    recordSetting(.keepAlive, loads.compactMap(\.keepAlive))
    recordSetting(
      .leaseTTL, loads.filter { $0.mix.contains { $0.operation == .lease } }.map(\.shape.ttl)
    )
    // An API server compacts etcd, and a federation of Kubernetes clusters has API servers.
    if kubernetes.isEmpty, federation?.watches.costs.writeTime ?? .zero == .zero,
      loads.contains(where: { $0.mix.contains(where: \.operation.isWrite) }),
      !document.contains("\"compactEvery\"")
    {
      recordSetting(
        .compactEvery, groups.compactMap(\.compactEvery).filter { $0 < duration })
    }
    recordSetting(.watchProcessing, loads.map(\.shape.processing).filter { $0 > .zero })
    let ranges = loads.filter {
      $0.mix.contains { [.linearizableRange, .serializableRange].contains($0.operation) }
    }
    recordSetting(.keyWalk, ranges.isEmpty ? [] : groups.map(\.machine.keyWalk))
    let changesManyKeys = loads.contains {
      $0.mix.contains { [.deleteRange, .txn, .lease].contains($0.operation) }
    }
    recordSetting(
      .keyWrite, changesManyKeys ? groups.map(\.machine.keyWrite) : [])
    recordSetting(.applyTime, groups.map(\.machine.apply).filter { $0 > .zero })
    for setting in faults.compactMap(\.kind.slowdown) { settings[setting] = "" }
    recordSetting(.session, loads.compactMap(\.session?.rawValue).filter { $0 != "accept" })
    for case .defragment(_, _, let takes) in steps.map(\.kind) {
      settings[.stepTime] = takes.map { durationText($0.nanoseconds) } ?? ""
    }
    for (key, values) in kubernetesSettings { recordSetting(key, values) }
    for (key, values) in callSettings { recordSetting(key, values) }
    for step in steps {
      settings[.defect, of: step.text] = step.rollouts.first?.change.defect?.rawValue
    }
    if let gitOps {
      let pauses = gitOps.settings.pollPauses
      settings[.gitOpsTool] = gitOps.settings.tool.rawValue
      settings[.gitOpsInterval] =
        gitOps.settings.tool == .flux
        ? durationText((gitOps.settings.interval ?? .seconds(60)).nanoseconds)
        : [pauses.lowerBound, pauses.upperBound].map { durationText($0.nanoseconds) }
          .joined(separator: " to ")
      settings[.gitOpsWait] = gitOps.settings.healthTimeout.map { durationText($0.nanoseconds) }
      settings[.webhook] = "\(gitOps.settings.hasWebhook)"
      settings[.gitOpsWave] = gitOps.settings.wave.map { "\($0)" }
      settings[.gitOpsCluster] = managementCluster.map { groups[$0].name }
      settings[gitOps.repository == nil ? .hostedNear : .repository] =
        repositoryRegion.map { regions[$0].name }
    }
    guard let federation else { return settings }
    settings[.federationPreset] = federation.system.name
    if !federation.services.isEmpty,
      (try? JSONParser.parseStrictly(Array(document.utf8)))?["services"] == nil
    {
      settings[.federatedServices] = ""
    }
    if federation.tracksReadiness {
      let placement = federation.placement
      settings[.deletion] = placement.deletion.rawValue
      settings[.health] = federation.health.preset.rawValue
      settings[.hubWave] = placement.wave.map { "\($0)" }
      settings[.division] =
        placement.hasFixedShares ? "fixed" : placement.division.rawValue
    }
    if federation.placement.deletion == .orphan { settings[.deletion] = "orphan" }
    let controllers = federation.controllers
    recordSetting(.hubWorkers, ["\(controllers.workers)"])
    recordSetting(
      .hubCalls, controllers.limit.map { ["\($0.perSecondText)/s"] } ?? [])
    recordSetting(
      .hubWrites, controllers.ownWrites.map { ["\($0.perSecondText)/s"] } ?? []
    )
    recordSetting(
      .exports, controllers.exports.map { ["\($0.perSecondText)/s"] } ?? [])
    if federation.watches.writes != controllers.ownWrites {
      settings[.agentWrites] =
        federation.watches.writes.map { "\($0.perSecondText)/s" } ?? "unlimited"
    }
    if controllers.electsAtHub { settings[.electAtHub] = "true" }
    if let process = federation.watches.process {
      settings[.mirrorBeside] = process.isBesideSource ? "source" : "destination"
      settings[.restartAfter] =
        process.restartAfter.map { durationText($0.nanoseconds) } ?? "never"
    }
    recordSetting(.soak, [federation.placement.soak].filter { $0 > .zero })
    recordSetting(.firstRetry, [controllers.retry.base])
    recordSetting(.retryBackoff, [controllers.retry.longest])
    recordSetting(.batchLimit, ["\(federation.watches.batchLimit)"])
    recordSetting(.watchBackoff, [federation.watches.backoff.upperBound])
    recordSetting(.streamDeadAfter, [federation.watches.streamDeadAfter])
    recordSetting(.listEvery, [federation.watches.listEvery])
    if federation.owner != nil {
      recordSetting(.hub, [groups[federation.center].name])
    }
    if federation.strategy.mirrorsPeers, federation.hub == nil, !loads.contains(where: \.failsOver)
    {
      settings[.clientFailover] = "off"
    }
    if federation.services.contains(where: { $0.replicas != nil }) {
      let time = federation.health.evictAfter.map { durationText($0.nanoseconds) }
      settings[.evictAfter] = time ?? "never"
    }
    settings[.endpointChoice] = federation.endpointChoice.rawValue
    settings[.staleEndpoints] = federation.staleEndpoints.rawValue
    recordSetting(.nameTTL, [federation.nameTTL])
    return settings
  }

  /// Returns whether a fault of single pods or nodes could miss all connections of `load`. With
  /// two connections for each pod, the chance of that is about a seventh.
  private func mayMissAFault(_ load: LoadPlan) -> Bool {
    let hitsFewPods = faults.contains {
      guard case .kubernetes(let fault) = $0.kind else { return false }
      return switch fault.target {
      case .pods, .nodes(_, _, _, count: .some): true
      case .nodes, .component, .zone: false
      }
    }
    return hitsFewPods
      && services(of: load).contains { index in
        let service = services[index]
        let pods = kubernetes.map { $0.services[index].replicas }.max() ?? 0
        return load.keepsConnections(to: service) && service.replication == nil
          && load.connectionCount < 2 * max(pods, federation == nil ? 0 : service.replicas ?? 0)
      }
  }

  /// The settings of calls that a report may name.
  private var callSettings: [(key: Setting, values: [String])] {
    let callers = loads.filter { $0.mix.contains { $0.operation == .call } }
    let ignoring = callers.map(\.ignoresTimeToLive).filter { $0 > 0 }
    let proxied = callers.filter { $0.connection != .new }.map { _ in "proxy" }
    return [
      (.objective, callers.map { UnitTable.percentage.text($0.objective) }),
      (.connection, kubernetesServices.isEmpty ? [] : callers.map(\.connection.rawValue)),
      (.connectionsEndAt, callers.contains(where: keepsConnections) ? [] : proxied),
      (
        .tooFewConnections, callers.filter(mayMissAFault).map { "\($0.connectionCount)" }
      ),
      (.ignoreTTL, ignoring.map { UnitTable.percentage.text($0) }),
    ]
  }

  /// The settings that have the name of a service or of its load in their path.
  private var serviceSettings: [String: String] {
    let callers = loads.filter { $0.mix.contains { $0.operation == .call } }
    var all: [String: String] = [:]
    for load in loads where load.apiServerZone == nil {
      guard case .closed(let count, _) = load.arrivals,
        !load.mix.contains(where: { [.watch, .lease].contains($0.operation) })
      else { continue }
      all[.closedLoopClients, of: load.name] = "\(count)"
      all[.loadPeriod, of: load.name] = load.during.map {
        [$0.start, $0.end].map { "\($0.nanoseconds)ns" }.joined(separator: "..")
      }
    }
    // With one service that users call, its name would only lengthen a sentence.
    for load in callers where Set(callers.map(\.service)).count > 1 {
      all[.calledService, of: load.name] = load.service.map { services[$0].name }
    }
    for service in services
    where !kubernetesServices.isEmpty || service.globalBalancer != nil || service.podRate != nil {
      let ttl = service.globalBalancer.map { durationText($0.timeToLive.nanoseconds) }
      let values: KeyValuePairs<Setting, String?> = [
        .replicas: "\(service.replicas ?? service.backends.reduce(0) { $0 + $1.endpoints })",
        .endpoints: service.replicas == nil && !service.backends.isEmpty ? "" : nil,
        .routing: service.routing.rawValue, .spread: service.spread.rawValue,
        .globalBalancer: service.globalBalancer?.preset.rawValue, .balancerTTL: ttl,
        .podRate: service.podRate.map { "\($0.perSecondText)/s" },
        .volumes: service.hasVolumes ? "true" : nil, .replication: service.replication?.rawValue,
        .maxReplicas: service.maxReplicas.map { "\($0)" },
        .targetUtilization: service.maxReplicas.map { _ in
          UnitTable.percentage.text(service.targetUtilization)
        },
        .failoverTime: durationText(service.failoverTime.nanoseconds),
        .promoteAfter: service.replication.map { _ in service.promoteAfter?.compactText ?? "never"
        },
        .replicationLag: service.replication.map { _ in
          durationText(service.replicationLag.nanoseconds)
        },
        .synchronous: service.replication.map { _ in "\(service.isSynchronous)" },
        .synchronousStandby: service.acceptsAnyStandby ? "any" : nil,
        .lockTTL: service.replication == .lock
          ? durationText(service.patroni.timeToLive.nanoseconds) : nil,
      ]
      for (key, value) in values { all[key, of: service.name] = value }
    }
    return all
  }

  /// The values of each Kubernetes cluster for the keys that a report may name.
  private var kubernetesSettings: KeyValuePairs<Setting, [String]> {
    let all = kubernetes.map(\.settings)
    let hitsAPIServer = faults.contains {
      guard case .kubernetes(let fault) = $0.kind, case .component(.apiServer, _) = fault.target
      else { return false }
      return true
    }
    func times(_ time: (KubernetesSettings) -> SimDuration) -> [String] {
      all.map { durationText(time($0).nanoseconds) }
    }
    return [
      .isManaged: all.map { "\($0.isManaged)" }, .podStart: times(\.podStart),
      .nodeGrace: times(\.nodeGrace), .toleration: times(\.toleration),
      .taintEvery: times(\.taintInterval),
      .controllerRate: all.map { "\($0.callLimit.perSecondText)/s" },
      .leaseDuration: times(\.election.leaseDuration),
      .renewDeadline: times(\.election.renewDeadline),
      .localAPIServer: hitsAPIServer && all.contains { $0.usesLocalAPIServer && !$0.isManaged }
        ? ["true"] : [],
      .maxPods: all.map { "\($0.maxPods)" },
      .nodeStart: all.compactMap(\.autoscaler).map {
        durationText($0.nodeStart.nanoseconds)
      },
      .largeZoneAbove: all.map { "\($0.largeZoneThreshold)" },
      .kubeletCalls: all.map { "\($0.kubeletCallLimit.perSecondText)/s" },
      .connectionTimeout: times(\.connectionTimeout), .apiBalancer: all.map(\.balancing.rawValue),
      .etcdServers: kubernetes.map(\.etcdServers.rawValue), .seats: all.map { "\($0.seats)" },
      .kubernetesElectionTimeout: kubernetes.map {
        durationText(groups[$0.group].electionTimeout.nanoseconds)
      },
    ]
  }
}
