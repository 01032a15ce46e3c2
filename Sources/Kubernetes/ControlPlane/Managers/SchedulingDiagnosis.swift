/// Finds out why the scheduler has no node for a Pending pod.
public struct SchedulingDiagnosis: Sendable {
  public enum Obstacle: Sendable {
    /// No node that the pod may use has room.
    case noRoom
    /// A node has room, but the pod's spread constraint or the zone of its volume excludes it.
    case spread, volumeZone
  }

  private let layout: KubernetesLayout
  private let maxPods: Int
  private let constraints: PodConstraints

  public init(_ layout: KubernetesLayout, _ settings: KubernetesSettings) {
    (self.layout, maxPods, constraints) = (layout, settings.maxPods, PodConstraints(layout))
  }

  /// Returns what keeps `pod` from being bound; nil if a node could take it.
  public func obstacle(to pod: APIObject.Pod, in objects: ObjectCache) -> Obstacle? {
    let isAllowed = constraints.allowedZones(for: pod, in: objects) { _ in nil }
    let ready = layout.podNodes.filter { objects[layout.nodeID($0)]?.node?.isSchedulable == true }
    let allowed = ready.filter { isAllowed[constraints.zone[$0]] }
    if allowed.contains(where: { objects.pods(on: $0).count < maxPods }) { return nil }
    guard allowed.isEmpty, !ready.isEmpty, let index = layout.service(ofDeployment: pod.deployment)
    else { return .noRoom }
    let service = layout.services[index]
    return service.isStateful ? .volumeZone : service.hasHardSpread ? .spread : .noRoom
  }
}
