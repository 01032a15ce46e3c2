import FedsimControllers
import FedsimSimKernel

/// Starts and stops a node's pods, and reports their status. Each report is a get and a patch, for
/// one pod after the other (kubelet, status/status_manager.go).
struct PodStatusReporter: Sendable {
  /// A pod whose object does not yet show what the kubelet knows.
  private struct PendingPod: Sendable {
    let id: ObjectID
    /// The newest known version of the pod.
    var version: StoredObject
    var readyAt: SimTime
    /// Whether its containers have crashed, which its object does not show yet.
    var isCrashUnreported: Bool = false
    /// The time from which a report is due; the distant future while one is in flight.
    var dueAt: SimTime
  }

  /// A delay that outlasts every run. The distant future would mark a report as in flight.
  private static let never: SimDuration = .seconds(1 << 30)

  /// The time from which the pods that the node had when it was switched on are running; nil until
  /// the kubelet has listed them.
  var runningFrom: SimTime?
  private var pending: [PendingPod] = []
  private var reportsInFlight: Int = 0
  private var calls: ThrottledCalls
  /// The time at which the next report may begin; the distant future if none can.
  private var nextReport: SimTime = .distantFuture

  init(_ limit: RateLimit) { calls = ThrottledCalls(limit) }

  var nextDeadline: SimTime { min(nextReport, calls.nextDeadline) }

  /// Handles a new version of a pod. Returns whether the kubelet starts a new pod because of it.
  mutating func observe(_ change: ObjectChange, _ context: ClusterContext) -> Bool {
    let (now, podStart) = (context.now, context.settings.podStart)
    nextReport = now
    if let index = pending.firstIndex(where: { $0.id == change.id }) {
      guard change.version.revision > pending[index].version.revision else { return false }
      pending[index].version = change.version
      if !needsStart(change.version), pending[index].dueAt != .distantFuture {
        pending[index].dueAt = now
      }
      return false
    }
    guard let pod = change.version.object?.pod, !pod.isServing else { return false }
    // A pod that has run before is still running, unless the node has restarted.
    var readyAt = pod.hasRun ? runningFrom ?? now + podStart : now + podStart
    let lacksVolume = context.heldVolumes.contains {
      $0.set == pod.deployment && $0.ordinal == pod.ordinal
    }
    if pod.defect == .unready || lacksVolume { readyAt = now + Self.never }
    let dueAt = context.settings.hasFakeKubelets && !pod.isTerminating ? max(now, readyAt) : now
    pending.append(
      PendingPod(id: change.id, version: change.version, readyAt: readyAt, dueAt: dueAt))
    return !pod.hasRun && !pod.isTerminating
  }

  /// Reports `pod` as not ready, and keeps it so until `start` is called.
  mutating func crash(_ pod: ObjectChange, at now: SimTime) {
    nextReport = now
    if !pending.contains(where: { $0.id == pod.id }) {
      pending.append(PendingPod(id: pod.id, version: pod.version, readyAt: now, dueAt: now))
    }
    for index in pending.indices where pending[index].id == pod.id {
      (pending[index].readyAt, pending[index].isCrashUnreported) = (now + Self.never, true)
    }
  }

  /// Starts a pod that has crashed, or that has waited for its volume.
  mutating func start(_ id: ObjectID, _ context: ClusterContext) {
    guard let index = pending.firstIndex(where: { $0.id == id }),
      pending[index].version.object?.pod?.defect != .unready
    else { return }
    (pending[index].readyAt, nextReport) = (context.now + context.settings.podStart, context.now)
    if pending[index].dueAt != .distantFuture {
      pending[index].dueAt = min(pending[index].dueAt, pending[index].readyAt)
    }
  }

  private func needsStart(_ version: StoredObject) -> Bool {
    version.object?.pod.map { !$0.isReady && !$0.isTerminating } ?? false
  }

  mutating func advance(_ client: inout APIClient, _ context: inout ClusterContext) {
    if context.now >= nextReport { beginReports(context) }
    calls.sendDueCalls(through: &client, &context)
  }

  private mutating func beginReports(_ context: ClusterContext) {
    pending.removeAll {
      $0.dueAt != .distantFuture
        && ($0.version.object == nil
          || $0.version.object?.pod?.isServing != false && !$0.isCrashUnreported)
    }
    nextReport = .distantFuture
    let isFake = context.settings.hasFakeKubelets
    while isFake || reportsInFlight == 0,
      let index = pending.indices.min(by: { pending[$0].dueAt < pending[$1].dueAt })
    {
      guard pending[index].dueAt <= context.now else {
        nextReport = pending[index].dueAt
        return
      }
      (pending[index].dueAt, reportsInFlight) = (.distantFuture, reportsInFlight + 1)
      let isTerminating = pending[index].version.object?.pod?.isTerminating == true
      let fake: APIRequest.Verb =
        isTerminating
        ? .delete(isFinal: true)
        : .patch(.podStatus(isReady: context.now >= pending[index].readyAt))
      calls.add(
        APIRequest(isFake ? fake : .get, pending[index].id, by: .podStatus), at: context.now)
    }
  }

  mutating func complete(_ request: APIRequest, _ response: APIResponse, _ context: ClusterContext)
  {
    let now = context.now
    guard let index = pending.firstIndex(where: { $0.id == request.id }) else {
      preconditionFailure("a pod was forgotten during its report")
    }
    if response.status.isAnswer, response.version.revision >= pending[index].version.revision {
      pending[index].version = response.version
    }
    if response.isOK, request.verb.isMutating { pending[index].isCrashUnreported = false }
    let (entry, pod) = (pending[index], pending[index].version.object?.pod)
    var next: APIRequest.Verb?
    switch (request.verb, response.isOK ? pod : nil) {
    case (.get, let pod?):
      let isReady = !pod.isTerminating && now >= entry.readyAt
      next = .patch(isReady ? .podStatus(isReady: true) : .containerStatus)
    case (.write, let pod?) where pod.isTerminating: next = .delete(isFinal: true)
    default: break
    }
    if let next {
      calls.add(APIRequest(next, entry.id, by: .podStatus), at: now)
      return
    }
    // The kubelet retries a failed report in its next periodic sync.
    var dueAt = needsStart(entry.version) ? entry.readyAt : now
    if !response.status.isAnswer { dueAt = now + .seconds(10) }
    (pending[index].dueAt, reportsInFlight, nextReport) = (
      max(now, dueAt), reportsInFlight - 1, now
    )
  }
}
