import KeyValue
import SimKernel

extension PeerMirror {
  /// Opens a new stream for what the mirror needs: a list, or the changes since its cursor.
  mutating func connect(_ now: SimTime, _ effects: inout [AgentEffect]) {
    inbox.endStream()
    attempts += 1
    stream = StreamID(epoch: epoch, attempt: attempts)
    lastHeard = now
    patience.reset()
    resendAt = now + patience.next()
    if let reason = listingReason {
      phase = .fetching
      listsSinceWatch += 1
      listing = PagedList()
      inbox = FrameInbox(after: cursor.floor, limit: settings.windowFrames)
      effects.append(.observe(.listing(reason), of: origin))
    } else {
      phase = .opening
      acknowledged = inbox.received
    }
    sendRequest(&effects)
    hasConnection = true
  }

  private var listingReason: MirrorObservation.ListingReason? {
    if let mustList, cursor != .none { return mustList }
    return switch cursor {
    case .none: .first
    case .listing: .unfinished
    case .listed, .watching, .torn: settings.fetchesLists ? .polled : nil
    }
  }

  private func sendRequest(_ effects: inout [AgentEffect]) {
    if phase == .fetching, listing.nextPage > 0 {
      effects.append(.send(.stream(.nextPage(stream, index: listing.nextPage)), to: origin, .list))
      return
    }
    let start: OpenRequest.Start =
      if phase != .fetching {
        .watch(after: inbox.received)
      } else if listingReason == .polled {
        .news(since: cursor.floor)
      } else {
        .list
      }
    let request = OpenRequest(start: start, isNewConnection: !hasConnection)
    let message = FederationMessage.open(stream, request)
    effects.append(.send(.stream(message), to: origin, message.cause))
  }

  /// Asks for the page that is due.
  mutating func requestNextPage(_ now: SimTime, _ effects: inout [AgentEffect]) {
    patience.reset()
    resendAt = now + patience.next()
    sendRequest(&effects)
  }

  /// The watch was granted, however that became known.
  mutating func watchRuns(_ now: SimTime, _ effects: inout [AgentEffect]) {
    if phase == .opening {
      phase = .watching
      if settings.backoffLasts == nil { reconnect.reset() }
      listsSinceWatch = 0
      effects.append(.observe(.watching(after: inbox.received), of: origin))
    }
    quiet(now)
  }

  /// Nothing is owed to us; the next thing to send is a ping after a silence.
  mutating func quiet(_ now: SimTime) {
    guard phase == .watching else { return }
    patience.reset()
    resendAt = now + (firstPing ?? settings.keepaliveAfter)
    firstPing = nil
  }

  mutating func receiveFrame(_ frame: EventFrame, _ effects: inout [AgentEffect]) {
    guard phase == .watching else { return }
    if frame.events.isEmpty {
      bookmark = frame
      if frame.digest != nil { comparison = frame }
      meetBookmark()
    }
    let before = inbox.received
    inbox.accept(frame)
    if inbox.received == before {
      // Repeated or early: say again where we are, for the sender's timers.
      effects.append(.send(.stream(acknowledgement), to: origin, .control))
      acknowledged = inbox.acknowledgeable
    }
  }

  /// Lets the sender go on if there is more to acknowledge than was.
  mutating func acknowledge(_ now: SimTime, _ effects: inout [AgentEffect]) {
    guard phase == .watching, inbox.acknowledgeable > acknowledged else { return }
    acknowledged = inbox.acknowledgeable
    effects.append(.send(.stream(acknowledgement), to: origin, .control))
  }

  private var acknowledgement: FederationMessage {
    .acknowledge(stream, through: inbox.acknowledgeable, hasGap: inbox.hasGap)
  }

  /// Whether the peer owes us a sign of life.
  var isListening: Bool {
    switch phase {
    case .opening, .watching, .fetching: true
    case .stopped, .backingOff, .settling: false
    }
  }

  mutating func endStream() {
    inbox.endStream()
    hasConnection = false
    resendAt = .distantFuture
  }

  /// Waits before opening again.
  mutating func backOff(_ now: SimTime, _ effects: inout [AgentEffect]) {
    if let span = settings.backoffLasts, now - waitedUntil >= span { reconnect.reset() }
    if settings.habits.contains(.startsAfresh) { mustList = mustList ?? .silent }
    let until =
      now + (settings.waitsEvenly ? reconnect.next() : reconnect.next(jitter: &draws))
    waitedUntil = until
    phase = .backingOff(until: until)
    effects.append(.observe(.backingOff(until: until), of: origin))
  }

  mutating func meetDeadlines(_ now: SimTime, _ effects: inout [AgentEffect]) {
    if let waiting = pending?.retryAt, now >= waiting { retryCommit(&effects) }
    if now >= sweepAt { sweepAt = .distantFuture }
    if now >= listsAt {
      (mustList, listsAt) = (mustList ?? .silent, .distantFuture)
      if phase == .opening { return connect(now, &effects) }
    }
    if case .backingOff(let until) = phase, now >= until { return connect(now, &effects) }
    guard isListening else { return }
    if now >= lastHeard + settings.streamDeadAfter {
      effects.append(.observe(.streamDead, of: origin))
      endStream()
      if settings.habits.contains(.listsAfterSilence) { planListing() }
      return backOff(now, &effects)
    }
    guard now >= resendAt else { return }
    resendAt = now + patience.next()
    if phase == .watching {
      effects.append(.send(.stream(.ping(stream)), to: origin, .heartbeat))
    } else {
      sendRequest(&effects)
    }
  }

  private mutating func planListing() {
    guard mustList == nil, listsAt == .distantFuture else { return }
    guard let span = settings.listsAfter else {
      mustList = .silent
      return
    }
    let width = UInt64((span.upperBound - span.lowerBound).nanoseconds)
    listsAt =
      originHeard + span.lowerBound + SimDuration(nanoseconds: Int64(draws.below(width + 1)))
  }

  func nextDeadline() -> SimTime {
    var deadline = min(min(pending?.retryAt ?? .distantFuture, listsAt), sweepAt, allowedAt)
    if case .backingOff(let until) = phase { deadline = min(deadline, until) }
    if isListening {
      deadline = min(deadline, min(resendAt, lastHeard + settings.streamDeadAfter))
    }
    return deadline
  }
}
