import FedsimControlPlane
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimText

extension PlanBuilder {
  /// The cluster in which Argo CD runs; nil if each cluster has a controller of its own.
  var managementCluster: Int? {
    var whole = plan
    whole.groups = groups.map(\.plan)
    return whole.managementCluster
  }

  mutating func readGitOps() {
    guard let view = root.view("gitops") else { return }
    guard root.node("kubernetes") != nil else {
      return findings.add(
        .missingKey, "\"gitops\" needs Kubernetes clusters", at: root.caret("gitops"),
        help: "add \"kubernetes\", or give \"groups\" the federation preset argocd or fleet")
    }
    if federation?.strategy.hasHub == true {
      return findings.add(
        .conflictingKeys, "\"gitops\" cannot be used with a federation that has a hub",
        at: root.caret("gitops"),
        related: [(root.caret("federation"), "this also places the pods")],
        help: "write a scenario for each, and use \"fedsim compare\"")
    }
    var gitOps = read(ScenarioSchema.gitOpsKeys, from: view)
    gitOps.repository = region(view.node("repository"))
    if let cluster = gitOps.cluster, !plan.kubernetes.contains(where: { $0.group == cluster }) {
      findings.add(
        .unknownReference, "Argo CD must run in a cluster of \"kubernetes\"",
        at: view.caret("cluster"))
      gitOps.cluster = nil
    }
    if gitOps.settings.tool == .argocd { gitOps.settings.healthTimeout = nil }
    if gitOps.settings.tool == .flux, !view.has("workers") {
      gitOps.settings.workers = GitOpsSettings.fluxWorkers
    }
    if gitOps.settings.isCentral { gitOps.settings.skipAfter = nil }
    plan.gitOps = gitOps
    if groups.count > plan.kubernetes.count, root.node("groups") != nil {
      findings.add(
        .withoutEffect, "\"gitops\" deploys nothing to the clusters of \"groups\"",
        at: root.caret("gitops"), related: [(root.caret("groups"), "these are left out")],
        help: "for a fleet, replace \"gitops\" with the federation preset argocd or fleet")
    }
    warnOfUnusedKeys(gitOps.settings, view)
  }

  private mutating func warnOfUnusedKeys(_ settings: GitOpsSettings, _ view: ObjectView) {
    let (isFlux, isAlone) = (settings.tool == .flux, plan.kubernetes.count == 1)
    let rules: [(applies: Bool, keys: [String], reason: String)] = [
      (isFlux, ["cluster", "selfHeal", "perCluster"], "with Flux"),
      (isFlux && settings.healthTimeout == nil, ["workers"], "with Flux, unless \"wait\" is set"),
      (!isFlux, ["applyInterval", "wait"], "with Argo CD"),
      (!isFlux && settings.isPerCluster, ["cluster", "workers"], "with \"perCluster\""),
      (isAlone, settings.isCentral ? ["wave", "workers"] : ["wave"], "with only one cluster"),
      (settings.isCentral, ["skipAfter"], "with a central Argo CD, which skips no cluster"),
      (!settings.isCentral && settings.wave == nil, ["skipAfter"], "without \"wave\""),
      (
        settings.isCentral && settings.wave != nil && settings.selfHeals, ["selfHeal"],
        "with \"wave\", because a progressive sync turns automated syncs off"
      ),
    ]
    for rule in rules where rule.applies {
      for key in rule.keys { warnIfSet(key, in: view, rule.reason) }
    }
  }

  /// Gives each Kubernetes cluster its managed Deployments and its part of the GitOps tool.
  mutating func connectGitOps() {
    guard let gitOps = plan.gitOps else { return }
    let rollouts = (steps.map(\.plan) + defaultRollouts).flatMap(\.rollouts)
    let manager = managementCluster
    let managerRegions = plan.kubernetes.filter { $0.group == manager }.flatMap { cluster in
      let etcd = groups[cluster.group].plan
      return (cluster.machines(of: etcd) + cluster.restoredMachines).map { etcd.members[$0].region }
        + cluster.pools.map(\.region)
    }
    for (index, cluster) in plan.kubernetes.enumerated() {
      let first = cluster.initialDeployments(of: groups[cluster.group].plan)
      let firstLocal = first + cluster.services.count + deliveredDeploymentCount
      let named = rollouts.filter { $0.group == cluster.group }.map(\.change.deployment)
      let running = cluster.services.indices.filter { cluster.services[$0].replicas > 0 }
      var addOns = cluster.addOns ?? AddOnSettings()
      addOns.reservedDeployments = deliveredDeploymentCount
      addOns.managedDeployments = Set(
        named.filter { $0 < firstLocal } + running.map { first + $0 }
          + (cluster.services.isEmpty && first > 0 ? [0] : [])
      ).sorted()
      addOns.remoteRegions = Set(managerRegions).sorted()
      if manager ?? cluster.group == cluster.group,
        cluster.podNodeCount(of: groups[cluster.group].plan) > 0
      {
        addOns.workload = gitOps.settings.tool == .flux ? .deployment : .statefulSet
      }
      plan.kubernetes[index].addOns = addOns
    }
    guard plan.kubernetes.allSatisfy({ $0.addOns?.managedDeployments.isEmpty == true }),
      findings.errorCount == 0
    else { return }
    findings.add(
      .withoutEffect, "\"gitops\" has no effect, because no cluster has a Deployment",
      at: root.caret("gitops"), help: "add \"services\"")
  }
}
