import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The origin's side of a watch: what one importer is told of what the origin's store holds for it.
///
/// It reads the store of one member of its cluster and keeps nothing that matters: it may lose its
/// state at any time, and the importer will open again.
public struct WatchServer: Sendable {
  public let origin: ClusterID
  public let importer: ClusterID

  public enum Input: Sendable {
    case message(FederationMessage)
    /// The member it reads from has applied more, or it reads from another member now.
    case storeAdvanced
    case wake
    /// The process restarted: all that follows begins from nothing.
    case restarted
  }

  let view: WatchView
  let settings: PeerWatchSettings
  var draws: Draws
  var alarm = WakeTimer()
  /// The state of its work for the stream `stream`.
  var mode = Mode.idle
  var stream: StreamID?
  var lastHeard = SimTime.zero
  /// Whether the next watch stands for one that has been open since before the run.
  var hasBeenRunning: Bool = false
  /// The time of the next anti-entropy digest. The schedule outlives a watch, because a watch may
  /// be shorter than the interval. A digest that falls due between two watches is sent by the next.
  var compareAt: SimTime = .distantFuture

  // While watching.
  /// End of the last frame sent.
  var sent = Revision(0)
  /// End of the history looked at; from `sent` to here there was nothing of our own.
  var scanned = Revision(0)
  /// Whether the window closed before all of the store's news was looked at.
  var isBehind = false
  /// The last revision of each frame that the importer has not acknowledged.
  var unacknowledged: FIFOQueue<Revision> = FIFOQueue()
  var bookmarkAt = SimTime.distantFuture
  var expiresAt = SimTime.distantFuture
  /// For a make-mirror beside this source, the time at which the write in flight fails.
  var writeDeadline: SimTime = .distantFuture
  /// For such a mirror, the revisions that its client library has received and not yet handed over.
  /// The library buffers without a limit, so a compaction cannot take them away.
  var buffered: ArraySlice<(events: [WatchEvent], through: Revision)> = []
  var bufferedThrough: Revision = Revision(0)

  // While listing, or waiting until there is news to list.
  var newsSince = Revision(0)
  /// The time at which a waiting poll sees the latest changes (`PeerWatchSettings.pollLag`).
  var newsAt: SimTime = .distantFuture
  var snapshot = ListSnapshot()

  enum Mode: Sendable { case idle, awaitingNews, listing, watching }
  private enum PeriodicTimer: UInt64 { case bookmark, digest }

  /// A server of `origin` for `importer`, whose watch lifetimes come from `draws`.
  public init(
    origin: ClusterID, importer: ClusterID, scope: WatchScope = .own,
    settings: PeerWatchSettings, draws: Draws
  ) {
    self.origin = origin
    self.importer = importer
    view = WatchView(source: origin, importer: importer, scope: scope)
    self.settings = settings
    self.draws = draws
  }

  /// Whether the importer has room for another frame. A make-mirror beside this source writes one
  /// revision at a time.
  var hasRoom: Bool { unacknowledged.count < (settings.isBesideSource ? 1 : settings.windowFrames) }

  /// Whether a watch runs, as far as the server knows.
  public var isWatching: Bool { mode == .watching }

  /// Whoever drives it knows that up to `revision` there is nothing it has not been told of, so
  /// that it need not look itself: where many watches read one store, each change is for few.
  public mutating func passOver(to revision: Revision) {
    if mode == .watching, !isBehind { scanned = max(scanned, revision) }
    bufferedThrough = max(bufferedThrough, revision)
  }

  /// A revision after which `store` has nothing for the importer.
  func lastNews(in store: Store) -> Revision { isWatching && !isBehind ? sent : store.revision }

  /// Meets `input`, given the member's `store` as it is now. O(new history).
  public mutating func step(
    _ input: Input, store: Store, catalogue: ObjectCatalogue, now: SimTime,
    into effects: inout [AgentEffect]
  ) {
    var context = AgentContext(store: store, catalogue: catalogue, now: now)
    step(input, &context)
    effects += context.effects
  }

  /// Handles `input` as a component of an agent.
  mutating func step(_ input: Input, _ context: inout AgentContext) {
    switch input {
    case .message(let message): receive(message, &context)
    case .storeAdvanced:
      if mode == .awaitingNews, let lag = settings.pollLag {
        newsAt = min(newsAt, context.now + draws.duration(in: lag))
      } else if mode == .awaitingNews {
        listNews(&context)
      }
      guard mode == .watching else { break }
      sendNews(&context)
    case .wake:
      alarm.recordWake(at: context.now)
      meetDeadlines(&context)
      guard context.now >= newsAt else { break }
      newsAt = .distantFuture
      if mode == .awaitingNews { listNews(&context) }
    case .restarted:
      forget()
      (alarm, compareAt) = (WakeTimer(), .distantFuture)
    }
    alarm.scheduleWake(
      .server(importer), at: min(nextDeadline(), newsAt), now: context.now, into: &context.effects)
  }

  private mutating func receive(_ message: FederationMessage, _ context: inout AgentContext) {
    if case .open(let asked, let request) = message { return open(asked, request, &context) }
    guard message.isForServer, let stream, mode != .idle, message.stream == stream else {
      // Only a newer stream can be one that was forgotten; an older one has nobody at its end.
      if message.isForServer, mode == .idle || stream.map({ message.stream > $0 }) ?? true {
        context.send(.closed(message.stream, .unknownStream), to: importer, .control)
      }
      return
    }
    lastHeard = context.now
    switch message {
    case .nextPage(_, let index): sendPage(index, &context)
    case .acknowledge(_, let through):
      guard mode == .watching else { return }
      while let end = unacknowledged.first, end <= through { _ = unacknowledged.popFirst() }
      if unacknowledged.isEmpty { writeDeadline = .distantFuture }
      sendNews(&context)
    case .ping: context.send(.pong(stream), to: importer, .heartbeat)
    case .open, .opened, .events, .bookmark, .page, .gone, .pong, .closed: break
    }
  }

  /// Begins the stream `asked`. A repeated request only gets its answer again.
  private mutating func open(
    _ asked: StreamID, _ request: OpenRequest, _ context: inout AgentContext
  ) {
    if let stream, asked < stream { return }
    let isRepeated = stream == asked && mode != .idle
    if !isRepeated {
      forget()
      stream = asked
    }
    lastHeard = context.now
    switch request.start {
    case .news(let revision):
      guard !isRepeated || mode == .awaitingNews else { return sendPage(0, &context) }
      (mode, newsSince) = (.awaitingNews, revision)
      listNews(&context)
      // A sign of life, for who has to wait.
      if mode == .awaitingNews { context.send(.pong(asked), to: importer, .heartbeat) }
    case .list:
      if !isRepeated {
        snapshot = ListSnapshot(of: context.store, view, context.catalogue, now: context.now)
        mode = .listing
      }
      sendPage(0, &context)
    case .watch(let after):
      if !isRepeated {
        guard after >= context.store.compactedRevision else {
          return closeAsCompacted(asked, &context)
        }
        beginWatch(after: after, context.now)
      }
      context.send(.opened(asked, at: context.store.revision), to: importer, .control)
      sendNews(&context)
    }
  }

  /// Lists everything if there is something new to see.
  private mutating func listNews(_ context: inout AgentContext) {
    if case .events(let events, let through) = context.store.events(after: newsSince),
      !events.contains(where: { view.arrival(of: $0.key, context.catalogue) != nil })
    {
      newsSince = through
      return
    }
    snapshot = ListSnapshot(of: context.store, view, context.catalogue, now: context.now)
    mode = .listing
    sendPage(0, &context)
  }

  private mutating func beginWatch(after revision: Revision, _ now: SimTime) {
    mode = .watching
    (sent, scanned, bufferedThrough) = (revision, revision, revision)
    bookmarkAt = now + firstWait(of: .bookmark, every: settings.bookmarkEvery)
    if compareAt == .distantFuture, let period = settings.compareEvery {
      compareAt = now + firstWait(of: .digest, every: period)
    }
    compareAt = max(compareAt, now)
    expiresAt = now + draws.duration(in: settings.watchLifetime)
    hasBeenRunning = false
  }

  /// Returns the time from the beginning of a watch until `timer` first fires.
  private func firstWait(of timer: PeriodicTimer, every period: SimDuration) -> SimDuration {
    hasBeenRunning ? draws.phase(ofTimer: timer.rawValue, below: period) : period
  }

  private mutating func sendPage(_ index: Int, _ context: inout AgentContext) {
    guard mode == .listing, let stream else { return }
    // etcd answers a range at a compacted revision with an error, so the list must begin anew.
    guard snapshot.revision >= context.store.compactedRevision else {
      return closeAsCompacted(stream, &context)
    }
    guard let page = snapshot.page(index, size: settings.isBesideSource ? 1 : settings.pageSize)
    else { return }
    context.send(.page(stream, page), to: importer, .list)
  }

  /// Ends `stream`, and tells the importer that the history that it needs has been compacted.
  mutating func closeAsCompacted(_ stream: StreamID, _ context: inout AgentContext) {
    forget()
    context.send(.gone(stream, compacted: context.store.compactedRevision), to: importer, .control)
  }

  /// Ends what runs; the number of the last stream is kept, so that older ones stay dead.
  mutating func forget() {
    mode = .idle
    isBehind = false
    (unacknowledged, buffered) = (FIFOQueue(), [])
    snapshot = ListSnapshot()
    (bookmarkAt, expiresAt, writeDeadline) = (.distantFuture, .distantFuture, .distantFuture)
  }
}
