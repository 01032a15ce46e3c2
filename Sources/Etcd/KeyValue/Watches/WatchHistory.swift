/// A store's changes in revision order, which are the events that its watches must deliver.
public struct WatchHistory: Sendable {
  /// A change of one key, as the store made it or as a watch delivered it.
  public struct Change: Hashable, Sendable {
    public var revision: Revision
    /// The key's index. Indexes sort like the keys.
    public var key: Int64
    public var isDelete: Bool

    public init(_ revision: Revision, key: Int64, isDelete: Bool) {
      self.revision = revision
      self.key = key
      self.isDelete = isDelete
    }
  }

  private var changes: ContiguousArray<Change> = []
  /// The position of the oldest retained change. Positions never shift.
  public private(set) var start = 0
  /// The newest revision of the store.
  public var revision: Revision
  /// The oldest revision that can be read.
  public var compacted: Revision

  public init(revision: Revision = Revision(1), compacted: Revision = Revision(0)) {
    self.revision = revision
    self.compacted = compacted
  }

  /// One past the position of the newest change.
  public var end: Int { start + changes.count }
  public subscript(position: Int) -> Change { changes[position - start] }

  public mutating func append(_ change: Change) { changes.append(change) }

  /// Discards the changes before `position`. Every watch must have delivered them.
  public mutating func forget(before position: Int) {
    guard position > start, position <= end else { return }
    changes.removeFirst(position - start)
    start = position
  }

  /// Returns the position of the first change at `revision` or later. O(log changes).
  func firstPosition(from revision: Revision) -> Int {
    var (low, high) = (start, end)
    while low < high {
      let middle = low + (high - low) / 2
      if self[middle].revision < revision { low = middle + 1 } else { high = middle }
    }
    return low
  }

  /// Returns the position of the change with this key and revision; nil if none is retained.
  func position(of change: Change) -> Int? {
    var position = firstPosition(from: change.revision)
    while position < end, self[position].revision == change.revision {
      if self[position].key == change.key { return position }
      position += 1
    }
    return nil
  }

  /// Returns whether changes at `revision` may have been discarded.
  func mayHaveDiscarded(_ revision: Revision) -> Bool {
    start > 0 && changes.first.map { revision <= $0.revision } ?? true
  }
}

extension WatchHistory.Change {
  public init(_ event: WatchEvent) {
    self.init(event.revision, key: Int64(event.key.index), isDelete: event.value == nil)
  }

  public init(_ event: KeyEvent) {
    self.init(event.revision, key: Int64(event.key.index), isDelete: event.isDelete)
  }
}
