/// A set of processors that serve one first-in, first-out queue of work.
public struct ProcessorPool: Sendable {
  private var freeAt: [SimTime]

  public init(count: Int) { freeAt = Array(repeating: .zero, count: max(1, count)) }

  /// Returns how long work that arrives at `now` has to wait for a processor.
  public func backlog(at now: SimTime) -> SimDuration { max(.zero, (freeAt.min() ?? now) - now) }

  /// Drops all work.
  public mutating func reset() { for i in freeAt.indices { freeAt[i] = .zero } }

  /// Adds work that is ready at `time` and takes `cost`, and returns when it will be done.
  ///
  /// Of the processors that can start it first, it takes the one that is busy for longest. Work
  /// that is ready only later would otherwise reserve a processor that others could use until then.
  public mutating func admit(at time: SimTime, cost: SimDuration) -> SimTime {
    var best = 0
    for i in freeAt.indices {
      let (start, bestStart) = (max(freeAt[i], time), max(freeAt[best], time))
      if start == bestStart ? freeAt[i] > freeAt[best] : start < bestStart { best = i }
    }
    freeAt[best] = max(freeAt[best], time) + cost
    return freeAt[best]
  }
}
