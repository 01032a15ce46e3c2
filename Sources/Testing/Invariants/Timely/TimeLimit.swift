import FedsimHostileWorld
import FedsimSimKernel

/// A time limit that a test can declare, named as its setting is. Each applies only in certain
/// situations, so a run counts how often it was judged.
package enum TimeLimit: String, CaseIterable, Sendable {
  case requestLatency, replicationLag, stepDownTime, leaderStickiness, sessionLifetime
  case electionDeadline

  /// The code of the invariant that enforces the limit.
  package var code: String {
    switch self {
    case .requestLatency: ExtendedInvariant.l7.rawValue
    case .replicationLag: ExtendedInvariant.l6.rawValue
    case .stepDownTime: ExtendedInvariant.l9.rawValue
    case .leaderStickiness: ExtendedInvariant.l11.rawValue
    case .sessionLifetime: ExtendedInvariant.x3.rawValue
    case .electionDeadline: Invariant.l3.rawValue
    }
  }

  /// What one judgment is about, as a noun whose plural ends in "s".
  package var unit: String {
    switch self {
    case .requestLatency: "request"
    case .replicationLag: "append"
    case .stepDownTime: "leader check"
    case .leaderStickiness: "vote request"
    case .sessionLifetime: "expired session"
    case .electionDeadline: "election"
    }
  }

  /// Returns the witness with which an observer reports `count` judgments of this limit.
  func witness(_ count: Int) -> Witness { Witness(rawValue, count) }
}

extension SteadyStateLimits {
  /// The limits that are set.
  package var declared: [TimeLimit] {
    let limits: [(name: TimeLimit, value: SimDuration?)] = [
      (.requestLatency, requestLatency), (.replicationLag, replicationLag),
      (.stepDownTime, stepDownTime), (.leaderStickiness, leaderStickiness),
      (.sessionLifetime, sessionLifetime),
    ]
    return limits.filter { $0.value != nil }.map(\.name)
  }
}
