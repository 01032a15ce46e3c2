/// A promise that Raft as etcd has it does not make, so that a strict check would report a bug.
///
/// Sources: issues and pull requests of etcd-io/etcd and etcd-io/raft, named in the reasons.
public struct Weakness: Sendable {
  public let name: String
  public let reason: String
  /// The way in which checks deal with it.
  public let handling: String

  private init(_ name: String, _ reason: String, _ handling: String) {
    (self.name, self.reason, self.handling) = (name, reason, handling)
  }

  public static let all = [
    Weakness(
      "etcd's lease-based reads",
      "A leader checks its quorum only once per election timeout, so it can serve stale reads "
        + "(etcd-io/raft#166).",
      "The check uses a lease with a clock drift bound instead, and keeps clocks within that bound."
    ),
    Weakness(
      "ReadIndex with one voter",
      "A single voter responds before it has committed an entry in its term (etcd-io/raft#105).",
      "In the check, the member waits for that commit."),
    Weakness(
      "a removed leader", "A removed leader stays leader and drops proposals (etcd#11038).",
      "In the check, a leader steps down when it is removed."),
    Weakness(
      "membership changes at apply time",
      "Voters that have not applied a removal still need the removed member's vote (etcd#12359, "
        + "etcd#3699).",
      "If this prevents an election, the check reports \"unavailable by design\"."),
    Weakness(
      "unsynced commit index", "A member can restart with a lower commit index (etcd#14143).",
      "The check allows this, but does not allow durable entries to be lost."),
    Weakness(
      "limit on uncommitted bytes", "The count resets with each new leader (etcd-io/raft#11).",
      "The check requires no bound across terms."),
    Weakness(
      "pending reads",
      "Pending reads are unbounded and can outlive their leader's term (etcd#12762).",
      "In the check, clients time out."),
    Weakness(
      "lost log entries",
      "A member panics if the leader's commit index is beyond the end of its log (etcd#10166, "
        + "etcd-io/raft#25).",
      "The check lets a member that lost its disk stop, and reports no violation."),
    Weakness(
      "a snapshot and entries in one Ready",
      "Raft does not specify which to write first (etcd-io/raft#157).",
      "In the check, the server writes the snapshot first."),
    Weakness(
      "PreVote without CheckQuorum",
      "PreVote alone does not protect a healthy leader from disruption.",
      "Unless both are on, the check ends all faults before it tests liveness."),
    Weakness(
      "undetected corruption", "Raft accepts a corrupted message that passes its checksum.",
      "Generated trials drop corrupted messages; only hand-written trials deliver them."),
    Weakness(
      "one-way links",
      "An asymmetric partition can leave a cluster unavailable indefinitely (Cloudflare, 2020).",
      "The check requires responses only after a quorum is fully connected again."),
  ]
}
