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
      "A revocation that came to nothing is not made again."
    ).host(.revokesOnce),
    Mutant(
      "A13", "refusesWhatIsUnderway", "kind E", [.x1],
      "Whoever stops leading refuses the writes under way."
    ).host(.refusesWhatIsUnderway),
    Mutant(
      "A23", "snapshotsNeverEnd", "kind E", [.d3],
      "A snapshot that has ended counts as under way for ever."
    ).host(.snapshotsNeverEnd),
    Mutant(
      "A25", "publishesOnce", "kind E; etcd publishV3", [.d3],
      "A new member makes itself known once, whether that arrives or not."
    ).host(.publishesOnce),
  ]

  /// The mutants that a crash between two steps shows.
  static let halves: [Mutant] = [
    Mutant(
      "A14", "logsSnapshotBeforeState", "kind F", [.s1, .s3],
      "The log tells of a snapshot whose state is not yet durable."
    ).host(.logsSnapshotBeforeState),
    Mutant(
      "A15", "recoveryForgetsTail", "kind F", [.s1, .r7],
      "A restart keeps of the log what is known to be committed."
    ).host(.recoveryForgetsTail),
  ]

  /// The mutants that need two slow steps at once, or a leader with a new state.
  static let meetings: [Mutant] = [
    Mutant(
      "A16", "oneSnapshotAtATime", "kind G", [.l4],
      "While one snapshot is under way, whoever else wants one is forgotten."
    ).host(.oneSnapshotAtATime),
    Mutant(
      "A17", "snapshotLeasesAreLost", "kind G", [.l1],
      "A leader whose state came with a snapshot looks after none of its leases."
    ).host(.snapshotLeasesAreLost),
    Mutant(
      "A24", "changesAreNotAwaited", "kind G", [.d1],
      "A follower's loop moves on while a change of members waits."
    ).host(.changesAreNotAwaited),
  ]

  /// The mutants that only a second Raft beside the first one saw once.
  static let credits: [Mutant] = [
    Mutant(
      "A18", "creditsWhatIsUnderway", "kind H", pledges: [.c5],
      "What is under way to a member counts as held by it."
    ).core(.creditsWhatIsUnderway),
    Mutant(
      "A19", "creditsRefusals", "kind H", pledges: [.c5],
      "A refusal counts as word of what its sender holds."
    ).core(.creditsRefusals),
  ]
}
