import FedsimDocuments
import FedsimResults
import FedsimScorecards

/// The end of a sentence that gives the cause of its figure.
package struct Reason {
  /// What two reasons have in common if one only repeats the other.
  enum Identity: Hashable {
    case cause(RootCause.Identity)
    /// A remark that names no measured cause, such as the scenario's own description of a fault.
    case remark(String)
  }

  /// The words, such as "mainly because of the partition".
  package let brief: String
  /// The same with the cause's part of the figure, and with its setting.
  let detailed: String
  /// The cause; nil if it is not that of a breakdown.
  package private(set) var cause: RootCause?
  /// The waits of the figure, if the cause is only the largest of them. A list says more.
  private(set) var waits: Breakdown?
  /// "mainly " or "partly " if that cause does not explain all of the figure.
  private var degree: String = ""

  init(_ words: String) {
    brief = words
    detailed = words
  }

  init(_ cause: RootCause, in outcome: Outcome, degree: String = "", part: String? = nil) {
    self.cause = cause
    self.degree = degree
    guard cause.kind != .unexplainedTime else {
      brief = "which is \(degree)not explained"
      detailed = brief
      return
    }
    brief = degree + (cause.brief.map { "because of \($0)" } ?? cause.explanation)
    detailed = degree + cause.explanation + cause.remarks(in: outcome, after: part)
  }

  var identity: Identity { cause.map { .cause($0.identity) } ?? .remark(brief) }

  /// Returns the detailed words, without repeating those of the sentence before.
  func detailed(after previous: Reason?) -> String {
    let repeats = cause != nil && cause == previous?.cause && previous?.waits == nil
    return repeats && cause?.kind != .unexplainedTime ? "\(degree)for the same reason" : detailed
  }

  /// Creates the reason that names the main part of `breakdown`.
  init(_ breakdown: Breakdown, in outcome: Outcome) {
    let (cause, gain, share) = (breakdown.cause, breakdown.gain, breakdown.share)
    guard !breakdown.hasOneCause else {
      self.init(cause, in: outcome)
      return
    }
    // The parts of a latency are those of its mean, which the sentence does not give.
    let isOutage =
      breakdown.unit == .nanoseconds && breakdown.row.baseline == nil && !breakdown.row.isNormal
    let time = Quantity.duration.plainText(gain)
    self.init(
      cause, in: outcome, degree: share.part >= share.whole / 2 ? "mainly " : "partly ",
      part: breakdown.hasLead ? "\(time) beyond the other waits" : isOutage ? "\(time) of it" : nil)
    if breakdown.hasOwnWaits { waits = breakdown }
  }
}

extension Outcome {
  /// Returns the words for the `cause` of a stale answer, such as "because of the partition".
  package func reasonOfStaleAnswer(_ cause: String, about name: String) -> String {
    Reason(causeOfWrongAnswer(cause, service: name), in: self).brief
  }
}
