// What can be wrong where one step depends on another: on one below that says no, on its other
// half, or on one of its kind at the same time.

import Invariants
import RaftCore
import RaftHost

extension Catalogue {
  /// The mutants that take what was asked for to be done, or not to be.
  static let refusals: [Mutant] = [
    Mutant(
      "A12", "revokesOnce", "kind E", [.l1],
      "A failed lease revocation is not retried."
    ).host(.revokesOnce),
    Mutant(
      "A13", "refusesWhatIsUnderway", "kind E", [.x1],
      "A leader that steps down rejects its in-flight writes, although they may still commit."
    ).host(.refusesWhatIsUnderway),
    Mutant(
      "A23", "snapshotsNeverEnd", "kind E", [.d3],
      "A finished snapshot transfer is treated as in flight forever."
    ).host(.snapshotsNeverEnd),
    Mutant(
      "A25", "publishesOnce", "kind E; etcd publishV3", [.d3],
      "A new member does not retry publishing its attributes if the proposal is lost."
    ).host(.publishesOnce),
  ]

  /// The mutants that a crash between two steps shows.
  static let halves: [Mutant] = [
    Mutant(
      "A14", "logsSnapshotBeforeState", "kind F", [.s1, .s3],
      "A snapshot is recorded in the WAL before its data is durable."
    ).host(.logsSnapshotBeforeState),
    Mutant(
      "A15", "recoveryForgetsTail", "kind F", [.s1, .r7],
      "After a restart, a member keeps only the entries that it knew to be committed."
    ).host(.recoveryForgetsTail),
  ]

  /// The mutants that need two slow steps at once, or a leader with a new state.
  static let meetings: [Mutant] = [
    Mutant(
      "A16", "oneSnapshotAtATime", "kind G", [.l4],
      "While one snapshot is in flight, snapshots for other followers are dropped."
    ).host(.oneSnapshotAtATime),
    Mutant(
      "A17", "snapshotLeasesAreLost", "kind G", [.l1],
      "A leader never expires the leases that it restored from a snapshot."
    ).host(.snapshotLeasesAreLost),
    Mutant(
      "A24", "changesAreNotAwaited", "kind G", [.d1],
      "A follower's Raft loop continues without waiting for a membership change to be applied."
    ).host(.changesAreNotAwaited),
  ]

  /// The mutants that only a second Raft beside the first one saw once.
  static let credits: [Mutant] = [
    Mutant(
      "A18", "creditsWhatIsUnderway", "kind H", pledges: [.c5],
      "A leader counts in-flight entries as replicated."
    ).core(.creditsWhatIsUnderway),
    Mutant(
      "A19", "creditsRefusals", "kind H", pledges: [.c5],
      "A leader treats a rejected append as an acknowledgment."
    ).core(.creditsRefusals),
  ]
}
