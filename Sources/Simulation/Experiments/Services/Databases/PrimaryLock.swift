import FedsimPlans
import FedsimSimKernel

/// The lock that a primary renews in the Kubernetes API under Patroni.
///
/// A holder that cannot renew it stops taking writes before it expires, so that one cluster never
/// has two primaries.
struct PrimaryLock: Sendable {
  private let settings: ServicePlan.Patroni
  /// The offset of Patroni's loops from whole multiples of `loopWait`.
  private let phase: SimDuration
  /// The last renewal, while the holder cannot make the next; nil while it can.
  private var lastRenewal: SimTime?
  /// Whether the holder has made itself read-only, and whether another replica may take the lock.
  private(set) var isDemoted: Bool = false
  private(set) var isExpired: Bool = false
  /// The next time at which one of those can change by itself; nil if neither can.
  private(set) var nextUpdate: SimTime?

  init(_ settings: ServicePlan.Patroni, phase: SimDuration) {
    precondition(
      settings.loopWait + settings.retryTimeout < settings.timeToLive,
      "the lock would expire before its holder stops")
    self.settings = settings
    self.phase = phase
  }

  private func lastLoop(upTo time: SimTime) -> SimTime {
    time - SimDuration(nanoseconds: (time + phase).nanoseconds % settings.loopWait.nanoseconds)
  }

  mutating func update(canRenew: Bool, at now: SimTime) {
    let renewed = lastRenewal ?? lastLoop(upTo: now)
    let demotion = renewed + settings.loopWait + settings.retryTimeout
    let expiry = renewed + settings.timeToLive
    lastRenewal = canRenew ? nil : renewed
    isDemoted = !canRenew && now >= demotion
    isExpired = !canRenew && now >= expiry
    nextUpdate = canRenew || isExpired ? nil : isDemoted ? expiry : demotion
  }

  /// Returns the loop in which the holder gives up a synchronous standby that it lost at `time`.
  /// It sees a closed connection at once, but waits for one TTL if the standby `isSilent`.
  func timeToGiveUpStandby(lostAt time: SimTime, isSilent: Bool) -> SimTime {
    lastLoop(upTo: time + (isSilent ? settings.timeToLive : .zero)) + settings.loopWait
  }
}
