import FedsimRaftHost
import FedsimSimKernel

// Tells the connections of faults, and carries out their effects.
extension Engine {
  /// Tells the connections of a change of the network's cuts or losses.
  mutating func updateConnections() {
    for id in connections.ids { updateCut(of: id) }
  }

  mutating func updateCut(of id: ConnectionID) {
    let isHostGone = connections[id].peer == nil && runtimes[connections[id].member].isDestroyed
    let isCut = isHostGone || connections[id].isCut(in: network)
    guard isCut != connections[id].tcp.isCut else { return }
    let (heartbeat, now) = (nextLinkHeartbeat(of: id), now)
    connections.update(id, &network, at: now) {
      if isCut { $0.beginCut(at: now, nextHeartbeat: heartbeat) } else { $0.endCut() }
    }
    carryOutConnectionEffects()
    let ends = [connections[id].member, connections[id].peer].compactMap(\.self)
    let wasEstablished = ends.allSatisfy { members[$0].isUp }
    if isCut, !wasEstablished, !connections[id].isStalled { close(id) }
  }

  /// Ends the connections of `member`, whose process has died. Its next process dials its peers,
  /// but a client that is cut off finds out only when a retransmission is answered with a reset.
  mutating func endConnections(of member: MemberIndex) {
    for id in connections.ids
    where connections[id].member == member || connections[id].peer == member {
      if connections[id].peer == nil { connections[id].tcp.loseRemoteEnd() } else { close(id) }
    }
  }

  /// Leaves `message`, which could not be sent, with its connection. Returns whether that took it.
  mutating func hold(_ message: HeldMessage, in id: ConnectionID) -> Bool {
    let path = connections[id].path(message.direction)
    // A flowing connection stalls only if packet loss has defeated all attempts at the message.
    if connections[id].isFlowing,
      !connections[id].isReliable || network.isSendBufferFull(path, at: now)
    {
      return false
    }
    // No stream leads to a peer that is down.
    guard connections[id].peer == nil || members[connections[id].member].isUp else { return false }
    defer { carryOutConnectionEffects() }
    return connections.hold(message, in: id, &network, at: now)
  }

  mutating func carryOutConnectionEffects() {
    while !connections.effects.isEmpty {
      switch connections.effects.removeFirst() {
      case .startTimer(let id, let time):
        schedule(.connectionTimer(id), for: connections[id].member, at: time, .message)
      case .resume(let id, let messages):
        disruptions.lastRetransmission = now
        if !messages.isEmpty { traceRetransmission(of: id) }
        for message in messages { retransmit(message, over: id) }
      case .lose(let id, let messages):
        for case .raft(let slot) in messages.map(\.content) {
          losePacket(slot, to: connections[id].member)
        }
      case .reset(let id):
        guard let (event, actor) = connections[id].onReset else { continue }
        schedule(wrapped: event, at: now, .client, actor: actor)
      }
    }
  }

  private mutating func retransmit(_ message: HeldMessage, over id: ConnectionID) {
    let (path, kind) = (connections[id].path(message.direction), connections[id].trafficKind)
    guard connections[id].isFlowing,
      let arrival = sendBacklog(bytes: message.bytes, on: path, as: kind)
    else {
      let isHeld = connections.hold(message, in: id, &network, at: now)
      return precondition(isHeld, "a connection has no room for a message that it has held")
    }
    switch message.content {
    case .raft(let slot):
      schedulePacket(slot, bytes: message.bytes, to: connections[id].member, arriving: arrival)
    case .owner(let event, let actor):
      schedule(wrapped: event, at: arrival, .client, actor: actor)
    }
  }

  private func traceRetransmission(of id: ConnectionID) {
    let (origin, member) = (network.source(of: connections[id].paths.out), connections[id].member)
    trace(.retransmitted(between: [origin.region, region(of: member)], in: cluster(of: member)))
  }
}
