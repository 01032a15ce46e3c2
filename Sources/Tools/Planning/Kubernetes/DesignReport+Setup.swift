import FedsimAdvice
import FedsimDocuments
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

extension DesignReport {
  /// The flags of a stretched etcd; empty if the best design has none.
  var etcdFlags: [String] {
    guard designs[0].kind == .stretched else { return [] }
    let heartbeat = DesignWriter(designs[0].design, request).heartbeat.nanoseconds / 1_000_000
    return ["\(Upstream.heartbeat)=\(heartbeat)", "\(Upstream.electionTimeout)=\(heartbeat * 10)"]
  }

  /// The real flags and fields of the best design.
  var setupSteps: [String] {
    let design = designs[0].design
    guard !design.kind.usesTodaysMachines else {
      return DesignWriter(design, request).changes.map {
        $0 == .balancer
          ? balancerStep : $0 == .closerRouting ? routingStep : "\(text(of: $0).capitalizedFirst)."
      }
    }
    return sizeSteps + deliverySteps + autoscalerSteps + trafficSteps + databaseSteps
  }

  /// Returns a clause that tells how to make `change`.
  func text(of change: DesignWriter.Change) -> String {
    let services = request.application.services
    let adjusted = designs.first { $0.kind == .adjusted } ?? designs[0]
    let storage = adjusted.design.sizing.storage
    return switch change {
    case .balancer: "put a global balancer in front of the regions (`services.globalBalancer`)"
    case .regionalRouting:
      "keep calls in their region, with a service mesh or a Service for each (`services.routing`)"
    case .closerRouting: "set `routing: \(request.routing?.rawValue ?? "")`"
    case .webhook: "let Git notify the GitOps tool through a webhook (`gitops.webhook`)"
    case .waves: "promote each version to one cluster at a time (`gitops.wave`)"
    case .skipAfter:
      "let the pipeline skip a cluster that it cannot reach for 1 min (`gitops.skipAfter`)"
    case .secondReplicas:
      "raise \(namesOfServicesWithOnePod) to 2 replicas"
        + (request.base.current?.kubernetes.count == 1 ? "" : " in each cluster")
    case .promotion(let index):
      "rehearse promoting \(services[index].name) elsewhere within "
        + "\(time(storage[index]?.promoteAfter?.nanoseconds)) (`services.promoteAfter`)"
    case .synchronous(let index) where storage[index]?.sites.count ?? 0 > 1:
      "let each commit of \(services[index].name) wait for a standby in another region "
        + "(\(remoteStandbySetting(for: services[index].replication, in: adjusted)))"
    case .synchronous(let index):
      "replicate \(services[index].name) synchronously (`services.synchronous`)"
    }
  }

  /// The steps for the machines, and for the replicas of each service that has no replication.
  private var sizeSteps: [String] {
    let design = designs[0].design
    let sites =
      design.controlSites + (design.topology == .independent ? design.workers.map(\.site) : [])
    let managed = sites.count(where: request.isManaged(at:))
    let control =
      design.kind == .stretched
      ? ""
      : managed == sites.count
        ? " Use managed control planes."
        : " Give each \(managed > 0 ? "self-run " : "")control plane three machines, spread "
          + "likewise."
    func list(_ count: (ApplicationSizing.Region) -> Int) -> String {
      design.workers.filter { count($0) > 0 }.map { "\(count($0).grouped) in \(names([$0.site]))" }
        .listed
    }
    let shared =
      request.hasSharedMachines ? " The machines of the control plane count as nodes." : ""
    return [
      "Spread the nodes over up to three zones of each region: \(list(\.nodes)).\(control)\(shared)"
    ]
      + request.application.services.enumerated().filter { $1.replication == nil }.map {
        index, service in
        let copies = service.isStateful && design.workers.count { $0.replicas[index] > 0 } > 1
        return "Run these replicas of \(service.name): \(list { $0.replicas[index] })."
          + (copies ? " Keep the data on their volumes in step, which is not simulated." : "")
      }
  }

  private var autoscalerSteps: [String] {
    designs[0].trials[0].trial.plan.services.compactMap { service in
      service.maxReplicas.map {
        "Give \(service.name) a HorizontalPodAutoscaler for each Deployment, with a target of "
          + "\(service.targetUtilization / 10_000)% of what a pod can serve. Set "
          + "\(Upstream.minReplicas) to that region's replicas, and \(Upstream.maxReplicas) to "
          + "\($0)\(designs[0].kind.hasSeveralClusters ? "" : " in all"). Remove "
          + "\(Upstream.replicas) from the manifests in Git, or each sync resets it."
      }
    }
  }

  private var databaseSteps: [String] {
    let design = designs[0].design
    let plan = designs[0].trials[0].trial.plan
    return request.application.services.indices.compactMap { index in
      guard let kind = request.application.services[index].replication,
        let sites = design.sizing.storage[index]?.sites
      else { return nil }
      let service = plan.services[index]
      var step =
        "Run the \(kind == .quorum ? "leader" : "primary") of \(service.name) in "
        + "\(names([sites[0]]))"
      step += sites.count > 1 ? ", and replicas in \(names(Array(sites.dropFirst())))." : "."
      if kind != .quorum, let count = design.sizing[sites[0]]?.replicas[index], count > 1 {
        step += " Keep \(counted(count - 1, "standby")) in the primary's region, in other zones."
      }
      if kind == .managed { step += " Give it a standby in a second zone of each region." }
      if service.isSynchronous, sites.count > 1, !service.acceptsAnyStandby {
        step +=
          " Let each commit wait for any one standby in another region. "
          + remoteStandbyStep(for: kind)
      } else if service.isSynchronous {
        step += " Let each commit wait for any one standby."
      }
      if let time = service.promoteAfter {
        step +=
          " Write a runbook that promotes a replica, points the application to it and stops "
          + "the old "
          + "primary, and rehearse it until it takes \(self.time(time.nanoseconds))."
      }
      if needsOperatorStandby(designs[0]), kind == .primary {
        step += " Run two replicas of the database's operator, in different regions."
      }
      return step
    }
  }

  /// The steps for the control plane, and for the tool that delivers to the clusters.
  private var deliverySteps: [String] {
    let design = designs[0].design
    var steps: [String] = []
    let hubNodes =
      design.controlSites.contains(where: request.isManaged(at:))
      ? "a managed cluster with three workers" : "a cluster of three machines"
    let flux =
      "Run flux bootstrap in each cluster with a path of its own, and add a Receiver for a "
      + "webhook. Let "
      + "your pipeline promote each version to one cluster at a time, the smallest first, once the "
      + "earlier one is healthy. It should skip a cluster that it cannot reach for 1 min."
    let karmada = [
      "Give the hub three replicas of each component, where karmadactl init starts one: "
        + [
          Upstream.etcdReplicas, .serverReplicas, .managerReplicas, .schedulerReplicas,
          .webhookReplicas, .aggregatorReplicas, .kubeManagerReplicas,
        ]
        .map { "\($0)=3" }.joined(separator: " ")
        + ". Several etcd replicas also need \(Upstream.etcdStorage)=PVC, and "
        + "\(Upstream.storageClass) with one of your storage classes.",
      "In \(Upstream.replicaScheduling) of each PropagationPolicy, set "
        + "\(Upstream.schedulingType): Divided and \(Upstream.divisionPreference): Weighted, and "
        + "weight each cluster by its replicas in \(Upstream.staticWeights).",
      "Failover needs \(Upstream.karmadaFailover(after: 60)).",
      "Karmada does not stage a rollout by itself. Release one cluster at a time with the "
        + "policy's \(Upstream.suspension).",
    ]
    switch design.kind {
    case .current, .adjusted, .oneRegion: break
    case .remoteWorkers:
      steps.append(
        "Run the only control plane in \(names(design.controlSites)), and join all workers to it.")
    case .stretched:
      steps += [
        "Run one control-plane machine in each of \(names(design.controlSites)), and start "
          + "etcd with \(etcdFlags.joined(separator: " ")). Move etcd's leader to "
          + "\(names([design.controlSites[0]]))."
      ]
    case .flux: steps.append(flux)
    case .standby:
      steps += [
        flux,
        "Run Cluster Autoscaler in each cluster, and reserve the quota for its growth. Write a "
          + "runbook that commits the application's full number of replicas for the "
          + "surviving clusters"
          + (autoscalerSteps.isEmpty
            ? "" : ", as \(Upstream.minReplicas) where there is an autoscaler")
          + ", and rehearse it.",
      ]
    case .argoCD:
      steps.append(
        "Run Argo CD on \(hubNodes) in \(names(design.controlSites)), with a Git webhook. "
          + "Use an ApplicationSet with \(Upstream.syncStrategy): RollingSync and one step for "
          + "each cluster, the smallest first. Start the ApplicationSet controller with "
          + "\(Upstream.progressiveSyncs), without which it ignores the steps. The feature is in "
          + "beta, and a later step can overtake an earlier one."
      )
    case .karmadaPush:
      steps +=
        [
          "Run the hub on \(hubNodes) in \(names(design.controlSites)), and add each cluster with "
            + "karmadactl join."
        ]
        + karmada
    case .karmadaPull:
      steps +=
        [
          "Run the hub on \(hubNodes) in \(names(design.controlSites)), and add each cluster with "
            + "karmadactl register."
        ] + karmada
    }
    return steps
  }

  /// The steps for the routing and the global balancer, unless the current scenario has its own.
  private var trafficSteps: [String] {
    let design = designs[0].design
    var steps: [String] = []
    if request.routing != nil || !request.application.isFromFile && request.base.survives == .zone {
      steps.append(routingStep)
    }
    if design.workers.count > 1, !design.kind.hasSeveralClusters {
      steps.append(
        "Label each node with \(Upstream.regionLabel) and \(Upstream.zoneLabel), and give each "
          + "region a Deployment of its own with a \(Upstream.nodeSelector) on the first. "
          + "Keep calls "
          + "in their region with a service mesh, or with a Service for each region.")
    }
    let hasOwn = request.base.current?.services.contains { $0.globalBalancer != nil } == true
    guard design.workers.count > 1, request.balancer != nil || !hasOwn else { return steps }
    return steps + [balancerStep]
  }

  private var routingStep: String {
    let zone =
      "in their zone with Service \(Upstream.trafficDistribution): PreferSameZone, which "
      + "is PreferClose before Kubernetes 1.34."
    guard request.routing == .local else { return "Keep calls " + zone }
    return "Give the Service that users call \(Upstream.externalTrafficPolicy): Local, so that the "
      + "load balancer's checks also remove dead pods. Keep any further calls " + zone
  }

  private var balancerStep: String {
    request.balancer == .anycast
      ? "Put an anycast proxy in front of the regions, with a health check every 5 s and a "
        + "threshold of 2."
      : "Give each region a Route 53 latency record with a TTL of 30 and a health check "
        + "with \(Upstream.requestInterval) 10 and \(Upstream.failureThreshold) 3."
  }

  /// The assumptions behind the numbers, with the option that changes each.
  var assumptions: [String] {
    let (prices, base) = (request.prices, request.base)
    let dollars = PlainNumber.price
    let operators =
      request.isManaged
      ? "managed, unless they are stretched or at your own sites"
      : "self-run on three machines each"
    let estimated = designs.flatMap(\.trials[0].outcome.estimatedLinks).distinct
    return [
      "All designs run \(request.application.services.map(\.name).listed), beside the other pods "
        + "of each node. Operating effort, data residency and failing back are not simulated.",
      "Users call the nearest healthy region through a global balancer (--balancer). They count "
        + "as having downtime while fewer than 99% of their calls succeed.",
      "Each outage lasts \(time(request.outage.nanoseconds)) (--outage), and one that is "
        + "smaller than asked for at least \(time(DesignEvent.shortestSmallOutage.nanoseconds)). "
        + "The recommended "
        + "design, and today's, run every trial through the repair and for "
        + "at least \(time(DesignTrial.aftermath.nanoseconds)) more. The figures of a design "
        + "that is tried in part can get worse. \"No recovery\" means that it lasts until the "
        + "outage ends.",
      "Argo CD's progressive sync guarantees no limit for a bad version, because a later step can "
        + "overtake.",
      "Control planes are "
        + "\(operators) (--control-plane). Git is a hosted service that survives the loss of "
        + "a region.",
      "A requirement is met if the worst of "
        + "\(counted(designs[0].seedCount, "seed")) (--seeds) meets it "
        + "with a margin. That is the spread of the seeds, and at least a fifth of a time, or "
        + "half of the time without deployments beyond a pipeline's fixed wait.",
      "Each region has the nodes and replicas for the users that it gets in any one outage, except "
        + "in the standby design, whose nodes during an outage are not priced.",
      "A node costs \(dollars(prices.node)) a month (--price-per-node), and a managed control "
        + "plane \(dollars(prices.managedControlPlane)) (--price-per-cluster). A gigabyte "
        + "costs \(dollars(prices.zoneGigabyte)) between zones, "
        + "\(dollars(base.prices.gigabyte)) between regions and "
        + "\(dollars(prices.providerGigabyte)) between providers. "
        + "\(InfrastructurePrices.source) The application's own traffic is not priced.",
    ]
      + (estimated.isEmpty
        ? []
        : [
          "These round trips are estimated from distance, so measure them first (--matrix): "
            + "\(estimated.abbreviated(to: 4))."
        ])
  }
}
