import FedsimRaftCore
import FedsimSimKernel

// One loop serves all linearizable reads of a member (etcd v3_server.go, linearizableReadLoop).
extension Member {
  /// Asks for a read index if reads wait and no round is under way.
  mutating func beginReadRound(at now: SimTime, books: inout GroupBooks) {
    guard !reads.next.isEmpty else { return }
    if options.holdsReadsOfSingleVoter, isSingleVoterBeforeItsFirstCommit { return }
    guard
      reads.begin(
        at: now,
        retryAfter: options.server.retriesReads ? options.readRetryAfter : options.requestTimeout,
        timeout: options.requestTimeout)
    else { return }
    askReadIndex(at: now, books: &books)
  }

  /// Returns whether `request` arrived during a ReadIndex round, and waits for the next one.
  public func isWaitingForReadRound(_ request: MemberRequestID) -> Bool {
    reads.next.contains(request)
  }

  private var isSingleVoterBeforeItsFirstCommit: Bool {
    mutating get {
      node.isLeader && node.term(at: node.commit) != node.term
        && node.configuration.confState.voters == [id]
    }
  }

  /// Whether this member is a new leader that drops ReadIndex requests, as old releases did.
  var dropsReadIndex: Bool {
    !options.server.retriesReads && node.isLeader && node.term(at: node.commit) != node.term
      && node.configuration.confState.voters != [id]
  }

  /// Asks again when the round under way has been silent for etcd's 500 ms; gives up after the
  /// request timeout.
  mutating func retryReadIfDue(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    guard reads.phase == .asking else { return }
    if now >= reads.deadline { return failReadRound(.timedOut, output: &output) }
    if now >= reads.retryAt, options.server.retriesReads { askAgain(at: now, books: &books) }
  }

  /// The instant asked for by `readRetry` came.
  public mutating func retryRead(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    retryReadIfDue(at: now, books: &books, output: &output)
    runLoop(at: now, books: &books, output: &output)
  }

  /// A leader answers no read before the first commit of its term, and may have dropped those that
  /// came earlier: the question is asked again (etcd server.go, notifyAboutFirstCommitInTerm).
  mutating func askAgainAfterFirstCommit(at now: SimTime, books: inout GroupBooks) {
    guard reads.isFirstCommitNews else { return }
    reads.isFirstCommitNews = false
    if reads.phase == .asking, options.server.retriesReads { askAgain(at: now, books: &books) }
  }

  private mutating func askAgain(at now: SimTime, books: inout GroupBooks) {
    if !options.readRetryReusesContext { reads.question += 1 }
    reads.retryAt = now + options.readRetryAfter
    askReadIndex(at: now, books: &books)
  }

  private mutating func askReadIndex(at now: SimTime, books: inout GroupBooks) {
    if dropsReadIndex { return }
    let context = context(of: reads.question)
    if node.isLeader { books.reads.reachedLeader(context, at: now) }
    let holdsLease = leaseEnd(at: now) != nil
    node.readIndex(context: context, holdsLease: holdsLease)
    if keepsNotes { noteRead(context, holdsLease: holdsLease) }
  }

  /// Until when this member holds the lease of leaders; nil if it does not at `now`.
  ///
  /// Mutating, as otherwise the whole member would be copied for it.
  public mutating func leaseEnd(at now: SimTime) -> SimTime? {
    guard options.leaderLease != nil, isLeader, node.term(at: node.commit) == node.term else {
      return nil
    }
    return lease.end(promised: node.promisedRound, in: node.term, at: now)
  }

  private func context(of question: UInt64) -> [UInt8] {
    ReadRounds.context(question: question, member: id, incarnation: incarnation)
  }

  /// Fails the reads of a round that waits for its index; the next round begins afterwards.
  mutating func failReadRound(_ reason: MemberOutput.Refusal, output: inout MemberOutput) {
    guard reads.phase == .asking else { return }
    for request in reads.current {
      if request == .leadership {
        // The lessor names the leases again.
        revokes.unconfirmed.removeAll()
      } else {
        output.refusals.append((request, reason))
      }
    }
    reads.current.empty()
    reads.phase = .idle
  }

  /// Matches the Ready's last read state with the round under way; etcd passes on no other
  /// (server/etcdserver/raft.go, readStateC).
  mutating func takeReadStates(at now: SimTime, books: inout GroupBooks) {
    guard reads.phase == .asking, let state = ready.readStates.last else { return }
    let question = ReadRounds.question(in: state.context)
    guard question >= reads.firstQuestion, question <= reads.question,
      state.context == context(of: question)
    else { return }
    if node.isLeader {
      books.reads.confirmed(state.context, by: lastReadQuorum.from, at: lastReadQuorum.at)
    }
    var trace = ReadTrace()
    trace.roundStarted = reads.started
    trace.indexKnown = now
    let entry = books.reads.take(state.context)
    trace.atLeader = min(max(entry?.atLeader ?? reads.started, reads.started), now)
    trace.confirmed = min(max(entry?.confirmed ?? now, trace.atLeader), now)
    trace.decider = entry?.decider ?? .none
    reads.phase = .applying(state.index, trace)
  }

  /// Answers the round's reads when their index is applied.
  mutating func serveAppliedReads(output: inout MemberOutput) {
    guard case .applying(let index, let trace) = reads.phase else { return }
    guard index <= appliedIndex else { return }
    for request in reads.current {
      if request == .leadership {
        revokes.confirm(isLeader: isLeader)
        continue
      }
      output.reads.append(MemberOutput.ServedRead(request: request, index: index, trace: trace))
    }
    reads.current.empty()
    reads.phase = .idle
  }
}
