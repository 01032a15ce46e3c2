import FedsimSimKernel

/// Identifies the connection between two processes, and each that replaces it after it has ended.
public struct ConnectionID: Hashable, Sendable, BitwiseCopyable {
  let index: Int32

  init(_ index: Int) { self.index = Int32(index) }
}

/// The network and all connections over it. It leaves what its owner has to do in `effects`.
public struct ConnectionTable: Sendable {
  enum Effect: Sendable {
    /// Call `fireTimer` at this time.
    case startTimer(at: SimTime)
    case output(Connection.Output)
  }

  public internal(set) var network: Network
  private var connections: Table<Connection> = Table()
  /// The time for which each connection's timer has been started.
  private var timers: [SimTime] = []
  var effects: FIFOQueue<(id: ConnectionID, effect: Effect)> = FIFOQueue()

  init(network: Network) { self.network = network }

  var ids: [ConnectionID] { connections.indices.map(ConnectionID.init) }

  public subscript(id: ConnectionID) -> Connection {
    @inline(__always) _read { yield connections[Int(id.index)] }
  }

  mutating func add(_ connection: Connection) -> ConnectionID {
    connections.append(connection)
    timers.append(.distantFuture)
    return ConnectionID(connections.count - 1)
  }

  /// Sends `bytes` if their arrival is known now, and returns that with their path.
  @inline(__always) mutating func sendAtOnce(
    bytes: Int, over id: ConnectionID, _ direction: ConnectionDirection, at now: SimTime
  ) -> (arrival: SimTime, path: PathID)? {
    connections[Int(id.index)].sendAtOnce(bytes: bytes, direction, &network, at: now)
  }

  /// Tells the connection over `path` that `count` messages of the last second were not simulated.
  mutating func recordSkipped(_ count: Int, on path: PathID, at now: SimTime) {
    guard count > 0 else { return }
    for index in connections.indices { connections[index].recordSkipped(count, on: path, at: now) }
  }

  /// Leaves a message with its connection, which must be able to hold it.
  mutating func hold(_ message: HeldMessage, in id: ConnectionID, at now: SimTime) {
    update(id, at: now) { connection, _, _ in connection.hold(message, at: now) }
  }

  mutating func close(_ id: ConnectionID, at now: SimTime) {
    update(id, at: now) { connection, network, outputs in connection.close(network, &outputs) }
  }

  /// Tells a connection if a cut of its paths has begun or ended. `heartbeat` is the time of the
  /// next one, if it is a stream.
  mutating func updateCut(
    of id: ConnectionID, heartbeat: SimTime?, at now: SimTime
  ) {
    let isCut = self[id].isReliable && !network.passesPackets(self[id].paths)
    guard isCut != self[id].isCut else { return }
    update(id, at: now) { connection, network, _ in
      connection.setCut(isCut, heartbeat: heartbeat, network, at: now)
    }
  }

  /// Handles the timer of a connection, unless an earlier one has replaced it.
  mutating func fireTimer(of id: ConnectionID, at now: SimTime) {
    guard timers[Int(id.index)] == now else { return }
    timers[Int(id.index)] = .distantFuture
    update(id, at: now) { _, _, _ in }
  }

  /// Passes an input to a connection, lets it advance, and starts its timer.
  mutating func update(
    _ id: ConnectionID, at now: SimTime,
    _ input: (inout Connection, Network, inout [Connection.Output]) -> Void
  ) {
    let i = Int(id.index)
    var outputs: [Connection.Output] = []
    input(&connections[i], network, &outputs)
    connections[i].advance(&network, at: now, &outputs)
    for output in outputs { effects.append((id, .output(output))) }
    guard let deadline = connections[i].deadline, deadline < timers[i] else { return }
    timers[i] = max(deadline, now)
    effects.append((id, .startTimer(at: timers[i])))
  }
}
