import FedsimRaftHost
import FedsimSimKernel

// Runs the connections' state machines against the network and the clock.
extension Engine {
  private var connectionIDs: some Sequence<ConnectionID> {
    connections.indices.lazy.map(ConnectionID.init)
  }

  mutating func addConnection(
    over paths: RoundTripPath, from peer: MemberIndex?, to member: MemberIndex, isReliable: Bool,
    _ settings: HostedConnection.TCP.Settings
  ) -> ConnectionID {
    var settings = settings
    if !isReliable { settings.capacity = 0 }
    let host = Draws(seed: seed, .tickPhase, network.source(of: paths.out).key, 4)
    let timers = KernelTimers(uptime: host.phase(below: .seconds(3_600)))
    connections.append(
      HostedConnection(
        tcp: TCPConnection(settings, timers: timers), paths: paths, peer: peer, member: member,
        isReliable: isReliable))
    let id = ConnectionID(connections.count - 1)
    updateCut(of: id)
    return id
  }

  /// Tells the connections of a change of the network's cuts or losses.
  mutating func updateConnections() {
    for id in connectionIDs { updateCut(of: id) }
  }

  private mutating func updateCut(of id: ConnectionID) {
    let isHostGone = connections[id].peer == nil && runtimes[connections[id].member].isDestroyed
    let isCut = isHostGone || connections[id].isCut(in: network)
    guard isCut != connections[id].tcp.isCut else { return }
    guard isCut else { return update(id) { tcp, _ in tcp.endCut() } }
    let heartbeat = nextLinkHeartbeat(of: id)
    update(id) { tcp, now in tcp.beginCut(at: now, nextHeartbeat: heartbeat) }
    let ends = [connections[id].member, connections[id].peer].compactMap(\.self)
    let wasEstablished = ends.allSatisfy { members[$0].isUp }
    if !wasEstablished, !isStalled(id) { close(id) }
  }

  /// Ends the connections of `member`, whose process has died. Its next process dials its peers,
  /// but a client that is cut off finds out only when a retransmission is answered with a reset.
  mutating func endConnections(of member: MemberIndex) {
    for id in connectionIDs
    where connections[id].member == member || connections[id].peer == member {
      if connections[id].peer == nil { connections[id].tcp.loseRemoteEnd() } else { close(id) }
    }
  }

  /// Leaves `message`, which could not be sent, with its connection. Returns whether that took it.
  mutating func hold(_ message: HeldMessage, in id: ConnectionID) -> Bool {
    let path = connections[id].path(message.direction)
    // A flowing connection stalls only if packet loss has defeated all attempts at the message.
    if isFlowing(id), !connections[id].isReliable || network.isSendBufferFull(path, at: now) {
      return false
    }
    // No stream leads to a peer that is down.
    guard connections[id].peer == nil || members[connections[id].member].isUp else { return false }
    return enqueue(message, in: id)
  }

  private mutating func enqueue(_ message: HeldMessage, in id: ConnectionID) -> Bool {
    let roundTrip = network.roundTrip(of: connections[id].paths.out)
    // Headers take no room in a socket.
    let bytes = message.bytes - Self.frameBytes
    return update(id) { tcp, now in tcp.hold(message, bytes: bytes, roundTrip: roundTrip, at: now) }
  }

  /// Handles the timer of a connection, unless it has been stopped or moved.
  mutating func fireTimer(of id: ConnectionID) {
    guard connections[id].tcp.deadline == now else { return }
    let roundTrip = network.roundTrip(of: connections[id].paths.out)
    switch update(id, { tcp, now in tcp.fireTimer(roundTrip: roundTrip, at: now) }) {
    case .deliver(let messages, let isNew):
      disruptions.lastRetransmission = now
      if !isNew, connections[id].isReliable { shrinkWindows(of: id, holding: messages) }
      if !messages.isEmpty { traceRetransmission(of: id) }
      for message in messages { retransmit(message, over: id) }
    case .lose(let messages):
      discard(messages, of: id)
      guard let (event, actor) = connections[id].onReset else { return }
      schedule(wrapped: event, at: now, .client, actor: actor)
    case nil: break
    }
  }

  private mutating func retransmit(_ message: HeldMessage, over id: ConnectionID) {
    let (path, kind) = (connections[id].path(message.direction), connections[id].trafficKind)
    guard isFlowing(id), let arrival = sendBacklog(bytes: message.bytes, on: path, as: kind) else {
      let isHeld = enqueue(message, in: id)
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

  /// Shrinks the congestion window of each end that has timed out. If the connection holds no
  /// messages, its own heartbeat has done so.
  private mutating func shrinkWindows(of id: ConnectionID, holding messages: [HeldMessage]) {
    let directions = messages.isEmpty ? [.out] : messages.map(\.direction)
    for direction in [ConnectionDirection.out, .back] where directions.contains(direction) {
      network.beginRecovery(of: connections[id].path(direction), at: now)
    }
  }

  /// Discards the `messages` and the congestion windows of a connection that has ended.
  mutating func discard(_ messages: [HeldMessage], of id: ConnectionID) {
    for path in connections[id].dataPaths { network.endRecovery(of: path) }
    for case .raft(let slot) in messages.map(\.content) {
      losePacket(slot, to: connections[id].member)
    }
  }

  /// Passes an input to a connection, schedules its timer, and tells the network of its state.
  mutating func update<Result>(
    _ id: ConnectionID, _ input: (inout HostedConnection.TCP, SimTime) -> Result
  ) -> Result {
    let (now, previous, wasFlowing) = (now, connections[id].tcp.deadline, isFlowing(id))
    let result = input(&connections[id].tcp, now)
    if isFlowing(id) != wasFlowing {
      for path in connections[id].dataPaths { network.setBlocked(wasFlowing, path) }
    }
    guard let deadline = connections[id].tcp.deadline, deadline != previous || deadline == now
    else { return result }
    schedule(.connectionTimer(id), for: connections[id].member, at: deadline, .message)
    let paths = connections[id].paths
    for path in [paths.out, paths.back] { network.recordStall(of: path, until: deadline, at: now) }
    return result
  }
}
