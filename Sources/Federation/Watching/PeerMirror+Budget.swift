import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

// How many copies a mirror may write now, and what they cost.
extension PeerMirror {
  /// The tokens that a copy takes from the importer's limit and from the link's.
  private typealias Cost = (own: Int, link: Int)

  private var costs: CopyCosts { settings.costs }

  /// Returns the number of copies that the next transaction may hold. If that is zero although some
  /// are waiting, it sets the time at which to try again.
  mutating func budget(_ context: AgentContext) -> Int {
    (allowedAt, waitsForClaim) = (.distantFuture, false)
    chargeRepairs(context)
    let now = context.now
    if let (first, last) = waitingEvents, let debounce = costs.debounce, inbox.first != nil {
      let due = min(last + debounce.lowerBound, first + debounce.upperBound)
      if now < due, reflector.list.revision == nil {
        debouncedUntil = due
        return 0
      }
    }
    debouncedUntil = .distantFuture
    var left: Cost = (
      allowance?.available(at: now) ?? .max, linkAllowance?.available(at: now) ?? .max
    )
    var (count, workers) = (0, costs.workers ?? .max)
    if claims.isEmpty, workers == .max, left.link == .max, costs == CopyCosts() || left.own == .max
    {
      count = min(settings.batchLimit, left.own)
    } else {
      // Free copies take neither a worker nor a token. The last of the others may borrow tokens.
      var isUnclaimed = false
      forEachWaitingCost(context) { key, cost in
        isUnclaimed = !claims.isEmpty && key.flatMap { claims[$0] } == false
        if isUnclaimed { return false }
        let isAllowed = (cost.own == 0 || left.own > 0) && (cost.link == 0 || left.link > 0)
        guard count < settings.batchLimit, cost == (0, 0) || isAllowed && workers > 0 else {
          return false
        }
        if cost != (0, 0) { workers -= 1 }
        (left, count) = ((left.own - cost.own, left.link - cost.link), count + 1)
        return true
      }
      waitsForClaim = isUnclaimed && count == 0
    }
    guard count == 0, hasWork, !waitsForClaim else { return count }
    allowedAt = max(now, allowance?.nextToken ?? now, linkAllowance?.nextToken ?? now)
    // Bookmarks and the fences of lists have no copies, and need no token.
    if allowedAt == now { (allowedAt, count) = (.distantFuture, 1) }
    return count
  }

  /// Calls `visit` with the key and the cost of each waiting copy in order, until it returns false.
  private func forEachWaitingCost(_ context: AgentContext, _ visit: (KeyID?, Cost) -> Bool) {
    if reflector.list.hasPuts {
      for entry in reflector.list.remainingPuts
      where !visit(entry.key, cost(of: .put(entry.key, entry.value), at: nil, context)) { return }
    } else if reflector.list.revision == nil, missing.isEmpty {
      let events = inbox.waitingEvents
      let revision = costs.isByRevision ? events.first?.revision : nil
      for (index, event) in events.enumerated() {
        let copy: Mutation = event.value.map { .put(event.key, $0) } ?? .delete(event.key)
        // The other changes of a revision go into the transaction of its first.
        let isFree = event.revision == revision && index > 0
        guard revision ?? event.revision == event.revision,
          visit(event.key, isFree ? (0, 0) : cost(of: copy, at: event.revision, context))
        else { return }
      }
    } else {
      while visit(nil, (max(1, costs.changed), costs.limitedLinkCalls.changed)) {}
    }
  }

  /// Returns the cost of a copy from the watch event of `revision`, or else from a list.
  private func cost(of copy: Mutation, at revision: Revision?, _ context: AgentContext) -> Cost {
    if let revision, let merged = mergedUpTo[copy.key], revision <= merged { return (0, 0) }
    if costs.skipsEndpoints, context.catalogue.object(copy.key)?.kind == .endpointSlice {
      return (0, 0)
    }
    // What a broker passes on has spent the limit of its exporter already.
    let isRelayed = view.scope.isRelay && context.catalogue.owner(of: copy.key) != origin
    let link = isRelayed ? CopyCosts.LinkCalls(changed: 0) : costs.limitedLinkCalls
    if revision == nil, case .put(let key, let value) = copy,
      context.store.record(of: key)?.value == value
    {
      return (costs.unchanged, link.unchanged)
    }
    return (costs.changed, link.changed)
  }

  /// Takes the tokens for the copies of `commit`, and returns the time that an API server adds.
  mutating func charge(_ commit: PendingCommit, _ context: AgentContext) -> SimDuration {
    let revision = reflector.list.revision == nil && missing.isEmpty ? commit.cursor.floor : nil
    var total: Cost = (0, 0)
    for copy in commit.copies {
      let cost = cost(of: copy, at: revision, context)
      if !claims.isEmpty { claims[copy.key] = nil }
      total = (total.own + cost.own, total.link + cost.link)
      // The system writes the newest version, so later changes that have arrived cost nothing.
      if costs.merges, revision != nil, cost != (0, 0) { mergedUpTo[copy.key] = inbox.received }
    }
    if inbox.first == nil { (mergedUpTo, waitingEvents) = ([:], nil) }
    allowance?.take(total.own, at: context.now)
    uncountedCalls += total.own
    linkAllowance?.take(total.link, at: context.now)
    return total == (0, 0) ? .zero : costs.timeOfChange
  }

  /// Holds back the copy of `key` if the agent must call the hub before it writes `value`.
  mutating func claimIfNeeded(_ key: KeyID, _ value: Value?, _ context: AgentContext) {
    guard claims[key] == nil, context.catalogue.owner(of: key) == origin else { return }
    let change = CopyChange(from: context.store.record(of: key)?.value, to: value)
    guard change == .new || change == .changed && claimsChanged else { return }
    claims[key] = false
    newClaims.append(key)
  }

  /// Takes the tokens of a pass over all copies, unless earlier calls are still waiting.
  mutating func chargeResync(_ context: AgentContext) {
    guard costs.merges, costs.unchanged > 0, allowance?.nextToken ?? .distantFuture <= context.now
    else { return }
    var calls = 0
    view.forEachCopy(context.catalogue) {
      if context.store.record(of: $0) != nil { calls += costs.unchanged }
    }
    allowance?.take(calls, at: context.now)
    periodicWorkEnd = allowance?.nextToken ?? .zero
  }

  /// Takes the tokens of the repairs that have begun by now. Each rewrites the endpoints of every
  /// service, and is skipped while earlier calls are still waiting.
  private mutating func chargeRepairs(_ context: AgentContext) {
    guard let interval = costs.repairEvery, var bucket = linkAllowance else { return }
    var start = nextRepair ?? context.now + interval
    defer { nextRepair = start }
    guard start <= context.now else { return }
    var calls = 0
    view.forEachCopy(context.catalogue) { key in
      let kind = context.catalogue.object(key)?.kind
      if kind == .service || kind == .serviceExport, context.store.record(of: key) != nil {
        calls += 1
      }
    }
    while start <= context.now {
      if bucket.nextToken <= start { bucket.take(calls, at: start) }
      start = start + interval
    }
    (linkAllowance, periodicWorkEnd) = (bucket, bucket.nextToken)
  }
}
