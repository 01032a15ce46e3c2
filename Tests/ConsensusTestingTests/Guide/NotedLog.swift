import ConsensusTesting

/// A Raft log that reports each change to the invariant checks.
struct NotedLog {
  private var terms: [UInt64] = [0]
  private var syncs: [(ticket: DiskTicket, last: Int)] = []

  var last: Int { terms.count - 1 }

  mutating func append<Payload>(term: UInt64, value: Int64, _ io: inout NodeIO<Payload>) {
    terms.append(term)
    // Use the same digest for an entry on every node, and again when it is applied.
    io.note(.appended(index: UInt64(last), term: term, digest: UInt64(bitPattern: value)))
    io.append(RecordLog.record([UInt64(last), term, UInt64(bitPattern: value)]), to: "log")
    syncs.append((io.sync("log"), last))
  }

  mutating func cut<Payload>(from index: Int, _ io: inout NodeIO<Payload>) {
    terms.removeSubrange(index...)
    for i in syncs.indices { syncs[i].last = min(syncs[i].last, last) }
    io.note(.truncated(from: UInt64(index)))
  }

  /// Handles a completed sync. The entries that it covers may now be acknowledged.
  mutating func synced<Payload>(_ ticket: DiskTicket, _ io: inout NodeIO<Payload>) {
    guard let sync = syncs.last(where: { $0.ticket.number <= ticket.number }) else { return }
    io.note(.durable(index: UInt64(sync.last), term: terms[sync.last]))
    syncs.removeAll { $0.ticket.number <= ticket.number }
  }
}
