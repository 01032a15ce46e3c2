import FedsimSimKernel

/// A token bucket, as in client-go's flowcontrol. In any interval, it admits at most interval x
/// rate + burst requests.
public struct TokenBucket: Equatable, Sendable {
  /// The time in which one token is added.
  public let interval: SimDuration
  /// The capacity in tokens; at least 1.
  public let burst: Int64
  /// The instant at which the bucket is full again.
  private var fullAt = SimTime.zero

  /// Creates a full bucket that gains one token per `interval`.
  public init(interval: SimDuration, burst: Int64) {
    precondition(interval > .zero && burst >= 1, "a token each \(interval), burst \(burst)")
    self.interval = interval
    self.burst = burst
  }

  /// Reserves the next token and returns when it is available, which is never before `now`.
  public mutating func reserve(at now: SimTime) -> SimTime {
    let allowed = max(now, fullAt - interval * (burst - 1))
    fullAt = max(now, fullAt) + interval
    return allowed
  }

  /// The time from which a token is available; in the past if one is available now.
  public var nextToken: SimTime { fullAt - interval * (burst - 1) }

  /// Returns whether the bucket was already full before `now`, and so has wasted tokens.
  package func hasOverflowed(at now: SimTime) -> Bool { fullAt < now }

  /// Returns the number of tokens that are available at `now`.
  public func available(at now: SimTime) -> Int {
    guard now < fullAt else { return Int(burst) }
    let missing = (fullAt - now + interval).nanoseconds - 1
    return max(0, Int(burst - missing / interval.nanoseconds))
  }

  /// Takes `count` tokens, borrowing from the future if fewer are available.
  public mutating func take(_ count: Int, at now: SimTime) {
    fullAt = max(now, fullAt) + interval * Int64(count)
  }

  /// Takes a token and returns nil, or returns when the next one is available.
  public mutating func take(at now: SimTime) -> SimTime? {
    let allowed = fullAt - interval * (burst - 1)
    guard allowed <= now else { return allowed }
    fullAt = max(now, fullAt) + interval
    return nil
  }
}

extension TokenBucket {
  /// Creates a full bucket that enforces `limit`.
  public init(_ limit: RateLimit) {
    self.init(interval: limit.interval, burst: Int64(limit.burst))
  }
}
