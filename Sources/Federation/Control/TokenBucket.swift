import SimKernel

/// A rate limit of one caller (client-go's flowcontrol). In any span
/// of time it lets through at most span x rate + burst calls (invariant F20).
public struct TokenBucket: Hashable, Sendable {
  /// Time in which one token comes.
  public let interval: SimDuration
  /// Tokens it holds at most; at least 1.
  public let burst: Int64
  /// The instant at which the bucket is full again.
  private var fullAt = SimTime.zero

  /// A full bucket into which a token falls each `interval`.
  public init(interval: SimDuration, burst: Int64) {
    precondition(interval > .zero && burst >= 1, "a token each \(interval), burst \(burst)")
    self.interval = interval
    self.burst = burst
  }

  /// A full bucket of `rate` tokens a second; the interval is rounded up to whole nanoseconds.
  public init(perSecond rate: Int64, burst: Int64) {
    self.init(
      interval: SimDuration(nanoseconds: (1_000_000_000 + rate - 1) / rate), burst: burst)
  }

  /// Takes a token that may not be there yet, and says when the call may go; never before `now`.
  public mutating func reserve(at now: SimTime) -> SimTime {
    let allowed = max(now, fullAt - interval * (burst - 1))
    fullAt = max(now, fullAt) + interval
    return allowed
  }

  /// The instant from which there is a token to take; in the past if there is one.
  public var nextToken: SimTime { fullAt - interval * (burst - 1) }

  /// Tokens that can be taken at `now`.
  public func available(at now: SimTime) -> Int {
    guard now < fullAt else { return Int(burst) }
    let missing = (fullAt - now + interval).nanoseconds - 1
    return max(0, Int(burst - missing / interval.nanoseconds))
  }

  /// Takes `count` tokens, of which not all need be there yet.
  public mutating func take(_ count: Int, at now: SimTime) {
    fullAt = max(now, fullAt) + interval * Int64(count)
  }

  /// Takes a token if there is one; else says when there will be.
  public mutating func take(at now: SimTime) -> SimTime? {
    let allowed = fullAt - interval * (burst - 1)
    guard allowed <= now else { return allowed }
    fullAt = max(now, fullAt) + interval
    return nil
  }
}

extension TokenBucket {
  /// A full bucket for calls that are limited so.
  public init(_ limit: CallLimit) {
    self.init(interval: limit.interval, burst: Int64(limit.burst))
  }
}
