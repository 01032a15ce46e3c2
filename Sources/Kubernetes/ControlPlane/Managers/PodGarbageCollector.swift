import FedsimSimKernel

/// Removes the pods of deleted Nodes one after the other, with a patch and a forced delete each.
/// Neither a toleration nor a zone's rate applies (pkg/controller/podgc, gcOrphaned). The pods of a
/// node that is out of service are removed in the same way (gcTerminating).
struct PodGarbageCollector: Controller {
  /// The pause between two passes, and the time for which a Node has to be missing.
  static let pause: SimDuration = .seconds(20)
  static let quarantine: SimDuration = .seconds(40)

  let caller: Caller = .podGarbageCollector
  /// The pass in which each deleted Node with pods was first missed. Never iterated.
  private var missedAt: [Int: SimTime] = [:]
  /// The pods that the pass in progress has yet to remove.
  private var orphans: ArraySlice<ObjectID> = []
  /// The start of the next pass; the distant future during a pass.
  private(set) var nextDeadline: SimTime

  init(at now: SimTime, _ draws: inout Draws) {
    nextDeadline = now + draws.duration(below: Self.pause)
  }

  func observe(_ id: ObjectID, old: APIObject?, new: APIObject?, _ io: inout ControllerIO) {}

  mutating func advance(_ io: inout ControllerIO, _ context: inout ClusterContext) {
    guard io.now >= nextDeadline else { return }
    nextDeadline = .distantFuture
    for node in io.layout.podNodes {
      if io.cache[io.layout.nodeID(node)]?.node?.isReady == false, context.isOutOfService(node) {
        orphans += io.cache.pods(on: node)
      }
      let pods = io.cache[io.layout.nodeID(node)] == nil ? io.cache.pods(on: node) : []
      missedAt[node] = pods.isEmpty ? nil : missedAt[node] ?? io.now
      if let since = missedAt[node], io.now - since >= Self.quarantine { orphans += pods }
    }
    removeNextPod(&io)
  }

  private mutating func removeNextPod(_ io: inout ControllerIO) {
    guard let pod = orphans.popFirst() else {
      nextDeadline = io.now + Self.pause
      return
    }
    io.call(.patch(.markDisrupted), pod, by: caller, key: pod)
  }

  mutating func complete(_ request: APIRequest, _ response: APIResponse, _ io: inout ControllerIO) {
    guard case .write = request.verb, response.isOK else { return removeNextPod(&io) }
    io.call(.delete(isFinal: true), request.id, by: caller, key: request.id)
  }
}
