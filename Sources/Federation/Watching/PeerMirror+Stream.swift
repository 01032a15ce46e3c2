import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

extension PeerMirror {
  /// Opens a new stream for what the mirror needs: a list, or the changes since its cursor.
  mutating func connect(_ context: inout AgentContext) {
    attempts += 1
    stream = StreamID(epoch: epoch, attempt: attempts)
    let reason = listingReason
    reflector.open(isList: reason != nil, at: context.now)
    if !hasConnection, !settings.isBesideSource, let timeout = settings.dialTimeout {
      reflector.limitDial(to: timeout)
    }
    if let reason {
      resetInbox(after: cursor.floor)
      context.effects.append(.observe(.listing(reason), of: origin))
    } else {
      acknowledged = inbox.received
    }
    sendRequest(&context)
    hasConnection = true
  }

  /// The reason why the next stream must list; nil if it can resume the watch.
  var listingReason: ListReason? {
    switch cursor {
    case .none: .first
    case .listing: reflector.relistReason ?? (refused == nil ? .unfinished : nil)
    case .listed, .watching, .torn:
      reflector.relistReason ?? (settings.fetchesLists ? .polled : nil)
    }
  }

  /// Sends the request that the current phase needs.
  mutating func sendRequest(_ context: inout AgentContext) {
    pingAt = .distantFuture
    if reflector.phase == .fetching, reflector.list.nextPage > 0 {
      context.send(.nextPage(stream, index: reflector.list.nextPage), to: origin, .list)
      return
    }
    let start: OpenRequest.Start =
      if reflector.phase != .fetching {
        .watch(after: inbox.received)
      } else if listingReason == .polled {
        .news(since: cursor.floor)
      } else {
        .list
      }
    let request = OpenRequest(start: start, isNewConnection: !hasConnection)
    let message = FederationMessage.open(stream, request)
    context.send(message, to: origin, message.cause)
  }

  /// The watch was granted, however that became known.
  mutating func watchRuns(_ context: inout AgentContext) {
    if reflector.confirmWatch() {
      context.effects.append(.observe(.watching(after: inbox.received), of: origin))
    }
    schedulePing(at: context.now)
  }

  /// Plans the ping that follows if the watch or the waiting poll stays silent.
  mutating func schedulePing(at now: SimTime) {
    pingAt = now + (firstPing ?? settings.keepaliveAfter)
    firstPing = nil
  }

  mutating func receiveFrame(_ frame: EventFrame, _ context: inout AgentContext) {
    guard reflector.phase == .watching else { return }
    if frame.events.isEmpty {
      bookmark = frame
      if frame.digest != nil {
        comparison = frame
        budget.chargeResync(&context)
      }
      meetBookmark()
    } else {
      budget.recordEvents(at: context.now)
    }
    let before = inbox.received
    if budget.claimsNew, frame.through > before {
      for event in frame.events { budget.claimIfNeeded(event.key, event.value, context) }
    }
    inbox.accept(frame)
    if inbox.received == before {
      // The server forgets a stream on which it hears nothing.
      context.send(acknowledgement, to: origin, .control)
      acknowledged = acknowledgeable
    }
  }

  /// Lets the sender go on if there is more to acknowledge than was.
  mutating func acknowledge(_ context: inout AgentContext) {
    guard reflector.phase == .watching, acknowledgeable > acknowledged else { return }
    acknowledged = acknowledgeable
    context.send(acknowledgement, to: origin, .control)
  }

  /// The revision to acknowledge. For a mirror beside its source, a frame stands for a write and
  /// its acknowledgement for the response, which follows the commit.
  private var acknowledgeable: Revision {
    let isWriting = pending != nil || inbox.first != nil
    return settings.isBesideSource && isWriting ? acknowledged : inbox.acknowledgeable
  }

  private var acknowledgement: FederationMessage { .acknowledge(stream, through: acknowledgeable) }

  /// Closes the connection, if there is one.
  mutating func endStream(_ context: inout AgentContext) {
    if hasConnection { context.effects.append(.disconnect(from: origin)) }
    (hasConnection, pingAt) = (false, .distantFuture)
  }

  /// Waits before opening again.
  mutating func backOff(_ context: inout AgentContext) {
    context.effects.append(
      .observe(.backingOff(until: reflector.backOff(at: context.now)), of: origin))
  }

  mutating func meetDeadlines(_ context: inout AgentContext) {
    if let waiting = pending?.retryAt, context.now >= waiting { retryCommit(&context) }
    if context.now >= sweepAt { sweepAt = .distantFuture }
    switch reflector.fireTimers(at: context.now) {
    case .reopen: return connect(&context)
    case .timedOut:
      context.effects.append(.observe(.streamDead, of: origin))
      endStream(&context)
      return backOff(&context)
    case nil: guard reflector.isListening, context.now >= pingAt else { return }
    }
    pingAt = .distantFuture
    context.send(.ping(stream), to: origin, .heartbeat)
  }
}
