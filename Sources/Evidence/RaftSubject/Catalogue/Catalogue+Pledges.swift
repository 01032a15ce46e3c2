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
      "With a lease that has run out another one is revoked."
    ).host(.leasesEndTogether),
    Mutant(
      "A2", "promotesWhoLags", "kind A; etcd readyPercentThreshold", pledges: [.c4],
      "Makes a learner a voter whatever it lacks."
    ).host(.promotesWhoLags),
    Mutant(
      "A3", "sessionsAgeInUse", "kind A; thesis, section 6.3", pledges: [.x3],
      "A session ends its time after it was opened, used or not."
    ).store(.sessionsAgeInUse),
    Mutant(
      "A4", "readsAreAskedTwice", "kind B", pledges: [.l7],
      "The first question for a read's index never leaves."
    ).host(.readsAreAskedTwice),
    Mutant(
      "A5", "snapshotsRepeat", "kind B", pledges: [.p2],
      "A snapshot that has arrived is followed by another."
    ).host(.snapshotsRepeat),
    Mutant(
      "A6", "appendsAwaitHeartbeats", "kind B", pledges: [.l6, .l7],
      "Entries leave with the answers to heartbeats, not when they are proposed."
    ).core(.appendsAwaitHeartbeats),
    Mutant(
      "A7", "transfersToWhoLags", "kind A; thesis, section 3.10", pledges: [.c4],
      "A leader hands over at once, whatever the other lacks."
    ).core(.transfersToWhoLags),
    Mutant(
      "A20", "logGoesWithSnapshot", "kind B", [.d3],
      "The log is cut as soon as a snapshot has arrived."
    ).host(.logGoesWithSnapshot),
    Mutant(
      "A21", "readsAwaitNextStep", "kind B", [.d3],
      "The answers to reads wait for whatever happens next."
    ).host(.readsAwaitNextStep),
    Mutant(
      "A22", "logGoesWhole", "kind B", [.d3],
      "No entry stays behind a snapshot."
    ).host(.logGoesWhole),
  ]

  /// The mutants behind commands that are seldom given, and behind limits that are seldom met.
  static let corners: [Mutant] = [
    Mutant(
      "A8", "alarmsAreForgotten", "kind D", [.m1],
      "An alarm holds nothing back."
    ).store(.alarmsAreForgotten),
    Mutant(
      "A9", "checkpointsReachAll", "kind D", [.l1],
      "The checkpoint of one lease is that of all."
    ).store(.checkpointsReachAll),
    Mutant(
      "A10", "historyPiecesVanish", "kind C", [.w4, .m1],
      "When a piece of the history is full, what is in it is forgotten."
    ).store(.historyPiecesVanish),
    Mutant(
      "A11", "stretchesSkip", "kind C", [.m2],
      "What follows a full stretch of entries is taken for applied."
    ).host(.stretchesSkip),
  ]
}
