import FedsimHostileWorld
import FedsimSimKernel

/// Checks that a node grants a vote only for the requested term and rejects one only for a valid
/// reason (L10), and that it grants none while it has an active leader (L11; thesis §4.2.3).
///
/// A response may wait for the disk. Each request is therefore evaluated when it arrives, and the
/// responses are compared with what the requests allowed.
struct VoteResponseChecks: Sendable {
  /// The requests of one candidate to one voter, in the voter's current incarnation.
  private struct VoteRequestHistory: Sendable {
    /// Bit sets of the requested terms and of the terms in which a vote is allowed, modulo 64. A
    /// collision can hide a violation, but cannot cause a false one.
    var requested: UInt64 = 0
    var allowed: UInt64 = 0
    /// The number of requests that may be rejected, minus the rejections so far.
    var allowedRejections = 0
    /// The term of an outdated pre-vote request that has not been rejected yet.
    var outdated: UInt64?
  }

  private let nodes: Int
  private let stickiness: SimDuration?
  /// The vote requests, by voter and candidate; empty until a node reports one.
  private var requests: ContiguousArray<VoteRequestHistory> = []
  /// For each node, the last time that its log grew in its current term and role.
  private var lastAppendAt: ContiguousArray<SimTime?>
  /// Nodes that are exempt from the leader stickiness check, because their timers may run fast.
  private var excused = NodeSet()
  /// The number of vote requests that reached a node which had heard from its leader.
  private(set) var judged: Int = 0

  init(loyalty: SimDuration?, nodes: Int) {
    (stickiness, self.nodes) = (loyalty, nodes)
    lastAppendAt = ContiguousArray(repeating: nil, count: nodes)
  }

  mutating func exemptFromStickiness(_ node: NodeID) { excused.insert(node) }

  mutating func resetRequests(_ node: NodeID) {
    for slot in requestIndexes(of: node) { requests[slot] = VoteRequestHistory() }
  }

  /// Records that `node` has a new configuration, and may therefore ignore some candidates.
  mutating func recordConfigurationChange(_ node: NodeID) {
    for slot in requestIndexes(of: node) { requests[slot].outdated = nil }
  }

  @inline(__always) mutating func trackLastAppend(
    _ node: NodeID, before: ConsensusProbe?, after: ConsensusProbe, at time: SimTime
  ) {
    guard let before, before.term == after.term, before.role == after.role else {
      lastAppendAt[node.index] = nil
      return
    }
    if after.lastIndex > before.lastIndex { lastAppendAt[node.index] = time }
  }

  mutating func recordVoteRequest(
    _ node: NodeID, _ request: VoteRequestNote, _ ghost: Ghost, at time: SimTime
  ) {
    guard request.candidate.index < nodes else { return }
    if requests.isEmpty {
      requests = ContiguousArray(repeating: VoteRequestHistory(), count: nodes * nodes)
    }
    let slot = node.index * nodes + request.candidate.index
    let voter = ghost.nodes[node.index]
    let term = voter.probe?.term
    let isNewer = term.map { $0 < request.term } ?? false
    requests[slot].requested |= Self.termBit(request.term)
    if !isNewer || request.isTransfer || !hasActiveLeader(node, ghost, at: time) {
      requests[slot].allowed |= Self.termBit(request.term)
    }
    let hasHeardLeader = lastAppendAt[node.index] != nil && !excused.contains(node)
    if isNewer, !request.isTransfer, hasHeardLeader { judged += 1 }
    let own = ghost.tree[voter.log.last ?? 0]
    if !isNewer || !voter.hasLog || (request.lastTerm, request.lastIndex) < (own.term, own.index) {
      requests[slot].allowedRejections += 1
    }
    // A pre-vote changes no term, so only a rejection tells its sender that it is behind.
    if request.isPreVote, request.term < term ?? 0, voter.configuration.has(request.candidate) {
      requests[slot].outdated = request.term
    }
  }

  func checkGrantedVote(
    _ node: NodeID, term: UInt64, candidate: NodeID, at time: SimTime, _ found: inout FirstFinding
  ) {
    guard !requests.isEmpty, candidate != node, candidate.index < nodes else { return }
    let sent = requests[node.index * nodes + candidate.index]
    if sent.requested & Self.termBit(term) == 0 {
      found.report(.l10, "term", at: time, [node, candidate]) {
        "\(node) granted \(candidate) a vote for term \(term), which was not the requested term"
      }
    } else if sent.allowed & Self.termBit(term) == 0 {
      found.report(.l11, "vote", at: time, [node, candidate]) {
        "\(node) granted \(candidate) a vote for term \(term), although it had an active leader "
          + "when the request arrived"
      }
    }
  }

  mutating func checkRejectedVote(
    _ node: NodeID, candidate: NodeID, at time: SimTime, _ found: inout FirstFinding
  ) {
    guard !requests.isEmpty, candidate.index < nodes else { return }
    let slot = node.index * nodes + candidate.index
    requests[slot].outdated = nil
    requests[slot].allowedRejections -= 1
    guard requests[slot].allowedRejections < 0 else { return }
    found.report(.l10, "refused", at: time, [node, candidate]) {
      "\(node) rejected a vote request from \(candidate), although the term was newer and the "
        + "candidate's log was up to date"
    }
  }

  /// Checks that `node`, which has sent all its responses, rejected every outdated pre-vote.
  func checkStalePreVotesRejected(_ node: NodeID, at time: SimTime, _ found: inout FirstFinding) {
    for slot in requestIndexes(of: node) {
      guard let term = requests[slot].outdated else { continue }
      let candidate = NodeID(slot % nodes)
      found.report(.l10, "untold", at: time, [node, candidate]) {
        "\(node) did not reject the pre-vote request from \(candidate) for the outdated term "
          + "\(term)"
      }
    }
  }

  private func hasActiveLeader(_ node: NodeID, _ ghost: Ghost, at time: SimTime) -> Bool {
    guard let stickiness else { return false }
    if ghost.nodes[node.index].probe?.role == .leader { return true }
    guard let led = lastAppendAt[node.index], !excused.contains(node) else { return false }
    return time - led < stickiness
  }

  private func requestIndexes(of node: NodeID) -> Range<Int> {
    requests.isEmpty ? 0..<0 : node.index * nodes..<(node.index + 1) * nodes
  }

  private static func termBit(_ term: UInt64) -> UInt64 { 1 << (term & 63) }
}
