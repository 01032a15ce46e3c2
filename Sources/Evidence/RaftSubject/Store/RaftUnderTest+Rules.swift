import HostileWorld
import KeyValue
import RaftCore
import RaftHost
import SimKernel

/// Alarms and quotas, with what a server and its operator do about them.
extension RaftUnderTest {
  /// Tells what an applied command changed of the store's rules, and which kinds there were.
  mutating func tellRules(
    _ applied: MemberOutput.AppliedEntry, _ result: Store.ApplyResult, _ command: StoreCommand,
    _ io: inout NodeIO<RaftPayload>
  ) {
    if let error = result.error { mark(error, &io) }
    if result.isRefused, result.error == .noSpace || result.error == .corrupt {
      io.note(.refusedForAlarm(index: applied.index.rawValue))
    }
    guard command == .nothing else { return reach(CheckMark.number(of: command), &io) }
    let start = Member.mutationOffset
    let offset = CommandCoding.sessionCall(in: applied.data, at: start)?.command ?? start
    guard let rule = CommandCoding.command(in: applied.data, at: offset) else { return }
    let index = applied.index.rawValue
    switch rule {
    case .alarm(let request):
      reach(CheckMark.alarm, &io)
      guard result.succeeded else { return }
      io.note(
        .ruled(
          index: index,
          .alarm(
            member: Int64(request.alarm.member), refusesAll: request.alarm.kind == .corrupt,
            isRaised: request.isRaised)))
    case .leaseCheckpoint(let notes):
      reach(CheckMark.checkpoint, &io)
      guard result.succeeded else { return }
      for note in notes where member.store.leases[note.lease] != nil {
        io.note(
          .ruled(
            index: index, .checkpoint(lease: note.lease.rawValue, remaining: note.remainingTTL)))
      }
    default: break
    }
  }

  /// Whether the server refuses `command` for want of room, and raises the alarm (etcd
  /// v3rpc/quota.go). What may have been asked before must not be refused.
  mutating func refusesForRoom(
    _ command: Command, _ request: ClientRequest, _ io: inout NodeIO<RaftPayload>
  ) -> Bool {
    guard options.quotaInBytes > 0, request.session == nil,
      member.store.isOverQuota(for: command)
    else { return false }
    _ = requests.take(request.id.entryRequest)
    io.reply(.unsupported, to: request.id)
    let alarm = StoreAlarm(member: member.id.rawValue, .noSpace)
    if !member.store.alarms.contains(alarm) { propose(alarm, isRaised: true, io.now) }
    return true
  }

  /// A tick passed. An operator watches: with too little room it compacts and defragments, then it
  /// takes the alarms back.
  mutating func endAlarms(_ now: SimTime) {
    let alarms = member.store.alarms
    storeBooks.alarmed = alarms.isEmpty ? 0 : storeBooks.alarmed + 1
    if alarms.isEmpty { return }
    let isFull = alarms.contains { $0.kind == .noSpace }
    let (oldest, newest) = (member.store.compactedRevision, member.store.revision)
    switch storeBooks.alarmed & 7 {
    case 2 where isFull && member.isLeader && oldest < newest:
      member.propose(
        .compact(newest), request: .none, at: now, books: &books, output: &output)
    case 5 where isFull:
      member.defragment()
      storeBooks.isDefragmented = true
    case 7 where member.isLeader: for alarm in alarms { propose(alarm, isRaised: false, now) }
    default: break
    }
  }

  private mutating func propose(_ alarm: StoreAlarm, isRaised: Bool, _ now: SimTime) {
    member.propose(
      .alarm(AlarmRequest(alarm, isRaised: isRaised)), request: .none, at: now, books: &books,
      output: &output)
  }

  // MARK: What was reached

  mutating func mark(_ error: EtcdError, _ io: inout NodeIO<RaftPayload>) {
    if let number = CheckMark.number(of: error) { reach(number, &io) }
  }

  /// Marks a point, once in a life.
  mutating func reach(_ number: Int, _ io: inout NodeIO<RaftPayload>) {
    let bit: UInt64 = 1 << UInt64(number & 63)
    if number < 64 {
      guard storeBooks.reached.0 & bit == 0 else { return }
      storeBooks.reached.0 |= bit
    } else {
      guard storeBooks.reached.1 & bit == 0 else { return }
      storeBooks.reached.1 |= bit
    }
    io.note(.mark(number))
  }

  /// Marks the limits that a message shows to be met.
  mutating func markLimits(of message: Message, _ io: inout NodeIO<RaftPayload>) {
    guard message.type == .append, let last = message.entries.last else { return }
    if last.index < member.node.lastIndex { reach(RaftMark.appendCut.rawValue, &io) }
    if options.maxInflightMessages < 16,
      member.node.progress(of: message.to)?.isInflightFull ?? false
    {
      reach(RaftMark.windowFull.rawValue, &io)
    }
  }

  /// Marks the limits of the state machine that are met.
  mutating func markStoreLimits(_ io: inout NodeIO<RaftPayload>) {
    if options.applyCost > .zero, output.applied.count == options.applyStretch {
      reach(RaftMark.applyStretchFull.rawValue, &io)
    }
    if member.store.revision.rawValue >> Int64(options.historyPiecePower) > 1 {
      reach(RaftMark.historyPieceFull.rawValue, &io)
    }
    if member.watches.slowCount > 0 { reach(RaftMark.watcherBehind.rawValue, &io) }
    if member.watches.hasVictims { reach(RaftMark.watchStreamFull.rawValue, &io) }
  }
}
