import FedsimFederation
import FedsimSimEngine
import FedsimSimKernel

// What the agents and the observers learn of the messages and the connections between clusters.
extension FederationState {
  mutating func send(
    _ message: AgentMessage, from cluster: ClusterID, to peer: ClusterID, _ cause: TrafficCause,
    _ engine: inout Engine
  ) {
    checker.checkMessage(message, from: cluster, to: peer, engine)
    let departure = transport.send(message, from: cluster, to: peer, cause, &engine)
    observe(.init(from: cluster, to: peer, message: message), departure, engine)
  }

  /// Delivers the message in packet slot `slot` to its agent, unless the agent is down.
  mutating func deliverMessage(_ slot: UInt32, _ engine: inout Engine) {
    let packet = transport.takePacket(slot, &engine)
    if packet.heldSince != nil { observe(packet, .arrives(at: engine.now), engine) }
    guard transport.refreshAgentIfRunning(packet.to, engine) else { return }
    if transport.isFull[packet.to], !transport.agents[packet.to].isServing,
      let refusal = packet.message.refusal
    {
      _ = transport.send(refusal, from: packet.to, to: packet.from, .control, &engine)
      return
    }
    stepAgent(packet.to, .message(packet.message, from: packet.from), &engine)
  }

  mutating func discardMessage(_ slot: UInt32, _ engine: inout Engine) {
    observe(transport.takePacket(slot, &engine), .lost, engine)
  }

  /// Tells the trace and the checker what has become known of `packet`.
  @inline(__always) private mutating func observe(
    _ packet: FederationTransport.Envelope, _ fate: FederationTransport.Departure, _ engine: Engine
  ) {
    if engine.tracesSystem { trace(packet, fate, engine) }
    guard case .write(let write) = packet.message, case .arrives(let arrival) = fate else { return }
    let oneWay = arrival - (packet.heldSince ?? engine.now)
    checker.clock.recordCall(write, from: packet.from, oneWay: oneWay, setup, at: engine.now)
  }

  /// Tells the agent whose `connection` has failed. Users wait for their own timeouts.
  mutating func reportFailure(of connection: ClusterConnection, _ engine: inout Engine) {
    let (client, server) = (connection.client, connection.server)
    guard transport.refreshAgentIfRunning(client, engine) else { return }
    switch connection.purpose {
    case .watch: stepAgent(client, .watchConnectionFailed(server), &engine)
    case .calls: stepAgent(client, .callConnectionFailed(server), &engine)
    case .forwards: break
    }
  }

  /// Tells the controllers of `cluster`, if they still run, that they have lost all connections.
  mutating func reportEndedConnections(of cluster: ClusterID, _ engine: inout Engine) {
    for peer in setup.peers(of: cluster) {
      stepAgent(cluster, .watchConnectionFailed(peer), &engine)
      stepAgent(cluster, .callConnectionFailed(peer), &engine)
    }
  }

  /// Tells the mirror of `origin` in `cluster` of the latest part of a message that has arrived, so
  /// that it does not take a slow transfer for a dead stream.
  mutating func reportPartialData(
    from origin: ClusterID, to cluster: ClusterID, _ engine: inout Engine
  ) {
    let connection = ClusterConnection(.watch, from: cluster, to: origin)
    guard let time = transport.network.state(of: connection, engine)?.lastPartialResponse,
      time > .zero
    else { return }
    stepAgent(cluster, .watchDataArrived(from: origin, at: min(time, engine.now)), &engine)
  }
}
