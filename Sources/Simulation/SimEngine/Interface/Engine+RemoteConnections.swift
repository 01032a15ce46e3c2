import FedsimSimKernel

/// A message for a connection between clusters, with the events that tell its owner of its fate.
public struct RemoteMessage<Event: EventPayload>: Sendable {
  public let bytes: Int
  /// The traffic that it counts as; nil if it is not counted.
  public let kind: TrafficKind?
  public let arrival: Event
  /// The class and the actor of the events.
  public let eventClass: EventClass
  public let actor: ActorID
  /// The time after which the sender cancels the message, unless the socket has taken it.
  public var expiry: SimTime = .distantFuture
  /// The event that follows instead of `arrival` if the message expires or its connection ends.
  public var onLoss: Event?

  public init(
    bytes: Int, as kind: TrafficKind?, arrival: Event, _ eventClass: EventClass, actor: ActorID
  ) {
    (self.bytes, self.kind, self.arrival) = (bytes, kind, arrival)
    (self.eventClass, self.actor) = (eventClass, actor)
  }
}

// The connections between clusters. An owner calls `sendAtOnce`, and `hold` if that returns nil.
extension Engine {
  /// Adds an open connection over `paths` to the cluster of `member`. `actor` gets `onReset`
  /// whenever TCP or the `pings` end it, or a dial fails. `userTimeout` is the client's
  /// TCP_USER_TIMEOUT.
  public mutating func openRemoteConnection(
    over paths: RoundTripPath, to member: MemberIndex, pings: PingTimer?, userTimeout: SimDuration?,
    onReset: some EventPayload, for actor: ActorID
  ) -> ConnectionID {
    let id = connections.add(
      Connection(
        .remote(onReset: OwnerEvent(onReset), actor: actor), over: paths, to: member,
        isReliable: true, userTimeout: userTimeout, pings: pings, network))
    connections.updateCut(of: id, heartbeat: nil, at: now)
    carryOutConnectionEffects()
    return id
  }

  /// Sends `bytes` if their arrival is known now, and returns it.
  public mutating func sendAtOnce(
    bytes: Int, over id: ConnectionID, _ direction: ConnectionDirection, as kind: TrafficKind
  ) -> SimTime? {
    guard let sent = connections.sendAtOnce(bytes: bytes, over: id, direction, at: now) else {
      return nil
    }
    countMessage(of: bytes, on: sent.path, as: kind)
    return sent.arrival
  }

  /// Leaves `message` with its connection. A request dials a closed connection, whereas a response
  /// is lost without an event, and the result is false.
  public mutating func hold(
    _ message: RemoteMessage<some EventPayload>, in id: ConnectionID,
    _ direction: ConnectionDirection
  ) -> Bool {
    guard connections[id].canHold(direction) else { return false }
    let content = HeldMessage.Content.owner(
      arrival: OwnerEvent(message.arrival), message.eventClass, actor: message.actor,
      kind: message.kind)
    let held = HeldMessage(
      content: content, bytes: message.bytes, direction: direction, expiresAt: message.expiry,
      onExpiry: message.onLoss.map { OwnerEvent($0) })
    connections.hold(held, in: id, at: now)
    carryOutConnectionEffects()
    return true
  }

  /// Removes the server's socket of a connection that is stalled, because its host has
  /// restarted. The client's next packet is answered with a reset.
  public mutating func restartServer(of id: ConnectionID) {
    guard connections[id].isStalled else { return }
    connections.update(id, at: now) { connection, _, _ in connection.endReader() }
    carryOutConnectionEffects()
  }
}
