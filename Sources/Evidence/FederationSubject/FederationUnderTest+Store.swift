import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

// The cluster's store, which commits a transaction as soon as the disk has synced it.
extension FederationUnderTest {
  /// The recipient of the result of a transaction.
  enum CommitWaiter {
    case agent(CommitToken)
    /// The agent, which is told that the outcome is unknown.
    case agentWithoutResult(CommitToken)
    case client(RequestID)
    /// Nobody waits for the result, such as after a timeout; the commit takes effect all the same.
    case nobody
  }
  /// A transaction that waits for its disk sync.
  struct UnsyncedCommit {
    var ticket: DiskTicket
    var mutations: [Mutation]
    var waiter: CommitWaiter
    var deadline: SimTime
  }

  /// Commits a transaction of the agent, unless the trial loses it or its result.
  mutating func propose(
    _ mutations: [Mutation], _ token: CommitToken, _ io: inout NodeIO<AgentPayload>
  ) {
    if injects(.lostCommits, &io) {
      io.recordCoverage(.commitLost)
      commit([], .agentWithoutResult(token), &io)
    } else if injects(.unheardCommits, &io) {
      io.recordCoverage(.commitUnheard)
      commit(mutations, .agentWithoutResult(token), &io)
    } else {
      commit(mutations, .agent(token), &io)
    }
  }

  /// Appends `mutations` to the commit log and starts a sync.
  mutating func commit(
    _ mutations: [Mutation], _ waiter: CommitWaiter, _ io: inout NodeIO<AgentPayload>
  ) {
    if !mutations.isEmpty { io.append(CommitLog.record(mutations), to: CommitLog.file) }
    if commits.isEmpty { io.setTimer(Self.commitTimer, after: Self.commitTimeout) }
    commits.append(
      UnsyncedCommit(
        ticket: io.sync(CommitLog.file), mutations: mutations, waiter: waiter,
        deadline: io.now + Self.commitTimeout))
  }

  /// Tells the agent that the outcome of its overdue transactions is unknown.
  mutating func timeOutCommits(_ io: inout NodeIO<AgentPayload>) {
    var late: [CommitToken] = []
    for i in commits.indices where commits[i].deadline <= io.now {
      guard case .agent(let token) = commits[i].waiter else { continue }
      io.recordCoverage(.commitTimedOut)
      late.append(token)
      commits[i].waiter = .nobody
    }
    if let next = commits.first(where: { io.now < $0.deadline }) {
      io.setTimer(Self.commitTimer, after: next.deadline - io.now)
    }
    for token in late { stepAgent(.outcomeUnknown(token), &io) }
  }

  /// Applies, in order, the transactions that were written before the sync `ticket`.
  mutating func applyCommits(syncedBy ticket: DiskTicket, _ io: inout NodeIO<AgentPayload>) {
    guard let last = commits.firstIndex(where: { $0.ticket == ticket }) else { return }
    let lateness = options.variation[.lateNews] ?? 0
    if lateness > 0, last < 3, last + 1 < commits.count { return }
    let done = commits[...last]
    commits.removeFirst(last + 1)
    var delayed: [(CommitWaiter, Store.ApplyResult)] = []
    for commit in done {
      let result = store.apply(commit.mutations)
      if result.succeeded { reportCommit(commit.mutations, &io) }
      guard lateness == 0 else {
        delayed.append((commit.waiter, result))
        continue
      }
      stepAgent(.storeAdvanced, &io)
      deliver(commit.waiter, result, &io)
    }
    // A manual edit in a compacted part of the history would stay until copies are compared.
    if lateness > 1, options.variation[.byHand] == nil, delayed.count > 1,
      io.now - .zero < TrialVariation.disturbedPeriod, io.uniform(below: 8) == 0
    {
      // This is what the agent sees when its etcd member receives a snapshot.
      io.recordCoverage(.newsCompacted)
      store.compact(upTo: store.revision)
    }
    if !delayed.isEmpty { stepAgent(.storeAdvanced, &io) }
    for (waiter, result) in delayed { deliver(waiter, result, &io) }
  }

  /// Passes the result of a transaction to its `waiter`.
  private mutating func deliver(
    _ waiter: CommitWaiter, _ result: Store.ApplyResult, _ io: inout NodeIO<AgentPayload>
  ) {
    switch waiter {
    case .nobody: break
    case .client(let request): io.reply(.done, to: request)
    case .agentWithoutResult(let token): stepAgent(.outcomeUnknown(token), &io)
    case .agent(let token):
      if case .health(let member) = token.part { health?.recordHeartbeat(of: member, at: io.now) }
      if !result.succeeded { io.recordCoverage(.commitRejected) }
      stepAgent(result.succeeded ? .committed(token, at: result.revision) : .rejected(token), &io)
      if case .mirror(let origin) = token.part, setup.strategy.mirrorsPeers,
        let time = agent.lastSyncTime(with: origin)
      {
        io.note(.told(ObserverReportKey.reflects - Int(origin.index), UInt64(time.nanoseconds)))
      }
    }
  }
}
