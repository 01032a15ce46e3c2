import FedsimPlans
import FedsimSimKernel

/// What the caller of `Engine.advance` has to do about the event that was just taken.
public enum Delivery: Sendable {
  /// Pass the event to its owner.
  case owner(OwnerEvent)
  /// Dispatch the output of `Engine.steppedMember`, if there is any.
  case memberEvent
  /// Handle the start of a member, whose output is waiting.
  case memberStarted(MemberIndex)
  /// Stop a member that has learned that it was removed from its cluster.
  case memberRemoved(MemberIndex)
}

extension Engine {
  /// Schedules `event` for its owner. Simultaneous events are ordered by `eventClass`, then by
  /// `actor`, then in the order in which they were scheduled.
  @inlinable public mutating func schedule(
    _ event: some EventPayload, at time: SimTime, _ eventClass: EventClass, actor: ActorID
  ) {
    schedule(wrapped: OwnerEvent(event), at: time, eventClass, actor: actor)
  }

  @usableFromInline mutating func schedule(
    wrapped event: OwnerEvent, at time: SimTime, _ eventClass: EventClass, actor: ActorID
  ) {
    agenda.schedule(.owner(event), at: time, eventClass, actor: actor)
  }

  /// Holds `event` back until `member` resumes, if it is paused. Returns whether it is.
  @inlinable public mutating func deferIfPaused(
    _ member: MemberIndex, _ event: some EventPayload
  ) -> Bool {
    guard runtimes[member].isPaused else { return false }
    holdUntilResumed(member, OwnerEvent(event))
    return true
  }

  /// Holds the arrival of a client's write back until the paused `member` resumes.
  public mutating func deferWrite(_ event: some EventPayload, at member: MemberIndex) {
    runtimes[member].deferredWrites.append(OwnerEvent(event))
  }

  @usableFromInline mutating func holdUntilResumed(_ member: MemberIndex, _ event: OwnerEvent) {
    runtimes[member].deferred.append(.owner(event))
  }

  /// Advances to the next event, and handles it if it belongs to a member. Returns nil if no event
  /// is due by `limit`.
  public mutating func advance(until limit: SimTime) -> Delivery? {
    precondition(steppedMember == nil, "the output of a member was not dispatched")
    guard let event = agenda.next(by: limit) else { return nil }
    now = agenda.now
    digest.combine(now.nanoseconds)
    digest.combine(UInt64(event.digestCode) << 32 | UInt64(agenda.currentActor.index))
    switch event {
    case .owner(let event): return .owner(event)
    case .member(let member, let event): return handle(event, at: member)
    }
  }

  /// Adds `word` to the run's digest, so that runs in which it differs can be told apart.
  public mutating func addToDigest(_ word: UInt64) { digest.combine(word) }

  /// Starts the measured period if the members have taken too long to serve: ten election timeouts,
  /// or half of the run if that is shorter.
  public mutating func beginMeasuringIfOverdue() {
    guard measuredFrom == .distantFuture else { return }
    let slowest = plan.groups.map(\.electionTimeout).max() ?? .zero
    if now >= .zero + min(slowest * 10, plan.duration / 2) { beginMeasuring() }
  }

  mutating func beginMeasuring() {
    measuredFrom = now
    emit(.measuringBegan)
  }

  /// Ends the run at `end`, and emits the measurements that were still in progress.
  public mutating func finish(at end: SimTime) {
    if measuredFrom == .distantFuture { beginMeasuring() }
    for member in members.indices { endCatchUp(of: member, at: end) }
    digest.combine(agenda.delivered)
  }
}

extension ActorID {
  /// Creates the actor of `member`. The actors of owners are numbered after those of all members.
  @inlinable public init(_ member: MemberIndex) { self.init(member.number) }
}
