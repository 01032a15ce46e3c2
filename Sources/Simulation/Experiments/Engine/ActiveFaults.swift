import SimKernel
import SimNetwork

/// The state of a run's faults: the members that they struck, and the links that they change.
struct ActiveFaults: Sendable {
  /// Members each fault struck.
  var struck: [[MemberPlace]]
  /// Faults that change links now, in the order in which they began, and the links without them.
  var onLinks: [Int] = []
  var linksAtFirst: [RegionLink] = []
  var hasBegun: [Bool]
  /// The start of the last fault that may have stopped something in a region or cut it off, by
  /// region; looked up only.
  var beganIn: [Int: SimTime] = [:]
  /// The last fault in each region that its members cannot be reached for, while it lasts and
  /// afterwards; looked up only.
  var strikes: [Int: (began: SimTime, ended: SimTime)] = [:]
  /// The sides between which each fault refuses connections now, and whether both ways.
  var refusals: [(from: PartitionSide, to: PartitionSide, bothWays: Bool)?]
  /// The number of faults and operators' steps in force, and the time at which the last one ended.
  var inForce = 0
  var quietSince = SimTime.zero
  /// Whether an operator has begun a step.
  var hasOperators = false
  /// The time at which the last cut healed.
  var lastHeal = SimTime.beforeRun

  init(count: Int) {
    struck = Array(repeating: [], count: count)
    refusals = Array(repeating: nil, count: count)
    hasBegun = Array(repeating: false, count: count)
  }
}
