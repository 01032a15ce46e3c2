import FedsimFindings
import FedsimResults
import FedsimScorecards

/// Something that people want to end, even at the price of more downtime.
package enum Symptom: String, CaseIterable, Sendable {
  case leaderChanges, failedRequests

  var noun: String {
    switch self {
    case .leaderChanges: "leader changes"
    case .failedRequests: "failed requests"
    }
  }

  /// Returns whether `outcome`, whose scorecard is `card`, has enough of it to look for a cure.
  func isPresent(in outcome: Outcome, _ card: Scorecard) -> Bool {
    self == .leaderChanges ? outcome.mostLeaderChanges != nil : card.showsHarm(.requestsFailed)
  }

  func isAbsent(from outcome: Outcome, _ card: Scorecard) -> Bool {
    self == .leaderChanges
      ? outcome.highestLeaderChangeCount == 0 : card[.requestsFailed]?.bound == 0
  }
}
