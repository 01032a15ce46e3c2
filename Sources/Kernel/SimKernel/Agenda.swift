/// The event queue of one run. Events are ordered by time, class, actor and ordinal.
///
/// The ordinal counts the events scheduled at that actor. An event that is added or removed
/// elsewhere therefore never changes the order of a tie here, which keeps shrinking and paired
/// comparisons stable.
///
/// `while let event = agenda.next(by: end) { model.handle(event, &agenda) }` is a whole simulation.
public struct Agenda<Event> {
  /// The present: the time of the event taken last.
  @inlinable public var now: SimTime {
    SimTime(nanoseconds: Int64(truncatingIfNeeded: current >> 64))
  }
  /// Class of the event taken last.
  @inlinable public var currentClass: EventClass {
    EventClass(rawValue: UInt8(truncatingIfNeeded: UInt64(truncatingIfNeeded: current) >> 60))
      ?? .control
  }
  /// Actor of the event taken last.
  @inlinable public var currentActor: ActorID {
    ActorID(Int(truncatingIfNeeded: (UInt64(truncatingIfNeeded: current) >> 40) & 0xF_FFFF))
  }
  /// Events taken so far.
  @inlinable public var delivered: UInt64 { deliveredCount }

  @usableFromInline var deliveredCount: UInt64 = 0
  /// The rank of the event taken last: its time in the upper 64 bits, then its class in 4, its
  /// actor in 20 and its ordinal in 40.
  @usableFromInline var current: UInt128 = 0
  @usableFromInline var heap = RankHeap()
  /// A cancelled event is nil, and keeps its slot until its time has come.
  @usableFromInline var events: Slab<Event?> = Slab()
  @usableFromInline var cancelledCount: Int = 0
  @usableFromInline var ordinals: ContiguousArray<UInt64>

  /// An empty agenda for `actorCount` actors, numbered from 0.
  @inlinable public init(actorCount: Int) {
    precondition(actorCount <= ActorID.limit, "\(actorCount) actors exceed \(ActorID.limit)")
    ordinals = ContiguousArray(repeating: 0, count: actorCount)
  }

  /// Names a scheduled event, for cancelling it.
  @frozen public struct Ticket: Hashable, Sendable {
    @usableFromInline var slot: UInt32
    @usableFromInline var generation: UInt32
    @inlinable init(slot: UInt32, generation: UInt32) {
      self.slot = slot
      self.generation = generation
    }
  }

  /// Events waiting to happen.
  @inlinable public var pendingCount: Int { events.count - cancelledCount }

  /// Schedules `event` at `time`, which must not be before `now`. O(log n).
  @inlinable @discardableResult public mutating func schedule(
    _ event: consuming Event, at time: SimTime, _ eventClass: EventClass, actor: ActorID
  ) -> Ticket {
    precondition(time >= now, "scheduled at \(time.nanoseconds), before \(now.nanoseconds)")
    let ordinal = ordinals[Int(actor.index)]
    ordinals[Int(actor.index)] = ordinal &+ 1
    let slot = events.insert(event)
    let order = UInt64(eventClass.rawValue) << 60 | UInt64(actor.index) << 40 | ordinal
    heap.insert(UInt128(UInt64(bitPattern: time.nanoseconds)) << 64 | UInt128(order), slot: slot)
    return Ticket(slot: slot, generation: events.generation(of: slot))
  }

  /// Takes a scheduled event back; false when it has happened or was cancelled before. O(1).
  @inlinable @discardableResult public mutating func cancel(_ ticket: Ticket) -> Bool {
    guard events.generation(of: ticket.slot) == ticket.generation else { return false }
    guard events[ticket.slot]?.take() != nil else { return false }
    cancelledCount += 1
    return true
  }

  /// Calls `visit` for every waiting event. The order is repeatable, but not that of their times.
  @inlinable package func forEachPending(_ visit: (Event, SimTime) -> Void) {
    heap.forEachRank { rank, slot in
      guard case let event?? = events[slot] else { return }
      visit(event, SimTime(nanoseconds: Int64(truncatingIfNeeded: rank >> 64)))
    }
  }

  /// Removes the earliest event due by `limit`, if any, and moves `now` to its instant. O(log n).
  @inlinable public mutating func next(by limit: SimTime) -> Event? {
    guard limit.nanoseconds >= 0 else { return nil }
    let last = UInt128(UInt64(bitPattern: limit.nanoseconds)) << 64 | UInt128(UInt64.max)
    while let (rank, slot) = heap.popFirst(by: last) {
      guard case let event?? = events.remove(slot) else {
        cancelledCount -= 1
        continue
      }
      current = rank
      deliveredCount &+= 1
      return event
    }
    return nil
  }
}

extension Agenda: Sendable where Event: Sendable {}
