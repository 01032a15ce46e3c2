import FedsimRaftCore
import FedsimSimKernel

extension Member {
  /// The fsync begun earlier in this life completed.
  public mutating func syncCompleted(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    switch phase {
    case .persisting: finishReady(at: now, books: &books, output: &output)
    case .awaitingDisk: phase = .idle
    case .idle, .awaitingApply, .failed: return
    }
    runLoop(at: now, books: &books, output: &output)
  }

  /// Continues the loop at the time that `MemberOutput.resumeAt` asked for.
  public mutating func resumeLoop(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    runLoop(at: now, books: &books, output: &output)
  }

  /// Takes Readies until there is none, or one waits for the disk or the processor.
  mutating func runLoop(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    while phase == .idle {
      noteRole(in: &output)
      releaseLeaderless(at: now, books: &books, output: &output)
      if !revokes.waiting.isEmpty { proposeRevokes(at: now, books: &books, output: &output) }
      publishIfDue(at: now, books: &books)
      beginReadRound(at: now, books: &books)
      guard node.hasReady else { break }
      if disk.skipped.interval != nil, let wait = disk.skipped.remainder(at: now) {
        (phase, persistingSince) = (.awaitingDisk, now)
        (output.sync, output.isSyncSkipped) = (wait, true)
        break
      }
      guard scheduler.admitsReady(at: now, output: &output), node.takeReady(into: &ready)
      else { break }
      if keepsNotes { noteReady() }
      startReady(at: now, books: &books, output: &output)
    }
    if node.hasFault, let fault = node.fault { fail("\(fault)") }
    output.readRetry = reads.nextTimer
  }

  @inline(__always) private mutating func startReady(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    if let told = ready.softState { noteLeader(told.lead, output: &output) }
    if !ready.readStates.isEmpty { takeReadStates(at: now, books: &books) }
    if ready.snapshot == nil, !ready.committedEntries.isEmpty, !options.asyncStorageWrites {
      enqueue(ready.committedEntries, at: now, output: &output)
    }
    serveAppliedReads(output: &output)
    beginReadRound(at: now, books: &books)
    askAgainAfterFirstCommit(at: now, books: &books)
    if options.asyncStorageWrites {
      return startAsyncReady(at: now, books: &books, output: &output)
    }
    ledAtReady = node.isLeader
    if scheduler.lastWait > .zero, ledAtReady {
      books.commits.recordProcessorWait(scheduler.lastWait, of: ready.entries, by: id, at: now)
    }
    if ledAtReady { send(at: now, books: &books, output: &output) }
    phase = .persisting
    persistingSince = now
    if ready.mustSync || ready.snapshot != nil || disk.skipped.hasWaitingWrite(at: now) {
      var bytes = 0
      for i in ready.entries.indices { bytes += Int(ready.entries[i].omittedBytes) }
      let duration = disk.nextSync(bytes: bytes, at: now)
      disk.skipped.recordSync(duration, isExtra: !ready.mustSync, at: now)
      scheduler.recordSync(duration, at: now)
      output.sync = duration == .zero ? nil : duration
    }
    if output.sync == nil { finishReady(at: now, books: &books, output: &output) }
  }

  /// The Ready is durable: the storage has it, and a snapshot's state is put in place.
  private mutating func finishReady(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    persist()
    if phase == .failed { return }
    if let snapshot = ready.snapshot {
      acceptState(of: snapshot, at: now, output: &output)
      if phase == .failed { return }
      enqueue(ready.committedEntries, at: now, output: &output)
      serveAppliedReads(output: &output)
    }
    if handedConfChange > 0, !ledAtReady || handedJointChange {
      phase = .awaitingApply
      if keepsNotes { note(.storeReady) }
      return
    }
    concludeReady(at: now, books: &books, output: &output)
  }

  /// A follower's answers go, and the node moves on.
  mutating func concludeReady(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    phase = .idle
    if !ledAtReady { send(at: now, books: &books, output: &output) }
    let commit = node.commit
    node.advance()
    if keepsNotes { noteFinished() }
    var way = AppendTrace()
    way.sent = now
    way.received = now
    way.acknowledged = now
    noteCommit(since: commit, decider: id, way: way, at: now, books: &books)
    afterApplying(at: now, output: &output)
  }

  private mutating func persist() {
    do throws(StorageError) {
      try node.store(
        hardState: ready.hardState, entries: ready.entries, snapshot: ready.snapshot)
    } catch {
      fail("cannot persist its Ready: \(error)")
    }
  }

  mutating func fail(_ reason: String) {
    failure = failure ?? reason
    phase = .failed
  }

  private mutating func send(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    var unsent = options.server.isWhole ? acknowledgementsInReady - 1 : 0
    var messages: [Message] = []
    if !ready.messages.isEmpty {
      swap(&messages, &ready.messages)
      send(&messages, skipping: &unsent, at: now, books: &books, output: &output)
      swap(&messages, &ready.messages)
    }
    if !ready.messagesAfterPersist.isEmpty {
      swap(&messages, &ready.messagesAfterPersist)
      send(&messages, skipping: &unsent, at: now, books: &books, output: &output)
      swap(&messages, &ready.messagesAfterPersist)
    }
  }

  /// Sends and removes `messages`. The first `unsent` acknowledgements are left out, because a
  /// later one supersedes them.
  private mutating func send(
    _ messages: inout [Message], skipping unsent: inout Int, at now: SimTime,
    books: inout GroupBooks,
    output: inout MemberOutput
  ) {
    messages.drain { message in
      if unsent > 0, message.type == .appendResponse {
        unsent -= 1
      } else {
        send(message, at: now, books: &books, output: &output)
      }
    }
  }

  private var acknowledgementsInReady: Int {
    var count = 0
    for i in ready.messages.indices where ready.messages[i].type == .appendResponse { count += 1 }
    for i in ready.messagesAfterPersist.indices
    where ready.messagesAfterPersist[i].type == .appendResponse { count += 1 }
    return count
  }

  mutating func send(
    _ message: consuming Message, at now: SimTime, books: inout GroupBooks,
    output: inout MemberOutput
  ) {
    if message.type == .timeoutNow { lease.end(in: message.term) }
    if roster.isRemoved(message.to) {
      if keepsNotes { noteDiscarded(message) }
      return
    }
    var way = AppendTrace()
    switch message.type {
    case .appendResponse where !message.reject:
      way = appends.take(upTo: message.index, at: now)
      way.processorWait = min(scheduler.lastWait, persistingSince - way.received)
    case .readIndexResponse:
      if let context = message.entries.first?.data {
        books.reads.confirmed(context, by: lastReadQuorum.from, at: lastReadQuorum.at)
      }
    case .propose: output.forwardsProposals = true
    case .snapshot:
      snapshotsWanted.append(message)
      return releaseSnapshots(output: &output)
    default: break
    }
    output.messages.append(MemberOutput.Outgoing(message: message, way: way, state: nil))
  }

  /// The leader known here changed: a read round that waits for an answer fails (etcd raft.go and
  /// v3_server.go, leaderChangedNotifier).
  private mutating func noteLeader(_ lead: MemberID, output: inout MemberOutput) {
    let isNew = lead != .none && lead != toldLeader
    toldLeader = lead
    if isNew { failReadRound(.leaderChanged, output: &output) }
  }

  private mutating func noteRole(in output: inout MemberOutput) {
    let role = node.role
    guard role != lastRole else { return }
    // While its disk was busy it may have stepped down and campaigned again.
    if lastRole == .leader {
      output.roleChanges.append(.steppedDown)
      demoteLessor(output: &output)
    }
    switch role {
    case .leader: output.roleChanges.append(.leader(node.term))
    case .preCandidate: output.roleChanges.append(.preCandidate(node.term))
    case .candidate: output.roleChanges.append(.candidate(node.term))
    case .follower: break
    }
    lastRole = role
  }

  /// Proposes what waited for a leader to be known.
  private mutating func releaseLeaderless(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    guard node.lead != .none, !leaderless.isEmpty || !heldProposals.isEmpty else { return }
    // etcd's node offers its Ready while it takes these one by one (raft node.go, run), so the
    // response to the new leader leaves before them.
    guard toldLeader == node.lead || !options.server.isWhole else { return }
    let held = heldProposals
    heldProposals.removeAll()
    for message in held { take(message, at: now, books: &books) }
    for (request, entry, _, until) in leaderless where now < until {
      propose(entry, request: request, at: now, books: &books, output: &output)
    }
    leaderless.removeAll(keepingCapacity: true)
  }
}
