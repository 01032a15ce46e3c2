import FedsimHostileWorld

/// Runs an `AsyncSimulatedNode` deterministically.
///
///     try simulate(AsyncNodeAdapter<MyActor>.self, options: .init())
public final class AsyncNodeAdapter<Node: AsyncSimulatedNode>: SimulatedNode {
  public typealias Payload = AsyncNodeEnvelope<Node.Message>
  public typealias Options = Node.Options

  private let nodeIO: AsyncNodeIO<Node.Message>
  /// The adapted node, of which an invariant can read the `nonisolated` members.
  public private(set) var node: Node?

  private var runtime: AsyncNodeRuntime<Node.Message> { nodeIO.runtime }

  public init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    nodeIO = AsyncNodeIO(
      runtime: AsyncNodeRuntime(io), id: id, members: io.members, incarnation: io.incarnation)
    perform(with: &io) { [nodeIO] in
      let node = Node(options: options, image: image, io: nodeIO)
      self.node = node
      runtime.spawn {
        do { try await node.run() } catch { nodeIO.halt("run() threw \(error)") }
      }
    }
  }

  /// The simulator drops the adapter when the node crashes, and at the end of the trial.
  deinit {
    _ = runtime.executor.run {
      if Node.cancelsTasksAfterCrash { runtime.stop() }
      node = nil
    }
  }

  public func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    guard let event = runtime.barrier.admit(event, io: &io) else { return }
    perform(with: &io) { dispatch(event) }
  }

  public var probe: ConsensusProbe? { runtime.barrier.isBlocked ? nil : runtime.probe }

  public var isRecoveringFromPeers: Bool { runtime.isRecovering }

  public var isInBlockingSync: Bool { runtime.barrier.isBlocked }

  public static var handlesDiskErrors: Bool { Node.handlesDiskErrors }

  public static func set(_ option: String, to value: Int64, in options: inout Options) -> Bool {
    Node.set(option, to: value, in: &options)
  }

  /// Runs `body` and the tasks that it wakes, then reads the probe.
  private func perform(with io: inout NodeIO<Payload>, _ body: () -> Void) {
    runtime.run(with: &io, body)
    runtime.run(with: &io) {
      spawn { [runtime] node in
        let probe = await node.probe
        let isRecovering = await node.isRecoveringFromPeers
        guard runtime.executor.checkAccess() else { return }
        runtime.probe = probe
        runtime.isRecovering = isRecovering
      }
    }
    runtime.barrier.hold(effectsOf: &io)
  }

  private func dispatch(_ event: NodeEvent<Payload>) {
    switch event {
    case .timer(let key): runtime.timerExpired(key)
    case .disk(let ticket, let outcome): runtime.diskCompleted(ticket, outcome)
    case .client(let request):
      spawn { [nodeIO] node in
        if let reply = try await node.handle(request) { nodeIO.reply(reply, to: request.id) }
      }
    case .message(let envelope, let sender):
      if case .reply(let id) = envelope.role { return runtime.received(envelope.message, to: id) }
      spawn { [runtime] node in
        let reply = try await node.receive(envelope.message, from: sender)
        guard let reply, case .request(let id) = envelope.role else { return }
        runtime.perform { $0.send(Payload(message: reply, role: .reply(id: id)), to: sender) }
      }
    }
  }

  private func spawn(_ body: @escaping @Sendable (Node) async throws -> Void) {
    guard let node else { return }
    runtime.spawn { [nodeIO] in
      do { try await body(node) } catch { nodeIO.log("a handler threw \(error)") }
    }
  }
}
