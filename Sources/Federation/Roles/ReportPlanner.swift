import FedsimKeyValue
import FedsimSimKernel

/// Decides what a member cluster writes to its hub, and which calls that takes.
struct ReportPlanner {
  let boxedCosts: Indirect<HubCosts?>
  private var costs: HubCosts? { @_transparent _read { yield boxedCosts.wrappedValue } }
  /// Whether the reports stand for the watches of a hub that pushes, and so are no calls.
  let isWatched: Bool
  let workloads: [KeyID: WorkloadStatus]
  let rollouts: [KeyID: MemberRole.StatusChanges]
  /// The revision of the hub that the copies must reflect before any of them can be reported.
  let leastRevision: Revision?

  func claim(of object: KeyID) -> RemoteCalls.Turn {
    .write(
      .claim(object), stamp: Revision(0), RemoteCalls.Script(isLimited: costs?.limitsClaims ?? true)
    )
  }

  func report(of key: KeyID, to hub: ClusterID, _ change: CopyChange?, _ context: AgentContext)
    -> RemoteCalls.Turn
  {
    let statusEvents = costs?.aggregation?.statusChange.events ?? 0
    if case (.readiness, let workload) = context.catalogue.meaning(of: key) {
      guard let status = workloads[workload] else { return .nothing }
      let script = RemoteCalls.Script(
        events: isWatched ? 0 : statusEvents, isLimited: !isWatched || costs == nil)
      return .write(.readiness(workload, status), stamp: status.revision, script)
    }
    // During a list, or within a frame, it is not known what the copies reflect.
    let cursor = MirrorCursor(context.store.record(of: context.catalogue.cursorKey(of: hub)))
    guard let reflected = cursor.reflected, reflected >= leastRevision ?? reflected else {
      return .later
    }
    var script = RemoteCalls.Script()
    if let change, let delivery = costs?[change] {
      let count = delivery.after + delivery.statusWrites
      (script.remoteBefore, script.isLimited) = (max(0, count - 1), count > 0)
      (script.conflicts, script.events) = (delivery.conflicts, delivery.events)
    }
    guard let end = rollouts[key]?.end else {
      return .write(.report(key), stamp: reflected, script)
    }
    (script.isLimited, script.events) = (true, script.events + statusEvents)
    return .write(context.now < end ? .condition(key) : .report(key), stamp: reflected, script)
  }
}
