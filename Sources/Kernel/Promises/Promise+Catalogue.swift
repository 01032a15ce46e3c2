extension Promise {
  /// All promises, those of runs in the order of `fedsim list invariants`.
  public static let all = [
    entry(
      "raft.election-safety", "No term has two leaders (Raft §5.2).",
      ("R1", "election safety: at most one leader in a term")),
    entry("R2", "a node gives one vote in a term, across restarts"),
    entry("R3", "a leader never drops or overwrites entries in its term"),
    entry("R4", "log matching: equal index and term mean equal logs up to there"),
    entry(
      "R5",
      "leader completeness: no log behind a voter's is elected, and a new leader holds all that "
        + "earlier terms committed"),
    entry(
      "raft.state-machine-safety",
      "No two members apply different entries at one index (Raft §5.4.3).",
      ("R6", "state machine safety: no two nodes commit or apply different things at one index")),
    entry("R7", "commits never go back, and claim only what a quorum holds durably"),
    entry("R8", "a leader counts replicas only for entries of its own term"),
    entry("R9", "terms never go back in one life of a node"),
    entry("R10", "no node drops an entry that is committed"),
    entry("R11", "a follower commits no further than its leader has shown their logs to agree"),
    entry("S1", "what was durable and acknowledged is there after a crash"),
    entry("S2", "votes and acknowledgements leave only when what they promise is durable"),
    entry("S3", "a snapshot is the state at its index, and installing one loses nothing committed"),
    entry("S4", "a node whose writes have ended knows its log to be durable", kind: .liveness),
    entry("C1", "one change of members at a time, and quorums of consecutive ones intersect"),
    entry("C2", "nobody campaigns with a committed change of members that it has not applied"),
    entry("C3", "elections are won by a quorum of voters, learners and strangers aside"),
    entry("C4", "a member that is named as caught up, promoted or told to lead is caught up"),
    entry(
      "C5", "a leader counts on what others hold and told it, on no more, and goes on doing so"),
    entry("Q2", "no two nodes hold the lease at one instant"),
    entry("Q3", "no two questions of a node for a read's index are alike, across restarts"),
    entry("X1", "a request takes effect at most once"),
    entry("X2", "a request takes effect on all nodes or on none: sessions end by replicated time"),
    entry("X3", "a session stays while it is used"),
    entry(
      "P1", "a leader sends no more than its windows allow, and no snapshot to the silent",
      kind: .liveness),
    entry(
      "P2", "while all is calm, no snapshot goes to who has all that is in it", kind: .liveness),
    entry(
      "P3", "a leader goes on from where it knows a follower to be, with entries if it has them",
      kind: .liveness),
    entry("D1", "after each step a node knows what its protocol says, no more and no less"),
    entry("D2", "a node gives the answers that its protocol demands, once they are durable"),
    entry(
      "D3", "a node passes on what others lack or wait for, when it may, and nothing else",
      kind: .liveness),
    entry("L2", "clients of the healed core get answers", kind: .liveness),
    entry("L3", "the healed core has a leader within the deadline", kind: .liveness),
    entry("L4", "the healed core's logs and states become equal", kind: .liveness),
    entry("L5", "leaders of a healed core stay", kind: .liveness),
    entry("L6", "while all is calm, followers keep up with their leader", kind: .liveness),
    entry(
      "L7", "while all is calm, clients are answered within a few round trips", kind: .liveness),
    entry("L9", "a leader that hears from no quorum steps down", kind: .liveness),
    entry(
      "L10", "a request for a vote is answered for its term, and refused only for a reason",
      kind: .liveness),
    entry("L11", "who hears its leader does not help to depose it", kind: .liveness),
    entry("raft.core", "No member's core meets what etcd's would panic on.", by: .run),
    entry("raft.restart", "A member that restarts can go on from what its disk holds.", by: .run),
    entry("M1", "commands answer as the reference store does, revisions included", kind: .client),
    entry("M2", "all replicas of the store hold what the reference store holds", kind: .client),
    entry(
      "lease.never-early", "No lease expires before its time to live has passed.",
      ("L1", "keys go with their lease, once, and never before its time"), kind: .client),
    entry(
      "watch.ordered", "A watch tells revisions in ascending order.",
      ("W1", "a watcher sees revisions in order"), kind: .client),
    entry(
      "watch.unique", "A watch tells no change twice.", ("W2", "a watcher sees no event twice"),
      kind: .client),
    entry(
      "watch.atomic", "A watch tells all its changes of a revision together.",
      ("W3", "the events of one revision arrive together"), kind: .client),
    entry(
      "federation.isolation",
      "No cluster is sent an object that is not shared with it, nor its name.",
      ("F9", "a cluster is told nothing of what is not shared with it"), by: .both),
    entry(
      "federation.placed",
      "A hub orders copies only of clusters that `placement` and `share` allow.",
      ("F11", "copies and pods are ordered only of clusters that qualify"), by: .run),
    entry(
      "federation.fenced",
      "With `fenceAfter`, no cluster runs on what another has taken over from it.",
      ("F12", "what may run once does not run in two clusters"), by: .both),
    entry(
      "federation.ordered",
      "No copy of an object goes back to an older version, or comes back once deleted.",
      ("F2", "what was deleted does not come back"),
      ("F4", "no copy goes back to an older version"), by: .both),
    entry(
      "federation.converged",
      "Once writes and faults have ended, clusters come to show the same, in the time that "
        + "their strategy needs.",
      ("F1", "all clusters show the same once writes and faults have ended"), kind: .liveness,
      by: .both),
    entry(
      "federation.agreed",
      "Once all have heard of the same exports, they make the same import of them.",
      ("F16", "equal exports give equal imports, in whatever order they came"), by: .both),
    entry(
      "federation.kept", "A hub takes no object off a cluster before another is to have it.",
      ("F13", "nothing is taken off a cluster before another can have it"), by: .both),
    entry(
      "federation.copied", "Copies are written by the federation alone, but for `byHand`.",
      ("F10", "copies hold what the owner wrote and nothing else"), by: .both),
    entry(
      "federation.deleted", "With `foreground`, deletions end once all clusters are back.",
      ("F14", "a deletion ends, and not before the copies are gone"), by: .both),
    entry(
      "federation.withinRate",
      "No cluster calls another more often than `controllers.calls` allows.",
      ("F20", "nobody exceeds their rate limit over any span of time"), by: .both),
    entry(
      "federation.withdrawn",
      "With `withdraw`, lookups leave out the clusters that are gone, and no others.",
      ("F6", "clients are not sent for long to a cluster that is gone"),
      ("F7", "clients are sent to every cluster that serves, once faults have ended"), by: .both),
    entry(
      "federation.reflected",
      "A cluster's copies have all that its cursor says, after a crash too.",
      ("F21", "a mirror has all that its cursor says, after a crash too"),
      ("K3", "a controller has seen all that its caches claim to know"), by: .both),
    entry(
      "federation.admitted", "What a cluster can say of the age of its copies is never too little.",
      ("F8", "what a mirror says of its staleness is never too little"), by: .both),
    entry(
      "federation.spared", "A deletion takes no copy of another object, nor one that is to stay.",
      ("F15", "a deletion takes no more than what belongs to the object"), by: .both),
    entry(
      "federation.merged", "Updates merge to the same in any order, and however often.",
      ("F18", "versions merge to the same, in any order and however often"), by: .run),
    entry(
      "F3", "an acknowledged update lives on in the final version, or its writer hears of it",
      by: .counted),
    entry(
      "federation.reported",
      "The status of an object speaks of its newest version, and never of one to come.",
      ("K1", "a status speaks of the newest version, and never of one to come"), by: .both),
    entry(
      "federation.complete", "At rest, each object is in as many clusters as it should be.",
      ("K2", "each object has as many copies as it should, and no two in one place"), by: .both),
    entry(
      "federation.settled", "A hub writes nothing more once all is as it should be.",
      ("K4", "a controller comes to rest when all is as it should be"), by: .both),
    entry("K5", "a rollout changes no more clusters at a time than a wave has, and lets each soak"),
    entry("K6", "a hub gives up the members that are silent, and no others"),
    entry("K7", "no two calls of a cluster have the same number, across restarts"),
    entry("L8", "under light loss, changes reach their copies soon", kind: .liveness),
    entry(
      "network.accounted", "All that links between regions carry was sent for a known reason.",
      ("F19", "what is sent between regions for each reason adds up to what links carry"),
      by: .run),
    entry("F17", "every lookup of a name ends, loops included", by: .reading),
    entry(
      "watch.complete", "A watch leaves no change of its range out, not over reconnecting either.",
      ("W4", "a watcher misses no event"), kind: .client),
    entry(
      "watch.resumable", "A watch from a revision that is not compacted is not refused as such.",
      ("W5", "a watch resumes from any revision that is not compacted, and from no other"),
      kind: .client),
    entry(
      "watch.bookmark", "A progress notice comes after every change up to its revision.",
      ("W6", "a progress notice comes when all up to its revision was delivered"), kind: .client),
    entry(
      "watch.filtered", "A watch tells no change outside its range.",
      ("W7", "a watcher sees the keys and kinds of events it asked for, and no others"),
      kind: .client),
    entry(
      "watch.content", "An event brings what was written, and says whether the key is new.",
      ("watch.previous", "An event brings what the key held before, if it brings anything."),
      ("W8", "events carry the right previous value and creation"), kind: .client),
    entry(
      "watch.not-from-the-future", "A watch tells nothing that no member has applied.",
      ("W9", "no event or notice comes from a revision that does not exist yet"), kind: .client),
    entry(
      "client.session",
      "Clients with a session read nothing older than they have seen, unless they accept it.",
      ("F5", "clients with a session see nothing older than they have seen"), by: .run),
    entry(
      "client.linearizable-read",
      "A linearizable read in one cluster lacks no write acknowledged before it began.",
      ("Q1", "a read is served from a state as new as any commit known when it was called")),
  ].flatMap(\.self)
}
