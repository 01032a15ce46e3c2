import FedsimSimKernel

/// An estimate of the median latency of successful requests, which moves in small steps.
struct TypicalLatency: Sendable {
  /// The part of a request's latency that passed before its cluster was able to serve.
  struct Holdup: Sendable {
    static let none: Holdup = Holdup(time: .zero, isFirstElection: false)

    let time: SimDuration
    /// Whether it waited only for the first election, and not for the end of a fault or a failover.
    let isFirstElection: Bool
  }

  private(set) var value: SimDuration = .zero
  /// Whether any request has succeeded.
  private(set) var isKnown: Bool = false
  /// The time of the first success, until a request that was sent after it has succeeded too. The
  /// earlier requests have queued up during the start, so their latency is not typical.
  private var endOfStartUp: SimTime?

  /// Begins the estimate with the `latency` of the first success.
  mutating func begin(with latency: SimDuration, at time: SimTime) {
    (value, isKnown, endOfStartUp) = (latency, true, time)
  }

  /// Moves the estimate toward the `latency` of a later success.
  mutating func record(_ latency: SimDuration, at time: SimTime) {
    if let end = endOfStartUp, time - end >= latency {
      (value, endOfStartUp) = (min(value, latency), nil)
    }
    guard latency != value else { return }
    let step = SimDuration(nanoseconds: value.nanoseconds / 32 + 1)
    value = latency > value ? value + step : value - step
  }
}
