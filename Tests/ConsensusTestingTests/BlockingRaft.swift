import ConsensusTesting

/// A small Raft with blocking storage, whose writes can be ordered in each way that Raft allows.
struct BlockingRaft: SimulatedNode {
  enum WriteOrder: CaseIterable, Sendable {
    /// A truncation and the entries that replace it share one sync.
    case batched
    /// A truncation is synced before the new entries are written.
    case truncationFirst
    /// Entries are deleted from the end and appended one by one, with a sync after each.
    case entryByEntry
    /// A follower syncs its log before the leader's term.
    case logBeforeTerm
    /// Each change of the log is noted after its write.
    case notesAfterWrites
  }

  enum Bug: Sendable { case retriesFailedSync, countsDuplicateVotes, losesLastEntry }

  struct Options: Sendable {
    var order = WriteOrder.batched
    var bug: Bug?
  }

  struct Entry: Sendable {
    var term: UInt64
    var request: ClientRequest?

    var digest: UInt64 { (request?.words ?? []).reduce(term) { $0 &* 31 &+ $1 } }
  }

  struct Payload: SimPayload {
    enum Kind: String { case requestVote, vote, append, accept, reject }

    var kind: Kind
    var term: UInt64
    var index = 0
    var logTerm: UInt64 = 0
    var entries: [Entry] = []
    var commit = 0

    var kindName: String { kind.rawValue }

    func combine(into digest: inout RunDigest) {
      for word in [term, UInt64(index), logTerm, UInt64(commit)] { digest.combine(word) }
    }
  }

  /// An effect that waits until all earlier syncs have completed.
  private enum Action {
    case write([UInt64], FileName)
    case sync(FileName)
    case note(NodeObservation)
    case send(Payload, NodeID)
    case reply(ClientReply, RequestID)
  }

  static let handlesDiskErrors = true
  private static let election: TimerKey = 1
  private static let heartbeat: TimerKey = 2
  private static let resume: TimerKey = 3

  private let id: NodeID
  private let peers: [NodeID]
  private let options: Options
  private var role = NodeRole.follower
  private var leader: NodeID?
  private var term: UInt64 = 0
  private var vote: NodeID?
  private var log = [Entry(term: 0)]
  private var commit = 0
  private var voters: [NodeID] = []
  private var progress: [NodeID: (next: Int, match: Int)] = [:]
  private var registers: [Int: Int64] = [:]
  private var actions: [Action] = []
  private var inbox: [NodeEvent<Payload>] = []
  private var syncing: FileName?

  private var last: Int { log.count - 1 }
  private var quorum: Int { (peers.count + 1) / 2 + 1 }
  var probe: ConsensusProbe? { ConsensusProbe(term: term, role: role) }

  init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    (self.id, self.peers, self.options) = (id, peers, options)
    for record in RecordLog.records(in: image["log"] ?? []) {
      log.removeSubrange(Int(record[0])...)
      guard record.count > 1 else { continue }
      log.append(Entry(term: record[1], request: ClientRequest(words: Array(record[2...]))))
    }
    if options.bug == .losesLastEntry, last > 0 { log.removeLast() }
    if let state = RecordLog.records(in: image["state"] ?? []).last {
      (term, vote) = (state[0], state[1] == 0 ? nil : NodeID(Int(state[1]) - 1))
    }
    if log[last].term > term { (term, vote) = (log[last].term, nil) }
    io.note(
      .recovered(term: term, candidate: vote, lastIndex: UInt64(last), lastTerm: log[last].term))
    for file: FileName in ["log", "state"] {
      io.truncate(file, to: RecordLog.validLength(of: image[file] ?? []))
      actions.append(.sync(file))
    }
    resetElectionTimer(&io)
    perform(&io)
  }

  mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    switch event {
    case .disk(_, .synced): syncing = nil
    case .disk:
      guard options.bug == .retriesFailedSync, let syncing else { return io.halt("disk error") }
      io.sync(syncing)
    case .timer(Self.resume): break
    default: inbox.append(event)
    }
    perform(&io)
    guard syncing == nil, !inbox.isEmpty else { return }
    // One event per step, so that the probe never lags behind the notes.
    switch inbox.removeFirst() {
    case .timer(Self.election) where role != .leader: campaign(&io)
    case .timer(Self.heartbeat) where role == .leader: replicate(&io)
    case .client(let request) where role == .leader: propose(request, &io)
    case .client(let request): io.reply(.notLeader(hint: leader), to: request.id)
    case .message(let message, let sender): receive(message, from: sender, &io)
    default: break
    }
    perform(&io)
    if syncing == nil, !inbox.isEmpty { io.setTimer(Self.resume, after: .zero) }
  }

  private mutating func perform(_ io: inout NodeIO<Payload>) {
    while syncing == nil, !actions.isEmpty {
      switch actions.removeFirst() {
      case .write(let words, let file): io.append(RecordLog.record(words), to: file)
      case .note(let note): io.note(note)
      case .send(let message, let node): io.send(message, to: node)
      case .reply(let reply, let request): io.reply(reply, to: request)
      case .sync(let file):
        syncing = file
        io.sync(file)
      }
    }
  }

  // MARK: Storage

  private mutating func saveState() {
    actions += [
      .write([term, vote.map { UInt64($0.index + 1) } ?? 0], "state"), .sync("state"),
      .note(.durableVote(term: term, candidate: vote)),
    ]
  }

  private mutating func writeLog(_ record: [UInt64], _ note: NodeObservation) {
    let steps: [Action] = [.note(note), .write(record, "log")]
    actions += options.order == .notesAfterWrites ? steps.reversed() : steps
    if options.order == .entryByEntry { syncLog() }
  }

  private mutating func syncLog() {
    actions += [.sync("log"), .note(.durable(index: UInt64(last), term: log[last].term))]
  }

  private mutating func append(_ entry: Entry) {
    log.append(entry)
    writeLog(
      [UInt64(last), entry.term] + (entry.request?.words ?? []),
      .appended(index: UInt64(last), term: entry.term, digest: entry.digest))
  }

  private mutating func truncate(from index: Int) {
    while last >= index {
      let from = options.order == .entryByEntry ? last : index
      log.removeSubrange(from...)
      writeLog([UInt64(from)], .truncated(from: UInt64(from)))
    }
    if options.order == .truncationFirst || options.order == .logBeforeTerm { syncLog() }
  }

  // MARK: Raft

  private func resetElectionTimer(_ io: inout NodeIO<Payload>) {
    io.setTimer(Self.election, after: io.uniform(in: .milliseconds(300)...(.milliseconds(600))))
  }

  private mutating func campaign(_ io: inout NodeIO<Payload>) {
    (term, vote, role, leader, voters) = (term + 1, id, .candidate, nil, [id])
    saveState()
    let request = Payload(kind: .requestVote, term: term, index: last, logTerm: log[last].term)
    actions += peers.map { .send(request, $0) }
    resetElectionTimer(&io)
  }

  private mutating func receive(
    _ message: Payload, from sender: NodeID, _ io: inout NodeIO<Payload>
  ) {
    let isNewTerm = message.term > term
    let defersTerm = isNewTerm && options.order == .logBeforeTerm && message.kind == .append
    if isNewTerm {
      if role == .leader { resetElectionTimer(&io) }
      (term, vote, role, leader) = (message.term, nil, .follower, nil)
      if !defersTerm { saveState() }
    }
    guard message.term == term else { return }
    switch message.kind {
    case .requestVote:
      guard vote ?? sender == sender, (message.logTerm, message.index) >= (log[last].term, last)
      else { return }
      vote = sender
      saveState()
      actions.append(.note(.voted(term: term, candidate: sender, isPreVote: false)))
      actions.append(.send(Payload(kind: .vote, term: term), sender))
      resetElectionTimer(&io)
    case .vote where role == .candidate:
      if !voters.contains(sender) || options.bug == .countsDuplicateVotes { voters.append(sender) }
      guard voters.count >= quorum else { return }
      role = .leader
      for peer in peers { progress[peer] = (last + 1, 0) }
      propose(nil, &io)
    case .append:
      (role, leader) = (.follower, sender)
      resetElectionTimer(&io)
      let accepted = store(message)
      if defersTerm { saveState() }
      guard accepted else {
        let hint = min(last, message.index / 2)
        return actions.append(.send(Payload(kind: .reject, term: term, index: hint), sender))
      }
      let end = message.index + message.entries.count
      advanceCommit(to: min(message.commit, end))
      actions.append(.note(.acknowledged(term: term, index: UInt64(end), leader: sender)))
      actions.append(.send(Payload(kind: .accept, term: term, index: end), sender))
    case .accept where role == .leader:
      let match = max(message.index, progress[sender]?.match ?? 0)
      progress[sender] = (match + 1, match)
      let index = (peers.map { progress[$0]?.match ?? 0 } + [last]).sorted(by: >)[quorum - 1]
      if log[index].term == term { advanceCommit(to: index) }
    case .reject where role == .leader: progress[sender]?.next = message.index + 1
    default: break
    }
  }

  /// Stores the entries of an append; returns false if the log does not match.
  private mutating func store(_ message: Payload) -> Bool {
    guard message.index <= last, log[message.index].term == message.logTerm else { return false }
    var hasChanged = false
    for (index, entry) in zip((message.index + 1)..., message.entries) {
      if index <= last, log[index].term != entry.term { truncate(from: index) }
      guard index > last else { continue }
      append(entry)
      hasChanged = true
    }
    if hasChanged { syncLog() }
    return true
  }

  private mutating func propose(_ request: ClientRequest?, _ io: inout NodeIO<Payload>) {
    append(Entry(term: term, request: request))
    syncLog()
    replicate(&io)
  }

  private mutating func replicate(_ io: inout NodeIO<Payload>) {
    for peer in peers {
      let next = progress[peer]?.next ?? 1
      let message = Payload(
        kind: .append, term: term, index: next - 1, logTerm: log[next - 1].term,
        entries: Array(log[next...]), commit: commit)
      actions.append(.send(message, peer))
    }
    io.setTimer(Self.heartbeat, after: .milliseconds(100))
  }

  private mutating func advanceCommit(to index: Int) {
    guard index > commit else { return }
    actions.append(.note(.committed(index: UInt64(index), term: log[index].term)))
    for request in log[(commit + 1)...index].compactMap(\.request) {
      let reply = execute(request.command)
      if role == .leader { actions.append(.reply(reply, request.id)) }
    }
    commit = index
  }

  private mutating func execute(_ command: ClientCommand) -> ClientReply {
    guard let key = command.key else { return .unsupported }
    guard let value = command.written else { return .value(registers[key]) }
    if case .compareAndSwap(_, let expected, _) = command {
      guard registers[key] == expected else { return .swapped(false) }
      registers[key] = value
      return .swapped(true)
    }
    registers[key] = value
    return .done
  }
}
