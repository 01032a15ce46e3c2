/// The nodes that a client has asked since its last response, and what they did.
@usableFromInline struct ClientRoute: Sendable {
  /// The nodes that the client does not return to until it has asked all others.
  private var tried = NodeSet()
  /// The last reaction of each node since the faults ended; nil for none in time.
  private var reactions: [NodeID: ClientReply?] = [:]

  @usableFromInline init() {}

  /// Returns the node to ask after `node`: the hint if it has not been tried, or else the next one
  /// that has not. Once all of `nodes` have been tried, a new round begins.
  mutating func next(after node: NodeID, hint: NodeID?, among nodes: [NodeID]) -> NodeID {
    precondition(!nodes.isEmpty, "a client needs a node to ask")
    tried.insert(node)
    if nodes.allSatisfy(tried.contains) { tried = NodeSet() }
    let open = nodes.filter { !tried.contains($0) && $0 != node }
    if let hint, open.contains(hint) { return hint }
    return open.first { $0 > node } ?? open.first ?? node
  }

  mutating func record(_ reaction: ClientReply?, of node: NodeID) {
    reactions[node] = .some(reaction)
  }

  /// Lists the nodes that were asked, such as "n1 (not the leader, hint n2), n2 (no response)".
  var summary: String {
    reactions.sorted { $0.key < $1.key }.map { node, reaction in
      let text =
        switch reaction {
        case nil: "no response"
        case .notLeader(let hint?)?: "named \(hint) as the leader"
        case .notLeader?: "named no leader"
        case .refused?: "refused"
        case let other?: other.description
        }
      return "\(node) (\(text))"
    }.joined(separator: ", ")
  }
}

extension World {
  /// Chooses the client's next node after its present one has sent `reply`, or nothing in time.
  /// Returns whether the client follows a hint.
  @usableFromInline @discardableResult mutating func turnFromNode(
    _ slot: Int, after reply: ClientReply?
  ) -> Bool {
    let node = clients[slot].node
    var hint: NodeID?
    if case .notLeader(let named?)? = reply, named != node, asked.contains(named) { hint = named }
    if faults.isHealed { clients[slot].route.record(reply, of: node) }
    if clients[slot].script.isSticky {
      clients[slot].node = hint ?? node
    } else if trial.revision < 2, clients[slot].recoveryCalls < 2 {
      // A saved trial replays as it ran, until that would leave a client without a response.
      clients[slot].node = hint ?? next(after: node)
    } else if reply == nil, faults.isHealed, clients[slot].hasMoved, asked.contains(node) {
      // The node had only the rest of the timeout. It gets a whole one before it counts as silent.
    } else {
      clients[slot].node = clients[slot].route.next(after: node, hint: hint, among: asked)
    }
    clients[slot].hasMoved = reply != nil
    return clients[slot].node == hint
  }

  @inlinable func next(after node: NodeID) -> NodeID {
    asked.first { $0 > node } ?? asked[0]
  }
}
