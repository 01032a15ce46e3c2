import FedsimSimKernel

/// A limit on the nodes that are down or recovering at the same time.
public enum DownLimit: Hashable, Sendable {
  /// Fewer than half of the initial members.
  case minority
  case nodes(Int)
}

/// Tracks the nodes that are down or recovering, and decides whether another may fail.
///
/// A restarted node is recovering until its `isRecoveringFromPeers` has changed from true to false.
/// If it never reports true, it is recovering until no fault has been active for `quietTime`.
@usableFromInline struct DownNodes: Sendable {
  private let limit: Int
  private let quietTime: SimDuration
  private var down = NodeSet()
  /// The restarted nodes that have not said whether they are recovering.
  private var silent = NodeSet()
  /// The nodes that say that they are recovering.
  private var recovering = NodeSet()
  /// The last instant at which a fault was active, or a node stopped or started.
  private var lastDisturbance = SimTime.zero
  private var hasActiveFaults = false

  init(_ limit: DownLimit, members: Int, timescale: SimDuration) {
    self.limit = if case .nodes(let count) = limit { count } else { (members - 1) / 2 }
    quietTime = timescale * 10
  }

  /// Returns whether `node` may fail now. `doomed` are nodes that an earlier fault may yet stop.
  mutating func allowsFailure(of node: NodeID, besides doomed: NodeSet, at now: SimTime) -> Bool {
    forgetSilentNodes(at: now)
    var all = NodeSet(bits: down.bits | silent.bits | recovering.bits | doomed.bits)
    all.insert(node)
    return all.count <= limit
  }

  mutating func recordStop(of node: NodeID, at now: SimTime) {
    recordDisturbance(at: now)
    down.insert(node)
    silent.remove(node)
    recovering.remove(node)
  }

  @usableFromInline mutating func recordStart(of node: NodeID, at now: SimTime) {
    recordDisturbance(at: now)
    if down.contains(node) { silent.insert(node) }
    down.remove(node)
  }

  @usableFromInline mutating func record(isRecovering: Bool, of node: NodeID) {
    guard isRecovering else { return recovering.remove(node) }
    recovering.insert(node)
    silent.remove(node)
  }

  mutating func record(hasActiveFaults: Bool, at now: SimTime) {
    recordDisturbance(at: now)
    self.hasActiveFaults = hasActiveFaults
  }

  private mutating func recordDisturbance(at now: SimTime) {
    forgetSilentNodes(at: now)
    lastDisturbance = now
  }

  private mutating func forgetSilentNodes(at now: SimTime) {
    if !hasActiveFaults, now - lastDisturbance >= quietTime { silent = NodeSet() }
  }
}

extension World {
  /// Makes faults spare the nodes whose failure would exceed `limit`.
  @usableFromInline package mutating func limitDownNodes(
    to limit: DownLimit?, timescale: SimDuration
  ) {
    downNodes = limit.map { DownNodes($0, members: trial.members, timescale: timescale) }
  }

  /// Returns whether a fault may stop `node` now.
  @usableFromInline mutating func mayStop(_ node: NodeID, besides others: NodeSet = NodeSet())
    -> Bool
  {
    guard downNodes != nil else { return true }
    // A node may halt because of a disk error.
    var doomed = others
    for (i, machine) in machines.enumerated()
    where machine.conditions.isDiskFull || machine.conditions.readErrorPPM > 0
      || machine.storage.failingSyncs > 0
    {
      doomed.insert(NodeID(i))
    }
    return downNodes?.allowsFailure(of: node, besides: doomed, at: present) ?? true
  }

  /// Returns those of `targets` that `fault` may hit within the limit on down nodes.
  mutating func withinDownLimit(_ targets: NodeSet, of fault: Fault) -> NodeSet {
    guard downNodes != nil, [.crash, .diskFull, .diskReadError].contains(fault.kind) else {
      return targets
    }
    let nodes = targets.nodes
    var hit = NodeSet()
    // Different faults prefer different nodes.
    for i in nodes.indices {
      let node = nodes[(i + fault.id) % nodes.count]
      if mayStop(node, besides: hit) { hit.insert(node) }
    }
    return hit
  }
}
