import HostileWorld
import SimKernel

/// R5, the part of those who vote: nobody elects a log behind their own (Raft §5.4.1).
struct BallotChecks: Sendable {
  private struct Campaign: Sendable {
    var term: UInt64
    var node: NodeID
    /// The end of the best log with which it asked for votes in this term.
    var last: Int32
  }

  /// The latest ones; older votes are not judged.
  private var campaigns: ContiguousArray<Campaign> = []
  private static let remembered = 32
  /// The highest term that had a leader, who may have changed the logs of late voters.
  private var led: UInt64 = 0

  mutating func elected(term: UInt64) { led = max(led, term) }

  mutating func campaigned(_ node: NodeID, term: UInt64, _ ghost: Ghost) {
    let own = ghost.nodes[node.index]
    guard own.hasLog, !own.isRecovering, let last = own.log.last else { return }
    guard let place = campaigns.lastIndex(where: { $0.term == term && $0.node == node }) else {
      if campaigns.count == Self.remembered { campaigns.removeFirst() }
      return campaigns.append(Campaign(term: term, node: node, last: last))
    }
    if isBehind(campaigns[place].last, last, ghost) { campaigns[place].last = last }
  }

  func voted(
    _ node: NodeID, term: UInt64, candidate: NodeID, _ ghost: Ghost, at time: SimTime,
    _ found: inout FirstFinding
  ) {
    let voter = ghost.nodes[node.index]
    guard node != candidate, term > led, voter.hasLog, !voter.isRecovering,
      let own = voter.log.last,
      let campaign = campaigns.last(where: { $0.term == term && $0.node == candidate }),
      isBehind(campaign.last, own, ghost)
    else { return }
    found.report(.r5, "vote", at: time, [node, candidate]) {
      "\(node) voted for \(candidate) in term \(term), although the candidate's log ends at "
        + "\(ghost.text(campaign.last)) and its own at \(ghost.text(own))"
    }
  }

  /// Whether a log that ends at `a` is worse than one that ends at `b`.
  private func isBehind(_ a: Int32, _ b: Int32, _ ghost: Ghost) -> Bool {
    let (a, b) = (ghost.tree[a], ghost.tree[b])
    return (a.term, a.index) < (b.term, b.index)
  }
}
