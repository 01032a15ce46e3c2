import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// How a member closes the connections of its clients, gracefully or by dying.
extension ClientContext {
  /// Closes the listener of `member`, and asks its clients to send no new requests. It goes on
  /// serving what arrives (etcd embed/etcd.go, stopServers; grpc-go, GracefulStop).
  public mutating func beginDraining(_ member: MemberIndex) {
    guard engine.members[member].isUp, !engine.runtimes[member].isDraining else { return }
    engine.setDraining(member, true)
    engine.trace(.draining(member))
    for id in openSubchannels(to: member) {
      notifyClient(of: .goAway(id, generation: clients[id].generation), on: id)
      let acknowledged = now + engine.network.roundTrip(of: clients[id].path.out)
      servers[member].goAwayAcknowledged = max(servers[member].goAwayAcknowledged, acknowledged)
    }
  }

  /// Returns whether a graceful stop of `member` has requests or streams to wait for. An API
  /// server watches many resources, so it has streams at each of its endpoints.
  public func isBusy(_ member: MemberIndex) -> Bool {
    let hasStreams = openSubchannels(to: member).contains {
      clients[$0].streamCount > 0 || loads[clients[$0.client].load].plan.apiServerZone != nil
    }
    return isFederated || hasStreams || now < servers[member].goAwayAcknowledged
      || servers[member].deadlines.contains { operations.isWaiting($0, at: member) }
  }

  /// Ends the member's side of its connections. Only a host that survives tells the clients.
  public mutating func closeConnections(at member: MemberIndex, hostSurvives: Bool) {
    for id in openSubchannels(to: member) {
      if let since = clients[id.client].disconnectedSince {
        emitDisconnection(.gracefulStop, now - since, of: id.client)
      }
      clients[id].status = .halfOpen
      if hostSurvives { notifyClient(of: .closed(id, generation: clients[id].generation), on: id) }
      startPingTimeout(of: id)
    }
  }

  /// Returns whether the member has the connection on which a message has arrived. Otherwise its
  /// host answers with a reset.
  public mutating func acceptsMessage(on id: SubchannelID) -> Bool {
    if clients[id].status == .halfOpen {
      notifyClient(of: .closed(id, generation: clients[id].generation), on: id)
    }
    return clients[id].status == .open
  }

  private func openSubchannels(to member: MemberIndex) -> [SubchannelID] {
    let reaching = clients.indices.filter {
      clients[$0].keepsConnections && loads[clients[$0].load].members.contains(member)
    }
    return reaching.map { SubchannelID($0, member) }.filter { clients[$0].status == .open }
  }

  private mutating func notifyClient(of event: ConnectionEvent, on id: SubchannelID) {
    let connection = clients[id].connection
    if let arrival = engine.send(bytes: Engine.frameBytes, over: connection, .back) {
      return schedule(event, of: id, at: arrival)
    }
    let actor = engine.clientActor(clients[id.client].load)
    engine.hold(
      bytes: Engine.frameBytes, in: connection, .back, for: actor, arrival: event)
  }
}
