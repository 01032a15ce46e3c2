import ConsensusTesting

/// The quorum registers of `QuorumRegister`, written as an actor.
actor Replica: AsyncSimulatedNode {
  struct Options: Sendable {
    /// An optional bug: nodes acknowledge a write before it is durable.
    var confirmsEarly = false
  }

  /// A request to store a version of a key, or the reply with the newest version. Version 0 is
  /// never stored, so a request for it is a read.
  struct Message: SimPayload {
    var key: Int
    var version: UInt64 = 0
    var value: Int64 = 0

    func combine(into digest: inout RunDigest) {
      for word in words { digest.combine(word) }
    }

    var words: [UInt64] { [UInt64(key), version, UInt64(bitPattern: value)] }

    static func < (a: Message, b: Message) -> Bool { (a.version, a.value) < (b.version, b.value) }
  }

  static let handlesDiskErrors: Bool = true
  private let options: Options
  private let io: AsyncNodeIO<Message>
  private var newest: [Int: Message] = [:]

  init(options: Options, image: DurableImage, io: AsyncNodeIO<Message>) {
    (self.options, self.io) = (options, io)
    let bytes = image["data"] ?? []
    for record in RecordLog.records(in: bytes) {
      let key = Int(record[0])
      newest[key] = Message(key: key, version: record[1], value: Int64(bitPattern: record[2]))
    }
    io.truncate("data", to: RecordLog.validLength(of: bytes))
  }

  func handle(_ request: ClientRequest) async throws -> ClientReply? {
    switch request.command {
    case .get(let key):
      let found = try await askMajority(Message(key: key))
      _ = try await askMajority(found)
      return .value(found.version == 0 ? nil : found.value)
    case .put(let key, let value):
      let found = try await askMajority(Message(key: key))
      _ = try await askMajority(Message(key: key, version: found.version + 1, value: value))
      return .done
    default: return .unsupported
    }
  }

  func receive(_ message: Message, from node: NodeID) async -> Message? {
    let own = newest[message.key] ?? Message(key: message.key)
    guard message.version > 0 else { return own }
    if own < message {
      newest[message.key] = message
      io.append(RecordLog.record(message.words), to: "data")
    }
    if options.confirmsEarly { return message }
    do { try await io.sync("data") } catch { io.halt("the disk failed") }
    return message
  }

  /// Returns the newest reply of a majority, and cancels the other calls.
  private func askMajority(_ message: Message) async throws -> Message {
    try await withThrowingTaskGroup(of: Message.self) { group in
      for node in io.members { group.addTask { try await self.ask(node, message) } }
      var replies: [Message] = []
      while replies.count <= io.members.count / 2, let reply = try await group.next() {
        replies.append(reply)
      }
      group.cancelAll()
      return replies.max(by: <) ?? message
    }
  }

  /// Calls `node` until it replies, with a random pause between attempts.
  private func ask(_ node: NodeID, _ message: Message) async throws -> Message {
    while true {
      do {
        return try await io.call(message, to: node, timeout: .milliseconds(200))
      } catch AsyncNodeIOError.timedOut {
        let pause = io.uniform(in: .milliseconds(10)...(.milliseconds(100)))
        try await Task.sleep(for: pause, clock: io.clock)
      }
    }
  }
}
