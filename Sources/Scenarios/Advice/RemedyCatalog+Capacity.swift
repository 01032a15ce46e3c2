import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimText

extension RemedyCatalog {
  /// The changes that give the services more pods, or the pods a place to run. Each is tried only
  /// if the run has waited for what it changes.
  var forCapacity: [Remedy] {
    let lists = plan.services.indices.map(forPods) + [forNodes]
    return lists.joined() + (plan.services.contains(where: \.hasVolumes) ? [outOfService] : [])
      + together(lists.compactMap(\.first))
  }

  /// Returns one change that makes all of `parts`, and adds a missing balancer; empty if that is
  /// only one. An outage with several causes ends only when all of them are removed.
  private func together(_ parts: [Remedy]) -> [Remedy] {
    let lacksBalancer =
      highest(.callRootCauses, Labels.none.with(kind: CallFailure.noBalancer.rawValue)) > 0
    let all = parts + (lacksBalancer ? [anycast] : [])
    guard all.count > 1 else { return [] }
    var remedy = Remedy(
      field: all.map(\.field).listed, risk: all.first { !$0.risk.isEmpty }?.risk ?? "",
      addsPods: all.contains(where: \.addsPods))
    remedy.overrides = all.flatMap(\.overrides)
    return [remedy]
  }

  /// Returns whether calls, pods or a rollout have waited for any of `blockers`.
  private func hasWaited(for blockers: Blocker..., at service: String? = nil) -> Bool {
    let metrics: [Metric] =
      service == nil ? [.callRootCauses, .podOutageStage, .rolloutWaits] : [.callRootCauses]
    let filter = service.map { Labels.none.adding(.service, $0) } ?? .none
    return blockers.contains { blocker in
      metrics.contains { highest($0, filter.with(kind: blocker.rawValue)) > 0 }
    }
  }

  private func highest(_ metric: Metric, _ filter: Labels = .none) -> Int64 {
    outcome.value(metric, .value, filter: filter).present.max() ?? 0
  }

  private func forPods(ofService index: Int) -> [Remedy] {
    let service = plan.services[index]
    let path = "\(servicesPath).\(index)"
    let own = Labels.none.adding(.service, service.name)
    let (needed, moreNodes) = (highest(.neededReplicas, own), "The pods need more nodes.")
    var all: [Remedy] = []
    // Pods that wait for nodes never reach the limit, which may be too low all the same.
    if let limit = service.maxReplicas,
      hasWaited(for: .replicaLimit, .newNode, .noRoom, .nodeLimit, at: service.name)
    {
      all.append(
        Remedy(
          "\(path).maxReplicas=\(max(2 * Int64(limit), needed))",
          field: "HorizontalPodAutoscaler \(Upstream.maxReplicas)", risk: moreNodes, addsPods: true)
      )
    }
    if needed > 0, highest(.callFailures, own.with(kind: CallFailure.overload.rawValue)) > 0 {
      let field =
        service.maxReplicas == nil
        ? "Deployment \(Upstream.replicas)" : "HorizontalPodAutoscaler \(Upstream.minReplicas)"
      all.append(
        Remedy("\(path).replicas=\(needed)", field: field, risk: moreNodes, addsPods: true))
    }
    if hasWaited(for: .podAutoscaler, at: service.name) {
      all.append(
        Remedy(
          "\(path).targetUtilization=\(max(1, service.targetUtilization / 20_000))%",
          field: "HorizontalPodAutoscaler \(Upstream.averageUtilization)", risk: moreNodes,
          addsPods: true))
    }
    if service.replicas == 1,
      hasWaited(for: .onlyReplica, .noReplica, .oldPod, .volumeDetach, at: service.name)
    {
      all.append(
        Remedy(
          "\(path).replicas=3", "\(path).replication=\((service.replication ?? .primary).rawValue)",
          field: "replicas of \(service.name), with an operator that promotes one",
          risk: "A failover can lose the last writes.", addsPods: true))
    }
    return all
  }

  /// Whether an autoscaler is at its limit, and a cluster has no room for twice as many pods.
  private var lacksRoomForHigherLimits: Bool {
    let pods = plan.services.reduce(0) { $0 + 2 * ($1.maxReplicas ?? 0) }
    return hasWaited(for: .replicaLimit)
      && plan.kubernetes.contains {
        let room = $0.settings.maxPods - $0.settings.podsPerNode
        return $0.podNodeCount(of: plan.groups[$0.group]) * room < pods
      }
  }

  private var forNodes: [Remedy] {
    var all: [Remedy] = []
    let starts = plan.kubernetes.compactMap(\.settings.autoscaler?.nodeStart)
    if hasWaited(for: .newNode), starts.contains(where: { $0 > .seconds(30) }) {
      all.append(
        Remedy(
          "kubernetes.autoscaler.nodeStart=30s",
          field: "nodes that start sooner, as from a warm pool",
          risk: "Stopped machines cost money too."))
    }
    if hasWaited(for: .nodeLimit) {
      let nodes = plan.kubernetes.map { $0.podNodeCount(of: plan.groups[$0.group]) }.max() ?? 1
      let limit = plan.kubernetes.compactMap { $0.settings.autoscaler?.maxNodesPerZone }.max()
      all.append(
        Remedy(
          "kubernetes.autoscaler.maxNodesPerZone=\(2 * max(nodes, limit ?? 0))",
          field: "the maximum size of each node group"))
    }
    if hasWaited(for: .noRoom) || highest(.nodesShort) > 0 {
      all.append(Remedy("kubernetes.autoscaler=true", field: "Cluster Autoscaler"))
    }
    if hasWaited(for: .noRoom, .newNode, .nodeLimit) || lacksRoomForHigherLimits {
      let most = plan.kubernetes.map(\.settings.maxPods).max() ?? 0
      all.append(
        Remedy(
          "kubernetes.maxPods=\(2 * most)", field: "nodes with room for twice as many pods",
          risk: "The spare room costs money."))
    }
    if plan.services.contains(where: { $0.spread == .hard }) {
      all.append(
        Remedy(
          "services.spread=soft", field: "topologySpreadConstraints \(Upstream.whenUnsatisfiable)"))
    }
    return all
  }
}
