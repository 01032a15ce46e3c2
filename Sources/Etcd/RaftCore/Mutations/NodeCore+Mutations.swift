// The entry points for stepping a node with mutations. The rest of the core never checks for them.

extension NodeCore {
  /// Whether any mutation is enabled for this node.
  @inline(__always)
  var hasMutations: Bool { mutating get { raft.options.mutations.rawValue != 0 } }

  mutating func stepWithMutations(_ message: Message) throws(StepError) {
    let mutator = RaftMutator(raft)
    var message = message
    mutator.mutateBeforeStep(&raft)
    guard mutator.mutate(&message, &raft) else { return mutator.mutateAfterStep(&raft) }
    defer {
      mutator.mutateOutcome(message, &raft)
      mutator.mutateAfterStep(&raft, after: message.from)
    }
    try raft.step(message)
  }

  mutating func tickWithMutations() {
    let mutator = RaftMutator(raft)
    mutator.hideUnappliedConfChanges(&raft)
    mutator.fakeQuorumActivity(&raft)
    raft.tick()
    raft.log.applied = mutator.before.log.applied
    mutator.mutateAfterStep(&raft)
  }

  mutating func advanceWithMutations() {
    let mutator = RaftMutator(raft)
    mutator.mutateBeforeStep(&raft)
    if mutator.has(.storageAckWithoutTerm) { pending.stored?.term = raft.term }
    stepPending()
    mutator.mutateAfterStep(&raft)
  }
}
