import FedsimHostileWorld
import FedsimSimKernel

/// Tracks the time since which a group has been free of faults, elections and other disturbances.
struct SteadyState: Sendable {
  /// The end of the last disturbance; `distantFuture` during one that has no end.
  private(set) var since = SimTime.zero
  /// Whether no clock has drifted, jumped or frozen so far.
  private(set) var areClocksTrue = true
  private var down = NodeSet()
  /// The longest time for which any fault so far has effects after it ends.
  private var longestLingering = SimDuration.zero

  /// Returns whether all nodes are up at `time`, and nothing has disturbed them for `rest`.
  func holds(at time: SimTime, after rest: SimDuration) -> Bool {
    down.isEmpty && time >= since && time - since >= rest
  }

  mutating func recordDisturbance(until time: SimTime) { since = max(since, time) }

  mutating func recordNodeStart(_ node: NodeID, at time: SimTime) {
    down.remove(node)
    recordDisturbance(until: time)
  }

  mutating func recordNodeStop(_ node: NodeID, at time: SimTime) {
    down.insert(node)
    recordDisturbance(until: time)
  }

  /// Records the start of `fault`. `sync` is the longest fsync on a healthy disk; nil if unknown.
  mutating func recordFaultStart(_ fault: Fault, sync: SimDuration?, at time: SimTime) {
    switch fault.kind {
    // Their lasting effects are reported as node and clock events.
    case .crash, .crashAtStep, .restart, .admin, .clockStep, .clockJump:
      recordDisturbance(until: time)
    case .overload: recordDisturbance(until: time + (fault.duration ?? .seconds(1)))
    default:
      longestLingering = max(longestLingering, Self.aftereffectDuration(of: fault, maxSync: sync))
      let isEndless = fault.duration == nil || longestLingering == Self.forever
      recordDisturbance(
        until: isEndless ? .distantFuture : time + (fault.duration ?? .zero) + longestLingering)
    }
  }

  private static let forever = SimDuration.seconds(1_000_000)

  /// Returns how long `fault` has effects after it ends, until the last delayed operation finishes.
  private static func aftereffectDuration(of fault: Fault, maxSync sync: SimDuration?)
    -> SimDuration
  {
    let added = SimDuration(nanoseconds: fault.number(.addNs))
    switch fault.kind {
    case .delay:
      let shape = LatencyShape(rawValue: fault.number(.shape)) ?? .exponential
      return added + SimDuration(nanoseconds: fault.number(.meanNs)) * shape.longest
    case .diskSlow:
      guard let sync else { return forever }
      let slowed = sync.nanoseconds / 1_000 * (fault.number(.scalePPM) / 1_000)
      return added + SimDuration(nanoseconds: slowed)
    case .clog: return fault.longestHold
    case .upgrade, .swizzle:
      return SimDuration(nanoseconds: fault.number(.staggerNs)) * Int64(2 * NodeID.limit)
    default: return .zero
    }
  }

  mutating func recordClockChange(_ clock: NodeClock, at time: SimTime) {
    recordDisturbance(until: time)
    if clock.driftPPM != 0 || clock.isFrozen || clock.local(at: time) != time {
      areClocksTrue = false
    }
  }

  /// Records that faults have ended among the nodes in `core`. Steady state resumes only if those
  /// are all the nodes.
  mutating func recordFaultsHealed(_ core: NodeSet, of nodes: Int, at time: SimTime) {
    since =
      core.count >= nodes && longestLingering < Self.forever
      ? time + longestLingering : .distantFuture
  }
}
