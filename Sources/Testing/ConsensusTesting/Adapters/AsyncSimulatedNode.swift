import FedsimHostileWorld

/// A node that is written with async functions, usually an actor. Test it through
/// `AsyncNodeAdapter`.
///
/// Each message and each client request is handled in a task of its own. An error that leaves
/// `receive` or `handle` is written to the trace, and the sender gets no response.
public protocol AsyncSimulatedNode: Sendable {
  associatedtype Message: SimPayload
  associatedtype Options: Sendable

  /// Starts the node, for the first time with an empty `image`, or again after a crash.
  init(options: Options, image: DurableImage, io: AsyncNodeIO<Message>)

  /// Runs background work, such as election timers, from the start until the node crashes. An error
  /// that leaves it halts the node. By default it does nothing.
  func run() async throws

  /// Handles a message, and returns the reply for a sender that used `io.call`, or nil for none.
  func receive(_ message: Message, from node: NodeID) async throws -> Message?

  /// Handles a client's request, and returns the response, or nil to send none now.
  func handle(_ request: ClientRequest) async throws -> ClientReply?

  /// The node's state for the checks, read after each event once all tasks wait; nil by default.
  var probe: ConsensusProbe? { get async }

  /// Whether the node is still regaining its state; see `SimulatedNode.isRecoveringFromPeers`.
  var isRecoveringFromPeers: Bool { get async }

  /// Whether trials may fail the node's writes, syncs and reads. False by default.
  static var handlesDiskErrors: Bool { get }

  /// Whether the tasks of a node are canceled after it has crashed or its trial has ended. True by
  /// default. That frees their memory, and nothing that they do on the way reaches the simulation.
  /// Return false if the code traps on a `CancellationError`; its tasks then stay suspended
  /// forever.
  static var cancelsTasksAfterCrash: Bool { get }

  /// Changes one named option, as `SimulatedNode.set` does.
  static func set(_ option: String, to value: Int64, in options: inout Options) -> Bool
}

extension AsyncSimulatedNode {
  public func run() async throws {}
  public var probe: ConsensusProbe? { get async { nil } }
  public var isRecoveringFromPeers: Bool { get async { false } }
  public static var handlesDiskErrors: Bool { false }
  public static var cancelsTasksAfterCrash: Bool { true }
  public static func set(_ option: String, to value: Int64, in options: inout Options) -> Bool {
    false
  }
}
