import FedsimSimKernel

/// The behavior and costs of the etcd server around its Raft loop. With the defaults, a member runs
/// only the Raft loop, as in `fedsim check`.
public struct ServerRules: Equatable, Sendable {
  /// Whether the member models the behavior that all etcd versions share:
  /// - It publishes its attributes at each start, and serves clients once they are applied
  ///   (server.go, publishV3; embed/serve.go, ReadyNotify).
  /// - It sends only the last append response of a batch (raft.go, processMessages).
  /// - It queues forwarded proposals until it knows a leader (rafthttp/peer.go, propc).
  /// - It counts no ticks while it writes its log, because one thread does both (raft.go, start).
  public var isWhole = false
  /// The number of entries after which the log is compacted to `snapshotKeep` between snapshots;
  /// 100 in etcd 3.6 (server.go, memorySnapshotCount). Nil to compact only at snapshots.
  public var logTruncationInterval: Int?
  /// Whether adding a member requires only a connected quorum, counting the new member, rather than
  /// all voters (util.go, isConnectedToQuorumAfterAddingNewMemberSince).
  public var addsMembersByQuorum = false
  /// Whether a learner counts as started when it is promoted (cluster.go, IsReadyToPromoteMember).
  public var countsPromotedLearnerAsStarted = true
  /// Whether a compaction pauses after batches that take longer than its pause
  /// (kvstore_compaction.go, scheduleCompaction).
  public var pausesAfterSlowBatches = true
  /// Whether a leader whose ticks were delayed confirms its leadership before it revokes leases
  /// (server.go, ensureLeadership).
  public var confirmsBeforeRevoking = false
  /// Whether a leader applies its committed entries before it renews a lease for its own client, if
  /// it knows that lease and if it does not (v3_server.go, LeaseRenew).
  package var appliesBeforeRenewingKnownLease: Bool = false
  package var appliesBeforeRenewingUnknownLease: Bool = false
  /// Whether revoking a lease forces a backend commit (lessor.go, Revoke).
  public var commitsOnLeaseRevocation = false
  /// The duration of a forced backend commit, as after a lease revocation or a compaction batch
  /// (backend/batch_tx.go, Unlock).
  public var forcedCommit = SimDuration.zero
  /// The time for which applying pauses to save a snapshot, every `snapshotEvery` entries.
  public var snapshotSaving = SimDuration.zero
  /// The time to add one key version to the in-memory index when the database is opened.
  public var indexing = SimDuration.zero
  /// The time to read a megabyte of the database when it is opened.
  public var openingMegabyte: SimDuration = .zero
  /// The time for which each changed key blocks the apply loop, in an entry that changes many.
  public var keyWrite: SimDuration = .zero
  /// The processor time of a compaction for each version, and for a megabyte that it removes.
  public var compactingVersion: SimDuration = .zero
  public var compactingMegabyte: SimDuration = .zero
  /// Whether a ReadIndex request without a response is sent again. If not, a leader also drops
  /// those that come before its first commit (raft.go, stepLeader in etcd 3.4.19).
  public var retriesReads: Bool = true

  public init() {}
}
