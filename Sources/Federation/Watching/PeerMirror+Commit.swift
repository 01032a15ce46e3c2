import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The one local transaction of a mirror whose outcome is awaited.
struct PendingCommit: Sendable {
  /// Nil until it is proposed; each try has its own.
  var token: CommitToken?
  var copies: [Mutation]
  /// The cursor once the transaction is applied.
  var cursor: MirrorCursor
  /// The instant at which the origin read its store, if the transaction brings the copies up to
  /// that.
  var asOf: SimTime?
  /// All of it, for another try.
  var mutations: [Mutation] = []
  /// The instant of the next try; nil while an answer is expected.
  var retryAt: SimTime?
  /// Tries whose outcome is unknown.
  var failures: UInt32 = 0
}

extension PeerMirror {
  /// Proposes what is ready, if nothing is under way.
  mutating func proposeNext(_ context: inout AgentContext) {
    guard pending == nil, reflector.phase != .stopped else { return }
    let room = capacity(&context)
    if room == 0, hasWork { return }
    let next =
      if let revision = reflector.list.revision {
        nextListingCommit(at: revision, room, context.store, context.catalogue, context.now)
      } else if refused != nil {
        nextRetry(room, &context)
      } else {
        nextRestoration(room, &context) ?? nextWatchCommit(room, &context)
      }
    if let next { submit(next, &context) }
  }

  /// Proposes the copies of `commit` and its cursor in one transaction.
  mutating func submit(_ commit: PendingCommit, _ context: inout AgentContext) {
    var commit = commit
    noteOrders(commit.copies)
    let time = charge(commit, &context)
    // A poll writes only the differences. The store can show those once it has the last cursor.
    if settings.fetchesLists, context.store.revision >= cursorModRevision {
      commit.copies.removeAll { copy in
        guard case .put(let key, let value) = copy else { return false }
        return context.store.record(of: key)?.value == value
      }
    }
    let key = context.catalogue.cursorKey(of: origin)
    // The comparison fences: whoever read an older cursor changes nothing.
    commit.mutations =
      commit.copies + [
        .compareAndSwap(key, expected: cursorModRevision, commit.cursor.value)
      ]
    commit.copies = []
    propose(commit, after: time, &context)
  }

  /// Whether it has copies to write.
  var hasWork: Bool {
    reflector.list.revision != nil || inbox.first != nil || !missing.isEmpty || refused != nil
  }

  private mutating func propose(
    _ commit: PendingCommit, after time: SimDuration = .zero, _ context: inout AgentContext
  ) {
    nextToken += 1
    let token = CommitToken(part: .mirror(origin), number: UInt64(epoch) << 32 | nextToken)
    context.effects.append(.commit(token, commit.mutations, after: time))
    pending = commit
    pending?.token = token
  }

  /// Whole frames up to `room` copies, or part of a larger one.
  mutating func nextWatchCommit(_ room: Int, _ context: inout AgentContext)
    -> PendingCommit?
  {
    guard let first = inbox.first else { return nil }
    if inbox.takenOfFirst > 0 || first.events.count > room {
      return nextPart(of: first, room, &context)
    }
    var events: [WatchEvent] = []
    var through = first.through
    var seen: SimTime?
    while let frame = inbox.first,
      events.count + frame.events.count <= room
    {
      events.append(contentsOf: frame.events)
      through = frame.through
      seen = frame.asOf ?? seen
      inbox.removeFirst()
      // Where the copies are to be compared, they stop for it.
      if through == comparison?.through { break }
    }
    // The cursor never moves backward.
    return PendingCommit(
      copies: copies(of: events, context), cursor: .watching(max(through, cursor.floor)),
      asOf: seen)
  }

  private mutating func nextPart(of frame: EventFrame, _ room: Int, _ context: inout AgentContext)
    -> PendingCommit
  {
    let start = inbox.takenOfFirst
    if start == 0, frame.events.count > settings.batchLimit {
      context.effects.append(
        .observe(.torn(revision: frame.through, operations: frame.events.count), of: origin))
    }
    let end = min(start + room, frame.events.count)
    let copies = copies(of: frame.events[start..<end], context)
    let isLast = end == frame.events.count
    inbox.takenOfFirst = end
    tornUntil = frame.through
    if isLast {
      inbox.removeFirst()
      return PendingCommit(copies: copies, cursor: .watching(frame.through), asOf: frame.asOf)
    }
    let last = frame.events[end - 1].revision
    let reached: MirrorCursor = last < frame.events[end].revision ? .watching(last) : .torn(last)
    return PendingCommit(copies: copies, cursor: last < cursor.floor ? cursor : reached)
  }

  /// The last change of each key, in the order of these; etcd refuses a key twice in one
  /// transaction.
  private func copies(
    of events: some BidirectionalCollection<WatchEvent>, _ context: AgentContext
  ) -> [Mutation] {
    var seen: Set<KeyID> = []
    var result: [Mutation] = []
    for event in events.reversed() where seen.insert(event.key).inserted {
      if event.value == nil, isOrphan(event.key, context.store, context.catalogue) { continue }
      result.append(event.value.map { .put(event.key, $0) } ?? .delete(event.key))
    }
    result.reverse()
    return result
  }

  /// Returns whether a copy stays although its Work is gone. A relayed export never does.
  func isOrphan(_ key: KeyID, _ local: Store, _ catalogue: ObjectCatalogue) -> Bool {
    settings.keepsOrphans && catalogue.owner(of: key) == origin
      && local.record(of: key)?.value.isRemoval == false
  }

  mutating func commitSucceeded(
    _ token: CommitToken, _ revision: Revision, _ context: inout AgentContext
  ) {
    guard let commit = pending, commit.token == token else { return }
    pending = nil
    cursorModRevision = revision
    finish(commit, at: revision, &context)
  }

  private mutating func finish(
    _ commit: PendingCommit, at revision: Revision, _ context: inout AgentContext
  ) {
    cursor = commit.cursor
    refused?.endCommit(succeeded: true, at: context.now)
    if refused?.isEmpty == true { refused = nil }
    if let seen = commit.asOf { asOf = max(seen, asOf ?? seen) }
    meetBookmark()
    switch commit.cursor {
    case .none, .watching, .torn: break
    case .listing: listFence = listFence ?? revision
    case .listed(let through): finishListing(at: through, &context)
    }
  }

  /// Believes the last bookmark if the copies have come to its end.
  mutating func meetBookmark() {
    guard let seen = bookmark?.asOf, let end = bookmark?.through,
      let reflected = cursor.reflected, reflected >= end
    else { return }
    asOf = max(seen, asOf ?? seen)
    bookmark = nil
  }

  /// Either an earlier try of this very transaction was applied after all, or someone else wrote.
  mutating func commitRejected(
    _ token: CommitToken, _ record: Store.KeyRecord?, _ context: inout AgentContext
  ) {
    guard let commit = pending, commit.token == token else { return }
    pending = nil
    let present = MirrorCursor(record)
    if let record, present == commit.cursor, present.isExact, present.reflected != cursor.reflected
    {
      cursorModRevision = record.modRevision
      return finish(commit, at: record.modRevision, &context)
    }
    context.effects.append(.observe(.commitRejected, of: origin))
    adopt(record)
    endStream(&context)
    connect(&context)
  }

  mutating func commitUnknown(_ token: CommitToken, _ now: SimTime) {
    guard let commit = pending, commit.token == token else { return }
    guard let rule = settings.copyRetry, reflector.list.revision == nil else {
      pending?.retryAt = now + settings.commitRetryAfter
      return
    }
    if let most = rule.giveUpAfter, commit.failures >= most {
      // Nobody knows that these changes are missing.
      cursor = commit.cursor
      pending = nil
      return
    }
    pending?.failures += 1
    pending?.retryAt = now + rule.wait(afterFailures: commit.failures)
  }

  mutating func retryCommit(_ context: inout AgentContext) {
    guard var commit = pending else { return }
    commit.retryAt = nil
    propose(commit, &context)
  }
}
