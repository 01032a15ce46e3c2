import Plans
import Results
import SimKernel

// Accounts for operations that never finish, so that offered = succeeded + failed + pending.
extension Recorder {
  /// Counts an operation that is still in flight when the run ends. It has failed if it has waited
  /// long enough to count as an outage, and is pending otherwise.
  mutating func leftOpen(_ operation: Operation, load: LoadPlace, at end: SimTime) {
    guard operation.isMeasured else { return }
    let age = end - operation.intended
    guard age >= outages[groupOfLoad[load]][plan.loads[load].region].all.patience else {
      let phase = service.phase(ofOperationAt: operation.intended, offeredIn: operation.phase)
      phaseCounts[load][phase.index].pending += 1
      for w in windowIndexes(of: operation) { counts[load][w].pending += 1 }
      return
    }
    var operation = operation
    operation.failure = .unanswered
    _ = count(operation, load, age.nanoseconds, succeeded: false)
  }

  /// Withdraws the operations of clients that are lost with their region. Nobody waits for them any
  /// more, so they do not count as offered.
  mutating func abandoned(_ operations: [Operation], load: LoadPlace, at now: SimTime) {
    for operation in operations where operation.isMeasured {
      service.withdrawn(load, intended: operation.intended, in: operation.phase)
      for w in windowIndexes(of: operation) { counts[load][w].offered -= 1 }
    }
    outages[groupOfLoad[load]][plan.loads[load].region].abandon(at: now)
  }

  /// Returns the indexes into a load's `counts` that include `operation`; 0 is the whole run.
  private func windowIndexes(of operation: Operation) -> [Int] {
    (0...windows.count).filter {
      $0 == 0 || windows[$0 - 1].contains(operation.intended.nanoseconds)
    }
  }
}
