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
    let id = addConnection(over: paths, from: nil, to: member, isReliable: isReliable, .init())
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
    let lost = update(id) { tcp, now in tcp.close(at: now) }
    discard(lost, of: id)
  }

  /// Returns whether a message on the connection can leave at once.
  public func isFlowing(_ id: ConnectionID) -> Bool { connections[id].tcp.isFlowing }

  /// Returns whether the connection waits for a retransmission.
  public func isStalled(_ id: ConnectionID) -> Bool { connections[id].tcp.isStalled }

  /// Returns whether it does so although packets could pass again.
  public func isBackingOff(_ id: ConnectionID) -> Bool {
    connections[id].tcp.isStalled && !connections[id].tcp.isCut
  }

  /// Returns whether the member's process has died without the client's knowledge.
  public func isHalfOpen(_ id: ConnectionID) -> Bool { connections[id].tcp.isHalfOpen }

  /// Returns whether its congestion window is still recovering from a retransmission timeout.
  public func isRecovering(_ id: ConnectionID) -> Bool {
    connections[id].dataPaths.contains { network.streams[Int($0.index)].afterTimeout != nil }
  }

  /// Returns the time of the next retransmission; nil unless the connection is stalled.
  public func nextRetransmission(of id: ConnectionID) -> SimTime? {
    isStalled(id) ? connections[id].tcp.deadline : nil
  }

  /// Returns the latest period in which the connection was stalled. A current one ends in the
  /// distant future.
  public func lastStall(of id: ConnectionID) -> Range<SimTime> { connections[id].tcp.lastStall }

  /// Returns how much of that period lies between `start` and now.
  public func timeStalled(_ id: ConnectionID, since start: SimTime) -> SimDuration {
    let stall = lastStall(of: id)
    return max(.zero, min(stall.upperBound, now) - max(stall.lowerBound, start))
  }

  /// Returns the latest time at which the connection began to flow after a stall; zero for never.
  public func lastResumption(of id: ConnectionID) -> SimTime { connections[id].tcp.lastResumption }
}
