/// The standard names of the `NodeStatement` cases that were renamed. The cases keep their earlier
/// names so that exhaustive switches compile, and only a protocol can call a deprecated case
/// without a warning. No other type should conform.
public protocol NodeStatementNames {
  static func vouched(peer: NodeID, index: UInt64) -> Self
  static func credited(peer: NodeID, index: UInt64) -> Self
  static func shown(index: UInt64) -> Self
  static func handingOver(peer: NodeID) -> Self
  static func askedForVote(_ request: VoteRequestNote) -> Self
  static func refusedVote(candidate: NodeID) -> Self
  static func askingReadIndex(number: UInt64) -> Self
}

extension NodeStatement: NodeStatementNames {}

extension NodeStatementNames {
  /// The node assumes that `peer` has all entries up to `index`: it promotes the peer to voter,
  /// transfers leadership to it, or reports it as caught up.
  @inlinable public static func assumedCaughtUp(peer: NodeID, index: UInt64) -> Self {
    vouched(peer: peer, index: index)
  }

  /// The leader's match index for `peer` changed to `index` after a response. Report it before any
  /// commit that depends on it.
  @inlinable public static func matchIndexUpdated(peer: NodeID, index: UInt64) -> Self {
    credited(peer: peer, index: index)
  }

  /// An append proved that the node's log matches the leader's up to `index`. Report it before the
  /// `committed` that depends on it.
  @inlinable public static func logMatched(index: UInt64) -> Self {
    shown(index: index)
  }

  /// The leader starts a leadership transfer to `peer`, for which it allows one election timeout.
  @inlinable public static func transferringLeadership(peer: NodeID) -> Self {
    handingOver(peer: peer)
  }

  /// The node received a vote request and has not handled it yet. A node that reports one request
  /// must report all, and each response as `voted` or `voteRejected`.
  @inlinable public static func voteRequested(_ request: VoteRequestNote) -> Self {
    askedForVote(request)
  }

  /// The node sends a rejection of a vote or pre-vote request.
  @inlinable public static func voteRejected(candidate: NodeID) -> Self {
    refusedVote(candidate: candidate)
  }

  /// The node sends a ReadIndex request, and will match the response by `number` alone.
  @inlinable public static func readIndexRequested(number: UInt64) -> Self {
    askingReadIndex(number: number)
  }
}
