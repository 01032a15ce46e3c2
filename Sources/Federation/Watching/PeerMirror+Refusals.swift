import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

// What a mirror does while its cluster has a NOSPACE alarm.
extension PeerMirror {
  /// Ends a make-mirror whose copies have been refused. Other mirrors try again later.
  mutating func handleNoSpace(_ token: CommitToken, _ context: inout AgentContext) {
    guard let commit = pending, commit.token == token else { return }
    // A real mirror has no cursor, so a transaction with nothing else is no failure of it.
    let (hasCopies, hasEvents) = (commit.mutations.count > 1, inbox.waitingEvents.first != nil)
    if settings.habits.contains(.stopsWhenGone), hasCopies || hasEvents { return exit(&context) }
    guard let refusalBackoff else { return commitUnknown(token, context.now) }
    guard view.scope.hasWorks, listingReason == nil else {
      pending?.failures += 1
      pending?.retryAt = context.now + refusalBackoff.wait(afterFailures: commit.failures)
      return
    }
    // etcd applies the transaction that first exceeds the quota, although it answers NOSPACE.
    let stored = context.store.record(of: context.catalogue.cursorKey(of: origin))
    if let stored, stored.modRevision > cursorModRevision {
      return commitRejected(token, stored, &context)
    }
    guard hasCopies || hasEvents else { return commitUnknown(token, context.now) }
    pending = nil
    guard hasCopies else { return }
    if refused == nil { refused = RefusedCopies(refusalBackoff, commit, at: context.now) }
    refused?.endCommit(succeeded: false, at: context.now)
  }

  /// Moves the next changes into the queue of refused copies, and returns the transaction for those
  /// that are due.
  mutating func nextRetry(_ limit: Int, _ context: inout AgentContext) -> PendingCommit? {
    while let next = nextWatchCommit(limit, &context) {
      refused?.add(next.copies, upTo: next.cursor, at: context.now)
      if !next.copies.isEmpty { break }
    }
    return refused?.nextCommit(limit: limit, at: context.now)
  }

  /// The time at which a refused copy is due, unless the mirror waits for something else.
  var nextRetryTime: SimTime {
    guard let time = refused?.nextRetry, pending == nil, budget.blocker == nil else {
      return .distantFuture
    }
    return time
  }
}
