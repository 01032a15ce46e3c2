import FedsimHostileWorld
import FedsimKeyValue
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// The state of the reports to the checks about a member's store.
struct StoreBooks: Sendable {
  var watchers = StoreWatchers()
  /// Whether its lessor decides.
  var isLessor = false
  /// Ticks until all is told that the store holds.
  var nextContent = 30
  /// Ticks since there has been an alarm.
  var alarmed = 0
  /// Whether the store was defragmented with this tick.
  var isDefragmented = false
  /// The calls under sessions that its store has refused.
  var refused: [(session: SessionID, sequence: UInt64)] = []
  /// The points that this life of the member has reached, by their numbers.
  var reached: (UInt64, UInt64) = (0, 0)
}

extension Store.Effect {
  /// Whether it is that of the entry itself, and not of a session that knew better.
  var isOwn: Bool { self != .repeated && self != .sessionEnded }
}

extension RaftUnderTest {
  // MARK: Telling

  /// Whether `tellStore` has anything to report.
  var hasStoreChanges: Bool {
    mutating get {
      !output.applied.isEmpty || !output.unrevoked.isEmpty
        || member.lessor.isPrimary != storeBooks.isLessor
    }
  }

  /// Tells what was applied and what leases there are; before answers and watch events.
  mutating func tellStore(_ io: inout NodeIO<RaftPayload>) {
    for applied in output.applied {
      guard let result = applied.result else { continue }
      tellSession(of: applied, result.effect, &io)
      guard result.effect.isOwn else { continue }
      let command = StoreCommand(
        in: applied.data, at: Member.mutationOffset, member.store.options)
      let answer = StoreAnswer(result, of: command)
      if result.isRefused || !storeBooks.refused.isEmpty { watchRefusals(applied, result, &io) }
      reportAlarmsAndCheckpoints(applied, result, command, &io)
      io.note(.store(.applied(index: applied.index.rawValue, command, answer)))
    }
    for lease in output.unrevoked {
      io.mark(.revocationRefused)
      io.note(.lease(lease.rawValue, .refused))
    }
    // A leader takes the leases over with the first entry of its term, which is empty.
    let takesOver =
      member.node.isLeader && output.applied.contains { $0.result == nil }
    let isLessor = member.lessor.isPrimary
    if isLessor != storeBooks.isLessor || isLessor && takesOver {
      storeBooks.isLessor = isLessor
      io.note(.store(.looksAfterLeases(isLessor)))
      guard isLessor, let first = output.applied.last(where: { $0.result == nil }) else { return }
      // More leases than are revoked in a second are spread, by a second each at most.
      let most = member.store.leases.all.count + output.revoked.count
      let spread = SimDuration.seconds(most < options.revokeRate ? 0 : Int64(most))
      if spread > .zero { io.mark(.leasesSpread) }
      io.note(.tookLeasesOver(index: first.index.rawValue, grace: options.electionTimeout + spread))
    }
  }

  private func tellSession(
    of applied: MemberOutput.AppliedEntry, _ effect: Store.Effect, _ io: inout NodeIO<RaftPayload>
  ) {
    guard let call = CommandCoding.sessionCall(in: applied.data, at: Member.mutationOffset)?.call
    else { return }
    // As a repetition uses no session, it is told under none.
    let session: SessionID =
      switch effect {
      case .sessionOpened(let opened): opened
      case .repeated: .none
      default: call.session
      }
    io.note(
      .sessionUsed(
        session.rawValue, index: applied.index.rawValue, stamp: SimTime(nanoseconds: call.time),
        isOver: effect == .sessionEnded))
  }

  /// A refusal is an answer, too: a session does not decide the same call again.
  private mutating func watchRefusals(
    _ applied: MemberOutput.AppliedEntry, _ result: Store.ApplyResult,
    _ io: inout NodeIO<RaftPayload>
  ) {
    guard let call = CommandCoding.sessionCall(in: applied.data, at: Member.mutationOffset)?.call
    else { return }
    if storeBooks.refused.contains(where: { $0 == (call.session, call.sequence) }) {
      let text = "it executed request \(call.sequence) of a session again after rejecting it"
      io.complain(.answer, "session/refused", text)
    } else if result.isRefused {
      storeBooks.refused.append((call.session, call.sequence))
    }
  }

  /// All that the store holds.
  func tellContent(_ io: inout NodeIO<RaftPayload>) {
    let items = member.store.all().map { StoreItem(Int64($0.key.index), $0.record) }
    io.note(
      .store(
        .content(
          index: member.appliedIndex.rawValue, revision: member.store.revision.rawValue, items)))
  }

  /// The member looks after leases.
  mutating func revokeExpired(_ io: inout NodeIO<RaftPayload>) {
    stepAlarmRecovery(io.now)
    guard member.isUp, let next = member.lessor.nextExpiry, next <= io.now.nanoseconds else {
      if storeBooks.nextContent & 3 == 0, member.lessor.isPrimary, output.applied.isEmpty {
        io.note(.foundNoneExpired(index: member.appliedIndex.rawValue))
      }
      return
    }
    // A holder that gives its lease back in this very moment, as few do by chance.
    let now = io.now.nanoseconds
    if storeBooks.nextContent & 3 == 1,
      let lease = member.store.leases.all.first(where: {
        member.lessor.remaining($0.id, now: now) ?? 1 <= 0
      })
    {
      io.note(.lease(lease.id.rawValue, .returned))
      member.propose(
        .leaseRevoke(lease.id), request: .none, at: io.now, books: &books, output: &output)
    }
    let expired = member.revokeExpiredLeases(at: io.now, books: &books, output: &output)
    if expired.count == options.revokeRate / 2 { io.mark(.revocationBatchFull) }
    if expired.count > options.pendingRevokes { io.mark(.revocationsQueued) }
    for lease in expired {
      io.note(.store(.expired(lease: lease.rawValue)))
      io.note(.lease(lease.rawValue, .ordered))
      // Its holder comes a moment too late, as few clients do by chance.
      if output.applied.isEmpty, member.lessor.isPrimary { _ = renew(lease, &io) }
    }
  }

  /// Watchers go on, and now and then all is told.
  mutating func tickStore(_ io: inout NodeIO<RaftPayload>) {
    storeBooks.watchers.tick(&member, &io)
    storeBooks.nextContent -= 1
    if storeBooks.nextContent <= 0 {
      storeBooks.nextContent = 40 + Int(io.uniform(below: 80))
      tellContent(&io)
    }
    if storeBooks.isDefragmented {
      storeBooks.isDefragmented = false
      io.mark(.defragmented)
      let versions = member.store.backendSize / member.store.options.size(of: Value(Int64(0)))
      io.note(.occupies(index: member.appliedIndex.rawValue, versions: Int(versions)))
    }
  }

  // MARK: Clients

  /// A client asks for an operation of the store's own.
  mutating func askStore(
    _ code: Int64, _ argument: Int64, _ request: ClientRequest, _ io: inout NodeIO<RaftPayload>
  ) {
    var workload = StoreWorkload(argument, member.store)
    switch StoreWorkload.Code(rawValue: code) {
    case nil: io.reply(.unsupported, to: request.id)
    case .command, .rare:
      // What may be asked again must be the same wherever it is asked.
      if request.session != nil { workload = StoreWorkload(argument, Store()) }
      let isRare = code == StoreWorkload.Code.rare.rawValue
      let command = isRare ? workload.rareCommand() : workload.command()
      if let error = RequestLimits().refusal(of: command, member.store.options) {
        recordErrorCoverage(error, &io)
        return io.reply(.custom(-Int64(error.rawValue)), to: request.id)
      }
      requests.add(request)
      propose(command, request, &io)
    case .leases, .alarms:
      let burst =
        code == StoreWorkload.Code.leases.rawValue ? workload.leaseBurst() : workload.alarmBurst()
      for command in burst {
        member.propose(command, request: .none, at: io.now, books: &books, output: &output)
      }
      io.reply(.custom(0), to: request.id)
    case .read:
      requests.add(request)
      member.readLinearizably(
        request.id.entryRequest, at: io.now, books: &books, output: &output)
    case .keepAlive: io.reply(.custom(renew(workload.leaseToRenew(), &io)), to: request.id)
    }
  }

  /// Returns the seconds that `lease` lives from now; 0 if it is not renewed.
  private mutating func renew(_ lease: KeyLeaseID, _ io: inout NodeIO<RaftPayload>) -> Int64 {
    var ttl: Int64 = 0
    switch member.keepLeaseAlive(lease, at: io.now) {
    case .refused(let error): recordErrorCoverage(error, &io)
    case .revoking: io.mark(.renewalTooLate)
    case .renewed(let seconds):
      ttl = seconds
      io.note(.store(.renewed(lease: lease.rawValue)))
    }
    if storeBooks.isLessor {
      io.note(.lease(lease.rawValue, .answered(ttl: ttl, index: member.appliedIndex.rawValue)))
    }
    return ttl
  }

  /// Returns the digest that stands for the answer to a client's command.
  func digest(of write: MemberOutput.AppliedWrite) -> Int64 {
    guard let entry = output.applied.first(where: { $0.index == write.index }) else { return 0 }
    let command = StoreCommand(in: entry.data, at: Member.mutationOffset, member.store.options)
    return StoreAnswer(write.result, of: command).digest
  }

  /// Serves a read of the store.
  mutating func answerRead(
    _ argument: Int64, _ request: ClientRequest, _ io: inout NodeIO<RaftPayload>
  ) {
    var workload = StoreWorkload(argument, member.store)
    let read = workload.read()
    let found = member.store.range(read)
    if case .failure(let error) = found { recordErrorCoverage(error, &io) }
    let answer = StoreAnswer(found)
    io.note(.store(.read(index: member.appliedIndex.rawValue, StoreQuery(read), answer)))
    io.reply(.custom(answer.digest), to: request.id)
  }
}
