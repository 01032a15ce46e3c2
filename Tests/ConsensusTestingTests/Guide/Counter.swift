import ConsensusTesting

/// A counter on its first node: `custom(0, argument: n)` adds n modulo 100, and the sum is the
/// answer.
struct Counter: SimulatedNode {
  struct Options: Sendable {
    /// An optional bug: every tenth addition is lost.
    var forgets = false
  }

  struct Payload: SimPayload {
    func combine(into digest: inout RunDigest) {}
  }

  private let options: Options
  private let isHome: Bool
  private var sum: Int64 = 0
  private var count = 0

  init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    self.options = options
    isHome = id == io.members[0]
  }

  mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    guard case .client(let request) = event else { return }
    guard isHome else { return io.reply(.notLeader(hint: io.members[0]), to: request.id) }
    guard case .custom(_, let amount) = request.command else {
      return io.reply(.unsupported, to: request.id)
    }
    count += 1
    if !options.forgets || count % 10 > 0 { sum += amount % 100 }
    io.log("the sum is \(sum)")
    io.reply(.custom(sum), to: request.id)
  }
}

/// The sequential specification: each addition counts exactly once.
struct CounterModel: Model {
  var initialState: Int64 { 0 }

  func step(
    _ sum: Int64, _ amount: Int64, _ answer: Int64?, budget: inout SearchBudget
  ) -> Int64? {
    answer == nil || answer == sum + amount ? sum + amount : nil
  }
}
