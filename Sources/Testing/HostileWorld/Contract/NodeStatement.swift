import SimKernel

/// A note like those of `NodeObservation`, for promises that few subjects make. It is a type of its
/// own so that a `switch` over all observations stays complete.
@frozen public enum NodeStatement: Hashable, Sendable {
  /// It treats `peer` as one that holds everything up to `index`: it promotes it from learner to
  /// voter, hands leadership to it, or names it to an operator as caught up.
  case vouched(peer: NodeID, index: UInt64)
  /// As leader it counts on `peer`, which has answered, to hold everything up to `index`: told when
  /// that changes, before anything is committed by it.
  case credited(peer: NodeID, index: UInt64)
  /// As leader it hands its office to `peer`, and gives that an election timeout of its own.
  case handingOver(peer: NodeID)
  /// As leader it has an answer of `peer`, and sends it one append at a time from `next` on; `held`
  /// is what the answer says that `peer` holds, nil for a refusal. Told after `credited`.
  case probing(peer: NodeID, next: UInt64, held: UInt64?)
  /// As leader it has an answer of `peer`, and sends it no entries until a snapshot is there; its
  /// own log begins at `firstIndex`. Told after `credited`.
  case awaitingSnapshot(peer: NodeID, firstIndex: UInt64)
  /// Its leader has shown that their logs agree up to `index`: told before the `committed` that
  /// rests on it.
  case shown(index: UInt64)
  /// A request for its vote has come, and has changed nothing yet. Who tells of one tells of all,
  /// and of each answer by `voted` or `refusedVote`.
  case askedForVote(VoteRequestNote)
  /// It refuses a vote or a pre-vote, as a message says that leaves now.
  case refusedVote(candidate: NodeID)
  /// Its writes have ended and its answers have left; it knows its log to be durable up to `index`.
  case idle(durable: UInt64)
  /// It asks for the index of reads, and will know the answer by `number` alone.
  case askingReadIndex(number: UInt64)
  /// It applied a call under `session` at `index`, which opened or used that, or found it over.
  /// The entry carries `stamp`; time in the log is the latest of these.
  case sessionUsed(Int64, index: UInt64, stamp: SimTime, isOver: Bool)
  /// It applied a command at `index` that changes what its key-value store takes, or for how long
  /// things last there: told before the `applied` of that index, which is then `nothing`.
  case ruled(index: UInt64, StoreRule)
  /// What it does about a lease while it looks after leases.
  case lease(Int64, LessorStep)
  /// It took the leases over with the entry at `index`, and gives each at most `grace` more than it
  /// has left: told after `looksAfterLeases`.
  case tookLeasesOver(index: UInt64, grace: SimDuration)
  /// With all up to `index` applied, it looked for leases to revoke and found none.
  case foundNoneExpired(index: UInt64)
  /// An alarm is why it refuses the command at `index`: told before the `applied` of that index.
  case refusedForAlarm(index: UInt64)
  /// With all up to `index` applied, its store takes the room of so many versions of keys, though
  /// it has given back what it can.
  case occupies(index: UInt64, versions: Int)
}

/// A step of the node that looks after leases.
@frozen public enum LessorStep: Hashable, Sendable {
  /// With all up to `index` applied, it tells a client that the lease lives for `ttl` seconds from
  /// now; 0 for a lease that is gone or has run out.
  case answered(ttl: Int64, index: UInt64)
  /// It has the lease revoked: that goes into its log behind earlier revocations, or is `refused`.
  case ordered
  /// The lease's holder has it revoked, and waits for no answer.
  case returned
  /// Its log did not take the revocation.
  case refused
}
