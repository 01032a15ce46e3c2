import FedsimFederation
import FedsimKeyValue
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Counts how many changes were delivered or lost, and times foreground deletions.
struct ChangeCounter: Sendable {
  @Indirect private var setup: FederationSetup
  /// The number of changes that each cluster acknowledged in the measured period.
  private var made: IndexedTable<ClusterID, Int64>
  /// The start of each foreground deletion that has not completed.
  private var terminatingSince: [KeyID: SimTime] = [:]

  init(_ setup: FederationSetup) {
    self.setup = setup
    made = IndexedTable(repeating: 0, count: setup.clusterCount)
  }

  /// Counts a change to an object of `owner`.
  mutating func recordWrite(in owner: ClusterID, _ engine: Engine) {
    if engine.isMeasuring { made[owner] += 1 }
  }

  /// Starts timing the foreground deletion of `object`, unless it is already being timed.
  mutating func beginDeletion(of object: KeyID, at now: SimTime) {
    if terminatingSince[object] == nil { terminatingSince[object] = now }
  }

  /// Records the duration of the foreground deletion of `object`, which has completed.
  mutating func endDeletion(of object: KeyID, _ engine: Engine) {
    guard let since = terminatingSince.removeValue(forKey: object), since >= engine.measuredFrom
    else { return }
    engine.emit(.sample(.deletion, .none, (engine.now - since).nanoseconds))
  }

  /// Emits the counts of changes, and the deletions that are still incomplete at `end`.
  func finish(
    at end: SimTime, _ transport: FederationTransport, _ ledger: StalenessLedger,
    _ engine: Engine
  ) {
    for since in terminatingSince.values.ordered() where since >= engine.measuredFrom {
      engine.emit(.sample(.deletion, .none, (end - since).nanoseconds))
    }
    if setup.placement?.deletion == .foreground {
      engine.emit(.count(.deletionsPending, .none, Int64(terminatingSince.count)))
    }
    let mayDrop = !setup.keepsOrder && setup.strategy.mirrorsPeers
    var undelivered = made.map { _ in (lost: Int64(0), pending: Int64(0)) }
    ledger.forEachUndelivered { source, revision, acknowledgedAt, lacking in
      guard acknowledgedAt >= engine.measuredFrom else { return }
      let origin = ClusterID(Int(source.index))
      let isSourceGone = engine.groups[origin].members.allSatisfy { engine.runtimes[$0].isRetired }
      let importers = lacking.map { ClusterID(Int($0.index)) }
      let deprived = importers.filter { importer in
        isSourceGone || mayDrop && transport.agents[importer].hasDropped(revision, of: origin)
      }
      for importer in deprived where importer != origin {
        let (from, to) = (engine.region(of: origin), engine.region(of: importer))
        engine.record(.copyLost(from: from, to: to, acknowledgedAt: acknowledgedAt))
      }
      if !deprived.isEmpty {
        undelivered[origin.number].lost += 1
      } else {
        undelivered[origin.number].pending += 1
      }
    }
    for (cluster, (lost, pending)) in zip(made.indices, undelivered) {
      let labels = engine.plan.labels(from: engine.region(of: cluster))
      engine.emit(.count(.changesMade, labels, made[cluster]))
      engine.emit(.count(.changesDelivered, labels, made[cluster] - lost - pending))
      engine.emit(.count(.changesLost, labels, lost))
      engine.emit(.count(.changesPending, labels, pending))
    }
  }
}
