import FedsimRaftCore
import FedsimSimEngine

/// One campaign of a member for the leadership, from its election timeout until the next.
final class Candidacy {
  /// Why a campaign gave the cluster no leader that serves. If several apply, the first counts.
  enum Failure: Int, CaseIterable, Comparable {
    case deposed, noMajority, slowDisk, lateVotes, splitVote, staleLog, leaderStickiness
    case lostMessages, reconnecting, unanswered, overtaken

    static func < (a: Failure, b: Failure) -> Bool { a.rawValue < b.rawValue }

    var reason: String {
      switch self {
      case .deposed: "the winner is deposed before it commits anything"
      case .noMajority: "the candidate cannot reach a majority"
      case .slowDisk: "the members wait for their disks to store the votes"
      case .lateVotes: "votes arrive only after the candidate has given up"
      case .splitVote: "of a split vote"
      case .staleLog: "a voter has a newer log than the candidate"
      case .leaderStickiness: "voters that still follow the leader ignore the request"
      case .lostMessages: "messages are lost"
      case .reconnecting: "the members wait for TCP's next retransmission"
      case .unanswered: "too few votes arrive in time"
      case .overtaken: "another candidate is ahead"
      }
    }
  }

  let member: MemberIndex
  /// The timeout or message with which the campaign began.
  let opening: TracedStep
  /// The step after which the member asked for real votes; nil during its pre-vote.
  var votingStart: TracedStep?
  /// The latest step that brought the member nearer to its goal.
  var latest: TracedStep
  /// The voters whose grants count in the current phase, without the member itself.
  var grants: [MemberIndex] = []
  var failures: [Failure] = []
  /// The step in which the member won, and the index that it must commit to serve.
  var victory: (step: TracedStep, firstIndex: LogIndex)?
  /// The latest append to each follower since the victory, or its response.
  var replication: [MemberIndex: TracedStep] = [:]
  /// The followers to which an append has been lost.
  var lostAppends: [MemberIndex] = []
  /// Whether the member has timed out again or become a follower.
  var isOver: Bool = false
  /// Whether the member has won, and has committed its first entry.
  var hasServed: Bool = false

  init(of member: MemberIndex, opening: TracedStep) {
    (self.member, self.opening, latest) = (member, opening, opening)
  }

  var start: Int64 { opening.end }

  /// The reason for which the campaign failed; nil if it still runs and has met no obstacle.
  var failure: Failure? {
    if victory != nil { return isOver ? .deposed : nil }
    return failures.min() ?? (isOver ? .overtaken : nil)
  }
}
