import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// The writes that Raft has accepted and whose clients have given up. If one still commits, its
/// watch event is measured like any other.
public struct UncertainWrites: Sendable {
  /// A cluster that has been committing for this long holds no older proposal, because TCP has
  /// given up by then.
  private static let lifetime: SimDuration = .seconds(1_000)

  /// The writes since the last two rotations. Never iterated.
  fileprivate var recent: [OperationID: Operation] = [:]
  private var older: [OperationID: Operation] = [:]
  private var lastRotation: SimTime = .zero

  /// Handles the commit of any client's write, and returns it if it was uncertain.
  public mutating func recordCommit(of id: OperationID, at now: SimTime) -> Operation? {
    let write = recent.removeValue(forKey: id) ?? older.removeValue(forKey: id)
    if now - lastRotation >= Self.lifetime { (older, recent, lastRotation) = (recent, [:], now) }
    return write
  }
}

extension ClientContext {
  /// Keeps `operation`, which has ended without success, if it can still take effect.
  mutating func rememberIfUncertain(_ id: OperationID, _ operation: Operation) {
    guard uncertainWrites != nil, operation.kind.changesObjects, operation.times.processed > .zero,
      operation.failure?.leavesOutcomeOpen != false,
      !engine.members[operation.member].hasHeldProposals(since: operation.times.processed)
    else { return }
    uncertainWrites?.recent[id] = operation
  }
}
