import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

// The peer transport, modeled on etcd's rafthttp.
extension Engine {
  /// Sends the Raft messages in `output` to the peers of `steppedMember`, and removes them. The
  /// member's processor is charged for them, and for the write to the WAL.
  public mutating func sendRaftMessages() {
    guard let member = steppedMember else { preconditionFailure("no member has output") }
    var work = SimDuration.zero
    if output.sync != nil, !output.isSyncSkipped {
      work = groups[cluster(of: member)].plan.machine.walWrite
    }
    if !output.messages.isEmpty {
      var messages: [MemberOutput.Outgoing] = []
      swap(&messages, &output.messages)
      for i in messages.indices { send(&messages[i], from: member, addingWorkTo: &work) }
      messages.empty()
      swap(&messages, &output.messages)
    }
    guard work > .zero else { return }
    runtimes[member].processor.markAwake(at: now)
    let done = process(work, at: member)
    members[member].scheduler.readyDoneAt = done
  }

  /// Sends `outgoing`, whose value is arbitrary afterwards.
  private mutating func send(
    _ outgoing: inout MemberOutput.Outgoing, from member: MemberIndex,
    addingWorkTo total: inout SimDuration
  ) {
    let (type, position) = (outgoing.message.type, outgoing.message.to.position)
    if type == .readIndex {
      let context = outgoing.message.entries.first?.data ?? []
      runtimes[member].forwarding.recordForwardedRead(
        context: context, after: members[member].scheduler.lastWait, at: now)
    }
    precondition(runtimes[member].toPeer.indices.contains(position), "a message has no target")
    let cluster = cluster(of: member)
    let target = groups[cluster].member(at: position)
    let bytes = Int(outgoing.message.encodedSize) + Self.frameBytes
    if outgoing.state != nil {
      return sendSnapshot(&outgoing, bytes: bytes, from: member, to: target)
    }
    let isBuffered = runtimes[member].toPeerHops[position].joinFlush(
      isAppend: type == .append, at: now)
    let furtherEntries = outgoing.message.furtherUncommittedEntries
    total += messageWork(in: cluster, isBuffered: isBuffered, furtherEntries: furtherEntries)
    let slot = packets.insert(&outgoing, from: member, sent: now)
    packets[slot].header.isBuffered = isBuffered
    packets[slot].header.furtherEntries = furtherEntries
    let stream = peers.stream(from: member, to: target, ofAppends: type == .append)
    guard let (arrival, path) = connections.sendAtOnce(bytes: bytes, over: stream, .out, at: now)
    else { return holdPacket(slot, bytes: bytes, to: target) }
    countMessage(of: bytes, on: path, as: .raft)
    schedulePacket(slot, bytes: bytes, to: target, arriving: arrival)
  }

  /// Returns the processor time to send or to receive a message.
  ///
  /// A leader sends each new entry in an append of its own, and combines them when its window is
  /// full. An entry is assumed to cost the same in both cases, because a stream encodes little more
  /// than the entries of consecutive appends (rafthttp/msgappv2_codec.go). The committed entries
  /// with which a follower catches up are charged only by their size, in `schedulePacket`.
  @inline(__always) private func messageWork(
    in cluster: ClusterID, isBuffered: Bool, furtherEntries: Int64
  ) -> SimDuration {
    let whole = groups[cluster].plan.machine.message
    let buffered = whole * MachinePlan.bufferedMessagePercent / 100
    return (isBuffered ? buffered : whole) + buffered * furtherEntries
  }

  /// Schedules the packet in `slot` for the time at which the process of `target` has decoded it.
  @inline(__always) mutating func schedulePacket(
    _ slot: UInt32, bytes: Int, to target: MemberIndex, arriving arrival: SimTime
  ) {
    let (sender, position) = (packets[slot].sender, position(of: target))
    let delivery: SimTime
    if packets[slot].header.isAppend {
      let work = groups[cluster(of: sender)].plan.machine.message(carrying: bytes)
      delivery = runtimes[sender].toPeerHops[position].delivery(ofAppend: arrival, work: work)
    } else {
      delivery = runtimes[sender].toPeerHops[position].delivery(ofRaftMessage: arrival)
    }
    schedule(.packetArrived(slot: slot), for: target, at: delivery, .message)
  }

  /// Sends a packet whose own stream is busy, closed or unreliable.
  @inline(never) private mutating func holdPacket(
    _ slot: UInt32, bytes: Int, to target: MemberIndex
  ) {
    let (sender, isAppend) = (packets[slot].sender, packets[slot].header.isAppend)
    let stream = stream(from: sender, to: target, ofAppends: isAppend)
    // The host of a process that is down refuses each message, for which no connection is needed.
    guard connections[stream].isReliable,
      members[target].isUp || connections[stream].isOpen || connections[stream].isCut
    else {
      return sendAsDatagram(slot, bytes: bytes, on: connections[stream].paths.out, to: target)
    }
    let message = HeldMessage(content: .raft(packet: slot), bytes: bytes)
    let isDelayedByCut = connections[stream].isCut || connections[stream].isStalled
    guard peers.hold(message, in: stream, &connections, at: now) else {
      return losePacket(slot, to: target, isNoticed: true)
    }
    if isDelayedByCut { trace(target, .held(packets[slot].outgoing.message)) }
    carryOutConnectionEffects()
  }

  /// The sender takes a lost append as a failure, except in the first 5 s of a cut.
  private mutating func sendAsDatagram(
    _ slot: UInt32, bytes: Int, on path: PathID, to target: MemberIndex
  ) {
    if let arrival = send(bytes: bytes, on: path, as: .raft) {
      return schedulePacket(slot, bytes: bytes, to: target, arriving: arrival)
    }
    let isLong = network.timeSinceCut(of: path, at: now).map { $0 >= .seconds(5) } ?? true
    losePacket(slot, to: target, isNoticed: isLong && packets[slot].header.isAppend)
  }

  /// Discards a packet that will never reach `target`. If that `isNoticed`, the sender's next tick
  /// reports the peer as unreachable (rafthttp, ReportUnreachable).
  mutating func losePacket(_ slot: UInt32, to target: MemberIndex, isNoticed: Bool) {
    let (sender, peer) = (packets[slot].sender, MemberID(position: position(of: target)))
    trace(target, .lost(packets[slot].outgoing.message, sent: packets[slot].sent))
    packets.free(slot)
    guard isNoticed, members[sender].isUp, !runtimes[sender].unreachablePeers.contains(peer) else {
      return
    }
    runtimes[sender].unreachablePeers.append(peer)
  }

  mutating func receivePacket(_ slot: UInt32, at member: MemberIndex) {
    let header = packets[slot].peek()
    digest.combine(header.digestWord)
    if header.isSnapshot, !acceptSnapshot(slot, at: member) {
      return losePacket(slot, to: member, isNoticed: false)
    }
    guard members[member].isUp else {
      return refuseAppend(dropPacket(slot, at: member), at: member)
    }
    if deferIfPaused(member, memberEvent: .packetArrived(slot: slot)) { return }
    let (cluster, sender, peer) = (cluster(of: member), packets[slot].sender, position(of: member))
    let sharesRead = runtimes[sender].toPeerHops[peer][readEndOfAppends: header.isAppend] > now
    let work = messageWork(
      in: cluster, isBuffered: header.isBuffered || sharesRead,
      furtherEntries: header.furtherEntries)
    guard work > .zero || groups[cluster].plan.machine.wakeUp > .zero else {
      return deliverPacket(slot, to: member)
    }
    let done = process(work, at: member)
    if !sharesRead { runtimes[sender].toPeerHops[peer][readEndOfAppends: header.isAppend] = done }
    schedule(.packetProcessed(slot: slot), for: member, at: done, .message)
    guard header.forwardedRequests > 0 else { return }
    // The leader also bears the cost of the client requests that a follower forwards.
    _ = process(groups[cluster].plan.machine.request * header.forwardedRequests, at: member)
  }

  /// Passes the packet in `slot` to the Raft node of `member`.
  mutating func deliverPacket(_ slot: UInt32, to member: MemberIndex) {
    if deferIfPaused(member, memberEvent: .packetProcessed(slot: slot)) { return }
    guard members[member].isUp else {
      _ = dropPacket(slot, at: member)
      return
    }
    let cluster = cluster(of: member)
    if tracesRaft { traceDelivery(of: slot, to: member) }
    packets[slot].deliver(
      to: &members[member], &runtimes[member].forwarding, at: now, &groups[cluster].traces, &output)
    packets.free(slot)
    processOutput(of: member)
  }

  @inline(never) private mutating func traceDelivery(of slot: UInt32, to member: MemberIndex) {
    var message = packets[slot].outgoing.message
    message.from = MemberID(position: position(of: packets[slot].sender))
    trace(member, .delivered(message, sent: packets[slot].sent))
  }

  /// Discards a packet that reached `member` while it was down, and returns its message.
  @discardableResult mutating func dropPacket(_ slot: UInt32, at member: MemberIndex) -> Message {
    let sent = packets[slot].sent
    let message = takeMessage(slot)
    trace(member, .missed(message, sent: sent))
    return message
  }

  private mutating func takeMessage(_ slot: UInt32) -> Message {
    defer { packets.free(slot) }
    return packets[slot].outgoing.message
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
    _ snapshot: inout MemberOutput.Outgoing, bytes: Int, from member: MemberIndex,
    to target: MemberIndex
  ) {
    let position = position(of: target)
    let path = runtimes[member].toPeer[position]
    guard let arrival = send(bytes: bytes, on: path, as: .raft, isBulk: true) else {
      trace(target, .lost(snapshot.message, sent: now))
      let report = MemberTimer.snapshotReported(position: Int16(position), succeeded: false)
      let timeout = groups[cluster(of: member)].plan.peerDialTimeout
      return schedule(timer: report, for: member, at: now + timeout, .message)
    }
    let written = members[target].disk.write(bytes, at: now)
    let slot = packets.insert(&snapshot, from: member, sent: now)
    packets[slot].incarnations = (members[member].incarnation, members[target].incarnation)
    schedule(.packetArrived(slot: slot), for: target, at: max(arrival, written), .message)
  }

  /// Returns whether the snapshot in `slot` is delivered: `target` has neither restarted nor been
  /// cut off since it was sent. Its sender learns the outcome from the response, or times out.
  private mutating func acceptSnapshot(_ slot: UInt32, at target: MemberIndex) -> Bool {
    let packet = packets[slot]
    let (cluster, position) = (cluster(of: target), position(of: target))
    let sender = groups[cluster].member(of: packet.outgoing.message.from)
    let isCut = !network.passesPackets(connections[stream(from: sender, to: target)].paths)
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

extension Message {
  /// The number of uncommitted entries after the first, if this is an append.
  @inline(__always) fileprivate var furtherUncommittedEntries: Int64 {
    guard type == .append, entries.count > 1 else { return 0 }
    let committed = max(0, Int64(commit.rawValue) - Int64(index.rawValue))
    return max(0, Int64(entries.count) - committed - 1)
  }
}
