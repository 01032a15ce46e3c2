import HostileWorld
import SimKernel

/// L10: a request for a vote is answered for the term that it asks for, and refused for a reason
/// only. L11: who hears its leader does not help to depose it (thesis §4.2.3).
///
/// Answers may wait for a disk, so each request is judged when it comes, and the answers are held
/// against what the requests allowed.
struct CanvassChecks: Sendable {
  /// What one candidate has asked of one voter, in this life of the voter.
  private struct Account: Sendable {
    /// The terms that were asked for, and those for which a vote may be given: a bit for each, by
    /// its remainder, so that a mistake may be overlooked but none is made up.
    var asked: UInt64 = 0
    var allowed: UInt64 = 0
    /// Requests with a reason to be refused, less the refusals.
    var reasons = 0
    /// The term of a pre-vote from the past that has no answer.
    var outdated: UInt64?
  }

  private let nodes: Int
  private let loyalty: SimDuration?
  /// By voter and candidate; empty until the subject tells of a request.
  private var accounts: ContiguousArray<Account> = []
  /// By node, when the leader of its term last gave it an entry.
  private var ledAt: ContiguousArray<SimTime?>
  /// Nodes whose timers may run fast.
  private var excused = NodeSet()

  init(loyalty: SimDuration?, nodes: Int) {
    (self.loyalty, self.nodes) = (loyalty, nodes)
    ledAt = ContiguousArray(repeating: nil, count: nodes)
  }

  mutating func excuse(_ node: NodeID) { excused.insert(node) }

  mutating func started(_ node: NodeID) {
    for place in places(of: node) { accounts[place] = Account() }
  }

  /// `node` acts by other members, and may have stopped talking to some.
  mutating func reconfigured(_ node: NodeID) {
    for place in places(of: node) { accounts[place].outdated = nil }
  }

  @inline(__always) mutating func probed(
    _ node: NodeID, before: ConsensusProbe?, after: ConsensusProbe, at time: SimTime
  ) {
    guard let before, before.term == after.term, before.role == after.role else {
      ledAt[node.index] = nil
      return
    }
    if after.lastIndex > before.lastIndex { ledAt[node.index] = time }
  }

  mutating func asked(_ node: NodeID, _ request: VoteRequestNote, _ ghost: Ghost, at time: SimTime)
  {
    guard request.candidate.index < nodes else { return }
    if accounts.isEmpty { accounts = ContiguousArray(repeating: Account(), count: nodes * nodes) }
    let place = node.index * nodes + request.candidate.index
    let voter = ghost.nodes[node.index]
    let term = voter.probe?.term
    let isNewer = term.map { $0 < request.term } ?? false
    accounts[place].asked |= Self.bit(request.term)
    if !isNewer || request.isTransfer || !hearsItsLeader(node, ghost, at: time) {
      accounts[place].allowed |= Self.bit(request.term)
    }
    let own = ghost.tree[voter.log.last ?? 0]
    if !isNewer || !voter.hasLog || (request.lastTerm, request.lastIndex) < (own.term, own.index) {
      accounts[place].reasons += 1
    }
    // A pre-vote changes no term, so nothing else tells its sender that it is behind.
    if request.isPreVote, request.term < term ?? 0, voter.configuration.has(request.candidate) {
      accounts[place].outdated = request.term
    }
  }

  func voted(
    _ node: NodeID, term: UInt64, candidate: NodeID, at time: SimTime, _ found: inout FirstFinding
  ) {
    guard !accounts.isEmpty, candidate != node, candidate.index < nodes else { return }
    let account = accounts[node.index * nodes + candidate.index]
    if account.asked & Self.bit(term) == 0 {
      found.report(.l10, "term", at: time, [node, candidate]) {
        "\(node) granted \(candidate) a vote for term \(term), which was not the requested term"
      }
    } else if account.allowed & Self.bit(term) == 0 {
      found.report(.l11, "vote", at: time, [node, candidate]) {
        "\(node) granted \(candidate) a vote for term \(term), although it had an active leader "
          + "when the request arrived"
      }
    }
  }

  mutating func refused(
    _ node: NodeID, candidate: NodeID, at time: SimTime, _ found: inout FirstFinding
  ) {
    guard !accounts.isEmpty, candidate.index < nodes else { return }
    let place = node.index * nodes + candidate.index
    accounts[place].outdated = nil
    accounts[place].reasons -= 1
    guard accounts[place].reasons < 0 else { return }
    found.report(.l10, "refused", at: time, [node, candidate]) {
      "\(node) rejected a vote request from \(candidate), although the term was newer and the "
        + "candidate's log was up to date"
    }
  }

  /// All that `node` had to say has left.
  func idle(_ node: NodeID, at time: SimTime, _ found: inout FirstFinding) {
    for place in places(of: node) {
      guard let term = accounts[place].outdated else { continue }
      let candidate = NodeID(place % nodes)
      found.report(.l10, "untold", at: time, [node, candidate]) {
        "\(node) did not reject the pre-vote request from \(candidate) for the outdated term "
          + "\(term)"
      }
    }
  }

  private func hearsItsLeader(_ node: NodeID, _ ghost: Ghost, at time: SimTime) -> Bool {
    guard let loyalty else { return false }
    if ghost.nodes[node.index].probe?.role == .leader { return true }
    guard let led = ledAt[node.index], !excused.contains(node) else { return false }
    return time - led < loyalty
  }

  private func places(of node: NodeID) -> Range<Int> {
    accounts.isEmpty ? 0..<0 : node.index * nodes..<(node.index + 1) * nodes
  }

  private static func bit(_ term: UInt64) -> UInt64 { 1 << (term & 63) }
}
