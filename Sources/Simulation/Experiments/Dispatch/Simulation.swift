import SimKernel

/// The complete state of one run: the engine, the parts that are built on it, each with a state of
/// its own, and the dispatch of events to them.
///
/// A run is `while let event = agenda.next(by: end) { handle(event) }`. What concerns only one of
/// them is a function of that one; `Simulation` has what concerns several.
struct Simulation {
  var engine: Engine
  var clients: Clients
  var watches: Watches
  var leases: Leases
  var services = Services()
  var operators: Operators
  var federation: FederationState?
  var queues: QueueMonitor
  /// The time from which queues and waiting clients are due to be sampled again.
  var nextSample: SimTime = .zero

  /// The interval between samples. They follow events and schedule none, so they cannot change the
  /// course of a run.
  static let sampleInterval: SimDuration = .milliseconds(100)

  /// Handles one event of the agenda.
  mutating func handle(_ event: Event) {
    dispatch(event)
    if engine.hasChangedState || engine.now >= nextSample { sample() }
  }

  private mutating func sample() {
    engine.hasChangedState = false
    guard engine.now >= engine.measuredFrom else { return }
    sampleDowntime()
    guard engine.now >= nextSample else { return }
    nextSample = engine.now + Self.sampleInterval
    queues.sample(&engine, isUnderMaintenance: operators.steps.contains { $0.phase == .running })
    federation?.sampleLag(&engine)
  }

  private mutating func dispatch(_ event: Event) {
    engine.digest.combine(engine.now.nanoseconds)
    engine.digest.combine(event.kind << 32 | UInt64(engine.agenda.currentActor.index))
    switch event {
    // Members.
    case .tick(let member, let incarnation): tick(member, incarnation)
    case .syncCompleted(let member, let incarnation): completeSync(member, incarnation)
    case .applyCompleted(let member, let incarnation): completeApply(member, incarnation)
    case .packetArrived(let slot): receivePacket(slot)
    case .packetProcessed(let slot): processPacket(slot)
    case .readRetry(let member, let incarnation): retryRead(member, incarnation)
    case .snapshotReported(let member, let incarnation, let to, let succeeded):
      snapshotReported(member, incarnation, to: Int(to), succeeded: succeeded)
    case .appendRefused(let member, let incarnation, let peer):
      noteRefusal(member, incarnation, by: Int(peer))
    case .memberStarts(let member): takePart(member)
    case .peersCounted(let member, let incarnation): advanceElection(member, incarnation)
    case .memberStops(let member, let incarnation): stopRemoved(member, incarnation)
    case .compaction(let group): engine.compact(group)
    case .proposal(let slot): propose(slot)
    // Clients and their requests.
    case .arrival(let load): arrive(load)
    case .thought(let load): startOperation(load)
    case .requestArrived(let id): receiveRequest(id)
    case .requestProcessed(let id): serveRequest(id)
    case .replyArrived(let id): receiveReply(id)
    case .failureArrived(let id): receiveFailure(id)
    case .answerReady(let id): sendAnswer(id)
    case .connectionSilent(let load, let member): loseConnection(of: load, to: member)
    case .repeated(let id): clients.repeatRequest(id, &engine)
    case .memberExpiry(let member): expireRequests(member)
    case .clientExpiry(let load): expireOperations(load)
    // Faults and operators.
    case .fault(let index, let begins): strike(index, begins: begins)
    case .step(let index, let token): advanceStep(Int(index), token: token)
    case .backup(let group): engine.saveBackup(group)
    // Leases, watches and services.
    case .holder(let load, let h): leases.stepHolder(load, Int(h), &clients, &engine)
    case .renewal(let slot):
      leases.renew(slot, &clients, &engine)
      answerKeepAlives()
    case .renewalLate(let slot, let generation):
      leases.refuseLate(slot, generation, &clients, &engine)
      answerKeepAlives()
    case .lessor(let member, let incarnation): runLessor(member, incarnation)
    case .watch(let what, let index, let life):
      watches.step(what, Int(index), life, &clients, &engine)
    case .called(let id, let step, let attempt):
      services.advance(call: id, step, attempt: attempt, &clients, &federation, &engine)
      finishEnded()
    // The federation.
    case .forwardedBack(let id, let isFailure): takeForwarded(id, isFailure: isFailure)
    case .federationArrived(let slot): federation?.receiveFederation(slot, &engine)
    case .federationWake(let cluster, let part):
      federation?.wakeFederation(cluster, part, &engine)
    case .federationExpiry(let cluster): federation?.expireCommits(in: cluster, &engine)
    case .podStarted(let service, let cluster):
      federation?.podStarted(service, in: cluster, &engine)
    case .exported(let service, let cluster):
      federation?.export(service, from: cluster, &engine)
    }
  }
}
