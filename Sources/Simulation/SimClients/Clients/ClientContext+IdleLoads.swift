import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// The loads that send no request in a whole run, and why.
extension ClientContext {
  /// Records that a request of `load` is due now, and whether its clients are up to send it. A
  /// request at the last instant of the run has no effect, and does not count.
  @inline(__always) public mutating func recordDueRequest(of load: LoadIndex, isSent: Bool) {
    guard now < engine.end else { return }
    if isSent { loads[load].lastRequest = now } else { loads[load].hasMissedRequest = true }
  }

  /// Marks each load of the scenario that has no measured request from any of its regions.
  public func markIdleLoads() {
    let written = loads.filter { $0.plan.apiServerZone == nil && !$0.plan.isClientOfSteps }
    // These sets of names are never iterated.
    let senders = Set(written.filter { $0.lastRequest != nil }.map(\.plan.name))
    let measured = Set(written.filter(hasMeasuredRequest).map(\.plan.name))
    for load in written where !measured.contains(load.plan.name) {
      let cause = senders.contains(load.plan.name) ? .warmupOnly : causeOfIdleness(of: load)
      let labels = engine.plan.labels(
        cluster: load.cluster, region: load.plan.region, kind: cause.rawValue
      ).adding(.load, load.plan.name)
      let requests = Set(load.plan.mix.map(\.operation.idleRequest.rawValue)).ordered()
      for request in requests {
        engine.emit(.count(.idleLoad, labels.adding(.operation, request), 1))
      }
    }
  }

  private func hasMeasuredRequest(_ load: Load) -> Bool {
    guard let last = load.lastRequest else { return false }
    // A lease or a watch outlasts the request that has opened it.
    return last >= engine.measuredFrom || load.plan.mix.contains(where: \.operation.isHeld)
  }

  private func causeOfIdleness(of load: Load) -> IdleLoad.Cause {
    if load.hasMissedRequest { return .clientsDown }
    if engine.plan.isNeverDue(load.plan) { return .neverDue }
    guard case .closed = load.plan.arrivals else { return .rareArrivals }
    return load.plan.mix.contains { $0.operation == .lease } ? .leaseTiming : .thinkTime
  }
}

extension LoadPlan.Operation {
  fileprivate var idleRequest: IdleLoad.Request {
    switch self {
    case .put, .delete, .compareAndSwap, .txn, .deleteRange: .write
    case .update: .update
    case .linearizableGet, .linearizableRange: .read
    case .serializableGet, .serializableRange: .serializableRead
    case .resolve: .lookup
    case .call: .call
    case .lease: .keepAlive
    case .watch: .watch
    }
  }
}
