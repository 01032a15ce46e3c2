import Federation
import KeyValue
import RaftHost
import Results
import SimKernel
import Statistics

/// The expired leases of one cluster.
struct LeaseExpiries: Sendable {
  /// Times from the last renewal until the revocation.
  var ages = Histogram()
  /// Times from the end of the TTL until the revocation, by cause.
  var overdue: [LeaseDelay: Histogram] = [:]
  /// The number of expired leases that were not yet revoked when the run ended.
  var pending: Int64 = 0
}

extension Leases {
  /// Records that `lease` lasted until `end`.
  func recordExpiry(of lease: KeyLeaseID, in g: ClusterID, at end: SimTime, _ engine: inout Engine)
  {
    guard let life = watch.life(of: lease) else { return }
    let age = end - life.renewed
    let elected =
      engine.groups[g].leadership.leader.flatMap { engine.runtimes[$0].electedAt } ?? end
    // A new leader restarts the TTL, which accounts for the time from the renewal to its election.
    let cause: LeaseDelay =
      (elected - life.renewed) * 2 > age - life.ttl ? .leaderChange : .revocationQueue
    engine.recorder.leaseExpiry[g].ages.record(age.nanoseconds)
    engine.recorder.leaseExpiry[g].overdue[cause, default: Histogram()].record(
      max(.zero, age - life.ttl).nanoseconds)
  }

  /// Counts the leases that have expired and still exist when the run ends.
  func close(at end: SimTime, _ clients: inout Clients, _ engine: inout Engine) {
    let expired = watch.expiredLeases(at: end)
    for g in Set(clients.loads.filter(\.isHeld).map(\.group)).sorted() {
      let newest = engine.groups[g].members.max {
        engine.members[$0].appliedIndex < engine.members[$1].appliedIndex
      }
      guard let newest else { continue }
      for lease in expired where engine.members[newest].store.leases[lease] != nil {
        recordExpiry(of: lease, in: g, at: end, &engine)
        engine.recorder.leaseExpiry[g].pending += 1
      }
    }
  }
}
