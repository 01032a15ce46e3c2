import ConsensusTesting

/// Registers on the first node. A client retries within its session, and each request takes effect
/// once.
struct SessionRegister: SimulatedNode {
  struct Options: Sendable {}

  struct Payload: SimPayload {
    func combine(into digest: inout RunDigest) {}
  }

  private let isHome: Bool
  private var values: [Int: Int64] = [:]
  /// The last call of each session and its answer.
  private var answers: [Int64: (sequence: Int, reply: ClientReply)] = [:]

  init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    isHome = id == io.members[0]
  }

  mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    guard case .client(let request) = event else { return }
    guard isHome else { return io.reply(.notLeader(hint: io.members[0]), to: request.id) }
    if let session = request.session, let last = answers[session],
      last.sequence == request.id.sequence
    {
      return io.reply(last.reply, to: request.id)
    }
    let reply = answer(request)
    if let session = request.session { answers[session] = (request.id.sequence, reply) }
    io.reply(reply, to: request.id)
  }

  private mutating func answer(_ request: ClientRequest) -> ClientReply {
    switch request.command {
    case .openSession: return .session(Int64(request.id.process))
    case .get(let key): return .value(values[key])
    case .put(let key, let value):
      values[key] = value
      return .done
    case .compareAndSwap(let key, let expected, let value):
      guard values[key] == expected else { return .swapped(false) }
      values[key] = value
      return .swapped(true)
    default: return .unsupported
    }
  }
}
