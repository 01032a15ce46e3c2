import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The importer's side of a watch: keeps copies of what one origin shows it in the importer's
/// store, in the origin's order, and a cursor in the same transactions.
///
/// It lists, watches, and lists again when the history is gone. A stream keeps its order, but may
/// fall silent or fail at any time. Every transaction compares the cursor with what the mirror last
/// knew, so a late transaction of unknown outcome, or a second mirror, changes nothing.
public struct PeerMirror: Sendable {
  public let origin: ClusterID
  public let importer: ClusterID

  public enum Input: Sendable {
    /// The process starts, at first or again. `cursor` is the record of the cursor key in the
    /// store of a member; `epoch` must be larger than at every earlier start. `isSettled`: it has
    /// been running for long.
    case started(cursor: Store.KeyRecord?, epoch: UInt32, isSettled: Bool = false)
    case message(FederationMessage)
    /// A part of a large message has arrived at this time.
    case dataArrived(at: SimTime)
    /// The connection has been reset, or could not be made.
    case connectionFailed
    /// The transaction was applied at this revision of the importer's store.
    case committed(CommitToken, at: Revision)
    /// Its comparison failed; the cursor's record as it was where it was applied.
    case rejected(CommitToken, cursor: Store.KeyRecord?)
    /// Nobody knows whether it was or will be applied (no leader, no answer).
    case outcomeUnknown(CommitToken)
    /// The importer's etcd has answered NOSPACE.
    case noSpace(CommitToken)
    case wake
    /// The process has exited beside the source, or is started again after an exit.
    case exited, restarted
  }

  let view: WatchView
  let settings: PeerWatchSettings
  /// Decides when to list, watch and back off. The mirror sends the requests and stores the copies.
  var reflector: Reflector
  var alarm = WakeTimer()
  var epoch: UInt32 = 0
  var attempts: UInt32 = 0
  var stream = StreamID(epoch: 0, attempt: 0)

  /// The last known contents of the cursor key, and the revision that wrote it (0: never written).
  var cursor = MirrorCursor.none
  var cursorModRevision = Revision(0)

  // The stream.
  /// The time of the next ping; the distant future while the mirror waits for an answer.
  var pingAt: SimTime = .distantFuture
  /// The wait until the first ping, as if its streams had been open for long; nil once it is used.
  var firstPing: SimDuration?
  var hasConnection = false
  var acknowledged = Revision(0)

  // What waits to be committed.
  var inbox: FrameInbox
  /// The local revision of the current list's first transaction; nil before that. From then on, no
  /// earlier transaction can write copies.
  var listFence: Revision?
  var pending: PendingCommit?
  /// The waits after a refused transaction; nil if they are those after an unknown outcome.
  var refusalBackoff: RetryPolicy?
  /// The copies that back off after a refusal; nil if there are none.
  var refused: RefusedCopies?
  /// The end of the last frame that takes several transactions: before the cursor is there, it says
  /// nothing about the copies of their first.
  var tornUntil = Revision(0)
  var nextToken: UInt64 = 0
  var sweepAt = SimTime.distantFuture
  var budget: CopyBudget
  /// The instant that the copies reflect: what they show is no older.
  var asOf: SimTime?
  /// A bookmark that says so once the copies reach its end.
  var bookmark: EventFrame?
  /// One that says what the copies must come to there.
  var comparison: EventFrame?
  /// Copies that others have deleted, as they were ordered; lent for one step.
  var missing: [Mutation] = []
  /// Of an agent: the copies whose orders have ended, which leaves no trace in its store where
  /// others had deleted them. Nil until it has listed; looked up only.
  var withdrawn: Set<KeyID>?

  /// A mirror in `importer` of `origin`, whose backoff is drawn from `draws`. It does nothing
  /// before its first `started`.
  public init(
    origin: ClusterID, importer: ClusterID, scope: WatchScope = .own,
    settings: PeerWatchSettings, draws: Draws
  ) {
    precondition(origin != importer, "cluster \(origin.index) cannot mirror itself")
    self.origin = origin
    self.importer = importer
    view = WatchView(source: origin, importer: importer, scope: scope)
    self.settings = settings
    reflector = Reflector(settings.reflectorPolicy, draws: draws)
    budget = CopyBudget(settings, view)
    inbox = FrameInbox(after: Revision(0), limit: settings.windowFrames)
  }

  /// Whether the origin said anything for as long as a stream may be silent. Between two streams it
  /// does not count as gone.
  func hears(at now: SimTime) -> Bool { now - reflector.lastContact <= settings.streamDeadAfter }

  /// The cursor up to which the copies are known to reach.
  public var knownCursor: MirrorCursor { cursor }
  /// Every change that the origin's serving member had applied by then is in the copies; nil
  /// before the first listing. What a product could show as staleness: now - this.
  public var reflectsAsOf: SimTime? { asOf }

  /// Meets `input`. `local` is the store of the importer's member that the mirror reads; it may
  /// lag.
  public mutating func step(
    _ input: Input, local: Store, catalogue: ObjectCatalogue, now: SimTime,
    into effects: inout [AgentEffect]
  ) {
    var context = AgentContext(store: local, catalogue: catalogue, now: now)
    step(input, &context)
    effects += context.effects
  }

  /// Handles `input` as a component of an agent.
  mutating func step(_ input: Input, _ context: inout AgentContext) {
    guard handle(input, &context) else { return }
    compareCopies(&context)
    advance(&context)
  }

  /// Updates the state for `input`. Returns false if it is a message of a stream that has ended.
  mutating func handle(_ input: Input, _ context: inout AgentContext) -> Bool {
    switch input {
    case .started(let record, let newEpoch, let isSettled):
      start(record, newEpoch, isSettled: isSettled, &context)
    case .message(let message):
      guard reflector.isListening, message.stream == stream else { return false }
      receive(message, &context)
    case .dataArrived(let time):
      guard reflector.isListening, time > reflector.lastActivity else { return false }
      reflector.recordMessage(fromServer: true, at: time)
      // The server must hear from its client too, as it would through HTTP/2's window updates.
      context.send(.ping(stream), to: origin, .heartbeat)
    case .connectionFailed: return handle(.message(.closed(stream, .refused)), &context)
    case .committed(let token, let revision): commitSucceeded(token, revision, &context)
    case .rejected(let token, let record): commitRejected(token, record, &context)
    case .noSpace(let token): handleNoSpace(token, &context)
    case .outcomeUnknown(let token):
      if settings.process != nil, pending?.token == token {
        exit(&context)
      } else {
        commitUnknown(token, context.now)
      }
    case .exited: if reflector.phase != .stopped { exit(&context) }
    case .restarted: restart(&context)
    case .wake:
      alarm.recordWake(at: context.now)
      meetDeadlines(&context)
    }
    return true
  }

  /// Proposes the next transaction, acknowledges received frames, and sets the timer.
  mutating func advance(_ context: inout AgentContext) {
    proposeNext(&context)
    acknowledge(&context)
    let ping = reflector.isListening ? pingAt : .distantFuture
    let deadline = min(
      reflector.nextDeadline, ping, pending?.retryAt ?? nextRetryTime, sweepAt,
      budget.nextDeadline)
    alarm.scheduleWake(.mirror(origin), at: deadline, now: context.now, into: &context.effects)
  }

  /// Gives the first ping and the first repair of endpoints random phases, as if the stream had
  /// been open for a long time.
  mutating func beenRunning(at now: SimTime) {
    var draws = reflector.draws
    firstPing = draws.duration(below: settings.keepaliveAfter)
    budget.nextRepair = settings.costs.repairEvery.map { now + draws.phase(below: $0) }
  }

  private mutating func start(
    _ record: Store.KeyRecord?, _ newEpoch: UInt32, isSettled: Bool, _ context: inout AgentContext
  ) {
    precondition(
      reflector.phase == .stopped || newEpoch > epoch, "epoch \(newEpoch) after \(epoch)")
    alarm = WakeTimer()
    (epoch, attempts) = (newEpoch, 0)
    reflector.restart(at: context.now)
    (pending, asOf, bookmark, comparison) = (nil, nil, nil, nil)
    budget.forgetClaims()
    endStream(&context)
    adopt(record)
    if isSettled, view.scope.hasWorks { withdrawn = [] }
    if settings.habits.contains(.forgetsCursor), !isSettled { reflector.relistReason = .restarted }
    connect(&context)
  }

  /// Ends the process after an error, as etcdctl make-mirror does.
  mutating func exit(_ context: inout AgentContext) {
    endStream(&context)
    reflector.stop()
    pending = nil
    context.effects.append(.observe(.exited, of: origin))
  }

  /// Starts the process again, which copies everything that the source has now.
  private mutating func restart(_ context: inout AgentContext) {
    endStream(&context)
    pending = nil
    reflector.restart(at: context.now)
    adopt(context.store.record(of: context.catalogue.cursorKey(of: origin)))
    reflector.relistReason = .restarted
    connect(&context)
  }

  /// The newest origin revision that some copy shows, or may show once what is under way is
  /// applied.
  var floor: Revision { max(cursor.floor, pending?.cursor.floor ?? Revision(0)) }

  /// Takes the cursor as `record` has it, and forgets all that was received beyond.
  mutating func adopt(_ record: Store.KeyRecord?) {
    cursor = MirrorCursor(record)
    cursorModRevision = record?.modRevision ?? Revision(0)
    (reflector.relistReason, reflector.list) = (nil, PagedList())
    (withdrawn, tornUntil) = (nil, Revision(0))
    resetInbox(after: cursor.reflected ?? cursor.floor)
  }

  /// Discards the received frames and `listFence`, and expects the changes after `revision`.
  mutating func resetInbox(after revision: Revision) {
    (listFence, refused) = (nil, nil)
    budget.forgetEvents()
    inbox = FrameInbox(after: revision, limit: settings.windowFrames)
  }

  private mutating func receive(_ message: FederationMessage, _ context: inout AgentContext) {
    reflector.recordMessage(fromServer: message != .closed(stream, .refused), at: context.now)
    switch message {
    case .opened: watchRuns(&context)
    case .events(_, let frame), .bookmark(_, let frame):
      watchRuns(&context)
      receiveFrame(frame, &context)
    case .page(_, let page): receivePage(page, &context)
    case .gone where settings.habits.contains(.stopsWhenGone):
      exit(&context)
    case .gone:
      if reflector.handleCompaction() { connect(&context) } else { backOff(&context) }
    case .pong: schedulePing(at: context.now)
    case .closed(_, let reason):
      context.effects.append(.observe(.streamClosed(reason), of: origin))
      // An orderly end costs no wait and leaves the connection; anything else may meet a server
      // that cannot serve.
      if reason == .expired { return connect(&context) }
      endStream(&context)
      backOff(&context)
    case .open, .nextPage, .acknowledge, .ping: break
    }
  }
}
