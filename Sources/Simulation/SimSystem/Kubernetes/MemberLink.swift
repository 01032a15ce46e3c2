import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Connects one Kubernetes cluster to its federation. It turns the agent's copies into Deployments,
/// and passes on what the cluster does with them.
struct MemberLink: Sendable {
  private struct Workload: Sendable {
    /// The number of the Deployment's name, and its ID.
    let name: Int
    let id: ObjectID
    /// The spec that the hub wants; nil if the hub does not manage the Deployment.
    var desired: APIObject.Deployment.Spec?
    var observed: APIObject.Deployment
    var isApplying: Bool = false
    /// Whether the next apply is to overwrite a manual edit.
    var overridesEdit: Bool = false
    var runningPods: Int?
  }

  private var workloads: IndexedTable<ServiceID, Workload>

  init(_ cluster: borrowing HostedCluster, _ plan: Plan) {
    let first = plan.kubernetes[cluster.index].initialDeployments(of: plan.groups[cluster.group])
    let model = cluster.model
    workloads = IndexedTable(
      (plan.federation?.services ?? []).enumerated().map { index, service in
        guard let id = model.deploymentID(named: first + index),
          let deployment = model.objects[id]?.deployment
        else { preconditionFailure("a service has no Deployment") }
        return Workload(
          name: first + index, id: id, desired: service.replicas == nil ? nil : deployment.spec,
          observed: deployment)
      })
  }

  mutating func handle(_ request: ClusterRequest, _ cluster: inout HostedCluster, at now: SimTime) {
    switch request {
    case .commit(let number, let mutations):
      let key = number.map { Int($0.generation) << 32 | Int($0.slot) } ?? -1
      cluster.model.commit(mutations, key: key, at: now)
    case .submit(let mutations): cluster.model.submit(mutations, at: now)
    case .run(let service, let spec):
      (workloads[service].desired, workloads[service].overridesEdit) = (spec, true)
      apply(service, &cluster, at: now)
    case .expectRollout(let step, let service, let action, let revision):
      // The hub's own record of the rollout counts the pods.
      cluster.model.expect(
        DeploymentChange(action, deployment: workloads[service].name), pods: 0, revision: revision,
        number: step, at: now)
    case .dropRollout(let step): cluster.model.dropRollout(step, at: now)
    }
  }

  mutating func handle(
    _ event: AddOnEvent, _ cluster: inout HostedCluster, _ context: inout ClientContext
  ) {
    switch event {
    case .leading: refresh(&cluster, &context)
    case .transactionEnded(let key, let outcome) where key >= 0:
      let number = CommitNumber(slot: UInt32(key & 0xFFFF_FFFF), generation: UInt32(key >> 32))
      context.tell(.commitEnded(number, outcome), from: cluster.group)
    case .observed(.local, let id, let deployment, let revision):
      guard let service = service(of: id) else { return }
      let isEdit = deployment.spec.isEdited && deployment.spec != workloads[service].observed.spec
      workloads[service].observed = deployment
      countPods(of: service, cluster, &context)
      guard workloads[service].desired != nil else { return }
      context.tell(.deployment(service, deployment, revision), from: cluster.group)
      if isEdit { context.tell(.edited(service), from: cluster.group) }
      apply(service, &cluster, at: context.now)
    case .listed(let id, let count, let asOf):
      guard let service = service(of: id) else { return }
      context.tell(.listed(service, count, asOf: asOf), from: cluster.group)
    case .applyEnded(.local, let id, let succeeded):
      guard let service = service(of: id), workloads[service].isApplying else { return }
      workloads[service].isApplying = false
      // A failed apply is repeated by the next `refresh`.
      if succeeded { apply(service, &cluster, at: context.now) }
    case .transactionEnded, .observed, .applyEnded: break
    }
  }

  /// Tells the federation the state of the agent and of the pods, and repeats failed applies.
  mutating func refresh(_ cluster: inout HostedCluster, _ context: inout ClientContext) {
    let notice = ClusterNotice.agent(
      member: cluster.watches[cluster.agentMachine].member,
      region: cluster.layout.locations[cluster.agentMachine].region,
      isServing: cluster.isAgentServing, isLeader: cluster.isAgentLeading)
    context.tell(notice, from: cluster.group)
    for service in workloads.indices {
      countPods(of: service, cluster, &context)
      apply(service, &cluster, at: context.now)
    }
  }

  private func service(of id: ObjectID) -> ServiceID? {
    workloads.indices.first { workloads[$0].id == id }
  }

  private mutating func apply(_ service: ServiceID, _ cluster: inout HostedCluster, at now: SimTime)
  {
    let workload = workloads[service]
    guard let desired = workload.desired, !workload.isApplying else { return }
    if workload.observed.spec == desired {
      workloads[service].overridesEdit = false
      return
    }
    guard cluster.isAgentLeading, workload.overridesEdit || !workload.observed.spec.isEdited else {
      return
    }
    workloads[service].isApplying = true
    cluster.model.apply(desired, to: workload.id, reads: 0, by: .local, at: now)
  }

  private mutating func countPods(
    of service: ServiceID, _ cluster: borrowing HostedCluster, _ context: inout ClientContext
  ) {
    let count =
      context.endpoints.runningCount(of: service.number, in: cluster.index)
      ?? workloads[service].observed.readyPods
    guard count != workloads[service].runningPods else { return }
    workloads[service].runningPods = count
    context.tell(.running(service, count), from: cluster.group)
  }
}

extension ClientContext {
  fileprivate mutating func tell(_ notice: ClusterNotice, from cluster: ClusterID) {
    federation?.handle(notice, from: cluster, &engine)
  }
}
