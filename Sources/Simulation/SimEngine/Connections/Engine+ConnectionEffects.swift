import FedsimRaftHost
import FedsimSimKernel

// Tells the connections of faults, and carries out their effects.
extension Engine {
  /// Tells the connections of a change of the network's cuts or losses.
  mutating func updateConnections() {
    for id in connections.ids {
      let heartbeat = PeerTransport.nextHeartbeat(of: id, in: connections, at: now)
      connections.updateCut(of: id, heartbeat: heartbeat, at: now)
    }
    carryOutConnectionEffects()
  }

  /// Ends the connections of `member`, whose process has died. A client that is cut off finds out
  /// only when a retransmission is answered with a reset.
  mutating func endConnections(of member: MemberIndex) {
    peers.stop(member, &connections, at: now)
    for id in connections.ids
    where connections[id].isOfClient && connections[id].member == member
      && !connections[id].isFlowing
    {
      connections.update(id, at: now) { connection, _, _ in connection.endReader() }
    }
    carryOutConnectionEffects()
  }

  mutating func carryOutConnectionEffects() {
    while let (id, effect) = connections.effects.popFirst() {
      let member = connections[id].member
      switch effect {
      case .startTimer(let time): schedule(.connectionTimer(id), for: member, at: time, .message)
      case .output(.arrives(let message, let time)): deliver(message, over: id, at: time)
      case .output(.lost(let message)): discard(message, of: id)
      case .output(.resumed(let heldMessages)):
        disruptions.lastRetransmission = now
        guard heldMessages, !connections[id].isRemote else { continue }
        let origin = network.source(of: connections[id].paths.out).region
        trace(.retransmitted(between: [origin, region(of: member)], in: cluster(of: member)))
      case .output(let output):
        switch connections[id].role {
        case .stream, .pipeline: peers.handle(output, of: id, &connections, at: now)
        case .client(let event, let actor), .remote(let event, let actor):
          if case .dialEnded(.connected) = output { continue }
          connections.close(id, at: now)
          schedule(wrapped: event, at: now, .client, actor: actor)
        }
      }
    }
  }

  private mutating func deliver(_ message: HeldMessage, over id: ConnectionID, at time: SimTime) {
    let path = connections[id].path(message.direction)
    switch message.content {
    case .raft(let slot):
      countMessage(of: message.bytes, on: path, as: .raft)
      schedulePacket(slot, bytes: message.bytes, to: connections[id].member, arriving: time)
    case .owner(let event, let eventClass, let actor, let kind):
      if let kind { countMessage(of: message.bytes, on: path, as: kind) }
      schedule(wrapped: event, at: time, eventClass, actor: actor)
    case .linkHeartbeat: break
    }
  }

  private mutating func discard(_ message: HeldMessage, of id: ConnectionID) {
    switch message.content {
    case .raft(let slot): losePacket(slot, to: connections[id].member, isNoticed: true)
    case .owner(_, _, let actor, _):
      guard message.expiresAt < now || connections[id].isRemote, let event = message.onExpiry
      else { return }
      schedule(wrapped: event, at: now, .client, actor: actor)
    case .linkHeartbeat: break
    }
  }
}
