import ConsensusTesting

/// An existing implementation to adapt: an actor that replicates to a majority before it responds.
actor Replica {
  enum Message: Sendable {
    case store(Int, Int64, call: Int)
    case stored(call: Int)
  }

  private let peers: [Int]
  private let send: @Sendable (Message, Int) -> Void
  private var values: [Int: Int64] = [:]
  private var waiting: [(missing: Int, continuation: CheckedContinuation<Void, Never>)] = []

  init(peers: [Int], send: @escaping @Sendable (Message, Int) -> Void) {
    self.peers = peers
    self.send = send
  }

  func get(_ key: Int) -> Int64? { values[key] }

  func put(_ key: Int, _ value: Int64) async {
    await withCheckedContinuation { continuation in
      waiting.append(((peers.count + 1) / 2, continuation))
      for peer in peers { send(.store(key, value, call: waiting.count - 1), peer) }
    }
    values[key] = value
  }

  func receive(_ message: Message, from peer: Int) {
    switch message {
    case .store(let key, let value, let call):
      values[key] = value
      send(.stored(call: call), peer)
    case .stored(let call):
      waiting[call].missing -= 1
      if waiting[call].missing == 0 { waiting[call].continuation.resume() }
    }
  }
}

/// Runs tasks and actors only while a node is handling an event.
final class StepExecutor: SerialExecutor, TaskExecutor, @unchecked Sendable {
  private var jobs: [UnownedJob] = []

  func enqueue(_ job: consuming ExecutorJob) { jobs.append(UnownedJob(job)) }

  func drain() {
    while !jobs.isEmpty {
      unsafe jobs.removeFirst().runSynchronously(
        isolatedTo: asUnownedSerialExecutor(), taskExecutor: asUnownedTaskExecutor())
    }
  }
}

/// What tasks ask for until the node's handler hands it on.
final class Outbox: @unchecked Sendable {
  var messages: [(Replica.Message, NodeID)] = []
  var replies: [(ClientReply, RequestID)] = []
}

/// The actor as a node.
struct AdaptedReplica: SimulatedNode {
  struct Options: Sendable {}

  struct Payload: SimPayload {
    var message: Replica.Message
    func combine(into digest: inout RunDigest) { digest.combine(bytes: "\(message)".utf8) }
  }

  private let executor = StepExecutor()
  private let outbox = Outbox()
  private let replica: Replica

  init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    replica = Replica(peers: peers.map(\.index)) { [outbox] message, peer in
      outbox.messages.append((message, NodeID(peer)))
    }
  }

  mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    let (replica, outbox) = (replica, outbox)
    switch event {
    case .message(let payload, let node):
      Task(executorPreference: executor) {
        await replica.receive(payload.message, from: node.index)
      }
    case .client(let request) where io.id != io.members[0]:
      io.reply(.notLeader(hint: io.members[0]), to: request.id)
    case .client(let request):
      Task(executorPreference: executor) {
        switch request.command {
        case .get(let key): outbox.replies.append((.value(await replica.get(key)), request.id))
        case .put(let key, let value):
          await replica.put(key, value)
          outbox.replies.append((.done, request.id))
        default: outbox.replies.append((.unsupported, request.id))
        }
      }
    default: break
    }
    executor.drain()
    for (message, node) in outbox.messages { io.send(Payload(message: message), to: node) }
    for (reply, request) in outbox.replies { io.reply(reply, to: request) }
    (outbox.messages, outbox.replies) = ([], [])
  }
}
