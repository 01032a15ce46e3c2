import FedsimHostileWorld
import FedsimRaftCore
import FedsimRaftHost
import FedsimRaftText
import FedsimSimKernel

/// Holds what a member's core does, step by step, against what Raft demands in its place.
///
/// It is told of all that a core meets, in the order of the host's notes, and keeps a plain Raft of
/// its own beside it. After the first breach the two differ, and nothing more is judged.
public struct Conduct: Sendable {
  public internal(set) var breach: Misconduct?

  var due: PlainRaft
  var books: ReadyBooks
  var outbox = UnsentMessages()
  var leases: LeaseReadCheck
  /// The indexes that the reads under way were given, and must wait for.
  var readIndexes: [LogIndex] = []
  private var hasStarted = false
  /// The numbers of changes of the core's configuration, and of the due one, when they were
  /// compared last.
  private var agreed = (found: UInt32.max, due: UInt32.max)

  /// `options` are what the member should go by, `storage` is what it starts from, and `lease` is
  /// how leaders may hold leases, if they do.
  public init(
    _ options: RaftOptions, lease: LeaderLeaseOptions?, from storage: MemoryStorage
  ) {
    leases = LeaseReadCheck(lease, electionTick: options.electionTick)
    due = PlainRaft(options, storage)
    books = ReadyBooks(due)
  }

  /// Judges one step, at `now` by the member's clock. Nothing counts before the core has started.
  public mutating func judge(_ note: CoreNote, at now: SimTime) {
    guard breach == nil else { return }
    if case .start = note.step { hasStarted = true }
    guard hasStarted else { return }
    let (role, round) = (due.role, due.leaseRound)
    follow(note.step)
    if due.role == .leader, role != .leader || round != due.leaseRound {
      leases.began(due.leaseRound, at: now)
    }
    let state = due.state(patience: note.state.electionTimeout)
    if note.state != state, breach == nil { breach = note.step.breach(note.state, due: state) }
    due.patience = note.state.electionTimeout
  }

  /// Judges what the core of the member knows of others, after the steps judged so far.
  mutating func judgeMembers(in node: RawNode) {
    guard breach == nil, hasStarted else { return }
    let changes = (node.configurationChanges, due.memberChanges)
    if changes.0 != agreed.found || changes.1 != agreed.due {
      agreed = changes
      let found = node.configuration.confState
      if !found.isEquivalent(to: due.members) {
        breach = Misconduct(
          .state, site: "configuration",
          "its configuration is \(found); expected \(due.members)")
        return
      }
    }
    guard due.role == .leader else { return }
    for place in due.peers.indices {
      guard let found = node.progress(of: due.peers[place].id) else { continue }
      if due.peers[place].isSeen(as: found) { continue }
      let peer = due.peers[place]
      breach = Misconduct(
        .flow, site: "progress",
        "its replication progress for n\(peer.id.rawValue) is (\(found.words)); expected "
          + "(\(peer.words))"
      )
      return
    }
  }

  private mutating func follow(_ step: CoreStep) {
    switch step {
    case .tick: due.tick()
    case .request(let message): due.step(message)
    case .receive(let message): due.receive(message)
    case .takeReady(let ready): take(ready)
    case .finishReady: finishReady()
    case .applyConfChange(let change): due.apply(change)
    case .storeSnapshot(let snapshot, let base):
      breach = flaw(in: snapshot)
      due.stored = snapshot.index
      due.log.compact(to: base)
    case .sendSnapshot(let message): breach = message.snapshot.flatMap { flaw(in: $0) }
    case .discard(let message): _ = outbox.remove(message)
    case .start, .storeReady, .beginAnew: break
    }
  }

  /// A snapshot of the own state must name who counts as of its index (etcd issue 13741).
  private func flaw(in snapshot: Snapshot) -> Misconduct? {
    if due.incoming > 0 || snapshot.confState.isEquivalent(to: due.members) { return nil }
    return Misconduct(
      .answer, site: "snapshot/configuration",
      "its snapshot at index \(snapshot.index.rawValue) has the configuration "
        + "\(snapshot.confState); expected \(due.members)"
    )
  }
}

extension PlainRaft {
  /// Returns the state that the member's core must have, if it has drawn an election timeout of
  /// `patience` ticks.
  fileprivate mutating func state(patience: Int) -> CoreState {
    CoreState(
      term: term, vote: vote, lead: lead, role: role, commit: commit, lastIndex: log.lastIndex,
      firstUnstable: unstable, leadTransferee: transferee, pendingConfIndex: barrier,
      uncommittedSize: uncommitted, electionElapsed: silence,
      electionTimeout: min(max(patience, options.electionTick), 2 * options.electionTick - 1))
  }
}

/// Descriptions of the fields whose names are unclear. The names are part of saved signatures.
private let fieldDescriptions: [String: String] = [
  "commit": "commit index", "transferee": "leadership transfer target",
  "unsynced log": "first unsynced index", "silence": "election timer (in ticks)",
  "barrier to changes": "pending membership change index",
  "patience": "election timeout (in ticks)",
]

extension CoreStep {
  /// The first thing that is not as it must be after this step.
  fileprivate func breach(_ found: CoreState, due: CoreState) -> Misconduct? {
    func number(_ field: KeyPath<CoreState, some CustomStringConvertible>) -> (String, String) {
      ("\(found[keyPath: field])", "\(due[keyPath: field])")
    }
    let fields = [
      ("term", number(\.term.rawValue)), ("role", ("\(found.role)", "\(due.role)")),
      ("vote", number(\.vote.rawValue)), ("leader", number(\.lead.rawValue)),
      ("last index", number(\.lastIndex.rawValue)), ("commit", number(\.commit.rawValue)),
      ("transferee", number(\.leadTransferee.rawValue)),
      ("unsynced log", number(\.firstUnstable.rawValue)),
      ("silence", number(\.electionElapsed)),
      ("barrier to changes", number(\.pendingConfIndex.rawValue)),
      ("uncommitted size", number(\.uncommittedSize)), ("patience", number(\.electionTimeout)),
    ]
    return fields.first { $1.0 != $1.1 }.map { field, values in
      Misconduct(
        .state, site: "\(name)/\(field)",
        "\(text), its \(fieldDescriptions[field] ?? field) is \(values.0); expected \(values.1)")
    }
  }
}

extension CoreStep {
  /// For signatures.
  var name: String {
    switch self {
    case .start: "start"
    case .tick: "tick"
    case .request(let message), .receive(let message): message.type.text
    case .takeReady: "Ready"
    case .finishReady: "advance"
    case .applyConfChange: "ConfChange"
    case .storeReady, .storeSnapshot, .sendSnapshot, .discard, .beginAnew: "storage"
    }
  }

  var text: String {
    switch self {
    case .start: "after starting"
    case .tick: "after a tick"
    case .request(let message): "after the local request \(message.text)"
    case .receive(let message): "after receiving \(message.text)"
    case .takeReady: "after producing a Ready"
    case .finishReady: "after completing a Ready"
    case .applyConfChange: "after a membership change"
    case .storeReady, .storeSnapshot, .sendSnapshot, .discard, .beginAnew:
      "after a storage operation"
    }
  }
}

extension Peer {
  func isSeen(as found: ProgressStatus) -> Bool {
    found.id == id && found.match == match && found.next == next && found.state == state
      && found.isPaused == isPaused && found.pendingSnapshot == snapshot
      && found.isRecentlyActive == isHeard && found.inflightCount == window.count
      && found.isLearner == isLearner
  }

  var words: String {
    describe(state, match, next, window.count, isPaused, isHeard, snapshot, isLearner)
  }
}

extension ProgressStatus {
  var words: String {
    describe(
      state, match, next, inflightCount, isPaused, isRecentlyActive, pendingSnapshot, isLearner)
  }
}

private func describe(
  _ state: ReplicationState, _ match: LogIndex, _ next: LogIndex, _ underWay: Int,
  _ isPaused: Bool, _ isHeard: Bool, _ snapshot: LogIndex, _ isLearner: Bool
) -> String {
  "\(state), match \(match.rawValue), next \(next.rawValue), \(underWay) in flight"
    + (isPaused ? ", paused" : "") + (isHeard ? "" : ", inactive")
    + (snapshot > 0 ? ", snapshot \(snapshot.rawValue)" : "") + (isLearner ? ", learner" : "")
}
