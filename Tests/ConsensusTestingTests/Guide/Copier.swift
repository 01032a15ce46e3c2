import ConsensusTesting

/// A store whose first node accepts all writes, and sends its values to the others periodically.
/// It has no disk, so it does not survive a crash.
struct Copier: SimulatedNode {
  struct Options: Sendable {
    /// The time between two broadcasts; nil to send none.
    var interval: SimDuration? = .seconds(1)
  }

  struct Payload: SimPayload {
    var values: [Int: Int64]

    func combine(into digest: inout RunDigest) {
      for (_, value) in values.sorted(by: { $0.key < $1.key }) { digest.combine(value) }
    }
  }

  private(set) var values: [Int: Int64] = [:]
  private let peers: [NodeID]
  private let options: Options

  init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    (self.peers, self.options) = (peers, options)
    if id == NodeID(0), let interval = options.interval { io.setTimer(1, after: interval) }
  }

  mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    switch event {
    case .message(let payload, _): values = payload.values
    case .timer:
      for peer in peers { io.send(Payload(values: values), to: peer) }
      if let interval = options.interval { io.setTimer(1, after: interval) }
    case .client(let request): io.reply(execute(request.command, on: io.id), to: request.id)
    case .disk: break
    }
  }

  private mutating func execute(_ command: ClientCommand, on id: NodeID) -> ClientReply {
    guard id == NodeID(0) else { return .notLeader(hint: NodeID(0)) }
    switch command {
    case .get(let key): return .value(values[key])
    case .put(let key, let value):
      values[key] = value
      return .done
    default: return .unsupported
    }
  }
}
