import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Counts how many changes were delivered or lost, and times foreground deletions.
struct ChangeCounter: Sendable {
  /// A healthy member cluster that the hub has evicted, and the changes that it has missed since.
  private struct Eviction: Sendable {
    let member: ClusterID
    var missedChanges: Int64 = 0
    var lastChange: SimTime = .zero
  }

  /// The changes of one source that some cluster lacks: forever, or so far.
  private struct Undelivered: Sendable {
    var lost: Int64 = 0
    var pending: Int64 = 0
    /// The part of `lost` that no cluster has any more.
    var destroyed: Int64 = 0
  }

  @Indirect private var setup: FederationSetup
  private var evictions: [Eviction] = []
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

  /// Counts a change to the hub's `object` for each evicted cluster that `policy` would choose.
  mutating func recordHubWrite(
    of object: KeyID, _ policy: FederationPlan.Placement, _ engine: Engine
  ) {
    guard !evictions.isEmpty, engine.isMeasuring else { return }
    // A policy that needs only some of the clusters lets the hub choose others.
    guard policy.clusters == nil, policy.regions == nil else { return }
    for (index, member) in evictions.map(\.member).enumerated() {
      let isAllowed = policy.allowed.isEmpty || policy.allowed.contains(member.number)
      guard isAllowed, engine.keys.catalogue.isShared(object, with: member) else { continue }
      evictions[index].missedChanges += 1
      evictions[index].lastChange = engine.now
    }
  }

  mutating func recordWrongEviction(of member: ClusterID) {
    if !isWronglyEvicted(member) { evictions.append(Eviction(member: member)) }
  }

  mutating func recordReadmission(of member: ClusterID) {
    evictions.removeAll { $0.member == member }
  }

  func isWronglyEvicted(_ member: ClusterID) -> Bool { evictions.contains { $0.member == member } }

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
    at end: SimTime, _ diagnosis: LagDiagnosis, _ transport: FederationTransport,
    _ ledger: StalenessLedger,
    _ engine: Engine
  ) {
    for since in terminatingSince.values.ordered() where since >= engine.measuredFrom {
      engine.emit(.sample(.deletion, .none, (end - since).nanoseconds))
    }
    if setup.placement?.deletion == .foreground {
      engine.emit(.count(.deletionsPending, .none, Int64(terminatingSince.count)))
    }
    var tallies = countUndelivered(diagnosis, transport, ledger, engine)
    for eviction in evictions {
      let link = FederationLink(origin: setup.center, importer: eviction.member)
      guard !diagnosis.isInterrupted(link, transport, engine) else { continue }
      let cause = diagnosis.causeOfEviction(of: eviction.member)
      emitUncopied(eviction.missedChanges, on: link, cause, madeAt: eviction.lastChange, engine)
      let settled = made[setup.center] - tallies[setup.center].pending
      tallies[setup.center].lost = max(
        tallies[setup.center].lost, min(settled, eviction.missedChanges))
    }
    for (cluster, tally) in zip(made.indices, tallies) {
      let labels = engine.plan.labels(from: engine.region(of: cluster))
      engine.emit(.count(.changesMade, labels, made[cluster]))
      engine.emit(.count(.changesDelivered, labels, made[cluster] - tally.lost - tally.pending))
      engine.emit(.count(.changesLost, labels, tally.lost))
      engine.emit(.count(.changesPending, labels, tally.pending))
      engine.emit(.count(.changesDestroyed, labels, tally.destroyed))
    }
  }

  /// Counts the measured changes that the ledger still follows, by their source.
  private func countUndelivered(
    _ diagnosis: LagDiagnosis, _ transport: FederationTransport, _ ledger: StalenessLedger,
    _ engine: Engine
  ) -> IndexedTable<ClusterID, Undelivered> {
    var tallies = IndexedTable<ClusterID, Undelivered>(repeating: Undelivered(), count: made.count)
    ledger.forEachUndelivered { key, source, revision, acknowledgedAt, lacking in
      guard acknowledgedAt >= engine.measuredFrom else { return }
      let origin = ClusterID(Int(source.index))
      let isSourceGone = engine.groups[origin].members.allSatisfy { engine.runtimes[$0].isRetired }
      let links = lacking.map { FederationLink(origin: origin, importer: ClusterID(Int($0.index))) }
      let broken = links.filter {
        isSourceGone || diagnosis.hasDropped(revision, on: $0, transport)
      }
      for link in broken {
        let cause = isSourceGone ? .outage : diagnosis.causeOfDrop(on: link, transport, engine)
        emitUncopied(1, on: link, cause, madeAt: acknowledgedAt, engine)
      }
      if broken.isEmpty { tallies[origin].pending += 1 } else { tallies[origin].lost += 1 }
      guard isSourceGone else { return }
      let others = made.indices.map { ReplicaID($0) }.filter { $0 != source }
      let hasCopy = others.contains { ledger.isPlaced(key, at: $0) && !lacking.contains($0) }
      if !hasCopy { tallies[origin].destroyed += 1 }
    }
    return tallies
  }

  private func emitUncopied(
    _ count: Int64, on link: FederationLink, _ cause: LagCause, madeAt time: SimTime,
    _ engine: Engine
  ) {
    let (from, to) = (engine.region(of: link.origin), engine.region(of: link.importer))
    engine.emit(
      .count(.changesNotCopied, engine.plan.labels(to: to).with(kind: cause.rawValue), count))
    for _ in 0..<count { engine.record(.copyLost(from: from, to: to, acknowledgedAt: time)) }
  }
}
