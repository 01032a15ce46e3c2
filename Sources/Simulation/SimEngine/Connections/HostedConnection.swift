import FedsimSimKernel

/// Identifies the connection between two processes, and each that replaces it after it has ended.
public struct ConnectionID: Hashable, Sendable, BitwiseCopyable {
  let index: Int32

  init(_ index: Int) { self.index = Int32(index) }
}

/// A direction of a connection: from the process that opened it, or back to that process.
public enum ConnectionDirection: Sendable { case out, back }

/// A message that a connection holds.
struct HeldMessage: Sendable {
  enum Content: Sendable {
    case raft(packet: UInt32)
    /// The event that tells an owner of the message's arrival.
    case owner(arrival: OwnerEvent, actor: ActorID)
  }

  let content: Content
  let bytes: Int
  var direction: ConnectionDirection = .out
}

/// A connection to a member, with its place in the network.
public struct HostedConnection: Sendable {
  typealias TCP = TCPConnection<HeldMessage>

  var tcp: TCP
  let paths: RoundTripPath
  /// The member that writes to the stream; nil for the connection of a client.
  let peer: MemberIndex?
  /// The member at the end of `paths.out`.
  let member: MemberIndex
  /// Whether lost messages are sent again. On a link in `datagram` mode, only a watch does that.
  let isReliable: Bool

  /// The event that tells a client that TCP has given up, or has been answered with a reset.
  var onReset: (event: OwnerEvent, actor: ActorID)?

  var trafficKind: TrafficKind { peer == nil ? .client : .raft }

  /// The paths that carry its data. The path back from a peer belongs to that peer's own stream.
  var dataPaths: [PathID] { peer == nil ? [paths.out, paths.back] : [paths.out] }

  func path(_ direction: ConnectionDirection) -> PathID {
    direction == .out ? paths.out : paths.back
  }

  /// Returns whether the state of `network` stalls the connection. Datagrams need no
  /// acknowledgments, and of their senders only members back off.
  func isCut(in network: Network) -> Bool {
    guard isReliable else { return peer != nil && network.isCut(paths.out) }
    return network.dropsEverything(paths.out) || network.dropsEverything(paths.back)
  }
}

extension HostedConnection {
  /// Whether a message can leave at once.
  public var isFlowing: Bool { tcp.isFlowing }

  /// Whether the connection waits for a retransmission.
  public var isStalled: Bool { tcp.isStalled }

  /// Whether it does so although packets could pass again.
  public var isBackingOff: Bool { tcp.isStalled && !tcp.isCut }

  /// Whether the member's process has died without the client's knowledge.
  public var isHalfOpen: Bool { tcp.isHalfOpen }

  /// The time of the next retransmission; nil unless the connection is stalled.
  public var nextRetransmission: SimTime? { isStalled ? tcp.deadline : nil }

  /// The latest period in which the connection was stalled. A current one ends in the distant
  /// future.
  public var lastStall: Range<SimTime> { tcp.lastStall }

  /// The latest time at which the connection began to flow after a stall; zero for never.
  public var lastResumption: SimTime { tcp.lastResumption }

  /// Returns how much of the latest stall lies between `start` and `end`.
  public func timeStalled(from start: SimTime, to end: SimTime) -> SimDuration {
    max(.zero, min(lastStall.upperBound, end) - max(lastStall.lowerBound, start))
  }
}
