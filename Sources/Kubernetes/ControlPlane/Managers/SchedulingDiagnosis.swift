/// Finds out why the scheduler has no node for a Pending pod.
public struct SchedulingDiagnosis: Sendable {
  public enum Obstacle: Sendable {
    /// No node that the pod may use has room, and the cluster has no autoscaler.
    case noRoom
    /// No such node has room. The autoscaler can add one, or has added as many as it may.
    case newNode, nodeLimit
    /// A node has room, but the pod's spread constraint or the zone of its volume excludes it.
    case spread, volumeZone
    /// The pod may run only in regions that have no ready node.
    case pinnedRegion
  }

  private let layout: KubernetesLayout
  private let maxPods: Int
  private let hasAutoscaler: Bool
  private let constraints: PodConstraints

  public init(_ layout: KubernetesLayout, _ settings: KubernetesSettings) {
    self.layout = layout
    maxPods = settings.maxPods
    hasAutoscaler = settings.autoscaler != nil
    constraints = PodConstraints(layout)
  }

  /// Returns what keeps `pod` from being bound; nil if a node could take it.
  public func obstacle(to pod: APIObject.Pod, in objects: ObjectCache) -> Obstacle? {
    let isAllowed = constraints.allowedZones(for: pod, in: objects) { _ in nil }
    let ready = layout.podNodes.filter { objects[layout.nodeID($0)]?.node?.isSchedulable == true }
    let allowed = ready.filter { isAllowed[constraints.zone[$0]] }
    if allowed.contains(where: { objects.pods(on: $0).count < maxPods }) { return nil }
    if allowed.isEmpty, !ready.isEmpty, let index = layout.service(ofDeployment: pod.deployment) {
      if layout.services[index].isStateful { return .volumeZone }
      if layout.services[index].hasHardSpread { return .spread }
      let service = layout.services[index]
      if !service.regions.isEmpty || !service.replicasByRegion.isEmpty { return .pinnedRegion }
    }
    guard hasAutoscaler else { return .noRoom }
    let canGrow = layout.spareNodes.contains { spare in
      objects[layout.nodeID(spare)]?.node?.isSchedulable != true
        && allowed.contains { layout.nodes[$0] == layout.nodes[spare] }
    }
    return canGrow || allowed.isEmpty ? .newNode : .nodeLimit
  }
}
