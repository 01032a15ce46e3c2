import KeyValue
import Plans
import RaftCore
import RaftHost
import SimKernel
import SimNetwork
import Statistics

extension Leases {
  /// A keepalive goes on: to the lessor here, to the leader's, or back.
  mutating func renew(_ slot: UInt32, _ clients: inout Clients, _ engine: inout Engine) {
    guard let renewal = renewals[slot] else { return }
    let m = renewal.member
    guard clients.isOpen(renewal.operation, at: m), engine.members[m].isUp else {
      _ = renewals.remove(slot)
      return
    }
    let place = renewal.stage == .toLeader ? renewal.leader : m
    if engine.deferIfPaused(place, .renewal(slot)) { return }
    switch renewal.stage {
    case .waiting: askLessor(slot, renewal, at: m, &clients, &engine)
    case .toLeader: meetLessor(slot, at: renewal.leader, &clients, &engine)
    case .back: endRenewal(slot, renewal, at: m, &clients, &engine)
    }
  }

  private mutating func askLessor(
    _ slot: UInt32, _ renewal: Renewal, at m: MemberPlace, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    let (now, g) = (engine.now, engine.runtimes[m].group)
    let known = engine.members[m].knownLeader
    guard known != .none else {
      // etcd v3_server.go, waitLeader.
      let plan = engine.groups[g].plan
      return retry(slot, at: m, after: plan.heartbeat * Int64(plan.electionTicks), &engine)
    }
    let leader = engine.groups[g].member(of: known)
    renewals[slot]?.leader = leader
    renewals[slot]?.left = now
    if leader == m { return meetLessor(slot, at: m, &clients, &engine) }
    renewals[slot]?.stage = .toLeader
    let isConnected = lessors[m].asked.map {
      $0.leader == leader && now - $0.at < Lessor.idleLimit
    }
    lessors[m].asked = (leader, now)
    sendRenewal(slot, from: m, to: leader, dials: isConnected != true, &engine)
  }

  private mutating func sendRenewal(
    _ slot: UInt32, from a: MemberPlace, to b: MemberPlace, dials: Bool = false,
    _ engine: inout Engine
  ) {
    let position = engine.groups[engine.runtimes[b].group].position(of: b)
    engine.recorder.sent(
      .raft, from: engine.runtimes[a].station.region, to: engine.runtimes[b].station.region,
      bytes: Engine.requestBytes, at: engine.now)
    guard
      case .arrives(let arrival) = engine.network.send(
        on: engine.runtimes[a].toPeer[position], bytes: Engine.requestBytes, at: engine.now)
    else {
      // Nothing comes back: the request's own deadline ends it.
      _ = renewals.remove(slot)
      return
    }
    let greeting = engine.network.medianDelay(of: engine.runtimes[a].toPeer[position]) * 2
    engine.agenda.schedule(
      .renewal(slot),
      at: engine.runtimes[a].toPeerHops[position].delivery(of: arrival)
        + (dials ? greeting : .zero), .message, actor: ActorID(b))
  }

  /// A keepalive is at the member whose lessor it asks, which first applies all that is committed:
  /// the lease may be new (etcd v3_server.go, LeaseRenew; leasehttp/http.go).
  private mutating func meetLessor(
    _ slot: UInt32, at m: MemberPlace, _ clients: inout Clients, _ engine: inout Engine
  ) {
    let committed = engine.members[m].committedIndex
    guard engine.members[m].isUp, engine.members[m].appliedIndex < committed else {
      return answerRenewal(slot, at: m, &clients, &engine)
    }
    lessors[m].renewalsBehind.append((slot, committed))
    engine.agenda.schedule(
      .renewalLate(slot: slot, generation: renewals.generation(of: slot)),
      at: engine.now + Lessor.applyPatience, .timer, actor: ActorID(m))
  }

  /// Answers the keepalives for which member `m` has now applied enough.
  mutating func answerApplied(_ m: MemberPlace, _ clients: inout Clients, _ engine: inout Engine) {
    let applied = engine.members[m].appliedIndex
    let ready = lessors[m].renewalsBehind.filter { $0.index <= applied }
    guard !ready.isEmpty else { return }
    lessors[m].renewalsBehind.removeAll { $0.index <= applied }
    for (slot, _) in ready { answerRenewal(slot, at: m, &clients, &engine) }
  }

  /// A keepalive has waited for as long as it may, and is made again.
  mutating func refuseLate(
    _ slot: UInt32, _ generation: UInt32, _ clients: inout Clients, _ engine: inout Engine
  ) {
    guard renewals.generation(of: slot) == generation, let renewal = renewals[slot] else { return }
    let m = renewal.leader
    guard let place = lessors[m].renewalsBehind.firstIndex(where: { $0.slot == slot }) else {
      return
    }
    if engine.deferIfPaused(m, .renewalLate(slot: slot, generation: generation)) { return }
    lessors[m].renewalsBehind.remove(at: place)
    replyRenewal(slot, from: m, &clients, &engine)
  }

  /// The lessor of member `m` is asked.
  private mutating func answerRenewal(
    _ slot: UInt32, at m: MemberPlace, _ clients: inout Clients, _ engine: inout Engine
  ) {
    guard let renewal = renewals[slot] else { return }
    let now = engine.now
    renewals[slot]?.atLeader = now
    if engine.members[m].isUp {
      switch engine.members[m].keepLeaseAlive(renewal.lease, at: now) {
      case .renewed(let ttl):
        renewals[slot]?.ttl = ttl
        watch.renewed(renewal.lease, ttl: ttl, at: now)
      case .refused(.leaseNotFound): renewals[slot]?.ttl = 0
      case .refused: renewals[slot]?.ttl = nil
      case .revoking:
        // Until it is revoked, or this lessor is another's follower.
        lessors[m].renewalsAtEnd.append(slot)
        return
      }
    }
    replyRenewal(slot, from: m, &clients, &engine)
  }

  private mutating func replyRenewal(
    _ slot: UInt32, from leader: MemberPlace, _ clients: inout Clients, _ engine: inout Engine
  ) {
    guard let renewal = renewals[slot] else { return }
    let m = renewal.member
    renewals[slot]?.stage = .back
    if m == leader, let settled = renewals[slot] {
      return endRenewal(slot, settled, at: m, &clients, &engine)
    }
    sendRenewal(slot, from: leader, to: m, &engine)
  }

  private mutating func endRenewal(
    _ slot: UInt32, _ renewal: Renewal, at m: MemberPlace, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    guard let ttl = renewal.ttl else {
      return retry(slot, at: m, after: Renewal.retryAfter, &engine)
    }
    _ = renewals.remove(slot)
    guard clients.isOpen(renewal.operation, at: m) else { return }
    let id = renewal.operation
    requests[id]?.ttl = ttl
    clients.operations[id.slot]?.way.read.roundStarted = renewal.left
    clients.operations[id.slot]?.way.read.atLeader = renewal.atLeader
    let now = engine.now
    clients.operations[id.slot]?.way.read.indexKnown = now
    answered.append((id, m))
  }

  private mutating func retry(
    _ slot: UInt32, at m: MemberPlace, after delay: SimDuration, _ engine: inout Engine
  ) {
    renewals[slot]?.stage = .waiting
    engine.agenda.schedule(.renewal(slot), at: engine.now + delay, .timer, actor: ActorID(m))
  }

  // MARK: The lessor

  /// Leases of member `m` changed, or who looks after them.
  mutating func noteLeases(_ m: MemberPlace, _ clients: inout Clients, _ engine: inout Engine) {
    let g = engine.runtimes[m].group
    for (lease, count, index) in engine.output.revoked where index > engine.groups[g].appliedHigh {
      engine.recorder.keysExpired[g] += Int64(count)
      recordExpiry(of: lease, in: g, at: engine.now, &engine)
      // Older releases are known for it (etcd-io/etcd issue 15247).
      if engine.groups[g].plan.version.confirmsBeforeRevoking,
        let text = watch.expired(lease, at: engine.now)
      {
        engine.recorder.violated(
          "lease.never-early", at: engine.now, "\(engine.runtimes[m].name): \(text)")
      }
      watch.ended(lease)
    }
    let waiting = lessors[m].renewalsAtEnd
    lessors[m].renewalsAtEnd.removeAll()
    for slot in waiting where renewals[slot] != nil {
      answerRenewal(slot, at: m, &clients, &engine)
    }
    scheduleLessor(m, &engine)
  }

  /// The process of member `m` died; those who asked its lessor hear of it if its host lives.
  mutating func loseLessor(
    _ m: MemberPlace, answers: Bool, _ clients: inout Clients, _ engine: inout Engine
  ) {
    lessors[m].due = nil
    let waiting = lessors[m].renewalsAtEnd + lessors[m].renewalsBehind.map(\.slot)
    lessors[m].renewalsAtEnd.removeAll()
    lessors[m].renewalsBehind.removeAll()
    for slot in waiting {
      if answers {
        replyRenewal(slot, from: m, &clients, &engine)
      } else {
        _ = renewals.remove(slot)
      }
    }
  }

  /// The lessor looks every 500 ms of its process's life, but only when something can have run out.
  mutating func scheduleLessor(_ m: MemberPlace, _ engine: inout Engine) {
    guard let expiry = engine.members[m].nextLeaseExpiry else { return }
    let period = engine.members[m].lessor.options.checkEvery
    let phase = engine.runtimes[m].loopPhase.nanoseconds
    let due = max(expiry.nanoseconds, engine.now.nanoseconds + 1)
    let rounds = (due - phase + period - 1) / period
    let time = SimTime(nanoseconds: phase + max(0, rounds) * period)
    if let planned = lessors[m].due, planned <= time { return }
    lessors[m].due = time
    engine.agenda.schedule(
      .lessor(member: m, incarnation: engine.members[m].incarnation), at: time, .timer,
      actor: ActorID(m))
  }
}
