import SimKernel

/// Processors that take work up in the order in which it comes, each when it is free.
struct ProcessorPool: Sendable {
  private var freeAt: [SimTime]

  init(count: Int) { freeAt = Array(repeating: .zero, count: max(1, count)) }

  /// Returns how long work that arrives at `now` has to wait for a processor.
  func backlog(at now: SimTime) -> SimDuration { max(.zero, (freeAt.min() ?? now) - now) }

  /// Drops all work.
  mutating func reset() { for i in freeAt.indices { freeAt[i] = .zero } }

  /// Adds work that is ready at `time` and takes `cost`, on the processor that is free first;
  /// returns when it will be done.
  mutating func admit(at time: SimTime, cost: SimDuration) -> SimTime {
    var first = 0
    for i in freeAt.indices where freeAt[i] < freeAt[first] { first = i }
    freeAt[first] = max(freeAt[first], time) + cost
    return freeAt[first]
  }
}
