/// The rule for what shows of concurrent writes where everyone writes.
public enum ConflictRule: String, CaseIterable, Sendable {
  /// The larger stamp, whole. Loses updates silently.
  case lastWriter
  /// Field by field the larger stamp; losers are reported.
  case fieldMerge
  /// All of them, side by side until a write settles them.
  case keepBoth
}

/// The reason why something that a user wrote does not show.
public enum VersionConflict: Hashable, Sendable {
  /// Created on both sides of a cut; the older life shows.
  case concurrentCreation(hidden: ObjectUID, shown: ObjectUID)
  /// A life went on after a deletion that the shown life's creator had seen.
  case superseded(hidden: ObjectUID, shown: ObjectUID)
  /// Two writes set one field without seeing each other.
  case field(path: Symbol, lost: OwnedField)
  /// Concurrent versions stand side by side.
  case siblings([Stamp])
}

/// The version that readers of a key get.
public struct VisibleVersion: Hashable, Sendable {
  public var uid: ObjectUID
  /// Of the version that shows; the largest where several were merged.
  public var stamp: Stamp
  /// The writes that show, in order of stamps: more than one for fieldMerge and keepBoth only.
  public var writes: [Stamp]
  public var fields: Fields
  /// In order of paths; removed fields included.
  public var owned: [OwnedField]
  /// In a fixed order.
  public var conflicts: [VersionConflict]
}
