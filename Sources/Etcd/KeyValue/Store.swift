import FedsimContainers

/// A multi-version key-value store in the manner of etcd: revisions, history, compaction, leases,
/// alarms.
///
/// Superseded versions are kept from the compacted revision on, for watches and reads of the past.
/// A value: copying it is taking a snapshot.
public struct Store: Sendable {
  /// The stored properties. They are behind one reference because many readers hold the store.
  private struct State: Sendable {
    let options: StoreOptions
    var revision: Revision = Revision(1)
    var compactedRevision: Revision = Revision(0)
    var groupCompactedRevision: Revision = Revision(0)
    var sizeInBytes: Int64 = 0
    var keyCount: Int = 0
    var leases: KeyLeaseTable = KeyLeaseTable()
    var alarms: [StoreAlarm] = []
    var sessions: SessionTable = SessionTable()
    var bytesInUse: Int64 = 0
    var grownTo: Int64 = 0
    var slots: SlotTable = SlotTable()
    var log: VersionLog
    var watchableFrom: Revision = Revision(0)
  }

  // A debug build copies all of `state` to read one field, so hot getters use `_state` instead.
  @CopyOnWrite private var state: State

  public var options: StoreOptions { state.options }
  /// Revision of the last change; 1 when empty (etcd mvcc).
  public internal(set) var revision: Revision {
    get { _state.wrappedValue.revision }
    set { state.revision = newValue }
  }
  /// The revision up to which, inclusive, superseded versions are gone here.
  public internal(set) var compactedRevision: Revision {
    get { state.compactedRevision }
    set { state.compactedRevision = newValue }
  }
  /// The revision the group compacted last: replicated, and below `compactedRevision` only in a
  /// store that came without its history.
  public internal(set) var groupCompactedRevision: Revision {
    get { state.groupCompactedRevision }
    set { state.groupCompactedRevision = newValue }
  }
  /// Bytes of all current values.
  public internal(set) var sizeInBytes: Int64 {
    get { state.sizeInBytes }
    set { state.sizeInBytes = newValue }
  }
  /// Keys that exist now.
  public internal(set) var keyCount: Int {
    get { state.keyCount }
    set { state.keyCount = newValue }
  }
  /// The leases that are granted.
  public internal(set) var leases: KeyLeaseTable {
    @inline(__always) _read { yield state.leases }
    @inline(__always) _modify { yield &state.leases }
  }
  /// The alarms that are raised, in the order of kind and member.
  public internal(set) var alarms: [StoreAlarm] {
    @inline(__always) _read { yield _state.wrappedValue.alarms }
    @inline(__always) _modify { yield &state.alarms }
  }
  /// Sessions of clients, an extension: etcd has none.
  public internal(set) var sessions: SessionTable {
    @inline(__always) _read { yield state.sessions }
    @inline(__always) _modify { yield &state.sessions }
  }
  /// Bytes of all versions that are kept (etcd dbSizeInUse).
  public internal(set) var bytesInUse: Int64 {
    get { state.bytesInUse }
    set { state.bytesInUse = newValue }
  }
  /// Bytes the backend's file has grown to: it only shrinks when defragmented (etcd dbSize). Not
  /// replicated state.
  public var backendSize: Int64 { max(bytesInUse, grownTo) }

  /// Versions of keys that it holds, at most: one that is the newest and in the log counts twice.
  public var versionCount: Int { keyCount + log.end - log.start + log.kept.count }

  /// A count that grows by one with each put or deletion of a key.
  public var changeCount: Int { log.end }

  /// The size that the backend had grown to when `bytesInUse` last fell.
  var grownTo: Int64 {
    get { state.grownTo }
    set { state.grownTo = newValue }
  }

  var slots: SlotTable {
    @inline(__always) _read { yield _state.wrappedValue.slots }
    @inline(__always) _modify { yield &state.slots }
  }
  var log: VersionLog {
    @inline(__always) _read { yield state.log }
    @inline(__always) _modify { yield &state.log }
  }
  /// The log holds every change from this revision on.
  var watchableFrom: Revision {
    get { state.watchableFrom }
    set { state.watchableFrom = newValue }
  }

  public init(options: StoreOptions = StoreOptions()) {
    state = State(options: options, log: VersionLog(chunkShift: options.historyPiecePower))
  }

  /// The record that a store has of an existing key.
  public struct KeyRecord: Hashable, Sendable {
    public var value = Value(identity: 0, sizeInBytes: 0)
    public var createRevision = Revision(0)
    /// Revision of its last change; 0 for a key that does not exist.
    public var modRevision = Revision(0)
    /// Changes since its creation.
    public var version: Int64 = 0
    /// The lease it hangs on, or none.
    public var lease = KeyLeaseID.none

    public init(
      value: Value = Value(identity: 0, sizeInBytes: 0), createRevision: Revision = Revision(0),
      modRevision: Revision = Revision(0), version: Int64 = 0, lease: KeyLeaseID = .none
    ) {
      self.value = value
      self.createRevision = createRevision
      self.modRevision = modRevision
      self.version = version
      self.lease = lease
    }
  }

  /// The answer to a command.
  public struct ApplyResult: Hashable, Sendable {
    /// False when a comparison failed (of a transaction with branches, the other branch was done
    /// then) or when `error` says why nothing was changed.
    public var succeeded: Bool
    /// Whether it was not carried out at all, for the reason that `error` gives.
    public var isRefused = false
    /// The store's revision afterwards.
    public var revision: Revision
    /// The reason why the command was refused. `noSpace` though it was not: the backend is over its
    /// quota, and the NOSPACE alarm is due (etcd apply.go, quotaApplierV3).
    public var error: EtcdError?
    /// The effect of the command beside changing keys.
    public var effect = Effect.none
    /// The answers to the operations of a put, delete or transaction, in order; empty for a list
    /// of mutations.
    public var answers: [OperationAnswer] = []
  }

  /// The effect of a command that the member's other parts must know.
  public enum Effect: Hashable, Sendable {
    case none
    case granted(KeyLeaseID)
    case revoked(KeyLeaseID)
    case compacted
    /// The alarms changed.
    case alarmed
    case sessionOpened(SessionID)
    /// Nothing: the command was applied before, and this is the answer of then.
    case repeated
    /// Nothing: its session is over, or there never was one. What became of the same command before
    /// is not known.
    case sessionEnded
  }

  /// The answer to one operation.
  public enum OperationAnswer: Hashable, Sendable {
    case put(previous: KeyRecord?)
    case deleted(count: Int, previous: [KeyedRecord])
    case range(RangeResult)
  }

  /// The state of `key`, or nil when it does not exist. O(1).
  public func record(of key: KeyID) -> KeyRecord? {
    slots.place(of: key).flatMap { record(in: slots[$0]) }
  }

  /// Every existing key with its state, in ascending order. O(keys ever seen).
  public func all() -> [(key: KeyID, record: KeyRecord)] {
    slots.places(in: .all).compactMap { place in
      record(in: slots[place]).map { (slots.key(at: place), $0) }
    }
  }

  /// The keys that hang on a lease, ascending. O(keys log keys).
  public func keys(on lease: KeyLeaseID) -> [KeyID] {
    leases.row(of: lease).map { leases.keys(of: $0, in: slots) } ?? []
  }

  /// The same state without its history, in which nothing before the present can be read or
  /// watched. O(keys).
  ///
  /// Not what a snapshot carries: etcd's is the whole backend, history too, which is a plain copy
  /// of the store here. A transaction that reads a revision this store lost finds nothing there.
  public func withoutHistory() -> Store {
    var copy = self
    copy.log.removeAll()
    copy.compactedRevision = revision
    copy.watchableFrom = revision.next
    copy.grownTo = backendSize
    copy.bytesInUse = slots.sum { options.size(of: $0.value) }
    return copy
  }

  /// Raises the revision to at least `least` and discards the history, as `etcdutl snapshot restore
  /// --bump-revision --mark-compacted` does.
  public mutating func bumpRevision(to least: Revision) {
    revision = max(revision, least)
    self = withoutHistory()
  }
}

/// A key with what it holds (etcd mvccpb.KeyValue).
public struct KeyedRecord: Hashable, Sendable {
  public var key: KeyID
  public var record: Store.KeyRecord
  public init(_ key: KeyID, _ record: Store.KeyRecord) {
    self.key = key
    self.record = record
  }
}
