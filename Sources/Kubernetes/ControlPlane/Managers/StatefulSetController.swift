import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// Keeps one pod for each ordinal of a StatefulSet, with the Parallel policy
/// (pkg/controller/statefulset/stateful_set_control.go).
///
/// A pod is replaced only when its object is gone. On an unreachable node it stays terminating, so
/// it is not replaced until the node returns or is deleted.
struct StatefulSetController: Controller {
  let caller: Caller = .statefulSet
  private var queue: ControllerQueue = ControllerQueue(workers: 5, retry: .controller)
  /// The calls in flight of each sync, and whether one of its calls has failed. Never iterated.
  private var syncs: [ObjectID: (calls: Int, hasFailed: Bool)] = [:]
  private(set) var nextDeadline: SimTime = .distantFuture

  mutating func observe(_ id: ObjectID, old: APIObject?, new: APIObject?, _ io: inout ControllerIO)
  {
    let set = new?.deployment != nil ? id : (new ?? old)?.pod?.deployment
    if let set, io.layout.isStatefulSet(set) { queue.add(set, at: io.now) }
  }

  mutating func advance(_ io: inout ControllerIO, _ context: inout ClusterContext) {
    while let id = queue.take(at: io.now) {
      let earlier = io.calls.count
      sync(id, &io, &context)
      if io.calls.count == earlier {
        queue.finish(id, at: io.now)
      } else {
        syncs[id] = (io.calls.count - earlier, false)
      }
    }
    nextDeadline = queue.nextStart()
  }

  private func sync(_ id: ObjectID, _ io: inout ControllerIO, _ context: inout ClusterContext) {
    guard var set = io.cache[id]?.deployment else { return }
    let (replicas, template) = (set.spec.replicas, Int16(truncatingIfNeeded: set.spec.template))
    let pods = io.cache.dependents(of: id).compactMap { id in io.cache[id]?.pod.map { (id, $0) } }
    var exists = Array(repeating: false, count: replicas)
    for (podID, pod) in pods {
      if pod.ordinal < replicas {
        exists[Int(pod.ordinal)] = true
      } else if !pod.isTerminating {
        io.call(.delete(isFinal: false), podID, by: caller, key: id)
      }
    }
    for ordinal in exists.indices where !exists[ordinal] {
      // The ID is kept until the cache shows its deletion, so a repeated creation conflicts.
      let known = context.statefulPodIDs[[id, ordinal]]
      let podID =
        known.flatMap { io.cache.version(of: $0).revision == Revision(0) ? $0 : nil }
        ?? context.newID()
      context.statefulPodIDs[[id, ordinal]] = podID
      let pod = APIObject.Pod(
        owner: id, deployment: id, ordinal: Int16(ordinal), template: template,
        defect: set.spec.defect)
      io.call(.create(.pod(pod)), podID, by: caller, key: id)
    }
    // A rolling update replaces one pod at a time, from the highest ordinal down.
    let (ready, outdated) = (pods.count { $1.isServing }, pods.filter { $1.template != template })
    if ready == replicas, pods.count == replicas,
      let (last, _) = outdated.max(by: { $0.1.ordinal < $1.1.ordinal })
    {
      io.call(.delete(isFinal: false), last, by: caller, key: id)
    }
    let status = APIObject.Deployment.Status(
      observed: set.spec, replicas: pods.count, updated: pods.count - outdated.count, ready: ready)
    guard status != set.status else { return }
    set.status = status
    let expected = io.cache.version(of: id).revision
    io.call(.write(.replace(.deployment(set)), expected: expected), id, by: caller, key: id)
  }

  mutating func complete(_ request: APIRequest, _ response: APIResponse, _ io: inout ControllerIO) {
    let id = request.key
    guard var sync = syncs.removeValue(forKey: id) else {
      preconditionFailure("a call outlived its sync")
    }
    sync = (sync.calls - 1, sync.hasFailed || !response.isOK)
    if sync.calls > 0 {
      syncs[id] = sync
    } else if sync.hasFailed {
      queue.fail(id, at: io.now)
    } else {
      queue.finish(id, at: io.now)
    }
  }
}
