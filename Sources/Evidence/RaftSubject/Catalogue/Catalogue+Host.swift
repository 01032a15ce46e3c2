// What can be wrong with disks, snapshots, reads and the store.

import Invariants
import KeyValue
import RaftCore
import RaftHost

extension Catalogue {
  /// The mutants that rely on data before it is durable, or mistake after a restart what is
  /// applied.
  static let durability: [Mutant] = [
    Mutant(
      "B04a", "ackBeforeSync", "B04a, 3", [.s2, .r7],
      "A follower acknowledges entries before they are durable."
    ).host(.ackBeforeSync),
    Mutant(
      "B04a2", "entriesWithoutSync", "B04a, 3", [.s2, .s1],
      "New entries are not synced to disk."
    ).core(.entriesWithoutSync),
    Mutant(
      "B04b", "leaderCountsUnsynced", "B04b", [.r7],
      "A leader counts its own copy of an entry toward a quorum before it is durable."
    ).core(.leaderCountsUnsynced),
    Mutant(
      "B04c", "singleVoterCommitsUnsynced", "B04c, 37", [.r7, .s1],
      "A single voter commits an entry before it is durable."
    ).core(.singleVoterCommitsUnsynced),
    Mutant(
      "B25a", "reapplyAfterRestart", "B25a", [.m2, .x1],
      "After a restart, a member reapplies entries that its store already contains."
    ).host(.reapplyAfterRestart),
    Mutant(
      "B25b", "skipAfterRestart", "B25b", [.m2, .s3],
      "After a restart, a member skips one entry that it has not applied."
    ).host(.skipAfterRestart),
  ]

  /// Snapshots.
  static let snapshots: [Mutant] = [
    Mutant(
      "B14a", "snapshotKeepsConfig", "B14a", [.c1, .r1, .c3],
      "A member keeps its old configuration when it installs a snapshot."
    ).core(.snapshotKeepsConfig),
    Mutant(
      "B14b", "snapshotConfOfOtherIndex", "B14b", [.c1, .r1],
      "A snapshot contains the member's current configuration instead of the one at the snapshot "
        + "index."
    ).host(.snapshotConfOfOtherIndex),
    Mutant(
      "M22", "snapshotIndexOffByOne", "22", [.s3, .m2],
      "After installing a snapshot, a member sets its applied index one too high."
    ).host(.snapshotIndexOffByOne),
    Mutant(
      "M23", "snapshotKeepsSuffix", "23", [.r4, .s3],
      "A member keeps the log entries after the snapshot index when it installs a snapshot."
    ).core(.snapshotKeepsSuffix),
  ]

  /// Linearizable reads.
  static let reads: [Mutant] = [
    Mutant(
      "B17", "readBeforeTermCommit", "B17, 16", [.q1],
      "A leader serves reads before it has committed an entry in its term."
    ).core(.readBeforeTermCommit),
    Mutant(
      "M15", "readWithoutQuorum", "15", [.q1],
      "A leader serves reads without confirming its leadership with a quorum."
    ).core(.readWithoutQuorum),
    Mutant(
      "B18", "staleReadContext", "B18", pledges: [.q3],
      "A ReadIndex retry reuses its request context, so a stale response can match it."
    ).host(.staleReadContext),
    Mutant(
      "B19", "leaseReads", "B19", [.q1],
      "With CheckQuorum on, reads use etcd's lease-based mode instead of a quorum round trip."
    ).core(.leaseReads),
    Mutant(
      "M17", "leaseIgnoresDrift", "17", [.q2, .q1],
      "The leader lease is not shortened to allow for clock drift."
    ).host(.leaseIgnoresDrift),
    Mutant(
      "M18", "leaseCountsTicks", "18", [.q2, .q1],
      "The leader lease is measured in ticks, which stop while the process is paused."
    ).host(.leaseCountsTicks),
    Mutant(
      "M19", "leaseOutlivesTransfer", "19", [.q2, .q1],
      "A leader keeps its lease after it starts a leadership transfer."
    ).host(.leaseOutlivesTransfer),
    Mutant(
      "H1", "readBeforeApply", "thesis, section 6.4, step 4", [.q1],
      "A member serves a read without waiting until the read index is applied."
    ).host(.readBeforeApply),
  ]

  /// Sessions of clients.
  static let sessions: [Mutant] = [
    Mutant(
      "M20", "repetitionsTakeEffect", "20", [.x1],
      "A request that is retried within a session is executed again."
    ).store(.repetitionsTakeEffect),
    Mutant(
      "M21", "sessionsEndByOwnClock", "21", [.r6, .x2],
      "Each member expires client sessions by its local clock."
    ).host(.sessionsEndByOwnClock),
  ]

  /// The store and its watches.
  static let stores: [Mutant] = [
    Mutant(
      "M33", "compactionDropsDeletes", "33", [.w4],
      "Compaction drops a delete event at the compaction revision, where a watch can still start."
    ).store(.compactionDropsDeletes),
    Mutant(
      "M34", "watchResends", "34", [.w2, .w5],
      "A watch from a past revision starts one revision too early."
    ).store(.watchResends),
    Mutant(
      "M35", "watchGoesBack", "35", [.w1, .w2],
      "A watch restarts from its start revision when a snapshot is installed."
    ).store(.watchGoesBack),
    Mutant(
      "M36", "noticeAheadOfEvents", "36", [.w6, .w9],
      "A progress notification reports the latest revision while earlier events are still queued."
    ).store(.noticeAheadOfEvents),
    Mutant(
      "M38", "compactionLowersRevision", "38", [.m1, .w1],
      "Compaction lowers the store's revision to that of the newest remaining key."
    ).store(.compactionLowersRevision),
    Mutant(
      "M39", "starvedWatcherLosesEvents", "39", [.w4],
      "A watcher that catches up in batches loses the events that do not fit in the first batch."
    ).store(.starvedWatcherLosesEvents),
  ]

  /// Faults of the harness: with them some of the others must survive.
  static let harness: [Mutant] = [
    Mutant(
      "G1", "generatorNeverCuts", "G1", [],
      "Test harness bug: generated trials never partition the network."
    ).harness(.generatorNeverCuts),
    Mutant(
      "G2", "noMessageLoss", "G2", [],
      "Test harness bug: messages are never lost."
    ).harness(.noMessageLoss),
    Mutant(
      "G3", "checksAlwaysPass", "G3", [],
      "Test harness bug: the checks never report a violation."
    ).harness(.checksAlwaysPass),
    Mutant(
      "G4", "memoComparesHashes", "G4", [],
      "Test harness bug: the linearizability search identifies visited states by a short hash "
        + "alone."
    ).harness(.memoComparesHashes),
    Mutant(
      "G5", "clocksNeverDrift", "G5", [],
      "Test harness bug: clocks never drift."
    ).harness(.clocksNeverDrift),
  ]
}
