import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

// The waiting copies of a mirror, as its `CopyBudget` needs to see them.
extension PeerMirror {
  /// Returns the number of copies that the next transaction may hold.
  mutating func capacity(_ context: inout AgentContext) -> Int {
    let areEvents = inbox.first != nil && reflector.list.revision == nil
    guard var batch = budget.beginBatch(areEvents: areEvents, &context) else { return 0 }
    if !batch.isUniform {
      forEachWaitingCost(context) { budget.admit($0, costing: $1, to: &batch) }
    }
    return budget.close(batch, hasWork: hasWork, context)
  }

  /// Calls `visit` with the key and the cost of each waiting copy in order, until it returns false.
  private func forEachWaitingCost(
    _ context: AgentContext, _ visit: (KeyID?, CopyBudget.Cost) -> Bool
  ) {
    let costs = settings.costs
    if reflector.list.hasPuts {
      for entry in reflector.list.remainingPuts
      where !visit(entry.key, budget.cost(of: .put(entry.key, entry.value), at: nil, context)) {
        return
      }
    } else if reflector.list.revision == nil, missing.isEmpty {
      let events = inbox.waitingEvents
      let revision = costs.isByRevision ? events.first?.revision : nil
      for (index, event) in events.enumerated() {
        let copy: Mutation = event.value.map { .put(event.key, $0) } ?? .delete(event.key)
        // The other changes of a revision go into the transaction of its first.
        let isFree = event.revision == revision && index > 0
        guard revision ?? event.revision == event.revision,
          visit(event.key, isFree ? (0, 0) : budget.cost(of: copy, at: event.revision, context))
        else { return }
      }
    } else {
      while visit(nil, (max(1, costs.changed), costs.limitedLinkCalls.changed)) {}
    }
  }

  /// Takes the tokens for the copies of `commit`, and returns the time that an API server adds.
  mutating func charge(_ commit: PendingCommit, _ context: inout AgentContext) -> SimDuration {
    let revision = reflector.list.revision == nil && missing.isEmpty ? commit.cursor.floor : nil
    let time = budget.charge(commit.copies, at: revision, received: inbox.received, &context)
    if inbox.first == nil { budget.forgetEvents() }
    return time
  }
}
