import FedsimSimKernel

/// All connections of a run. It runs their state machines against the network, and leaves what its
/// owner has to do in `effects`.
public struct ConnectionTable: Sendable {
  enum Effect: Sendable {
    /// Call `fireTimer` at this time.
    case startTimer(ConnectionID, at: SimTime)
    /// A retransmission has got through, and the messages can be sent.
    case resume(ConnectionID, [HeldMessage])
    case lose(ConnectionID, [HeldMessage])
    /// TCP has given up, or has been answered with a reset.
    case reset(ConnectionID)
  }

  private var connections: ContiguousArray<HostedConnection> = []
  var effects: [Effect] = []

  var count: Int { connections.count }
  var ids: [ConnectionID] { connections.indices.map(ConnectionID.init) }

  public internal(set) subscript(id: ConnectionID) -> HostedConnection {
    @inline(__always) _read { yield connections[Int(id.index)] }
    @inline(__always) _modify { yield &connections[Int(id.index)] }
  }

  mutating func add(
    over paths: RoundTripPath, from peer: MemberIndex?, to member: MemberIndex, isReliable: Bool,
    _ settings: HostedConnection.TCP.Settings, _ network: Network
  ) -> ConnectionID {
    var settings = settings
    if !isReliable { settings.capacity = 0 }
    let host = Draws(seed: network.seed, .tickPhase, network.source(of: paths.out).key, 4)
    let timers = KernelTimers(uptime: host.phase(below: .seconds(3_600)))
    connections.append(
      HostedConnection(
        tcp: TCPConnection(settings, timers: timers), paths: paths, peer: peer, member: member,
        isReliable: isReliable))
    return ConnectionID(connections.count - 1)
  }

  /// Takes a message that cannot leave now. Returns false if the connection is full or closed.
  mutating func hold(
    _ message: HeldMessage, in id: ConnectionID, _ network: inout Network, at now: SimTime
  ) -> Bool {
    let roundTrip = network.roundTrip(of: self[id].paths.out)
    // Headers take no room in a socket.
    let bytes = message.bytes - Engine.frameBytes
    return update(id, &network, at: now) {
      $0.hold(message, bytes: bytes, roundTrip: roundTrip, at: now)
    }
  }

  /// Ends the connection, which loses what it holds.
  mutating func close(_ id: ConnectionID, _ network: inout Network, at now: SimTime) {
    discard(update(id, &network, at: now) { $0.close(at: now) }, of: id, &network)
  }

  /// Handles the timer of a connection, unless it has been stopped or moved.
  mutating func fireTimer(of id: ConnectionID, _ network: inout Network, at now: SimTime) {
    guard self[id].tcp.deadline == now else { return }
    let roundTrip = network.roundTrip(of: self[id].paths.out)
    switch update(id, &network, at: now, { $0.fireTimer(roundTrip: roundTrip, at: now) }) {
    case .deliver(let messages, let isNew):
      // If the connection holds no messages, its own heartbeat has timed out.
      let directions = messages.isEmpty ? [.out] : messages.map(\.direction)
      for direction in [ConnectionDirection.out, .back]
      where directions.contains(direction) && !isNew && self[id].isReliable {
        network.beginRecovery(of: self[id].path(direction), at: now)
      }
      effects.append(.resume(id, messages))
    case .lose(let messages):
      discard(messages, of: id, &network)
      effects.append(.reset(id))
    case nil: break
    }
  }

  private mutating func discard(
    _ messages: [HeldMessage], of id: ConnectionID, _ network: inout Network
  ) {
    for path in self[id].dataPaths { network.endRecovery(of: path) }
    effects.append(.lose(id, messages))
  }

  /// Passes an input to a connection, starts its timer, and tells the network of its state.
  mutating func update<Result>(
    _ id: ConnectionID, _ network: inout Network, at now: SimTime,
    _ input: (inout HostedConnection.TCP) -> Result
  ) -> Result {
    let (previous, wasFlowing) = (self[id].tcp.deadline, self[id].isFlowing)
    let result = input(&self[id].tcp)
    if self[id].isFlowing != wasFlowing {
      for path in self[id].dataPaths { network.setBlocked(wasFlowing, path) }
    }
    guard let deadline = self[id].tcp.deadline, deadline != previous || deadline == now
    else { return result }
    effects.append(.startTimer(id, at: deadline))
    let paths = self[id].paths
    for path in [paths.out, paths.back] { network.recordStall(of: path, until: deadline, at: now) }
    return result
  }
}
