import FedsimHostileWorld
import FedsimRaftCore
import FedsimRaftText
import FedsimSimKernel

/// The record of what was handed out, and of the part that is under way.
struct ReadyBooks: Sendable {
  var term: Term
  var vote: MemberID
  var commit: LogIndex
  /// The last entry that was handed out for applying.
  var applying: LogIndex

  var toSelf: [Message] = []
  var write: Write?
  /// Of the entries to apply: the last one, and the payload of all.
  var committed: (last: LogIndex, payload: UInt64)?

  init(_ raft: PlainRaft) {
    (term, vote, commit, applying) = (raft.term, raft.vote, raft.commit, raft.applied)
  }
}

extension Conduct {
  /// The core hands out work: all that is due, and nothing else.
  mutating func take(_ ready: Ready) {
    books.applying = max(books.applying, due.applied)
    // These checks are mutating only because a debug build would otherwise copy the whole model.
    breach = flawInWrites(ready)
    if breach == nil { breach = flawInCommitted(ready) }
    if breach == nil { breach = flawInWords(ready) }
    (books.term, books.vote, books.commit) = (due.term, due.vote, due.commit)
    books.applying = ready.committedEntries.last?.index ?? books.applying
    due.isIncomingNew = false
    outbox.take(ready)
    if due.options.asyncStorageWrites { outbox.finish() }
    if due.said.contains(where: { $0.message.type == .timeoutNow }) { leases.endedIn = due.term }
    if !ready.readStates.isEmpty { readIndexes += ready.readStates.map(\.index) }
    due.unwritten = due.log.lastIndex + 1
    due.reads.answers.empty()
    due.said.empty()
    due.promised.empty()
    swap(&books.toSelf, &due.toSelf)
    due.toSelf.empty()
    books.write = Write(term: due.term, last: due.log.last, snapshot: ready.snapshot)
    books.committed = ready.committedEntries.last.map { last in
      (last.index, ready.committedEntries.reduce(0) { $0 + $1.payloadSize })
    }
  }

  /// All that the last Ready held is durable and applied.
  mutating func finishReady() {
    outbox.finish()
    for message in books.toSelf { due.step(message) }
    books.toSelf.empty()
    if let write = books.write { due.finishWriting(write) }
    books.write = nil
    if let (last, payload) = books.committed { due.finishApplying(last, payload: payload) }
    books.committed = nil
  }

  /// Raft figure 2: term, vote and log must be durable before anybody is answered.
  private mutating func flawInWrites(_ ready: Ready) -> Misconduct? {
    let isPromise = due.term != books.term || due.vote != books.vote
    let state = HardState(term: due.term, vote: due.vote, commit: due.commit)
    if ready.hardState != (isPromise || due.commit != books.commit ? state : nil) {
      let written = ready.hardState.map { "\($0)" } ?? "nothing"
      return Misconduct(
        .answer, site: "Ready/hard state",
        "the Ready has the hard state \(written); expected \(state)")
    }
    let last = due.log.last
    let count = (last.index + 1).distance(from: min(due.unwritten, last.index + 1))
    if ready.entries.count != count || count > 0 && ready.entries.last?.id != last {
      return Misconduct(
        .answer, site: "Ready/entries",
        "the Ready has \(ready.entries.count) entries to write; expected \(count), ending at index "
          + "\(last.index.rawValue)"
      )
    }
    if ready.mustSync != (isPromise || count > 0), !due.options.asyncStorageWrites {
      return Misconduct(
        .answer, site: "Ready/sync",
        ready.mustSync
          ? "the Ready requires a sync, although only the commit index changed"
          : "the Ready does not require a sync, although the term, vote or entries changed")
    }
    if (ready.snapshot != nil) != due.isIncomingNew {
      return Misconduct(
        .answer, site: "Ready/snapshot",
        ready.snapshot == nil
          ? "the Ready omits the snapshot that was received" : "the Ready repeats a snapshot"
      )
    }
    return nil
  }

  /// Returns a breach unless committed entries are handed out once, in order, without delay.
  private mutating func flawInCommitted(_ ready: Ready) -> Misconduct? {
    let (entries, before) = (ready.committedEntries, books.applying)
    let isLate = due.commit > before && due.incoming == 0 && !due.options.asyncStorageWrites
    let isRight =
      entries.last.map { last in
        last.index == before + UInt64(entries.count) && last.index <= due.commit
          && last.term == due.log.term(at: last.index)
      } ?? !isLate
    if isRight { return nil }
    return Misconduct(
      .answer, site: "Ready/committed",
      "the Ready has \(entries.count) entries to apply, ending at index "
        + "\(entries.last?.index.rawValue ?? 0); the previous batch ended at \(before.rawValue) "
        + "and the commit index is \(due.commit.rawValue)"
    )
  }

  private mutating func flawInWords(_ ready: Ready) -> Misconduct? {
    if ready.readStates != due.reads.answers {
      return Misconduct(
        .answer, site: "Ready/reads",
        "the Ready has the read indexes \(ready.readStates.map(\.index.rawValue)); expected "
          + "\(due.reads.answers.map(\.index.rawValue))"
      )
    }
    guard due.options.asyncStorageWrites else {
      if let flaw = Self.flaw(in: ready.messages, due.said) { return flaw }
      return Self.flaw(in: ready.messagesAfterPersist, due.promised)
    }
    let responses = ready.messages.first { $0.to == .appendThread }?.responses ?? []
    return flawInReceipt(responses.last, ready) ?? Self.flaw(
      in: ready.messages.filter { !$0.isForStorageThread }, due.said)
      ?? Self.flaw(in: responses.filter { $0.type != .storageAppendResponse }, due.promised)
  }

  /// Returns a breach unless the response of the append thread names the end of the log: the term
  /// alone does not tell an entry that was replaced and came back from the one that was written
  /// (etcd-io/raft PR 8).
  private func flawInReceipt(_ response: Message?, _ ready: Ready) -> Misconduct? {
    let (last, isDue) = (due.log.last, due.unstable <= due.log.lastIndex)
    let receipt = response.flatMap { $0.type == .storageAppendResponse ? Write($0) : nil }
    guard isDue || ready.snapshot != nil || receipt != nil, ready.writes else { return nil }
    if isDue || ready.snapshot != nil, let receipt, receipt.term == due.term,
      receipt.last == (isDue ? last : EntryID(term: 0, index: 0))
    {
      return nil
    }
    return Misconduct(
      .answer, site: "Ready/receipt",
      "the storage append response confirms \(receipt.map { "\($0.last)" } ?? "nothing"); expected "
        + "\(last)"
    )
  }

  private static func flaw(in said: [Message], _ due: [Due]) -> Misconduct? {
    var matched = 0
    while matched < said.count, matched < due.count, due[matched].isMet(by: said[matched]) {
      matched += 1
    }
    if matched == said.count, matched == due.count { return nil }
    let found = matched < said.count ? said[matched] : nil
    let wanted = matched < due.count ? due[matched] : nil
    let type = found?.type ?? wanted?.message.type ?? .hup
    let isFlow = type == .append || type == .snapshot || type == .heartbeat
    return Misconduct(
      isFlow ? .flow : .answer, site: "says \(type.text)",
      "it sent \(found?.text ?? "nothing"); expected \(wanted?.text ?? "nothing")")
  }
}

extension Ready {
  /// Whether it holds anything for the append thread.
  fileprivate var writes: Bool { messages.contains { $0.to == .appendThread } }
}
