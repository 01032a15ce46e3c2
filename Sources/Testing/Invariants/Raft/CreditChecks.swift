import HostileWorld
import SimKernel

/// C5: a leader counts on what the others hold and have told it in its term, on no more, and goes
/// on counting on it. P3: it goes on from there.
struct CreditChecks: Sendable {
  private struct Credit: Sendable {
    var term: UInt64 = 0
    var index: UInt64 = 0
  }

  private let nodes: Int
  /// By leader and peer, the last that the one counted on.
  private var credits: ContiguousArray<Credit>
  /// The same of the most that the other has acknowledged to it, in the newest term.
  private var words: ContiguousArray<Credit>
  private var seesWords = false

  init(nodes: Int) {
    self.nodes = nodes
    credits = ContiguousArray(repeating: Credit(), count: nodes * nodes)
    words = credits
  }

  mutating func acknowledged(_ peer: NodeID, to leader: NodeID, term: UInt64, index: UInt64) {
    let place = leader.index * nodes + peer.index
    seesWords = true
    guard (term, index) > (words[place].term, words[place].index) else { return }
    words[place] = Credit(term: term, index: index)
  }

  /// `node` starts anew, or acts by other members.
  mutating func forget(_ node: NodeID) {
    for i in 0..<nodes { credits[node.index * nodes + i] = Credit() }
  }

  mutating func credited(
    _ node: NodeID, _ peer: NodeID, index: UInt64, _ ghost: Ghost, at time: SimTime,
    _ found: inout FirstFinding
  ) {
    guard peer.index < nodes, let term = ghost.nodes[node.index].probe?.term else { return }
    let place = node.index * nodes + peer.index
    let old = credits[place]
    credits[place] = Credit(term: term, index: index)
    if old.term == term, index < old.index {
      return found.report(.c5, "forgotten", at: time, [node, peer]) {
        "\(node) decreased its match index for \(peer) from \(old.index) to \(index) within one "
          + "term"
      }
    }
    if seesWords, peer != node, index > 0, (term, index) > (words[place].term, words[place].index) {
      return found.report(.c5, "untold", at: time, [node, peer]) {
        "\(node) set its match index for \(peer) to \(index), which \(peer) has not acknowledged "
          + "in term \(term)"
      }
    }
    // A peer that went on to another term may have dropped what it held.
    guard ghost.seesDurability, ghost.nodes[peer.index].durableTerm <= term,
      let entry = ghost.nodes[node.index].entry(at: index), entry != 0,
      !ghost.holdsDurably(peer.index, entry)
    else { return }
    found.report(.c5, "lacking", at: time, [node, peer]) {
      "\(node) counted entry \(ghost.text(entry)) as replicated to \(peer), whose durable log ends "
        + "at "
        + ghost.text(ghost.nodes[peer.index].durable)
    }
  }

  func probing(
    _ node: NodeID, _ peer: NodeID, next: UInt64, held: UInt64?, _ ghost: Ghost, at time: SimTime,
    _ found: inout FirstFinding
  ) {
    guard let credit = credit(of: peer, with: node, ghost) else { return }
    if next <= credit {
      found.report(.p3, "again", at: time, [node, peer]) {
        "\(node) set its next index for \(peer) to \(next), although the match index is already "
          + "\(credit)"
      }
    } else if held == credit {
      found.report(.p3, "probe", at: time, [node, peer]) {
        "\(node) is still probing \(peer), although \(peer) has confirmed that its log ends at "
          + "index \(credit)"
      }
    }
  }

  func awaitingSnapshot(
    _ node: NodeID, _ peer: NodeID, firstIndex: UInt64, _ ghost: Ghost, at time: SimTime,
    _ found: inout FirstFinding
  ) {
    guard let credit = credit(of: peer, with: node, ghost), firstIndex <= credit &+ 1 else {
      return
    }
    found.report(.p3, "snapshot", at: time, [node, peer]) {
      "\(node) keeps \(peer) waiting for a snapshot, although the match index is \(credit) and the "
        + "leader's log starts at index \(firstIndex)"
    }
  }

  /// Nil unless `node` has said in its term that it counts on something.
  private func credit(of peer: NodeID, with node: NodeID, _ ghost: Ghost) -> UInt64? {
    guard peer.index < nodes else { return nil }
    let credit = credits[node.index * nodes + peer.index]
    return credit.term == ghost.nodes[node.index].probe?.term && credit.index > 0
      ? credit.index : nil
  }
}
