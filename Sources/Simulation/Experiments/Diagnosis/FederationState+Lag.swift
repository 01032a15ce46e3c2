import Federation
import KeyValue
import Plans
import Results
import SimKernel
import SimNetwork
import Workloads

/// The causes of a federation's replication lag, and the fate of its changes.
struct LagMonitor: Sendable {
  /// The changes that the clusters of one region acknowledged during the measured time.
  struct Changes: Sendable {
    var made: Int64 = 0
    var lost: Int64 = 0
    var pending: Int64 = 0
  }

  /// By region.
  var changes: [Int: Changes] = [:]
  /// The number of foreground deletions that were unfinished at the end; nil without that policy.
  var pendingDeletions: Int64?
  /// Every origin and importer between which copies travel; empty until the first sample.
  fileprivate var links: [FederationLink] = []
  /// The number of samples to skip before the next one. Large federations are sampled less often.
  fileprivate var skips: Int = 0
  /// By cause, the missing copies summed over all samples. By Little's law this is proportional to
  /// the total lag that the cause accounts for.
  fileprivate var waiting: [LagCause: Int64] = [:]
  fileprivate var overload = OverloadMeter()

  func records(_ plan: Plan) -> [MetricRecord] {
    var records = overload.records(cluster: "federation")
    func add(_ metric: Metric, _ labels: [Labels.Pair], _ value: Int64) {
      records.append(MetricRecord(metric: metric, labels: Labels(labels), value: .scalar(value)))
    }
    let total = LagCause.allCases.reduce(Int128(0)) { $0 + Int128(waiting[$1] ?? 0) }
    for cause in LagCause.allCases {
      guard let copies = waiting[cause] else { continue }
      add(.lagShare, [.init(.kind, cause.rawValue)], Int64(Int128(copies) * 1_000_000 / total))
    }
    for region in Set(plan.groups.map { $0.members[0].region }).sorted() {
      let (from, own) = (
        [Labels.Pair(.from, plan.regions[region].name)], changes[region] ?? Changes()
      )
      add(.changesMade, from, own.made)
      add(.changesDelivered, from, own.made - own.lost - own.pending)
      add(.changesLost, from, own.lost)
      add(.changesPending, from, own.pending)
    }
    if let pendingDeletions { add(.deletionsPending, [], pendingDeletions) }
    return records
  }
}

extension FederationState {
  /// Attributes every copy that is missing now to what holds it up.
  mutating func sampleLag(_ engine: inout Engine) {
    lag.skips -= 1
    guard lag.skips < 0, let remembered = engine.ledger?.rememberedCount else { return }
    if lag.links.isEmpty {
      let clusters = engine.groups.indices
      lag.links = clusters.flatMap { importer in
        // Every cluster exports the endpoints of its services, also where a hub owns all else.
        let origins =
          engine.plan.federation?.services.isEmpty != false
          ? Array(setup.origins(ofCopiesAt: importer)) : clusters.filter { $0 != importer }
        return origins.map { FederationLink(origin: $0, importer: importer) }
      }
    }
    lag.skips = lag.links.count / 2_000
    var missing: [LagCause: Int64] = [:]
    var copies = 0
    for link in remembered > 0 ? lag.links : [] {
      let count =
        engine.ledger?.unseenCount(from: ReplicaID(link.origin), at: ReplicaID(link.importer)) ?? 0
      if count > 0 { missing[cause(ofLagOn: link, &engine), default: 0] += Int64(count) }
      copies += count
    }
    // Changes that a hub has not placed yet are missing too, though from no particular cluster.
    if let hub = setup.authority, remembered > copies {
      let cause = isDown(hub, &engine) ? .outage : hubCause(hub) ?? .transit
      missing[cause, default: 0] += Int64(remembered - copies)
    }
    let ranked = missing.sorted { ($0.value, $0.key.rawValue) > ($1.value, $1.key.rawValue) }
    for (cause, count) in ranked { lag.waiting[cause, default: 0] += count }
    let made = Int64(engine.ledger?.committedCount ?? 0)
    lag.overload.sample(
      OverloadMeter.Totals(time: engine.now, offered: made, completed: made - Int64(remembered)),
      bottleneck: ranked.first.flatMap { $0.key.limitsThroughput ? $0.key.rawValue : nil })
  }

  private mutating func cause(ofLagOn link: FederationLink, _ engine: inout Engine) -> LagCause {
    let relay = setup.source(ofCopiesFrom: link.origin, at: link.importer) ?? link.origin
    let hops = [(link.origin, relay), (relay, link.importer)].filter { $0.0 != $0.1 }
    for (from, to) in hops {
      let paths = [path(from: from, to: to), path(from: to, to: from)].compactMap(\.self)
      if isDown(from, &engine) || isDown(to, &engine) || paths.contains(where: engine.network.isCut)
      {
        return .outage
      }
    }
    if link.origin == setup.authority, let cause = hubCause(link.origin) {
      return hasLostCommit(link.origin, &engine) ? .lostCommit : cause
    }
    for (from, to) in hops {
      if let cause = mirrorCause(from: from, to: to, &engine) { return cause }
    }
    if setup.placement?.rollout != nil { return .rollout }
    switch setup.strategy {
    case .gossip: return .gossip
    case .snapshotDiff: return .listInterval
    default: return .transit
    }
  }

  private mutating func isDown(_ cluster: ClusterID, _ engine: inout Engine) -> Bool {
    engine.lostRegions[agents[cluster].region] || engine.groups[cluster].leadership.leader == nil
  }

  /// Returns whether `cluster` has an open commit that began before its leader was elected.
  private mutating func hasLostCommit(_ cluster: ClusterID, _ engine: inout Engine) -> Bool {
    guard let leader = engine.groups[cluster].leadership.leader,
      let elected = engine.runtimes[leader].electedAt,
      let deadline = openCommits[cluster].nextDeadline,
      deadline - engine.plan.groups[cluster].requestTimeout < elected
    else { return false }
    let commits = commits
    return openCommits[cluster].contains { number in
      commits.generation(of: number.slot) == number.generation
        && commits[number.slot]?.since ?? elected < elected
    }
  }

  private mutating func hubCause(_ hub: ClusterID) -> LagCause? {
    switch planes[hub].hubBlocker {
    case .writeLimit: .hubWriteLimit
    case .callLimit: .callLimit
    case .workers: .workers
    case .retryBackoff: .retryBackoff
    default: nil
    }
  }

  private mutating func mirrorCause(
    from: ClusterID, to: ClusterID, _ engine: inout Engine
  ) -> LagCause? {
    let now = engine.now
    let link = agents[from].region * engine.network.regionCount + agents[to].region
    let isCongested = Congestion.Cause.allCases.contains {
      engine.network.congestion.backlog(by: $0, on: link, at: now) >= QueueMonitor.saturated
    }
    switch planes[to].mirrorBlocker(of: from) {
    case .writeLimit: return .copyWriteLimit
    case .stopped: return .mirrorStopped
    case .reconnectBackoff:
      // A mirror of full lists also waits between two lists.
      return setup.strategy == .snapshotDiff && planes[to].hasConnection(to: from)
        ? .listInterval : .reconnectBackoff
    case _ where isCongested: return .link
    case _ where hasLostCommit(to, &engine): return .lostCommit
    case .batchLimit: return .batchLimit
    case .listing where setup.strategy != .snapshotDiff: return .relist
    case .silence(let since) where since < engine.faults.lastHeal && now - since > Self.late:
      return .deadStream
    default: return nil
    }
  }

  /// Counts the changes that have not reached all of their clusters when the run ends.
  mutating func countUndelivered(_ engine: inout Engine) {
    guard let ledger = engine.ledger else { return }
    ledger.forEachUndelivered { source, revision, acknowledgedAt, lacking in
      guard acknowledgedAt >= engine.measuredFrom else { return }
      let origin = ClusterID(Int(source.index))
      let isLost =
        engine.groups[origin].members.allSatisfy { engine.runtimes[$0].isGone }
        || !setup.keepsOrder && setup.strategy.mirrorsPeers
          && lacking.contains { planes[ClusterID(Int($0.index))].hasDropped(revision, of: origin) }
      let region = engine.groupRegion(origin)
      if isLost {
        lag.changes[region, default: .init()].lost += 1
      } else {
        lag.changes[region, default: .init()].pending += 1
      }
    }
  }
}
