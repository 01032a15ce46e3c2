import FedsimControlPlane
import FedsimKeyValue
import FedsimResults
import FedsimSimKernel

/// Measures whether the nodes of one cluster have room for its pods, and how their number changes.
struct NodePoolObserver: Sendable {
  private let layout: KubernetesLayout
  private let settings: KubernetesSettings
  /// The replicas of all Deployments, and the number of nodes for pods that have power.
  private var replicas: Int
  private var poweredNodes: Int
  private var mostShort: Int = 0
  /// The replicas that autoscalers have added, now and at most.
  private var autoscaled: (now: Int, most: Int) = (0, 0)
  /// The number of nodes that have been missing since the last change, and the time of that change.
  private var shortage: (nodes: Int, since: SimTime) = (0, .zero)

  init(
    _ objects: ObjectCache, _ layout: KubernetesLayout, _ settings: KubernetesSettings,
    _ recorder: inout KubernetesRecorder
  ) {
    (self.layout, self.settings, poweredNodes) = (layout, settings, layout.workers.count)
    replicas = (0..<objects.idLimit).reduce(0) {
      $0 + (objects[$1]?.deployment?.replicas ?? 0)
    }
    if settings.autoscaler != nil { recorder.count(.autoscalerStopped, recorder.labels(), 0) }
    for region in Set(layout.nodes.map { layout.locations[$0].region }).ordered() {
      let labels = recorder.labels(region: region)
      if settings.autoscaler != nil { recorder.count(.nodesAdded, labels, 0) }
      if settings.deletesLostNodesAfter != nil { recorder.count(.nodesDeleted, labels, 0) }
    }
    updateShortage(at: .zero)
  }

  /// Handles `report`, which `objects` does not show yet.
  mutating func consume(
    _ report: ClusterReport, _ objects: ObjectCache, _ recorder: inout KubernetesRecorder
  ) {
    switch report {
    case .nodePower(let node, let isOn) where layout.podNodes.contains(node):
      poweredNodes += isOn ? 1 : -1
    case .scanSkipped:
      let interval = settings.autoscaler?.scanInterval ?? .zero
      recorder.count(.autoscalerStopped, recorder.labels(), interval.nanoseconds)
    case .committed(let change): observe(change, old: objects.version(of: change.id), &recorder)
    case .restored(let changes):
      for change in changes { observe(change, old: objects.version(of: change.id), &recorder) }
    default: return
    }
    updateShortage(at: recorder.now)
  }

  private mutating func observe(
    _ change: ObjectChange, old: StoredObject, _ recorder: inout KubernetesRecorder
  ) {
    let new = change.version.object
    replicas += (new?.deployment?.replicas ?? 0) - (old.object?.deployment?.replicas ?? 0)
    func added(_ object: APIObject?) -> Int {
      object?.deployment.map { $0.replicas - $0.spec.replicas } ?? 0
    }
    autoscaled.now += added(new) - added(old.object)
    autoscaled.most = max(autoscaled.most, autoscaled.now)
    guard new == nil || old.revision == Revision(0), let node = layout.node(of: change.id) else {
      return
    }
    let labels = recorder.labels(region: layout.location(ofNode: node).region)
    recorder.count(new == nil ? .nodesDeleted : .nodesAdded, labels)
  }

  /// A cluster that has lost all of its nodes has no use for further ones. They lose their power
  /// one by one, so a shortage counts only if it lasts.
  private mutating func updateShortage(at now: SimTime) {
    if now > shortage.since { mostShort = max(mostShort, shortage.nodes) }
    let needed = (replicas + settings.maxPods - 1) / settings.maxPods
    shortage = (poweredNodes == 0 && !layout.workers.isEmpty ? 0 : needed - poweredNodes, now)
  }

  func finish(_ recorder: inout KubernetesRecorder) {
    recorder.count(.nodesShort, recorder.labels(), Int64(max(mostShort, shortage.nodes)))
    guard layout.services.contains(where: { $0.maxReplicas != nil }) else { return }
    recorder.count(.podsAutoscaled, recorder.labels(), Int64(autoscaled.most))
  }
}
