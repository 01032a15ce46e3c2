import Federation
import RaftCore

/// At most one leader in a term of a group (Raft paper §5.2, figure 3).
struct ElectionSafety: Sendable {
  private struct Reign: Hashable {
    var group: ClusterID
    var term: Term
  }
  private var leaders: [Reign: MemberPlace] = [:]

  /// Notes a leader; the text says what is broken when another led the same term.
  mutating func elected(group: ClusterID, term: Term, member: MemberPlace) -> String? {
    let reign = Reign(group: group, term: term)
    guard let other = leaders[reign] else {
      leaders[reign] = member
      return nil
    }
    if other == member { return nil }
    return
      "members \(other.number) and \(member.number) were both elected leader in term "
      + "\(term.rawValue)"
  }
}
