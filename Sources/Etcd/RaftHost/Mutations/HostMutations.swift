/// Bugs to inject into the etcd server code around the Raft core, to see whether tests find them;
/// none by default.
///
/// The codes in parentheses identify catalogued bugs, as in `CoreMutations`. Scenarios cannot
/// enable them.
public struct HostMutations: OptionSet, Equatable, Sendable {
  public let rawValue: UInt64

  public init(rawValue: UInt64) { self.rawValue = rawValue }

  private init(bit: UInt64) { rawValue = 1 << bit }

  /// Acknowledges appends before their entries are durable. (B04a, 3; etcd#14370)
  public static let ackBeforeSync = HostMutations(bit: 0)
  /// Answers a candidate before the vote is durable. (B02b, 2; thesis §3.8)
  public static let voteBeforeSync = HostMutations(bit: 1)
  /// Retries a ReadIndex request with the same context, so a stale response can match it. (B18;
  /// etcd#20418)
  public static let staleReadContext = HostMutations(bit: 2)
  /// Installing a snapshot sets the applied index one past the snapshot's index. (22)
  public static let snapshotIndexOffByOne = HostMutations(bit: 3)
  /// A snapshot carries the node's membership instead of the membership at its index. (B14b;
  /// etcd#13741)
  public static let snapshotConfOfOtherIndex = HostMutations(bit: 4)
  /// Entries that were already applied are applied again after a restart. (B25a; etcd#13766)
  public static let reapplyAfterRestart = HostMutations(bit: 5)
  /// After a restart the applied index is one too high, so an entry is skipped. (B25b; etcd#13766)
  public static let skipAfterRestart = HostMutations(bit: 6)
  /// Serves a read as soon as its index is known, applied or not. (thesis §6.4, step 4)
  public static let readBeforeApply = HostMutations(bit: 7)
  /// A leader's lease is not shortened for clocks that drift. (17; thesis §6.4.1)
  public static let leaseIgnoresDrift = HostMutations(bit: 8)
  /// A leader's lease is measured in ticks, which stop while the process does. (18; etcd#20418)
  public static let leaseCountsTicks = HostMutations(bit: 9)
  /// A leader keeps its read lease after it starts a leadership transfer. (19; thesis §6.4.1)
  public static let leaseOutlivesTransfer = HostMutations(bit: 10)
  /// Each member expires client sessions by its local clock. (21; thesis §6.3)
  public static let sessionsEndByOwnClock = HostMutations(bit: 11)

  /// When a lease expires, another lease is revoked with it. (A1)
  public static let leasesEndTogether = HostMutations(bit: 32)
  /// Promotes a learner to voter even if its log has not caught up. (A2)
  public static let promotesWhoLags = HostMutations(bit: 33)
  /// The first ReadIndex request is never sent, so reads wait for the retry. (A4)
  public static let readsAreAskedTwice = HostMutations(bit: 34)
  /// A leader sends another snapshot after one was delivered successfully. (A5)
  public static let snapshotsRepeat = HostMutations(bit: 35)
  /// The entry after a full apply batch is marked as applied but skipped. (A11)
  public static let stretchesSkip = HostMutations(bit: 36)

  /// A leader compacts its log as soon as a snapshot is delivered, before the follower catches up.
  /// (A20; etcd releaseDelayAfterSnapshot)
  public static let logGoesWithSnapshot = HostMutations(bit: 37)
  /// Read responses are delayed until the member's next input. (A21)
  public static let readsAwaitNextStep = HostMutations(bit: 38)
  /// A snapshot compacts the whole log, keeping no entries for slow followers. (A22; etcd
  /// SnapshotCatchUpEntries)
  public static let logGoesWhole = HostMutations(bit: 39)
  /// A finished snapshot transfer is counted as in flight forever. (A23)
  public static let snapshotsNeverEnd = HostMutations(bit: 40)
  /// A follower's Raft loop does not wait for a membership change to be applied. (A24; etcd
  /// raft.go, waitApply)
  public static let changesAreNotAwaited = HostMutations(bit: 41)

  /// A failed lease revocation is not retried. (A12; etcd lessor.go, expired leases)
  public static let revokesOnce = HostMutations(bit: 48)
  /// A leader that steps down rejects its in-flight writes, although they may still commit. (A13)
  public static let refusesWhatIsUnderway = HostMutations(bit: 49)
  /// A snapshot is recorded in the WAL before its data is durable. (A14)
  public static let logsSnapshotBeforeState = HostMutations(bit: 50)
  /// A restart discards the log entries after the commit index. (A15)
  public static let recoveryForgetsTail = HostMutations(bit: 51)
  /// While one snapshot is in flight, snapshots for other followers are dropped. (A16)
  public static let oneSnapshotAtATime = HostMutations(bit: 52)
  /// A leader never expires the leases that it restored from a snapshot. (A17)
  public static let snapshotLeasesAreLost = HostMutations(bit: 53)
  /// A new member does not retry publishing its attributes if the proposal is lost. (A25)
  public static let publishesOnce = HostMutations(bit: 54)
}
