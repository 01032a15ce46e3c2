import Federation
import KeyValue
import Plans
import Results
import SimKernel
import SimNetwork

/// Samples the causes of replication lag, and counts how many changes and deletions completed.
struct LagMonitor: Sendable {
  /// The changes that the clusters of one region acknowledged during the measured time.
  private struct ChangeCounts: Sendable {
    var made: Int64 = 0
    var lost: Int64 = 0
    var pending: Int64 = 0
  }

  private let setup: FederationSetup
  /// Every pair of clusters between which copies are replicated.
  private let links: [FederationLink]
  private var changesByRegion: [Int: ChangeCounts] = [:]
  /// The start of each foreground deletion that has not completed.
  private var terminatingSince: [KeyID: SimTime] = [:]
  /// The number of samples to skip before the next one. Large federations are sampled less often.
  private var samplesToSkip = 0
  /// By cause, the missing copies summed over all samples. By Little's law this is proportional to
  /// the total lag that the cause accounts for.
  private var waiting: [LagCause: Int64] = [:]
  private var overload = OverloadMeter()

  init(_ setup: FederationSetup, hasServices: Bool) {
    self.setup = setup
    let clusters = (0..<setup.clusterCount).map { ClusterID($0) }
    links = clusters.flatMap { importer in
      // Every cluster exports the endpoints of its services, even if a hub owns all other objects.
      let origins =
        hasServices ? clusters.filter { $0 != importer } : setup.origins(ofCopiesAt: importer)
      return origins.map { FederationLink(origin: $0, importer: importer) }
    }
  }

  /// Counts a change to an object of `owner`.
  mutating func recordWrite(in owner: ClusterID, _ engine: inout Engine) {
    guard engine.now >= engine.measuredFrom else { return }
    changesByRegion[engine.groupRegion(owner), default: .init()].made += 1
  }

  /// Starts timing the foreground deletion of `object`, unless it is already being timed.
  mutating func beginDeletion(of object: KeyID, at now: SimTime) {
    if terminatingSince[object] == nil { terminatingSince[object] = now }
  }

  /// Records the duration of the foreground deletion of `object`, which has completed.
  mutating func endDeletion(of object: KeyID, _ engine: inout Engine) {
    guard let since = terminatingSince.removeValue(forKey: object), since >= engine.measuredFrom
    else { return }
    engine.record(.deleted(after: engine.now - since))
  }

  /// Attributes every copy that is missing now to the cause of its delay.
  mutating func sample(_ transport: FederationTransport, _ engine: inout Engine) {
    samplesToSkip -= 1
    guard samplesToSkip < 0 else { return }
    samplesToSkip = links.count / 2_000
    let undelivered = engine.copyLedger.rememberedCount
    var missing: [LagCause: Int64] = [:]
    var copies = 0
    for link in undelivered > 0 ? links : [] {
      let count = engine.copyLedger.unseenCount(
        from: ReplicaID(link.origin), at: ReplicaID(link.importer))
      if count > 0 { missing[cause(on: link, transport, &engine), default: 0] += Int64(count) }
      copies += count
    }
    // Changes that a hub has not placed yet are missing too, though from no particular cluster.
    if let hub = setup.authority, undelivered > copies {
      let cause = isDown(hub, &engine) ? .outage : hubCause(transport) ?? .transit
      missing[cause, default: 0] += Int64(undelivered - copies)
    }
    let ranked = missing.sorted { ($0.value, $0.key.rawValue) > ($1.value, $1.key.rawValue) }
    for (cause, count) in ranked { waiting[cause, default: 0] += count }
    let made = Int64(engine.copyLedger.committedCount)
    overload.sample(
      OverloadMeter.Totals(time: engine.now, offered: made, completed: made - Int64(undelivered)),
      bottleneck: ranked.first.flatMap { $0.key.limitsThroughput ? $0.key.rawValue : nil })
  }

  /// Returns what currently delays the copies on `link`.
  private func cause(
    on link: FederationLink, _ transport: FederationTransport, _ engine: inout Engine
  ) -> LagCause {
    let relay = setup.source(ofCopiesFrom: link.origin, at: link.importer) ?? link.origin
    let hops = [(link.origin, relay), (relay, link.importer)].filter { $0.0 != $0.1 }
    for (from, to) in hops {
      let paths = [transport.path(from: from, to: to), transport.path(from: to, to: from)]
      let isCut = paths.compactMap(\.self).contains(where: engine.network.isCut)
      if isCut || isDown(from, &engine) || isDown(to, &engine) { return .outage }
    }
    if link.origin == setup.authority, let cause = hubCause(transport) {
      return transport.hasCommitFromEarlierTerm(in: link.origin, &engine) ? .lostCommit : cause
    }
    for (from, to) in hops {
      if let cause = mirrorCause(from: from, to: to, transport, &engine) { return cause }
    }
    if setup.placement?.rollout != nil { return .rollout }
    switch setup.strategy {
    case .gossip: return .gossip
    case .snapshotDiff: return .listInterval
    default: return .transit
    }
  }

  private func isDown(_ cluster: ClusterID, _ engine: inout Engine) -> Bool {
    engine.isRegionLost(of: cluster) || engine.groups[cluster].leadership.leader == nil
  }

  /// Returns what delays the hub's controllers; nil if nothing does.
  private func hubCause(_ transport: FederationTransport) -> LagCause? {
    switch transport.agents[setup.center].hubBlocker {
    case .writeLimit: .hubWriteLimit
    case .callLimit: .callLimit
    case .workers: .workers
    case .retryBackoff: .retryBackoff
    default: nil
    }
  }

  /// Returns what delays the mirror in cluster `to` of cluster `from`; nil if nothing does.
  private func mirrorCause(
    from: ClusterID, to: ClusterID, _ transport: FederationTransport, _ engine: inout Engine
  ) -> LagCause? {
    let now = engine.now
    let link = engine.groupRegion(from) * engine.network.regionCount + engine.groupRegion(to)
    let isCongested = Congestion.Cause.allCases.contains {
      engine.network.congestion.backlog(by: $0, on: link, at: now) >= QueueMonitor.saturated
    }
    switch transport.agents[to].mirrorBlocker(of: from) {
    case .writeLimit: return .copyWriteLimit
    case .stopped: return .mirrorStopped
    case .reconnectBackoff:
      // A mirror of full lists also waits between two lists.
      return setup.strategy == .snapshotDiff && transport.agents[to].hasConnection(to: from)
        ? .listInterval : .reconnectBackoff
    case _ where isCongested: return .link
    case _ where transport.hasCommitFromEarlierTerm(in: to, &engine): return .lostCommit
    case .batchLimit: return .batchLimit
    case .listing where setup.strategy != .snapshotDiff: return .relist
    case .silence(let since)
    where since < engine.faults.lastHeal && now - since > ReplicationMonitor.convergedLag:
      return .deadStream
    default: return nil
    }
  }

  /// Records the deletions and counts the changes that are still incomplete at `end`.
  mutating func finish(at end: SimTime, _ transport: FederationTransport, _ engine: inout Engine) {
    for since in terminatingSince.values.sorted() where since >= engine.measuredFrom {
      engine.record(.deleted(after: end - since))
    }
    let ledger = engine.copyLedger
    let mayDrop = !setup.keepsOrder && setup.strategy.mirrorsPeers
    ledger.forEachUndelivered { source, revision, acknowledgedAt, lacking in
      guard acknowledgedAt >= engine.measuredFrom else { return }
      let origin = ClusterID(Int(source.index))
      let isDropped =
        mayDrop
        && lacking.contains {
          transport.agents[ClusterID(Int($0.index))].hasDropped(revision, of: origin)
        }
      if isDropped || engine.groups[origin].members.allSatisfy({ engine.runtimes[$0].isGone }) {
        changesByRegion[engine.groupRegion(origin), default: .init()].lost += 1
      } else {
        changesByRegion[engine.groupRegion(origin), default: .init()].pending += 1
      }
    }
  }

  /// Returns the metrics of the finished run.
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
      let from = [Labels.Pair(.from, plan.regions[region].name)]
      let counts = changesByRegion[region] ?? ChangeCounts()
      add(.changesMade, from, counts.made)
      add(.changesDelivered, from, counts.made - counts.lost - counts.pending)
      add(.changesLost, from, counts.lost)
      add(.changesPending, from, counts.pending)
    }
    if setup.placement?.deletion == .foreground {
      add(.deletionsPending, [], Int64(terminatingSince.count))
    }
    return records
  }
}
