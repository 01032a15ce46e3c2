import FedsimSimKernel

/// A check of all nodes that runs once, some time after the faults have ended and every client has
/// been served again.
@usableFromInline package struct EventualCheck<Node> {
  let name: String
  let delay: SimDuration
  /// Returns the violation, if any. It receives the nodes, of which those that are down are nil,
  /// and the IDs of the ones that should be running but are not.
  let check: (ContiguousArray<Node?>, [NodeID], SimTime) -> Finding?
  /// The time at which the check became due; nil before that.
  var dueSince: SimTime?
  var hasPassed: Bool = false

  /// Whether the check is due, but has not found all nodes in a state that it can judge.
  var isWaiting: Bool { dueSince != nil && !hasPassed }

  /// The interval at which a waiting check looks at the nodes.
  static var pollInterval: SimDuration { .milliseconds(1) }
  /// The longest wait for an instant at which no node is in a blocking sync.
  static var longestWait: SimDuration { .seconds(10) }

  package init(
    name: String, delay: SimDuration,
    check: @escaping (ContiguousArray<Node?>, [NodeID], SimTime) -> Finding?
  ) {
    self.name = name
    self.delay = delay
    self.check = check
  }
}

extension World {
  /// The time for which the run must continue after the recovery, so that every check is due.
  var longestEventualDelay: SimDuration { eventualChecks.map(\.delay).max() ?? .zero }

  /// Schedules the checks that follow the recovery, and the end of the run.
  @usableFromInline mutating func beginSettling() {
    let actor = Actors.firstFault - 1
    let settling = trial.healing?.settling ?? .zero
    // Faults never end for the nodes outside the healed core.
    let haveAllFaultsEnded = faults.core.count == trial.nodes
    guard haveAllFaultsEnded, !eventualChecks.isEmpty else {
      guard settling > .zero else { return settle() }
      return schedule(.world(.settled), at: now + settling, .control, actor: actor)
    }
    for (index, check) in eventualChecks.enumerated() {
      schedule(.world(.eventualCheck(index)), at: now + check.delay, .control, actor: actor)
    }
    let end = now + max(settling, longestEventualDelay)
    schedule(.world(.settled), at: end, .control, actor: actor)
  }

  /// Runs a check that is due. It first waits for blocking syncs to end, and for one restart of a
  /// node that has halted, because both can be late effects of the faults.
  mutating func runEventualCheck(_ index: Int) {
    let dueSince = eventualChecks[index].dueSince ?? now
    eventualChecks[index].dueSince = dueSince
    let missing = nodes.indices.map { NodeID($0) }.filter { nodes[$0.index] == nil && isMember($0) }
    let isBlocked = nodes.contains { $0?.isInBlockingSync == true }
    let waited = now - dueSince
    let awaitsRestart = !missing.isEmpty && waited <= Self.restartDelay
    let awaitsSync = missing.isEmpty && isBlocked
    if awaitsRestart || awaitsSync {
      let next = now + EventualCheck<Node>.pollInterval
      schedule(.world(.eventualCheck(index)), at: next, .control, actor: Actors.firstFault - 1)
      if waited >= EventualCheck<Node>.longestWait { isOver = true }
      return
    }
    guard let finding = eventualChecks[index].check(nodes, missing, now) else {
      eventualChecks[index].hasPassed = true
      return
    }
    isOver = true
    panic = finding
    cause = 0
  }

  /// The reason why a check that is due has no verdict; nil if all such checks have one.
  var unjudgedEventualCheck: String? {
    eventualChecks.first(where: \.isWaiting).map {
      "\"\($0.name)\" was not judged, because some node was always in a blocking sync or down"
    }
  }

  /// Returns whether `node` is known to belong to the cluster. After an operator's command, that
  /// is known only from the configuration that the latest leader has noted.
  private func isMember(_ node: NodeID) -> Bool {
    let hasCommands =
      trial.faults.faults.contains { $0.kind == .admin }
      || history.contains { if case .admin = $0.command { true } else { false } }
    guard hasCommands else { return node.index < trial.members }
    let leader = resolve(.leader, trigger: nil).nodes.first
    guard let known = leader.flatMap({ machines[$0.index].configuration }) else { return false }
    return known.voters.contains(node) || known.learners.contains(node)
  }
}
