import FedsimSimKernel

/// The hosts that a proxy has ejected because its own calls to them failed.
///
/// The constants are the defaults of Envoy's outlier detection, except that any share of the hosts
/// can be ejected (`max_ejection_percent` is 100).
public struct OutlierDetection: Sendable {
  /// `consecutive_5xx`, `base_ejection_time` and `interval`.
  private static let errorsInARow: Int = 5
  private static let baseEjection: SimDuration = .seconds(30)
  private static let interval: SimDuration = .seconds(10)
  /// The multiple of the base time that reaches `max_ejection_time`, which is 300 s.
  private static let highestMultiple: Int64 = 10

  private struct Host: Sendable {
    var errors: Int = 0
    /// The length of its last ejection, in multiples of the base time.
    var multiple: Int64 = 0
    var ejectedUntil: SimTime = .zero
  }

  /// The hosts that have ever failed. Never iterated.
  private var hosts: [Int: Host] = [:]

  public init() {}

  public func isEjected(_ host: Int, at now: SimTime) -> Bool {
    now < hosts[host]?.ejectedUntil ?? .zero
  }

  public mutating func succeeded(_ host: Int) { hosts[host]?.errors = 0 }

  /// Ejects `host` at its fifth consecutive failure. Each ejection is longer than the last by the
  /// base time, and each interval without an ejection takes that much off again.
  public mutating func failed(_ host: Int, at now: SimTime) {
    guard !isEjected(host, at: now) else { return }
    var own = hosts[host] ?? Host()
    own.errors += 1
    if own.errors == Self.errorsInARow {
      let intervals = (now - own.ejectedUntil).nanoseconds / Self.interval.nanoseconds
      own.multiple = min(max(0, own.multiple - intervals) + 1, Self.highestMultiple)
      own.ejectedUntil = now + Self.baseEjection * own.multiple
      own.errors = 0
    }
    hosts[host] = own
  }
}
