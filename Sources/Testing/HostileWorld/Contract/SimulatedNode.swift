/// A process that can be tested in a hostile world: a value that meets one event at a time and
/// asks for effects through its `NodeIO`.
///
/// Everything it does must follow from its arguments: no clock but `io.now`, no randomness but
/// `io.uniform`, no threads, and no walk over a `Set` or `Dictionary`. A crash drops the value; a
/// restart makes a new one from what the disk holds.
public protocol SimulatedNode {
  associatedtype Payload: SimPayload
  /// The options of the subject; the same for all nodes unless option words or upgrades change
  /// them.
  associatedtype Options: Sendable

  /// Starts, for the first time with an empty `image`, or again after a crash.
  ///
  /// `peers` are the initial members but this node, ascending. A node whose ID is not among
  /// `io.members` is a spare that waits to be added.
  init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>)

  /// Meets one event. Effects happen after it returns, in the order in which they were asked for.
  mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>)

  /// The state that it shows of itself; nil, the default, for black-box checks only.
  var probe: ConsensusProbe? { get }

  /// Returns the probe that the world asks for after each event: `probe`, by default. A node that
  /// is a large value should implement it: the method is `mutating`, so that the node is not copied
  /// for the call.
  mutating func show() -> ConsensusProbe?

  /// Whether the node has restarted and has not yet regained its state from the others. Only a
  /// test with a `DownLimit` asks. It is false by default.
  var isRecoveringFromPeers: Bool { get }

  /// Whether the node's handler has not yet returned from a sync, so that its state must not be
  /// checked. Only adapters implement it.
  var isInBlockingSync: Bool { get }

  /// Whether the node handles `DiskOutcome.failed`, for example with `io.halt`. If it is true,
  /// default trials also fail writes, syncs and reads. It is false by default.
  static var handlesDiskErrors: Bool { get }

  /// Changes one named option, for plans that mix or upgrade options node by node; false if it
  /// knows no such option. By default it knows none.
  static func set(_ option: String, to value: Int64, in options: inout Options) -> Bool
}

extension SimulatedNode {
  @inlinable public var probe: ConsensusProbe? { nil }
  @inlinable public var isRecoveringFromPeers: Bool { false }
  @inlinable public var isInBlockingSync: Bool { false }
  @inlinable public static var handlesDiskErrors: Bool { false }
  @inlinable public mutating func show() -> ConsensusProbe? { probe }
  @inlinable public static func set(
    _ option: String, to value: Int64, in options: inout Options
  ) -> Bool { false }
}

/// An event that a node meets.
@frozen public enum NodeEvent<Payload: SimPayload>: Sendable {
  case message(Payload, from: NodeID)
  /// A timer ran out.
  case timer(TimerKey)
  /// A sync or read ended.
  case disk(DiskTicket, DiskOutcome)
  /// A client asks; answer with `io.reply`.
  case client(ClientRequest)
}

/// The outcome of a sync or read.
@frozen public enum DiskOutcome: Hashable, Sendable {
  /// All writes issued to the file before the sync are durable.
  case synced
  /// The bytes that were asked for, as many as the file has.
  case bytes([UInt8])
  /// It failed. After a failed sync nobody knows which of the writes are durable.
  case failed(DiskFailure)
}

/// The reason why a disk refused.
@frozen public enum DiskFailure: String, Hashable, Sendable {
  /// A sync failed, because the disk is full or because of `Fault.syncFailure`. Writes since the
  /// last successful sync may be lost, and another sync does not make them durable.
  case full
  case readError
}
