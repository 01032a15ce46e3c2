import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// The outcome of one design for one combination of the varied settings.
package struct SweepPoint: Sendable {
  /// The failures of a cluster that cannot keep up, and of one that keeps no leader.
  static let overloaded: String = "overloaded"
  static let failingElections: String = "elections fail"

  /// The index of the design.
  package let design: Int
  /// The value of each varied setting, as a scenario file writes it.
  package let values: [String]
  @CopyOnWrite package var outcome: Outcome
  /// Whether a real etcd would refuse to start with these values.
  let isRefusedByEtcd: Bool

  package init(design: Int = 0, values: [String], outcome: Outcome, isRefusedByEtcd: Bool = false) {
    (self.design, self.values, self.isRefusedByEtcd) = (design, values, isRefusedByEtcd)
    self.outcome = outcome
  }

  var overload: Overload? { Overload(ofRequestsIn: outcome) ?? Overload(ofChangesIn: outcome) }

  /// The reason why the numbers of this point are not representative; usually empty.
  var note: String { isRefusedByEtcd ? "etcd refuses" : overload == nil ? "" : Self.overloaded }

  /// What the pooled figure of a search leaves out if it meets the limit here; nil if nothing.
  var hiddenFigure: String? {
    var lenient = outcome
    lenient.hasStrictLimits = false
    let item = Judgement(lenient).items.first(where: \.isLenientPass)
    return item?.hiddenText(in: outcome, isBrief: true)
  }

  /// How the design fails at this point; empty if it works.
  package var failure: String { failure(Scorecard(outcome)) }

  /// Returns how the design fails at this point, or else what the charted figure of a search hides
  /// there; empty if neither applies. `card` is the point's scorecard.
  func failure(_ card: Scorecard) -> String {
    let own = failureOfDesign(card)
    return own.isEmpty ? hiddenFigure ?? "" : own
  }

  /// Returns how the design fails at this point, apart from what a fault does; empty if it works.
  private func failureOfDesign(_ card: Scorecard) -> String {
    if !note.isEmpty { return note }
    if outcome.failingElections(in: .wholeRun) != nil { return Self.failingElections }
    if ScoreRow.latencies.contains(where: { card[$0]?.isUnanswered == true }) { return "no answer" }
    let hasAnswer = ScoreRow.allCases.contains {
      $0.measured?.quantity.isRequest == true && card[$0]?.value != nil
    }
    if !hasAnswer, card.isUnended(.apiDowntime) { return "no answer" }
    guard !outcome.isDisturbed else { return "" }
    let failed = [ScoreRow.requestsFailed, .callsFailed].compactMap { card[$0]?.value }.max() ?? 0
    if failed > 50_000 { return "requests fail" }
    return card.showsHarm(.apiDowntime) ? "downtime" : ""
  }
}
