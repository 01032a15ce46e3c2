import FedsimHostileWorld
import FedsimSimKernel

/// Checks that in steady state followers keep up (L6), requests are answered promptly (L7) and no
/// needless snapshot is sent (P2). Also checks that sessions in use do not expire (X3).
struct SteadyStateChecks: Sendable {
  /// The index that a follower has yet to reach (0 for none), and the time since which it is
  /// behind.
  private struct Lag: Sendable {
    var target: UInt64 = 0
    var since = SimTime.zero
  }

  /// Two samples of a node's last log index, the time of the newer one, and the index of the node's
  /// latest snapshot.
  private struct LogSamples: Sendable {
    var old: UInt64 = 0
    var new: UInt64 = 0
    var time = SimTime.zero
    var snapshot: UInt64 = 0
  }

  private let limits: SteadyStateLimits
  var calm = SteadyState()
  /// The numbers of requests, appends and expired sessions that were compared with their limits.
  private(set) var judged: (requests: Int, appends: Int, sessions: Int) = (0, 0, 0)
  private var leader: NodeID?
  private var hasLed = false
  /// The last time at which any node installed a snapshot from another.
  private var installedAt = SimTime.zero
  private var lags: ContiguousArray<Lag>
  private var samples: ContiguousArray<LogSamples>
  /// For each client, the process ID and start time of its last answered write or session opening.
  private var uses: ContiguousArray<(process: Int, calledAt: SimTime)>

  init(_ limits: SteadyStateLimits, nodes: Int) {
    self.limits = limits
    lags = ContiguousArray(repeating: Lag(), count: nodes)
    samples = ContiguousArray(repeating: LogSamples(), count: nodes)
    uses = ContiguousArray(repeating: (-1, .zero), count: ClientScript.limit + 1)
  }

  // MARK: Disturbances

  mutating func recordNodeStop(_ node: NodeID, at time: SimTime) {
    calm.recordNodeStop(node, at: time)
    if leader == node { leader = nil }
    samples[node.index] = LogSamples(snapshot: samples[node.index].snapshot)
  }

  mutating func recordFaultStart(_ fault: Fault, at time: SimTime) {
    calm.recordFaultStart(fault, sync: limits.syncLatency, at: time)
  }

  // MARK: Followers

  mutating func trackLeaderAndCheckLag(
    _ node: NodeID, before: ConsensusProbe?, after: ConsensusProbe, _ ghost: Ghost,
    at time: SimTime, _ found: inout FirstFinding
  ) {
    if before?.role != after.role || before?.term != after.term {
      calm.recordDisturbance(until: time)
      if leader == node { leader = nil }
      if after.role == .leader {
        (leader, hasLed) = (node, true)
        // The new leader may not have the entries of the previous one.
        for i in lags.indices { lags[i].target = 0 }
      }
    }
    guard before?.lastIndex != after.lastIndex else { return }
    sampleLog(of: node, lastIndex: after.lastIndex, at: time)
    guard let limit = limits.replicationLag, let leader, let head = ghost.nodes[leader.index].probe
    else { return }
    guard leader == node else {
      return checkLag(node, behind: head, limit: limit, ghost, at: time, &found)
    }
    for i in lags.indices where i != leader.index {
      checkLag(NodeID(i), behind: head, limit: limit, ghost, at: time, &found)
    }
  }

  private mutating func sampleLog(of node: NodeID, lastIndex last: UInt64, at time: SimTime) {
    let i = node.index
    samples[i].old = min(samples[i].old, last)
    if time - samples[i].time >= limits.replicationLag ?? limits.settlingTime {
      (samples[i].old, samples[i].new, samples[i].time) = (min(samples[i].new, last), last, time)
    }
    samples[i].new = min(samples[i].new, last)
  }

  private mutating func checkLag(
    _ node: NodeID, behind head: ConsensusProbe, limit: SimDuration, _ ghost: Ghost,
    at time: SimTime, _ found: inout FirstFinding
  ) {
    let i = node.index
    guard let leader, let own = ghost.nodes[i].probe,
      ghost.nodes[leader.index].configuration.has(node)
    else { return }
    let lag = lags[i]
    if lag.target > 0 {
      let isCalm = calm.holds(at: time, after: limits.settlingTime)
      if isCalm, time - max(lag.since, calm.since + limits.settlingTime) > limit {
        return found.report(.l6, "follower", at: time, [node, leader]) {
          "\(node) lagged behind the leader \(leader) by \((time - lag.since).text) at index "
            + "\(lag.target), although no fault was active; the limit is \(limit.text)"
        }
      }
      if own.lastIndex < lag.target { return }
      if isCalm { judged.appends += 1 }
    }
    lags[i] = Lag(target: own.lastIndex < head.lastIndex ? head.lastIndex : 0, since: time)
  }

  /// Records a snapshot of `node`. After installing one from a peer, a node may never learn the
  /// outcome of its own proposals, so requests from before then have no deadline.
  mutating func recordSnapshot(_ node: NodeID, index: UInt64, isInstalled: Bool, at time: SimTime) {
    if isInstalled { installedAt = time }
    samples[node.index].snapshot = max(samples[node.index].snapshot, index)
  }

  /// Checks that a snapshot is necessary (P2). It is not if `peer` has for some time had every
  /// entry that the leader compacted.
  mutating func checkSnapshotIsNeeded(
    _ node: NodeID, to peer: NodeID, index: UInt64, _ ghost: Ghost, at time: SimTime,
    _ found: inout FirstFinding
  ) {
    guard peer.index < samples.count, calm.holds(at: time, after: limits.settlingTime) else {
      return
    }
    let own = samples[peer.index]
    let known = time - own.time >= limits.replicationLag ?? limits.settlingTime ? own.new : own.old
    let least = samples[node.index].snapshot
    guard least > 0, known >= least, least <= ghost.lastCommitted,
      ghost.nodes[peer.index].entry(at: least) == ghost.committed[Int(least)]
    else { return }
    found.report(.p2, "snapshot", at: time, [node, peer]) {
      "\(node) sent an unnecessary snapshot at index \(index) to \(peer), which already had the "
        + "entries up to index \(known); the leader's log starts at index \(least + 1) or earlier"
    }
  }

  // MARK: Clients

  /// Records the use of a session by a finished operation, and checks its latency (L7).
  mutating func checkFinishedOperation(
    _ operation: OperationRecord, _ ghost: Ghost, at time: SimTime, _ found: inout FirstFinding
  ) {
    let client = operation.id.process % (ClientScript.limit + 1)
    let command = operation.command
    // Reads may bypass the log, so they do not keep a session alive.
    let isLogged = command.written != nil || command == .openSession
    if case .answered = operation.ending, isLogged, uses.indices.contains(client) {
      uses[client] = (operation.id.process, operation.calledAt)
    }
    guard let limit = limits.requestLatency, command.key != nil, !operation.isSticky,
      calm.holds(at: operation.calledAt, after: limits.settlingTime),
      installedAt < operation.calledAt, couldBeServed(operation, ghost)
    else { return }
    guard time - operation.calledAt > limit else {
      // A request that the client gave up before the limit shows nothing.
      if case .answered(let reply, _) = operation.ending, reply != .unsupported {
        judged.requests += 1
      }
      return
    }
    found.report(.l7, command.written == nil ? "read" : "write", at: time, [], about: [operation]) {
      "the request '\(command)' of c\(operation.client) took \((time - operation.calledAt).text), "
        + "although no fault was active; the limit is \(limit.text)"
    }
  }

  /// Returns whether the client asked only members and, if the protocol elects leaders, there is a
  /// leader. A spare need not respond.
  private func couldBeServed(_ operation: OperationRecord, _ ghost: Ghost) -> Bool {
    guard leader != nil || !hasLed else { return false }
    let known = ghost.nodes[leader?.index ?? 0].configuration
    return operation.askedNodes.nodes.allSatisfy { known.has($0) }
  }

  /// Checks that the expired session of `operation` was idle for at least its timeout (X3).
  mutating func checkSessionExpiry(
    _ operation: OperationRecord, at time: SimTime, _ found: inout FirstFinding
  ) {
    let client = operation.id.process % (ClientScript.limit + 1)
    guard let timeout = limits.sessionLifetime, calm.areClocksTrue, uses.indices.contains(client),
      uses[client].process == operation.id.process
    else { return }
    judged.sessions += 1
    let idleTime = time - uses[client].calledAt
    guard idleTime < timeout else { return }
    found.report(.x3, "session", at: time, []) {
      "the session of client \(client) expired \(idleTime.text) after its last use; the session "
        + "timeout is "
        + timeout.text
    }
  }
}
