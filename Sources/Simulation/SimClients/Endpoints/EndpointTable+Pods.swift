import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimSimEngine
import FedsimSimKernel

// The pods of one service in one cluster.
extension EndpointTable {
  public func cluster(ofPod pod: PodIndex) -> Int { sites[nodes[pods[pod].node].site].cluster }

  /// Returns the number of running pods of `service` in `cluster`; nil for an unknown service.
  public func runningCount(of service: Int, in cluster: Int) -> Int? {
    guard service < podsByService.count else { return nil }
    return podsByService[service].count { self.cluster(ofPod: $0) == cluster && isRunning($0) }
  }

  /// Returns whether `service` has a pod in the cluster `group` that `isWanted`.
  public func hasPod(of service: Int, in group: ClusterID, where isWanted: (PodIndex) -> Bool)
    -> Bool
  {
    podsByService[service].reversed().contains {
      groups[cluster(ofPod: $0)] == group && isWanted($0)
    }
  }

  /// Returns the pods in an export of the Kubernetes cluster `group`, which were ready at `asOf`.
  public func exportedPods(of service: Int, in group: ClusterID, asOf: Revision) -> [PodIndex] {
    guard let cluster = groups.firstIndex(of: group) else { return [] }
    let revision = max(asOf, initialRevisions[cluster])
    return podsByService[service].filter {
      self.cluster(ofPod: $0) == cluster && isListed($0, asOf: revision)
    }
  }

  /// Returns whether `group` has a ready pod of `service` that its export of `asOf` does not list.
  public func hasPod(of service: Int, in group: ClusterID, missingFromExport asOf: Revision) -> Bool
  {
    guard let cluster = groups.firstIndex(of: group) else { return false }
    let revision = max(asOf, initialRevisions[cluster])
    return hasPod(of: service, in: group) { pods[$0].isReady && !isListed($0, asOf: revision) }
  }

  /// Returns the pods whose addresses a caller has at `site`, given the `known` endpoints of
  /// `service`; nil if it has a stable address instead.
  public func addressedPods(of service: Int, at site: Int, among known: [SiteEndpoints])
    -> [PodIndex]?
  {
    guard let asOf = known.first(where: { $0.site == site })?.podsAsOf else { return nil }
    return exportedPods(of: service, in: ClusterID(site), asOf: asOf)
  }

  /// Returns the pods that `service` has ever had in `cluster`, and whether each is running.
  public func podStates(of service: Int, in cluster: Int) -> [(pod: PodIndex, isRunning: Bool)] {
    podsByService[service].filter { self.cluster(ofPod: $0) == cluster }.map { ($0, isRunning($0)) }
  }

  /// Returns the nodes in the layout of `cluster` on which a pod of `service` answers.
  public func answeringNodes(of service: Int, in cluster: Int, at now: SimTime) -> [Int] {
    podsByService[service].filter { self.cluster(ofPod: $0) == cluster && answers($0, at: now) }
      .map { pods[$0].node.number - nodeOffsets[cluster] }
  }

  /// Returns the pods in `cluster` that the fault with this index hits, with their nodes in its
  /// layout. The first call chooses them for all clusters, beginning with the leader. If too few
  /// pods run, it also takes those that earlier faults keep down.
  public mutating func victims(
    ofFault fault: Int, service: Int, group: Int?, count: Int, in cluster: Int
  )
    -> [(id: ObjectID, node: Int)]
  {
    if podsByFault[fault] == nil {
      let all = podsByService[service].filter { pod in
        let own = self.cluster(ofPod: pod)
        let exists = pods[pod].hasStarted && pods[pod].stopsAt == .distantFuture
        return exists && own < states.count
          && groups[own].number == group ?? groups[own].number
      }
      let (leader, running) = (leaders[service], all.filter(isRunning))
      let ranked =
        running.filter { $0 == leader } + running.filter { $0 != leader }
        + all.filter { !isRunning($0) }
      podsByFault[fault] = Array(ranked.prefix(count))
    }
    return (podsByFault[fault] ?? []).filter { self.cluster(ofPod: $0) == cluster }.map {
      (pods[$0].id, pods[$0].node.number - nodeOffsets[cluster])
    }
  }
}
