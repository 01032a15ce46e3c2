import KeyValue
import RaftCore
import SimKernel

/// Makes a member wrong on purpose, by the faults of `MemberOptions.mutations` and those of its
/// store: whoever drives the member calls `prepare` before each input and `revise` after it. The
/// member itself knows nothing of it.
public struct MemberSaboteur: Sendable {
  private var store: StoreSaboteur?
  private var breaker = PromiseBreaker()
  /// The states that wait to be put in place.
  private var waiting: [LogIndex] = []
  /// The leader's newest round of heartbeats, the instant at which it left, and the time by which
  /// its rounds were moved since.
  private var round: (number: UInt32, sent: SimTime, moved: SimDuration) = (0, .zero, .zero)
  private var steps = StepSaboteur()

  public init() {}

  /// Falsifies what a member that starts again holds, before it does.
  public func falsifyStart(of member: inout Member) {
    let faults = member.options.mutations
    if faults.contains(.reapplyAfterRestart) {
      member.appliedIndex = min(member.appliedIndex, member.node.storage.snapshot.index)
    }
    if faults.contains(.skipAfterRestart) { member.appliedIndex = member.appliedIndex + 1 }
  }

  public mutating func prepare(_ member: inout Member, at now: SimTime) {
    let faults = member.options.mutations
    breaker.prepare(member)
    store = StoreSaboteur(member.store, &member.watches)
    waiting = (member.incomingStates + [member.durableState].compactMap(\.self)).map(\.applied)
    if faults.contains(.sessionsEndByOwnClock) {
      member.store.passSessionTime(to: now.nanoseconds)
    }
    if faults.contains(.leaseCountsTicks) { stopClock(of: &member.lease, at: now) }
  }

  public mutating func revise(
    _ member: inout Member, at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    let faults = member.options.mutations
    store?.revise(&member.store, &member.watches)
    breaker.revise(&member, at: now, books: &books, output: &output)
    if faults.contains(.leaseOutlivesTransfer) { member.lease.endedTerm = 0 }
    if faults.contains(.snapshotIndexOffByOne), hasInstalled(member) {
      member.appliedIndex = member.appliedIndex + 1
    }
    if faults.contains(.snapshotConfOfOtherIndex) {
      for place in output.messages.indices where output.messages[place].state != nil {
        output.messages[place].message.snapshot?.confState = member.options.confState
      }
    }
    if faults.contains(.readBeforeApply) { member.serveReadsUnapplied(output: &output) }
    steps.revise(&member, hasInstalled: hasInstalled(member), at: now, output: &output)
    if !faults.isDisjoint(with: [.ackBeforeSync, .voteBeforeSync]) {
      member.sendTooEarly(at: now, books: &books, output: &output)
    }
  }

  private func hasInstalled(_ member: Member) -> Bool {
    waiting.contains(member.appliedIndex) && member.durableState == nil
      && !member.incomingStates.contains { $0.applied == member.appliedIndex }
  }

  /// Lets no more than a heartbeat pass for a lease since the last tick.
  private mutating func stopClock(of lease: inout LeaderLease, at now: SimTime) {
    guard let last = lease.rounds.last else { return }
    if last.number != round.number { round = (last.number, last.sent, .zero) }
    let excess = now - round.sent - lease.heartbeat - round.moved
    guard excess > .zero else { return }
    round.moved = round.moved + excess
    for place in lease.rounds.indices {
      lease.rounds[place].sent = lease.rounds[place].sent + excess
    }
  }
}

extension MemberOptions {
  /// The options as a member with planted faults is given them.
  public var sabotaged: MemberOptions {
    var options = self
    if mutations.contains(.staleReadContext) { options.readRetryReusesContext = true }
    if mutations.contains(.leaseIgnoresDrift) { options.leaderLease?.clockBound = 0 }
    if mutations.contains(.logGoesWhole) { options.snapshotKeep = 0 }
    if mutations.contains(.revokesOnce) { options.lessor.retryAfter = 1 << 60 }
    return options
  }
}

extension Member {
  /// Answers the reads of a round whose index is known, applied or not.
  fileprivate mutating func serveReadsUnapplied(output: inout MemberOutput) {
    guard case .applying(_, let trace) = reads.phase else { return }
    reads.phase = .applying(appliedIndex, trace)
    serveAppliedReads(output: &output)
  }

  /// Sends answers before what they promise is durable.
  fileprivate mutating func sendTooEarly(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    guard phase == .persisting, !ledAtReady else { return }
    let faults = options.mutations
    func isEarly(_ message: Message) -> Bool {
      switch message.type {
      case .appendResponse: faults.contains(.ackBeforeSync)
      case .voteResponse: faults.contains(.voteBeforeSync)
      default: false
      }
    }
    for message in ready.messagesAfterPersist where isEarly(message) {
      send(message, at: now, books: &books, output: &output)
    }
    ready.messagesAfterPersist.removeAll(where: isEarly)
  }
}
