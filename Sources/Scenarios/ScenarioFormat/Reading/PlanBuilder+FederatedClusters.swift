import FedsimControlPlane
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimText

// The Kubernetes clusters of a federation, and the workloads that a hub gives its members.
extension PlanBuilder {
  /// Checks the hub of a federation that has Kubernetes clusters, and lets the users of all
  /// clusters run kubectl against it. `views` are the objects under `kubernetes`.
  mutating func readFederatedClusters(_ views: [ObjectView]) {
    guard let federation, federation.strategy.hasHub, let view = root.view("federation"),
      !plan.kubernetes.isEmpty
    else { return }
    if view.node["hub"] == nil, groups.count > plan.kubernetes.count {
      findings.add(
        .missingKey, "a federation of \"kubernetes\" and \"groups\" must name its hub",
        at: view.node.span.opening,
        help: "add \"hub\": \(quoted(groups[plan.kubernetes[0].group].plan.name))")
    }
    if groups.count == 1 {
      findings.add(
        .conflictingKeys, "the hub has no member clusters", at: view.node.span.opening,
        help: "list further clusters under \"kubernetes\", or remove \"federation\"")
    }
    guard views.count == plan.kubernetes.count,
      let hub = plan.kubernetes.firstIndex(where: { $0.group == federation.center })
    else { return }
    if plan.kubernetes[hub].workerCount > 0, services.contains(where: { $0.replicas != nil }),
      groups.count > 1
    {
      findings.add(
        .withoutEffect, "a hub runs no pods of the services that it places",
        at: views[hub].caret("nodes"),
        related: [(view.caret("hub"), "this cluster is the hub")],
        help: "add a cluster with \"nodes\": 0 for the hub, so that this one is a member")
    }
    guard !views[hub].has("users") else { return }
    for region in plan.kubernetes.flatMap(\.userRegions)
    where !plan.kubernetes[hub].userRegions.contains(region) {
      plan.kubernetes[hub].userRegions.append(region)
      plan.kubernetes[hub].scripts.append(plan.kubernetes[hub].scripts.first ?? .kubectl)
    }
  }

  /// Returns whether the hub may place objects in the cluster `group` when the run begins.
  func isEligibleMember(_ group: Int) -> Bool {
    guard let federation, group != federation.center else { return false }
    return federation.placement.allowed.isEmpty || federation.placement.allowed.contains(group)
  }

  /// Checks the members in which a hub may place `service`. Returns whether they are all Kubernetes
  /// clusters, whose room can then be checked.
  mutating func checkMembers(of service: ServicePlan, _ view: ObjectView) -> Bool {
    guard findings.errorCount == 0 else { return false }
    rejectIfSet(
      "regions", in: view, "cannot be used with a hub, which chooses the clusters",
      help: "set \"only\" in \"federation.placement\", or list the clusters in \"endpoints\"")
    warnOfRoom(for: service, view)
    let empty = plan.kubernetes.first {
      isEligibleMember($0.group) && $0.podNodeCount(of: groups[$0.group].plan) == 0
    }
    if let empty {
      findings.add(
        .outOfRange,
        "the member cluster \(quoted(groups[empty.group].plan.name)) has no nodes for the pods of "
          + quoted(service.name),
        at: view.caret("replicas"),
        help: "give it \"nodes\", make it the \"hub\", or leave it out with \"placement.only\"")
    }
    return !hasLightMembers
  }

  private var hasLightMembers: Bool {
    groups.indices.contains { group in
      isEligibleMember(group) && !plan.kubernetes.contains { $0.group == group }
    }
  }

  /// Returns whether the cluster `group` elects a leader for an agent, a hub or a GitOps tool.
  func hasAgent(in group: Int) -> Bool {
    if let federation { return federation.strategy.carrier != .push || group == federation.center }
    guard let gitOps = plan.gitOps else { return false }
    return gitOps.settings.isCentral
      ? group == managementCluster : plan.kubernetes.contains { $0.group == group }
  }

  /// Returns the fault of a `crash` whose `process` is the agent.
  mutating func agentFault(_ view: ObjectView, on target: ScenarioFault.MemberTarget)
    -> KubernetesFault?
  {
    if view.text("kind") != "crash" {
      findings.add(
        .conflictingKeys, "an agent cannot be paused", at: view.caret("process"),
        help: "use the kind \"crash\"")
    }
    let hosts = groups.indices.filter(hasAgent)
    guard hosts.contains(where: { target.group ?? $0 == $0 }) else {
      findings.add(
        .unknownMember, "the target runs no agent", at: view.caret("target"),
        related: [(view.caret("process"), "needed for this")],
        help: hosts.first.map { "write \(quoted("\(groups[$0].plan.name)/leader"))" }
          ?? "add \"federation\" or \"gitops\"")
      return nil
    }
    return KubernetesFault(.component(.agent, on: target), .crash)
  }

  /// Gives the federation the services of the Kubernetes clusters and the Deployments that steps
  /// create at its hub, and gives each Kubernetes cluster its agent.
  mutating func connectFederatedWorkloads() {
    guard var federation else { return }
    let hasHub = federation.strategy.hasHub
    let hasHubSteps = steps.contains { $0.plan.route == .hub }
    guard !plan.kubernetes.isEmpty || hasHubSteps else { return }
    if !plan.kubernetes.isEmpty {
      federation.services = plan.kubernetesServices.indices.map { federated($0, hasHub: hasHub) }
    }
    let created = createdDeployments.sorted { $0.value < $1.value }
      .prefix(hasHub ? deliveredDeploymentCount : 0)
    for (name, _) in created {
      var service = ServicePlan.defaults
      (service.name, service.replicas) = (name, 0)
      (service.isCreatedByStep, service.isExported) = (true, false)
      federation.services.append(service)
    }
    for index in federation.services.indices {
      federation.services[index].mostReplicas = mostReplicas(of: federation.services[index].name)
    }
    federation.tracksReadiness = hasHub
    if federation.placement.clusters != nil || federation.placement.regions != nil {
      federation.placement.hasFixedShares = false
    }
    if hasHub, !hasLightMembers, federation.placement.weights.isEmpty {
      for cluster in plan.kubernetes where cluster.group != federation.center {
        federation.placement.weights[cluster.group] = cluster.podNodeCount(
          of: groups[cluster.group].plan)
      }
    }
    for (index, cluster) in plan.kubernetes.enumerated() {
      let first = cluster.initialDeployments(of: groups[cluster.group].plan)
      var addOns = AddOnSettings()
      addOns.election = hasAgent(in: cluster.group) ? KubernetesSettings.Election() : nil
      addOns.needsLease = federation.system.electsLeader
      addOns.reservedDeployments = created.count
      addOns.managedDeployments = federation.services.indices
        .filter { federation.services[$0].replicas != nil }.map { first + $0 }
      plan.kubernetes[index].addOns = addOns
    }
    self.federation = federation
    if !plan.kubernetes.isEmpty, let view = root.view("federation") { warnOfLostEndpoints(view) }
  }

  /// Returns the service `index` of the Kubernetes clusters as the federation knows it.
  private func federated(_ index: Int, hasHub: Bool) -> ServicePlan {
    var service = plan.kubernetesServices[index]
    if service.isManaged {
      service.isExported = false
      return service
    }
    guard hasHub else {
      service.replicas = nil
      service.backends.removeAll { $0.endpoints == 0 }
      return service
    }
    if service.replicas != nil { service.backends = [] }
    // A hub exports a Service only on request, which is needed if pods or clients look for it.
    service.isExported =
      plan.kubernetesServices.contains { $0.dependencies.contains(index) }
      || loads.contains { load in
        (load.isInCluster || load.mix.contains { $0.operation == .resolve })
          && load.service ?? index == index
      }
    return service
  }
}
