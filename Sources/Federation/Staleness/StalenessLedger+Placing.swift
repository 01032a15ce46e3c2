import FedsimKeyValue
import FedsimSimKernel

// Where a federation places objects on some of its clusters, the others lack nothing.
extension StalenessLedger {
  /// Returns the replicas that are to show `key` beside its source, where that is not everybody.
  public func audience(of key: KeyID) -> [ReplicaID] {
    guard let audiences, Int(key.index) < audiences.count else { return [] }
    return audiences[Int(key.index)]
  }

  /// Whether `replica` is expected to show `key`.
  public func isPlaced(_ key: KeyID, at replica: ReplicaID) -> Bool {
    audiences == nil || audience(of: key).contains(replica)
  }

  /// `replica` is to show `key` from now on; it lacks the newest version until it does. `isThere`:
  /// it shows that already. If that version was delivered before, its lag counts from `now`.
  /// It also takes over the versions that the replicas which it is `replacing` lack.
  public mutating func place(
    _ key: KeyID, at replica: ReplicaID, isThere: Bool = false, now: SimTime? = nil,
    replacing others: [ReplicaID] = []
  ) {
    guard audiences != nil, !isPlaced(key, at: replica) else { return }
    let place = Int(key.index)
    let missing = place + 1 - (audiences?.count ?? 0)
    if missing > 0 { audiences?.append(contentsOf: repeatElement([], count: missing)) }
    audiences?[place].append(replica)
    guard !isThere, place < keys.count, let newest = keys[place].newest else { return }
    var entry = keys[place].awaitsPlacement ? keys[place].head : keys[place].tail
    for missed in others.map({ firstMissingSinceCreation(of: key, at: $0) })
    where missed != Self.none {
      if entries[Int(missed)].sequence < entries[Int(entry)].sequence { entry = missed }
    }
    if entry == Self.none {
      entry = remember(
        key, newest.identity, newest.revision, at: newest.at, from: newest.source,
        newest.sequence)
      entries[Int(entry)].movedAt = now
    }
    while entry != Self.none {
      // What was written before a mark belongs to it, though it is ordered only now.
      for i in marks.indices where entries[Int(entry)].sequence <= marks[i].sequence {
        marks[i].remaining += 1
        marks[i].reachedAt = nil
      }
      expect(entry, of: key, at: replica)
      entry = entries[Int(entry)].next
    }
  }

  /// Returns the oldest version of `key` that `replica` lacks and that no deletion follows.
  private func firstMissingSinceCreation(of key: KeyID, at replica: ReplicaID) -> Int32 {
    var first = row(of: key, replica)
    var entry = first
    while entry != Self.none {
      let version = entries[Int(entry)]
      if version.identity == nil { first = version.next }
      entry = version.next
    }
    return first
  }

  /// Returns whether any replica besides its source is expected to show `key`.
  public func isPlacedAnywhere(_ key: KeyID) -> Bool {
    audiences == nil || !audience(of: key).isEmpty
  }

  /// Returns whether the versions of `key` are retained for replicas that a hub has yet to choose.
  public func awaitsPlacement(_ key: KeyID) -> Bool {
    Int(key.index) < keys.count && keys[Int(key.index)].awaitsPlacement
  }

  /// Stops retaining the versions of `key`, which is now placed on all of its replicas.
  public mutating func finishPlacing(_ key: KeyID) {
    guard awaitsPlacement(key) else { return }
    keys[Int(key.index)].awaitsPlacement = false
    forgetSeen(key)
  }

  /// `replica` need not show `key` any more, and lacks nothing of it.
  public mutating func displace(_ key: KeyID, from replica: ReplicaID, at now: SimTime) {
    let place = Int(key.index)
    guard isPlaced(key, at: replica), audiences != nil else { return }
    audiences?[place].removeAll { $0 == replica }
    if row(of: key, replica) != Self.none {
      markSeen(key, by: replica, through: keys[place].tail, at: now) { _ in }
    }
  }

  /// A new entry for a version of `key`, which nobody lacks yet.
  mutating func remember(
    _ key: KeyID, _ identity: UInt64?, _ revision: Revision, at time: SimTime,
    from source: ReplicaID, _ sequence: UInt64
  ) -> Int32 {
    let entry = insert(
      VersionEntry(
        identity: identity, revision: revision, acknowledgedAt: time, sequence: sequence,
        ordinal: keys[Int(key.index)].versions, previous: keys[Int(key.index)].tail, lackedBy: 0,
        source: source))
    append(entry, to: key)
    return entry
  }

  /// `replica` lacks the version of `entry`.
  mutating func expect(_ entry: Int32, of key: KeyID, at replica: ReplicaID) {
    let cell = Int(keys[Int(key.index)].row) * replicaCount + Int(replica.index)
    if rows[cell] == Self.none { rows[cell] = entry }
    entries[Int(entry)].lackedBy += 1
    let source = Int(entries[Int(entry)].source.index)
    lacking[source * replicaCount + Int(replica.index)] += 1
  }
}
