import FedsimSimKernel

/// A direction of a connection: from the process that writes first, or back to that process.
public enum ConnectionDirection: Int, Sendable { case out, back }

/// A message whose arrival was not known when it was sent, so that its connection holds it.
struct HeldMessage: Sendable {
  enum Content: Sendable {
    case raft(packet: UInt32)
    /// The heartbeat that a stream sends for itself.
    case linkHeartbeat
    /// The event that tells an owner of the message's arrival, and the traffic that it counts as.
    case owner(arrival: OwnerEvent, EventClass, actor: ActorID, kind: TrafficKind?)
  }

  let content: Content
  /// Its size, with the headers of one packet.
  let bytes: Int
  var direction: ConnectionDirection = .out
  /// The time after which its sender cancels it unless the socket has taken it.
  var expiresAt: SimTime = .distantFuture
  /// The event that then tells the owner. Between clusters, it follows any loss of the message.
  var onExpiry: OwnerEvent?
}
