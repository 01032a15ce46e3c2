import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Measures how late leases expire, and checks that none expires before its TTL has passed (L1).
struct LeaseObserver: Sendable {
  /// The TTL and last renewal of each lease that exists.
  private var leases: [KeyLeaseID: (ttl: SimDuration, renewed: SimTime)] = [:]
  /// Those of them whose holders have died. Iterated only in sorted order.
  private var abandoned: Set<KeyLeaseID> = []
  /// The waits of the longest of those that have ended.
  private var longestWaits: TimeByCause<LeaseWait> = TimeByCause()
  /// The latest time in which each cluster had no leader. Never iterated.
  private var leaderless: [ClusterID: Range<SimTime>] = [:]
  /// The clusters that have lease holders, ascending.
  private let clusters: [ClusterID]

  init(_ context: ClientContext) {
    let loads = context.loads.filter { $0.plan.mix.contains { $0.operation == .lease } }
    clusters = Set(loads.map(\.cluster)).ordered()
  }

  /// Records that `cluster` has got a leader that a majority can reach, or has lost it.
  mutating func record(hasLeader: Bool, in cluster: ClusterID, at now: SimTime) {
    guard clusters.contains(cluster) else { return }
    let since = leaderless[cluster].flatMap {
      $0.upperBound == .distantFuture ? $0.lowerBound : nil
    }
    guard !hasLeader || since != nil else { return }
    leaderless[cluster] = (since ?? now)..<(hasLeader ? now : .distantFuture)
  }

  mutating func consume(
    _ observation: LeaseObservation, _ engine: Engine, into results: inout RunRecords
  ) {
    switch observation {
    case .renewed(let lease, let ttl): leases[lease] = (ttl, engine.now)
    case .obstructed: break
    case .abandoned(let lease): if leases[lease] != nil { abandoned.insert(lease) }
    case .revoked(let lease, let keyCount, let member):
      let cluster = engine.cluster(of: member)
      if clusters.contains(cluster) {
        results.count(.leaseKeysExpired, engine.plan.labels(cluster: cluster), Int64(keyCount))
        recordExpiry(of: lease, in: cluster, at: engine.now, engine, into: &results)
      }
      abandoned.remove(lease)
      // Older releases are known to revoke too early (etcd-io/etcd issue 15247).
      guard let (ttl, renewed) = leases.removeValue(forKey: lease), engine.now - renewed < ttl,
        engine.plan.groups[cluster].version.confirmsBeforeRevoking
      else { return }
      results.addViolation(
        of: "lease.never-early", at: engine.now,
        "\(engine.runtimes[member].name): lease \(lease.rawValue) expired "
          + "\((engine.now - renewed).nanoseconds) ns after its last renewal, although its TTL is "
          + "\(ttl.nanoseconds) ns")
    }
  }

  /// Records the leases that have expired but have not been revoked when the run ends.
  mutating func finish(at end: SimTime, _ engine: Engine, into results: inout RunRecords) {
    let expired = leases.filter { $0.value.renewed + $0.value.ttl < end }.keys
      .ordered { $0.rawValue < $1.rawValue }
    for cluster in clusters {
      let members = engine.groups[cluster].members.map { engine.members[$0] }
      let newest = members.max { $0.appliedIndex < $1.appliedIndex }
      let pending = expired.filter { newest?.store.leases[$0] != nil }
      for lease in pending { recordExpiry(of: lease, in: cluster, at: end, engine, into: &results) }
      let blocking = abandoned.filter { newest?.store.leases[$0] != nil }
      for lease in blocking.ordered(by: { $0.rawValue < $1.rawValue }) {
        if !pending.contains(lease) {
          recordAbandoned(lease, in: cluster, at: end, engine, into: &results)
        }
        results.markUnrecovered(.leaseAbandoned, .none, age: end - (leases[lease]?.renewed ?? end))
      }
      results.count(.leasesPending, engine.plan.labels(cluster: cluster), Int64(pending.count))
      results.count(.leaseKeysExpired, engine.plan.labels(cluster: cluster), 0)
    }
    for (wait, time) in longestWaits.parts where time > .zero {
      results.count(.abandonedLeaseWait, Labels.none.with(kind: wait.rawValue), time.nanoseconds)
    }
  }

  /// Records that `lease` lasted until `end`, and why it outlived its TTL.
  private mutating func recordExpiry(
    of lease: KeyLeaseID, in cluster: ClusterID, at end: SimTime, _ engine: Engine,
    into results: inout RunRecords
  ) {
    guard let (ttl, renewed) = leases[lease] else { return }
    let age = end - renewed
    let elected = engine.groups[cluster].reachableLeader.flatMap { engine.runtimes[$0].electedAt }
    // A new leader restarts the TTL, which accounts for the time from the renewal to its election.
    let cause: LeaseDelay =
      ((elected ?? end) - renewed) * 2 > age - ttl ? .leaderChange : .revocationQueue
    results.sample(.leaseExpiry, engine.plan.labels(cluster: cluster), age.nanoseconds)
    let labels = engine.plan.labels(cluster: cluster, kind: cause.rawValue)
    results.sample(.leaseOverdue, labels, max(.zero, age - ttl).nanoseconds)
    if abandoned.contains(lease) {
      recordAbandoned(lease, in: cluster, at: end, engine, into: &results)
    }
  }

  /// Records that the `lease` of a dead holder has blocked others until `end`.
  private mutating func recordAbandoned(
    _ lease: KeyLeaseID, in cluster: ClusterID, at end: SimTime, _ engine: Engine,
    into results: inout RunRecords
  ) {
    guard let (ttl, renewed) = leases[lease] else { return }
    let age = end - renewed
    results.sample(.leaseAbandoned, engine.plan.labels(cluster: cluster), age.nanoseconds)
    guard age > longestWaits.total else { return }
    longestWaits.removeAll()
    func add(_ time: SimDuration, to wait: LeaseWait) {
      longestWaits.add(max(.zero, min(time, age - longestWaits.total)), to: wait)
    }
    if let gap = leaderless[cluster]?.clamped(to: renewed..<end) {
      add(gap.upperBound - gap.lowerBound, to: .noLeader)
    }
    let leader = engine.groups[cluster].reachableLeader
    if let elected = leader.flatMap({ engine.runtimes[$0].electedAt }), elected > renewed {
      let extra = engine.plan.groups[cluster].electionTimeout
      add(elected - renewed - longestWaits.total + extra, to: .restart)
    }
    let isRaised = !engine.plan.loads.contains { $0.shape.ttl == ttl }
    add(ttl, to: isRaised ? .minimumTTL : .ttl)
    add(age, to: .revocation)
  }
}
