import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The limits on the copies that one mirror writes: rate limits, workers, a debounce, and the calls
/// to a hub that must come first.
struct CopyBudget: Sendable {
  /// The tokens that a copy takes from the importer's limit and from the link's.
  typealias Cost = (own: Int, link: Int)

  /// The copies that one transaction has admitted so far, and what is left for further ones.
  struct Batch {
    fileprivate(set) var count: Int = 0
    /// Whether the copies cost the same, so that `count` is final without a look at each.
    fileprivate(set) var isUniform: Bool = false
    fileprivate var tokens: Cost
    fileprivate var workers: Int
    fileprivate var endsAtClaim: Bool = false
  }

  private let costs: CopyCosts
  private let batchLimit: Int
  private let view: WatchView
  private var linkTokens: TokenBucket?
  /// The time of the token for which the next copy waits; the distant future if it does not.
  private var allowedAt: SimTime = .distantFuture
  /// The revision up to which the changes of each key have merged into a write. Never iterated.
  private var mergedUpTo: [KeyID: Revision] = [:]
  /// The arrival of the first and the latest waiting event, and the end of their debounce.
  private var waitingEvents: (first: SimTime, last: SimTime)?
  private var debouncedUntil: SimTime = .distantFuture
  /// The start of the next repair of all endpoints, and the end of the latest periodic pass.
  var nextRepair: SimTime?
  private(set) var periodicWorkEnd: SimTime = .zero
  /// Whether the agent must call the hub before it writes a new copy, and a changed one.
  var claimsNew: Bool = false
  var claimsChanged: Bool = false
  /// For each waiting copy that needs such a call, whether it has been answered. Never iterated.
  private var claims: [KeyID: Bool] = [:]
  /// The copies whose calls the agent has yet to queue.
  var newClaims: [KeyID] = []
  private var waitsForClaim: Bool = false
  /// The calls to the importer's own cluster that the agent has yet to count.
  var uncountedCalls: Int = 0
  /// The limit that has set the pace of the latest transaction, which took its last token.
  private(set) var exhaustedLimit: ProgressBlocker?

  init(_ settings: PeerWatchSettings, _ view: WatchView) {
    (costs, batchLimit, self.view) = (settings.costs, settings.batchLimit, view)
    linkTokens = costs.linkLimit.map { TokenBucket($0) }
  }

  var nextDeadline: SimTime { min(allowedAt, debouncedUntil) }

  /// The limit for which the next copy waits; nil if there is none.
  var blocker: ProgressBlocker? {
    if allowedAt < .distantFuture {
      return linkTokens?.nextToken == allowedAt ? .exportLimit : .writeLimit
    }
    if debouncedUntil < .distantFuture { return .debounce }
    return waitsForClaim ? .claims : nil
  }

  mutating func recordEvents(at now: SimTime) {
    if costs.debounce != nil { waitingEvents = (waitingEvents?.first ?? now, now) }
  }

  /// Forgets the waiting events, because they are written or discarded.
  mutating func forgetEvents() {
    (mergedUpTo, waitingEvents, debouncedUntil) = ([:], nil, .distantFuture)
  }

  // MARK: Transactions

  /// Returns an empty batch; nil if the next copies `areEvents` of a watch that are debounced.
  mutating func beginBatch(areEvents: Bool, _ context: inout AgentContext)
    -> Batch?
  {
    (allowedAt, debouncedUntil, waitsForClaim) = (.distantFuture, .distantFuture, false)
    chargeRepairs(context)
    let now = context.now
    if areEvents, let (first, last) = waitingEvents, let debounce = costs.debounce {
      let due = min(last + debounce.lowerBound, first + debounce.upperBound)
      if now < due {
        debouncedUntil = due
        return nil
      }
    }
    let left: Cost = (
      context.copyTokens?.available(at: now) ?? .max, linkTokens?.available(at: now) ?? .max
    )
    var batch = Batch(tokens: left, workers: costs.workers ?? .max)
    if claims.isEmpty, costs.workers == nil, left.link == .max,
      left.own == .max || costs == CopyCosts()
    {
      (batch.count, batch.isUniform) = (min(batchLimit, left.own), true)
    }
    return batch
  }

  /// Adds a copy to `batch`, and returns whether it fits. A free copy takes neither a worker nor a
  /// token, and the last of the others may borrow tokens.
  func admit(_ key: KeyID?, costing cost: Cost, to batch: inout Batch) -> Bool {
    precondition(!batch.isUniform && !batch.endsAtClaim, "the batch is closed")
    batch.endsAtClaim = !claims.isEmpty && key.flatMap { claims[$0] } == false
    guard !batch.endsAtClaim, batch.count < batchLimit else { return false }
    if cost != (0, 0) {
      let left = batch.tokens
      guard cost.own == 0 || left.own > 0, cost.link == 0 || left.link > 0, batch.workers > 0 else {
        return false
      }
      batch.workers -= 1
      batch.tokens = (left.own - cost.own, left.link - cost.link)
    }
    batch.count += 1
    return true
  }

  /// Returns the number of copies that the transaction may hold. If that is zero although the
  /// mirror `hasWork`, it records what the mirror waits for.
  mutating func close(_ batch: Batch, hasWork: Bool, _ context: AgentContext) -> Int {
    let now = context.now
    waitsForClaim = batch.endsAtClaim && batch.count == 0
    guard batch.count == 0, hasWork, !waitsForClaim else { return batch.count }
    let next = max(context.copyTokens?.nextToken ?? now, linkTokens?.nextToken ?? now)
    // Bookmarks and the fences of lists have no copies, and need no token.
    guard now < next else { return 1 }
    allowedAt = next
    return 0
  }

  /// Returns the cost of a copy from the watch event of `revision`, or else from a list.
  func cost(of copy: Mutation, at revision: Revision?, _ context: AgentContext) -> Cost {
    if let revision, let merged = mergedUpTo[copy.key], revision <= merged { return (0, 0) }
    if costs.skipsEndpoints, context.catalogue.object(copy.key)?.kind == .endpointSlice {
      return (0, 0)
    }
    // What a broker passes on has spent the limit of its exporter already.
    let isRelayed = view.scope.isRelay && context.catalogue.owner(of: copy.key) != view.source
    let link = isRelayed ? CopyCosts.LinkCalls(changed: 0) : costs.limitedLinkCalls
    if revision == nil, case .put(let key, let value) = copy,
      context.store.record(of: key)?.value == value
    {
      return (costs.unchanged, link.unchanged)
    }
    return (costs.changed, link.changed)
  }

  /// Takes the tokens for `copies`, which are those of a watch up to `revision` or else of a list.
  /// Returns the time that an API server adds. `received` is the revision of the newest event.
  mutating func charge(
    _ copies: [Mutation], at revision: Revision?, received: Revision, _ context: inout AgentContext
  ) -> SimDuration {
    precondition(copies.count <= batchLimit, "a transaction exceeds the batch limit")
    var total: Cost = (0, 0)
    for copy in copies {
      let cost = cost(of: copy, at: revision, context)
      if !claims.isEmpty { claims[copy.key] = nil }
      total = (total.own + cost.own, total.link + cost.link)
      // The system writes the newest version, so later changes that have arrived cost nothing.
      if costs.merges, revision != nil, cost != (0, 0) { mergedUpTo[copy.key] = received }
    }
    // A bucket that has overflowed since the last transaction has not set the pace.
    let isOwnInUse = context.copyTokens?.hasOverflowed(at: context.now) == false
    let isLinkInUse = linkTokens?.hasOverflowed(at: context.now) == false
    context.copyTokens?.take(total.own, at: context.now)
    uncountedCalls += total.own
    linkTokens?.take(total.link, at: context.now)
    exhaustedLimit = Self.limitWithoutTokens(
      own: isOwnInUse ? context.copyTokens : nil, link: isLinkInUse ? linkTokens : nil,
      at: context.now)
    return total == (0, 0) ? .zero : costs.timeOfChange
  }

  /// Returns the limit that would delay another copy the longest; nil if both have a token.
  private static func limitWithoutTokens(own: TokenBucket?, link: TokenBucket?, at now: SimTime)
    -> ProgressBlocker?
  {
    let (ownToken, linkToken) = (own?.nextToken ?? now, link?.nextToken ?? now)
    guard now < max(ownToken, linkToken) else { return nil }
    return linkToken >= ownToken ? .exportLimit : .writeLimit
  }

  // MARK: Claims

  mutating func forgetClaims() { (claims, newClaims, waitsForClaim) = ([:], [], false) }

  mutating func completeClaim(of key: KeyID) { claims[key]? = true }

  /// Holds back the copy of `key` if the agent must call the hub before it writes `value`.
  mutating func claimIfNeeded(_ key: KeyID, _ value: Value?, _ context: AgentContext) {
    guard claims[key] == nil, context.catalogue.owner(of: key) == view.source else { return }
    let change = CopyChange(from: context.store.record(of: key)?.value, to: value)
    guard change == .new || change == .changed && claimsChanged else { return }
    claims[key] = false
    newClaims.append(key)
  }

  // MARK: Periodic passes

  /// Takes the tokens of a pass over all copies, unless earlier calls are still waiting.
  mutating func chargeResync(_ context: inout AgentContext) {
    guard costs.merges, costs.unchanged > 0,
      context.copyTokens?.nextToken ?? .distantFuture <= context.now
    else { return }
    var calls = 0
    view.forEachCopy(context.catalogue) {
      if context.store.record(of: $0) != nil { calls += costs.unchanged }
    }
    context.copyTokens?.take(calls, at: context.now)
    periodicWorkEnd = context.copyTokens?.nextToken ?? .zero
  }

  /// Takes the tokens of the repairs that have begun by now. Each rewrites the endpoints of every
  /// service, and is skipped while earlier calls are still waiting.
  private mutating func chargeRepairs(_ context: AgentContext) {
    guard let interval = costs.repairEvery, var bucket = linkTokens else { return }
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
    (linkTokens, periodicWorkEnd) = (bucket, bucket.nextToken)
  }
}
