import FedsimControlPlane
import FedsimKeyValue
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// The time for which the pods of a lost node are missing.
extension PodObserver {
  /// Records that the pods of `node` run again, except those that have been evicted.
  mutating func endStops(on node: Int, _ recorder: inout KubernetesRecorder) {
    for id in objects.pods(on: node) where stopped[id] != nil {
      guard let pod = objects[id]?.pod else { continue }
      if pod.isServing || unpublished[pod.deployment]?.contains(where: { $0.pod == id }) == true {
        recorder.count(.podsDeadInService, labels(of: node, recorder))
      }
      if stopped[id]?.course == nil { endStop(of: id, &recorder) }
    }
    nodes[node].podsStoppedSince = nil
  }

  mutating func setCrashed(
    _ isCrashed: Bool, pod id: ObjectID, _ recorder: inout KubernetesRecorder
  ) {
    guard isCrashed else {
      if stopped[id]?.hasCrashed == true { endStop(of: id, &recorder) }
      return
    }
    guard let pod = objects[id]?.pod, let node = pod.node, stopped[id] == nil else { return }
    stopped[id] = StoppedPod(
      node: node, deployment: pod.deployment, since: recorder.now, hasCrashed: true)
    recorder.count(.podsStopped, labels(of: node, recorder))
    recorder.series.add(1, to: .podsStopped, recorder.labels(), at: recorder.now, isLevel: true)
  }

  mutating func endStop(of id: ObjectID, _ recorder: inout KubernetesRecorder) {
    guard let pod = stopped.removeValue(forKey: id) else { return }
    let labels = labels(of: pod.node, recorder)
    recorder.series.add(-1, to: .podsStopped, recorder.labels(), at: recorder.now, isLevel: true)
    recorder.sample(.podsStoppedFor, labels, since: pod.since)
    let course = course(of: pod)
    if course.nodeReturned != .distantFuture {
      recorder.sample(.podsRestartDelay, labels, since: course.nodeReturned)
    }
    outages.recordOutage(course, of: layout.service(ofDeployment: pod.deployment), at: recorder.now)
  }

  private func course(of pod: StoppedPod) -> PodOutages.Course {
    var course = pod.course ?? course(on: pod.node, of: pod.deployment, since: pod.since)
    course.incident.began = pod.since
    course.hasCrashed = pod.hasCrashed
    if pod.course == nil, nodes[pod.node].offSince == nil, !pod.hasCrashed {
      course.nodeReturned = nodes[pod.node].onSince
    }
    return course
  }

  /// Returns what would have kept a pod of `deployment` from the nodes that outlived `node`.
  private func obstacle(toReplacing deployment: ObjectID, on node: Int, since start: SimTime)
    -> Blocker?
  {
    guard let index = layout.service(ofDeployment: deployment) else { return nil }
    let (service, home) = (layout.services[index], layout.nodes[node])
    func isLost(_ other: Int) -> Bool {
      layout.spareNodes.contains(other) || nodes[other].offSince != nil
        || nodes[node].offSince == nil && nodes[other].onSince >= max(start, nodes[node].onSince)
    }
    func areLost(where isAllowed: (Int) -> Bool) -> Bool {
      layout.podNodes.allSatisfy { !isAllowed($0) || isLost($0) }
    }
    let regions =
      service.replicasByRegion.isEmpty ? service.regions : [layout.locations[home].region]
    if !service.isStateful, !regions.isEmpty,
      areLost(where: { regions.contains(layout.locations[layout.nodes[$0]].region) })
    {
      return .pinnedRegion
    }
    if service.isStateful || service.hasHardSpread, areLost(where: { layout.nodes[$0] == home }) {
      return service.isStateful ? .volumeZone : .spread
    }
    guard nodes[node].offSince == nil, nodes[node].onSince > start else { return nil }
    let room = layout.podNodes.reduce(0) {
      $0 + (isLost($1) ? 0 : settings.maxPods) - objects.pods(on: $1).count
    }
    return room < 0 ? .noRoom : nil
  }

  /// Returns how far a pod of `deployment` on `node` has got toward its eviction since `start`.
  func course(on node: Int, of deployment: ObjectID, since start: SimTime)
    -> PodOutages.Course
  {
    var incident = nodes[node].incident
    if incident.marked < start, objects[layout.nodeID(node)]?.node?.isReady == true {
      incident = Incident(began: start, takeover: max(start, lastTakeover), marked: .distantFuture)
    }
    var removal = objects[layout.nodeID(node)] == nil ? "nodeDeletion" : nil
    if let delay = settings.outOfServiceAfter, delay < settings.toleration {
      removal = removal ?? "outOfService"
    }
    if incident.tainted < incident.marked { incident.tainted = .distantFuture }
    return PodOutages.Course(
      incident: incident, toleratedFrom: max(incident.tainted, lastTakeover),
      removal: removal, obstacle: obstacle(toReplacing: deployment, on: node, since: start),
      isStateful: layout.service(ofDeployment: deployment).map { layout.services[$0].isStateful }
        ?? false)
  }

  /// Stops waiting for the replacements that a Deployment with this many `replicas` does not need.
  mutating func forgetEvictions(
    of deployment: ObjectID, beyond replicas: Int, _ recorder: inout KubernetesRecorder
  ) {
    guard !stopped.isEmpty else { return }
    let pods = objects.pods(of: deployment)
    let waiting = pods.compactMap { replacing[$0] } + (evictions[deployment] ?? [])
    let running = pods.count { objects[$0]?.pod?.isServing == true && stopped[$0] == nil }
    for eviction in waiting.dropFirst(max(0, replicas - running)) {
      endStop(of: eviction.pod, &recorder)
    }
  }

  /// Returns what keeps pods of `deployment` from starting or ending: "badVersion", "lostNodes" or
  /// "unscheduled"; nil for none of them.
  func obstacle(to deployment: ObjectID, at now: SimTime) -> String? {
    let pods = (0..<objects.idLimit).compactMap { objects[$0]?.pod }.filter {
      $0.deployment == deployment && !$0.isServing
    }
    if pods.contains(where: { $0.defect == .unready }) { return "badVersion" }
    if pods.contains(where: { $0.node == nil }) { return "unscheduled" }
    let isLost = pods.compactMap(\.node).contains {
      nodes[$0].offSince != nil || now - nodes[$0].lastContact > Self.contactLimit
    }
    return isLost ? "lostNodes" : nil
  }

  /// Records the stage of the oldest of the `open` outages, and of the oldest of each service.
  private func recordRemainingStages(of open: [StoppedPod], _ recorder: inout KubernetesRecorder) {
    func record(_ pods: [StoppedPod], as metric: Metric, _ labels: Labels) {
      guard let oldest = pods.min(by: { $0.since < $1.since }),
        let stage = outages.currentStage(of: course(of: oldest), at: recorder.now)
      else { return }
      recorder.records.markStillBlocked(metric, labels.with(kind: stage))
    }
    record(open, as: .podOutageStage, recorder.labels())
    for service in layout.services.indices {
      let own = open.filter { $0.deployment == layout.deploymentID(ofService: service) }
      record(own, as: .serviceOutageStage, recorder.labels(service: service))
    }
  }

  /// Closes the measurements that are in progress at the end of the run.
  mutating func finish(_ recorder: inout KubernetesRecorder) {
    var missing = 0
    // The pods of these Deployments are not all running. Never iterated.
    var incomplete: Set<ObjectID> = []
    for id in 0..<objects.idLimit {
      guard let deployment = objects[id]?.deployment else { continue }
      let ready = objects.pods(of: id).count {
        objects[$0]?.pod.map {
          $0.isServing && $0.node.flatMap { nodes[$0].podsStoppedSince } == nil
        }
          ?? false
      }
      missing += abs(deployment.replicas - ready)
      if ready < deployment.replicas { incomplete.insert(id) }
    }
    let lost = (0..<objects.idLimit).filter { stopped[$0] != nil }
    let open = lost.compactMap { stopped[$0] }.filter { incomplete.contains($0.deployment) }
    if let since = open.map(\.since).min() {
      recorder.records.markUnrecovered(
        .podsStoppedFor, recorder.labels(), age: recorder.now - since)
    }
    recordRemainingStages(of: open, &recorder)
    recorder.count(.podsMissing, recorder.labels(), Int64(missing))
    for node in nodes.indices {
      endSilence(of: node, &recorder)
      if nodes[node].podsStoppedSince != nil { endStops(on: node, &recorder) }
      for pod in objects.pods(on: node) where runningAfterEviction[pod] != nil {
        recorder.count(.podsStillRunning, labels(of: node, recorder))
        recordStop(ofEvicted: pod, &recorder)
      }
    }
    for id in lost { endStop(of: id, &recorder) }
    setRestrictions([], &recorder)
    outages.finish(&recorder)
  }
}
