import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The controllers that carry the status of copies into Works, and from there into bindings and
/// templates. Only their calls are simulated, and an object gets its status when they are done.
struct StatusAggregator: Sendable {
  /// A controller with a work queue, in which the changes of a key merge while it waits.
  private struct Lane: Sendable {
    let workers: Int
    var queue: ArraySlice<KeyID> = []
    /// The calls of each key that waits for a worker, or for its current pass. Never iterated.
    var waiting: [KeyID: HubCosts.Step] = [:]
    var running: [(key: KeyID, step: HubCosts.Step, nextCall: SimTime)] = []

    var nextDeadline: SimTime { running.reduce(.distantFuture) { min($0, $1.nextCall) } }

    /// Queues `key`. Returns false if it was already waiting.
    mutating func add(_ key: KeyID, _ step: HubCosts.Step) -> Bool {
      guard waiting[key] == nil else { return false }
      waiting[key] = step
      if !running.contains(where: { $0.key == key }) { queue.append(key) }
      return true
    }

    /// Makes the calls that are due, until a key is finished. Returns that key.
    mutating func advance(callTime: SimDuration, _ limits: inout CallLimits, at now: SimTime)
      -> KeyID?
    {
      while running.count < workers, let key = queue.popFirst() {
        running.append((key, waiting.removeValue(forKey: key) ?? HubCosts.Step(), now))
      }
      while let index = running.firstIndex(where: { $0.nextCall <= now }) {
        guard running[index].step.calls > 0 else {
          let (key, step, _) = running.remove(at: index)
          limits.record(events: step.events, at: now)
          if waiting[key] != nil { queue.append(key) }
          return key
        }
        running[index].step.calls -= 1
        running[index].nextCall = limits.reserve(at: now) + callTime
      }
      return nil
    }
  }

  private let costs: HubCosts.Aggregation
  private let callTime: SimDuration
  private var works: Lane
  private var bindings: Lane
  /// The changes of workloads' statuses that a hub that pushes has yet to see, by Work.
  private var upcoming: BinaryHeap<(at: SimTime, work: KeyID)> = BinaryHeap { $0 < $1 }
  /// The number of unfinished passes and upcoming changes of each object. Never iterated.
  private var unfinished: [KeyID: Int] = [:]

  init(_ costs: HubCosts.Aggregation, callTime: SimDuration, workers: Int) {
    (self.costs, self.callTime) = (costs, callTime)
    (works, bindings) = (Lane(workers: workers), Lane(workers: workers))
  }

  var nextDeadline: SimTime {
    min(works.nextDeadline, bindings.nextDeadline, upcoming.first?.at ?? .distantFuture)
  }

  /// Returns whether some status of `object` has not reached its template yet.
  func isAggregating(_ object: KeyID) -> Bool { unfinished[object] != nil }

  /// Queues `object`, because the status of one of its Works has been written.
  mutating func workStatusChanged(of object: KeyID, _ catalogue: ObjectCatalogue) {
    let step = catalogue.isWorkload(object) ? costs.ofWorkload : costs.ofObject
    if bindings.add(object, step) { unfinished[object, default: 0] += 1 }
  }

  /// Queues the write of a Work's status, because a hub that pushes has seen its pods change.
  mutating func podsChanged(of object: KeyID, in member: ClusterID, _ catalogue: ObjectCatalogue) {
    add(catalogue.key(.work(member), of: object), of: object, costs.statusChange)
  }

  /// Queues the status writes that follow a push of `object` to `member`.
  mutating func pushed(
    _ object: KeyID, to member: ClusterID, _ change: CopyChange, _ delivery: HubCosts.Delivery,
    _ context: AgentContext
  ) {
    let work = context.catalogue.key(.work(member), of: object)
    if delivery.statusWrites > 0 {
      workStatusChanged(of: object, context.catalogue)
      add(work, of: object, HubCosts.Step(delivery.statusWrites + delivery.conflicts))
    }
    guard context.catalogue.isWorkload(object), let changes = costs.statusChanges(after: change)
    else { return }
    for number in 1...changes.count {
      upcoming.insert((context.now + changes.interval * Int64(number), work))
    }
    unfinished[object, default: 0] += changes.count
  }

  /// Makes the calls that are due, and passes each object whose status is complete to `finished`.
  mutating func advance(
    _ limits: inout CallLimits, _ context: AgentContext, finished: (KeyID) -> Void
  ) {
    let (now, catalogue) = (context.now, context.catalogue)
    while let (time, work) = upcoming.first, time <= now {
      _ = upcoming.removeFirst()
      let object = catalogue.meaning(of: work).object
      add(work, of: object, costs.statusChange)
      finishPass(of: object, finished)
    }
    while let work = works.advance(callTime: callTime, &limits, at: now) {
      let object = catalogue.meaning(of: work).object
      workStatusChanged(of: object, catalogue)
      finishPass(of: object, finished)
    }
    while let object = bindings.advance(callTime: callTime, &limits, at: now) {
      finishPass(of: object, finished)
    }
  }

  private mutating func add(_ work: KeyID, of object: KeyID, _ step: HubCosts.Step) {
    if works.add(work, step) { unfinished[object, default: 0] += 1 }
  }

  private mutating func finishPass(of object: KeyID, _ finished: (KeyID) -> Void) {
    guard let count = unfinished[object] else { preconditionFailure("a pass ended twice") }
    unfinished[object] = count > 1 ? count - 1 : nil
    if count == 1 { finished(object) }
  }
}
