import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Runs the loop in which each member's lessor revokes expired leases (etcd lessor.go, runLoop).
struct Lessors: Sendable {
  private typealias Event = LeaseClients.Event

  /// The time of each member's next check for expired leases; nil if none is scheduled.
  private var nextChecks: IndexedTable<MemberIndex, SimTime?>

  init(memberCount: Int) { nextChecks = IndexedTable(repeating: nil, count: memberCount) }

  /// Handles an output of `member` in which leases were granted or revoked, or its role changed.
  mutating func handleLeaseChanges(at member: MemberIndex, _ context: inout ClientContext) {
    // The TTL can start as soon as any member applies the grant, long before the client's member
    // responds.
    for (lease, ttl, index) in context.engine.output.granted
    where context.engine.isFirstToApply(index) {
      context.emit(.lease(.renewed(lease, ttl: .seconds(ttl))))
    }
    for (lease, keyCount, index) in context.engine.output.revoked
    where context.engine.isFirstToApply(index) {
      context.emit(.lease(.revoked(lease, keyCount: keyCount, member)))
    }
    scheduleExpiryCheck(at: member, &context.engine)
  }

  mutating func handleCrash(of member: MemberIndex) { nextChecks[member] = nil }

  mutating func revokeExpiredLeases(
    at member: MemberIndex, incarnation: UInt32, _ context: inout ClientContext
  ) {
    guard context.engine.isUp(member, incarnation: incarnation),
      let due = nextChecks[member], due <= context.now,
      !context.engine.deferIfPaused(member, Event.expiryCheck(member, incarnation: incarnation))
    else { return }
    nextChecks[member] = nil
    context.engine.revokeExpiredLeases(at: member)
    scheduleExpiryCheck(at: member, &context.engine)
  }

  /// Schedules the first round of the lessor's 500 ms loop in which a lease can have expired.
  private mutating func scheduleExpiryCheck(at member: MemberIndex, _ engine: inout Engine) {
    guard let expiry = engine.members[member].nextLeaseExpiry else { return }
    let period = engine.members[member].lessor.options.checkEvery
    let after = max(expiry - SimDuration(nanoseconds: 1), engine.now)
    let time = engine.runtimes[member].nextRound(after: after, ofLoopWithPeriod: period)
    if let planned = nextChecks[member], planned <= time { return }
    nextChecks[member] = time
    let event = Event.expiryCheck(member, incarnation: engine.members[member].incarnation)
    engine.schedule(event, at: time, .timer, actor: ActorID(member))
  }
}
