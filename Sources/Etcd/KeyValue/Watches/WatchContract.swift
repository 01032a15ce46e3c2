/// Checks what one watch delivers against the store's history (etcd docs, "KV API guarantees").
///
/// From its start revision on, a watch must deliver every matching change once and in order,
/// without splitting a revision. A progress notification must follow all events up to its revision.
/// The watch may be canceled as compacted only if the next revision that it needs is compacted.
public struct WatchContract: Sendable {
  /// The way in which an event or a progress notification violates the contract.
  public enum Breach: Error, Hashable, Sendable {
    /// The revision does not exist yet.
    case future
    /// The watch did not ask for this key, or for this kind of change.
    case unwanted
    /// The revision is before the first that the watch asked for.
    case early
    /// The event was already delivered.
    case again
    /// The event should have preceded one that was already delivered.
    case late
    /// The change at history position `missed` was skipped.
    case gap(missed: Int)
    /// The store never made this change.
    case unknown
  }

  /// The watched keys are `lower..<upper`.
  private let lower: Int64
  private let upper: Int64
  public var omitsPuts = false
  public var omitsDeletes = false
  /// Whether events must carry the key's previous value, unless that is compacted.
  public var wantsPrevious = false
  /// The first revision that the watch asked for.
  public let from: Revision
  /// The history position at which the search for the next expected change starts.
  public private(set) var position: Int
  /// The revision of the last event or progress notification.
  public private(set) var told = Revision(0)
  private var lastEvent = Revision(0)
  /// The start revision that was requested from the current server.
  private var requestedFrom: Revision
  /// The history positions that the last gap skipped.
  private var skipped = 0..<0

  public init(_ lower: Int64, to upper: Int64, from: Revision, in history: WatchHistory) {
    self.lower = lower
    self.upper = upper
    self.from = from
    requestedFrom = from
    position = history.firstPosition(from: from)
  }

  public init(_ range: KeyRange, from: Revision, in history: WatchHistory) {
    self.init(
      Int64(range.lower.index), to: Int64(range.upper.index), from: from, in: history)
  }

  private func matchesFilter(_ change: WatchHistory.Change) -> Bool {
    lower <= change.key && change.key < upper && !(change.isDelete ? omitsDeletes : omitsPuts)
  }

  /// Returns the history position of the next change that the watch must deliver; nil if there is
  /// none yet. O(changes since the last call).
  public mutating func next(in history: WatchHistory) -> Int? {
    position = max(position, history.start)
    while position < history.end {
      let change = history[position]
      if matchesFilter(change), change.revision >= from { return position }
      position += 1
    }
    return nil
  }

  /// Records that the watch was resumed on another server, starting at `revision`.
  public mutating func resume(from revision: Revision) { requestedFrom = revision }

  // MARK: Events

  /// Checks a delivered event, and returns the history position of its change. After a gap,
  /// checking continues after the event.
  public mutating func take(
    _ event: WatchHistory.Change, in history: WatchHistory
  ) -> Result<Int, Breach> {
    guard event.revision <= history.revision else { return .failure(.future) }
    guard matchesFilter(event) else { return .failure(.unwanted) }
    guard event.revision >= from else { return .failure(.early) }
    if let next = next(in: history), history[next].revision == event.revision,
      history[next].key == event.key
    {
      markDelivered(event, at: next)
      return .success(next)
    }
    return .failure(classifyUnexpected(event, in: history))
  }

  private mutating func markDelivered(_ event: WatchHistory.Change, at index: Int) {
    position = index + 1
    told = event.revision
    lastEvent = event.revision
  }

  private mutating func classifyUnexpected(
    _ event: WatchHistory.Change, in history: WatchHistory
  ) -> Breach {
    guard let index = history.position(of: event) else {
      if history.mayHaveDiscarded(event.revision) { return .again }
      return event.revision < told ? .late : .unknown
    }
    if index < position { return skipped.contains(index) ? .late : .again }
    let missed = position
    skipped = missed..<index
    markDelivered(event, at: index)
    return .gap(missed: missed)
  }

  /// Returns the position of the first undelivered change of `revision`. It must be nil at the end
  /// of a response that contained that revision.
  public mutating func rest(of revision: Revision, in history: WatchHistory) -> Int? {
    next(in: history).flatMap { history[$0].revision == revision ? $0 : nil }
  }

  /// Returns whether an event at `revision` may report `reported` as the previous value of a key
  /// that held `held`. The value may be omitted if it was not requested or is compacted.
  @inlinable public func allows<Item: Equatable>(
    previous reported: Item?, for held: Item?, at revision: Revision, in history: WatchHistory
  ) -> Bool {
    if reported == held { return true }
    return reported == nil && (!wantsPrevious || revision <= history.compacted)
  }

  // MARK: Progress notifications

  /// Returns the position of the first undelivered change up to `revision`; nil if there is none.
  public mutating func missing(upTo revision: Revision, in history: WatchHistory) -> Int? {
    next(in: history).flatMap { history[$0].revision <= revision ? $0 : nil }
  }

  /// Checks a progress notification for `revision`, and returns its violation, if any.
  public mutating func takeProgress(
    to revision: Revision, in history: WatchHistory
  ) -> Breach? {
    told = max(told, revision)
    guard revision <= history.revision else { return .future }
    return missing(upTo: revision, in: history).map { .gap(missed: $0) }
  }

  /// The next revision that the watch needs. As in etcd, progress notifications do not advance it.
  public var wanted: Revision { max(requestedFrom, lastEvent.next) }

  /// Returns whether the watch may be canceled because revisions before `oldest` are compacted.
  public func mayEnd(compactedTo oldest: Revision) -> Bool { wanted < oldest }
}
