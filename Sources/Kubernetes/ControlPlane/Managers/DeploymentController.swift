import FedsimControllers
import FedsimSimKernel

/// Moves a Deployment's replicas to the ReplicaSet of its current template, with a surge of 25% and
/// at most 25% unavailable (pkg/controller/deployment/rolling.go).
struct DeploymentController: Controller {
  private typealias Member = (id: ObjectID, set: APIObject.ReplicaSet)

  let caller: Caller = .deployment
  private var queue: ControllerQueue = ControllerQueue(workers: 5, retry: .controller)
  /// The calls that each sync in progress has yet to make, one after the other. Never iterated.
  private var remaining: [ObjectID: ArraySlice<APIRequest>] = [:]
  private(set) var nextDeadline: SimTime = .distantFuture

  mutating func observe(_ id: ObjectID, old: APIObject?, new: APIObject?, _ io: inout ControllerIO)
  {
    if new?.deployment != nil, !io.layout.isStatefulSet(id) { queue.add(id, at: io.now) }
    if let owner = (new ?? old)?.replicaSet?.owner { queue.add(owner, at: io.now) }
  }

  mutating func advance(_ io: inout ControllerIO, _ context: inout ClusterContext) {
    while let id = queue.take(at: io.now) {
      remaining[id] = sync(id, io.cache, &context)[...]
      makeNextCall(for: id, &io)
    }
    nextDeadline = queue.nextStart()
  }

  mutating func complete(_ request: APIRequest, _ response: APIResponse, _ io: inout ControllerIO) {
    guard response.isOK else {
      remaining[request.key] = nil
      return queue.fail(request.key, at: io.now)
    }
    if request.id != request.key { io.newEvents += 1 }
    makeNextCall(for: request.key, &io)
  }

  private mutating func makeNextCall(for id: ObjectID, _ io: inout ControllerIO) {
    if let request = remaining[id]?.popFirst() { return io.calls.append(request) }
    remaining[id] = nil
    queue.finish(id, at: io.now)
  }

  /// Returns the writes that bring the Deployment `id` one step closer to its spec.
  private func sync(_ id: ObjectID, _ cache: ObjectCache, _ context: inout ClusterContext)
    -> [APIRequest]
  {
    guard var deployment = cache[id]?.deployment else { return [] }
    var spec = deployment.spec
    spec.replicas = deployment.replicas
    var old: [Member] = cache.dependents(of: id).compactMap { id in
      cache[id]?.replicaSet.map { (id, $0) }
    }
    let newID = context.replicaSetID(of: id, template: spec.template)
    var new = APIObject.ReplicaSet(
      owner: id, template: spec.template, replicas: 0, defect: spec.defect)
    if let index = old.firstIndex(where: { $0.id == newID }) { new = old.remove(at: index).set }
    let room =
      spec.replicas + (spec.replicas + 3) / 4 - old.reduce(new.replicas) { $0 + $1.set.replicas }
    let before = new.replicas
    new.replicas = min(spec.replicas, before + max(0, room))
    if new.replicas == before || cache[newID] == nil { scaleDown(&old, beside: new, spec) }

    let all = [(id: newID, set: new)] + old
    let ready = all.reduce(0) { $0 + $1.set.status.ready }
    deployment.status = APIObject.Deployment.Status(
      observed: deployment.spec, replicas: all.reduce(0) { $0 + $1.set.status.replicas },
      updated: new.status.replicas, ready: ready,
      unavailable: max(0, all.reduce(0) { $0 + $1.set.replicas } - ready))
    let wanted = all.map { ($0.id, APIObject.replicaSet($0.set)) } + [(id, .deployment(deployment))]
    return wanted.filter { cache[$0.0] != $0.1 }.map { target, object in
      let update = APIRequest.Verb.write(
        .replace(object), expected: cache.version(of: target).revision)
      return APIRequest(
        cache[target] == nil ? .create(object) : update, target, by: caller, key: id)
    }
  }

  /// Removes the replicas of `old` ReplicaSets that availability allows, unready ones first.
  private func scaleDown(
    _ old: inout [Member], beside new: APIObject.ReplicaSet, _ spec: APIObject.Deployment.Spec
  ) {
    let minAvailable = spec.replicas - spec.replicas / 4
    var removable = old.reduce(new.status.ready) { $0 + $1.set.replicas } - minAvailable
    guard removable > 0 else { return }
    var surplus = old.reduce(new.status.ready) { $0 + $1.set.status.ready } - minAvailable
    for index in old.indices {
      let count = max(0, min(removable, old[index].set.replicas - old[index].set.status.ready))
      old[index].set.replicas -= count
      removable -= count
    }
    for index in old.indices {
      let count = max(0, min(surplus, removable, old[index].set.replicas))
      old[index].set.replicas -= count
      (surplus, removable) = (surplus - count, removable - count)
    }
  }
}
