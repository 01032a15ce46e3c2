import FedsimSimKernel

// The connections of etcd's clients. An owner calls `send`, and `hold` if the message cannot leave.
extension Engine {
  /// Opens a client's connection to `member` over `paths`. One that `isAlwaysReliable` retransmits
  /// even on a link in `datagram` mode. `actor` gets `onReset` whenever a stall ends the
  /// connection.
  public mutating func openConnection(
    over paths: RoundTripPath, to member: MemberIndex, isAlwaysReliable: Bool,
    onReset: some EventPayload, for actor: ActorID
  ) -> ConnectionID {
    let isReliable = isAlwaysReliable || network.isReliable(paths)
    let id = connections.add(
      over: paths, from: nil, to: member, isReliable: isReliable, .init(), network)
    updateCut(of: id)
    connections[id].onReset = (OwnerEvent(onReset), actor)
    return id
  }

  /// Returns whether a new connection between the same hosts would get an answer.
  public func passesPackets(_ id: ConnectionID) -> Bool {
    let paths = connections[id].paths
    return !network.dropsEverything(paths.out) && !network.dropsEverything(paths.back)
      && !runtimes[connections[id].member].isDestroyed
  }

  /// Sends `bytes` if the connection is flowing, and returns when they arrive. Returns nil if they
  /// have not left. A bulk transfer shares the link with later messages instead of delaying them.
  public mutating func send(
    bytes: Int, over id: ConnectionID, _ direction: ConnectionDirection, isBulk: Bool = false
  ) -> SimTime? {
    guard connections[id].tcp.isFlowing else { return nil }
    let (path, kind) = (connections[id].path(direction), connections[id].trafficKind)
    return send(bytes: bytes, on: path, as: kind, isBulk: isBulk)
  }

  /// Leaves a message that `send` could not send with its connection. Returns false if that is
  /// full, closed or unreliable. Otherwise `actor` gets `arrival` when the message reaches the
  /// other host, unless the connection ends before that.
  @discardableResult public mutating func hold(
    bytes: Int, in id: ConnectionID, _ direction: ConnectionDirection, for actor: ActorID,
    arrival: some EventPayload
  ) -> Bool {
    let content = HeldMessage.Content.owner(arrival: OwnerEvent(arrival), actor: actor)
    return hold(HeldMessage(content: content, bytes: bytes, direction: direction), in: id)
  }

  /// Ends the connection, which loses what it holds.
  public mutating func close(_ id: ConnectionID) {
    connections.close(id, &network, at: now)
    carryOutConnectionEffects()
  }

  /// Returns whether its congestion window is still recovering from a retransmission timeout.
  public func isRecovering(_ id: ConnectionID) -> Bool {
    connections[id].dataPaths.contains { network.streams[Int($0.index)].afterTimeout != nil }
  }
}
