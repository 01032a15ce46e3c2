import FedsimSimKernel

/// A member's processor: requests and messages are served one after the other.
public struct Processor: Sendable {
  private var freeAt = SimTime.zero
  /// The time that it takes to wake the processor when it was idle for `idleAfter` or longer.
  public let wakeUp: SimDuration
  public let idleAfter: SimDuration
  /// The total cost of the work that it has been given.
  public private(set) var work: SimDuration = .zero

  public init(wakeUp: SimDuration = .zero, idleAfter: SimDuration = .zero) {
    self.wakeUp = wakeUp
    self.idleAfter = idleAfter
  }

  /// Adds work that arrives at `now` and takes `cost`, and returns the instant at which it will be
  /// done.
  public mutating func admit(at now: SimTime, cost: SimDuration) -> SimTime {
    if now > freeAt, now - freeAt >= idleAfter { freeAt = now + wakeUp }
    freeAt = max(now, freeAt) + cost
    work += cost
    return freeAt
  }

  /// The same where other work may come between: `run` says when work that is ready at an instant
  /// will be done.
  public mutating func admit(at now: SimTime, through run: (SimTime) -> SimTime) -> SimTime {
    freeAt = run(admit(at: now, cost: .zero))
    return freeAt
  }

  /// Returns how long work that arrives at `now` has to wait.
  public func backlog(at now: SimTime) -> SimDuration { max(.zero, freeAt - now) }

  /// Records that a thread is running at `now`, so that its work needs no `wakeUp`.
  public mutating func markAwake(at now: SimTime) { freeAt = max(freeAt, now) }
}
