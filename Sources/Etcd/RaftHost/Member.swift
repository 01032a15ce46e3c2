import FedsimKeyValue
import FedsimRaftCore
import FedsimSimKernel

/// One etcd member: its Raft, its disk and its store, and the loop that joins them.
///
/// The loop is etcd's (server/etcdserver/raft.go): take a Ready; apply what is committed; as leader
/// send at once, in parallel with the own fsync; as follower send after the fsync; then advance and
/// look again. Messages are stepped while the next Ready waits for an fsync or for the processor.
///
/// A member is driven from outside: every input method appends what must be done to an output.
public struct Member: Sendable {
  public let id: MemberID
  public internal(set) var options: MemberOptions
  public internal(set) var node: RawNode
  public internal(set) var store = Store()
  /// The expiry times of leases, as far as this member is the one that knows them.
  public internal(set) var lessor = KeyLessor()
  var revokes = Revokes()
  /// The watches of its clients.
  public internal(set) var watches = WatchHub()
  /// Last entry the store reflects (etcd consistent_index).
  public internal(set) var appliedIndex: LogIndex
  /// The members of the cluster as of `appliedIndex`.
  public internal(set) var roster: Roster
  public internal(set) var isUp = true
  /// Whether clients can connect to it while it is up.
  public internal(set) var isServing = true
  /// Lives so far; completions of an earlier life are void.
  public internal(set) var incarnation: UInt32 = 0
  public var disk: Disk
  public var scheduler: ReadyScheduler = ReadyScheduler()

  var ready = Ready()
  var phase = Phase.idle
  /// Whether it led when the Ready under way was taken: a leader's messages have gone already.
  var ledAtReady = false
  var appends = AppendWays()
  var reads = ReadRounds()
  var lease: LeaderLease
  /// Writes that came while no leader was known (etcd blocks them in Propose), and those that
  /// other members passed on (etcd rafthttp/peer.go, propc).
  var leaderless: [(request: MemberRequestID, entry: Entry, since: SimTime, until: SimTime)] = []
  var heldProposals: [Message] = []
  /// When its loop last counted a tick, and when the log's write under way began.
  var lastTick = SimTime.zero
  var persistingSince = SimTime.zero
  var lastRole = Role.follower
  /// The latest answer to a heartbeat that has completed the quorum for a read.
  var lastReadQuorum: (from: MemberID, at: SimTime) = (.none, .zero)
  /// The leader that the last Ready told of (etcd raftNode.lead).
  var toldLeader = MemberID.none
  /// Index of the last snapshot taken or installed.
  var snapshotBase: LogIndex = 0
  /// The index at which it last saved a snapshot to its disk.
  var snapshotSaved: LogIndex = 0
  /// The entries that skipped writes would have added to the log since those two indexes.
  var skippedEntries: (sinceBase: UInt64, sinceSaved: UInt64) = (0, 0)

  var applyQueue = ApplyQueue()
  var slowCommits = SlowBackendCommits()
  var unwritten = UnwrittenValues()
  /// The end of the backend's commits that take time of their own; nothing is applied before it.
  var commitsUntil = SimTime.zero
  /// The time at which the latest entry with many keys has been applied. Its results wait for that.
  public internal(set) var changesDoneAt: SimTime = .zero
  /// The time since which such entries have been applied without a break.
  package internal(set) var changesBeganAt: SimTime = .zero
  var compaction: CompactionBatchSchedule?
  /// The end of a copy of the backend, which holds its locks: nothing is applied or read before it.
  public internal(set) var backendHeldUntil = SimTime.zero
  /// Last index that Raft handed out for applying.
  var handedOut: LogIndex = 0
  /// Last change of the membership that waits in the queue; 0 for none. A follower must not answer
  /// for a Ready before its changes are applied (etcd server/etcdserver/raft.go, waitApply).
  var handedConfChange: LogIndex = 0
  /// Whether that may be a joint one, which a leader too applies before it moves on.
  var handedJointChange = false
  /// Last entry that went through the state machine in this life, new or not, and the term there.
  public internal(set) var replayedIndex: LogIndex = 0
  var appliedTerm: Term = 0
  /// Committed changes of the membership that had no effect; durable like the store.
  var refusedChanges: [LogIndex] = []
  /// The earliest instant at which the member tries (again) to publish itself.
  var publishAgainAt = SimTime.zero

  /// Snapshot messages of Raft's that wait for the end of the apply queue.
  var snapshotsWanted: [Message] = []
  /// Snapshots that are on their way to other members.
  public internal(set) var snapshotsUnderway = 0
  var logHeldUntil = SimTime.zero
  /// States that came with snapshots which Raft has not taken, or not made durable.
  var incomingStates: [StateSnapshot] = []
  /// The state of a durable snapshot, until the store is replaced by it.
  var durableState: StateSnapshot?

  /// Appends that are not durable and applies that are not made, of those that asynchronous
  /// storage was asked for.
  var appending: [Message] = []
  var applying: [Message] = []

  /// The state of the Raft loop.
  enum Phase: Sendable {
    case idle
    /// An fsync is under way.
    case persisting
    /// A Ready waits for an fsync of skipped writes.
    case awaitingDisk
    /// A follower holds its answers back until a change of the membership is applied.
    case awaitingApply
    /// See `failure`.
    case failed
  }
  /// The steps that it took with its core, for observers who follow a run step by step.
  var notes: [CoreNote] = []
  var keepsNotes: Bool
  var notesHaveStatus = false

  /// The reason why the member stopped for good in this life, if it did: its core met a fault, or
  /// its storage contradicts its core. etcd panics there.
  public internal(set) var failure: String?

  /// A member that starts for the first time. Throws when the options cannot make a Raft node.
  /// One that joins later is not up, knows the cluster's first members, and learns of the rest
  /// from the log or a snapshot.
  ///
  /// If the cluster is older than the run, its log begins after `past`, an entry that stands for
  /// all before it: a member that joins needs a snapshot.
  public init(
    options: MemberOptions, disk: Disk, joinsLater: Bool = false, past: EntryID? = nil
  ) throws(OptionsError) {
    id = options.id
    self.options = options
    self.disk = disk
    keepsNotes = options.keepsNotes
    lease = LeaderLease(options)
    store = Store(options: options.store)
    watches = WatchHub(options: options.watches)
    lessor = KeyLessor(options: options.lessor)
    isUp = !joinsLater
    roster = Roster(options.confState)
    var storage = MemoryStorage(confState: options.confState)
    if let past {
      storage = MemoryStorage(
        hardState: HardState(term: past.term, vote: .none, commit: past.index),
        snapshot: Snapshot(index: past.index, term: past.term, confState: options.confState))
    }
    appliedIndex = past?.index ?? 0
    node = try RawNode(
      options: options.raftOptions(incarnation: 0, applied: appliedIndex), storage: storage)
    (snapshotBase, handedOut, replayedIndex) = (appliedIndex, appliedIndex, appliedIndex)
    appliedTerm = past?.term ?? 0
  }

  public var isLeader: Bool { isUp && node.isLeader }
  /// Whether its loop waits for nothing, and no append is with the disk's thread.
  public var isIdle: Bool { phase == .idle && appending.isEmpty }
  /// The leader it knows, or `.none`.
  public var knownLeader: MemberID { node.lead }

  /// One heartbeat interval passed.
  public mutating func tick(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    // The first that comes during a write is kept (Go's ticker has room for one).
    if options.server.isWhole, phase == .persisting || phase == .awaitingDisk,
      now - persistingSince > options.heartbeat
    {
      return
    }
    lastTick = now
    node.tick()
    lease.ticked(round: node.leaseRound, at: now)
    if keepsNotes { note(.tick) }
    retryReadIfDue(at: now, books: &books, output: &output)
    runLoop(at: now, books: &books, output: &output)
  }

  /// Counts `count` ticks at once, so that a first election need not wait for a whole timeout (etcd
  /// server.go, adjustTicks).
  public mutating func advanceTicks(
    _ count: Int, at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    for _ in 0..<count {
      node.tick()
      if keepsNotes { note(.tick) }
    }
    runLoop(at: now, books: &books, output: &output)
  }

  /// Campaigns at once, as a member does that was told to by an operator.
  public mutating func campaign(
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    node.campaign()
    if keepsNotes { note(.request(Message(.hup))) }
    runLoop(at: now, books: &books, output: &output)
  }

  /// Hands leadership to `member` (etcd MoveLeader); ignored unless this member leads.
  public mutating func transferLeadership(
    to member: MemberID, at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    node.transferLeadership(to: member)
    if keepsNotes { note(.request(Message(.transferLeader, from: member))) }
    runLoop(at: now, books: &books, output: &output)
  }

  /// A client's transaction arrived. Its answer comes as a `writes` or `refusals` output.
  public mutating func propose(
    _ mutations: [Mutation], request: MemberRequestID, at now: SimTime, books: inout GroupBooks,
    output: inout MemberOutput
  ) {
    if store.isOverQuota(for: .mutations(mutations)) {
      return refuseOverQuota(request, at: now, books: &books, output: &output)
    }
    var data = EntryHead.encode(
      request, server: id, incarnation: incarnation,
      capacity: mutations.count * CommandCoding.stride)
    var omitted: UInt32 = 0
    for mutation in mutations {
      CommandCoding.append(mutation, to: &data)
      omitted += UInt32(clamping: store.options.keySizeInBytes) + mutation.valueSize
    }
    submit(
      Entry(data: data, omittedBytes: omitted), request: request, at: now, books: &books,
      output: &output)
  }

  /// A client's linearizable read arrived. Its answer comes as a `reads` output.
  public mutating func readLinearizably(
    _ request: MemberRequestID, at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    reads.next.append(request)
    beginReadRound(at: now, books: &books)
    runLoop(at: now, books: &books, output: &output)
  }

  /// Notes what this leader appended since its log ended at `last`.
  mutating func noteProposals(after last: LogIndex, at now: SimTime, books: inout GroupBooks) {
    guard node.isLeader, let range = node.indexes(after: last) else { return }
    books.commits.proposed(range, by: id, commit: node.commit, at: now)
  }

  /// Hands `entry` to the core; false if that drops it.
  @discardableResult mutating func propose(
    _ entry: Entry, request: MemberRequestID, at now: SimTime, books: inout GroupBooks,
    output: inout MemberOutput
  ) -> Bool {
    let last = node.lastIndex
    var isTaken = true
    do throws(StepError) {
      try node.propose([entry])
    } catch {
      output.refusals.append((request, .proposalDropped))
      isTaken = false
    }
    if keepsNotes { noteRequest(.propose, entry) }
    noteProposals(after: last, at: now, books: &books)
    return isTaken
  }
}

extension RawNode {
  /// Returns the indexes that the log holds beyond `last`; nil if there are none.
  func indexes(after last: LogIndex) -> ClosedRange<UInt64>? {
    lastIndex > last ? last.rawValue + 1...lastIndex.rawValue : nil
  }
}

/// The traces that a group's observers keep of its traffic.
public struct GroupBooks: Sendable {
  public var commits: CommitTraceBook
  public var reads = ReadTraceBook()

  /// Books that hold the traces of the latest `capacity` entries, a power of two.
  public init(capacity: Int = 4_096) { commits = CommitTraceBook(capacity: capacity) }
}
