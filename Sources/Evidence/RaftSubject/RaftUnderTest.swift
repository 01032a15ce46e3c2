import FedsimHostileWorld
import FedsimRaftConduct
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

/// A member of our own etcd-like cluster in a hostile world: `RaftHost.Member`, and with it the
/// Raft core and the store, on a disk that forgets what was not synced.
///
/// All that survives a crash is in its files: the write-ahead log, and the state machine's own
/// file, which is written now and then as etcd's backend is. A member that starts again is made
/// from them.
public struct RaftUnderTest: SimulatedNode, Sendable {
  public typealias Options = RaftSubjectOptions

  enum Timer {
    static let tick: TimerKey = 1
    static let backend: TimerKey = 2
    static let readRetry: TimerKey = 3
    static let apply: TimerKey = 4
    static let snapshots: TimerKey = 5
    static let removed: TimerKey = 6
  }

  let options: RaftSubjectOptions
  let life: UInt32
  var member: Member
  var books = GroupBooks(capacity: 64)
  var output = MemberOutput()
  /// A member that was removed from the cluster, or cannot go on, ignores everything.
  var isStopped = false
  /// Its disk was replaced by an empty one.
  private let hasLostFiles: Bool
  /// The probe of the member after its last event.
  public private(set) var probe: ConsensusProbe?

  /// Numbers what this life sends.
  var sent: UInt64 = 0
  var deliveries = DeliveryFilter()
  /// Ticks of this life; that since which what leaves now may have waited for a disk; and those at
  /// which the last two syncs began, as what is decided during one may leave after the next.
  private var ticks = 0
  private(set) var waitedSince = 0
  private var syncs = (before: 0, last: 0)
  var requests = PendingRequests()
  var operatorState: OperatorState = OperatorState()
  var files: MemberFiles
  /// The sync of what it found at its start, while that is under way.
  var opening: DiskTicket?
  /// The timer runs after which the state machine's file is written.
  var isBackendDue = false
  var told: ToldState
  var conduct: Conduct
  /// Empty but for their room, between events.
  var notes: [CoreNote] = []
  var storeBooks = StoreBooks()
  var marks: MarkWatch
  var readChecker = ReadChecker()
  var forwardingChecker = ForwardingChecker()
  var logChecker = LogRetentionChecker()
  var membershipChecker = MembershipChecker()
  /// Present when faults are planted in the host or the store.
  var mutator: MemberMutator?
  var peers = ReportedProgress()
  /// It was asked for a vote, or has handed its disk an append, since it was last idle.
  var hasPendingWork = false
  /// Snapshots that came with their state, until they are put in place.
  var incoming: [IncomingSnapshot] = []
  /// Snapshots under way to others.
  var outgoing: [(to: NodeID, number: UInt64, deadline: SimTime)] = []

  public init(
    id: NodeID, peers: [NodeID], options: RaftSubjectOptions, image: DurableImage,
    io: inout NodeIO<RaftPayload>
  ) {
    self.options = options
    life = UInt32(clamping: io.incarnation)
    let voters = io.members.map(\.member)
    let confState = ConfState(voters: voters)
    var memberOptions = MemberOptions(id: id.member, confState: confState, options).mutated
    let isSound = options.hostMutations.isEmpty && options.storeMutations.isEmpty
    mutator = isSound ? nil : MemberMutator()
    memberOptions.electionSeed = io.uniform(below: 1 << 53)
    let recovered = MemberFiles.recover(image, initially: confState)
      .mutated(by: options.hostMutations)
    files = recovered.files
    files.logsSnapshotsFirst = options.hostMutations.contains(.logsSnapshotBeforeState)
    hasLostFiles = image.isEmpty && io.incarnation > 0
    var failure: String?
    told = ToldState(recovered, members: io.members.count)
    conduct = Conduct(
      RaftOptions(id: id.member, options), lease: options.leaderLease, from: recovered.storage)
    do throws(OptionsError) {
      member = try Member(
        recovering: recovered.storage, applied: recovered.applied, options: memberOptions,
        disk: .waiting, incarnation: life)
      mutator?.mutateRestart(of: &member)
      try member.restart(at: io.now, books: &books, output: &output)
    } catch {
      failure = "cannot start: \(error)"
      member = Self.emptyMember(memberOptions)
    }
    files.cutTornTails(recovered, &io)
    marks = MarkWatch(member)
    if recovered.hasTornTail { io.mark(.tornTailCut) }
    if recovered.storage.snapshot.index > 0 { io.mark(.recoveredFromSnapshot) }
    isStopped = member.roster.isRemoved(id.member)
    if let failure {
      isStopped = true
      io.panic("start", failure)
    }
    if recovered.isNew || isStopped { begin(&io) } else { opening = io.sync(WriteAheadLog.file) }
    if isStopped { stopAfterRemoval(&io) }
  }

  mutating func begin(_ io: inout NodeIO<RaftPayload>) {
    membershipChecker.formerlyRemoved = Set(member.roster.removed)
    told.started(&member, &io)
    finish(after: nil, &io)
    io.setTimer(Timer.tick, after: options.heartbeat)
  }

  public static func set(
    _ option: String, to value: Int64, in options: inout RaftSubjectOptions
  ) -> Bool {
    options.set(option, to: value)
  }

  public mutating func step(
    _ event: NodeEvent<RaftPayload>, io: inout NodeIO<RaftPayload>
  ) {
    guard !isStopped else { return }
    guard opening == nil else { return handleDuringStartup(event, &io) }
    output.removeAll()
    mutator?.mutateBeforeInput(&member, at: io.now)
    var input: Conduct.Input?
    if case .disk = event { waitedSince = syncs.before } else { waitedSince = ticks }
    switch event {
    case .message(let payload, let sender):
      if receive(payload, from: sender, &io) { input = .message }
    case .timer(let key):
      ring(key, &io)
      if key == Timer.tick { input = .tick }
    case .disk(let ticket, let outcome): completed(ticket, outcome, &io)
    case .client(let request): ask(request, &io)
    }
    mutator?.mutateAfterInput(&member, at: io.now, books: &books, output: &output)
    if case .message(let payload, let sender) = event {
      reportProgress(of: sender, after: payload, &io)
    }
    reportTransferee(&io)
    finish(after: input, &io)
    guard case .timer(Timer.tick) = event, !isStopped else { return }
    mutator?.mutateBeforeInput(&member, at: io.now)
    checkPublishIsRetried(&io)
    tickStore(&io)
    mutator?.mutateAfterInput(&member, at: io.now, books: &books, output: &output)
  }

  public mutating func show() -> ConsensusProbe? { probe }

  // Mutating, as otherwise the whole node would be copied for it.
  private mutating func look(at now: SimTime) -> ConsensusProbe {
    let node = member.node
    let role: NodeRole =
      switch node.role {
      case .leader: .leader
      case .candidate: .candidate
      case .preCandidate: .preCandidate
      case .follower: node.isLearner ? .learner : .follower
      }
    return ConsensusProbe(
      term: node.term.rawValue, role: role, commit: node.commit.rawValue,
      lastIndex: node.lastIndex.rawValue,
      applied: min(member.appliedIndex, node.commit).rawValue,
      hasUnappliedConfiguration: told.hasConfiguration(after: member.replayedIndex),
      isSendingSnapshot: member.snapshotsUnderway > 0,
      // A call would copy the member.
      leaseEnd: options.leaseReads && node.isLeader ? member.leaseEnd(at: now) : nil)
  }

  /// Returns a substitute for a member that cannot start.
  private static func emptyMember(_ options: MemberOptions) -> Member {
    do throws(OptionsError) {
      return try Member(options: options, disk: .waiting)
    } catch {
      preconditionFailure("options \(options): \(error)")
    }
  }

  // MARK: Events

  /// Whether there was a message for Raft in it.
  private mutating func receive(
    _ payload: RaftPayload, from sender: NodeID, _ io: inout NodeIO<RaftPayload>
  ) -> Bool {
    deliveries.heard(payload.life, from: sender, at: io.now, tick: ticks)
    if let number = payload.arrived {
      endSnapshot(at: outgoing.firstIndex { $0.number == number }, succeeded: true, io.now)
      return false
    }
    operatorState.lastContact = io.now
    if let message = payload.transport {
      receive(message, from: sender, &io)
      return false
    }
    if payload.isForwarded, !deliveries.isFirst(payload, from: sender, to: life) {
      io.mark(.copyDropped)
      return false
    }
    let (type, commit) = (payload.message.type, member.node.commit)
    if type == .vote || type == .preVote {
      reportRequest(forVote: payload.message, from: sender, &io)
    }
    if let state = payload.state {
      incoming.removeAll { $0.state.applied == state.applied }
      if incoming.count >= 16 { incoming.remove(at: 8) }
      incoming.append(IncomingSnapshot(state: state, journal: payload.journal))
      send(.snapshotArrived(payload.number), to: sender, &io)
    }
    readChecker.recordReceived(payload, by: member.id)
    member.receive(
      payload.message, sent: io.now, way: AppendTrace(), state: payload.state, at: io.now,
      books: &books, output: &output)
    if type == .append { reportMatchedPrefix(by: payload, since: commit, &io) }
    return true
  }

  private mutating func ring(_ key: TimerKey, _ io: inout NodeIO<RaftPayload>) {
    switch key {
    case Timer.tick:
      ticks += 1
      io.setTimer(Timer.tick, after: options.heartbeat)
      member.tick(at: io.now, books: &books, output: &output)
      revokeExpired(&io)
      reportSilence(io.now)
    case Timer.backend:
      isBackendDue = false
      files.flush(told.journal, upTo: member.node.lastDurable.index, &io)
    case Timer.readRetry:
      io.mark(.readRetried)
      member.retryRead(at: io.now, books: &books, output: &output)
    case Timer.apply: member.applyCompleted(at: io.now, books: &books, output: &output)
    case Timer.snapshots:
      while let late = outgoing.firstIndex(where: { $0.deadline <= io.now }) {
        io.mark(.snapshotGivenUp)
        endSnapshot(at: late, succeeded: false, io.now)
      }
      setSnapshotTimer(&io)
    case Timer.removed: stopAfterRemoval(&io)
    default: break
    }
  }

  /// A leader's connection to whoever was not heard for half an election timeout is broken.
  private mutating func reportSilence(_ now: SimTime) {
    guard member.isUp, member.node.isLeader else { return }
    while let silent = deliveries.takeSilent(since: now - options.electionTimeout / 2) {
      member.reportUnreachable(silent.member, at: now, books: &books, output: &output)
    }
  }

  private mutating func endSnapshot(at place: Int?, succeeded: Bool, _ now: SimTime) {
    guard let place else { return }
    let ended = outgoing.remove(at: place)
    if succeeded { logChecker.heldUntil = now + member.options.logHoldAfterSnapshot }
    member.snapshotSent(
      to: ended.to.member, succeeded: succeeded, at: now, books: &books, output: &output)
  }

  private mutating func completed(
    _ ticket: DiskTicket, _ outcome: DiskOutcome, _ io: inout NodeIO<RaftPayload>
  ) {
    if case .failed(let failure) = outcome {
      isStopped = true
      return io.halt("disk \(failure.rawValue)")
    }
    switch files.completed(ticket, &io) {
    case .readyIsDurable:
      member.syncCompleted(at: io.now, books: &books, output: &output)
    case .appendsAreDurable(let count):
      for _ in 0..<count {
        member.appendCompleted(at: io.now, books: &books, output: &output)
      }
    case .other: break
    }
  }

  // MARK: What follows

  /// Does what the member asked for, and tells the checks. Most steps are heartbeats with little to
  /// do. A debug build pays for all temporaries of a function, so each part has one of its own.
  private mutating func finish(
    after input: Conduct.Input?, _ io: inout NodeIO<RaftPayload>
  ) {
    let current = look(at: io.now)
    probe = current
    if options.isJudged { judgeConduct(after: input, &io) }
    told.observe(&member, output.applied, incoming, &io)
    if !output.roleChanges.isEmpty { told.observe(output.roleChanges, of: &member, &io) }
    marks.observe(&member, acting: told.configuration, lastIndex: current.lastIndex, &io)
    if !output.membership.isEmpty || !output.refusals.isEmpty { markRefusals(&io) }
    probe?.hasUnappliedConfiguration = told.hasConfiguration(after: member.replayedIndex)
    let hasInstalled = told.installing != nil && finishInstalling(&io)
    if hasStoreChanges { tellStore(&io) }
    if !output.applied.isEmpty { recordStoreLimitCoverage(&io) }
    if hasInstalled { tellContent(&io) }
    if let failure = member.failure { return stop(after: failure, &io) }
    if hasResponses { answer(&io) }
    if options.isScripted { followUpOnCommands(&io) }
    if !output.messages.isEmpty { sendMessages(&io) }
    if output.sync != nil { persist(&io) }
    if !output.appends.isEmpty { persistAppends(&io) }
    let snapshot = member.node.snapshotIndex > told.ownSnapshot ? persistOwnSnapshot(&io) : nil
    setTimers(&io)
    if hasPendingWork { reportIfIdle(&io) }
    checkReads(isTick: input == .tick, &io)
    checkForwarding(&io)
    checkLogRetention(snapshot: snapshot, &io)
  }

  /// Returns whether a received snapshot has come into place, and then writes it to the files.
  private mutating func finishInstalling(_ io: inout NodeIO<RaftPayload>) -> Bool {
    guard let installed = told.takeInstalled(&member, incoming) else { return false }
    files.installed(installed, &io)
    incoming.removeAll { $0.state.applied <= installed.index }
    storeBooks.watchers.restored(member)
    return true
  }

  private mutating func stop(after failure: String, _ io: inout NodeIO<RaftPayload>) {
    isStopped = true
    // As etcd does where a log is shorter than a leader knows it to be (etcd issue 10166).
    if hasLostFiles { return io.halt(failure) }
    io.panic(failure.filter { !$0.isNumber }, failure)
  }

  private mutating func sendMessages(_ io: inout NodeIO<RaftPayload>) {
    for message in output.messages { send(message, &io) }
  }

  private mutating func persistAppends(_ io: inout NodeIO<RaftPayload>) {
    for append in output.appends { persist(append, &io) }
  }

  /// Writes the snapshot that the member has just taken, and returns its index.
  private mutating func persistOwnSnapshot(_ io: inout NodeIO<RaftPayload>) -> LogIndex? {
    guard let marker = told.takeOwnSnapshot(&member, &io) else { return nil }
    files.noteOwnSnapshot(marker, told.journal, upTo: member.node.lastDurable.index, &io)
    return marker.index
  }

  private mutating func persist(_ io: inout NodeIO<RaftPayload>) {
    syncs = (syncs.last, ticks)
    let ready = member.readyUnderway
    let state = ready.hardState ?? member.node.durableState
    let snapshot = ready.snapshot
    let journal = snapshot.flatMap { snapshot in
      incoming.first { $0.state.applied == snapshot.index }?.journal
    }
    files.persist(state, ready.entries, snapshot, journal: journal, &io)
  }

  /// A write of the append thread's.
  private mutating func persist(_ append: Message, _ io: inout NodeIO<RaftPayload>) {
    hasPendingWork = true
    let state = HardState(term: append.term, vote: append.vote, commit: append.commit)
    let journal = append.snapshot.flatMap { snapshot in
      incoming.first { $0.state.applied == snapshot.index }?.journal
    }
    files.enqueue(
      MemberFiles.Append(
        state: state.isEmpty ? nil : state, entries: append.entries, snapshot: append.snapshot,
        journal: journal), &io)
  }

  private mutating func setTimers(_ io: inout NodeIO<RaftPayload>) {
    if let retry = output.readRetry {
      io.setTimer(Timer.readRetry, after: max(.zero, retry - io.now))
    }
    if let apply = output.apply { io.setTimer(Timer.apply, after: apply) }
    if !isBackendDue, files.lacks(told.journal) {
      isBackendDue = true
      io.setTimer(Timer.backend, after: options.backendInterval)
    }
    if output.isRemoved { learnOfRemoval(&io) }
  }
}

extension Disk {
  /// One whose syncs end when the world's disk says so.
  static var waiting: Disk { Disk(durations: QuantileTable(constant: 1), seed: 0, key: 0) }
}
