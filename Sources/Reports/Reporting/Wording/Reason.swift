import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimText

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

  init(_ diagnosis: Diagnosis, in outcome: Outcome) {
    switch diagnosis.basis {
    case .cause(let cause):
      self.init(cause, in: outcome, degree: diagnosis.degree.adverb, part: diagnosis.portion?.text)
    case .overload: self.init("because of an overload")
    case .badVersion: self.init("because the pods of the bad version never become ready")
    case .faultsInForce(let clauses):
      self.init("under a fault that has not ended (\(clauses.prefix(2).map(\.self).listed))")
    case .rollout(let obstacle): self.init("because \(obstacle.clause)")
    case .abandonedSync: self.init("because Argo CD has used up its retries for the commit")
    case .stretchedRaft: self.init("because Raft's messages cross regions")
    case .trips(let trips):
      self.init(
        "because of the round trip\(trips.count > 1 ? "s" : "") \(trips.map(\.goal).listed)")
    }
    waits = diagnosis.waits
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
}

extension Outcome {
  /// Returns the words for the `cause` of a stale answer, such as "because of the partition".
  package func reasonOfStaleAnswer(_ cause: String, about name: String) -> String {
    Reason(causeOfWrongAnswer(cause, service: name), in: self).brief
  }
}

extension MeasuredCauses {
  /// Returns the words that give the main cause of `row`; nil if no cause was measured.
  package func reason(for row: ScoreRow) -> Reason? {
    diagnosis(for: row).map { Reason($0, in: outcome) }
  }
}

extension Diagnosis.Degree {
  fileprivate var adverb: String { self == .wholly ? "" : self == .mainly ? "mainly " : "partly " }
}

extension Diagnosis.Portion {
  fileprivate var text: String {
    switch self {
    case .part(let time): "\(Quantity.duration.plainText(time)) of it"
    case .lead(let time): "\(Quantity.duration.plainText(time)) beyond the other waits"
    }
  }
}

extension RolloutObstacle {
  fileprivate var clause: String {
    switch self {
    case .badVersion: "its new pods never become ready"
    case .lostNodes: "it waits for pods on nodes that are lost or cut off"
    case .unscheduled: "its pods stay Pending, for lack of a node with room or of a scheduler"
    case .notApplied: "the change does not reach every cluster"
    case .unconfirmed: "some clusters never report their pods to the hub as ready"
    case .fault: "a fault is in force until the run ends"
    case .runEnded: "the run ends first (`duration`)"
    case .superseded: "a later change of the Deployment replaces it"
    case .refused: "the Deployment is missing, or exists already"
    }
  }
}

extension WriteRoute.Trip {
  /// The words that follow "the round trip".
  var goal: String {
    switch self {
    case .apiServer: "to an API server"
    case .member: "to an etcd member"
    case .otherCluster: "to another cluster"
    case .leader: "to the etcd leader"
    case .quorum: "for a Raft quorum"
    }
  }
}
