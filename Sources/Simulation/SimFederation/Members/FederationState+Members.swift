import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// What the federation does with the notices of its Kubernetes clusters.
extension FederationState {
  public mutating func handle(
    _ notice: ClusterNotice, from cluster: ClusterID, _ engine: inout Engine
  ) {
    switch notice {
    case .commitEnded(let number, .done(let revision)):
      transport.awaitStore(revision, for: number)
      deliverAwaitedCommits(in: cluster, &engine)
    case .commitEnded(let number, .comparisonFailed): completeCommit(number, at: nil, &engine)
    case .commitEnded(let number, .failed) where engine.groups[cluster].isOutOfSpace:
      reportNoSpace(number, &engine)
    case .commitEnded(let number, .failed): reportCommitOutcomeUnknown(number, &engine)
    case .agent(let member, let region, let isServing, let isLeader):
      transport.setServing(isServing, cluster)
      relocateAgent(of: cluster, to: region, member: member, isLeader: isLeader, &engine)
      for service in ready.indices {
        publishListedEndpoints(of: service, in: cluster, &engine)
        recordEditOfCopy(of: service, in: cluster, &engine)
      }
    case .deployment(let service, let deployment, let revision):
      let spec = deployment.spec
      let template = spec.isEdited ? nil : rollouts.template(of: service, revision: spec.revision)
      let status = WorkloadStatus(
        rolledOut: deployment.isComplete ? template?.value.running(spec.replicas).identity : nil,
        readyPods: deployment.readyPods, revision: revision)
      report(status, of: service, in: cluster, &engine)
    case .edited(let service):
      pods.members[service][cluster].hasUnrecordedEdit = true
      recordEditOfCopy(of: service, in: cluster, &engine)
    case .listed(let service, let count, let asOf):
      discovery.recordListedPods(of: service, in: cluster, asOf: asOf)
      pods.members[service][cluster].listed = count
      publishListedEndpoints(of: service, in: cluster, &engine)
    case .running(let service, let count):
      let before = ready[service][cluster]
      if let object = pods.objects[service] {
        failover.recordPods(count, of: object, in: cluster, at: engine.now)
      }
      if count != before { setRunningPods(count, of: service, in: cluster, &engine) }
      if count > before { recordStartedPod(of: service, in: cluster, &engine) }
    }
  }

  /// Asks a Kubernetes cluster to run its copy of `service`, or no pod while it is fenced.
  mutating func requestPods(of service: ServiceID, in cluster: ClusterID) {
    let revision = pods.members[service][cluster].revision
    let template = rollouts.template(of: service, revision: revision)
    let spec = APIObject.Deployment.Spec(
      replicas: pods.isFenced[cluster] ? 0 : pods.wanted[service][cluster],
      template: template.podTemplate, defect: template.defect, revision: revision)
    transport.requests.append((cluster, .run(service, spec)))
  }

  /// Exports the endpoints that the EndpointSlice lists, unless the cluster's store has them.
  private mutating func publishListedEndpoints(
    of service: ServiceID, in cluster: ClusterID, _ engine: inout Engine
  ) {
    guard plan.services[service].isExported, transport.isLeading(cluster, engine),
      let listed = pods.members[service][cluster].listed.map({
        min($0, plan.services[service].reservedEndpoints)
      }),
      let published = directory.readyEndpoints(
        of: service, in: cluster, seenBy: transport.store(of: cluster, engine)),
      published != listed
        || discovery.hasUnpublishedPods(
          of: service, in: cluster, transport.store(of: cluster, engine))
    else { return }
    let mutations = discovery.publish(service, from: cluster, ready: listed)
    transport.proposeUntracked(mutations, in: cluster, &engine)
  }

  /// Marks the copy of `service` as edited, so that the agent corrects it as it does all drift.
  private mutating func recordEditOfCopy(
    of service: ServiceID, in cluster: ClusterID, _ engine: inout Engine
  ) {
    guard pods.members[service][cluster].hasUnrecordedEdit, let object = pods.objects[service],
      let copy = transport.store(of: cluster, engine).record(of: object), !copy.value.isRemoval
    else { return }
    let edited = Value(identity: 1, sizeInBytes: copy.value.sizeInBytes)
    engine.proposeLater(
      .mutations([.compareAndSwap(object, expected: copy.modRevision, edited)]),
      at: transport.localMembers[cluster])
  }

  /// Passes the `status` of a workload to the agent of `cluster`, if it has changed.
  mutating func report(
    _ status: WorkloadStatus, of service: ServiceID, in cluster: ClusterID, _ engine: inout Engine
  ) {
    let before = pods.members[service][cluster].status
    guard let object = pods.objects[service],
      (before?.rolledOut, before?.readyPods) != (status.rolledOut, status.readyPods)
    else { return }
    pods.members[service][cluster].status = status
    checker.recordHubInputChange(at: engine.now)
    guard transport.refreshAgentIfRunning(cluster, engine) else { return }
    stepAgent(cluster, .workloadChanged(object, status), &engine)
  }

  /// The member clusters of the hub's first workload, in the order of its waves.
  public var rolloutOrder: [ClusterID] {
    let object = pods.workloadServices.first.flatMap { pods.objects[$0] }
    return object.map { transport.agents[setup.center].rolloutOrder(of: $0) } ?? []
  }

  /// Returns what would keep a new change at the hub from the member `cluster`; nil if nothing.
  public func deliveryBlocker(of cluster: ClusterID, _ engine: Engine) -> Blocker? {
    guard transport.isLeading(setup.center, engine),
      engine.groups[setup.center].reachableLeader != nil
    else { return .hub }
    guard engine.groups[cluster].reachableLeader != nil else { return .noQuorum }
    guard let out = path(from: setup.center, to: cluster),
      let back = path(from: cluster, to: setup.center), !engine.isCut((out, back))
    else { return .partition }
    return transport.isLeading(cluster, engine) ? nil : .agent
  }
}

extension ServicePlan {
  /// The endpoints that one cluster can export, which leaves room for scaling and for a surge.
  var reservedEndpoints: Int {
    2 * max(mostReplicas, replicas ?? backends.reduce(0) { $0 + $1.endpoints })
  }
}
