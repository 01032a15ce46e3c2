import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimText
import FedsimTopologies

extension DesignReport {
  /// The flags of a stretched etcd; empty if the best design has none.
  var etcdFlags: [String] {
    guard designs[0].design.kind == .stretched else { return [] }
    let heartbeat = DesignWriter(designs[0].design, request).heartbeat.nanoseconds / 1_000_000
    return ["\(Upstream.heartbeat)=\(heartbeat)", "\(Upstream.electionTimeout)=\(heartbeat * 10)"]
  }

  /// The real flags and fields of the best design.
  var setupSteps: [String] {
    let design = designs[0].design
    guard design.kind != .current else { return [] }
    var steps = [
      "Run \(capacity(of: designs[0])), spread over three zones. These include the spare nodes."
    ]
    for service in designs[0].trials[0].trial.plan.services {
      guard let most = service.maxReplicas else { continue }
      steps.append(
        "Give \(service.name) a HorizontalPodAutoscaler in each cluster, with up to \(most) "
          + "replicas and a target of \(service.targetUtilization / 10_000)% of what a pod can "
          + "serve.")
    }
    let flux =
      "Run flux bootstrap in each cluster with a path of its own, and add a Receiver for a "
      + "webhook. Let "
      + "your pipeline promote each version to one cluster at a time, the smallest first, once the "
      + "earlier one is healthy. It should skip a cluster that it cannot reach for 1 min."
    let karmada = [
      "Give the hub three replicas of each component, where karmadactl init starts one: "
        + [
          Upstream.etcdReplicas, .serverReplicas, .managerReplicas, .schedulerReplicas,
          .webhookReplicas,
        ]
        .map { "\($0)=3" }.joined(separator: " ") + ".",
      "In \(Upstream.replicaScheduling) of each PropagationPolicy, set "
        + "\(Upstream.schedulingType): Divided and \(Upstream.divisionPreference): Weighted, and "
        + "weight each cluster by its replicas in \(Upstream.staticWeights).",
      "Failover needs \(Upstream.karmadaFailover(after: 60)).",
      "Karmada does not stage a rollout by itself. Release one cluster at a time with the "
        + "policy's \(Upstream.suspension).",
    ]
    switch design.kind {
    case .current, .oneRegion: break
    case .remoteWorkers:
      steps.append(
        "Label each node with \(Upstream.regionLabel) and \(Upstream.zoneLabel).")
    case .stretched:
      steps += [
        "Run one control-plane machine in each of \(names(design.controlSites)), and start "
          + "etcd with \(etcdFlags.joined(separator: " ")).",
        "Start kube-apiserver with \(Upstream.unreachableToleration)=60.",
      ]
    case .flux: steps.append(flux)
    case .standby:
      steps += [
        flux,
        "Run Cluster Autoscaler in each cluster, and reserve the quota for its growth. Write a "
          + "runbook that commits the full number of replicas for the surviving clusters, and "
          + "rehearse it.",
      ]
    case .argoCD:
      steps.append(
        "Run Argo CD in its own cluster in \(names(design.controlSites)), with a Git webhook. "
          + "Use an ApplicationSet with \(Upstream.syncStrategy): RollingSync and one step for "
          + "each cluster, the smallest first. Start the ApplicationSet controller with "
          + "\(Upstream.progressiveSyncs), without which it ignores the steps. The feature is in "
          + "beta, and a later step can overtake an earlier one."
      )
    case .karmadaPush:
      steps +=
        ["Run the hub in \(names(design.controlSites)), and add each cluster with karmadactl join."]
        + karmada
    case .karmadaPull:
      steps +=
        [
          "Run the hub in \(names(design.controlSites)), and add each cluster with karmadactl "
            + "register."
        ] + karmada
    }
    return steps + trafficSteps
  }

  /// The steps for the routing and the global balancer, unless the current scenario has its own.
  private var trafficSteps: [String] {
    let design = designs[0].design
    var steps: [String] = []
    if !request.application.isFromFile, request.base.survives == .zone {
      steps.append(
        "Keep calls in their zone with Service \(Upstream.trafficDistribution): PreferSameZone, "
          + "which is PreferClose before Kubernetes 1.34.")
    } else if !request.application.isFromFile, design.workers.count > 1,
      !design.kind.hasSeveralClusters
    {
      steps.append(
        "Keep calls in their region with a service mesh, or with a Service for each region.")
    }
    let hasOwn = request.base.current?.services.contains { $0.globalBalancer != nil } == true
    guard design.workers.count > 1, request.balancer != nil || !hasOwn else { return steps }
    return steps + [
      request.balancer == .anycast
        ? "Put an anycast proxy in front of the regions, with a health check every 5 s and a "
          + "threshold of 2."
        : "Give each region a Route 53 latency record with a TTL of 30 and a health check "
          + "with \(Upstream.requestInterval) 10 and \(Upstream.failureThreshold) 3."
    ]
  }

  /// The assumptions behind the numbers, with the option that changes each.
  var assumptions: [String] {
    let (prices, base) = (request.prices, request.base)
    func dollars(_ amount: Int64) -> String { "$" + decimal(amount, per: 1_000_000) }
    let operators =
      request.isManaged
      ? "managed, unless they are stretched or at your own sites"
      : "self-run on three machines each"
    let estimated = designs.flatMap(\.trials[0].outcome.estimatedLinks).distinct
    return [
      "All designs run \(request.application.services.map(\.name).listed), beside the other pods "
        + "of each node. Data loss, operating effort and data residency are not simulated.",
      "Users call the nearest healthy region through a global balancer (--balancer). They count "
        + "as down while fewer than 99% of their calls succeed.",
      "Each outage lasts \(PlainNumber.duration(request.outage.nanoseconds)) (--outage), but a "
        + "trial "
        + "ends once it is steady. \"No recovery\" means that the problem lasts until the outage "
        + "ends.",
      "Argo CD's progressive sync counts as reaching every cluster, because a later step can "
        + "overtake.",
      "Control planes are "
        + "\(operators) (--control-plane). Git is a hosted service that survives the loss of "
        + "a region.",
      "A requirement is met if the worst of "
        + "\(counted(designs[0].trials[0].outcome.runs.count, "seed")) (--seeds) meets it "
        + "with a margin. That is the spread of the seeds, and at least a fifth of a time, or "
        + "half of the time without deployments.",
      "Each region has enough spare nodes for the users that it gets in any one outage, except in "
        + "the standby design, whose nodes during an outage are not priced.",
      "A node costs \(dollars(prices.node)) a month (--price-per-node), and a managed control "
        + "plane \(dollars(prices.managedControlPlane)) (--price-per-cluster). A gigabyte "
        + "costs \(dollars(prices.zoneGigabyte)) between zones, "
        + "\(dollars(base.prices.gigabyte)) between regions and "
        + "\(dollars(prices.providerGigabyte)) between providers. "
        + "\(KubernetesRequest.Prices.source) The application's own traffic is not priced.",
    ]
      + (estimated.isEmpty
        ? []
        : [
          "These round trips are estimated from distance, so measure them first (--matrix): "
            + "\(estimated.abbreviated(to: 4))."
        ])
  }
}
