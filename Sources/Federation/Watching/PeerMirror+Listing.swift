import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

// How a list of the origin's objects replaces the copies in the importer's store.
extension PeerMirror {
  /// The interval at which a mirror checks whether a lagging local member has reached `listFence`.
  static let sweepPoll = SimDuration.milliseconds(100)

  /// Adds `page` to the list in progress, and requests the next page if there is one.
  mutating func receivePage(_ page: ListPage, _ context: inout AgentContext) {
    guard reflector.phase == .fetching, page.index == reflector.list.nextPage else { return }
    // A list from a member that lags behind the copies would revert them.
    guard reflector.list.revision != nil || page.revision >= floor else {
      context.effects.append(
        .observe(.oldListRefused(revision: page.revision, floor: floor), of: origin))
      endStream(&context)
      return backOff(&context)
    }
    guard reflector.accept(page) else { return connect(&context) }
    for entry in page.entries where budget.claimsNew {
      budget.claimIfNeeded(entry.key, entry.value, context)
    }
    if !page.isLast { sendRequest(&context) }
  }

  /// Returns the next transaction of the list at `revision`, with at most `limit` copies; nil if it
  /// must wait. The cursor reaches that revision only with the last transaction.
  mutating func nextListingCommit(
    at revision: Revision, _ limit: Int, _ local: Store, _ catalogue: ObjectCatalogue,
    _ now: SimTime
  ) -> PendingCommit? {
    if reflector.list.hasPuts || listFence == nil && reflector.phase == .settling {
      return PendingCommit(
        copies: reflector.list.takePuts(limit: limit), cursor: .listing(revision))
    }
    guard reflector.phase == .settling, let listFence else { return nil }
    if reflector.list.unlisted == nil {
      guard local.revision >= listFence else {
        sweepAt = now + Self.sweepPoll
        return nil
      }
      reflector.list.planDeletions(from: deletableCopies(in: local, catalogue))
      if view.scope.hasWorks {
        let listed = reflector.list.entries.lazy.map(\.key)
        withdrawn = Set(catalogue.keys(ownedBy: origin)).subtracting(listed)
      }
    }
    let deletions = reflector.list.takeDeletions(limit: limit)
    return reflector.list.hasDeletions
      ? PendingCommit(copies: deletions, cursor: .listing(revision))
      : PendingCommit(copies: deletions, cursor: .listed(revision), asOf: reflector.list.asOf)
  }

  /// Returns the stored copies that this mirror deletes if a list omits them, in ascending order.
  private func deletableCopies(in local: Store, _ catalogue: ObjectCatalogue) -> [KeyID] {
    if settings.habits.contains(.keepsUnlisted) { return [] }
    var copies: [KeyID] = []
    view.forEachCopy(catalogue) { key in
      if local.record(of: key) != nil, !isOrphan(key, local, catalogue) { copies.append(key) }
    }
    return copies
  }

  /// Ends a list whose last transaction has committed, and watches or polls from its `revision`.
  mutating func finishListing(at revision: Revision, _ context: inout AgentContext) {
    let (objects, swept) = (reflector.list.entries.count, reflector.list.deletionsTaken)
    context.effects.append(
      .observe(.listed(objects: objects, swept: swept, revision: revision), of: origin))
    reflector.finishList(pollAt: settings.fetchesLists ? context.now + settings.listEvery : nil)
    resetInbox(after: revision)
    if !settings.fetchesLists { connect(&context) }
  }
}
