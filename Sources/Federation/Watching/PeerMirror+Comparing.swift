import Controllers
import KeyValue
import SimKernel

// Anti-entropy: copies may have been changed by others, or by a mistake.
extension PeerMirror {
  /// Once the copies have come as far as the source was when it last said what they must come to,
  /// they are held against that, and listed anew if they are something else.
  mutating func compareCopies(
    _ local: Store, _ catalogue: ObjectCatalogue, _ now: SimTime,
    _ effects: inout [AgentEffect]
  ) {
    guard let frame = comparison, reflector.phase == .watching, pending == nil,
      let reached = cursor.reflected, reached >= frame.through
    else { return }
    comparison = nil
    // The source knows nothing of orphans.
    guard !settings.keepsOrphans, cursor.floor == frame.through,
      local.revision >= cursorModRevision,
      view.digest(of: local, catalogue, isImporters: true) != frame.digest
    else { return }
    listAgain(now, &effects)
  }

  mutating func listAgain(_ now: SimTime, _ effects: inout [AgentEffect]) {
    reflector.relistReason = .differed
    if reflector.phase == .watching || reflector.phase == .opening { connect(now, &effects) }
  }

  /// The transaction that brings back the `missing` copies. It is the mirror's, behind the fence of
  /// its cursor, as a key that is absent cannot be compared with what it was.
  mutating func nextRestoration(
    _ room: Int, _ local: Store, _ now: SimTime, _ effects: inout [AgentEffect]
  ) -> PendingCommit? {
    guard !missing.isEmpty, reflector.relistReason == nil, let reached = cursor.reflected,
      local.revision >= cursorModRevision
    else { return nil }
    guard let withdrawn else {
      listAgain(now, &effects)
      return nil
    }
    let copies = missing.filter { !withdrawn.contains($0.key) }.prefix(room)
    let same = cursor.isExact ? .watching(reached) : cursor
    return copies.isEmpty ? nil : PendingCommit(copies: Array(copies), cursor: same)
  }

  /// Notes which orders a transaction ends, and which it gives.
  mutating func noteOrders(_ copies: [Mutation]) {
    guard withdrawn != nil else { return }
    for copy in copies {
      if case .delete(let key) = copy {
        withdrawn?.insert(key)
      } else {
        withdrawn?.remove(copy.key)
      }
    }
  }
}
