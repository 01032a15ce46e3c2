import FedsimKeyValue
import FedsimSimKernel

extension WatchServer {
  /// Sends what the store has that was not sent, as far as the window allows.
  mutating func sendNews(_ context: inout AgentContext) {
    guard mode == .watching, let stream else { return }
    if settings.isBesideSource, !bufferNews(context.store, context.catalogue) {
      return closeAsCompacted(stream, &context)
    }
    while hasRoom, scanned < context.store.revision {
      guard let events = nextEvents(context.store, context.catalogue) else {
        return closeAsCompacted(stream, &context)
      }
      if !events.isEmpty { send(events, &context) }
    }
    isBehind = scanned < context.store.revision
  }

  /// Whole revisions of what the importer may see, at most `batchLimit` or one revision, moving
  /// `scanned` along; nil when the history is compacted.
  private mutating func nextEvents(
    _ store: Store, _ catalogue: ObjectCatalogue
  ) -> [WatchEvent]? {
    if settings.isBesideSource {
      let next = buffered.popFirst()
      scanned = next?.through ?? store.revision
      return next?.events ?? []
    }
    var found: [WatchEvent] = []
    let limit = settings.batchLimit
    while scanned < store.revision, found.count < limit {
      let room = limit - found.count
      guard case .events(let events, let through) = store.events(after: scanned, limit: room)
      else { return nil }
      let shown = visible(events, catalogue)
      if !found.isEmpty, shown.count > room { break }
      found.append(contentsOf: shown)
      scanned = max(scanned, through)
    }
    return found
  }

  /// Adds each new revision to `buffered`. Returns false if one has been compacted.
  private mutating func bufferNews(_ store: Store, _ catalogue: ObjectCatalogue) -> Bool {
    while bufferedThrough < store.revision {
      guard case .events(let events, let through) = store.events(after: bufferedThrough, limit: 1)
      else { return false }
      let shown = visible(events, catalogue)
      if !shown.isEmpty { buffered.append((shown, through)) }
      bufferedThrough = through
    }
    return true
  }

  /// Returns the events that the importer may see, with the keys that they have there.
  private func visible(_ events: [WatchEvent], _ catalogue: ObjectCatalogue) -> [WatchEvent] {
    events.compactMap { event in
      view.arrival(of: event.key, catalogue).map {
        WatchEvent(revision: event.revision, key: $0, value: event.value)
      }
    }
  }

  private mutating func send(_ events: [WatchEvent], _ context: inout AgentContext) {
    guard let stream else { return }
    let frame = EventFrame(
      after: sent, through: scanned, asOf: asOf(context.store, context.now), events: events)
    sent = scanned
    bookmarkAt = context.now + settings.bookmarkEvery
    unacknowledged.append(frame.through)
    if settings.isBesideSource { writeDeadline = context.now + MirrorProcess.writeTimeout }
    let message = FederationMessage(frame, of: stream)
    context.send(message, to: importer, message.cause)
  }

  mutating func meetDeadlines(_ context: inout AgentContext) {
    guard mode != .idle, let stream else { return }
    if context.now >= lastHeard + settings.serverForgetsAfter { return forget() }
    if context.now >= writeDeadline {
      forget()
      return context.effects.append(.observe(.remoteWriteFailed, of: importer))
    }
    if context.now >= expiresAt {
      forget()
      context.send(.closed(stream, .expired), to: importer, .control)
      return
    }
    guard mode == .watching else { return }
    if context.now >= bookmarkAt { sendBookmark(&context) }
    if context.now >= compareAt { sendDigest(&context) }
  }

  /// Says what the importer must have, once it was told of everything.
  private mutating func sendDigest(_ context: inout AgentContext) {
    guard let stream, let pause = settings.compareEvery else { return }
    guard scanned == sent, let time = asOf(context.store, context.now) else {
      compareAt = context.now + Self.digestRetry
      return
    }
    compareAt = context.now + pause
    var frame = EventFrame(after: sent, through: sent, asOf: time, events: [])
    frame.digest = view.digest(of: context.store, context.catalogue, isImporters: false)
    context.send(.bookmark(stream, frame), to: importer, .antiEntropy)
  }

  /// The wait before it checks again whether everything was sent.
  private static let digestRetry = SimDuration.milliseconds(100)

  /// Sends a bookmark. One that advances the importer's cursor counts as a frame, and any other
  /// only shows that the watch is alive.
  private mutating func sendBookmark(_ context: inout AgentContext) {
    guard let stream else { return }
    if scanned > sent, hasRoom, !settings.isBesideSource { return send([], &context) }
    bookmarkAt = context.now + settings.bookmarkEvery
    let isComplete = scanned == sent
    let frame = EventFrame(
      after: sent, through: sent, asOf: isComplete ? asOf(context.store, context.now) : nil,
      events: [])
    context.send(.bookmark(stream, frame), to: importer, .heartbeat)
  }

  /// Now, if all that the store has was looked at.
  private func asOf(_ store: Store, _ now: SimTime) -> SimTime? {
    scanned >= store.revision ? now : nil
  }

  func nextDeadline() -> SimTime {
    guard mode != .idle else { return .distantFuture }
    let forgetting = lastHeard + settings.serverForgetsAfter
    let digest = mode == .watching ? compareAt : .distantFuture
    return min(min(forgetting, expiresAt, digest), bookmarkAt, writeDeadline)
  }
}
