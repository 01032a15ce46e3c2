import FedsimKeyValue
import FedsimSimKernel

/// Turns users' changes of Deployments into requests, and follows them in etcd until they are done.
struct Rollouts: Sendable {
  private struct Progress: Sendable {
    let number: Int
    let deployment: ObjectID
    /// The revision of the spec that a controller is to apply; nil for a user's own change.
    var expected: Int?
    /// The spec that the rollout leads to; nil for a deletion, and until a controller applies it.
    var spec: APIObject.Deployment.Spec?
    /// The number of pods that the rollout adds, and the lowest ID that one of them can have.
    var added: Int = 0
    var firstPod: ObjectID = .max
    /// The numbers of those pods that have been created, bound and ready.
    var counts: [Int] = [0, 0, 0]
    /// The revision at which the last of them became ready.
    var readyAt: Revision?
    var reached: [RolloutStage] = []
  }

  /// The latest ID and spec of each Deployment, by the number of its name. Never iterated.
  private var deployments: [Int: (id: ObjectID, spec: APIObject.Deployment.Spec)] = [:]
  private var active: [Progress] = []
  /// The number of Deployments whose template is a bad version.
  private(set) var defectiveCount: Int = 0

  private static let podStages: [RolloutStage] = [.created, .bound, .ready]

  func deploymentID(named name: Int) -> ObjectID? { deployments[name]?.id }

  /// Records a Deployment that exists when the run begins.
  mutating func add(_ name: Int, id: ObjectID, _ spec: APIObject.Deployment.Spec) {
    deployments[name] = (id, spec)
  }

  /// Begins the rollout `number`, and returns its request. Returns nil after reporting a failure,
  /// if the Deployment is missing, or exists already when it is to be created.
  mutating func begin(
    _ change: DeploymentChange, number: Int, _ objects: ObjectCache, _ context: inout ClusterContext
  ) -> APIRequest? {
    var (change, known) = (change, deployments[change.deployment])
    let isManaged = context.layout.addOns?.managedDeployments.contains(change.deployment) == true
    if isManaged, let id = known?.id, let current = objects[id]?.deployment?.spec {
      known = (id, current)
      known?.spec.revision = APIObject.Deployment.Spec.edited
    }
    let before = known?.spec.replicas ?? 0
    let pods = change.action == .update ? before : abs(change.replicas - before)
    context.report(
      .rolloutBegan(number, change.action, deployment: known?.id ?? context.nextID, pods: pods))
    guard (known == nil) == (change.action == .create) else {
      context.report(.rolloutEnded(number, succeeded: false))
      return nil
    }
    if isManaged, change.action == .delete { (change.action, change.replicas) = (.scale, 0) }
    var (id, spec) = known ?? (context.newDeploymentID(), .init(replicas: 0))
    let added = change.action == .update ? before : change.replicas - before
    if change.action == .update {
      // Controllers and users number the templates of a managed Deployment by their rollouts.
      (spec.template, spec.defect) = (isManaged ? number + 1 : spec.template + 1, change.defect)
    }
    if change.action == .create || change.action == .scale { spec.replicas = change.replicas }
    let isDeletion = change.action == .delete
    deployments[change.deployment] = isDeletion ? nil : (id, spec)
    // A rollout that a later change has replaced can no longer complete.
    supersede(&context) { $0.deployment == id && $0.expected == nil }
    active.append(
      Progress(
        number: number, deployment: id, spec: isDeletion ? nil : spec, added: added,
        firstPod: context.nextID))
    let verb: APIRequest.Verb =
      switch change.action {
      case .create: .create(.deployment(.init(spec: spec, region: change.region)))
      case .scale, .update: .patch(.deploymentSpec(spec))
      case .delete: .delete(isFinal: true)
      }
    return APIRequest(verb, id, by: .user, key: number)
  }

  /// Begins the rollout `number`, whose spec a controller is going to apply with `revision`.
  mutating func expect(
    _ change: DeploymentChange, pods: Int, revision: Int, number: Int,
    _ context: inout ClusterContext
  ) {
    guard let id = deploymentID(named: change.deployment) else {
      preconditionFailure("a managed Deployment does not exist")
    }
    context.report(.rolloutBegan(number, change.action, deployment: id, pods: pods))
    context.report(.rolloutExpected(number))
    active.append(Progress(number: number, deployment: id, expected: revision))
  }

  mutating func recordFetch(upTo revision: Int, _ context: inout ClusterContext) {
    for index in active.indices where active[index].expected ?? .max <= revision {
      reach(.fetched, index, &context)
    }
  }

  mutating func drop(_ number: Int, _ context: inout ClusterContext) {
    guard let index = active.firstIndex(where: { $0.number == number }),
      !active[index].reached.contains(.complete)
    else { return }
    active.remove(at: index)
    context.report(.rolloutDropped(number))
  }

  private mutating func supersede(_ context: inout ClusterContext, where isOver: (Progress) -> Bool)
  {
    for rollout in active where isOver(rollout) && !rollout.reached.contains(.complete) {
      context.report(.rolloutEnded(rollout.number, succeeded: false))
    }
    active.removeAll(where: isOver)
  }

  /// Handles a new spec of the Deployment `id`, which a controller may have applied.
  private mutating func observeSpec(
    of id: ObjectID, old: APIObject.Deployment.Spec?, new: APIObject.Deployment.Spec?,
    _ context: inout ClusterContext
  ) {
    defectiveCount += (new?.defect == nil ? 0 : 1) - (old?.defect == nil ? 0 : 1)
    guard let old, let new, !new.isEdited else { return }
    supersede(&context) { rollout in
      rollout.deployment == id
        && rollout.expected.map { $0 < new.revision } ?? (old.isEdited && rollout.spec == old)
    }
    for index in active.indices
    where active[index].deployment == id && active[index].expected == new.revision {
      if active[index].spec == nil {
        active[index].added = new.replicas - (new.template == old.template ? old.replicas : 0)
        active[index].firstPod = context.nextID
        reach(.applied, index, &context)
      }
      active[index].spec = new
    }
  }

  /// Returns whether the rollout `number` is still followed.
  func isActive(_ number: Int) -> Bool { active.contains { $0.number == number } }

  /// Reports the stages that `change` completes. `objects` already shows it.
  mutating func observe(
    _ change: ObjectChange, old: APIObject?, _ objects: ObjectCache, _ context: inout ClusterContext
  ) {
    let specs = (old: old?.deployment?.spec, new: change.version.object?.deployment?.spec)
    if specs.old != specs.new {
      observeSpec(of: change.id, old: specs.old, new: specs.new, &context)
    }
    for index in active.indices {
      if let pod = change.version.object?.pod, pod.deployment == active[index].deployment,
        change.id >= active[index].firstPod
      {
        let advanced = [
          old == nil, pod.node != old?.pod?.node, pod.hasRun && old?.pod?.hasRun != true,
        ]
        for stage in 0..<3 where advanced[stage] {
          active[index].counts[stage] += 1
          guard active[index].counts[stage] == active[index].added else { continue }
          reach(Self.podStages[stage], index, &context)
          if stage == 2 { active[index].readyAt = change.version.revision }
        }
      }
      if case .endpointSlice(active[index].deployment, _, let asOf) = change.version.object,
        let readyAt = active[index].readyAt, asOf >= readyAt
      {
        reach(.inService, index, &context)
      }
    }
    checkCompletion(objects, &context)
  }

  /// Ends the rollouts whose Deployment is as they have asked.
  mutating func checkCompletion(_ objects: ObjectCache, _ context: inout ClusterContext) {
    for index in active.indices {
      let (id, deployment) = (
        active[index].deployment, objects[active[index].deployment]?.deployment
      )
      let isComplete =
        if let spec = active[index].spec {
          deployment?.spec == spec && deployment?.isComplete == true
        } else {
          active[index].expected == nil && deployment == nil
            && objects.version(of: id).revision > Revision(0)
            && ([id] + (context.replicaSetIDs[id] ?? [])).allSatisfy {
              objects[$0] == nil && objects.dependents(of: $0).isEmpty
            }
        }
      if isComplete { reach(.complete, index, &context) }
    }
    active.removeAll {
      $0.reached.contains(.complete) && ($0.readyAt == nil || $0.reached.contains(.inService))
    }
  }

  private mutating func reach(_ stage: RolloutStage, _ index: Int, _ context: inout ClusterContext)
  {
    guard !active[index].reached.contains(stage) else { return }
    active[index].reached.append(stage)
    context.report(.rolloutReached(active[index].number, stage))
    if stage == .complete { context.report(.rolloutEnded(active[index].number, succeeded: true)) }
  }
}
