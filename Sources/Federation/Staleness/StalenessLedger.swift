import FedsimKeyValue
import FedsimSimKernel

/// Something that answers reads: a cluster of a federation, or a member of a stretched group.
@frozen public struct ReplicaID: Hashable, Comparable, Sendable {
  /// Dense, from 0; indexes arrays.
  public var index: UInt16
  @inlinable public init(_ index: Int) { self.index = UInt16(index) }
  /// The cluster as the place that answers.
  @inlinable public init(_ cluster: ClusterID) { index = cluster.index }
  @inlinable public static func < (a: ReplicaID, b: ReplicaID) -> Bool { a.index < b.index }
}

/// The state of a key that a replica shows.
public enum Sighting: Equatable, Sendable {
  /// The value of this identity.
  case value(UInt64)
  /// No such key. An absence does not tell which deletion made it: it counts as the newest one
  /// acknowledged up to the source revision `asOf` that the replica reflects, or, if that is not
  /// known, as the first after what the replica has shown.
  case absent(asOf: Revision?)
  /// Whatever the source had of the key at this revision of its own: for replicas that share the
  /// source's revisions, as the members of one group do. The cheapest, and exact for deletions.
  case source(Revision)

  /// Whether the first version that it can be is the one.
  var isFirstMatch: Bool {
    switch self {
    case .value, .absent(asOf: nil): true
    case .absent, .source: false
    }
  }

  /// The newest source revision that it can be, where it says.
  var limit: Revision? {
    switch self {
    case .value: nil
    case .absent(let asOf): asOf
    case .source(let revision): revision
    }
  }
}

/// The lag of a read behind the acknowledged versions.
public struct Staleness: Equatable, Sendable {
  /// Age of the oldest acknowledged version that it lacks, else 0.
  public var age: SimDuration
  /// Acknowledged versions that it lacks.
  public var versionsBehind: Int

  public static let fresh = Staleness(age: .zero, versionsBehind: 0)
}

/// One acknowledged version reached one replica: it, or a successor, was served there first.
public struct LagSample: Equatable, Sendable {
  public var key: KeyID
  public var source: ReplicaID
  public var replica: ReplicaID
  public var acknowledgedAt: SimTime
  public var lag: SimDuration
}

/// Watches which acknowledged version each replica has served, and says how stale it is.
///
/// A pure observer that knows nothing of mirrors: it is told of acknowledged versions, in the
/// order of their source, and of what replicas show. It keeps only versions that some replica
/// lacks. Deletions are versions; a version counts as seen when a successor is.
public struct StalenessLedger: Sendable {
  public let replicaCount: Int

  /// Stands for "no entry" in links.
  static let none: Int32 = -1

  var entries: ContiguousArray<VersionEntry> = []
  var freeEntries: ContiguousArray<Int32> = []
  var keys: ContiguousArray<KeyState> = []
  /// For each key with versions that someone lacks, the first one each replica lacks.
  var rows: ContiguousArray<Int32> = []
  var freeRows: ContiguousArray<Int32> = []
  /// Keys that have a row, in no particular order.
  var active: ContiguousArray<KeyID> = []
  /// Versions that replica r lacks of source s, at s * replicaCount + r.
  var lacking: ContiguousArray<Int>
  var marks: ContiguousArray<Mark> = []
  var sequence: UInt64 = 0
  /// By key, who is to show it beside its source; nil when everybody is.
  var audiences: ContiguousArray<[ReplicaID]>?

  struct VersionEntry: Sendable {
    /// nil for a deletion.
    var identity: UInt64?
    var revision: Revision
    var acknowledgedAt: SimTime
    /// Its place among all versions of the run.
    var sequence: UInt64
    /// Its place among the versions of its key.
    var ordinal: UInt32
    var next = StalenessLedger.none
    var previous = StalenessLedger.none
    var lackedBy: Int32
    var source: ReplicaID
    /// When a hub moved the object to another cluster, if this version had been delivered before.
    var movedAt: SimTime?
    /// For a deletion that a relay has shown, the relay's revision since which it has no copy.
    var relayedAt: Revision?

    /// The instant from which replication lag counts.
    var dueAt: SimTime { movedAt ?? acknowledgedAt }
  }

  struct KeyState: Sendable {
    var head = StalenessLedger.none
    var tail = StalenessLedger.none
    var row = StalenessLedger.none
    var activePlace: Int32 = -1
    var versions: UInt32 = 0
    /// Whether its versions are retained because a hub has yet to place it on some replicas.
    var awaitsPlacement = false
    /// The newest version, and the instant at which it was acknowledged; nil for none, or a
    /// deletion.
    var newest:
      (identity: UInt64, revision: Revision, at: SimTime, source: ReplicaID, sequence: UInt64)?
  }

  struct Mark: Sendable {
    var sequence: UInt64
    var remaining: Int
    var reachedAt: SimTime?
  }

  /// A ledger for `replicaCount` replicas that all show nothing. With `isPlaced` a replica is only
  /// expected to show what `place` says.
  public init(replicaCount: Int, isPlaced: Bool = false) {
    if isPlaced { audiences = [] }
    precondition(
      0...Int(UInt16.max) ~= replicaCount, "\(replicaCount) replicas exceed \(UInt16.max)")
    self.replicaCount = replicaCount
    lacking = ContiguousArray(repeating: 0, count: replicaCount * replicaCount)
  }

  /// Versions remembered because some replica lacks them.
  public var rememberedCount: Int { entries.count - freeEntries.count }

  /// Versions from `source` that `replica` has not shown: at the end of a run, the unseen ones,
  /// whose lag is censored.
  public func unseenCount(from source: ReplicaID, at replica: ReplicaID) -> Int {
    lacking[Int(source.index) * replicaCount + Int(replica.index)]
  }

  /// Reports what replicas lack, as if all of it arrived `now`. O(versions lacked).
  public func reportUnseen(at now: SimTime, _ report: (LagSample) -> Void) {
    for key in active {
      for r in 0..<replicaCount {
        let replica = ReplicaID(r)
        var entry = row(of: key, replica)
        while entry != Self.none {
          let version = entries[Int(entry)]
          entry = version.next
          guard version.source != replica else { continue }
          report(
            LagSample(
              key: key, source: version.source, replica: replica,
              acknowledgedAt: version.acknowledgedAt, lag: now - version.dueAt))
        }
      }
    }
  }

  /// The number of versions that have been acknowledged so far.
  public var committedCount: Int { Int(sequence) }

  /// Calls `body` once for each version that some replica lacks, with those replicas.
  public func forEachUndelivered(
    _ body: (
      KeyID, _ source: ReplicaID, Revision, _ acknowledgedAt: SimTime, _ lacking: [ReplicaID]
    ) ->
      Void
  ) {
    let replicas = (0..<replicaCount).map { ReplicaID($0) }
    for key in active {
      var lacking: [ReplicaID] = []
      var entry = keys[Int(key.index)].head
      while entry != Self.none {
        let version = entries[Int(entry)]
        lacking += replicas.filter { row(of: key, $0) == entry }
        if !lacking.isEmpty {
          body(key, version.source, version.revision, version.acknowledgedAt, lacking)
        }
        entry = version.next
      }
    }
  }

  /// Returns the keys of which `replica` lacks a version. O(keys that any replica lacks).
  public func keysLacked(by replica: ReplicaID) -> [KeyID] {
    active.filter { !hasNewest($0, at: replica) }
  }

  /// Whether everybody who is to show `key` shows its newest version.
  public func isEverywhere(_ key: KeyID) -> Bool {
    Int(key.index) >= keys.count || keys[Int(key.index)].tail == Self.none
  }

  /// Whether `key` exists at its source, as far as it was written since the beginning.
  public func isThere(_ key: KeyID) -> Bool {
    Int(key.index) < keys.count && keys[Int(key.index)].newest != nil
  }

  /// Returns the identity of the newest version of `key`; nil if there is none, or it is deleted.
  public func newestIdentity(of key: KeyID) -> UInt64? {
    Int(key.index) < keys.count ? keys[Int(key.index)].newest?.identity : nil
  }

  /// Returns the oldest version of `key` that `replica` lacks; nil if it lacks none.
  public func oldestMissingVersion(of key: KeyID, at replica: ReplicaID)
    -> (revision: Revision, acknowledgedAt: SimTime)?
  {
    let first = row(of: key, replica)
    guard first != Self.none else { return nil }
    return (entries[Int(first)].revision, entries[Int(first)].acknowledgedAt)
  }

  /// Whether `replica` has shown the newest version of `key`.
  public func hasNewest(_ key: KeyID, at replica: ReplicaID) -> Bool {
    row(of: key, replica) == Self.none
  }

  /// Returns the instant at which the newest version of `key` was acknowledged; nil if there is
  /// none.
  public func changedAt(_ key: KeyID) -> SimTime? {
    Int(key.index) < keys.count ? keys[Int(key.index)].newest?.at : nil
  }

  /// Returns the instant at which the oldest version that `replica` lacks was acknowledged; nil
  /// when it lacks none. O(keys that someone lacks a version of).
  public func oldestLacked(by replica: ReplicaID) -> SimTime? {
    var oldest: SimTime?
    for key in active {
      let first = row(of: key, replica)
      guard first != Self.none else { continue }
      let at = entries[Int(first)].acknowledgedAt
      oldest = oldest.map { min($0, at) } ?? at
    }
    return oldest
  }

  /// Starts waiting until everything acknowledged so far is served everywhere; ask
  /// `convergence(of:)` with the number returned. Worth calling when a fault ends.
  public mutating func markConvergence(at now: SimTime) -> Int {
    let remaining = lacking.reduce(0, +)
    marks.append(
      Mark(sequence: sequence, remaining: remaining, reachedAt: remaining == 0 ? now : nil))
    return marks.count - 1
  }

  /// The instant at which everything acknowledged before the mark had been served everywhere; nil
  /// while it has not.
  public func convergence(of mark: Int) -> SimTime? { marks[mark].reachedAt }

  func row(of key: KeyID, _ replica: ReplicaID) -> Int32 {
    guard Int(key.index) < keys.count else { return Self.none }
    let row = keys[Int(key.index)].row
    return row == Self.none
      ? Self.none : rows[Int(row) * replicaCount + Int(replica.index)]
  }
}
