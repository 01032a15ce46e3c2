import FedsimKeyValue
import FedsimSimKernel

extension StalenessLedger {
  /// A version of `key` was acknowledged at `source`, which has it itself from then on.
  ///
  /// Call in the order of the source's revisions, and before any replica is said to show it: at
  /// its first application anywhere. `identity` is nil for a deletion. With `awaitsPlacement`, this
  /// and later versions are retained until `finishPlacing`. O(replicas).
  public mutating func committed(
    _ key: KeyID, identity: UInt64?, revision: Revision, from source: ReplicaID, at now: SimTime,
    awaitsPlacement: Bool = false
  ) {
    let place = Int(key.index)
    if place >= keys.count {
      keys.append(contentsOf: repeatElement(KeyState(), count: place + 1 - keys.count))
    }
    keys[place].versions &+= 1
    guard replicaCount > 0 else { return }
    sequence += 1
    keys[place].newest = identity.map { ($0, revision, now, source, sequence) }
    let entry = remember(key, identity, revision, at: now, from: source, sequence)
    if audiences == nil {
      for replica in 0..<replicaCount { expect(entry, of: key, at: ReplicaID(replica)) }
    } else {
      expect(entry, of: key, at: source)
      for replica in audience(of: key) where replica != source {
        expect(entry, of: key, at: replica)
      }
    }
    if identity == nil {
      keys[place].awaitsPlacement = false
    } else if awaitsPlacement {
      keys[place].awaitsPlacement = true
    }
    markSeen(key, by: source, through: entry, at: now) { _ in }
  }

  /// `replica` shows `sighting` of `key` from `now` on. What that brings it is appended to
  /// `samples`, oldest version first; nothing if it has shown as new before. O(versions passed).
  public mutating func served(
    _ key: KeyID, _ sighting: Sighting, at replica: ReplicaID, now: SimTime,
    into samples: inout [LagSample]
  ) {
    served(key, sighting, at: replica, now: now) { samples.append($0) }
  }

  /// Does the same, and passes each sample to `record`.
  public mutating func served(
    _ key: KeyID, _ sighting: Sighting, at replica: ReplicaID, now: SimTime,
    _ record: (LagSample) -> Void
  ) {
    guard let target = find(sighting, from: row(of: key, replica)) else { return }
    markSeen(key, by: replica, through: target, at: now, record)
  }

  /// Whether `replica` has shown a newer version of `key`, or its deletion, before the value
  /// `identity` that it shows now. Ask before `served`. Of versions that everybody has shown only
  /// the newest is remembered, so a true answer is sure and a false one need not be.
  public func hasShownNewer(than identity: UInt64, of key: KeyID, at replica: ReplicaID) -> Bool {
    guard isPlaced(key, at: replica), Int(key.index) < keys.count else { return false }
    let state = keys[Int(key.index)]
    guard state.versions > 0 else { return false }
    let lacked = row(of: key, replica)
    guard lacked != Self.none else { return state.newest?.identity != identity }
    guard audiences == nil, find(.value(identity), from: lacked) == nil else { return false }
    var entry = entries[Int(lacked)].previous
    guard entry != Self.none, entries[Int(entry)].identity != identity else { return false }
    while entry != Self.none, entries[Int(entry)].identity != identity {
      entry = entries[Int(entry)].previous
    }
    return entry != Self.none
  }

  /// Returns the staleness of a read that found `sighting` of `key` at `replica`. It may find less
  /// than the replica was said to show, at a member that lags behind; then, of versions that
  /// everybody has shown, nothing is known any more, and the age is at least the one returned.
  public func read(
    _ key: KeyID, _ sighting: Sighting, at replica: ReplicaID, now: SimTime
  ) -> Staleness {
    guard Int(key.index) < keys.count else { return .fresh }
    let state = keys[Int(key.index)]
    guard state.tail != Self.none else { return .fresh }
    let firstLacked = firstUnread(sighting, state, replica)
    guard firstLacked != Self.none else { return .fresh }
    let entry = entries[Int(firstLacked)]
    return Staleness(
      age: now - entry.acknowledgedAt,
      versionsBehind: Int(state.versions &- entry.ordinal) + 1)
  }

  /// The place, from 1, of what `sighting` shows among the versions of `key`; 0 for none of them.
  /// Of versions that everybody has shown, the newest counts.
  public func place(
    of key: KeyID, _ sighting: Sighting, at replica: ReplicaID, now: SimTime
  ) -> UInt32 {
    guard Int(key.index) < keys.count else { return 0 }
    let behind = read(key, sighting, at: replica, now: now).versionsBehind
    return keys[Int(key.index)].versions &- UInt32(clamping: behind)
  }

  /// The first remembered version after the one sighted; `none` if that is the newest.
  private func firstUnread(
    _ sighting: Sighting, _ state: KeyState, _ replica: ReplicaID
  ) -> Int32 {
    let tail = entries[Int(state.tail)]
    if matches(sighting, tail) { return Self.none }
    let reported = rows[Int(state.row) * replicaCount + Int(replica.index)]
    // The usual reader finds what its replica was last said to show.
    if reported != Self.none {
      let previous = entries[Int(reported)].previous
      if previous != Self.none, sighting.isFirstMatch, matches(sighting, entries[Int(previous)]) {
        return reported
      }
    }
    if let seen = find(sighting, from: state.head) { return entries[Int(seen)].next }
    return state.head
  }

  /// The entry from `first` on that `sighting` is: of several, the last.
  func find(_ sighting: Sighting, from first: Int32) -> Int32? {
    var entry = first
    var found: Int32?
    while entry != Self.none {
      let version = entries[Int(entry)]
      if let limit = sighting.limit, version.revision > limit { break }
      if matches(sighting, version) {
        found = entry
        if sighting.isFirstMatch { break }
      }
      entry = version.next
    }
    return found
  }

  private func matches(_ sighting: Sighting, _ version: VersionEntry) -> Bool {
    if let limit = sighting.limit, version.revision > limit { return false }
    return switch sighting {
    case .value(let identity): version.identity == identity
    case .absent: version.identity == nil
    case .source: true
    }
  }
}
