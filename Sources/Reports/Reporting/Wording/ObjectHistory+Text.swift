import FedsimResults
import FedsimText

extension ObjectHistory.Condition {
  /// The words for the condition in a strip or a table.
  package var text: String {
    switch self {
    case .current, .stale, .behind, .down, .unreachable, .gone, .missing: rawValue
    case .podsGone: "pods gone"
    case .podsUnknown: "behind"
    case .notShared: "not shared"
    case .notPlaced: "not placed"
    case .noLeader: "no leader"
    case .noQuorum: "no quorum"
    case .notRecorded: "not recorded"
    }
  }

  /// Whether the place is not meant to have the object.
  var isExcluded: Bool { self == .notShared || self == .notPlaced }
}

extension ObjectHistory.Period {
  /// The words for the condition, with the clusters that it concerns.
  package var conditionText: String {
    guard let affected else { return condition.text }
    return switch condition {
    case .podsGone: "pods in \(affected) gone"
    case .podsUnknown: "new pods in \(affected) unknown"
    default: "\(affected) \(condition.text)"
    }
  }
}

extension Int64 {
  /// This time of a run in seconds, to the millisecond: "25 s" or "25.004 s".
  var instantText: String {
    NumberText.trimmed(NumberText.fixed(self, per: 1_000_000_000, decimals: 3)) + " s"
  }
}
