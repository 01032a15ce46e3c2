import FedsimControlPlane
import FedsimKeyValue
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Follows the nodes and pods of one cluster through etcd's commits. It measures what happens to
/// them after a fault, and checks the invariants of binding and eviction.
struct PodObserver: Sendable {
  /// The gap between heartbeats from which a running node counts as out of contact.
  static let contactLimit: SimDuration = .seconds(25)

  /// The kinds of object whose lost changes matter after a recovery. A Deployment's is its spec.
  private static let countedKinds: [String] = ["Pod", "Deployment"]

  private(set) var objects: ObjectCache
  private(set) var lastTakeover: SimTime = .zero
  let layout: KubernetesLayout
  let settings: KubernetesSettings
  var nodes: [NodeHistory]
  private var restrictions: (reasons: [TaintRestriction], since: SimTime) = ([], .zero)
  var outages: PodOutages
  /// The number of nodes for pods that have power.
  private var poweredNodes: Int
  // These are by pod, and never iterated.
  private var createdAt: [ObjectID: SimTime] = [:]
  /// The eviction that each new pod makes up for.
  var replacing: [ObjectID: Eviction] = [:]
  private var leftService: Set<ObjectID> = []
  var stopped: [ObjectID: StoppedPod] = [:]
  /// The evicted pods that are still running, with the start of their node's trouble.
  var runningAfterEviction: [ObjectID: (node: Int, since: SimTime)] = [:]
  // These are by Deployment, and never iterated.
  /// The pods that have stopped serving, but that their EndpointSlice still lists.
  var unpublished: [ObjectID: [(pod: ObjectID, node: Int, revision: Revision)]] = [:]
  var evictions: [ObjectID: ArraySlice<Eviction>] = [:]

  init(
    _ objects: ObjectCache, _ layout: KubernetesLayout, _ settings: KubernetesSettings,
    _ recorder: inout KubernetesRecorder
  ) {
    (self.objects, self.layout, self.settings) = (objects, layout, settings)
    (outages, poweredNodes) = (PodOutages(layout, settings), layout.workers.count)
    nodes = layout.nodes.indices.map {
      NodeHistory(offSince: layout.spareNodes.contains($0) ? .zero : nil)
    }
    let counters: [Metric] = [
      .nodesLost, .nodesNotReady, .nodesHealthyNotReady, .nodesUnmanaged, .podsStopped,
      .podsOutOfService,
      .podsHealthyOutOfService, .podsDeadInService, .podsEvicted, .podsHealthyEvicted,
      .podsReplaced, .podsStillRunning,
    ]
    for region in Set(layout.locations.map(\.region)).ordered() {
      let labels = recorder.labels(region: region)
      let local = (0..<layout.workers.upperBound).filter {
        layout.location(ofNode: $0).region == region
      }
      recorder.count(.nodesTotal, labels, Int64(local.count))
      recorder.count(.podsTotal, labels, Int64(local.reduce(0) { $0 + objects.pods(on: $1).count }))
      for metric in counters { recorder.count(metric, labels, 0) }
    }
    for reason in TaintRestriction.allCases {
      recorder.count(.nodesTaintsRestricted, recorder.labels([.kind: reason.rawValue]), 0)
    }
  }

  /// Whether some pod has been created and is not ready yet.
  var arePodsStarting: Bool { !createdAt.isEmpty }

  /// Records the state of the control plane, and returns what keeps a Pending pod from a node.
  mutating func sample(_ state: ControlPlaneState, at now: SimTime) -> Blocker? {
    outages.sample(state, hasNodes: poweredNodes > 0, objects, at: now)
  }

  mutating func recordTakeover(at now: SimTime) {
    lastTakeover = now
    outages.recordTakeover(at: now)
  }

  func labels(of node: Int, _ recorder: KubernetesRecorder) -> Labels {
    recorder.labels(region: layout.location(ofNode: node).region)
  }

  private mutating func countOnce(
    _ metric: Metric, _ node: Int, _ recorder: inout KubernetesRecorder
  ) {
    guard !nodes[node].countedIn.contains(metric) else { return }
    nodes[node].countedIn.append(metric)
    recorder.count(metric, labels(of: node, recorder))
  }

  mutating func observe(_ change: ObjectChange, _ recorder: inout KubernetesRecorder) {
    let old = objects[change.id]
    objects.apply(change)
    switch (change.version.object, layout.node(of: change.id)) {
    case (.lease, let node?):
      endSilence(of: node, &recorder)
      nodes[node].lastHeartbeat = recorder.now
    case (.node(let new), let node?): observe(node: node, old: old?.node, new: new, &recorder)
    case (.pod(let new), _): observe(change, old: old?.pod, new: new, &recorder)
    case (.endpointSlice(let deployment, _, let asOf), _):
      publish(deployment, asOf: asOf, &recorder)
    case (.deployment(let new), _) where new.replicas < old?.deployment?.replicas ?? 0:
      forgetEvictions(of: change.id, beyond: new.replicas, &recorder)
    case (nil, let node?): nodes[node].wasDeleted = true
    case (nil, _):
      createdAt[change.id] = nil
      if old?.deployment != nil { forgetEvictions(of: change.id, beyond: 0, &recorder) }
      // An evicted pod is missing until its replacement is ready.
      if stopped[change.id]?.course == nil { endStop(of: change.id, &recorder) }
    default: break
    }
  }

  // MARK: Nodes

  private mutating func observe(
    node: Int, old: APIObject.Node?, new: APIObject.Node, _ recorder: inout KubernetesRecorder
  ) {
    let now = recorder.now
    if old?.isReady == true, !new.isReady {
      let began = nodes[node].offSince ?? recorder.troubleStart(after: nodes[node].lastHeartbeat)
      nodes[node].incident = Incident(began: began, takeover: max(began, lastTakeover), marked: now)
      countOnce(.nodesNotReady, node, &recorder)
      if nodes[node].podsStoppedSince == nil { countOnce(.nodesHealthyNotReady, node, &recorder) }
      recorder.sample(.nodesNotReadyAfter, labels(of: node, recorder), since: began)
      recorder.sample(.nodesSilentFor, labels(of: node, recorder), since: nodes[node].lastHeartbeat)
    }
    guard old?.isTainted != new.isTainted else { return }
    if new.isTainted {
      (nodes[node].incident.tainted, nodes[node].firstTaint) = (now, nodes[node].firstTaint ?? now)
      recorder.sample(
        .nodesTaintDelay, labels(of: node, recorder), since: nodes[node].incident.marked)
    } else if let first = nodes[node].firstTaint,
      now + settings.connectionTimeout - first < settings.toleration
    {
      // The controller's cache lags by less than a connection's timeout, so its timers are
      // canceled.
      nodes[node].firstTaint = nil
    }
  }

  /// Records the gap since the last contact of `node`, if it is running and the gap is long.
  mutating func endSilence(of node: Int, _ recorder: inout KubernetesRecorder) {
    let since = nodes[node].lastContact
    nodes[node].lastContact = recorder.now
    guard nodes[node].offSince == nil, recorder.now - since > Self.contactLimit else { return }
    countOnce(.nodesUnmanaged, node, &recorder)
    recorder.sample(.nodesUnmanagedFor, labels(of: node, recorder), since: since)
  }

  mutating func setPower(of node: Int, isOn: Bool, _ recorder: inout KubernetesRecorder) {
    endSilence(of: node, &recorder)
    nodes[node].offSince = isOn ? nil : recorder.now
    if layout.podNodes.contains(node) { poweredNodes += isOn ? 1 : -1 }
    if isOn {
      nodes[node].onSince = recorder.now
      return
    }
    countOnce(.nodesLost, node, &recorder)
    nodes[node].podsStoppedSince = nodes[node].podsStoppedSince ?? recorder.now
    for id in objects.pods(on: node) {
      recordStop(ofEvicted: id, &recorder)
      guard let pod = objects[id]?.pod, pod.hasRun, !pod.isTerminating, stopped[id] == nil
      else { continue }
      stopped[id] = StoppedPod(node: node, deployment: pod.deployment, since: recorder.now)
      recorder.count(.podsStopped, labels(of: node, recorder))
      recorder.series.add(1, to: .podsStopped, recorder.labels(), at: recorder.now, isLevel: true)
    }
  }

  mutating func setRestrictions(_ reasons: [TaintRestriction], _ recorder: inout KubernetesRecorder)
  {
    for reason in restrictions.reasons {
      let time = (recorder.now - restrictions.since).nanoseconds
      recorder.count(.nodesTaintsRestricted, recorder.labels([.kind: reason.rawValue]), time)
    }
    restrictions = (reasons, recorder.now)
    let name = reasons.isEmpty ? nil : Blocker.taintsRestricted.rawValue
    outages.restrictedTaints.enter(name, at: recorder.now)
  }

  // MARK: Pods

  private mutating func observe(
    _ change: ObjectChange, old: APIObject.Pod?, new: APIObject.Pod,
    _ recorder: inout KubernetesRecorder
  ) {
    guard let old else {
      createdAt[change.id] = recorder.now
      outages.pending.append(change.id)
      guard var eviction = evictions[new.deployment]?.popFirst() else { return }
      eviction.course.created = recorder.now
      replacing[change.id] = eviction
      stopped[eviction.pod]?.course = eviction.course
      return
    }
    // A replacement that is deleted before it has run passes its part to the next new pod.
    if new.isTerminating, let eviction = replacing.removeValue(forKey: change.id) {
      evictions[new.deployment, default: []].append(eviction)
    }
    if let first = old.node, first != new.node {
      recorder.records.addViolation(
        of: "kubernetes.bound-once", at: recorder.now,
        "pod \(change.id) left node \(first) without being deleted")
    }
    guard let node = new.node else { return }
    let isEvicted = new.isTerminating && !old.isTerminating && new.isDisrupted
    if old.isServing, !new.isServing, isEvicted || !new.isTerminating {
      unpublished[new.deployment, default: []].append((change.id, node, change.version.revision))
    }
    if isEvicted {
      recordEviction(of: change.id, new, on: node, &recorder)
    } else if new.isTerminating, !new.isDisrupted {
      endStop(of: change.id, &recorder)
    }
    if new.isDisrupted, !old.isDisrupted, !nodes[node].wasDeleted,
      settings.outOfServiceAfter == nil || nodes[node].podsStoppedSince == nil,
      nodes[node].firstTaint.map({ recorder.now - $0 < settings.toleration }) ?? true
    {
      recorder.records.addViolation(
        of: "kubernetes.toleration", at: recorder.now,
        "pod \(change.id) was evicted before its node had been tainted for "
          + "\(settings.toleration.text)"
      )
    }
    guard new.hasRun, let created = createdAt.removeValue(forKey: change.id) else { return }
    recorder.sample(.podStartup, recorder.labels(), since: created)
    guard let eviction = replacing.removeValue(forKey: change.id) else { return }
    recordReplacement(of: eviction, &recorder)
  }

  private mutating func publish(
    _ deployment: ObjectID, asOf: Revision, _ recorder: inout KubernetesRecorder
  ) {
    guard let waiting = unpublished.removeValue(forKey: deployment) else { return }
    if waiting.contains(where: { $0.revision > asOf }) {
      unpublished[deployment] = waiting.filter { $0.revision > asOf }
    }
    for (pod, node, revision) in waiting
    where revision <= asOf && objects[pod]?.pod?.isServing != true {
      guard leftService.insert(pod).inserted else { continue }
      let labels = labels(of: node, recorder)
      recorder.count(.podsOutOfService, labels)
      if nodes[node].podsStoppedSince == nil { recorder.count(.podsHealthyOutOfService, labels) }
      recorder.sample(.podsOutOfServiceAfter, labels, since: nodes[node].incident.began)
    }
  }

  private mutating func recordEviction(
    of id: ObjectID, _ pod: APIObject.Pod, on node: Int, _ recorder: inout KubernetesRecorder
  ) {
    let (labels, incident) = (labels(of: node, recorder), nodes[node].incident)
    recorder.count(.podsEvicted, labels)
    if nodes[node].podsStoppedSince == nil {
      recorder.count(.podsHealthyEvicted, labels)
      runningAfterEviction[id] = (node, incident.began)
    }
    recorder.sample(.podsEvictedAfter, labels, since: incident.began)
    var course = course(on: node, of: pod.deployment, since: incident.began)
    course.evicted = recorder.now
    // A taint that was removed too late for the eviction leaves no time in the incident.
    if course.incident.tainted == .distantFuture, course.removal == nil {
      course.incident.tainted = incident.marked
      course.toleratedFrom = max(incident.marked, lastTakeover)
    }
    stopped[id]?.course = course
    evictions[pod.deployment, default: []].append(Eviction(pod: id, node: node, course: course))
  }

  /// Records that `pod` has stopped, if it was running when it was evicted.
  mutating func recordStop(ofEvicted pod: ObjectID, _ recorder: inout KubernetesRecorder) {
    guard let (node, since) = runningAfterEviction.removeValue(forKey: pod) else { return }
    recorder.sample(.podsTerminatedAfter, labels(of: node, recorder), since: since)
  }

  /// Takes objects back to the versions that a recovery of etcd has kept, and counts what is lost.
  mutating func restore(_ changes: [ObjectChange], _ recorder: inout KubernetesRecorder) {
    for kind in Self.countedKinds {
      recorder.count(.objectsLost, recorder.labels([.kind: kind]), 0)
    }
    for change in changes {
      let (old, new) = (objects[change.id], change.version.object)
      objects.apply(change)
      if old != new, let kind = (new ?? old).map({ APIObject.kindNames[$0.kindIndex] }),
        Self.countedKinds.contains(kind),
        old?.deployment?.spec != new?.deployment?.spec || kind != "Deployment"
      {
        recorder.count(.objectsLost, recorder.labels([.kind: kind]))
      }
      if new?.node?.isTainted == true, let node = layout.node(of: change.id) {
        nodes[node].firstTaint = nodes[node].firstTaint ?? recorder.now
      }
      guard old?.pod != nil else { continue }
      if new?.pod?.isTerminating != true {
        runningAfterEviction[change.id] = nil
        stopped[change.id]?.course = nil
      }
      guard new == nil else { continue }
      (createdAt[change.id], replacing[change.id]) = (nil, nil)
      endStop(of: change.id, &recorder)
    }
  }

  private mutating func recordReplacement(
    of eviction: Eviction, _ recorder: inout KubernetesRecorder
  ) {
    let labels = labels(of: eviction.node, recorder)
    recorder.count(.podsReplaced, labels)
    recorder.sample(.podsReplacedAfter, labels, since: eviction.course.incident.began)
    endStop(of: eviction.pod, &recorder)
    outages.recordReplacement(eviction.course, at: recorder.now)
  }
}
