import FedsimSimKernel

// The connections of etcd's clients. An owner calls `send`, and `hold` if that returns nil.
extension Engine {
  /// Opens a client's connection to `member` over `paths`. One that `isAlwaysReliable` retransmits
  /// even on a link in `datagram` mode. `actor` gets `onReset` whenever TCP ends the connection.
  public mutating func openConnection(
    over paths: RoundTripPath, to member: MemberIndex, isAlwaysReliable: Bool,
    onReset: some EventPayload, for actor: ActorID
  ) -> ConnectionID {
    let isReliable = isAlwaysReliable || network.isReliable(paths)
    let id = connections.add(
      Connection(
        .client(onReset: OwnerEvent(onReset), actor: actor), over: paths, to: member,
        isReliable: isReliable, network))
    connections.updateCut(of: id, heartbeat: nil, at: now)
    return id
  }

  /// Sends `bytes` if their arrival is known now, and returns it. A bulk transfer delays only
  /// later ones, because HTTP/2 interleaves it with small messages.
  public mutating func send(
    bytes: Int, over id: ConnectionID, _ direction: ConnectionDirection, isBulk: Bool = false
  ) -> SimTime? {
    if !isBulk, let sent = connections.sendAtOnce(bytes: bytes, over: id, direction, at: now) {
      countMessage(of: bytes, on: sent.path, as: .client)
      return sent.arrival
    }
    guard isBulk || !connections[id].isReliable, connections[id].isFlowing,
      !runtimes[connections[id].member].isDestroyed
    else { return nil }
    let path = connections[id].path(direction)
    guard isBulk else { return send(bytes: bytes, on: path, as: .client) }
    countTraffic(bytes: bytes, messages: 1, on: path, as: .client)
    let outcome = connections.network.sendBulk(on: path, bytes: bytes, shareWindow: true, at: now)
    return if case .arrives(let arrival) = outcome { arrival } else { nil }
  }

  /// Leaves a message with its connection. Returns false if that is closed or unreliable. Otherwise
  /// `actor` gets `arrival` when the message reaches the other host, unless the connection ends
  /// first. If the socket has had no room for it by `expiry`, `actor` gets `onExpiry` instead.
  @discardableResult public mutating func hold<Event: EventPayload>(
    bytes: Int, in id: ConnectionID, _ direction: ConnectionDirection, for actor: ActorID,
    arrival: Event, expiry: SimTime = .distantFuture, onExpiry: Event? = nil
  ) -> Bool {
    guard connections[id].canHold(direction) else { return false }
    let message = HeldMessage(
      content: .owner(arrival: OwnerEvent(arrival), .client, actor: actor, kind: .client),
      bytes: bytes,
      direction: direction, expiresAt: expiry, onExpiry: onExpiry.map { OwnerEvent($0) })
    connections.hold(message, in: id, at: now)
    carryOutConnectionEffects()
    return true
  }

  /// Ends the connection, which loses what it holds.
  public mutating func close(_ id: ConnectionID) {
    connections.close(id, at: now)
    carryOutConnectionEffects()
  }
}
