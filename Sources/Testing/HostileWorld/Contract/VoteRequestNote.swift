/// A vote request, as its receiver reports it to the invariant checkers.
@frozen public struct VoteRequestNote: Hashable, Sendable {
  public var candidate: NodeID
  public var isPreVote: Bool
  /// Whether this is a leadership transfer, in which a node with an active leader may still vote.
  public var isTransfer: Bool
  /// The term that the candidate wants to lead, also in a pre-vote.
  public var term: UInt64
  /// The index and the term of the last entry in the candidate's log; 0 in an empty one.
  public var lastIndex: UInt64
  public var lastTerm: UInt64

  @inlinable public init(
    candidate: NodeID, term: UInt64, lastIndex: UInt64, lastTerm: UInt64, isPreVote: Bool = false,
    isTransfer: Bool = false
  ) {
    self.candidate = candidate
    self.term = term
    self.lastIndex = lastIndex
    self.lastTerm = lastTerm
    self.isPreVote = isPreVote
    self.isTransfer = isTransfer
  }
}
