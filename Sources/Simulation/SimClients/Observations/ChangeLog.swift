import FedsimKeyValue
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// The changes of one cluster's store in revision order, which every watch must deliver, and the
/// times at which each was written, committed and applied.
public struct ChangeLog: Sendable {
  /// The value of a key after a change and before it.
  public struct Content: Sendable {
    /// nil for a delete.
    public var value: Value?
    public var previous: Value?
  }

  /// The write that created a revision.
  public struct Origin: Sendable {
    public var revision: Revision
    public var commit: CommitTrace
    /// The load whose client wrote it and the member that served it; nil if no client did.
    public var writer: (load: LoadIndex, member: MemberIndex)?
    /// The time at which the write was due.
    public var intended: SimTime = .zero
    public var times: RequestTimes = RequestTimes()

    public init(revision: Revision, commit: CommitTrace = CommitTrace()) {
      self.revision = revision
      self.commit = commit
    }
  }

  private let memberCount: Int
  public private(set) var history: WatchHistory
  /// The content of each change in `history`.
  private var contents: ContiguousArray<Content> = []
  private var origins: ContiguousArray<Origin> = []
  /// The time at which each member applied each revision of `origins`, row by row.
  private var appliedAt: ContiguousArray<SimTime> = []
  /// The latest value of each key. Never iterated.
  private var current: [KeyID: Value] = [:]

  /// Creates the log of a cluster whose members all begin with the contents of `store`.
  public init(memberCount: Int, of store: Store = Store()) {
    self.memberCount = memberCount
    history = WatchHistory(revision: store.revision, compacted: store.compactedRevision)
    for (key, record) in store.all() { current[key] = record.value }
  }

  /// Returns the content of the change at `position` of the history.
  public subscript(position: Int) -> Content { contents[position - history.start] }

  /// Appends a new revision and its events.
  public mutating func append(_ origin: Origin, _ events: [WatchEvent]) {
    origins.append(origin)
    appliedAt.append(contentsOf: repeatElement(.zero, count: memberCount))
    for event in events {
      let previous = current[event.key]
      current[event.key] = event.value
      contents.append(Content(value: event.value, previous: previous))
      history.append(WatchHistory.Change(event))
    }
    history.revision = origin.revision
  }

  /// Records that a member compacted its store up to `revision`.
  public mutating func compacted(upTo revision: Revision) {
    history.compacted = max(history.compacted, revision)
  }

  /// Records that the member at `position` of the cluster applied `revision`.
  public mutating func applied(_ revision: Revision, by position: Int, at now: SimTime) {
    guard let row = row(of: revision) else { return }
    appliedAt[row * memberCount + position] = now
  }

  public func origin(of revision: Revision) -> Origin? { row(of: revision).map { origins[$0] } }

  /// Returns the time at which the member applied `revision`; nil if it received the revision
  /// in a snapshot.
  public func applied(_ revision: Revision, by position: Int) -> SimTime? {
    guard let row = row(of: revision) else { return nil }
    let time = appliedAt[row * memberCount + position]
    return time == .zero ? nil : time
  }

  /// Discards the changes before `position` of the history.
  public mutating func forget(before position: Int) {
    guard position > history.start, position <= history.end else { return }
    let kept =
      position < history.end
      ? history[position].revision : origins.last?.revision ?? Revision(0)
    contents.removeFirst(position - history.start)
    history.forget(before: position)
    let rows = row(of: kept) ?? 0
    origins.removeFirst(rows)
    appliedAt.removeFirst(rows * memberCount)
  }

  private func row(of revision: Revision) -> Int? {
    guard let first = origins.first else { return nil }
    // Every revision has a row, in order.
    let row = Int(revision.rawValue - first.revision.rawValue)
    return row >= 0 && row < origins.count ? row : nil
  }
}
