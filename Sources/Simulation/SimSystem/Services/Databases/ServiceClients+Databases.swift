import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

// The last step of a call at a database, and why such a call fails.
extension ServiceClients {
  /// The interval at which a write without a standby checks whether it can be acknowledged.
  private static let waitInterval: SimDuration = .milliseconds(250)

  /// Acknowledges the write that `pod` has had since `call.writeTime`, or lets it wait for the
  /// replicas. A write whose answer is lost does not count as acknowledged.
  mutating func commit(
    _ call: inout CallAttempt, _ slot: UInt32, at pod: PodIndex, _ context: inout ClientContext
  ) {
    let (service, began, now) = (call.server.service, call.writeTime, context.now)
    guard states.takesWrites(pod, of: service), context.endpoints.answers(pod, at: now) else {
      return drop(&call, slot, .noLeader, &context)
    }
    let time = states.databases[service]?.commitTime(ofWriteAt: began, by: pod)
    guard time ?? .distantFuture <= now else {
      call.stage = .committing
      let next = min(time ?? .distantFuture, now + Self.waitInterval)
      return schedule(&call, slot, at: next, &context)
    }
    let caller = callers[Int(slot)].last
    let isCutOff =
      context.engine.network.isCut(
        network.path(from: call.server.place, to: caller?.place ?? call.entryPlace))
      || caller == nil
        && context.engine.network.isCut(network.paths(of: call.load, to: call.entryPlace).back)
    if !isCutOff { states.databases[service]?.acknowledge(writeAt: began, by: pod, at: now) }
    legs.add(now - began, to: .commit, of: call, context.engine)
    respond(&call, slot, &context)
  }

  /// Returns what a database is waiting for while `call` fails at it; nil if that is not known.
  func databaseBlocker(of call: CallAttempt, _ cause: CallFailure, _ context: ClientContext)
    -> Blocker?
  {
    let (service, table) = (call.server.service, context.endpoints)
    guard let database = states.databases[service], let group = database.group,
      let primary = database.primary, let pod = call.server.pod
    else { return nil }
    if cause == .timeout {
      let isStalled = pod != primary || !group.hasStandby(at: call.writeTime)
      return call.stage == .committing && isStalled ? .noStandby : nil
    }
    guard [.noLeader, .unreachable, .deadPod].contains(cause) else { return nil }
    // The caller has not heard of the promotion.
    if pod != primary, database.takesWrites(primary) { return .primaryCutOff }
    if let blocker = group.blocker { return blocker }
    guard !database.takesWrites(primary) else {
      return cause == .unreachable ? .primaryCutOff : nil
    }
    guard let lock = group.primary.lock else {
      let waitsForMark = services[service].replication == .primary && table.pods[primary].isReady
      return waitsForMark ? table.blocker(ofDeadPod: primary) : nil
    }
    let cluster = table.cluster(ofPod: primary)
    let state = cluster < table.states.count ? table.states[cluster] : ControlPlaneState()
    let own = group.view[group.primary.replica]
    let isStuck = own.isUp && (own.lockWrites.areLate || group.localCandidates.isEmpty)
    if isStuck, services[service].patroni.hasFailsafeMode { return .failsafeTimeout }
    if let blocker = state.blocker, blocker.stopsAPI { return blocker }
    guard isStuck else { return lock.isExpired ? nil : .lockExpiry }
    return state.hasSlowDisk ? .slowDisk : .lockRenewal
  }
}

extension ServiceStates {
  /// Returns whether `pod` accepts calls in its role, which a service without replication always
  /// does.
  func takesWrites(_ pod: PodIndex, of service: Int) -> Bool {
    databases[service]?.takesWrites(pod) ?? true
  }

  /// Returns the site at which the users of `load` call the managed database `service` directly:
  /// that of the newest primary which they can reach. Returns nil for any other service.
  func managedSite(of service: Int, for load: LoadIndex, _ context: ClientContext) -> SiteIndex? {
    guard services[service].isManaged, let database = databases[service],
      let primary = database.primary
    else { return nil }
    let reached = ([primary] + database.replacedPrimaries).first {
      !context.engine.isCut(network.paths(of: load, to: context.endpoints.place(ofPod: $0)))
    }
    return context.endpoints.siteOfPlace[context.endpoints.place(ofPod: reached ?? primary)]
  }
}
