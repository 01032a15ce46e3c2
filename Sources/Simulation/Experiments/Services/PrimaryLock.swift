import FedsimSimEngine
import FedsimSimKernel

/// The lock that a primary renews in the Kubernetes API, with Patroni's default timers
/// (docs/dynamic_configuration.rst). Its failsafe mode is off, as it is by default.
struct PrimaryLock: Sendable {
  private static let loopWait: SimDuration = .seconds(10)
  private static let retryTimeout: SimDuration = .seconds(10)
  private static let timeToLive: SimDuration = .seconds(30)

  /// The offset of the renewals from whole multiples of `loopWait`.
  private let phase: SimDuration
  /// The last renewal, while the holder cannot make the next; nil while it can.
  private var lastRenewal: SimTime?
  /// Whether the holder has made itself read-only, and whether another replica may take the lock.
  private(set) var isDemoted: Bool = false
  private(set) var isExpired: Bool = false
  /// The next time at which one of those can change by itself; nil if neither can.
  private(set) var nextUpdate: SimTime?

  init(service: Int, seed: UInt64) {
    var draws = Draws(seed: seed, .tickPhase, randomStreamKey("lock"), UInt64(service))
    phase = draws.duration(below: Self.loopWait)
  }

  mutating func update(canRenew: Bool, at now: SimTime) {
    guard !canRenew else { return acquire() }
    let sinceRenewal = (now + phase).nanoseconds % Self.loopWait.nanoseconds
    let renewed = lastRenewal ?? now - SimDuration(nanoseconds: sinceRenewal)
    let (demotion, expiry) = (
      renewed + Self.loopWait + Self.retryTimeout, renewed + Self.timeToLive
    )
    (lastRenewal, isDemoted, isExpired) = (renewed, now >= demotion, now >= expiry)
    nextUpdate = isExpired ? nil : isDemoted ? expiry : demotion
  }

  mutating func acquire() {
    (lastRenewal, isDemoted, isExpired, nextUpdate) = (nil, false, false, nil)
  }
}
