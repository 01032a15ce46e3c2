import HostileWorld
import SimKernel

/// L6 followers keep up, L7 clients are answered soon, P2 nobody is sent what it has, all while
/// nothing disturbs them; X3 sessions stay while they are used.
struct TimelyChecks: Sendable {
  /// An entry that a follower lacks, and since when.
  private struct Lag: Sendable {
    var target: UInt64 = 0
    var since = SimTime.zero
  }

  /// The end of a node's log a while ago, and before that; and the last entry that a snapshot of
  /// its own has, behind which its log begins.
  private struct Held: Sendable {
    var old: UInt64 = 0
    var new: UInt64 = 0
    var time = SimTime.zero
    var snapshot: UInt64 = 0
  }

  private let limits: CalmLimits
  var calm = Calm()
  private var leader: NodeID?
  private var hasLed = false
  /// The last time that a snapshot of one member replaced the state of another.
  private var installedAt = SimTime.zero
  private var lags: ContiguousArray<Lag>
  private var held: ContiguousArray<Held>
  /// By client: the last process that was answered, and when it had called.
  private var uses: ContiguousArray<(process: Int, calledAt: SimTime)>

  init(_ limits: CalmLimits, nodes: Int) {
    self.limits = limits
    lags = ContiguousArray(repeating: Lag(), count: nodes)
    held = ContiguousArray(repeating: Held(), count: nodes)
    uses = ContiguousArray(repeating: (-1, .zero), count: ClientScript.limit + 1)
  }

  // MARK: Disturbances

  mutating func stopped(_ node: NodeID, at time: SimTime) {
    calm.stopped(node, at: time)
    if leader == node { leader = nil }
    held[node.index] = Held(snapshot: held[node.index].snapshot)
  }

  mutating func began(_ fault: Fault, at time: SimTime) {
    calm.began(fault, sync: limits.sync, at: time)
  }

  // MARK: Followers

  mutating func probed(
    _ node: NodeID, before: ConsensusProbe?, after: ConsensusProbe, _ ghost: Ghost,
    at time: SimTime, _ found: inout FirstFinding
  ) {
    if before?.role != after.role || before?.term != after.term {
      calm.disturb(until: time)
      if leader == node { leader = nil }
      if after.role == .leader {
        (leader, hasLed) = (node, true)
        // What another had may not be there any more.
        for i in lags.indices { lags[i].target = 0 }
      }
    }
    guard before?.lastIndex != after.lastIndex else { return }
    hold(node, after.lastIndex, at: time)
    guard let limit = limits.following, let leader, let head = ghost.nodes[leader.index].probe
    else { return }
    guard leader == node else {
      return follow(node, head, limit, ghost, at: time, &found)
    }
    for i in lags.indices where i != leader.index {
      follow(NodeID(i), head, limit, ghost, at: time, &found)
    }
  }

  private mutating func hold(_ node: NodeID, _ last: UInt64, at time: SimTime) {
    let i = node.index
    held[i].old = min(held[i].old, last)
    if time - held[i].time >= limits.following ?? limits.rest {
      (held[i].old, held[i].new, held[i].time) = (min(held[i].new, last), last, time)
    }
    held[i].new = min(held[i].new, last)
  }

  private mutating func follow(
    _ node: NodeID, _ head: ConsensusProbe, _ limit: SimDuration, _ ghost: Ghost,
    at time: SimTime, _ found: inout FirstFinding
  ) {
    let i = node.index
    guard let leader, let own = ghost.nodes[i].probe,
      ghost.nodes[leader.index].configuration.has(node)
    else { return }
    let lag = lags[i]
    if lag.target > 0 {
      if calm.holds(at: time, after: limits.rest),
        time - max(lag.since, calm.since + limits.rest) > limit
      {
        return found.report(.l6, "follower", at: time, [node, leader]) {
          "\(node) lagged behind the leader \(leader) by \((time - lag.since).text) at index "
            + "\(lag.target), although no fault was active"
        }
      }
      if own.lastIndex < lag.target { return }
    }
    lags[i] = Lag(target: own.lastIndex < head.lastIndex ? head.lastIndex : 0, since: time)
  }

  /// What a member holds of its own state by a snapshot; with one from another it may never hear
  /// of what it has proposed itself.
  mutating func tookSnapshot(_ node: NodeID, index: UInt64, isInstalled: Bool, at time: SimTime) {
    if isInstalled { installedAt = time }
    held[node.index].snapshot = max(held[node.index].snapshot, index)
  }

  /// P2: a snapshot though its receiver has had for long all that the sender's log lacks.
  mutating func sendingSnapshot(
    _ node: NodeID, to peer: NodeID, index: UInt64, _ ghost: Ghost, at time: SimTime,
    _ found: inout FirstFinding
  ) {
    guard peer.index < held.count, calm.holds(at: time, after: limits.rest) else { return }
    let own = held[peer.index]
    let known = time - own.time >= limits.following ?? limits.rest ? own.new : own.old
    let least = held[node.index].snapshot
    guard least > 0, known >= least, least <= ghost.lastCommitted,
      ghost.nodes[peer.index].entry(at: least) == ghost.committed[Int(least)]
    else { return }
    found.report(.p2, "snapshot", at: time, [node, peer]) {
      "\(node) sent an unnecessary snapshot at index \(index) to \(peer), which already had the "
        + "entries up to index \(known); the leader's log starts at index \(least + 1) or earlier"
    }
  }

  // MARK: Clients

  /// A call ended, one way or another.
  mutating func ended(
    _ operation: OperationRecord, _ ghost: Ghost, at time: SimTime, _ found: inout FirstFinding
  ) {
    let client = operation.id.process % (ClientScript.limit + 1)
    // Reads need not go through the log, where sessions are kept alive.
    if case .answered = operation.ending, operation.command.isLogged, uses.indices.contains(client)
    {
      uses[client] = (operation.id.process, operation.calledAt)
    }
    guard let limit = limits.answer, operation.command.isOnKeys,
      calm.holds(at: operation.calledAt, after: limits.rest), time - operation.calledAt > limit,
      installedAt < operation.calledAt, leadsAll(ghost)
    else { return }
    found.report(.l7, operation.command.isRead ? "read" : "write", at: time, []) {
      "the request '\(operation.command)' took \((time - operation.calledAt).text), although no "
        + "fault was active"
    }
  }

  /// Whether everybody whom a client may ask is a member, and led if there are leaders.
  private func leadsAll(_ ghost: Ghost) -> Bool {
    guard leader != nil || !hasLed else { return false }
    let known = ghost.nodes[leader?.index ?? 0].configuration
    return lags.indices.allSatisfy { known.has(NodeID($0)) }
  }

  /// X3: the session under which `operation` was called is over.
  mutating func sessionEnded(
    _ operation: OperationRecord, at time: SimTime, _ found: inout FirstFinding
  ) {
    let client = operation.id.process % (ClientScript.limit + 1)
    guard let timeout = limits.session, calm.areClocksTrue, uses.indices.contains(client),
      uses[client].process == operation.id.process, time - uses[client].calledAt < timeout
    else { return }
    let silence = time - uses[client].calledAt
    found.report(.x3, "session", at: time, []) {
      "the session of client \(client) expired \(silence.text) after its last use; the session "
        + "timeout is "
        + timeout.text
    }
  }
}

extension ClientCommand {
  fileprivate var isOnKeys: Bool {
    switch self {
    case .get, .put, .compareAndSwap: true
    case .admin, .custom, .openSession: false
    }
  }

  fileprivate var isLogged: Bool {
    switch self {
    case .put, .compareAndSwap, .openSession: true
    case .get, .admin, .custom: false
    }
  }

  fileprivate var isRead: Bool {
    if case .get = self { true } else { false }
  }
}
