import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// The events of pods and services.
extension FederationState {
  /// Makes `cluster` export `service`, with the endpoints that are ready now.
  mutating func export(_ service: ServiceID, from cluster: ClusterID, _ engine: inout Engine) {
    engine.trace(.endpointsChanged(service: service.number, in: cluster))
    let mutations = discovery.export(service, from: cluster, ready: ready[service][cluster])
    transport.proposeUntracked(mutations, in: cluster, &engine)
  }

  /// Sets the number of ready endpoints of `service` in `cluster`, and publishes it at once.
  mutating func setEndpoints(
    _ service: ServiceID, _ cluster: ClusterID, ready: Int, _ engine: inout Engine
  ) {
    setRunningPods(ready, of: service, in: cluster, &engine)
    let mutations = discovery.publish(service, from: cluster, ready: ready)
    if !mutations.isEmpty { transport.proposeUntracked(mutations, in: cluster, &engine) }
  }

  /// Begins or ends a fault that leaves `service` with `count` endpoints in `cluster`.
  public mutating func setEndpointFault(
    _ count: Int, of service: ServiceID, in cluster: ClusterID, begins: Bool, _ engine: inout Engine
  ) {
    var counts = pods.members[service][cluster].faultCounts
    if begins {
      counts.append(count)
    } else if let index = counts.firstIndex(of: count) {
      counts.remove(at: index)
    }
    pods.members[service][cluster].faultCounts = counts
    let fixed = pods.staticEndpoints(of: service, in: cluster)
    guard fixed != nil || plan.services[service].replicas != nil else { return }
    // The pods of a lost region start when it returns.
    guard fixed != nil || !engine.isRegionLost(of: cluster) else { return }
    let ready = counts.min() ?? fixed ?? pods.desiredPodCount(of: service, in: cluster)
    if ready != self.ready[service][cluster] {
      setEndpoints(service, cluster, ready: ready, &engine)
    }
  }

  /// Publishes the changes that faults made to the endpoints of `cluster` while it had no leader.
  mutating func publishMissedEndpoints(of cluster: ClusterID, _ engine: inout Engine) {
    for case .endpoints(let index, cluster.number, _) in engine.plan.faults.map(\.kind) {
      let (service, store) = (ServiceID(index), transport.store(of: cluster, engine))
      guard let published = directory.readyEndpoints(of: service, in: cluster, seenBy: store),
        published != ready[service][cluster]
      else { continue }
      setEndpoints(service, cluster, ready: ready[service][cluster], &engine)
    }
  }

  /// Repeats the exports that the NOSPACE alarm has refused, if member `m` has just disarmed it.
  mutating func publishAgainIfDisarmed(at m: MemberIndex, _ engine: inout Engine) {
    let cluster = engine.cluster(of: m)
    guard transport.localMembers[cluster] == m, engine.members[m].store.alarms.isEmpty,
      engine.output.applied.contains(where: { $0.result?.effect == .alarmed })
    else { return }
    for service in ready.indices where directory.clusters(of: service).contains(cluster) {
      let published = directory.readyEndpoints(
        of: service, in: cluster, seenBy: engine.members[m].store)
      if published != ready[service][cluster], isExported(service, from: cluster, engine) {
        export(service, from: cluster, &engine)
      }
    }
  }

  /// Records how many pods of `service` really run in `cluster`.
  mutating func setRunningPods(
    _ count: Int, of service: ServiceID, in cluster: ClusterID, _ engine: inout Engine
  ) {
    pods.setReady(count, of: service, in: cluster, at: engine.now)
    updateCapacity(of: service, engine)
    engine.trace(.endpointsChanged(service: service.number, in: cluster))
    if tracedService == service { engine.trace(.running(pods: count), in: cluster) }
    checkDeletion(of: service, engine)
    reportPods(of: service, in: cluster, &engine)
  }

  /// Tells the agent of a cluster of `groups` the status of its pods, if the hub waits for them.
  private mutating func reportPods(
    of service: ServiceID, in cluster: ClusterID, _ engine: inout Engine
  ) {
    guard plan.tracksReadiness, !transport.isFull[cluster] else { return }
    let member = pods.members[service][cluster]
    let template = rollouts.template(of: service, revision: member.revision)
    let copy = template.value.running(pods.wanted[service][cluster])
    let status = WorkloadStatus(
      rolledOut: pods.isRolledOut(service, in: cluster) ? copy.identity : nil,
      readyPods: min(ready[service][cluster], 0xFFFF),
      revision: (member.status?.revision ?? Revision(2)).next)
    report(status, of: service, in: cluster, &engine)
  }

  /// Returns the answer of member `m` to a lookup of `service`. With a `cluster`, the lookup is for
  /// the pods in that cluster only.
  public mutating func endpoints(
    of service: ServiceID, at m: MemberIndex, in cluster: ClusterID?, _ engine: Engine
  ) -> ServiceAnswer {
    let (local, service) = (engine.cluster(of: m), engine.resolveAlias(service))
    if let cluster {
      return discovery.resolve(service, in: cluster, from: local, engine.members[m].store)
    }
    let (withdraws, lost) = (plan.staleEndpoints != .keep, withdrawnClusters(in: local, engine))
    let answer = discovery.resolve(service, from: local, omitting: lost, engine.members[m].store)
    if withdraws { checker.checkLookup(answer, omitted: lost, in: local, transport, engine) }
    if let key = tracedObject, let owner = engine.keys.catalogue.owner(of: key),
      directory.endpoints(of: service, in: owner) == key
    {
      engine.trace(.lookup(omitsObject: lost.contains(owner)), in: local)
    }
    return answer
  }

  /// Returns what member `m` would answer to a lookup of `service`, without making one.
  public func currentEndpoints(of service: ServiceID, at m: MemberIndex, _ engine: Engine)
    -> ServiceAnswer
  {
    let local = engine.cluster(of: m)
    return discovery.resolve(
      service, from: local, omitting: withdrawnClusters(in: local, engine), engine.members[m].store)
  }

  /// Returns the clusters whose endpoints `cluster` has withdrawn because it cannot reach them.
  public func withdrawnClusters(in cluster: ClusterID, _ engine: Engine) -> ClusterSet {
    plan.staleEndpoints == .keep
      ? ClusterSet() : transport.agents[cluster].unreachableSources(at: engine.now)
  }

  /// Handles the end of a pod's startup time.
  mutating func podStarted(_ service: ServiceID, in cluster: ClusterID, _ engine: inout Engine) {
    if pods.finishPodStartup(of: service, in: cluster, engine) {
      setEndpoints(service, cluster, ready: ready[service][cluster] + 1, &engine)
      recordStartedPod(of: service, in: cluster, &engine)
    }
    guard plan.tracksReadiness, !engine.isRegionLost(of: cluster) else { return }
    reconcilePods(of: service, in: cluster, &engine)
  }

  /// Records that another pod of `service` runs in `cluster`, which may be a stage of a failover.
  mutating func recordStartedPod(
    of service: ServiceID, in cluster: ClusterID, _ engine: inout Engine
  ) {
    guard let object = pods.objects[service] else { return }
    recordFailoverStage(.started, of: service, in: cluster, by: cluster.number, &engine)
    failover.recordReadyPod(of: object, .init(service: service, cluster: cluster), engine)
  }

  /// Removes the pods of a failed region, which cannot publish that change.
  mutating func losePods(in region: Int, _ engine: Engine) {
    for cluster in engine.groups.indices
    where engine.region(of: cluster) == region && !transport.isFull[cluster] {
      for service in pods.workloadServices where ready[service][cluster] > 0 {
        pods.setReady(0, of: service, in: cluster, at: engine.now)
      }
    }
  }

  /// Makes `cluster` run the pods that its new `copy` of a workload asks for.
  mutating func applyCopy(
    _ copy: Value, of service: ServiceID, in cluster: ClusterID, _ engine: inout Engine
  ) {
    pods.wanted[service][cluster] = copy.replicas
    if plan.tracksReadiness {
      let isDeleted = rollouts.latest(of: service).isDeletion
      let current = pods.members[service][cluster].revision
      let revision =
        !copy.isRemoval
        ? copy.templateNumber - 1 : isDeleted ? rollouts.latestRevision(of: service) : current
      pods.setTemplate(
        rollouts.template(of: service, revision: revision), revision: revision, of: service,
        in: cluster)
      if !transport.isFull[cluster] {
        recordRollout(.applied, of: service, copy, in: cluster, engine)
      }
    }
    reconcilePods(of: service, in: cluster, &engine)
    if transport.isFull[cluster] { return }
    // A cluster that recovers without its pods still has the endpoints that it published before.
    let published = directory.readyEndpoints(
      of: service, in: cluster, seenBy: transport.store(of: cluster, engine))
    let ready = ready[service][cluster]
    if published != ready { setEndpoints(service, cluster, ready: ready, &engine) }
  }

  /// Stops all pods of `cluster` because it has lost its hub, or lets them start again.
  mutating func fencePods(_ isFenced: Bool, in cluster: ClusterID, _ engine: inout Engine) {
    pods.isFenced[cluster] = isFenced
    if isFenced, let service = tracedService, pods.wanted[service][cluster] > 0 {
      engine.trace(.stopped, in: cluster)
    }
    reconcilePods(in: cluster, &engine)
  }

  /// Starts or ends a loss of the capacity of `service`.
  mutating func updateCapacity(of service: ServiceID, _ engine: Engine) {
    var needed =
      pods.objects[service] == nil ? nil : rollouts.latest(of: service).value.totalReplicas
    if plan.placement.division == .duplicated {
      let mayChange = engine.plan.steps.contains {
        if case .changePlacement = $0.kind { true } else { false }
      }
      let copies = (mayChange ? nil : plan.placement.clusters) ?? engine.groups.count - 1
      needed = needed.map { $0 * copies }
    }
    impact.updateCapacity(of: service, needed: needed, pods, engine)
  }

  /// Starts the missing pods of every service in `cluster`, and stops the surplus ones.
  mutating func reconcilePods(in cluster: ClusterID, _ engine: inout Engine) {
    for service in pods.workloadServices { reconcilePods(of: service, in: cluster, &engine) }
  }

  private mutating func reconcilePods(
    of service: ServiceID, in cluster: ClusterID, _ engine: inout Engine
  ) {
    if transport.isFull[cluster] { return requestPods(of: service, in: cluster) }
    let target = pods.desiredPodCount(of: service, in: cluster)
    if ready[service][cluster] > target { setEndpoints(service, cluster, ready: target, &engine) }
    pods.startMissingPods(of: service, in: cluster, &engine)
    reportPods(of: service, in: cluster, &engine)
  }

  /// Records that the failover of `service` to `cluster` has reached `stage`, as seen by
  /// `observer`: the index of a cluster, or of a client's region for `found` and `reached`.
  public mutating func recordFailoverStage(
    _ stage: FailoverMonitor.Stage, of service: ServiceID, in cluster: ClusterID, by observer: Int,
    _ engine: inout Engine
  ) {
    let target = FailoverMonitor.Target(service: service, cluster: cluster)
    guard failover.recordStageOnce(stage, of: target, seenBy: observer, engine),
      tracedService == service
    else { return }
    switch stage {
    case .published:
      engine.trace(.published(cluster), in: ClusterID(observer))
    case .found: engine.trace(.found(region: observer), in: cluster)
    case .reached: engine.trace(.reached(region: observer), in: cluster)
    case .detected, .evicted, .placed, .shown, .started, .returned, .mistaken: break
    }
  }
}
