import FedsimRaftCore

/// Raft as plainly as can be: what one member must do, by the papers and by etcd's raft. It is slow
/// and keeps everything twice; nothing but `Conduct` needs it.
struct PlainRaft: Sendable {
  struct Vote: Sendable {
    var voter: MemberID
    var isGranted: Bool
  }

  let options: RaftOptions
  var id: MemberID { options.id }
  var term: Term
  var vote: MemberID
  var lead = MemberID.none
  var role = Role.follower

  var log: PlainLog
  var commit: LogIndex
  var applied: LogIndex
  /// Index of a snapshot that came and is not durable; 0 for none.
  var incoming: LogIndex = 0
  /// It was not handed out for writing.
  var isIncomingNew = false
  /// Index of the last snapshot that is durable: what those get who are too far behind.
  var stored: LogIndex

  var members = ConfState() {
    didSet { memberChanges += 1 }
  }
  private(set) var memberChanges: UInt32 = 0
  /// By ascending id.
  var peers: [Peer] = []
  var votes: [Vote] = []
  var transferee = MemberID.none
  /// No change of members may be proposed before this is applied.
  var barrier: LogIndex = 0
  var uncommitted: UInt64 = 0
  var reads = PlainReads()

  /// Ticks since the leader was heard or, on a leader, since it counted who is there.
  var silence = 0
  private var sinceBeat = 0
  /// Ticks of silence after which it campaigns: the member draws it.
  var patience = 0
  /// Ticks for which it elects nobody, as it promised its leader.
  var bound = 0
  var leaseRound: UInt32 = 0
  /// The newest round that each member has answered with such a promise.
  var leasePromises: [(member: MemberID, round: UInt32)] = []

  /// Index of the first entry that was not handed out for writing, and of the first that is not
  /// known to be durable.
  var unwritten: LogIndex
  var unstable: LogIndex

  /// The messages that it must send: at once, and once all that it holds is durable.
  var said: [Due] = []
  var promised: [Due] = []
  var toSelf: [Message] = []

  init(_ options: RaftOptions, _ storage: MemoryStorage) {
    self.options = options
    (term, vote) = (storage.hardState.term, storage.hardState.vote)
    log = PlainLog(after: storage.base, storage.entries)
    commit = max(storage.base.index, storage.hardState.commit)
    applied = max(storage.base.index, options.applied)
    stored = storage.snapshot.index
    (unwritten, unstable) = (storage.lastIndex + 1, storage.lastIndex + 1)
    if !storage.hardState.isEmpty, options.leaderLeases { bound = options.electionTick }
    replaceMembers(by: storage.snapshot.confState)
  }

  func place(of member: MemberID) -> Int? { peers.firstIndex { $0.id == member } }

  // MARK: Roles

  mutating func startTerm(_ term: Term) {
    if self.term != term { (self.term, vote) = (term, .none) }
    (lead, transferee) = (.none, .none)
    (silence, sinceBeat) = (0, 0)
    votes.removeAll()
    let last = log.lastIndex
    for place in peers.indices { peers[place].startTerm(last: last, isSelf: peers[place].id == id) }
    (barrier, uncommitted) = (0, 0)
    reads.removeAll()
    leasePromises.removeAll()
  }

  mutating func promise(_ round: UInt32, by member: MemberID) {
    let former = leasePromises.first { $0.member == member }?.round ?? 0
    leasePromises.removeAll { $0.member == member }
    leasePromises.append((member, max(round, former)))
  }

  mutating func follow(_ leader: MemberID, in term: Term) {
    startTerm(term)
    (lead, role) = (leader, .follower)
  }

  // MARK: Messages

  /// Says `message`. Answers that promise something wait for the disk.
  mutating func say(_ message: Message, count: Int = 0, lastTerm: Term = 0) {
    var due = Due(message)
    (due.count, due.lastTerm) = (count, lastTerm)
    if message.from == .none { due.message.from = options.id }
    switch message.type {
    case .vote, .voteResponse, .preVote, .preVoteResponse, .propose, .readIndex: break
    default: due.message.term = term
    }
    switch message.type {
    case .appendResponse, .voteResponse, .preVoteResponse:
      if message.to == options.id, !options.asyncStorageWrites {
        toSelf.append(due.message)
      } else {
        promised.append(due)
      }
    default: said.append(due)
    }
  }

  /// Meets a message from outside; strangers are not answered to.
  mutating func receive(_ message: Message) {
    guard !message.from.isStorageThread else { return step(message) }
    if message.type.isLocal || message.type.isResponse && place(of: message.from) == nil { return }
    step(message)
  }

  /// Meets a message of another member, of itself or of its host.
  mutating func step(_ message: Message) {
    if message.term > term {
      guard meetsNewTerm(message) else { return }
    } else if message.term < term, message.term != 0 {
      return answerStale(message)
    }
    switch message.type {
    case .hup: campaign(options.preVote ? .preElection : .election)
    case .vote, .preVote: answerCandidate(message)
    case .storageAppendResponse: finishWriting(Write(message))
    case .storageApplyResponse:
      if let last = message.entries.last {
        finishApplying(
          last.index, payload: message.entries.reduce(0) { $0 + $1.payloadSize })
      }
    default:
      switch role {
      case .follower: stepFollower(message)
      case .candidate, .preCandidate: stepCandidate(message)
      case .leader: stepLeader(message)
      }
    }
  }

  /// Raft §5.1: it follows; but who hears a leader helps nobody to depose it (thesis §4.2.3), and a
  /// question about a vote raises no term (§9.6). False if it does not react at all.
  private mutating func meetsNewTerm(_ message: Message) -> Bool {
    switch message.type {
    case .vote, .preVote:
      let hearsLeader =
        options.checkQuorum && lead != .none && silence < options.electionTick
      if hearsLeader || bound > 0, message.context != .campaignTransfer { return false }
      if message.type == .preVote { return true }
      follow(.none, in: message.term)
    case .preVoteResponse where !message.reject: break
    case .append, .heartbeat, .snapshot: follow(message.from, in: message.term)
    default: follow(.none, in: message.term)
    }
    return true
  }

  /// A leader or a candidate of an old term must learn of the new one, if it could wait for ever
  /// otherwise (etcd issues 5451 and 8501).
  private mutating func answerStale(_ message: Message) {
    let protects = options.checkQuorum || options.preVote || options.leaderLeases
    switch message.type {
    case .append where protects, .heartbeat where protects:
      say(Message(.appendResponse, to: message.from))
    case .preVote:
      say(Message(.preVoteResponse, to: message.from, term: term, reject: true))
    case .storageAppendResponse: finishWriting(Write(message))
    default: break
    }
  }

  // MARK: Time

  mutating func tick() {
    if bound > 0 { bound -= 1 }
    silence += 1
    guard role == .leader else {
      if silence >= patience, isElectable {
        silence = 0
        campaign(options.preVote ? .preElection : .election)
      }
      return
    }
    if silence >= options.electionTick {
      silence = 0
      if options.checkQuorum { countWhoIsThere() }
      transferee = .none
    }
    sinceBeat += 1
    guard role == .leader, sinceBeat >= options.heartbeatTick else { return }
    sinceBeat = 0
    if options.leaderLeases {
      leaseRound += 1
      promise(leaseRound, by: id)
    }
    sendHeartbeats()
  }
}
