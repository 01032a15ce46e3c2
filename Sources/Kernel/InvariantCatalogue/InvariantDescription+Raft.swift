extension InvariantDescription {
  /// The invariants of a consensus protocol.
  static let raft: [[InvariantDescription]] = [
    descriptions(
      "raft.election-safety", title: "Election safety",
      "At most one member becomes leader in any term (Raft §5.2).",
      variants: ("R1", "At most one node becomes leader in any term.")),
    descriptions(
      "R2", title: "One vote per term",
      "A node votes for at most one candidate in a term, even if it restarts during that term."),
    descriptions(
      "R3", title: "Leader append-only",
      "A leader never deletes or overwrites entries in its own log during its term."),
    descriptions(
      "R4", title: "Log matching",
      "If two logs contain an entry with the same index and term, they are identical up to that "
        + "index. A log has no gaps."
    ),
    descriptions(
      "R5", title: "Leader completeness",
      "A new leader's log contains every entry committed in earlier terms. A node never votes for "
        + "a candidate whose log is less up to date than its own."
    ),
    descriptions(
      "raft.state-machine-safety", title: "State machine safety",
      "No two members apply different entries at the same log index (Raft §5.4.3).",
      variants: (
        "R6",
        "No two nodes commit or apply different entries at the same log index. Nodes apply entries "
          + "in order and reach the same state at each index."
      )),
    descriptions(
      "R7", title: "Commit safety",
      "An entry is committed only when it is durable on a quorum. On a running node, the commit "
        + "and applied indexes never decrease, and applied index <= commit index <= last log index."
    ),
    descriptions(
      "R8", title: "Current-term commit rule",
      "A leader advances the commit index only to an entry from its own term. Entries from earlier "
        + "terms are committed only indirectly."
    ),
    descriptions(
      "R9", title: "Monotonic terms",
      "A node's term never decreases while the node is running."),
    descriptions(
      "R10", title: "No truncation of committed entries",
      "A node never truncates an entry that it has committed, or one that was committed in its "
        + "present term or an earlier one."),
    descriptions(
      "R11", title: "Follower commit bound",
      "A follower never advances its commit index past the last entry that is known to match the "
        + "leader's log."
    ),
    descriptions(
      "S1", title: "Durability across crashes",
      "After a crash, a node recovers the term, vote and log entries that it had made durable or "
        + "acknowledged."
    ),
    descriptions(
      "S2", title: "Persist before responding",
      "A node sends a vote or acknowledges log entries only after that vote or those entries are "
        + "durable."
    ),
    descriptions(
      "S3", title: "Snapshot correctness",
      "A snapshot contains exactly the state at its index, and that index is committed. Installing "
        + "a snapshot never moves a node's state backward."
    ),
    descriptions(
      "S4", title: "Completed writes are recorded",
      "When a node has no disk writes in flight, it treats its whole log as durable.",
      kind: .liveness),
    descriptions(
      "C1", title: "One membership change at a time",
      "A leader appends a membership change only after the previous one is committed. All nodes "
        + "apply the same configuration at an index, and the quorums of consecutive configurations "
        + "overlap."
    ),
    descriptions(
      "C2", title: "No election with an unapplied membership change",
      "A node does not start an election or a pre-vote while it has a committed membership change "
        + "that it has not applied."
    ),
    descriptions(
      "C3", title: "Election by a quorum of voters",
      "A candidate becomes leader only with votes from a quorum of the voters in its "
        + "configuration. Votes from learners and non-members do not count."
    ),
    descriptions(
      "C4", title: "Only caught-up members are promoted",
      "A member is reported as caught up, promoted from learner, or made the target of a "
        + "leadership transfer only if its durable log reaches the required index."
    ),
    descriptions(
      "C5", title: "Accurate match index",
      "A leader's match index for a follower never decreases within a term, and never exceeds what "
        + "that follower has stored durably and acknowledged in that term."
    ),
    descriptions(
      "Q2", title: "Exclusive leader lease",
      "No two nodes hold the leader lease at the same time, as long as clock drift stays within "
        + "the configured bound."
    ),
    descriptions(
      "Q3", title: "Unique ReadIndex requests",
      "A node never reuses a ReadIndex request ID, even after a restart, so a late response cannot "
        + "be matched to a newer request."
    ),
    descriptions(
      "X1", title: "At-most-once requests",
      "A client request takes effect at most once, even if it is retried."),
    descriptions(
      "X2", title: "Consistent request deduplication",
      "A request in the log takes effect either on all nodes or on none. Client sessions must "
        + "therefore expire by the time recorded in the log, not by local clocks."
    ),
    descriptions(
      "X3", title: "No early session expiry",
      "A client session does not expire until its timeout has passed since it was last used."),
    descriptions(
      "P1", title: "Replication flow control",
      "A leader never exceeds its limit of in-flight append messages to a follower, and sends "
        + "snapshots only to followers that were recently active.",
      kind: .liveness),
    descriptions(
      "P2", title: "No unnecessary snapshots",
      "While there are no faults, a leader does not send a snapshot to a follower that can catch "
        + "up from the leader's log.",
      kind: .liveness),
    descriptions(
      "P3", title: "Replication resumes at the match index",
      "Once a leader knows where a follower's log matches its own, it stops probing and continues "
        + "from the next entry. It sends entries instead of a snapshot if it still has them.",
      kind: .liveness),
    descriptions(
      "D1", title: "State matches the reference model",
      "After every step, a node's state (including its term, vote, role, log and configuration) is "
        + "what a reference model of the protocol computes from the same inputs."
    ),
    descriptions(
      "D2", title: "Output matches the reference model",
      "A node produces exactly the responses, disk writes and entries to apply that a reference "
        + "model of the protocol requires, and responds only after the required writes are durable."
    ),
    descriptions(
      "D3", title: "Replication matches the reference model",
      "A node sends the appends, heartbeats and snapshots that a reference model of the protocol "
        + "requires, and no others. It does not delay requests that it can serve or forward, or "
        + "compact entries that a follower still needs.",
      kind: .liveness),
    descriptions(
      "L2", title: "Clients are served after recovery",
      "Once a quorum of nodes is healthy again, every client gets a response within the "
        + "recovery limit. A leader also leaves any joint configuration that is meant to end "
        + "automatically.",
      kind: .liveness),
    descriptions(
      "L3", title: "A leader is elected after recovery",
      "Once a quorum of nodes is healthy again, those nodes elect a leader within the "
        + "election deadline.",
      kind: .liveness),
    descriptions(
      "L4", title: "Replicas converge after recovery",
      "Once a quorum of nodes is healthy again, those nodes reach the same last log index, "
        + "commit index, applied index and state.",
      kind: .liveness),
    descriptions(
      "L5", title: "Stable leadership after recovery",
      "Once a quorum of nodes is healthy again and has had time to elect a leader, leadership "
        + "stays stable. One more leader change is allowed, and another for every 100 election "
        + "timeouts that pass.",
      kind: .liveness),
    descriptions(
      "L6", title: "Bounded follower lag",
      "While there are no faults, every follower receives the leader's entries within the "
        + "configured time limit.",
      kind: .liveness),
    descriptions(
      "L7", title: "Bounded request latency",
      "While there are no faults, every client request completes within the configured time limit, "
        + "typically a few round trips.",
      kind: .liveness),
    descriptions(
      "L9", title: "An isolated leader steps down",
      "A leader steps down if it receives no messages from a quorum within the configured time "
        + "limit (CheckQuorum).",
      kind: .liveness),
    descriptions(
      "L10", title: "Correct vote responses",
      "A node grants a vote only for the requested term, and never rejects a request for a newer "
        + "term from a candidate whose log is up to date. It rejects a pre-vote request for an "
        + "outdated term explicitly, instead of ignoring it.",
      kind: .liveness),
    descriptions(
      "L11", title: "Leader stickiness",
      "A leader, or a follower that has recently received entries from its leader, does not vote "
        + "for another candidate, except during a leadership transfer.",
      kind: .liveness),
    descriptions(
      "raft.core", title: "No Raft panic",
      "No member reaches a state in which etcd's Raft library would panic.",
      by: .run),
    descriptions(
      "raft.restart", title: "Restart from disk",
      "A member that restarts can recover from the data on its disk.",
      by: .run),
  ]
}
