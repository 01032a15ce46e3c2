import FedsimSimKernel

/// Evicts the pods of a tainted node when their toleration ends, with a get, a patch and a delete
/// each (pkg/controller/tainteviction/taint_eviction.go).
///
/// The toleration counts from the time at which this controller saw the taint, so a new manager
/// starts it again. After five failed attempts, a pod stays until its node is tainted again or a
/// new manager takes over.
struct TaintEvictionController: Controller {
  private struct Timer: Sendable {
    let pod: ObjectID
    let node: Int
    /// The time at which the controller saw the taint that started the timer.
    let taintSeenAt: SimTime
    var dueAt: SimTime
    var attemptsLeft: Int = 5
  }

  let caller: Caller = .taintEviction
  /// The time at which each tainted node was first seen with its taint. Never iterated.
  private var taintSeenAt: [Int: SimTime] = [:]
  /// The running tolerations, and the evictions that wait to be tried again after a failure.
  private var timers: [FIFOQueue<Timer>] = [FIFOQueue(), FIFOQueue()]
  /// The timers of the evictions in flight. Never iterated.
  private var evicting: [ObjectID: Timer] = [:]

  var nextDeadline: SimTime {
    timers.reduce(.distantFuture) { min($0, $1.first?.dueAt ?? .distantFuture) }
  }

  mutating func observe(_ id: ObjectID, old: APIObject?, new: APIObject?, _ io: inout ControllerIO)
  {
    let isTainted = new?.node?.isTainted == true
    if isTainted != (old?.node?.isTainted == true), let node = io.layout.node(of: id) {
      taintSeenAt[node] = isTainted ? io.now : nil
      for pod in io.cache.pods(on: node) { startTimer(of: pod, on: node, io) }
    } else if let node = new?.pod?.node, old?.pod?.node == nil {
      startTimer(of: id, on: node, io)
    }
  }

  private mutating func startTimer(of pod: ObjectID, on node: Int, _ io: ControllerIO) {
    guard let seen = taintSeenAt[node] else { return }
    let dueAt = io.now + io.settings.toleration
    timers[0].append(Timer(pod: pod, node: node, taintSeenAt: seen, dueAt: dueAt))
  }

  mutating func advance(_ io: inout ControllerIO, _ context: inout ClusterContext) {
    for queue in timers.indices {
      while let timer = timers[queue].first, timer.dueAt <= io.now {
        _ = timers[queue].popFirst()
        guard taintSeenAt[timer.node] == timer.taintSeenAt, evicting[timer.pod] == nil,
          io.cache[timer.pod]?.pod?.isTerminating == false
        else { continue }
        evicting[timer.pod] = timer
        if queue == 0 { io.newEvents += 1 }
        let isMarkedFirst = io.settings.version.marksDisruptionTargets
        io.call(
          isMarkedFirst ? .get : .delete(isFinal: false), timer.pod, by: caller, key: timer.pod)
      }
    }
  }

  mutating func complete(_ request: APIRequest, _ response: APIResponse, _ io: inout ControllerIO) {
    let pod = request.id
    switch request.verb {
    case .get where response.isOK: io.call(.patch(.markDisrupted), pod, by: caller, key: pod)
    case .write where response.isOK: io.call(.delete(isFinal: false), pod, by: caller, key: pod)
    default:
      guard var timer = evicting.removeValue(forKey: pod), !response.status.isAnswer else { return }
      (timer.dueAt, timer.attemptsLeft) = (io.now + .milliseconds(10), timer.attemptsLeft - 1)
      if timer.attemptsLeft > 0 { timers[1].append(timer) }
    }
  }
}
