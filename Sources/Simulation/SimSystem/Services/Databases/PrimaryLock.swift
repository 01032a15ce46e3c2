import FedsimControlPlane
import FedsimPlans
import FedsimSimClients
import FedsimSimKernel

/// The lock that a primary renews in the Kubernetes API under Patroni.
///
/// A holder that cannot renew it stops taking writes before it expires, so that one cluster never
/// has two primaries.
struct PrimaryLock: Sendable {
  private let settings: ServicePlan.Patroni
  /// The offset of Patroni's loops from whole multiples of `loopWait`.
  private let phase: SimDuration
  /// The last renewal; nil until the first update.
  private var lastRenewal: SimTime?
  /// Whether failsafe mode keeps the other replicas from taking it.
  private var isHeldByFailsafe: Bool = false
  /// Whether the holder has made itself read-only, and whether another replica may take the lock.
  private(set) var isDemoted: Bool = false
  private(set) var isExpired: Bool = false
  /// The time at which it will expire unless it is renewed; nil if it has, or if it is held.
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

  /// Follows the `writes` of the holder, which are nil while it is down. `passesFailsafe` is
  /// whether failsafe mode would let it go on without them.
  mutating func update(_ writes: LockWrites?, passesFailsafe: Bool, at now: SimTime) {
    let known = (isHeldByFailsafe ? nil : lastRenewal) ?? lastLoop(upTo: now)
    let renewed = max(known, writes?.lastStored ?? known)
    let (isFailing, expiry) = (writes?.isFailing == true, renewed + settings.timeToLive)
    lastRenewal = renewed
    // Failsafe mode keeps a primary, but does not promote one that has stopped.
    isHeldByFailsafe = isFailing && passesFailsafe && !isDemoted
    isExpired = !isHeldByFailsafe && now >= expiry
    isDemoted = isExpired || isFailing && !isHeldByFailsafe
    nextUpdate = isExpired || isHeldByFailsafe ? nil : expiry
  }

  /// Returns the loop in which the holder gives up a synchronous standby that it lost at `time`.
  /// It sees a closed connection at once, but waits for one TTL if the standby `isSilent`.
  func timeToGiveUpStandby(lostAt time: SimTime, isSilent: Bool) -> SimTime {
    lastLoop(upTo: time + (isSilent ? settings.timeToLive : .zero)) + settings.loopWait
  }
}
