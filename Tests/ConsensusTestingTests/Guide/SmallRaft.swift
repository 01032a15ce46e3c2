import ConsensusTesting

/// A Raft with blocking storage, snapshots and single-server membership changes, which reports its
/// actions to the checks. Run it in a `BlockingStorageAdapter`.
struct SmallRaft: SimulatedNode {
  struct Options: Sendable {
    /// The number of applied entries after which the log is compacted.
    var snapshotInterval: UInt64 = 8
  }

  enum Payload: SimPayload {
    case requestVote(term: UInt64, lastIndex: UInt64, lastTerm: UInt64)
    case vote(term: UInt64)
    case append(term: UInt64, after: UInt64, afterTerm: UInt64, entries: [Entry], commit: UInt64)
    case snapshot(term: UInt64, State)
    case appended(term: UInt64, index: UInt64, isAccepted: Bool)

    var term: UInt64 {
      switch self {
      case .requestVote(let term, _, _), .vote(let term), .append(let term, _, _, _, _),
        .snapshot(let term, _), .appended(let term, _, _):
        term
      }
    }

    var kindName: String {
      switch self {
      case .requestVote: "requestVote"
      case .vote: "vote"
      case .append: "append"
      case .snapshot: "snapshot"
      case .appended: "appended"
      }
    }

    func combine(into digest: inout RunDigest) { digest.combine(term) }
  }

  typealias IO = NodeIO<Payload>

  /// The adapter halts the node if a sync fails.
  static let handlesDiskErrors: Bool = true
  private static let election: TimerKey = 1
  private static let heartbeat: TimerKey = 2
  private let options: Options
  private var disk: Durable
  /// The state machine, with all committed entries applied.
  private var state: State
  private var role = NodeRole.follower
  private var leader: NodeID?
  private var lastContact: SimTime?
  private var votes = NodeSet()
  private var next = [UInt64](repeating: 1, count: NodeID.limit)
  private var match = [UInt64](repeating: 0, count: NodeID.limit)

  var probe: ConsensusProbe? {
    ConsensusProbe(
      term: disk.term, role: role, commit: state.index, lastIndex: disk.lastIndex,
      applied: state.index)
  }

  init(id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout IO) {
    self.options = options
    disk = Durable(image["state"] ?? [], voters: NodeSet(io.members))
    state = disk.snapshot
    io.note(
      .recovered(
        term: disk.term, candidate: disk.vote, lastIndex: disk.lastIndex, lastTerm: disk.lastTerm))
    noteConfiguration(&io)
    // If only the process crashed, the state that it left may not be durable yet.
    save(&io)
    resetElectionTimer(&io)
  }

  mutating func step(_ event: NodeEvent<Payload>, io: inout IO) {
    switch event {
    case .client(let request): serve(request, &io)
    case .timer(Self.election): campaign(&io)
    case .timer: if role == .leader { replicate(&io) }
    case .message(let message, let sender): receive(message, from: sender, &io)
    case .disk: break
    }
  }

  // MARK: Storage

  /// Replaces the file atomically. Whatever follows happens only once it is durable.
  private func save(_ io: inout IO) {
    io.truncate("state.new", to: 0)
    io.append(disk.bytes, to: "state.new")
    io.sync("state.new")
    io.rename("state.new", to: "state")
    io.syncDirectory()
    io.note(.durableVote(term: disk.term, candidate: disk.vote))
    io.note(.durable(index: disk.lastIndex, term: disk.lastTerm))
  }

  private mutating func append(_ entry: Entry, _ io: inout IO) {
    disk.log.append(entry)
    io.note(.appended(index: disk.lastIndex, term: entry.term, digest: entry.digest))
    guard let voters = entry.voters else { return }
    io.note(.configured(index: disk.lastIndex, NodeConfiguration(voters: voters)))
    noteConfiguration(&io)
  }

  private func noteConfiguration(_ io: inout IO) {
    let (index, voters) = disk.configuration
    io.note(.appliedConfiguration(index: index, NodeConfiguration(voters: voters)))
  }

  // MARK: Elections

  private func resetElectionTimer(_ io: inout IO) {
    io.setTimer(Self.election, after: io.uniform(in: .milliseconds(300)...(.milliseconds(600))))
  }

  private mutating func campaign(_ io: inout IO) {
    defer { resetElectionTimer(&io) }
    guard role != .leader, disk.configuration.voters.contains(io.id) else { return }
    (disk.term, disk.vote, role, leader, votes) = (disk.term + 1, io.id, .candidate, nil, NodeSet())
    io.note(.campaigned(term: disk.term, isPreVote: false, hasUnappliedConfiguration: false))
    save(&io)
    let request = Payload.requestVote(
      term: disk.term, lastIndex: disk.lastIndex, lastTerm: disk.lastTerm)
    for node in disk.configuration.voters.nodes { io.send(request, to: node) }
  }

  private func isQuorum(_ has: (NodeID) -> Bool) -> Bool {
    disk.configuration.voters.nodes.count(where: has) > disk.configuration.voters.count / 2
  }

  private mutating func receive(_ message: Payload, from sender: NodeID, _ io: inout IO) {
    // A removed node must not depose a leader that is alive.
    let hasLeader = role == .leader || lastContact.map { io.now - $0 < .milliseconds(250) } == true
    if case .requestVote = message, hasLeader { return }
    if message.term > disk.term {
      (disk.term, disk.vote, role, leader) = (message.term, nil, .follower, nil)
      save(&io)
    }
    switch message {
    case .requestVote(disk.term, let index, let term):
      guard disk.vote ?? sender == sender, (term, index) >= (disk.lastTerm, disk.lastIndex) else {
        return
      }
      if disk.vote == nil {
        disk.vote = sender
        save(&io)
      }
      resetElectionTimer(&io)
      io.note(.voted(term: disk.term, candidate: sender, isPreVote: false))
      io.send(.vote(term: disk.term), to: sender)
    case .vote(disk.term) where role == .candidate:
      votes.insert(sender)
      guard isQuorum(votes.contains) else { return }
      (role, leader) = (.leader, io.id)
      (next, match) = (next.map { _ in disk.lastIndex + 1 }, match.map { _ in 0 })
      propose(Entry(term: disk.term), &io)
    case .append(disk.term, let after, let afterTerm, let entries, let commit):
      (role, leader, lastContact) = (.follower, sender, io.now)
      let isAccepted = after >= disk.snapshot.index && disk.term(at: after) == afterTerm
      if isAccepted { accept(entries, after: after, commit: commit, &io) }
      respond(isAccepted ? after + UInt64(entries.count) : state.index, isAccepted, sender, &io)
    case .snapshot(disk.term, let snapshot):
      (role, leader, lastContact) = (.follower, sender, io.now)
      install(snapshot, &io)
      respond(snapshot.index, true, sender, &io)
    case .append, .snapshot:
      io.send(.appended(term: disk.term, index: 0, isAccepted: false), to: sender)
    case .appended(disk.term, let index, let isAccepted) where role == .leader:
      if isAccepted {
        match[sender.index] = max(match[sender.index], index)
        advance(&io)
      } else {
        next[sender.index] = max(match[sender.index], index) + 1
      }
    default: break
    }
  }

  // MARK: Followers

  private mutating func accept(_ entries: [Entry], after: UInt64, commit: UInt64, _ io: inout IO) {
    var isChanged = false
    for (index, entry) in zip((after + 1)..., entries) where disk.term(at: index) != entry.term {
      if index <= disk.lastIndex {
        disk.log.removeLast(Int(disk.lastIndex - index + 1))
        io.note(.truncated(from: index))
        noteConfiguration(&io)
      }
      append(entry, &io)
      isChanged = true
    }
    if isChanged { save(&io) }
    self.commit(to: min(commit, after + UInt64(entries.count)), &io)
  }

  private func respond(_ index: UInt64, _ isAccepted: Bool, _ leader: NodeID, _ io: inout IO) {
    resetElectionTimer(&io)
    if isAccepted { io.note(.acknowledged(term: disk.term, index: index, leader: leader)) }
    io.send(.appended(term: disk.term, index: index, isAccepted: isAccepted), to: leader)
  }

  // MARK: Snapshots

  private mutating func compactIfDue(_ io: inout IO) {
    guard state.index >= disk.snapshot.index + options.snapshotInterval else { return }
    disk.log.removeFirst(Int(state.index - disk.snapshot.index))
    disk.snapshot = state
    io.note(.snapshotTaken(index: state.index, term: state.term, state: state.digest))
    save(&io)
  }

  private mutating func install(_ snapshot: State, _ io: inout IO) {
    guard snapshot.index > state.index else { return }
    // A log that has the snapshot's last entry must keep the entries after it.
    if disk.term(at: snapshot.index) == snapshot.term { return commit(to: snapshot.index, &io) }
    (disk.snapshot, disk.log, state) = (snapshot, [], snapshot)
    io.note(.snapshotInstalled(index: state.index, term: state.term, state: state.digest))
    noteConfiguration(&io)
    save(&io)
  }

  // MARK: Leaders

  private mutating func serve(_ request: ClientRequest, _ io: inout IO) {
    guard role == .leader else { return io.reply(.notLeader(hint: leader), to: request.id) }
    var entry = Entry(term: disk.term, request: request)
    if case .admin(let name, let node, _) = request.command {
      // Change one member at a time, and only after committing an entry in this term.
      guard disk.configuration.index <= state.index, state.term == disk.term else {
        return io.reply(.refused, to: request.id)
      }
      guard node != io.id else { return io.reply(.unsupported, to: request.id) }
      var voters = disk.configuration.voters
      if name == "add" { voters.insert(node) } else { voters.remove(node) }
      entry.voters = voters
    }
    propose(entry, &io)
  }

  private mutating func propose(_ entry: Entry, _ io: inout IO) {
    append(entry, &io)
    save(&io)
    match[io.id.index] = disk.lastIndex
    advance(&io)
    replicate(&io)
  }

  private mutating func replicate(_ io: inout IO) {
    for node in disk.configuration.voters.nodes where node != io.id {
      let after = min(next[node.index] - 1, disk.lastIndex)
      guard let afterTerm = disk.term(at: after) else {
        io.send(.snapshot(term: disk.term, disk.snapshot), to: node)
        next[node.index] = disk.snapshot.index + 1
        continue
      }
      let entries = Array(disk.log.suffix(Int(disk.lastIndex - after)))
      io.send(
        .append(
          term: disk.term, after: after, afterTerm: afterTerm, entries: entries,
          commit: state.index), to: node)
      next[node.index] = disk.lastIndex + 1
    }
    io.setTimer(Self.heartbeat, after: .milliseconds(100))
  }

  private mutating func advance(_ io: inout IO) {
    let indexes = disk.configuration.voters.nodes.map { match[$0.index] }.sorted(by: >)
    let index = indexes[indexes.count / 2]
    if disk.term(at: index) == disk.term { commit(to: index, &io) }
  }

  private mutating func commit(to index: UInt64, _ io: inout IO) {
    guard index > state.index, let term = disk.term(at: index) else { return }
    io.note(.committed(index: index, term: term))
    while state.index < index {
      let entry = disk.log[Int(state.index - disk.snapshot.index)]
      let reply = state.apply(entry)
      if let request = entry.request {
        if request.command.written != nil {
          io.note(.writeApplied(request: request.id, index: state.index))
        }
        if role == .leader, entry.term == disk.term { io.reply(reply, to: request.id) }
      }
      io.note(
        .applied(index: state.index, term: entry.term, digest: entry.digest, state: state.digest))
      if state.index == disk.configuration.index { noteConfiguration(&io) }
    }
    compactIfDue(&io)
  }
}
