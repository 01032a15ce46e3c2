import FedsimKeyValue
import FedsimSimKernel

// A broker, or a hub that passes on exports, is a relay. The replicas behind it know only its
// revisions, and never receive the versions that it has skipped. The ledger therefore records which
// deletion each of the relay's own absences stands for.
extension StalenessLedger {
  /// Records that `relay` has no copy of `key` as of the source's `revision`. Call it before
  /// `served`. `removedAt` is the relay's revision that removed its copy; nil if it had no copy.
  ///
  /// Returns the replicas that thereby show the same deletion. If the relay had no copy, it has
  /// nothing to pass on, so these are the replicas that had received everything from it.
  public mutating func relayAbsence(
    of key: KeyID, asOf revision: Revision, by relay: ReplicaID, removedAt: Revision?
  ) -> [ReplicaID] {
    let first = row(of: key, relay)
    guard let deletion = find(.absent(asOf: revision), from: first) else { return [] }
    if let removedAt {
      entries[Int(deletion)].relayedAt = removedAt
      return []
    }
    let previous = entries[Int(first)].previous
    let absentSince = previous == Self.none ? nil : entries[Int(previous)].relayedAt
    entries[Int(deletion)].relayedAt = absentSince ?? Revision(0)
    return (0..<replicaCount).map { ReplicaID($0) }
      .filter { $0 != relay && row(of: key, $0) == first }
  }

  /// Returns what `replica` shows if it has no copy of `key` as of the relay's `revision`.
  public func relayedAbsence(of key: KeyID, at replica: ReplicaID, asOf revision: Revision)
    -> Sighting
  {
    var newestDeletion = Revision(0)
    var entry = row(of: key, replica)
    while entry != Self.none {
      let version = entries[Int(entry)]
      if let relayedAt = version.relayedAt {
        guard relayedAt <= revision else { break }
        newestDeletion = version.revision
      }
      entry = version.next
    }
    return .absent(asOf: newestDeletion)
  }
}
