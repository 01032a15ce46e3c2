import FedsimFederation
import FedsimKeyValue
import FedsimResults
import FedsimSimFederation
import FedsimSimKernel

/// When a hub has held back the Works of each object, and why.
struct WorkHolds: Sendable {
  private struct History: Sendable {
    var timeline: LagTimeline = LagTimeline(usual: WorkHolds.none)
    /// The hold that is in force, and the time up to which `timeline` has it.
    var latest: (hold: WorkHold, since: SimTime)?

    mutating func advance(to now: SimTime) {
      guard let (hold, since) = latest else { return }
      timeline.record(LagWait(.lag(hold.cause)), since: since, at: min(now, hold.end))
      timeline.record(WorkHolds.none, since: now, at: now)
      latest = (hold, now)
    }
  }

  /// Stands for the time in which the hub does not hold the object back.
  static let none: LagWait = LagWait(.lag(.transit))

  /// The objects that have been held back since all clusters last had them. Never iterated.
  private var histories: [KeyID: History] = [:]

  /// Records that `hold` keeps back the Works of `object` from `now` on, or that nothing does.
  mutating func record(_ hold: WorkHold?, of object: KeyID, at now: SimTime) {
    histories[object]?.advance(to: now)
    if let hold {
      histories[object, default: History()].latest = (hold, now)
    } else {
      histories[object]?.latest = nil
    }
  }

  mutating func forget(_ object: KeyID) { histories[object] = nil }

  /// Returns the holds of `object` until `now`; nil if there were none.
  mutating func timeline(of object: KeyID, until now: SimTime) -> LagTimeline? {
    guard !histories.isEmpty else { return nil }
    histories[object]?.advance(to: now)
    return histories[object]?.timeline
  }
}
