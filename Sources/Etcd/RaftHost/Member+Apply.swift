import FedsimKeyValue
import FedsimRaftCore
import FedsimSimKernel

extension Member {
  /// The offset of the mutations in an applied entry's data.
  public static let mutationOffset = EntryHead.size

  /// The number of entries by which commit may run ahead of apply before requests are refused (etcd
  /// v3_server.go, maxGapBetweenApplyAndCommitIndex).
  public static let applyGapLimit: UInt64 = 5_000

  private static let keysIncluded: Int = 8

  /// The last entry that it knows to be committed.
  public var committedIndex: LogIndex { handedOut }

  var isOverrun: Bool { handedOut.rawValue > appliedIndex.rawValue + options.applyGapLimit }

  /// Hands committed entries to the state machine: at once when that costs no time.
  mutating func enqueue(_ entries: [Entry], at now: SimTime, output: inout MemberOutput) {
    guard let last = entries.last else { return }
    handedOut = max(handedOut, last.index)
    writeValues(of: entries, at: now, output: &output)
    if compaction != nil { waitForCompaction(at: now) }
    if applyQueue.isEmpty, options.applyCost == .zero, disk.extra == .zero,
      backendHeldUntil <= now, commitsUntil <= now
    {
      for entry in entries { apply(entry, at: now, output: &output) }
      return
    }
    applyQueue.append(entries)
    if let change = entries.last(where: \.kind.isConfChange) {
      handedConfChange = change.index
      handedJointChange = change.kind == .confChangeV2
    }
    beginApplying(at: now, output: &output)
  }

  /// Begins the next stretch of the queue if none is under way; stretches that take no time are
  /// applied at once.
  mutating func beginApplying(at now: SimTime, output: inout MemberOutput) {
    while applyQueue.underway == 0, !applyQueue.isEmpty {
      if compaction != nil { waitForCompaction(at: now) }
      let count = applyQueue.begin(atMost: options.applyStretch)
      let wait = slowCommits.delay(of: count, commit: disk.extra, at: now)
      let held = max(.zero, max(backendHeldUntil, commitsUntil) - now)
      let duration = options.applyCost * Int64(count) + wait + held
      if duration > .zero {
        output.apply = duration
        return
      }
      finishStretch(at: now, output: &output)
    }
  }

  /// Notes what `entries` bring to the backend: when a commit of large values is due, nothing is
  /// applied until it is done.
  private mutating func writeValues(
    of entries: [Entry], at now: SimTime, output: inout MemberOutput
  ) {
    var bytes = 0
    for i in entries.indices { bytes += Int(entries[i].omittedBytes) }
    guard let due = unwritten.add(bytes, at: now) else { return }
    output.commit = disk.nextCommit(bytes: due)
    let more = due - UnwrittenValues.bytesIncluded
    if more > 0 { commitsUntil = max(commitsUntil, disk.write(more, at: now)) }
  }

  /// The backend commits by itself, after what it does already.
  mutating func forceCommit(at now: SimTime) {
    if options.server.forcedCommit > .zero {
      commitsUntil = max(commitsUntil, now) + options.server.forcedCommit
    }
  }

  /// Schedules the batches of a compaction of a store that had `versions` and `bytes` before it.
  private mutating func deleteVersions(of versions: Int, bytes: Int64, at now: SimTime) {
    let deleted = versions - store.versionCount
    guard deleted > 0 else { return }
    let batches = min(
      deleted, (versions + CompactionBatchSchedule.batch - 1) / CompactionBatchSchedule.batch)
    let work =
      options.server.compactingVersion * Int64(versions)
      + options.server.compactingMegabyte * ((bytes - store.bytesInUse) / 1_000) / 1_000
    compaction = CompactionBatchSchedule(
      began: now, batches: Int64(batches),
      commit: options.server.forcedCommit + work / Int64(batches),
      pausesAfterSlowBatches: options.server.pausesAfterSlowBatches)
  }

  private mutating func waitForCompaction(at now: SimTime) {
    if let end = compaction?.endOfRunningBatch(at: now) { commitsUntil = max(commitsUntil, end) }
    if compaction?.isOver(at: now) == true { compaction = nil }
  }

  /// The stretch begun earlier in this life is applied.
  public mutating func applyCompleted(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    guard applyQueue.underway > 0 else { return }
    finishStretch(at: now, output: &output)
    beginApplying(at: now, output: &output)
    if options.asyncStorageWrites { answerApplied(at: now, books: &books, output: &output) }
    serveAppliedReads(output: &output)
    if phase == .awaitingApply, handedConfChange == 0 {
      concludeReady(at: now, books: &books, output: &output)
    }
    afterApplying(at: now, output: &output)
    runLoop(at: now, books: &books, output: &output)
  }

  private mutating func finishStretch(at now: SimTime, output: inout MemberOutput) {
    while let job = applyQueue.takeFinished() {
      switch job {
      case .entry(let entry): apply(entry, at: now, output: &output)
      case .state(let state):
        install(state)
        openBackend(at: now)
      }
    }
  }

  /// Applies an entry that the state machine's files hold, whoever is to be told of it.
  mutating func applyAgain(_ entry: Entry, output: inout MemberOutput) {
    apply(entry, at: .zero, output: &output)
  }

  private mutating func apply(_ entry: Entry, at now: SimTime, output: inout MemberOutput) {
    // After a restart the log is handed out anew from the last snapshot; what the store already
    // reflects is skipped (etcd consistent_index), but Raft must hear of its members again.
    let isReplay = entry.index <= appliedIndex
    replayedIndex = entry.index
    appliedTerm = entry.term
    if !isReplay { appliedIndex = max(appliedIndex, entry.index) }
    if entry.kind.isConfChange {
      if entry.index == handedConfChange { handedConfChange = 0 }
      applyConfChange(entry, isReplay: isReplay, output: &output)
    } else if !isReplay {
      applyNormal(entry, at: now, output: &output)
    }
  }

  private mutating func applyNormal(
    _ entry: Entry, at now: SimTime, output: inout MemberOutput
  ) {
    guard !entry.data.isEmpty else {
      reads.isFirstCommitNews = true
      promoteLessorIfLeader(at: now, output: &output)
      output.applied.append(
        MemberOutput.AppliedEntry(
          index: entry.index, digest: entry.term.rawValue, data: [], changed: false,
          revision: store.revision))
      return
    }
    let request = EntryHead.request(in: entry.data)
    if request == .publish {
      if EntryHead.isAnswered(by: id, incarnation, entry.data) { isServing = true }
      return roster.started(EntryHead.server(in: entry.data))
    }
    if request == .skipped { return applySkipped(entry, output: &output) }
    let before = store.revision
    let keys = store.keyCount
    let versions = options.server.forcedCommit > .zero ? store.versionCount : 0
    let (bytes, changes) = (store.bytesInUse, store.changeCount)
    let result = store.apply(encoded: entry.data, from: EntryHead.size)
    // The time of an ordinary request includes its first keys.
    if store.changeCount - changes > Self.keysIncluded, options.server.keyWrite > .zero {
      let start = max(commitsUntil, now)
      if changesDoneAt < start { changesBeganAt = start }
      commitsUntil = start + options.server.keyWrite * Int64(store.changeCount - changes)
      changesDoneAt = commitsUntil
    }
    if result.effect != .none {
      noteLeases(result.effect, keys: keys - store.keyCount, at: now, output: &output)
      switch result.effect {
      case .compacted: deleteVersions(of: versions, bytes: bytes, at: now)
      case .revoked: if options.server.commitsOnLeaseRevocation { forceCommit(at: now) }
      default: break
      }
    }
    if result.revision > before { notifyWatches(output: &output) }
    if case .noSpace? = result.error, store.alarms.isEmpty { output.isAlarmDue = true }
    if request != .none, EntryHead.isAnswered(by: id, incarnation, entry.data) {
      if request == .revoke {
        revokeApplied()
      } else if EntryHead.isRefusal(entry.data) {
        output.refusals.append((request, .noSpace))
      } else {
        output.writes.append(
          MemberOutput.AppliedWrite(request: request, index: entry.index, result: result))
      }
    }
    output.applied.append(
      MemberOutput.AppliedEntry(
        index: entry.index, digest: entry.digest, data: entry.data,
        changed: result.revision > before, revision: store.revision, result: result))
  }

  /// Takes a snapshot if one is due, and sends those that wait, as etcd does at the end of
  /// applyAll.
  mutating func afterApplying(at now: SimTime, output: inout MemberOutput) {
    guard applyQueue.isEmpty, replayedIndex >= appliedIndex else { return }
    takeSnapshotIfDue(at: now)
    releaseSnapshots(output: &output)
  }

  /// Begins to copy the backend into a new file: until `end` nothing is applied or read, while Raft
  /// goes on (etcd server/storage/backend/backend.go, defrag).
  public mutating func holdBackend(until end: SimTime) { backendHeldUntil = end }

  /// Takes the new file, without the space of what was forgotten.
  public mutating func defragment() { store.defragment() }

  /// The time that opening the database takes: every version that it holds goes into the index.
  public var openingTime: SimDuration {
    options.server.indexing * Int64(store.versionCount)
      + options.server.openingMegabyte * (store.bytesInUse / 1_000_000)
  }

  /// The state of a snapshot is in place, and must be opened.
  mutating func openBackend(at now: SimTime) {
    if options.server.indexing > .zero { holdBackend(until: now + openingTime) }
  }
}

extension Entry {
  /// Never 0.
  @inline(__always) var digest: UInt64 {
    mixed(mixed(term.rawValue) ^ EntryHead.request(in: data).rawValue) | 1
  }
}
