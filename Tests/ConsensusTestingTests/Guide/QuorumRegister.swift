import ConsensusTesting

/// Quorum registers (Attiya, Bar-Noy and Dolev). Any node serves a request in two rounds: it reads
/// the newest value from a majority, then writes the result to a majority.
struct QuorumRegister: SimulatedNode {
  struct Options: Sendable {
    /// An optional bug: nodes acknowledge a write before it is durable.
    var confirmsEarly = false
  }

  struct Stored: Sendable {
    /// A version higher than any that the writer read; 0 if never written.
    var count: UInt64 = 0
    /// A unique ID that breaks ties between writes.
    var writer: UInt64 = 0
    var value: Int64 = 0

    func isNewer(than other: Stored?) -> Bool {
      (count, writer) > (other?.count ?? 0, other?.writer ?? 0)
    }
  }

  struct Payload: SimPayload {
    enum Kind: String { case read, readReply, write, writeReply }

    var kind: Kind
    var round: UInt64
    var key = 0
    var stored = Stored()

    var kindName: String { kind.rawValue }

    func combine(into digest: inout RunDigest) {
      digest.combine(bytes: kind.rawValue.utf8)
      for word in [round, UInt64(key), stored.count, stored.writer] { digest.combine(word) }
    }
  }

  /// A request in flight, in its read round or its write round.
  private struct Call {
    var request: ClientRequest
    var key: Int
    var newest = Stored()
    var isWriting = false
    var responders = NodeSet()
  }

  private static let retry: TimerKey = 1
  private let options: Options
  private var registers: [Int: Stored] = [:]
  private var calls: [(round: UInt64, call: Call)] = []
  private var rounds: UInt64
  private var confirmations: [(ticket: DiskTicket, round: UInt64, node: NodeID)] = []

  init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    self.options = options
    // Responses to rounds from before a restart must not count.
    rounds = UInt64(io.incarnation) << 32
    let bytes = image["data"] ?? []
    for record in RecordLog.records(in: bytes) {
      let value = Int64(bitPattern: record[3])
      storeIfNewer(Stored(count: record[1], writer: record[2], value: value), at: Int(record[0]))
    }
    io.truncate("data", to: RecordLog.validLength(of: bytes))
  }

  mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    switch event {
    case .client(let request): handleRequest(request, &io)
    case .timer:
      for (round, call) in calls { send(round, call, &io) }
      if !calls.isEmpty { io.setTimer(Self.retry, after: .milliseconds(100)) }
    case .disk(let ticket, .synced):
      for (_, round, node) in confirmations.filter({ $0.ticket == ticket }) {
        io.send(Payload(kind: .writeReply, round: round), to: node)
      }
      confirmations.removeAll { $0.ticket == ticket }
    case .disk: io.halt("the disk failed")
    case .message(let message, let node): handleMessage(message, node, &io)
    }
  }

  private mutating func handleMessage(
    _ message: Payload, _ node: NodeID, _ io: inout NodeIO<Payload>
  ) {
    let (round, stored) = (message.round, message.stored)
    switch message.kind {
    case .read:
      let found = registers[message.key] ?? Stored()
      io.send(Payload(kind: .readReply, round: round, stored: found), to: node)
    case .write:
      storeIfNewer(stored, at: message.key)
      let value = UInt64(bitPattern: stored.value)
      io.append(
        RecordLog.record([UInt64(message.key), stored.count, stored.writer, value]), to: "data")
      confirmations.append((io.sync("data"), round, node))
      if options.confirmsEarly { io.send(Payload(kind: .writeReply, round: round), to: node) }
    case .readReply: handleResponse(round, stored, node, &io)
    case .writeReply: handleResponse(round, nil, node, &io)
    }
  }

  private mutating func storeIfNewer(_ stored: Stored, at key: Int) {
    if stored.isNewer(than: registers[key]) { registers[key] = stored }
  }

  private mutating func handleRequest(_ request: ClientRequest, _ io: inout NodeIO<Payload>) {
    switch request.command {
    case .get(let key), .put(let key, _):
      rounds += 1
      calls.append((rounds, Call(request: request, key: key)))
      send(rounds, calls[calls.count - 1].call, &io)
      io.setTimer(Self.retry, after: .milliseconds(100))
    default: io.reply(.unsupported, to: request.id)
    }
  }

  private func send(_ round: UInt64, _ call: Call, _ io: inout NodeIO<Payload>) {
    let kind = call.isWriting ? Payload.Kind.write : .read
    let message = Payload(kind: kind, round: round, key: call.key, stored: call.newest)
    for node in io.members where !call.responders.contains(node) { io.send(message, to: node) }
  }

  /// Handles a response. `stored` is nil for the acknowledgment of a write.
  private mutating func handleResponse(
    _ round: UInt64, _ stored: Stored?, _ node: NodeID, _ io: inout NodeIO<Payload>
  ) {
    guard let index = calls.firstIndex(where: { $0.round == round }),
      calls[index].call.isWriting == (stored == nil)
    else { return }
    var call = calls[index].call
    call.responders.insert(node)
    if let stored, stored.isNewer(than: call.newest) { call.newest = stored }
    calls[index].call = call
    guard call.responders.count > io.members.count / 2 else { return }
    calls.remove(at: index)
    if call.isWriting {
      let value = call.newest.count == 0 ? nil : call.newest.value
      let isWrite = call.request.command.written != nil
      return io.reply(isWrite ? .done : .value(value), to: call.request.id)
    }
    if let value = call.request.command.written {
      let writer = round * 64 + UInt64(io.id.index)
      call.newest = Stored(count: call.newest.count + 1, writer: writer, value: value)
    }
    (call.isWriting, call.responders) = (true, NodeSet())
    rounds += 1
    calls.append((rounds, call))
    send(rounds, call, &io)
  }
}
