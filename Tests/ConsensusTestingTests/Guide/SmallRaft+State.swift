import ConsensusTesting

extension SmallRaft {
  struct Entry: Sendable {
    var term: UInt64
    /// Nil for the entry with which a leader begins its term.
    var request: ClientRequest?
    /// The new voters, if the entry changes the membership.
    var voters: NodeSet?

    var words: [UInt64] { [term, voters?.bits ?? 0] + (request?.words ?? []) }
    var digest: UInt64 { SmallRaft.digest(of: words) }
  }

  /// The state machine after the entry at `index`. A snapshot is a copy of it.
  struct State: Sendable {
    var index: UInt64 = 0
    var term: UInt64 = 0
    var configuration: (index: UInt64, voters: NodeSet)
    var values: [Int: Int64] = [:]

    var words: [UInt64] {
      [index, term, configuration.index, configuration.voters.bits]
        + values.sorted(by: <).flatMap { [UInt64($0.key), UInt64(bitPattern: $0.value)] }
    }
    var digest: UInt64 { SmallRaft.digest(of: words) }

    mutating func apply(_ entry: Entry) -> ClientReply {
      (index, term) = (index + 1, entry.term)
      if let voters = entry.voters { configuration = (index, voters) }
      switch entry.request?.command {
      case .get(let key): return .value(values[key])
      case .put(let key, let value): values[key] = value
      case .compareAndSwap(let key, let expected, let value):
        guard values[key] == expected else { return .swapped(false) }
        values[key] = value
        return .swapped(true)
      default: break
      }
      return .done
    }
  }

  /// Everything that survives a crash. `log` holds the entries after the snapshot.
  struct Durable {
    var term: UInt64 = 0
    var vote: NodeID?
    var snapshot: State
    var log: [Entry] = []

    var lastIndex: UInt64 { snapshot.index + UInt64(log.count) }
    var lastTerm: UInt64 { log.last?.term ?? snapshot.term }

    /// The latest configuration, which takes effect as soon as it is in the log.
    var configuration: (index: UInt64, voters: NodeSet) {
      guard let offset = log.lastIndex(where: { $0.voters != nil }), let voters = log[offset].voters
      else { return snapshot.configuration }
      return (snapshot.index + UInt64(offset) + 1, voters)
    }

    /// Returns the term of an entry; nil if it was compacted or does not exist.
    func term(at index: UInt64) -> UInt64? {
      guard snapshot.index...lastIndex ~= index else { return nil }
      return index == snapshot.index ? snapshot.term : log[Int(index - snapshot.index) - 1].term
    }

    var bytes: [UInt8] {
      let head = [term, vote.map { UInt64($0.index + 1) } ?? 0]
      return ([head, snapshot.words] + log.map(\.words)).flatMap(RecordLog.record)
    }

    init(_ bytes: [UInt8], voters: NodeSet) {
      snapshot = State(configuration: (0, voters))
      let records = RecordLog.records(in: bytes)
      guard records.count >= 2 else { return }
      (term, vote) = (records[0][0], records[0][1] == 0 ? nil : NodeID(Int(records[0][1]) - 1))
      let words = records[1]
      snapshot = State(
        index: words[0], term: words[1], configuration: (words[2], NodeSet(bits: words[3])))
      for i in stride(from: 4, to: words.count, by: 2) {
        snapshot.values[Int(words[i])] = Int64(bitPattern: words[i + 1])
      }
      log = records[2...].map { words in
        Entry(
          term: words[0], request: ClientRequest(words: Array(words[2...])),
          voters: words[1] == 0 ? nil : NodeSet(bits: words[1]))
      }
    }
  }

  static func digest(of words: [UInt64]) -> UInt64 {
    words.reduce(1) { ($0 ^ $1) &* 0x0000_0100_0000_01B3 }
  }
}
