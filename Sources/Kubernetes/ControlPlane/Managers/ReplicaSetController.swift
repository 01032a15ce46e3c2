import FedsimControllers
import FedsimSimKernel

/// Creates and deletes the pods of ReplicaSets, and writes their status
/// (pkg/controller/replicaset/replica_set.go).
struct ReplicaSetController: Controller {
  /// The progress of one worker.
  private struct Sync: Sendable {
    /// The ReplicaSet with the status that the worker writes at the end.
    var set: APIObject.ReplicaSet
    var podsToCreate: Int = 0
    /// The size of the next batch of creations, which doubles after each success.
    var batch: Int = 1
    var callsInFlight: Int = 0
    var hasFailed: Bool = false
    var hasWrittenStatus: Bool = false
    var hasReadStatus: Bool = false
  }

  /// The changes that a sync has asked for and that the cache does not show yet.
  private struct Expectations: Sendable {
    var creations: Int = 0
    /// Never iterated.
    var deletions: Set<ObjectID> = []
  }

  /// The most pods that one sync creates or deletes.
  private static let burst: Int = 500

  let caller: Caller = .replicaSet
  private var queue: ControllerQueue = ControllerQueue(workers: 5, retry: .controller)
  /// The ReplicaSets whose sync can go on, in the order in which their calls ended.
  private var resumable: [ObjectID] = []
  // These three are never iterated.
  private var syncs: [ObjectID: Sync] = [:]
  private var expectations: [ObjectID: Expectations] = [:]
  /// The limit on Events about each ReplicaSet: 25, and then one in five minutes.
  private var eventLimits: [ObjectID: TokenBucket] = [:]
  private(set) var nextDeadline: SimTime = .distantFuture

  mutating func observe(_ id: ObjectID, old: APIObject?, new: APIObject?, _ io: inout ControllerIO)
  {
    if new?.replicaSet != nil { queue.add(id, at: io.now) }
    guard let owner = (new ?? old)?.pod?.owner else { return }
    if old == nil { expectations[owner]?.creations -= 1 }
    if new?.pod?.isTerminating != false { expectations[owner]?.deletions.remove(id) }
    queue.add(owner, at: io.now)
  }

  mutating func advance(_ io: inout ControllerIO, _ context: inout ClusterContext) {
    for id in resumable { resume(id, &io, &context) }
    resumable.removeAll()
    while let id = queue.take(at: io.now) { begin(id, &io, &context) }
    nextDeadline = queue.nextStart()
  }

  private mutating func begin(
    _ id: ObjectID, _ io: inout ControllerIO, _ context: inout ClusterContext
  ) {
    guard var set = io.cache[id]?.replicaSet else { return queue.finish(id, at: io.now) }
    let active = io.cache.dependents(of: id).filter { io.cache[$0]?.pod?.isTerminating == false }
    let ready = active.count { io.cache[$0]?.pod?.isReady == true }
    set.status = .init(observed: set.replicas, replicas: active.count, ready: ready)
    var sync = Sync(set: set)
    let expected = expectations[id] ?? Expectations()
    if expected.creations <= 0, expected.deletions.isEmpty, active.count != set.replicas {
      sync.podsToCreate = max(0, min(Self.burst, set.replicas - active.count))
      // Unscheduled pods go first, then those that are not ready, then the newest.
      let ranked = active.map { (rank: Self.deletionRank(io.cache[$0]?.pod), id: -$0) }
      let victims = ranked.ordered(by: <).prefix(
        max(0, min(Self.burst, active.count - set.replicas)))
      for victim in victims { io.call(.delete(isFinal: false), -victim.id, by: caller, key: id) }
      sync.callsInFlight = victims.count
      expectations[id] = Expectations(
        creations: sync.podsToCreate, deletions: Set(victims.map { -$0.id }))
    }
    syncs[id] = sync
    if sync.callsInFlight == 0 { resume(id, &io, &context) }
  }

  private static func deletionRank(_ pod: APIObject.Pod?) -> Int {
    pod?.node == nil ? 0 : pod?.isReady == true ? 2 : 1
  }

  /// Creates the next batch of pods, or else writes the status, or else ends the sync.
  private mutating func resume(
    _ id: ObjectID, _ io: inout ControllerIO, _ context: inout ClusterContext
  ) {
    guard var sync = syncs.removeValue(forKey: id) else { preconditionFailure("no sync to resume") }
    if sync.hasFailed {
      expectations[id]?.creations -= sync.podsToCreate
      sync.podsToCreate = 0
    }
    if sync.podsToCreate > 0 {
      sync.callsInFlight = min(sync.batch, sync.podsToCreate)
      (sync.podsToCreate, sync.batch) = (sync.podsToCreate - sync.callsInFlight, sync.batch * 2)
      let pod = APIObject.pod(.init(owner: id, deployment: sync.set.owner, defect: sync.set.defect))
      for _ in 0..<sync.callsInFlight {
        io.call(.create(pod), context.newID(), by: caller, key: id)
      }
    } else if !sync.hasWrittenStatus, let cached = io.cache[id]?.replicaSet,
      cached.status != sync.set.status
    {
      sync.hasWrittenStatus = true
      writeStatus(sync.set.status, of: id, over: io.cache.version(of: id), &io)
    } else {
      return sync.hasFailed ? queue.fail(id, at: io.now) : queue.finish(id, at: io.now)
    }
    syncs[id] = sync
  }

  private func writeStatus(
    _ status: APIObject.ReplicaSet.Status, of id: ObjectID, over version: StoredObject,
    _ io: inout ControllerIO
  ) {
    guard var set = version.object?.replicaSet else { preconditionFailure("no ReplicaSet to edit") }
    set.status = status
    io.call(.write(.replace(.replicaSet(set)), expected: version.revision), id, by: caller, key: id)
  }

  mutating func complete(_ request: APIRequest, _ response: APIResponse, _ io: inout ControllerIO) {
    let id = request.key
    guard var sync = syncs[id] else { preconditionFailure("a call outlived its sync") }
    defer { syncs[id] = sync }
    switch request.verb {
    case .write where !response.isOK && !sync.hasReadStatus:
      // A failed status update is tried once more, on a fresh copy.
      sync.hasReadStatus = true
      return io.call(.get, id, by: caller, key: id)
    case .get where response.isOK:
      return writeStatus(sync.set.status, of: id, over: response.version, &io)
    case .write, .get: break
    default:
      sync.callsInFlight -= 1
      if response.isOK {
        let fresh = TokenBucket(interval: .seconds(300), burst: 25)
        if eventLimits[id, default: fresh].take(at: io.now) == nil { io.newEvents += 1 }
      } else if expectations[id]?.deletions.remove(request.id) == nil, case .create = request.verb {
        expectations[id]?.creations -= 1
      }
    }
    if !response.isOK, response.status != .notFound { sync.hasFailed = true }
    if sync.callsInFlight == 0 { resumable.append(id) }
  }
}
