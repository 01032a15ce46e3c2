import HostileWorld
import SimKernel

/// L1: a lease ends before the time that clients were told only if one of them wants it, or a
/// lessor named it as one that has run out, whose own clock `LeaseChecks` judges.
struct RevocationChecks: Sendable {
  /// The end of the time that clients count on.
  private var pledges: [(lease: Int64, until: SimTime)] = []
  /// The indexes at which clients' own commands took effect.
  private var asked: Set<UInt64> = []
  /// Leases by the orders to revoke them that are on their way. Such an order may come late, and
  /// meet a lease that was renewed or granted anew since (etcd issue 15247).
  private var orders: [Int64] = []

  mutating func tookEffect(at index: UInt64) { asked.insert(index) }

  mutating func granted(_ lease: Int64, ttl: Int64, at time: SimTime) {
    pledges.removeAll { $0.lease == lease }
    pledges.append((lease, time + .seconds(min(ttl, 1_000_000))))
  }

  /// The newest of all lessors answered that it lives on.
  mutating func renewed(_ lease: Int64, ttl: Int64, at time: SimTime) {
    guard let place = pledges.firstIndex(where: { $0.lease == lease }) else { return }
    pledges[place].until = max(pledges[place].until, time + .seconds(min(ttl, 1_000_000)))
  }

  /// A lessor names it as one that has run out, or its holder gives it back.
  mutating func ordered(_ lease: Int64) { orders.append(lease) }

  /// The lease ends at `index` of the log; `isExcused` if its time was cut by a checkpoint, or no
  /// clock can be trusted.
  mutating func revoked(
    _ lease: Int64, by node: NodeID, index: UInt64, isExcused: Bool, at time: SimTime,
    _ found: inout FirstFinding
  ) {
    let pledge = pledges.firstIndex { $0.lease == lease }.map { pledges.remove(at: $0) }
    guard !asked.isEmpty, !asked.contains(index) else { return }
    if let order = orders.firstIndex(of: lease) {
      orders.remove(at: order)
      return
    }
    guard let pledge, !isExcused, time < pledge.until else { return }
    found.report(.l1, "unasked", at: time, [node]) {
      "lease \(lease) was revoked \((pledge.until - time).text) before the end of its TTL, "
        + "although no client requested that"
    }
  }
}
