import FedsimSimKernel

/// Requests that expire after one and the same span, oldest first. Those that were answered stay
/// until they reach the front: nothing is searched and nothing is cancelled.
public struct DeadlineQueue<ID: Sendable>: Sendable {
  @usableFromInline var entries: ContiguousArray<(id: ID, deadline: SimTime)> = []
  @usableFromInline var head: Int = 0

  public init() {}

  @inlinable public var nextDeadline: SimTime? {
    head < entries.count ? entries[head].deadline : nil
  }

  /// Adds a request; deadlines must not fall.
  @inlinable public mutating func append(_ id: ID, deadline: SimTime) {
    entries.append((id, deadline))
  }

  /// Takes the oldest request out if it is settled, or its deadline is not after `now`.
  @inlinable public mutating func popFirst(at now: SimTime, unless isOpen: (ID) -> Bool) -> ID? {
    guard head < entries.count else { return nil }
    let entry = entries[head]
    guard entry.deadline <= now || !isOpen(entry.id) else { return nil }
    head += 1
    if head > 1_024 && head * 2 > entries.count {
      entries.removeFirst(head)
      head = 0
    }
    return entry.id
  }

  /// Those that were not taken out, oldest first.
  @inlinable public var all: [ID] { entries[head...].map { $0.id } }

  /// Whether one of the requests is open. O(n).
  @inlinable public func contains(where isOpen: (ID) -> Bool) -> Bool {
    entries[head...].contains { isOpen($0.id) }
  }

  /// Takes everything out, oldest first.
  public mutating func removeAll() -> [ID] {
    let rest = entries[head...].map(\.id)
    entries.removeAll()
    head = 0
    return rest
  }
}
