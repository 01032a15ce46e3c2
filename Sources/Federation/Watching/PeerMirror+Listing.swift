import KeyValue
import SimKernel

/// A list on its way from the origin's pages into the importer's store.
struct PagedList: Sendable {
  /// The revision all pages are of; nil before the first.
  var revision: Revision?
  var asOf = SimTime.zero
  var nextPage = 0
  /// Every key of the list, ascending.
  var keys: ContiguousArray<KeyID> = []
  /// Entries received, the first `taken` of them proposed.
  var entries: ContiguousArray<ListPage.Entry> = []
  var taken = 0
  /// Revision of the importer's store at which this listing's first transaction was applied. From
  /// then on nobody else can write copies of the origin.
  var fence: Revision?
  /// Copies to sweep, once known, the first `swept` of them proposed.
  var sweep: ContiguousArray<KeyID>?
  var swept = 0
}

extension PeerMirror {
  mutating func receivePage(
    _ page: ListPage, _ now: SimTime, _ effects: inout [AgentEffect]
  ) {
    guard phase == .fetching, page.index == listing.nextPage else { return }
    if listing.revision == nil {
      // A member that lags behind what our copies show would take them back in time.
      guard page.revision >= floor else {
        effects.append(
          .observe(.oldListRefused(revision: page.revision, floor: floor), of: origin))
        endStream()
        return backOff(now, &effects)
      }
      (listing.revision, listing.asOf) = (page.revision, page.asOf)
    }
    // A server that started again has answered a repeated request with another list.
    guard page.revision == listing.revision else { return connect(now, &effects) }
    listing.nextPage += 1
    listing.entries.append(contentsOf: page.entries)
    listing.keys.append(contentsOf: page.entries.lazy.map(\.key))
    if page.isLast {
      phase = .settling
      resendAt = .distantFuture
    } else {
      requestNextPage(now, &effects)
    }
  }

  /// The next transaction of a listing, if one can be made: first the listed objects, then the
  /// sweep, and the cursor reaches the list's revision with the very last.
  mutating func nextListingCommit(
    _ room: Int, _ local: Store, _ catalogue: ObjectCatalogue, _ now: SimTime
  ) -> PendingCommit? {
    guard let revision = listing.revision else { return nil }
    let waiting = listing.entries.count - listing.taken
    if waiting > 0 || (listing.fence == nil && phase == .settling) {
      let count = min(waiting, room)
      let chunk = listing.entries[listing.taken..<listing.taken + count]
      listing.taken += count
      return PendingCommit(
        copies: chunk.map { .put($0.key, $0.value) }, cursor: .listing(revision), asOf: nil)
    }
    guard phase == .settling, let fence = listing.fence else { return nil }
    if listing.sweep == nil {
      guard local.revision >= fence else {
        sweepAt = now + Self.sweepPoll
        return nil
      }
      listing.sweep = unlisted(in: local, catalogue)
      if view.scope.hasWorks {
        withdrawn = Set(catalogue.keys(ownedBy: origin)).subtracting(listing.keys)
      }
    }
    let all = listing.sweep ?? []
    let end = min(listing.swept + room, all.count)
    let chunk = all[listing.swept..<end]
    listing.swept = end
    let isLast = end == all.count
    return PendingCommit(
      copies: chunk.map { .delete($0) },
      cursor: isLast ? .listed(revision) : .listing(revision),
      asOf: isLast ? listing.asOf : nil)
  }

  /// The time between two checks whether a lagging local member knows the listing's first
  /// transaction.
  static let sweepPoll = SimDuration.milliseconds(100)

  /// Copies that came by this watch, and no other, that the list does not have. O(objects that it
  /// may show).
  private func unlisted(
    in local: Store, _ catalogue: ObjectCatalogue
  ) -> ContiguousArray<KeyID> {
    if settings.habits.contains(.keepsUnlisted) { return [] }
    var result: ContiguousArray<KeyID> = []
    var place = 0
    view.forEachCopy(catalogue) { key in
      while place < listing.keys.count, listing.keys[place] < key { place += 1 }
      let isListed = place < listing.keys.count && listing.keys[place] == key
      if !isListed, local.record(of: key) != nil, !isOrphan(key, local) { result.append(key) }
    }
    return result
  }

  /// The last transaction of the listing was applied: watch from there.
  mutating func finishListing(
    at revision: Revision, _ now: SimTime, _ effects: inout [AgentEffect]
  ) {
    effects.append(
      .observe(
        .listed(objects: listing.keys.count, swept: listing.swept, revision: revision), of: origin))
    mustList = nil
    listing = PagedList()
    inbox = FrameInbox(after: revision, limit: settings.windowFrames)
    if settings.fetchesLists {
      phase = .backingOff(until: now + settings.listEvery)
    } else {
      connect(now, &effects)
    }
  }
}
