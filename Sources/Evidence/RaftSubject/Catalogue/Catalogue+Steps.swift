// What can be wrong where one step depends on another: on one below that says no, on its other
// half, or on one of its kind at the same time.

import Invariants
import RaftCore
import RaftHost

extension Catalogue {
  /// The mutants that take what was asked for to be done, or not to be.
  static let refusals: [Mutant] = [
    Mutant(
      "A12", "revokesOnce", "kind E", [.l1], host: .revokesOnce,
      "A failed lease revocation is not retried."),
    Mutant(
      "A13", "refusesWhatIsUnderway", "kind E", [.x1], host: .refusesWhatIsUnderway,
      "A leader that steps down rejects its in-flight writes, although they may still commit."),
    Mutant(
      "A23", "snapshotsNeverEnd", "kind E", [.d3], host: .snapshotsNeverEnd,
      "A finished snapshot transfer is treated as in flight forever."),
    Mutant(
      "A25", "publishesOnce", "kind E; etcd publishV3", [.d3], host: .publishesOnce,
      "A new member does not retry publishing its attributes if the proposal is lost."),
  ]

  /// The mutants that a crash between two steps shows.
  static let halves: [Mutant] = [
    Mutant(
      "A14", "logsSnapshotBeforeState", "kind F", [.s1, .s3], host: .logsSnapshotBeforeState,
      "A snapshot is recorded in the WAL before its data is durable."),
    Mutant(
      "A15", "recoveryForgetsTail", "kind F", [.s1, .r7], host: .recoveryForgetsTail,
      "After a restart, a member keeps only the entries that it knew to be committed."),
  ]

  /// The mutants that need two slow steps at once, or a leader with a new state.
  static let meetings: [Mutant] = [
    Mutant(
      "A16", "oneSnapshotAtATime", "kind G", [.l4], host: .oneSnapshotAtATime,
      "While one snapshot is in flight, snapshots for other followers are dropped."),
    Mutant(
      "A17", "snapshotLeasesAreLost", "kind G", [.l1], host: .snapshotLeasesAreLost,
      "A leader never expires the leases that it restored from a snapshot."),
    Mutant(
      "A24", "changesAreNotAwaited", "kind G", [.d1], host: .changesAreNotAwaited,
      "A follower's Raft loop continues without waiting for a membership change to be applied."),
  ]

  /// The mutants that only a second Raft beside the first one saw once.
  static let credits: [Mutant] = [
    Mutant(
      "A18", "creditsWhatIsUnderway", "kind H", pledges: [.c5], core: .creditsWhatIsUnderway,
      "A leader counts in-flight entries as replicated."),
    Mutant(
      "A19", "creditsRefusals", "kind H", pledges: [.c5], core: .creditsRefusals,
      "A leader treats a rejected append as an acknowledgment."),
  ]
}
