import FedsimHostileWorld
import FedsimSimKernel

/// The invariants R, S, C, Q, X and P1, and L2 for joint
/// changes, checked at the step that breaks them. It works at three depths: without a probe it
/// checks nothing; with a probe of term, role and commit R1, R9 and the order of R7; with notes
/// everything, each check as soon as the notes that it needs appear. See `NodeObservation` for what
/// must be noted when.
///
/// Once data was lost beyond the budget, because a disk that lied lost power or a node came back
/// with a wiped disk, nothing can be held against the subject, and no more findings come.
public struct RaftInvariants: WorldObserver {
  var ghost: Ghost
  var found: FirstFinding
  var elections = ElectionChecks()
  var electionRestriction = ElectionRestrictionChecks()
  var voteResponses: VoteResponseChecks
  var logs = LogChecks()
  var commits = CommitChecks()
  var probes = ProbeChecks()
  var applies = ApplyChecks()
  var durability = DurabilityChecks()
  var configurations: ConfigurationChecks
  var joint: JointChecks
  var reads: ReadChecks
  var traffic = TrafficChecks()
  var matchIndexes: MatchIndexChecks
  var timely: SteadyStateChecks
  var stepDowns: StepDownChecks
  var sessions: SessionChecks
  /// The nodes that are to go on once all faults are over.
  private var core: NodeSet?
  public private(set) var unavailability: String?

  /// `clockBound` is the drift in ppm, either way, up to which leases must exclude each other;
  /// `only` these invariants and `pledges` are checked, nil for all; `limits` are those that the
  /// subject keeps to.
  public init(
    nodes: Int, members: Int, clockBound: Int64 = 500, only invariants: [Invariant]? = nil,
    pledges: [ExtendedInvariant]? = nil, limits: SteadyStateLimits = SteadyStateLimits()
  ) {
    matchIndexes = MatchIndexChecks(nodes: nodes)
    timely = SteadyStateChecks(limits, nodes: nodes)
    stepDowns = StepDownChecks(limit: limits.stepDownTime, nodes: nodes)
    voteResponses = VoteResponseChecks(loyalty: limits.leaderStickiness, nodes: nodes)
    sessions = SessionChecks(timeout: limits.sessionLifetime)
    found = FirstFinding(only: invariants, pledges: pledges)
    ghost = Ghost(nodes: nodes, members: members)
    configurations = ConfigurationChecks(members: members)
    joint = JointChecks(nodes: nodes)
    reads = ReadChecks(nodes: nodes, clockBound: clockBound)
  }

  public init(
    _ trial: Trial, clockBound: Int64 = 500, only invariants: [Invariant]? = nil,
    pledges: [ExtendedInvariant]? = nil, limits: SteadyStateLimits = SteadyStateLimits()
  ) {
    self.init(
      nodes: trial.nodes, members: trial.members, clockBound: clockBound, only: invariants,
      pledges: pledges, limits: limits)
  }

  public var finding: Finding? { found.finding }
  public var hasFinding: Bool { found.isFound }
  /// The number of times that each of the `SteadyStateLimits` was judged.
  public var witnesses: [Witness] {
    [
      TimeLimit.requestLatency.witness(timely.judged.requests),
      TimeLimit.replicationLag.witness(timely.judged.appends),
      TimeLimit.stepDownTime.witness(stepDowns.judged),
      TimeLimit.leaderStickiness.witness(voteResponses.judged),
      TimeLimit.sessionLifetime.witness(timely.judged.sessions + sessions.judged),
    ]
  }
  /// Highest index known to be committed, by notes.
  public var lastCommitted: UInt64 { ghost.lastCommitted }

  public mutating func started(
    _ node: NodeID, incarnation: Int, image: DurableImage, at time: SimTime
  ) {
    if ghost.nodes[node.index].hasLost { found.isSuspended = true }
    ghost.nodes[node.index].restart()
    matchIndexes.resetMatchIndexes(node)
    voteResponses.resetRequests(node)
    timely.calm.recordNodeStart(node, at: time)
  }

  public mutating func stopped(_ node: NodeID, at time: SimTime) {
    ghost.nodes[node.index].isUp = false
    ghost.nodes[node.index].probe = nil
    if ghost.nodes[node.index].lies { ghost.nodes[node.index].hasLost = true }
    reads.stopped(node)
    timely.recordNodeStop(node, at: time)
  }

  public mutating func probed(
    _ node: NodeID, before: ConsensusProbe?, after: ConsensusProbe, at time: SimTime
  ) {
    logs.settle(node, after, &ghost, at: time, &found)
    commits.checkLastCommit(node, after, &ghost, at: time, &found)
    if before == nil { logs.checkRestoredTail(node, after, ghost, at: time, &found) }
    ghost.resolveSnapshot(node.index, lastIndex: after.lastIndex)
    ghost.nodes[node.index].probe = after
    ghost.highestCommit = max(ghost.highestCommit, after.commit)
    probes.probed(node, before: before, after: after, at: time, &found)
    logs.checkEnd(node, after, ghost, at: time, &found)
    if after.role == .leader, before?.role != .leader || before?.term != after.term {
      elections.elected(node, term: after.term, ghost, at: time, &found)
      electionRestriction.recordElection(term: after.term)
      stepDowns.resetDeadline(node, at: time)
    }
    voteResponses.trackLastAppend(node, before: before, after: after, at: time)
    reads.probed(node, after, ghost, at: time, &found)
    timely.trackLeaderAndCheckLag(node, before: before, after: after, ghost, at: time, &found)
  }

  public mutating func delivered(from peer: NodeID, to node: NodeID, at time: SimTime) {
    stepDowns.recordMessage(from: peer, to: node, at: time)
    if stepDowns.isDue(at: time) { stepDowns.check(ghost, at: time, &found) }
  }

  public mutating func called(_ operation: OperationRecord) {
    reads.called(operation, ghost)
    if case .admin = operation.command { stepDowns.recordAdminCommand(at: operation.calledAt) }
  }

  public mutating func ended(_ operation: OperationRecord, at time: SimTime) {
    timely.checkFinishedOperation(operation, ghost, at: time, &found)
    if case .admin = operation.command { stepDowns.recordAdminCommand(at: time) }
  }

  public mutating func sessionEnded(_ operation: OperationRecord, at time: SimTime) {
    timely.checkSessionExpiry(operation, at: time, &found)
  }

  public mutating func faultBegan(_ fault: Fault, nodes: NodeSet, at time: SimTime) {
    timely.recordFaultStart(fault, at: time)
    if fault.kind == .pause || fault.kind == .slowCPU { stepDowns.exemptNodes(nodes) }
    if fault.kind == .admin { stepDowns.recordAdminCommand(at: time) }
    for node in nodes.nodes where node.index < ghost.nodes.count {
      if fault.kind == .diskLies { ghost.nodes[node.index].lies = true }
      if fault.number(.wipe) != 0 { ghost.nodes[node.index].hasLost = true }
      if fault.kind == .clockJump, fault.number(.stepNs) != 0 { reads.jumped() }
    }
  }

  public mutating func clockChanged(_ node: NodeID, _ clock: NodeClock, at time: SimTime) {
    ghost.nodes[node.index].clock = clock
    reads.clockChanged(node, ghost, at: time, &found)
    timely.calm.recordClockChange(clock, at: time)
    stepDowns.exemptNodes(NodeSet([node]))
    voteResponses.exemptFromStickiness(node)
  }

  public mutating func healed(core: NodeSet, at time: SimTime) {
    self.core = core
    timely.calm.recordFaultsHealed(core, of: ghost.nodes.count, at: time)
  }

  public mutating func finished(at time: SimTime) {
    unavailability = core.flatMap { ghost.missingVotes($0, configurations.newest) }
  }
}
