import Federation
import KeyValue
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import SimNetwork
import Workloads

extension Engine {
  mutating func clusterName(_ g: ClusterID) -> String { groups[g].plan.name }

  /// Values and backends below these need no look at the limits.
  private static let smallValue: UInt32 = 1 << 20
  private static let quotaMargin: Int64 = 1 << 25

  /// Whether clients can connect to member `m`.
  mutating func isServing(_ m: MemberPlace) -> Bool {
    members[m].isUp && members[m].isServing && !runtimes[m].isDraining
  }

  /// Returns when the processor of member `m` will be done with work that arrives now.
  mutating func process(_ cost: SimDuration, at m: MemberPlace) -> SimTime {
    let (now, g) = (now, runtimes[m].group)
    guard groups[g].pool != nil else { return runtimes[m].processor.admit(at: now, cost: cost) }
    return runtimes[m].processor.admit(at: now) { ready in
      groups[g].pool?.admit(at: ready, cost: cost) ?? ready
    }
  }

  /// Returns when member `m` is done with values of `bytes` that it begins to copy at `time`.
  mutating func copy(_ bytes: Int, at m: MemberPlace, from time: SimTime) -> SimTime {
    let work = groups[runtimes[m].group].plan.machine.request(carrying: bytes)
    guard work > .zero else { return time }
    return runtimes[m].copying.admit(at: time, cost: work)
  }

  mutating func scheduleTick(_ m: MemberPlace, after delay: SimDuration) {
    agenda.schedule(
      .tick(member: m, incarnation: members[m].incarnation), at: now + delay, .timer,
      actor: ActorID(m))
  }

  /// Keeps an event for a paused member until it runs again; false when it is not paused.
  mutating func deferIfPaused(_ m: MemberPlace, _ event: Event) -> Bool {
    guard runtimes[m].isPaused else { return false }
    runtimes[m].deferred.append(event)
    return true
  }

  mutating func send(_ m: MemberPlace, _ i: Int) {
    let position = Int(output.messages[i].message.to.rawValue) - 1
    guard position >= 0, position < runtimes[m].toPeer.count else { return }
    let bytes = Int(output.messages[i].message.encodedSize) + Self.frameBytes
    let isAppend = output.messages[i].message.type == .append
    let stream = isAppend ? runtimes[m].appendsToPeer[position] : runtimes[m].toPeer[position]
    let target = groups[runtimes[m].group].member(at: position)
    recorder.sent(
      .raft, from: runtimes[m].station.region, to: runtimes[target].station.region,
      bytes: bytes, at: now)
    if output.messages[i].state != nil { return sendSnapshot(m, i, to: position, bytes: bytes) }
    guard case .arrives(let arrival) = network.send(on: stream, bytes: bytes, at: now) else {
      if isAppend { noteUnreached(position, from: m) }
      if follower != nil { follow(target, .lost(output.messages[i].message)) }
      return
    }
    let slot = packets.insert(
      Packet(
        message: output.messages[i].message, target: target, sent: now,
        way: output.messages[i].way, state: output.messages[i].state))
    let delivery =
      isAppend
      ? runtimes[m].toPeerHops[position].delivery(
        ofAppend: arrival,
        work: groups[runtimes[m].group].plan.machine.message(carrying: bytes))
      : runtimes[m].toPeerHops[position].delivery(of: arrival)
    agenda.schedule(.packetArrived(slot), at: delivery, .message, actor: ActorID(target))
  }

  /// An append to `position` did not leave. Unless its connection is only silent as yet, Raft is
  /// told with the next tick (etcd rafthttp, ReportUnreachable).
  private mutating func noteUnreached(_ position: Int, from m: MemberPlace) {
    let silence = network.silence(of: runtimes[m].appendsToPeer[position], at: now)
    guard silence ?? .seconds(5) >= .seconds(5), !runtimes[m].unreached.contains(position)
    else { return }
    runtimes[m].unreached.append(position)
  }

  /// An append reached a host on which no process listens: the refusal goes back, unless the host
  /// is gone too (etcd rafthttp, ReportUnreachable).
  mutating func refuse(_ packet: Packet) {
    let (target, message) = (packet.target, packet.message)
    let g = runtimes[target].group
    guard message.type == .append, !runtimes[target].isHostGone else { return }
    let position = Int(message.from.rawValue) - 1
    guard runtimes[target].toPeer.indices.contains(position) else { return }
    let sender = groups[g].member(at: position)
    let way = network.medianDelay(of: runtimes[target].toPeer[position])
    agenda.schedule(
      .appendRefused(
        member: sender, incarnation: members[sender].incarnation,
        by: Int16(groups[g].position(of: target))),
      at: now + way, .message, actor: ActorID(sender))
  }

  mutating func scheduleRetry(_ m: MemberPlace) {
    guard let retry = output.readRetry, runtimes[m].retryScheduled == nil else { return }
    let time = max(retry, now)
    runtimes[m].retryScheduled = time
    agenda.schedule(
      .readRetry(member: m, incarnation: members[m].incarnation), at: time, .timer,
      actor: ActorID(m))
  }

  mutating func note(_ kind: TimelineEvent.Kind, _ m: MemberPlace, _ term: Term = 0) {
    recorder.timeline(
      TimelineEvent(
        time: now.nanoseconds, kind: kind, cluster: groups[runtimes[m].group].plan.name,
        subject: runtimes[m].name, term: term.rawValue))
  }

  /// Has history forgotten that is two compaction periods old, as an API server asks.
  mutating func compact(_ g: ClusterID) {
    guard let period = groups[g].plan.compactEvery else { return }
    if let leader = groups[g].watch.leader, members[leader].isUp {
      let revision = groups[g].revisionAtCompaction
      groups[g].revisionAtCompaction = members[leader].store.revision
      if revision > members[leader].store.groupCompactedRevision {
        proposeAside(.compact(revision), request: .none, at: leader)
      }
    }
    agenda.schedule(
      .compaction(group: g), at: now + period, .control, actor: ActorID(groups[g].firstMember))
  }

  mutating func scheduleExpiry(_ m: MemberPlace) {
    guard !runtimes[m].hasExpiry, let deadline = runtimes[m].open.nextDeadline else { return }
    runtimes[m].hasExpiry = true
    agenda.schedule(
      .memberExpiry(member: m), at: max(deadline, now), .timer, actor: ActorID(m))
  }

  /// Proposes a write that no client waits for. It may come while another output of the same member
  /// is being processed, so it has an event of its own.
  mutating func proposeAside(
    _ command: Command, request: MemberRequestID, at m: MemberPlace, after work: SimDuration = .zero
  ) {
    let slot = proposals.insert(Proposal(command: command, request: request))
    agenda.schedule(
      .proposal(slot), at: now + work + groups[runtimes[m].group].plan.machine.request, .client,
      actor: ActorID(m))
  }

  /// Whether a put of `value` at `m` may meet a limit.
  mutating func mayMeetLimit(_ value: Value, at m: MemberPlace) -> Bool {
    value.sizeInBytes > Self.smallValue
      || members[m].store.backendSize + Self.quotaMargin > members[m].store.options.quotaInBytes
  }

  mutating func spaceAlarm(_ m: MemberPlace) -> Command {
    let member = groups[runtimes[m].group].memberID(of: m).rawValue
    return .alarm(AlarmRequest(StoreAlarm(member: member, .noSpace), isRaised: true))
  }

  mutating func groupRegion(_ g: ClusterID) -> Int {
    runtimes[groups[g].firstMember].station.region
  }

  mutating func region(ofServicesAt place: Int) -> Int {
    place < groups.count ? groupRegion(ClusterID(place)) : place - groups.count
  }

  /// The service that a name leads to.
  mutating func finalService(_ service: ServiceID) -> ServiceID {
    plan.federation?.services[service].alias.map { ServiceID($0) } ?? service
  }

  /// Services whose pods a hub has run.
  mutating func servicesWithPods() -> [ServiceID] {
    let services = plan.federation?.services ?? []
    return services.indices.filter { services[$0].replicas != nil }.map { ServiceID($0) }
  }
}
