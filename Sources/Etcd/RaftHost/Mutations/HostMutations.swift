/// Faults to plant in the host of the core, in order to see whether tests find them; none by
/// default.
///
/// Each has one site. Numbers as in `CoreMutations`. Nothing that reads a scenario can set them.
public struct HostMutations: OptionSet, Hashable, Sendable {
  public let rawValue: UInt64

  public init(rawValue: UInt64) { self.rawValue = rawValue }

  private init(bit: UInt64) { rawValue = 1 << bit }

  /// Acknowledges appends before their entries are durable. (B04a, 3; etcd#14370)
  public static let ackBeforeSync = HostMutations(bit: 0)
  /// Answers a candidate before the vote is durable. (B02b, 2; thesis §3.8)
  public static let voteBeforeSync = HostMutations(bit: 1)
  /// Asks a read again under the same context, and Raft tells reads by their context. (B18;
  /// etcd#20418)
  public static let staleReadContext = HostMutations(bit: 2)
  /// A snapshot taken in counts for one entry more than its state reflects. (22)
  public static let snapshotIndexOffByOne = HostMutations(bit: 3)
  /// A snapshot carries the node's configuration, not that of its index. (B14b; etcd#13741)
  public static let snapshotConfOfOtherIndex = HostMutations(bit: 4)
  /// Entries that the store reflects already are applied again after a restart. (B25a; etcd#13766)
  public static let reapplyAfterRestart = HostMutations(bit: 5)
  /// After a restart one entry too many is taken for applied. (B25b; etcd#13766)
  public static let skipAfterRestart = HostMutations(bit: 6)
  /// Serves a read as soon as its index is known, applied or not. (thesis §6.4, step 4)
  public static let readBeforeApply = HostMutations(bit: 7)
  /// A leader's lease is not shortened for clocks that drift. (17; thesis §6.4.1)
  public static let leaseIgnoresDrift = HostMutations(bit: 8)
  /// A leader's lease is measured in ticks, which stop while the process does. (18; etcd#20418)
  public static let leaseCountsTicks = HostMutations(bit: 9)
  /// A leader keeps its lease when it has asked another to campaign. (19; thesis §6.4.1)
  public static let leaseOutlivesTransfer = HostMutations(bit: 10)
  /// Each member ends the sessions of clients by its own clock. (21; thesis §6.3)
  public static let sessionsEndByOwnClock = HostMutations(bit: 11)

  /// With a lease that has run out another one is revoked. (A1)
  public static let leasesEndTogether = HostMutations(bit: 32)
  /// Makes a learner a voter whatever it lacks. (A2)
  public static let promotesWhoLags = HostMutations(bit: 33)
  /// The first question for a read's index never leaves. (A4)
  public static let readsAreAskedTwice = HostMutations(bit: 34)
  /// A snapshot that has arrived is followed by another. (A5)
  public static let snapshotsRepeat = HostMutations(bit: 35)
  /// What follows a full stretch of entries is taken for applied. (A11)
  public static let stretchesSkip = HostMutations(bit: 36)

  /// The log is cut as soon as a snapshot has arrived. (A20; etcd releaseDelayAfterSnapshot)
  public static let logGoesWithSnapshot = HostMutations(bit: 37)
  /// The answers to reads wait for whatever happens next. (A21)
  public static let readsAwaitNextStep = HostMutations(bit: 38)
  /// No entry stays behind a snapshot. (A22; etcd SnapshotCatchUpEntries)
  public static let logGoesWhole = HostMutations(bit: 39)
  /// A snapshot that has ended counts as under way for ever. (A23)
  public static let snapshotsNeverEnd = HostMutations(bit: 40)
  /// A follower's loop moves on while a change of members waits. (A24; etcd raft.go, waitApply)
  public static let changesAreNotAwaited = HostMutations(bit: 41)

  /// A revocation that came to nothing is not made again. (A12; etcd lessor.go, expired leases)
  public static let revokesOnce = HostMutations(bit: 48)
  /// Whoever stops leading refuses the writes under way, though they may still be committed. (A13)
  public static let refusesWhatIsUnderway = HostMutations(bit: 49)
  /// The log tells of a snapshot before the snapshot's state is durable. (A14)
  public static let logsSnapshotBeforeState = HostMutations(bit: 50)
  /// A restart keeps of the log what is known to be committed. (A15)
  public static let recoveryForgetsTail = HostMutations(bit: 51)
  /// While one snapshot is under way, whoever else wants one is forgotten. (A16)
  public static let oneSnapshotAtATime = HostMutations(bit: 52)
  /// A leader whose state came with a snapshot looks after none of its leases. (A17)
  public static let snapshotLeasesAreLost = HostMutations(bit: 53)
  /// A new member makes itself known once, whether that arrives or not. (A25)
  public static let publishesOnce = HostMutations(bit: 54)
}
