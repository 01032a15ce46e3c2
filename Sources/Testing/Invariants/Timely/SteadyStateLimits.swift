import FedsimSimKernel

/// The time limits that the system under test must meet in steady state: with no fault, no node
/// down and no leader change. A nil limit is not checked.
public struct SteadyStateLimits: Hashable, Sendable {
  /// The minimum time for which the session of an idle client must stay valid.
  public var sessionLifetime: SimDuration?
  /// The maximum latency of a get, put or compare-and-swap. A request that its client gives up
  /// sooner is not judged.
  public var requestLatency: SimDuration?
  /// The maximum time for a follower to receive an entry that its leader has.
  public var replicationLag: SimDuration?
  /// The longest sync on a healthy disk. This is an assumption, and is not checked. If it is nil,
  /// no steady-state limit is checked after a disk has been slowed.
  public var syncLatency: SimDuration?
  /// The maximum time for which a leader may stay leader without messages from a quorum. It also
  /// applies under faults, unless they pause or slow the leader or change its clock.
  public var stepDownTime: SimDuration?
  /// The minimum time after a message from the leader during which a member must not vote for
  /// another candidate, except in a leadership transfer. It also applies under faults, unless they
  /// change the member's clock.
  public var leaderStickiness: SimDuration?
  /// The settling time after a disturbance before the steady-state limits apply again.
  public var settlingTime: SimDuration = .seconds(3)

  public init() {}
}
