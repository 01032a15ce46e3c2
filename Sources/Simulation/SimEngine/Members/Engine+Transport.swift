import Plans
import RaftCore
import RaftHost
import SimKernel
import SimNetwork

/// A Raft message in flight between two members.
struct Packet: Sendable {
  /// The facts that are needed on arrival, which can be read without copying the message.
  struct Header: Sendable {
    /// The fields of the message that are added to the run's digest.
    let digestWord: UInt64
    /// The number of client requests that a follower forwards with the message.
    let forwardedRequests: Int64
    let isSnapshot: Bool
  }

  let header: Header
  let outgoing: MemberOutput.Outgoing
  let sent: SimTime
  /// For a snapshot, the incarnations that its sender and its target had when it was sent.
  var incarnations: (sender: UInt32, target: UInt32) = (0, 0)

  @inline(__always) init(_ outgoing: consuming MemberOutput.Outgoing, sent: SimTime) {
    let (type, count) = (outgoing.message.type, outgoing.message.entries.count)
    let head =
      UInt64(type.rawValue) | outgoing.message.from.rawValue << 8
      | outgoing.message.term.rawValue << 24
    let body = outgoing.message.index.rawValue << 40 ^ outgoing.message.commit.rawValue << 16
    header = Header(
      digestWord: head ^ body ^ UInt64(count) << 4 ^ (outgoing.message.reject ? 1 << 63 : 0),
      forwardedRequests: type == .propose ? Int64(count) : 0, isSnapshot: outgoing.state != nil)
    (self.outgoing, self.sent) = (outgoing, sent)
  }
}

// The peer transport, modeled on etcd's rafthttp.
extension Engine {
  /// Sends the Raft messages in `output` to the peers of `steppedMember`.
  public mutating func sendRaftMessages() {
    guard let member = steppedMember else { preconditionFailure("no member has output") }
    for i in 0..<output.messages.count { sendMessage(i, from: member) }
  }

  private mutating func sendMessage(_ i: Int, from member: MemberIndex) {
    let (type, position) = (output.messages[i].message.type, output.messages[i].message.to.position)
    if type == .readIndex {
      let context = output.messages[i].message.entries.first?.data ?? []
      runtimes[member].forwarding.recordForwardedRead(context: context, at: now)
    }
    precondition(runtimes[member].toPeer.indices.contains(position), "a message has no target")
    let cluster = cluster(of: member)
    let target = groups[cluster].member(at: position)
    let bytes = Int(output.messages[i].message.encodedSize) + Self.frameBytes
    if output.messages[i].state != nil {
      return sendSnapshot(output.messages[i], bytes: bytes, from: member, to: target)
    }
    guard
      let delivery = type == .append
        ? sendAppend(bytes: bytes, from: member, toPosition: position)
        : send(bytes: bytes, from: member, to: target)
    else {
      let message = output.messages[i].message
      return trace(target, .lost(message))
    }
    let slot = packets.insert(Packet(output.messages[i], sent: now))
    schedule(.packetArrived(slot: slot), for: target, at: delivery, .message)
  }

  /// Sends log entries over their own connection, and returns when the peer has decoded them. If
  /// they are lost on a connection that is broken or has been silent for 5 s, the next tick reports
  /// the peer as unreachable (rafthttp, ReportUnreachable).
  private mutating func sendAppend(
    bytes: Int, from member: MemberIndex, toPosition position: Int
  ) -> SimTime? {
    let path = runtimes[member].appendsToPeer[position]
    if let arrival = send(bytes: bytes, on: path, as: .raft) {
      let work = groups[cluster(of: member)].plan.machine.message(carrying: bytes)
      return runtimes[member].toPeerHops[position].delivery(ofAppend: arrival, work: work)
    }
    let peer = MemberID(position: position)
    if network.timeSinceCut(of: path, at: now) ?? .seconds(5) >= .seconds(5),
      !runtimes[member].unreachablePeers.contains(peer)
    {
      runtimes[member].unreachablePeers.append(peer)
    }
    return nil
  }

  mutating func receivePacket(_ slot: UInt32, at member: MemberIndex) {
    guard let header = packets[slot]?.header else { preconditionFailure("a packet arrived twice") }
    digest.combine(header.digestWord)
    if header.isSnapshot, !acceptSnapshot(slot, at: member) {
      let message = takePacket(slot).outgoing.message
      return trace(member, .lost(message))
    }
    guard members[member].isUp else {
      return refuseAppend(dropPacket(slot, at: member), at: member)
    }
    if deferIfPaused(member, memberEvent: .packetArrived(slot: slot)) { return }
    let cluster = cluster(of: member)
    let work = groups[cluster].plan.machine.message
    guard work > .zero || groups[cluster].plan.machine.wakeUp > .zero else {
      return deliverPacket(slot, to: member)
    }
    schedule(.packetProcessed(slot: slot), for: member, at: process(work, at: member), .message)
    guard header.forwardedRequests > 0 else { return }
    // The leader also bears the cost of the client requests that a follower forwards.
    let requests = groups[cluster].plan.machine.request * header.forwardedRequests
    runtimes[member].processor.occupy(requests)
  }

  /// Passes the packet in `slot` to the Raft node of `member`.
  mutating func deliverPacket(_ slot: UInt32, to member: MemberIndex) {
    if deferIfPaused(member, memberEvent: .packetProcessed(slot: slot)) { return }
    guard members[member].isUp else {
      _ = dropPacket(slot, at: member)
      return
    }
    let packet = takePacket(slot)
    runtimes[member].forwarding.recordReceived(packet.outgoing.message, at: now)
    stepRoutinely(member) {
      $0.receive(
        packet.outgoing.message, sent: packet.sent, way: packet.outgoing.way,
        state: packet.outgoing.state, at: $1, books: &$2, output: &$3)
    }
  }

  /// Discards a packet that reached `member` while it was down, and returns its message.
  @discardableResult mutating func dropPacket(_ slot: UInt32, at member: MemberIndex) -> Message {
    let message = takePacket(slot).outgoing.message
    trace(member, .missed(message))
    return message
  }

  @inline(__always) private mutating func takePacket(_ slot: UInt32) -> Packet {
    guard let packet = packets.remove(slot) else { preconditionFailure("a packet arrived twice") }
    return packet
  }

  /// Returns "connection refused" to the sender of an append, if the host of `member` is up.
  private mutating func refuseAppend(_ message: Message, at member: MemberIndex) {
    guard message.type == .append, !runtimes[member].isHostDown else { return }
    let sender = groups[cluster(of: member)].member(of: message.from)
    let delay = network.medianDelay(of: runtimes[member].toPeer[message.from.position])
    let refusal = MemberTimer.appendRefused(position: Int16(position(of: member)))
    schedule(timer: refusal, for: sender, at: now + delay, .message)
  }

  // MARK: Snapshots

  /// Sends a snapshot over a connection of its own, behind other snapshots but beside the message
  /// stream. It arrives when its target has written it to disk (rafthttp, snapshotHandler).
  private mutating func sendSnapshot(
    _ snapshot: MemberOutput.Outgoing, bytes: Int, from member: MemberIndex, to target: MemberIndex
  ) {
    let position = position(of: target)
    let path = runtimes[member].toPeer[position]
    guard let arrival = send(bytes: bytes, on: path, as: .raft, isBulk: true) else {
      trace(target, .lost(snapshot.message))
      let report = MemberTimer.snapshotReported(position: Int16(position), succeeded: false)
      let timeout = groups[cluster(of: member)].plan.peerDialTimeout
      return schedule(timer: report, for: member, at: now + timeout, .message)
    }
    let written = members[target].disk.write(bytes, at: now)
    var packet = Packet(snapshot, sent: now)
    packet.incarnations = (members[member].incarnation, members[target].incarnation)
    let slot = packets.insert(packet)
    schedule(.packetArrived(slot: slot), for: target, at: max(arrival, written), .message)
  }

  /// Returns whether the snapshot in `slot` is delivered: `target` has neither restarted nor been
  /// cut off since it was sent. Its sender learns the outcome from the response, or times out.
  private mutating func acceptSnapshot(_ slot: UInt32, at target: MemberIndex) -> Bool {
    guard let packet = packets[slot] else { preconditionFailure("a packet arrived twice") }
    let (cluster, position) = (cluster(of: target), position(of: target))
    let sender = groups[cluster].member(of: packet.outgoing.message.from)
    let isCut = network.isCut(runtimes[sender].toPeer[position])
    let isSameProcess = isUp(target, incarnation: packet.incarnations.target)
    let back = runtimes[target].toPeer[self.position(of: sender)]
    let isAnswered = !isCut && !network.isCut(back)
    let delay = isAnswered ? network.medianDelay(of: back) : groups[cluster].plan.peerDialTimeout
    let report = MemberTimer.snapshotReported(
      position: Int16(position), succeeded: isSameProcess && isAnswered)
    schedule(
      .timer(report, incarnation: packet.incarnations.sender), for: sender, at: now + delay,
      .message)
    return isSameProcess && !isCut
  }
}

extension GroupPlan {
  /// The time for which etcd tries to connect to a peer (server/config/config.go, PeerDialTimeout).
  var peerDialTimeout: SimDuration { .seconds(1) + electionTimeout }

  /// How the members reconnect. etcd 3.4 closes a peer connection after 5 s without data (rafthttp,
  /// ConnReadTimeout). From 3.5 on, that timeout is set on a dialer that net/http ignores
  /// (client/pkg/transport/timeout_transport.go), which leaves TCP's ten keepalive periods of 30 s.
  var peerRedial: Redial {
    Redial(attempt: peerDialTimeout, patience: .seconds(version.minor < 5 ? 5 : 300))
  }
}
