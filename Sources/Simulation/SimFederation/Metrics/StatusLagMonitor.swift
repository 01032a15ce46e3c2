import FedsimFederation
import FedsimKeyValue
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Times the changes of a hub's objects until the hub has their status.
struct StatusLagMonitor: Sendable {
  /// For each object without a current status, the time of its oldest change that has none.
  private var waiting: [KeyID: SimTime] = [:]

  /// Records a change of an object at the hub. A deleted object gets no status.
  mutating func recordWrite(_ change: AppliedChange, at now: SimTime) {
    waiting[change.key] = change.identity == nil ? nil : waiting[change.key] ?? now
  }

  /// Records a write of the status of `object`, which counts if it is for the newest version.
  mutating func recordStatus(_ status: AppliedChange, of object: KeyID, _ engine: Engine) {
    guard let template = engine.members[status.member].store.record(of: object),
      status.identity == UInt64(template.modRevision.rawValue),
      let since = waiting.removeValue(forKey: object), since >= engine.measuredFrom
    else { return }
    engine.emit(.sample(.statusLag, .none, (engine.now - since).nanoseconds))
  }

  /// Records the changes that have no status at `end`.
  func finish(at end: SimTime, _ engine: Engine) {
    for since in waiting.values.ordered() where since >= engine.measuredFrom {
      engine.emit(.sample(.statusLag, .none, (end - since).nanoseconds))
    }
  }
}
