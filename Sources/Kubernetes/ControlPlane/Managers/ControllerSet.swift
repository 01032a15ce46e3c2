import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// A control loop, which acts on its manager's cache through rate-limited calls.
protocol Controller: Sendable {
  /// The name under which the controller makes its calls.
  var caller: Caller { get }
  /// The time at which `advance` must next be called.
  var nextDeadline: SimTime { get }

  /// Handles a change of the object `id`, which the cache already shows. Leases are not announced.
  mutating func observe(_ id: ObjectID, old: APIObject?, new: APIObject?, _ io: inout ControllerIO)
  mutating func complete(_ request: APIRequest, _ response: APIResponse, _ io: inout ControllerIO)
  /// Begins the work that is due.
  mutating func advance(_ io: inout ControllerIO, _ context: inout ClusterContext)
}

/// What the controllers of one manager read and write.
struct ControllerIO: Sendable {
  let settings: KubernetesSettings
  let layout: KubernetesLayout
  var now: SimTime
  var cache: ObjectCache
  /// The number of Events that the current controller has recorded.
  var newEvents: Int = 0
  /// The calls that have been made since they were last passed to their rate limiters.
  var calls: [APIRequest] = []

  mutating func call(_ verb: APIRequest.Verb, _ id: ObjectID, by caller: Caller, key: Int) {
    calls.append(APIRequest(verb, id, by: caller, key: key))
  }
}

extension RetryPolicy {
  /// The backoff of a key in a controller's work queue (client-go, util/workqueue).
  static let controller: RetryPolicy = RetryPolicy(base: .milliseconds(5), longest: .seconds(1_000))
}

/// The controllers of an active manager. Each has a rate limit of its own, which its Events also
/// spend (controller-manager, pkg/clientbuilder).
struct ControllerSet: Sendable {
  private var io: ControllerIO
  private var controllers: [any Controller]
  private let callers: [Caller]
  private var limiters: [ThrottledCalls]
  private var recorders: [EventRecorder]
  /// Whether a controller has had an input since `advance` was last called.
  private var hasInput: Bool = true
  private(set) var nextDeadline: SimTime = .zero

  /// Starts the controllers of the manager `process` on the objects of its first list.
  init(
    _ kind: ManagerKind, of process: ProcessID, _ versions: [StoredObject],
    _ context: inout ClusterContext
  ) {
    let (settings, layout) = (context.settings, context.layout)
    io = ControllerIO(
      settings: settings, layout: layout, now: context.now,
      cache: ObjectCache(nodeCount: layout.nodes.count))
    var draws = context.draws(for: process, .scheduler)
    // A manager that has been running since before the run is anywhere between two passes.
    let phase = context.now == .zero ? draws.duration(below: .seconds(5)) : .zero
    controllers =
      kind == .scheduler
      ? [PodScheduler(io, draws: draws)]
      : [
        NodeLifecycleController(io, delay: phase), TaintEvictionController(),
        DeploymentController(), ReplicaSetController(), EndpointSliceController(),
        GarbageCollector(),
      ] + Self.optionalControllers(io, &draws)
    callers = controllers.map(\.caller)
    recorders = callers.map { _ in EventRecorder() }
    limiters = callers.map { caller in
      var limit = caller == .scheduler ? RateLimit(perSecond: 50, burst: 100) : settings.callLimit
      // A deletion takes two calls, so the garbage collector's client has twice the rate.
      if caller == .garbageCollector { limit.rate *= 2 }
      return ThrottledCalls(limit)
    }
    observe(versions, &context)
  }

  /// Returns the controllers that only some clusters need. Each loop starts at a random phase.
  private static func optionalControllers(_ io: ControllerIO, _ draws: inout Draws)
    -> [any Controller]
  {
    var controllers: [any Controller] = []
    if io.layout.services.contains(where: \.isStateful)
      || io.layout.addOns?.workload == .statefulSet
    {
      controllers.append(StatefulSetController())
    }
    if let delay = io.settings.deletesLostNodesAfter {
      controllers.append(CloudNodeController(deletingAfter: delay, at: io.now, &draws))
    }
    if io.settings.deletesLostNodesAfter != nil || io.settings.outOfServiceAfter != nil {
      controllers.append(PodGarbageCollector(at: io.now, &draws))
    }
    if let settings = io.settings.autoscaler {
      controllers.append(ClusterAutoscaler(settings, io, &draws))
    }
    if io.layout.services.contains(where: { $0.maxReplicas != nil }) {
      controllers.append(PodAutoscaler(io, &draws))
    }
    return controllers
  }

  /// Brings the cache up to date with a list of all objects.
  mutating func observe(_ versions: [StoredObject], _ context: inout ClusterContext) {
    for id in versions.indices { observe(ObjectChange(id: id, version: versions[id]), &context) }
  }

  mutating func observe(_ change: ObjectChange, _ context: inout ClusterContext) {
    let (old, new) = (io.cache[change.id], change.version.object)
    guard io.cache.apply(change) else { return }
    if case .lease = new { return }
    (io.now, hasInput) = (context.now, true)
    for index in controllers.indices {
      controllers[index].observe(change.id, old: old, new: new, &io)
    }
  }

  mutating func complete(
    _ request: APIRequest, _ response: APIResponse, _ context: inout ClusterContext
  ) {
    (io.now, hasInput) = (context.now, true)
    guard let index = callers.firstIndex(of: request.caller) else {
      return recorders[request.key].completeWrite()
    }
    controllers[index].complete(request, response, &io)
    collectEvents(of: index)
  }

  private mutating func collectEvents(of index: Int) {
    recorders[index].record(io.newEvents)
    io.newEvents = 0
  }

  /// Returns the index of the rate limit that the controller at `index` spends.
  private func limiterIndex(of index: Int) -> Int {
    guard callers[index] == .taintEviction, !io.settings.version.hasSeparateTaintEviction else {
      return index
    }
    return callers.firstIndex(of: .nodeLifecycle) ?? index
  }

  mutating func advance(_ client: inout APIClient, _ context: inout ClusterContext) {
    guard hasInput || context.now >= nextDeadline else { return }
    (io.now, hasInput, nextDeadline) = (context.now, false, .distantFuture)
    for index in controllers.indices {
      controllers[index].advance(&io, &context)
      collectEvents(of: index)
    }
    for request in io.calls {
      guard let index = callers.firstIndex(of: request.caller) else {
        preconditionFailure("a controller called under another name")
      }
      let time = limiters[limiterIndex(of: index)].add(request, at: context.now)
      if time > context.now { context.report(.throttled(request.caller, until: time)) }
    }
    io.calls.removeAll(keepingCapacity: true)
    for index in controllers.indices {
      if let event = recorders[index].nextWrite(key: index, context.settings) {
        // The scheduler has a separate client for its Events.
        if callers[index] == .scheduler {
          client.send(event, &context)
        } else {
          limiters[limiterIndex(of: index)].add(event, at: context.now)
        }
      }
    }
    for index in controllers.indices {
      limiters[index].sendDueCalls(through: &client, &context)
      nextDeadline = min(
        nextDeadline, limiters[index].nextDeadline, controllers[index].nextDeadline)
    }
  }
}
