/// A directive of interaction scripts that etcd-io/raft does not have.
///
/// All begin with `x-`, so that a script shows at a glance what only this runner understands. What
/// etcd's own directives do is the same with and without them. A malformed one ends the script with
/// its line; one that makes no sense at the moment prints why, as etcd's own do.
///
/// Three things exist only through extensions. A node that is down takes nothing in and does
/// nothing until it starts again. A link that is cut loses messages when they would be delivered.
/// And a Ready can be taken and finished by two directives, so that a crash between them loses a
/// write.
public struct ScriptExtension: Equatable, Sendable {
  /// The directive with its arguments; what may be left out is in brackets.
  public var usage: String
  /// The explanation of the directive, in one paragraph.
  public var help: String

  /// The first word of the usage.
  public var name: String { String(usage.prefix { $0 != " " }) }

  init(_ usage: String, _ help: String) { (self.usage, self.help) = (usage, help) }

  /// All of them, in the order in which a reader meets them.
  public static let all: [ScriptExtension] = [
    ScriptExtension(
      "x-add-nodes COUNT [KEY=VALUE ...]",
      "Like add-nodes, but without a bootstrap snapshot. voters=(1,2,3) and learners=(4) need no "
        + "index; they are not in the log, so members that join later get them only from a "
        + "snapshot. Accepts the keys of add-nodes, plus election-tick, heartbeat-tick, "
        + "max-size-per-msg, max-inflight-bytes, max-uncommitted-size and "
        + "disable-proposal-forwarding. log=(1,1,4) sets the terms of the stored entries; term, "
        + "vote and commit set the stored hard state. With snapshots=stored, slow followers get "
        + "the stored snapshot instead of the latest state. With conf-changes=held, configuration "
        + "changes wait for x-apply. With read-confirmation=context, reads are confirmed as in "
        + "etcd 3.5."
    ),
    ScriptExtension(
      "x-tick NODE [COUNT]",
      "Advances the node's clock by COUNT ticks (default: 1)."),
    ScriptExtension(
      "x-propose NODE DATA ... [size=BYTES]",
      "Makes one proposal with an entry for each DATA. With size, each entry counts as BYTES bytes."
    ),
    ScriptExtension(
      "x-propose-conf-change NODE [KEY=VALUE ...] [size=BYTES]",
      "Like propose-conf-change, but the entry counts as BYTES bytes."),
    ScriptExtension(
      "x-read NODE CONTEXT",
      "Starts a linearizable read. A later Ready shows its index and CONTEXT under ReadStates."),
    ScriptExtension(
      "x-report-snapshot NODE PEER ok|failed",
      "Reports to a leader whether its snapshot reached PEER."),
    ScriptExtension(
      "x-snapshot NODE [index=INDEX] [compact=INDEX]",
      "Stores a snapshot of the node's state machine at the applied index, or at the given index. "
        + "With compact, also discards the log up to that index."
    ),
    ScriptExtension(
      "x-merge-snapshot NODE [from=NODE] [nth=N] [index=INDEX]",
      "Replaces the contents of snapshots in flight to NODE with the sender's latest state, or its "
        + "state at INDEX, as the etcd server does before sending."
    ),
    ScriptExtension(
      "x-crash NODE ...",
      "Crashes the node, which loses its memory and any unfinished writes. Messages in flight are "
        + "kept, but those that arrive while the node is down are lost."
    ),
    ScriptExtension(
      "x-restart NODE ... [applied=INDEX] [KEY=VALUE ...]",
      "Restarts the node from its disk, crashing it first if it is up. The state machine keeps "
        + "what it had applied, or only up to INDEX; later entries are applied again. Accepts the "
        + "Raft option keys of x-add-nodes, such as prevote=true."
    ),
    ScriptExtension(
      "x-take-ready NODE",
      "The first half of process-ready: takes a Ready and starts its write. A leader's messages "
        + "are sent immediately."
    ),
    ScriptExtension(
      "x-store-ready NODE",
      "Makes the write of the pending Ready durable, without notifying the node."),
    ScriptExtension(
      "x-finish-ready NODE",
      "The second half of process-ready: completes the write, applies committed entries and sends "
        + "the remaining messages."
    ),
    ScriptExtension(
      "x-apply NODE [refused]",
      "With conf-changes=held, applies the next committed configuration change, or rejects it as "
        + "the etcd server can. Then applies entries up to the following change."
    ),
    ScriptExtension(
      "x-messages [NODE ...]",
      "Prints all messages in flight, or those to the given nodes."),
    ScriptExtension(
      "x-deliver NODE [from=NODE] [type=TYPE] [nth=N]",
      "Delivers all matching messages in flight to NODE, or only the Nth, which allows reordering. "
        + "from also accepts AppendThread and ApplyThread."
    ),
    ScriptExtension(
      "x-drop NODE [from=NODE] [type=TYPE] [nth=N]",
      "Drops messages, selected as for x-deliver."),
    ScriptExtension(
      "x-duplicate NODE [from=NODE] [type=TYPE] [nth=N]",
      "Queues duplicates of messages, selected as for x-deliver."),
    ScriptExtension(
      "x-partition NODE ...",
      "Cuts the links between these nodes and all others in both directions. Earlier cuts remain."),
    ScriptExtension(
      "x-cut from=NODE to=NODE",
      "Cuts one link in one direction."),
    ScriptExtension(
      "x-heal",
      "Restores all links."),
    ScriptExtension(
      "x-state [NODE ...]",
      "Prints the in-memory role, term, vote, leader, and commit, applied and last index."),
    ScriptExtension(
      "x-disk NODE",
      "Prints the stored hard state, first index and entries."),
    ScriptExtension(
      "x-machine [NODE ...]",
      "Prints the applied index and data of each state machine."),
  ]
}
