import Federation
import HostileWorld
import KeyValue
import SimKernel

// The store below the control plane.
extension FederatedCluster {
  enum Waiting {
    case plane(CommitToken)
    /// The control plane is told that nobody knows the outcome.
    case inVain(CommitToken)
    case client(RequestID)
    /// Nobody waits for the result, such as after a timeout; the commit takes effect all the same.
    case nobody
  }
  struct Commit {
    var ticket: DiskTicket
    var mutations: [Mutation]
    var waiting: Waiting
    var deadline: SimTime
  }

  /// Hands the store a transaction of the control plane's.
  mutating func propose(
    _ mutations: [Mutation], _ token: CommitToken, _ io: inout NodeIO<AgentPayload>
  ) {
    if strikes(.lostCommits, &io) {
      io.mark(.commitLost)
      commit([], .inVain(token), &io)
    } else if strikes(.unheardCommits, &io) {
      io.mark(.commitUnheard)
      commit(mutations, .inVain(token), &io)
    } else {
      commit(mutations, .plane(token), &io)
    }
  }

  mutating func commit(
    _ mutations: [Mutation], _ waiting: Waiting, _ io: inout NodeIO<AgentPayload>
  ) {
    if !mutations.isEmpty { io.append(CommitLog.record(mutations), to: CommitLog.file) }
    if commits.isEmpty { io.setTimer(Self.patienceTimer, after: Self.patience) }
    commits.append(
      Commit(
        ticket: io.sync(CommitLog.file), mutations: mutations, waiting: waiting,
        deadline: io.now + Self.patience))
  }

  /// Control planes hear of transactions that take too long, and know nothing of their outcome.
  mutating func giveUp(_ io: inout NodeIO<AgentPayload>) {
    var late: [CommitToken] = []
    for i in commits.indices where commits[i].deadline <= io.now {
      guard case .plane(let token) = commits[i].waiting else { continue }
      io.mark(.commitTimedOut)
      late.append(token)
      commits[i].waiting = .nobody
    }
    if let next = commits.first(where: { io.now < $0.deadline }) {
      io.setTimer(Self.patienceTimer, after: next.deadline - io.now)
    }
    for token in late { meet(.outcomeUnknown(token), &io) }
  }

  /// All that was written before the sync is committed, in order.
  mutating func synced(_ ticket: DiskTicket, _ io: inout NodeIO<AgentPayload>) {
    guard let last = commits.firstIndex(where: { $0.ticket == ticket }) else { return }
    let lateness = options.variation[.lateNews] ?? 0
    if lateness > 0, last < 3, last + 1 < commits.count { return }
    let done = commits[...last]
    commits.removeFirst(last + 1)
    var untold: [(Waiting, Store.ApplyResult)] = []
    for commit in done {
      let result = store.apply(commit.mutations)
      if result.succeeded { note(commit.mutations, &io) }
      guard lateness == 0 else {
        untold.append((commit.waiting, result))
        continue
      }
      meet(.storeAdvanced, &io)
      tell(commit.waiting, result, &io)
    }
    // A change by hand in a gap of the history stays until copies are compared.
    if lateness > 1, options.variation[.byHand] == nil, untold.count > 1,
      io.now - .zero < Variation.unrest, io.uniform(below: 8) == 0
    {
      // As when the member that it reads from is sent a snapshot.
      io.mark(.newsCompacted)
      store.compact(upTo: store.revision)
    }
    if !untold.isEmpty { meet(.storeAdvanced, &io) }
    for (waiting, result) in untold { tell(waiting, result, &io) }
  }

  private mutating func tell(
    _ waiting: Waiting, _ result: Store.ApplyResult, _ io: inout NodeIO<AgentPayload>
  ) {
    switch waiting {
    case .nobody: break
    case .client(let request): io.reply(.done, to: request)
    case .inVain(let token): meet(.outcomeUnknown(token), &io)
    case .plane(let token):
      if case .health(let member) = token.part { silence?.heard(member, at: io.now) }
      if !result.succeeded { io.mark(.commitRejected) }
      meet(result.succeeded ? .committed(token, at: result.revision) : .rejected(token), &io)
      if case .mirror(let origin) = token.part, setup.strategy.mirrorsPeers,
        let time = plane.lastSyncTime(with: origin)
      {
        io.note(.told(Told.reflects - Int(origin.index), UInt64(time.nanoseconds)))
      }
    }
  }
}
