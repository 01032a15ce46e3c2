import FedsimHostileWorld
import FedsimSimKernel

/// L3 to L5 of phase 2, and whether progress was possible at all. L2, that clients get answers, is
/// the world's own: see `Recovery`.
///
/// It needs probes, `appliedConfiguration` for groups whose members change, and `applied` with a
/// state for the comparison of states. The trial must give phase 2 at least `deadline`'s limit for
/// L3, and time to settle for L4 and L5.
public struct LivenessInvariants: WorldObserver {
  struct NodeState: Sendable {
    var isUp = false
    var probe: ConsensusProbe?
    var state: UInt64 = 0
    var stateIndex: UInt64 = 0
    /// The highest index that it knows to be committed.
    var commit: UInt64 = 0
    /// The configuration that it acts by, until it knows that one to be committed.
    var tentative: (index: UInt64, configuration: NodeConfiguration)?
    /// Its disk lost what it had promised.
    var hasLost = false
    var lies = false
  }

  private var found: FirstFinding
  private var nodes: ContiguousArray<NodeState>
  /// The newest configuration that is known to be committed.
  private var configuration: NodeConfiguration
  private var configurationIndex: UInt64 = 0
  private let deadline: ElectionDeadline
  private var core: NodeSet?
  private var healedAt = SimTime.zero
  private var firstLed: SimTime?
  /// Leaders of the core once the deadline to find one was over.
  private var lateElections = 0
  /// Whether the core had to elect a leader after the faults, and the deadline applied to that.
  private var hasJudgedElection: Bool = false
  private var hasJudgedConvergence: Bool = false
  private var isSettled = false
  /// Whether runs end before logs have had time to become equal.
  private var mayDiffer = false
  public private(set) var unavailability: String?

  public init(_ trial: Trial, deadline: ElectionDeadline, only invariants: [Invariant]? = nil) {
    self.init(
      nodes: trial.nodes, members: trial.members, deadline: deadline, only: invariants)
    mayDiffer = trial.healing?.settling ?? .zero == .zero
  }

  public init(
    nodes count: Int, members: Int, deadline: ElectionDeadline, only invariants: [Invariant]? = nil
  ) {
    found = FirstFinding(only: invariants)
    nodes = ContiguousArray(repeating: NodeState(), count: count)
    configuration = NodeConfiguration(voters: .first(members))
    self.deadline = deadline
  }

  public var finding: Finding? { found.finding }
  public var hasFinding: Bool { found.isFound }
  public var witnesses: [Witness] {
    [
      TimeLimit.electionDeadline.witness(hasJudgedElection ? 1 : 0),
      Witness(Self.convergence, hasJudgedConvergence ? 1 : 0),
    ]
  }

  /// The name of the witness that counts the judgments of L4.
  package static let convergence: String = "trials in which the logs were compared"

  // MARK: Watching

  public mutating func started(
    _ node: NodeID, incarnation: Int, image: DurableImage, at time: SimTime
  ) {
    nodes[node.index].isUp = true
    nodes[node.index].probe = nil
    nodes[node.index].stateIndex = 0
    nodes[node.index].state = 0
    nodes[node.index].commit = 0
  }

  public mutating func stopped(_ node: NodeID, at time: SimTime) {
    nodes[node.index].isUp = false
    nodes[node.index].probe = nil
    if nodes[node.index].lies { nodes[node.index].hasLost = true }
  }

  public mutating func probed(
    _ node: NodeID, before: ConsensusProbe?, after: ConsensusProbe, at time: SimTime
  ) {
    nodes[node.index].probe = after
    recordCommit(after.commit, by: node)
    guard let core, core.contains(node), after.role == .leader,
      before?.role != .leader || before?.term != after.term
    else { return }
    if firstLed == nil { firstLed = time }
    if time > healedAt + limit { lateElections += 1 }
  }

  public mutating func noted(_ note: NodeObservation, by node: NodeID, at time: SimTime) {
    switch note {
    case .applied(let index, _, _, let state), .snapshotInstalled(let index, _, let state):
      nodes[node.index].state = state
      nodes[node.index].stateIndex = index
      recordCommit(index, by: node)
    case .committed(let index, _): recordCommit(index, by: node)
    case .appliedConfiguration(let index, let configuration):
      nodes[node.index].tentative = (index, configuration)
      recordCommit(0, by: node)
    default: break
    }
  }

  /// Raises the commit index of `node`, and adopts its configuration if that is now committed.
  private mutating func recordCommit(_ index: UInt64, by node: NodeID) {
    let commit = max(nodes[node.index].commit, index)
    nodes[node.index].commit = commit
    guard let tentative = nodes[node.index].tentative, tentative.index <= commit else { return }
    nodes[node.index].tentative = nil
    if tentative.index >= configurationIndex { (configurationIndex, configuration) = tentative }
  }

  /// The newer configurations that may still commit or be discarded, and the committed one.
  private var possibleConfigurations: [NodeConfiguration] {
    nodes.compactMap(\.tentative).filter { $0.index > configurationIndex }.map(\.configuration)
      + [configuration]
  }

  public mutating func faultBegan(_ fault: Fault, nodes hit: NodeSet, at time: SimTime) {
    for node in hit.nodes where node.index < nodes.count {
      if fault.kind == .diskLies { nodes[node.index].lies = true }
      if fault.number(.wipe) != 0 { nodes[node.index].hasLost = true }
    }
  }

  public mutating func healed(core: NodeSet, at time: SimTime) {
    self.core = core
    healedAt = time
    let leads = core.nodes.contains {
      $0.index < nodes.count && nodes[$0.index].isUp && nodes[$0.index].probe?.role == .leader
    }
    if leads { firstLed = time }
  }

  public mutating func settled(at time: SimTime) { isSettled = !mayDiffer }

  // MARK: Judging

  public mutating func finished(at time: SimTime) {
    guard let core else { return }
    unavailability = obstacle(core)
    guard unavailability == nil, !isLedFromOutside(core) else { return }
    let probed = core.nodes.filter { $0.index < nodes.count && nodes[$0.index].probe != nil }
    guard !probed.isEmpty else { return }
    checkLeader(core, time)
    checkChanges(core, time)
    if isSettled { checkConvergence(core, time) }
  }

  /// Whether a node outside the core leads: it may serve a part of the core and keep it from
  /// electing a leader that would serve all.
  private func isLedFromOutside(_ core: NodeSet) -> Bool {
    nodes.indices.contains {
      !core.contains(NodeID($0)) && nodes[$0].isUp && nodes[$0].probe?.role == .leader
    }
  }

  /// Within which time the core must have a leader.
  private var limit: SimDuration {
    possibleConfigurations.reduce(.zero) { longest, configuration in
      let voters = configuration.voters
      let live = NodeSet(bits: voters.bits & (core?.bits ?? 0)).count
      return max(longest, deadline.limit(members: max(1, voters.count), live: live))
    }
  }

  /// Returns the reason why the core cannot make progress; nil if it can.
  private func obstacle(_ core: NodeSet) -> String? {
    possibleConfigurations.compactMap { obstacle(core, under: $0) }.first
  }

  private func obstacle(_ core: NodeSet, under configuration: NodeConfiguration) -> String? {
    guard configuration.hasQuorum(core) else {
      return "the recovered nodes (\(core.text)) are not a quorum of \(configuration.text)"
    }
    var intact = core
    for i in nodes.indices where nodes[i].hasLost { intact.remove(NodeID(i)) }
    guard configuration.hasQuorum(intact) else {
      return
        "the nodes that kept their durable logs (\(intact.text)) are not a quorum of "
        + "\(configuration.text)"
    }
    return nil
  }

  private mutating func checkLeader(_ core: NodeSet, _ time: SimTime) {
    let limit = self.limit
    hasJudgedElection = firstLed != healedAt
    guard (firstLed ?? time) - healedAt > limit else { return }
    let roles = roles(core)
    found.report(.l3, "leader", at: time, core.nodes) {
      "the recovered nodes had no leader \(limit.text) after their faults ended; at the end, "
        + "their roles are \(roles)"
    }
  }

  /// L5: at most one change per hundred election timeouts, and one for good measure.
  private mutating func checkChanges(_ core: NodeSet, _ time: SimTime) {
    let calm = time - healedAt - limit
    guard calm > .zero else { return }
    let hundred = max(1, 100 * deadline.timeout.nanoseconds)
    let allowed = 1 + Int(calm.nanoseconds / hundred)
    guard lateElections > allowed else { return }
    found.report(.l5, "leader", at: time, core.nodes) {
      "\(lateElections) leaders were elected in the last \(calm.text) without a fault; the limit "
        + "is \(allowed)"
    }
  }

  public var isUnsettled: Bool {
    guard let core, obstacle(core) == nil, !isLedFromOutside(core) else { return false }
    return difference(core) != nil
  }

  /// L4: the members in the core hold the same.
  private mutating func checkConvergence(_ core: NodeSet, _ time: SimTime) {
    hasJudgedConvergence = true
    guard let (site, nodes, text) = difference(core) else { return }
    found.report(.l4, site, at: time, nodes) { text }
  }

  private func difference(_ core: NodeSet) -> (site: String, nodes: [NodeID], text: String)? {
    let configurations = possibleConfigurations
    let present = core.nodes.filter { node in
      node.index < nodes.count && nodes[node.index].probe != nil
        && configurations.allSatisfy { $0.has(node) }
    }
    guard let first = present.first, let pattern = nodes[first.index].probe else { return nil }
    for node in present.dropFirst() {
      guard let probe = nodes[node.index].probe else { continue }
      if probe.lastIndex != pattern.lastIndex || probe.commit != pattern.commit
        || probe.applied != pattern.applied
      {
        let text =
          "\(first) and \(node) have not converged after the faults ended: last index "
          + "\(pattern.lastIndex) vs. \(probe.lastIndex), commit index \(pattern.commit) vs. "
          + "\(probe.commit), applied index \(pattern.applied) vs. \(probe.applied)"
        return ("log", [first, node], text)
      }
      let (a, b) = (nodes[first.index], nodes[node.index])
      if a.stateIndex == b.stateIndex, a.state != b.state, a.state != 0, b.state != 0 {
        return (
          "state", [first, node],
          "the states of \(first) and \(node) differ after applying index \(a.stateIndex)"
        )
      }
    }
    return nil
  }

  private func roles(_ core: NodeSet) -> String {
    core.nodes.map { node in
      let probe = node.index < nodes.count ? nodes[node.index].probe : nil
      return "\(node) " + (probe.map { "\($0.role.letter)\($0.term)" } ?? "down")
    }.joined(separator: ", ")
  }
}
