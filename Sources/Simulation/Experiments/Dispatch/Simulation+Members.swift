import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import SimNetwork
import Workloads

extension Simulation {
  mutating func tick(_ m: MemberPlace, _ incarnation: UInt32) {
    guard engine.members[m].isUp, engine.members[m].incarnation == incarnation else { return }
    engine.scheduleTick(m, after: engine.groups[engine.runtimes[m].group].plan.heartbeat)
    guard !engine.runtimes[m].isPaused else { return }
    for position in engine.runtimes[m].unreached {
      engine.members[m].reportUnreachable(
        MemberID(UInt64(position + 1)), at: engine.now,
        books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    }
    engine.runtimes[m].unreached.removeAll()
    engine.members[m].tick(
      at: engine.now, books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    drain(m)
    if let fault = engine.members[m].node.fault {
      engine.recorder.violated(
        "raft.core", at: engine.now, "\(engine.runtimes[m].name) stopped: \(fault)")
    }
  }

  mutating func completeSync(_ m: MemberPlace, _ incarnation: UInt32) {
    guard engine.members[m].isUp, engine.members[m].incarnation == incarnation else { return }
    if engine.deferIfPaused(m, .syncCompleted(member: m, incarnation: incarnation)) { return }
    engine.members[m].syncCompleted(
      at: engine.now, books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    drain(m)
  }

  mutating func retryRead(_ m: MemberPlace, _ incarnation: UInt32) {
    engine.runtimes[m].retryScheduled = nil
    guard engine.members[m].isUp, engine.members[m].incarnation == incarnation else { return }
    if engine.deferIfPaused(m, .readRetry(member: m, incarnation: incarnation)) { return }
    engine.members[m].retryRead(
      at: engine.now, books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    drain(m)
  }

  mutating func receivePacket(_ slot: UInt32) {
    guard let m = engine.packets[slot]?.target, let word = engine.packets[slot]?.digestWord
    else { return }
    engine.digest.combine(word)
    if engine.packets[slot]?.state != nil, let packet = engine.packets[slot],
      !engine.snapshotArrives(packet)
    {
      _ = engine.packets.remove(slot)
      return engine.follow(m, .lost(packet.message))
    }
    guard engine.members[m].isUp else {
      guard let packet = engine.packets.remove(slot) else { return }
      engine.refuse(packet)
      return engine.follow(m, .missed(packet.message))
    }
    if engine.deferIfPaused(m, .packetArrived(slot)) { return }
    let machine = engine.groups[engine.runtimes[m].group].plan.machine
    guard machine.message > .zero || machine.wakeUp > .zero else { return processPacket(slot) }
    engine.agenda.schedule(
      .packetProcessed(slot),
      at: engine.process(machine.message, at: m), .message,
      actor: ActorID(m))
    // What another member passed on is served here in the end.
    if let message = engine.packets[slot]?.message, message.type == .propose {
      engine.runtimes[m].processor.occupy(machine.request * Int64(message.entries.count))
    }
  }

  /// Member `m` hears that nobody listens at `position`, and tells Raft.
  mutating func noteRefusal(_ m: MemberPlace, _ incarnation: UInt32, by position: Int) {
    guard engine.members[m].isUp, engine.members[m].incarnation == incarnation else { return }
    if engine.deferIfPaused(
      m, .appendRefused(member: m, incarnation: incarnation, by: Int16(position)))
    {
      return
    }
    engine.members[m].reportUnreachable(
      MemberID(UInt64(position + 1)), at: engine.now,
      books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    drain(m)
  }

  mutating func processPacket(_ slot: UInt32) {
    guard let m = engine.packets[slot]?.target else { return }
    if engine.deferIfPaused(m, .packetProcessed(slot)) { return }
    guard let packet = engine.packets.remove(slot) else { return }
    guard engine.members[m].isUp else { return engine.follow(m, .missed(packet.message)) }
    engine.noteTold(packet.message, to: m)
    engine.members[m].receive(
      packet.message, sent: packet.sent, way: packet.way, state: packet.state, at: engine.now,
      books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    drain(m)
  }

  /// Executes the requests in a member's output, and clears it.
  mutating func drain(_ m: MemberPlace) {
    if let sync = engine.output.sync {
      engine.recorder.synced(
        engine.runtimes[m].group, region: engine.runtimes[m].station.region, sync, at: engine.now)
      engine.agenda.schedule(
        .syncCompleted(member: m, incarnation: engine.members[m].incarnation),
        at: engine.now + sync, .disk, actor: ActorID(m))
    }
    if let commit = engine.output.commit {
      engine.recorder.committed(
        engine.runtimes[m].group, region: engine.runtimes[m].station.region, commit, at: engine.now)
    }
    if let apply = engine.output.apply {
      engine.agenda.schedule(
        .applyCompleted(member: m, incarnation: engine.members[m].incarnation),
        at: engine.now + apply, .disk, actor: ActorID(m))
    }
    if engine.output.isRemoved || !engine.output.strangers.isEmpty { engine.scheduleStops(m) }
    if engine.runtimes[m].catchingUp != nil { engine.noteCaughtUp(m) }
    engine.scheduleRetry(m)
    if engine.probe != nil { engine.watchLeader(m) }
    if engine.follower != nil { engine.follow(m) }
    if !engine.output.roleChanges.isEmpty { noteRoles(m) }
    if engine.output.leasesChanged {
      leases.noteLeases(m, &clients, &engine)
      answerKeepAlives()
    }
    if !leases.lessors[m].renewalsBehind.isEmpty {
      leases.answerApplied(m, &clients, &engine)
      answerKeepAlives()
    }
    if !engine.output.applied.isEmpty {
      noteApplied(m)
      if !engine.runtimes[m].held.isEmpty { answerHeld(m) }
    }
    for i in 0..<engine.output.messages.count {
      clients.notePassing(engine.output.messages[i].message, from: m, &engine)
      engine.send(m, i)
    }
    for i in 0..<engine.output.writes.count { answerWrite(m, engine.output.writes[i]) }
    for i in 0..<engine.output.reads.count { answerRead(m, engine.output.reads[i]) }
    for i in 0..<engine.output.membership.count {
      answerStep(engine.output.membership[i].request, engine.output.membership[i].problem)
    }
    for i in 0..<engine.output.refusals.count { refuse(m, engine.output.refusals[i]) }
    if !watches.watchers.isEmpty, watches.isPumped(m, &engine) {
      watches.pumpWatches(m, &clients, &engine)
    }
    engine.output.removeAll()
  }

  private mutating func noteRoles(_ m: MemberPlace) {
    let g = engine.runtimes[m].group
    engine.hasChangedState = true
    for change in engine.output.roleChanges {
      engine.trackElection(change, of: m)
      switch change {
      case .leader(let term):
        engine.runtimes[m].electedAt = engine.now
        engine.groups[g].watch.elect(m, term: term, at: engine.now)
        if let text = engine.elections.elected(group: g, term: term, member: m) {
          engine.recorder.violated("raft.election-safety", at: engine.now, text)
        }
        engine.note(.leaderElected, m, term)
        engine.reviewLeadership(of: g, isElected: true)
        trigger(.leaderElected(engine.groups[g].watch.elected, group: g.number))
      case .steppedDown:
        engine.groups[g].watch.lose(m, at: engine.now)
        engine.reviewLeadership(of: g)
      case .preCandidate(let term):
        engine.groups[g].watch.notePreVote()
        engine.note(.preVote, m, term)
      case .candidate: engine.groups[g].watch.noteCandidacy()
      }
      engine.watch(change, m)
    }
  }

  /// Lets the observers see what a member applied.
  private mutating func noteApplied(_ m: MemberPlace) {
    let g = engine.runtimes[m].group
    if !engine.runtimes[m].hasApplied { engine.serves(m) }
    for i in engine.output.applied.indices {
      let index = engine.output.applied[i].index
      if !engine.groups[g].books.commits.applied(index, digest: engine.output.applied[i].digest) {
        engine.recorder.violated(
          "raft.state-machine-safety", at: engine.now,
          "\(engine.runtimes[m].name) applied a different entry at index \(index.rawValue) than "
            + "another member did"
        )
      }
      let isFirst = index > engine.groups[g].appliedHigh
      if engine.probe != nil { engine.watchApplied(index, m) }
      if engine.ledger != nil { observe(engine.output.applied[i], by: m, isFirst: isFirst) }
      if !watches.watchers.isEmpty {
        watches.noteChange(engine.output.applied[i], m, isFirst: isFirst, &clients, &engine)
      }
      guard isFirst else { continue }
      engine.groups[g].appliedHigh = index
      engine.groups[g].commits += 1
      if !engine.plan.faults.isEmpty || !engine.plan.steps.isEmpty {
        trigger(.commitReached(Int(index.rawValue), group: g.number))
      }
    }
    if federation != nil { federation?.storeAdvanced(m, &engine) }
  }

  mutating func propose(_ slot: UInt32) {
    guard let proposal = engine.proposals.remove(slot) else { return }
    let m = MemberPlace(Int(engine.agenda.currentActor.index))
    guard engine.members[m].isUp else { return }
    engine.follow(m, .intruded("a federation controller writes to the cluster"))
    engine.members[m].propose(
      proposal.command, request: proposal.request, at: engine.now,
      books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    drain(m)
  }

  mutating func snapshotReported(
    _ m: MemberPlace, _ incarnation: UInt32, to position: Int, succeeded: Bool
  ) {
    guard engine.members[m].isUp, engine.members[m].incarnation == incarnation else { return }
    engine.members[m].snapshotSent(
      to: MemberID(UInt64(position + 1)), succeeded: succeeded, at: engine.now,
      books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    drain(m)
  }

  mutating func completeApply(_ m: MemberPlace, _ incarnation: UInt32) {
    guard engine.members[m].isUp, engine.members[m].incarnation == incarnation else { return }
    if engine.deferIfPaused(m, .applyCompleted(member: m, incarnation: incarnation)) { return }
    engine.members[m].applyCompleted(
      at: engine.now, books: &engine.groups[engine.runtimes[m].group].books, output: &engine.output)
    drain(m)
  }

  mutating func stopRemoved(_ m: MemberPlace, _ incarnation: UInt32) {
    guard engine.members[m].incarnation == incarnation else { return }
    crash(m, answers: true)
    engine.runtimes[m].isGone = true
    for l in clients.loads.indices { clients.loads[l].endpoints.disable(m) }
  }
}
