import FedsimSimKernel

/// Makes syncs appear to block a node that cannot really wait.
///
/// The node's handler runs to its end at once. The barrier holds back the effects that follow a
/// blocking sync until that sync has completed, and queues the events that arrive in the meantime.
@usableFromInline package struct SyncBarrier<Payload: SimPayload> {
  /// The syncs that block; nil if all do.
  @usableFromInline package var blockingSyncs: Set<DiskTicket>?
  @usableFromInline var awaited: DiskTicket?
  @usableFromInline var held: ArraySlice<NodeEffect<Payload>> = []
  @usableFromInline var inbox: ArraySlice<NodeEvent<Payload>> = []

  /// The timer that delivers queued events, one per step, so that each has its own probe.
  @inlinable static var nextEvent: TimerKey { TimerKey(Int(Int32.min)) }

  @usableFromInline package init(blockingSyncs: Set<DiskTicket>?) {
    self.blockingSyncs = blockingSyncs
  }

  /// Whether the node's state is ahead of the effects that have happened.
  @inlinable package var isBlocked: Bool { awaited != nil }

  /// Takes an event from the simulator, and returns the event that the node handles now, if any.
  @inlinable package mutating func admit(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>)
    -> NodeEvent<Payload>?
  {
    if case .timer(Self.nextEvent) = event { return isBlocked ? nil : inbox.popFirst() }
    guard isBlocked || !inbox.isEmpty else { return event }
    inbox.append(event)
    guard case .disk(let ticket, let outcome) = event, ticket == awaited else { return nil }
    if case .failed(let failure) = outcome {
      io.halt("a blocking sync failed: \(failure.rawValue)")
    } else {
      release(to: &io)
    }
    return nil
  }

  /// Removes from `io` the effects that follow the first blocking sync. Call it after each handler.
  @inlinable package mutating func hold(effectsOf io: inout NodeIO<Payload>) {
    if inbox.isEmpty, blockingSyncs?.isEmpty == true { return }
    held = io.effects[...]
    io.effects = []
    release(to: &io)
  }

  @inlinable mutating func release(to io: inout NodeIO<Payload>) {
    awaited = nil
    while let effect = held.popFirst() {
      io.effects.append(effect)
      switch effect {
      case .setTimer(let key, _), .cancelTimer(let key):
        // A timer that expired while the node was blocked has now been replaced or canceled.
        inbox.removeAll { if case .timer(key) = $0 { true } else { false } }
      case .sync(_, let ticket), .syncDirectory(let ticket):
        guard blockingSyncs == nil || blockingSyncs?.remove(ticket) != nil else { continue }
        awaited = ticket
        return
      default: break
      }
    }
    guard !inbox.isEmpty else { return }
    io.setTimer(Self.nextEvent, after: .zero)
    if io.isRecorded { describeNextEvent(to: &io) }
  }

  /// Lets the trace name the queued event instead of the timer that delivers it.
  @usableFromInline func describeNextEvent(to io: inout NodeIO<Payload>) {
    io.queuedEvents[io.id] =
      switch inbox.first {
      case .message(let payload, let sender): "\(payload.kindName) from \(sender)"
      case .timer(let key): "timer \(key.number)"
      case .client(let request): "client request \(request.command)"
      case .disk: "disk result"
      case nil: nil
      }
  }
}
