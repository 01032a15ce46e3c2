import FedsimHostileWorld
import FedsimSimKernel

/// Checks the primary lessor (L1): it renews only live leases, for their full TTL; it misses no
/// expired lease; and each revocation that it proposes reaches its log.
struct LessorChecks: Sendable {
  /// A granted lease, with the log indexes from its grant to its revocation.
  private struct Grant: Sendable {
    var lease: Int64
    var ttl: Int64
    var indexes: Range<UInt64>
    var checkpoints: [(index: UInt64, remaining: Int64)] = []
  }

  /// The state of one lease according to one lessor's reports.
  private struct LeaseView: Sendable {
    var node: NodeID
    var lease: Int64
    var renewedUntil = SimTime.zero
    /// The time from which the lessor must propose a revocation; nil if it has not changed the
    /// lease since it became primary.
    var due: SimTime?
    var hasRunOut = false
    /// For a revocation that is not applied yet: how many times the lessor has since applied its
    /// whole log, and the index at which the next such round ends.
    var waiting: (rounds: Int, end: UInt64)?
  }

  /// How many times the lessor may apply its whole log before a proposed revocation counts as lost:
  /// once each for the write in flight, its own write and its apply, plus a partial first pass.
  private static let rounds = 4
  /// The tolerance for clock drift over the lifetime of a lease.
  private static let slack = SimDuration.milliseconds(100)

  private var grants: [Grant] = []
  private var views: [LeaseView] = []
  /// The primary lessors, with the index at which each took over and the end of its grace period.
  private var primaries: [(node: NodeID, index: UInt64, graceEnd: SimTime)] = []
  private let clockBound: Int64

  init(clockBound: Int64) { self.clockBound = clockBound }

  mutating func recordGrant(_ lease: Int64, ttl: Int64, index: UInt64) {
    grants.append(Grant(lease: lease, ttl: ttl, indexes: index..<UInt64.max))
  }

  mutating func recordRevocation(_ lease: Int64, index: UInt64) {
    guard let i = grants.lastIndex(where: { $0.lease == lease }) else { return }
    grants[i].indexes = grants[i].indexes.lowerBound..<index
  }

  /// Returns the TTL of `lease` in seconds as of `index`; nil if it does not exist then.
  func ttl(of lease: Int64, at index: UInt64) -> Int64? {
    grants.last { $0.lease == lease && $0.indexes.contains(index) }?.ttl
  }

  /// Returns the shortest TTL, in seconds, that `lease` can have at `index` or later.
  func leastTTL(of lease: Int64, from index: UInt64) -> Int64? {
    var candidates: [Int64] = []
    for grant in grants where grant.lease == lease && index < grant.indexes.upperBound {
      candidates.append(grant.ttl)
      candidates += grant.checkpoints.map(\.remaining).filter { $0 > 0 }
    }
    return candidates.min()
  }

  /// Clears the lessor state of `node`, which has become primary again or is no longer primary.
  mutating func resetLessorState(_ node: NodeID) {
    views.removeAll { $0.node == node }
    primaries.removeAll { $0.node == node }
  }

  mutating func recordNewPrimary(_ node: NodeID, index: UInt64, graceEnd: SimTime) {
    primaries.append((node, index, graceEnd))
  }

  mutating func recordCheckpoint(_ lease: Int64, remaining: Int64, index: UInt64) {
    guard let i = grants.lastIndex(where: { $0.lease == lease }) else { return }
    grants[i].checkpoints.append((index, remaining))
  }

  mutating func recordApplied(grantOf lease: Int64, ttl: Int64, _ node: NodeID, at time: SimTime) {
    guard primaries.contains(where: { $0.node == node }) else { return }
    views.removeAll { $0.node == node && $0.lease == lease }
    views.append(LeaseView(node: node, lease: lease, due: time + .seconds(min(ttl, 1_000_000))))
  }

  /// Checks that no lease that exists at log index `index` is past its expiry, after `node`
  /// reported that none has expired.
  func checkNoLeaseOverdue(
    _ node: NodeID, index: UInt64, at time: SimTime, _ found: inout FirstFinding
  ) {
    guard let primary = primaries.last(where: { $0.node == node }) else { return }
    for grant in grants where grant.indexes.contains(index) {
      let left = grant.checkpoints.last { $0.index <= primary.index }?.remaining ?? 0
      let due =
        views.first { $0.node == node && $0.lease == grant.lease }?.due
        ?? primary.graceEnd + .seconds(min(left > 0 ? left : grant.ttl, 1_000_000))
      guard time > due + Self.slack else { continue }
      found.report(.l1, "late", at: time, [node]) {
        "\(node) missed lease \(grant.lease), which was due to be revoked \((time - due).text) ago"
      }
    }
  }

  /// Records that `node` applied a revocation, and restarts the timeout of its other pending
  /// revocations.
  mutating func recordApplied(revocationOf lease: Int64, isDone: Bool, _ node: NodeID) {
    if isDone { views.removeAll { $0.node == node && $0.lease == lease } }
    for i in views.indices where views[i].node == node && views[i].waiting != nil {
      views[i].waiting = views[i].lease == lease ? nil : (0, 0)
    }
  }

  mutating func checkRevocationsReachLog(
    _ node: NodeID, _ probe: ConsensusProbe, at time: SimTime, _ found: inout FirstFinding
  ) {
    for i in views.indices where views[i].node == node && probe.role == .leader {
      guard let (rounds, end) = views[i].waiting, probe.applied >= end else { continue }
      views[i].waiting = (rounds + 1, probe.lastIndex + 1)
      guard rounds >= Self.rounds else { continue }
      found.report(.l1, "dropped", at: time, [node]) {
        "\(node) found that lease \(views[i].lease) had expired, but the revocation never reached "
          + "its log"
      }
    }
  }

  mutating func checkLessorAction(
    _ step: LessorStep, of lease: Int64, by node: NodeID, trustsClocks: Bool, at time: SimTime,
    _ found: inout FirstFinding
  ) {
    let i = views.firstIndex { $0.node == node && $0.lease == lease } ?? views.count
    if i == views.count { views.append(LeaseView(node: node, lease: lease)) }
    let view = views[i]
    switch step {
    case .returned: break
    case .refused: views[i].waiting = nil
    case .ordered, .answered(0, _):
      if step == .ordered {
        (views[i].hasRunOut, views[i].waiting) = (true, (0, 0))
        views[i].due = time + LeaseChecks.repetition
      }
      guard trustsClocks, time < view.renewedUntil else { return }
      found.report(.l1, "shortened", at: time, [node]) {
        "\(node) expired lease \(lease) \((view.renewedUntil - time).text) before the end of its "
          + "renewed TTL"
      }
    case .answered(let reportedTTL, let index):
      let expected = view.hasRunOut ? nil : ttl(of: lease, at: index)
      guard reportedTTL == expected else {
        return found.report(.l1, "renewed", at: time, [node]) {
          "\(node) renewed lease \(lease) for \(reportedTTL) s, but the lease "
            + (expected.map { "was granted for \($0) s" } ?? "had expired")
        }
      }
      let second = SimDuration(nanoseconds: 1_000_000_000 - clockBound * 1_000)
      views[i].due = time + .seconds(min(reportedTTL, 1_000_000))
      views[i].renewedUntil = time + second * min(reportedTTL, 1_000_000)
    }
  }
}
