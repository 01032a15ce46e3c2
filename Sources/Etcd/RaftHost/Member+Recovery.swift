import FedsimKeyValue
import FedsimRaftCore

// For hosts that keep a member's data on a disk of their own, and make a new member from it after
// a crash.
extension Member {
  /// Begins with `contents` in its store, as all members of its group do; before anything else.
  public mutating func begin(with contents: Store) {
    precondition(
      appliedIndex == snapshotBase, "member \(id.rawValue) has applied \(appliedIndex)")
    store = contents
    watches.restore(store)
  }

  /// Replaces the store of a member that `beginAnew` has made the founder of a new cluster.
  public mutating func replaceStore(with contents: Store) {
    precondition(!isUp, "member \(id.rawValue) is running")
    store = contents
  }

  /// The Ready under way, which must be durable before `syncCompleted` is called.
  public var readyUnderway: Ready { ready }

  /// The request whose entry this is; nil for entries that no client waits for.
  public static func request(of entry: Entry) -> MemberRequestID? {
    guard entry.kind == .normal, entry.data.count >= EntryHead.size else { return nil }
    let request = EntryHead.request(in: entry.data)
    return request.isReserved ? nil : request
  }

  /// A member in life number `incarnation` with what its disk held, to be started by `restart`.
  ///
  /// `applied` are the entries that the state machine's own files hold, in order from the first;
  /// `storage` is the log. The log is handed out anew from its snapshot on, and what was applied
  /// already is skipped (etcd consistent_index). Throws when that makes no valid node.
  public init(
    recovering storage: MemoryStorage, applied: [Entry], options: MemberOptions, disk: Disk,
    incarnation: UInt32
  ) throws(OptionsError) {
    try self.init(options: options, disk: disk, joinsLater: true)
    var output = MemberOutput()
    for entry in applied { applyAgain(entry, output: &output) }
    crash()
    self.incarnation = incarnation
    node.storage = storage
  }
}
