import FedsimSimKernel

/// A check of all nodes that runs once, some time after the faults have ended and every client has
/// been served again.
@usableFromInline package struct EventualCheck<Node> {
  let name: String
  let delay: SimDuration
  /// Returns the violation, if any. A node that is down is nil.
  let check: (ContiguousArray<Node?>, SimTime) -> Finding?
  var hasPassed: Bool = false

  package init(
    name: String, delay: SimDuration,
    check: @escaping (ContiguousArray<Node?>, SimTime) -> Finding?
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

  mutating func runEventualCheck(_ index: Int) {
    guard let finding = eventualChecks[index].check(nodes, now) else {
      eventualChecks[index].hasPassed = true
      return
    }
    isOver = true
    panic = finding
    cause = 0
  }
}
