import FedsimControlPlane
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimText

// The combinations of a Kubernetes service's keys that cannot work.
extension PlanBuilder {
  mutating func checkAutoscaling(of service: ServicePlan, _ view: ObjectView) {
    guard service.maxReplicas != nil else {
      return warnIfSet("targetUtilization", in: view, "without \"maxReplicas\"")
    }
    if service.podRate == nil {
      rejectIfSet(
        "maxReplicas", in: view, "needs \"podRate\"",
        help: "the autoscaler compares the calls that a pod serves with that rate")
    }
    if service.hasVolumes {
      rejectIfSet("maxReplicas", in: view, "cannot be used with \"volumes\" or \"replication\"")
    }
    if !(10_000...990_000).contains(service.targetUtilization) {
      rejectIfSet("targetUtilization", in: view, "must be between 1% and 99%")
    }
  }

  /// Checks the keys of `service` against the replicas that each cluster has of it.
  mutating func checkShares(of service: ServicePlan, counts: [Int], _ view: ObjectView) {
    if let most = service.maxReplicas, let largest = counts.max(), most < largest {
      rejectIfSet(
        "maxReplicas", in: view,
        "is below the \(largest.grouped) replicas that a cluster starts with")
    }
    if federation?.strategy.hasHub == true, service.replicas != nil {
      rejectIfSet(
        "maxReplicas", in: view, "cannot be used under a hub, which sets each member's replicas",
        help: "use \"gitops\", or give the service enough \"replicas\"")
    }
  }

  mutating func checkCallersInClusters() {
    for view in root.views("load") where view.flag("inCluster") == true && findings.errorCount == 0
    {
      var anyService = ServicePlan.defaults
      let empty = loadRegions(view).first { region in
        anyService.regions = [region]
        return plan.kubernetes.allSatisfy { workerCount(for: anyService, in: $0) == 0 }
      }
      guard let empty, !plan.kubernetesServices.isEmpty else { continue }
      rejectIfSet(
        "inCluster", in: view, "needs workers in \(quoted(regions[empty].name))",
        help: "remove that region from \"from\"")
    }
  }
}
