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

  /// What the limit is about, for a reader who has not set it.
  package var subject: String {
    switch self {
    case .requestLatency: "request latency"
    case .replicationLag: "replication lag"
    case .stepDownTime: "the time to step down"
    case .leaderStickiness: "leader stickiness"
    case .sessionLifetime: "session expiry"
    case .electionDeadline: "an election after the last fault"
    }
  }

  /// Returns the witness with which an observer reports `count` judgments of this limit.
  func witness(_ count: Int) -> Witness { Witness(rawValue, count) }
}

extension SteadyStateLimits {
  /// The value of `limit`; nil if it is not set, or is not a steady-state limit.
  package subscript(limit: TimeLimit) -> SimDuration? {
    switch limit {
    case .requestLatency: requestLatency
    case .replicationLag: replicationLag
    case .stepDownTime: stepDownTime
    case .leaderStickiness: leaderStickiness
    case .sessionLifetime: sessionLifetime
    case .electionDeadline: nil
    }
  }
}
