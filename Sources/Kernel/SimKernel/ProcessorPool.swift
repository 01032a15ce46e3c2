/// A set of processors that serve one first-in, first-out queue of work.
public struct ProcessorPool: Sendable {
  private var freeAt: [SimTime]

  public init(count: Int) { freeAt = Array(repeating: .zero, count: max(1, count)) }

  /// Returns how long work that arrives at `now` has to wait for a processor.
  public func backlog(at now: SimTime) -> SimDuration { max(.zero, (freeAt.min() ?? now) - now) }

  /// Drops all work.
  public mutating func reset() { for i in freeAt.indices { freeAt[i] = .zero } }

  /// Adds work that is ready at `time` and takes `cost`, on the processor that is free first;
  /// returns when it will be done.
  public mutating func admit(at time: SimTime, cost: SimDuration) -> SimTime {
    var first = 0
    for i in freeAt.indices where freeAt[i] < freeAt[first] { first = i }
    freeAt[first] = max(freeAt[first], time) + cost
    return freeAt[first]
  }
}
