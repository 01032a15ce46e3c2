import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// An event of a client's connection to a member.
public enum ConnectionEvent: EventPayload {
  case dialTimer(SubchannelID)
  /// The member's GOAWAY has arrived, after which the connection takes no new requests.
  case goAway(SubchannelID, generation: UInt32)
  /// The FIN or RST of the member's host has arrived, after everything that the member has sent.
  case closed(SubchannelID, generation: UInt32)
  /// The connection has ended with all that it held.
  case reset(SubchannelID)
  /// The client's pings or data may have gone unanswered for too long.
  case keepAliveTimeout(SubchannelID)

  public var digestCode: UInt8 {
    switch self {
    case .keepAliveTimeout: 39
    case .dialTimer: 46
    case .goAway: 47
    case .closed: 48
    case .reset: 49
    }
  }
}

// How the clients' connections begin and end.
extension ClientContext {
  /// Returns the client with this `number` in `load`. Each number must be asked for only once.
  public mutating func makeClient(_ number: Int, of load: LoadIndex) -> ClientIndex {
    guard number > 0 else { return load.client }
    var station = loads[load].station
    station.key = mixed(station.key &+ UInt64(number))
    if !loads[load].plan.isLostWithRegion { survivingStations.insert(station.key) }
    let index = ClientIndex(clients.count)
    clients.append(EtcdClient(index, of: load, loads[load], at: station, &engine))
    return index
  }

  mutating func schedule(_ event: ConnectionEvent, of id: SubchannelID, at time: SimTime) {
    schedule(event, for: clients[id.client].load, at: time)
  }

  // MARK: Dialing

  /// Lets the dialer of `id` act, unless its timer has moved. Returns whether it has connected.
  public mutating func fireDialTimer(of id: SubchannelID) -> Bool {
    guard clients[id].dialer.timer == now else { return false }
    let (answer, now) = (answer(toDialOf: id), now)
    let roundTrip = engine.network.roundTrip(of: clients[id].path.out)
    clients[id].dialer.fireTimer(answer: answer, roundTrip: roundTrip, at: now)
    if let time = clients[id].dialer.timer { schedule(.dialTimer(id), of: id, at: time) }
    return clients[id].isReady
  }

  private func answer(toDialOf id: SubchannelID) -> Dialer.Answer {
    let member = id.member
    guard engine.network.passesPackets(clients[id].path) else { return .silence }
    // etcd listens before it opens its database, and serves once it has joined (embed/serve.go).
    if engine.runtimes[member].startsAt != nil { return .pending }
    guard engine.members[member].isUp, !engine.runtimes[member].isDraining else { return .refusal }
    return engine.isServing(member) && engine.isRunning(member) ? .acceptance : .pending
  }

  /// Returns whether a member would accept a connection, but `client` has not tried it again.
  public func isBackingOff(_ client: ClientIndex) -> Bool {
    clients[client].endpoints.members.contains { member in
      let id = SubchannelID(client, member)
      return clients[id].dialer.timer != nil && answer(toDialOf: id) == .acceptance
    }
  }

  /// Stops sending new requests on the connection of `id`, and dials for another.
  public mutating func redial(_ id: SubchannelID) {
    let (load, now) = (clients[id.client].load, now)
    guard clients[id.client].keepsConnections else { return avoid(id.member, for: id.client) }
    defer { clients[id.client].updateDisconnection(at: now) }
    if clients[id].isReady {
      if loads[load].plan.hasHealthCheck { avoid(id.member, for: id.client) }
      clients[id.client].shuffleTurn()
    }
    guard !clients[id.client].endpoints.isDisabled(id.member) else {
      return clients[id].dialer.stop()
    }
    clients[id].dialer.start(at: now)
    if clients[id].dialer.timer == now { schedule(.dialTimer(id), of: id, at: now) }
  }

  /// Puts the connection that the dialer has opened into use. Returns the operations that have
  /// been waiting for one, oldest first.
  public mutating func useNewConnection(of id: SubchannelID) -> [OperationID] {
    measureReconnection(of: id)
    clients[id.client].disconnectedSince = nil
    clients[id].status = .open
    clients[id.client].shuffleTurn()
    return operationsInFlight(of: id.client).filter { operations[$0].isWaitingForConnection }
  }

  /// Emits for how long the client has had no connection, and how much of that it has only waited.
  private func measureReconnection(of id: SubchannelID) {
    guard let since = clients[id.client].disconnectedSince else { return }
    emitDisconnection(.total, now - since, of: id.client)
    let wait = clients[id].dialer.lastWait
    let reachable = max(engine.runtimes[id.member].upSince, engine.disruptions.lastHeal)
    let backoff = wait.upperBound - max(wait.lowerBound, reachable, since)
    guard backoff > Dialer.firstBackoff * 2 else { return }
    emitDisconnection(.backoff, backoff, of: id.client)
    engine.trace(
      .reconnected(load: clients[id.client].load.number, in: engine.cluster(of: id.member)))
  }

  func emitDisconnection(_ part: DisconnectionPart, _ time: SimDuration, of client: ClientIndex) {
    let region = loads[clients[client].load].plan.region
    engine.emit(
      .sample(
        .disconnected, engine.plan.labels(region: region, kind: part.rawValue), time.nanoseconds))
  }

  // MARK: Closing

  /// Returns whether the client still has a connection that cannot carry a message now.
  public func hasBrokenConnection(_ id: SubchannelID) -> Bool {
    clients[id].status == .halfOpen
      || clients[id].status == .open && !engine.connections[clients[id].connection].isFlowing
  }

  /// Closes the client's side of a connection. Returns the operations that were using it.
  @discardableResult public mutating func closeConnection(of id: SubchannelID) -> [OperationID] {
    engine.close(clients[id].connection)
    heldWrites = heldWrites.filter { $0.value.operation.subchannel != id }
    if clients[id.client].keepsConnections { clients[id].close() }
    return operationsInFlight(of: id.client).filter {
      operations[$0].contactedMember == id.member && !operations[$0].isWaitingForConnection
    }
  }

  /// Returns the etcd operations of `client`, oldest first.
  private func operationsInFlight(of client: ClientIndex) -> [OperationID] {
    loads[clients[client].load].deadlines.all.filter {
      operations.contains($0) && operations[$0].client == client
        && !operations[$0].kind.namesService
    }
  }

  // MARK: The clients' processes and endpoints

  /// Ends the connections of the clients of `load`, which have gone down.
  public mutating func stopClients(of load: LoadIndex) {
    for client in clients.indices where clients[client].load == load {
      for member in loads[load].members {
        closeConnection(of: SubchannelID(client, member))
        if clients[client].keepsConnections { clients[client][member].dialer.stop() }
      }
    }
  }

  /// Lets `client` begin as a new process does: without backoff, and without waiting requests.
  public mutating func restart(_ client: ClientIndex) {
    for id in operationsInFlight(of: client) { operations[id].deadline = now }
    for member in clients[client].endpoints.members { connectAnew(SubchannelID(client, member)) }
  }

  /// Adds `member` to the endpoints of the clients that may use it, or removes it.
  public mutating func setEndpoint(_ member: MemberIndex, isListed: Bool) {
    for client in clients.indices where clients[client].endpoints.members.contains(member) {
      clients[client].endpoints.setKnown(member, isListed)
      if isListed || engine.runtimes[member].isHostDown {
        connectAnew(SubchannelID(client, member))
      }
    }
  }

  /// Replaces the connection of `id` at once, unless it works.
  private mutating func connectAnew(_ id: SubchannelID) {
    guard clients[id.client].keepsConnections, !clients[id].isReady || hasBrokenConnection(id)
    else { return }
    clients[id].dialer.stop()
    schedule(.reset(id), of: id, at: now)
  }
}
