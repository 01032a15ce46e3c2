import FedsimFederation
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

// The messages between agents.
extension FederationTransport {
  /// A message in flight between two agents.
  struct Envelope: Sendable {
    let from: ClusterID
    let to: ClusterID
    let message: AgentMessage
    /// The time at which it was sent, if its connection has had to hold it.
    var heldSince: SimTime?
  }

  /// What is known of a message when it is sent.
  enum Departure: Sendable {
    case arrives(at: SimTime)
    /// Its connection will report its arrival or its loss.
    case held
    case lost
  }

  /// Returns the network path between the agents of two clusters; nil if they are not peers.
  func path(from a: ClusterID, to b: ClusterID) -> PathID? { network.path(from: a, to: b) }

  /// Sends `message`. If a partition refuses it, the sender receives the refusal after one round
  /// trip.
  mutating func send(
    _ message: AgentMessage, from a: ClusterID, to b: ClusterID, _ cause: TrafficCause,
    _ engine: inout Engine
  ) -> Departure {
    guard let path = path(from: a, to: b) else { return .lost }
    let packet = Envelope(from: a, to: b, message: message)
    if engine.network.isCut(path), refuse(packet, &engine) { return .lost }
    let (bytes, kind) = (message.wireBytes, TrafficKind.federation(cause))
    let arrival: SimTime?
    switch MessageRoute(of: message, from: a, to: b, cause, detector) {
    case .datagram: arrival = engine.sendDatagram(bytes: bytes, on: path, as: kind)
    case .swim: arrival = engine.send(bytes: bytes, on: path, as: kind, isAlone: true)
    case .connection(let connection, let direction):
      let copies = connection.purpose == .watch ? watchers : 1
      arrival = network.sendAtOnce(
        bytes: bytes, copies: copies, over: connection, direction, as: kind, &engine)
      if arrival == nil { return hold(packet, in: connection, direction, as: kind, &engine) }
    }
    guard let arrival else { return .lost }
    scheduleArrival(packet, at: arrival, &engine)
    return .arrives(at: arrival)
  }

  /// Answers `packet` with an error if a partition refuses it. Returns whether that is the case.
  private mutating func refuse(_ packet: Envelope, _ engine: inout Engine) -> Bool {
    guard let delay = network.refusalTime(from: packet.from, to: packet.to, engine) else {
      return false
    }
    if let refusal = packet.message.refusal {
      let answer = Envelope(from: packet.to, to: packet.from, message: refusal)
      scheduleArrival(answer, at: engine.now + delay, &engine)
    }
    return true
  }

  /// Leaves `packet` with its connection. A call that times out before a socket has taken it is
  /// never sent.
  private mutating func hold(
    _ packet: Envelope, in connection: ClusterConnection, _ direction: ConnectionDirection,
    as kind: TrafficKind, _ engine: inout Engine
  ) -> Departure {
    var packet = packet
    packet.heldSince = engine.now
    let slot = packets.insert(packet)
    var held = RemoteMessage(
      bytes: packet.message.wireBytes, as: kind,
      arrival: FederationEvent.messageArrived(slot: slot),
      .message, actor: engine.agentActor(packet.to))
    held.onLoss = .messageLost(slot: slot)
    if connection.purpose == .calls { held.expiry = engine.now + callTimeout }
    if network.hold(held, in: connection, direction, &engine) { return .held }
    _ = packets.remove(slot)
    return .lost
  }

  private mutating func scheduleArrival(
    _ packet: Envelope, at arrival: SimTime, _ engine: inout Engine
  ) {
    let event = FederationEvent.messageArrived(slot: packets.insert(packet))
    engine.schedule(event, at: arrival, .message, actor: engine.agentActor(packet.to))
  }

  /// Removes and returns the packet in `slot`, and adds it to the run's digest.
  mutating func takePacket(_ slot: UInt32, _ engine: inout Engine) -> Envelope {
    guard let packet = packets.remove(slot) else { preconditionFailure("a packet arrived twice") }
    engine.addToDigest(packet.message.digestWord)
    engine.addToDigest(UInt64(packet.message.wireBytes))
    return packet
  }
}
