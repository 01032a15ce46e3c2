/// The policy that resolves concurrent writes to an object that several clusters may write.
public enum ConflictRule: String, CaseIterable, Sendable {
  /// The write with the later timestamp replaces the whole object. Loses updates silently.
  case lastWriter
  /// For each field the write with the later timestamp wins; overwritten values are reported.
  case fieldMerge
  /// All concurrent versions are kept as siblings until a later write resolves them.
  case keepBoth
}

/// The reason why a user's write is not visible after concurrent writes were merged.
public enum VersionConflict: Equatable, Sendable {
  /// The object was created on both sides of a partition; the older one is visible.
  case concurrentCreation(hidden: ObjectUID, shown: ObjectUID)
  /// The hidden object was still written after a deletion that preceded the visible one's creation.
  case superseded(hidden: ObjectUID, shown: ObjectUID)
  /// Two writes set one field without seeing each other.
  case field(path: Symbol, lost: OwnedField)
  /// Concurrent versions with these timestamps are all kept as siblings.
  case siblings([Stamp])
}

/// The version that readers of a key get.
public struct VisibleVersion: Equatable, Sendable {
  public var uid: ObjectUID
  /// The timestamp of the visible version; the latest if several were merged.
  public var stamp: Stamp
  /// The timestamps of the visible writes, ascending. Only fieldMerge and keepBoth yield several.
  public var writes: [Stamp]
  public var fields: Fields
  /// The last write of each field, sorted by field path, including removed fields.
  public var owned: [OwnedField]
  /// The conflicts among the key's concurrent writes, in a deterministic order.
  public var conflicts: [VersionConflict]
}
