import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension PlanBuilder {
  /// Warns of timers that expire although nothing has failed.
  mutating func warnOfTimersThatMustFail(_ cluster: KubernetesPlan, _ view: ObjectView) {
    let settings = cluster.settings
    if let node = view.node("nodeGrace"), settings.nodeGrace <= KubernetesSettings.nodeLeaseInterval
    {
      findings.add(
        .timersMustFail,
        "healthy nodes will go NotReady, because \"nodeGrace\" is no longer than the "
          + "\(durationText(KubernetesSettings.nodeLeaseInterval.nanoseconds)) between two "
          + "renewals of a node's Lease",
        at: node.caret, help: "allow for several renewals, as the default of 40s or 50s does")
    }
    let etcd = groups[cluster.group].plan
    let leader = etcd.preferredLeaderRegion ?? etcd.members[0].region
    let trips = etcd.members.filter { !$0.isLearner && !$0.joinsLater }.map {
      member -> SimDuration in
      let link = leader * regions.count + member.region
      return member.region == leader || !links.indices.contains(link)
        ? .zero : links[link].oneWay * 2
    }.sorted()
    if let node = view.view("election")?.node("renewDeadline"), !trips.isEmpty,
      settings.election.renewDeadline <= trips[trips.count / 2]
    {
      findings.add(
        .timersMustFail,
        "no manager can keep its Lease, because \"renewDeadline\" is no longer than the round "
          + "trip from etcd's leader to its quorum",
        at: node.caret, help: "allow for several round trips, as the default of 10s does")
    }
  }

  /// Warns of each key of `cluster` that the shape of the cluster leaves without an effect.
  mutating func warnOfKeysWithoutEffect(_ cluster: KubernetesPlan, _ view: ObjectView) {
    let (settings, etcd) = (cluster.settings, groups[cluster.group].plan)
    let machines = cluster.machines(of: etcd).map { etcd.members[$0] }
    func warn(_ keys: [String], _ reason: String, help: String = "") {
      for key in keys { warnIfSet(key, in: view, reason, help: help) }
    }
    let changesDeployments = root.elements("steps").contains { step in
      step["do"]?.string?.hasSuffix("Deployment") == true
        && (step["group"]?.string ?? etcd.name) == etcd.name
    }
    let podKeys = ["podStart", "toleration", "taintEvery", "largeZoneAbove", "kubeletCalls"]
    // These keys only say that there is nothing, when they are 0 or false.
    let rollout = cluster.hasDefaultRollout ? ["rollout"] : []
    let podsPerNode = settings.podsPerNode > 0 ? ["podsPerNode"] : []
    let growth = cluster.pools.flatMap(\.countsByZone).filter { $0 > 0 }
      .compactMap { settings.autoscaler?.growth(from: $0) }
    if settings.autoscaler != nil, growth.allSatisfy({ $0 == 0 }) {
      warn(["autoscaler"], "because no zone has workers and fewer than \"maxNodesPerZone\"")
    }
    if cluster.podNodeCount(of: etcd) == 0 {
      warn(
        podsPerNode + rollout + ["podsPerDeployment"] + podKeys, "because no node runs pods",
        help: "add \"nodes\"" + (settings.isManaged ? "" : ", or set \"podsOnControlPlane\""))
    } else if !plan.kubernetesServices.isEmpty {
      warn(rollout, "because the scenario has \"services\"")
      if settings.podsPerNode == 0 { warn(["podsPerDeployment"], "because \"podsPerNode\" is 0") }
    } else if settings.podsPerNode == 0 {
      warn(["podsPerDeployment"] + rollout, "because \"podsPerNode\" is 0")
      if !changesDeployments { warn(podKeys, "because the cluster never has a pod") }
    } else if changesDeployments {
      warn(rollout, "because a step changes one of the cluster's Deployments")
    }
    let zones =
      cluster.pools.flatMap { pool in
        pool.countsByZone.indices.filter { pool.countsByZone[$0] > 0 }.map { [pool.region, $0] }
      } + (settings.isManaged ? [] : machines.map { [$0.region, $0.zone] })
    if zones.isEmpty {
      warn(["nodeSize", "nodeStatusEvery", "zoneLabels"], "because the cluster has no nodes")
    } else if Set(zones).count == 1, !settings.hasZoneLabels {
      warn(["zoneLabels"], "because all nodes are in one zone")
    }
    let largestZone =
      (cluster.pools.flatMap(\.countsByZone).max() ?? 0) + (settings.isManaged ? 0 : machines.count)
    let nodes = settings.hasZoneLabels ? largestZone : cluster.workerCount + machines.count
    if cluster.podNodeCount(of: etcd) > 0, settings.podsPerNode > 0,
      nodes <= min(settings.largeZoneThreshold, KubernetesSettings().largeZoneThreshold)
    {
      warn(["largeZoneAbove"], "because no zone is large with it or without it")
    }
    if etcd.members.count == 1, root.elements("steps").isEmpty {
      warn(["etcdServers"], "because there is only one etcd member")
    }
    if machines.count == 1 {
      warn(["balancer", "localAPIServer"], "because there is only one API server")
    }
  }
}
