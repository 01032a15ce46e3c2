import FedsimFederation
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

// The connections between clusters. A sender calls `sendAtOnce`, and `hold` if that returns nil.
extension AgentNetwork {
  /// HTTP/2's health check in client-go (apimachinery, pkg/util/net/http.go).
  private static var pingInterval: SimDuration { .seconds(30) }
  private static var pingTimeout: SimDuration { .seconds(15) }

  /// Returns the state of `connection`; nil if none of its messages has ever had to wait.
  public func state(of connection: ClusterConnection, _ engine: Engine) -> Connection? {
    id(of: connection).map { engine.connections[$0] }
  }

  /// Sends `bytes` if their arrival is known now, and returns it. They stand for the same message
  /// on `copies` connections.
  public mutating func sendAtOnce(
    bytes: Int, copies: Int = 1, over connection: ClusterConnection,
    _ direction: ConnectionDirection, as kind: TrafficKind, _ engine: inout Engine
  ) -> SimTime? {
    guard let paths = paths(of: connection) else { return nil }
    let path = direction == .out ? paths.out : paths.back
    if isUnreliable(connection, paths, engine)
      || fitsInitialWindow(bytes, connection, paths, engine)
    {
      return engine.send(bytes: bytes * copies, on: path, as: kind, connections: copies)
    }
    if copies > 1 { engine.sendCopies(copies - 1, of: bytes, on: path, as: kind) }
    let id = simulate(connection, paths, &engine)
    return engine.sendAtOnce(bytes: bytes, over: id, direction, as: kind)
  }

  /// Leaves `message` with `connection`. Returns false if it is lost instead, without an event.
  @discardableResult public mutating func hold(
    _ message: RemoteMessage<some EventPayload>, in connection: ClusterConnection,
    _ direction: ConnectionDirection, _ engine: inout Engine
  ) -> Bool {
    // A message that is not counted has not been offered to `sendAtOnce`, and is always reliable.
    guard let paths = paths(of: connection),
      message.kind == nil || !isUnreliable(connection, paths, engine)
    else { return false }
    return engine.hold(message, in: simulate(connection, paths, &engine), direction)
  }

  /// Closes `connection`, which loses what it holds. Its next request dials a new one.
  mutating func close(_ connection: ClusterConnection, _ engine: inout Engine) {
    guard let paths = paths(of: connection), !sockets[connection.purpose.rawValue].isEmpty else {
      return
    }
    engine.close(simulate(connection, paths, &engine))
  }

  /// Returns the time after which `sender` gets an error; nil unless a partition refuses it.
  public func refusalTime(from sender: ClusterID, to receiver: ClusterID, _ engine: Engine)
    -> SimDuration?
  {
    let (source, target) = (stations[sender], stations[receiver])
    guard engine.refusesConnection(from: source, to: target) else { return nil }
    return SimDuration(nanoseconds: 2 * engine.plan.delay(from: source, to: target))
  }

  /// Resets the connections that a partition has just begun to refuse.
  public mutating func resetRefusedConnections(_ engine: inout Engine) {
    for client in stations.indices {
      for server in stations.indices where path(from: client, to: server) != nil {
        let directions = [(client, server), (server, client)]
        guard directions.contains(where: { refusalTime(from: $0, to: $1, engine) != nil }) else {
          continue
        }
        for purpose in ClusterConnection.Purpose.allCases where !sockets[purpose.rawValue].isEmpty {
          reset(ClusterConnection(purpose, from: client, to: server), &engine)
        }
      }
    }
  }

  /// Ends the connections of `cluster`, whose hosts have restarted. Its clients notice that only
  /// when a packet gets through. If the cluster's address `isMoving` to another region instead,
  /// those that wait for the old one dial again.
  mutating func endConnections(
    of cluster: ClusterID, isMoving: Bool = false, _ engine: inout Engine
  ) {
    for peer in stations.indices {
      for purpose in ClusterConnection.Purpose.allCases {
        close(ClusterConnection(purpose, from: cluster, to: peer), &engine)
        let incoming = ClusterConnection(purpose, from: peer, to: cluster)
        guard let id = id(of: incoming), !engine.connections[id].isFlowing else { continue }
        if isMoving { reset(incoming, &engine) } else { engine.restartServer(of: id) }
      }
    }
  }

  /// Closes `connection`, and tells its client.
  private mutating func reset(_ connection: ClusterConnection, _ engine: inout Engine) {
    close(connection, &engine)
    engine.schedule(.connectionFailed(connection), at: engine.now, in: connection.client)
  }

  private func paths(of connection: ClusterConnection) -> RoundTripPath? {
    guard let out = path(from: connection.client, to: connection.server),
      let back = path(from: connection.server, to: connection.client)
    else { return nil }
    return (out, back)
  }

  /// Returns the id of `connection`; nil if none of its messages has ever had to wait.
  public func id(of connection: ClusterConnection) -> ConnectionID? {
    let purpose = connection.purpose.rawValue
    guard !sockets[purpose].isEmpty, let paths = paths(of: connection) else { return nil }
    return sockets[purpose][Int(paths.out.index) - pathIndexes.lowerBound].id
  }

  /// Returns the position of `connection` in `sockets`, after making room for it.
  private mutating func position(of connection: ClusterConnection, _ paths: RoundTripPath) -> (
    purpose: Int, index: Int
  ) {
    let purpose = connection.purpose.rawValue
    if sockets[purpose].isEmpty {
      sockets[purpose] = ContiguousArray(repeating: Socket(), count: pathIndexes.count)
    }
    return (purpose, Int(paths.out.index) - pathIndexes.lowerBound)
  }

  /// On a link in `datagram` mode, only a watch retransmits, as it does for etcd's clients.
  private func isUnreliable(
    _ connection: ClusterConnection, _ paths: RoundTripPath, _ engine: Engine
  )
    -> Bool
  {
    connection.purpose != .watch && !engine.network.isReliable(paths)
  }

  /// Counts `bytes` against the window of a connection that the engine does not simulate yet.
  /// Returns whether TCP would send them at once, and lose none.
  private mutating func fitsInitialWindow(
    _ bytes: Int, _ connection: ClusterConnection, _ paths: RoundTripPath, _ engine: Engine
  ) -> Bool {
    let (purpose, index) = position(of: connection, paths)
    var socket = sockets[purpose][index]
    guard socket.id == nil, engine.network.isReliable(paths) else { return false }
    if engine.now - socket.roundStart > engine.network.roundTrip(of: paths.out) {
      (socket.recentBytes, socket.roundStart) = (0, engine.now)
    }
    let total = Int(socket.recentBytes) + bytes
    guard total <= engine.network.initialWindow(of: paths) else { return false }
    socket.recentBytes = UInt16(total)
    sockets[purpose][index] = socket
    return true
  }

  /// Returns the engine's connection for `connection`, and adds it if there is none.
  private mutating func simulate(
    _ connection: ClusterConnection, _ paths: RoundTripPath, _ engine: inout Engine
  ) -> ConnectionID {
    let (purpose, index) = position(of: connection, paths)
    if let id = sockets[purpose][index].id { return id }
    let pings = pingTimer(of: connection, lastUse: sockets[purpose][index].roundStart, engine)
    let id = engine.openRemoteConnection(
      over: paths, to: engine.groups[connection.server].firstMember, pings: pings,
      userTimeout: connection.purpose == .watch ? watchUserTimeout : nil,
      onReset: FederationEvent.connectionFailed(connection),
      for: engine.agentActor(connection.client))
    sockets[purpose][index].id = id
    return id
  }

  /// Returns nil for a watch, whose mirror sends its own pings.
  private func pingTimer(of connection: ClusterConnection, lastUse: SimTime, _ engine: Engine)
    -> PingTimer?
  {
    guard connection.purpose != .watch else { return nil }
    let (client, server) = (stations[connection.client].key, stations[connection.server].key)
    let phase = Draws(seed: engine.seed, .tickPhase, client, server).phase(below: Self.pingInterval)
    return PingTimer(
      interval: Self.pingInterval, timeout: Self.pingTimeout,
      lastFrame: lastUse > .zero ? lastUse : .zero - phase)
  }
}
