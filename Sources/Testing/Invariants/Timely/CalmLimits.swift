import SimKernel

/// The times that a subject keeps to while nothing disturbs it: no fault, no node down, no new
/// leader. What is nil is not asked for.
public struct CalmLimits: Hashable, Sendable {
  /// The time after which the session of a silent client ends, and not before.
  public var session: SimDuration?
  /// The longest that a get, put or compare-and-swap takes, from the call to the answer.
  public var answer: SimDuration?
  /// The longest that a follower takes to have an entry that its leader has.
  public var following: SimDuration?
  /// The longest that a sync takes on a disk that no fault slows. Where it is nil, nothing is asked
  /// for once a disk was slowed.
  public var sync: SimDuration?
  /// The longest that a leader goes on while it hears from no quorum. It holds under faults, too,
  /// unless they hold the leader up or change its clock.
  public var resigning: SimDuration?
  /// The least time after word from its leader in which a member votes for no other, unless the
  /// leader hands over. It holds under faults, too, unless they change the member's clock.
  public var loyalty: SimDuration?
  /// The time after a disturbance until the others hold again.
  public var rest = SimDuration.seconds(3)

  public init() {}
}
