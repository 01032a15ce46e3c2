// What can be wrong with what members tell others, and with how soon they do.

import Invariants
import KeyValue
import RaftCore
import RaftHost

extension Catalogue {
  /// The mutants that break what clients, operators or peers were told, or let them wait.
  static let pledges: [Mutant] = [
    Mutant(
      "A1", "leasesEndTogether", "kind A", [.l1],
      "When a lease expires, another lease is revoked with it."
    ).host(.leasesEndTogether),
    Mutant(
      "A2", "promotesWhoLags", "kind A; etcd readyPercentThreshold", pledges: [.c4],
      "A learner is promoted to voter even if it has not caught up."
    ).host(.promotesWhoLags),
    Mutant(
      "A3", "sessionsAgeInUse", "kind A; thesis, section 6.3", pledges: [.x3],
      "A session's timeout runs from its creation instead of from its last use."
    ).store(.sessionsAgeInUse),
    Mutant(
      "A4", "readsAreAskedTwice", "kind B", pledges: [.l7],
      "The first ReadIndex request is never sent, so reads wait for the retry."
    ).host(.readsAreAskedTwice),
    Mutant(
      "A5", "snapshotsRepeat", "kind B", pledges: [.p2],
      "A leader sends another snapshot after one was delivered successfully."
    ).host(.snapshotsRepeat),
    Mutant(
      "A6", "appendsAwaitHeartbeats", "kind B", pledges: [.l6, .l7],
      "A leader sends new entries only after a heartbeat response instead of immediately."
    ).core(.appendsAwaitHeartbeats),
    Mutant(
      "A7", "transfersToWhoLags", "kind A; thesis, section 3.10", pledges: [.c4],
      "A leader transfers leadership without waiting for the target to catch up."
    ).core(.transfersToWhoLags),
    Mutant(
      "A20", "logGoesWithSnapshot", "kind B", [.d3],
      "A leader compacts its log as soon as a snapshot is delivered, before the follower can catch "
        + "up."
    ).host(.logGoesWithSnapshot),
    Mutant(
      "A21", "readsAwaitNextStep", "kind B", [.d3],
      "Read responses are delayed until the member's next event."
    ).host(.readsAwaitNextStep),
    Mutant(
      "A22", "logGoesWhole", "kind B", [.d3],
      "Taking a snapshot compacts the whole log and keeps no entries for slow followers."
    ).host(.logGoesWhole),
  ]

  /// The mutants behind commands that are seldom given, and behind limits that are seldom met.
  static let corners: [Mutant] = [
    Mutant(
      "A8", "alarmsAreForgotten", "kind D", [.m1],
      "An active alarm does not block any requests."
    ).store(.alarmsAreForgotten),
    Mutant(
      "A9", "checkpointsReachAll", "kind D", [.l1],
      "A checkpoint of one lease's remaining TTL is applied to all leases."
    ).store(.checkpointsReachAll),
    Mutant(
      "A10", "historyPiecesVanish", "kind C", [.w4, .m1],
      "The store discards a chunk of its revision history when the chunk is full."
    ).store(.historyPiecesVanish),
    Mutant(
      "A11", "stretchesSkip", "kind C", [.m2],
      "Entries that follow a full apply batch are marked as applied without being applied."
    ).host(.stretchesSkip),
  ]
}
