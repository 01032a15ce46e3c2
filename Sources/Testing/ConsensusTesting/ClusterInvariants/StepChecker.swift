import FedsimHostileWorld
import FedsimSimKernel

/// Evaluates the `always` invariants of one run after the steps of its nodes.
///
/// Most steps, such as heartbeats, change nothing that an invariant can read. If the subject has a
/// `stateVersion`, such a step skips each condition that has no memory and did not read the clock.
final class StepChecker<Node: SimulatedNode> {
  private let invariants: [ClusterInvariant<Node>]
  private let conditions: [(ClusterState<Node>) -> Bool]
  private let memberCount: Int
  private let stateVersion: ((Node) -> UInt64)?
  private let access: StateAccess = StateAccess()
  /// The nodes that are up and not in a blocking sync, as a set and in order.
  private var visible: NodeSet = NodeSet()
  private var ids: [NodeID] = []
  /// The version of each node when the conditions last saw it.
  private var versions: [UInt64]
  /// Whether each condition may return another result although no node has changed.
  private var isVolatile: [Bool]
  private var hasVolatileConditions: Bool = true

  init(_ invariants: [ClusterInvariant<Node>], in trial: Trial) {
    self.invariants = invariants
    conditions = invariants.map { $0.makeCondition() }
    memberCount = trial.members
    stateVersion = SubjectPreparation<Node>.ofSubject?.stateVersion
    versions = Array(repeating: 0, count: trial.nodes)
    isVolatile = Array(repeating: true, count: invariants.count)
  }

  /// Returns the first violation after the node `changed` has taken a step or stopped.
  func check(_ nodes: ContiguousArray<Node?>, changed: NodeID, at now: SimTime) -> Finding? {
    var hasChanged = true
    if let node = nodes[changed.index] {
      let isBlocked = node.isInBlockingSync
      let hasAppeared = setVisible(!isBlocked, changed)
      // The step of a blocked node has not ended.
      if isBlocked { return nil }
      if let stateVersion {
        let version = stateVersion(node)
        hasChanged = hasAppeared || version != versions[changed.index]
        versions[changed.index] = version
      }
    } else {
      setVisible(false, changed)
    }
    guard hasChanged || hasVolatileConditions else { return nil }
    let state = ClusterState(
      nodes, ids: ids, memberCount: memberCount, now: now, access: access)
    guard let index = firstViolated(in: state, hasChanged: hasChanged) else { return nil }
    let step = state[changed] == nil ? "\(changed) stopped" : "a step of \(changed)"
    return invariants[index].finding(.safety, in: state, when: "after \(step)", nodes: [changed])
  }

  /// Adds `node` to the visible nodes or removes it, and returns whether that was a change.
  @discardableResult private func setVisible(_ isVisible: Bool, _ node: NodeID) -> Bool {
    guard visible.contains(node) != isVisible else { return false }
    if isVisible { visible.insert(node) } else { visible.remove(node) }
    ids = visible.nodes
    return true
  }

  private func firstViolated(in state: ClusterState<Node>, hasChanged: Bool) -> Int? {
    hasVolatileConditions = false
    for index in conditions.indices where hasChanged || isVolatile[index] {
      access.hasReadClock = false
      guard conditions[index](state) else { return index }
      isVolatile[index] = access.hasReadClock || invariants[index].schedule == .afterEveryStep
      if isVolatile[index] { hasVolatileConditions = true }
    }
    return nil
  }
}

extension World {
  /// Makes the run check `invariants`.
  @usableFromInline mutating func install(_ invariants: [ClusterInvariant<Node>]) {
    let memberCount = trial.members
    eventualChecks = invariants.compactMap { $0.eventualCheck(memberCount: memberCount) }
    let always = invariants.filter { $0.delay == nil }
    guard !always.isEmpty else { return }
    let checker = StepChecker(always, in: trial)
    stateCheck = { checker.check($0, changed: $1, at: $2) }
  }
}
