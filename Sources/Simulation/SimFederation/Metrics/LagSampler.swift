import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Samples the causes of replication lag, and detects a federation that cannot keep up.
public struct LagSampler: Sendable {
  /// The copies that are missing between two regions for one cause.
  private struct Backlog: Hashable, Sendable {
    let from: Int
    /// The importer's region; nil for changes that a hub has not placed yet.
    let to: Int?
    let cause: LagCause
    /// Whether a partition interrupts the way between clusters that are all up.
    let isPartition: Bool
  }

  let diagnosis: LagDiagnosis
  /// Every pair of clusters between which copies are replicated.
  private let links: [FederationLink]
  /// The number of samples to skip before the next one. Large federations are sampled less often.
  private var samplesToSkip = 0
  /// By cause, the missing copies summed over all samples. By Little's law this is proportional to
  /// the total lag that the cause accounts for.
  private var waiting: [LagCause: Int64] = [:]
  /// The same by place and phase; nil in a run that nothing disturbs.
  private var backlogs: ByRunPart<[Backlog: Int64]>?
  private var overload = OverloadMeter()
  /// The backlog at the last sample, and whether it left out what clusters lacked due to an outage.
  private var latest: (backlog: Int, hasOutage: Bool) = (0, false)
  /// The sum of the backlog's changes between samples, except where an outage began or ended. The
  /// backlog jumps there, because it then covers other clusters.
  private var growth: Int = 0
  /// Whether the hub's workers have been busy without a break since a cluster was unreachable.
  private var areWorkersHeldByOutage: Bool = false

  public init(_ federation: FederationState, isDisturbed: Bool = false) {
    backlogs = isDisturbed ? ByRunPart([:]) : nil
    let (setup, hasServices) = (federation.setup, federation.plan.exportsServices)
    diagnosis = federation.diagnosis
    let clusters = (0..<setup.clusterCount).map { ClusterID($0) }
    links = clusters.flatMap { importer in
      // Every cluster exports the endpoints of its services, even if a hub owns all other objects.
      let origins =
        hasServices ? clusters.filter { $0 != importer } : setup.origins(ofCopiesAt: importer)
      return origins.map { FederationLink(origin: $0, importer: importer) }
    }
  }

  /// Whether the last sample found that the federation does not keep up.
  package var isOverloaded: Bool { overload.isOverloaded }

  /// Attributes every copy that is missing now to the cause of its delay. Returns those causes, or
  /// nil if this sample is skipped.
  package mutating func sample(
    _ transport: FederationTransport, _ replication: ReplicationMonitor, _ shared: SharedObjects?,
    in part: RunPart, _ engine: Engine
  ) -> LagWaits? {
    let ledger = replication.ledger
    samplesToSkip -= 1
    guard samplesToSkip < 0 else { return nil }
    samplesToSkip = links.count / 2_000
    let undelivered = ledger.rememberedCount
    var missing: [LagCause: Int64] = [:]
    func add(_ count: Int, _ cause: LagCause, from: ClusterID, to: ClusterID?) {
      guard count > 0 else { return }
      missing[cause, default: 0] += Int64(count)
      guard backlogs != nil else { return }
      let isPartition =
        cause == .outage
        && diagnosis.isPartitioned(
          FederationLink(origin: from, importer: to ?? from), transport, engine)
      let backlog = Backlog(
        from: engine.region(of: from), to: to.map { engine.region(of: $0) }, cause: cause,
        isPartition: isPartition)
      backlogs?[part][backlog, default: 0] += Int64(count)
    }
    var copies = 0
    // The longest backlog of any cluster that is up and reachable.
    var longestReachable = 0
    let skipped = skippedVersions(transport, ledger)
    var waits = LagWaits()
    if let hub = diagnosis.setup.authority, undelivered > 0 {
      waits.atHub = diagnosis.wait(in: hub, transport, engine)
    }
    for link in undelivered > 0 ? links : [] {
      let count = ledger.unseenCount(
        from: ReplicaID(link.origin), at: ReplicaID(link.importer))
      guard count > 0 else { continue }
      let cause = diagnosis.lagCause(on: link, transport, engine)
      let lost = cause.isOfWorkingMirror ? skipped[link] ?? 0 : 0
      add(lost, .skipped, from: link.origin, to: link.importer)
      let deferred = shared?.deferredCount(from: link.origin, in: link.importer) ?? 0
      add(deferred, .clockAhead, from: link.origin, to: link.importer)
      add(count - lost - deferred, cause, from: link.origin, to: link.importer)
      var own: LagCause = lost > 0 ? .skipped : deferred > 0 ? .clockAhead : cause
      let isHeldAtHub = waits.atHub?.kind != .lag(.transit) || cause == .rollout
      if link.origin == diagnosis.setup.authority, isHeldAtHub {
        own = diagnosis.lagCause(on: link, pastHub: count, transport, engine)
      }
      waits.onLinks.append((link, diagnosis.wait(for: own, on: link, transport, engine)))
      copies += count
      if !cause.isOutage { longestReachable = max(longestReachable, count) }
    }
    // Changes that a hub has not placed yet are missing too, though from no particular cluster.
    if let hub = diagnosis.setup.authority, undelivered > copies {
      let isFull = engine.groups[hub].isOutOfSpace
      let blocker = isFull ? .quota : diagnosis.hubLagCause(transport, engine)
      let cause = diagnosis.isDown(hub, transport, engine) ? .outage : blocker ?? .transit
      add(undelivered - copies, cause, from: hub, to: nil)
    }
    let ranked = missing.ordered { ($0.value, $0.key.rawValue) > ($1.value, $1.key.rawValue) }
    for (cause, count) in ranked { waiting[cause, default: 0] += count }
    let hasOutage = ranked.contains { $0.key.isOutage }
    let backlog = hasOutage ? longestReachable + max(0, undelivered - copies) : undelivered
    if hasOutage == latest.hasOutage { growth += backlog - latest.backlog }
    latest = (backlog, hasOutage)
    let made = Int64(ledger.committedCount)
    sampleOverload(
      OverloadMeter.Totals(time: engine.now, offered: made, completed: made - Int64(growth)),
      causes: ranked.map(\.key), transport, engine)
    return waits
  }

  /// Passes `totals` to the overload meter. `causes` has the most frequent cause first.
  private mutating func sampleOverload(
    _ totals: OverloadMeter.Totals, causes: [LagCause], _ transport: FederationTransport,
    _ engine: Engine
  ) {
    // The backlog of a lost cluster is not an overload. Neither are workers that wait for it, which
    // they do until their calls time out.
    let usual = causes.first { !$0.isOutage }
    // An overload continues on its own links while something else delays more copies on others.
    let cause = overload.isOverloaded ? causes.first(where: \.limitsThroughput) ?? usual : usual
    areWorkersHeldByOutage =
      cause == .workers && engine.disruptions.hasOccurred
      && (areWorkersHeldByOutage || isAnyLinkInterrupted(transport, engine))
    let isLimit = cause?.limitsThroughput == true && !areWorkersHeldByOutage
    if diagnosis.setup.strategy.carrier == .list, cause != nil, !isLimit {
      overload.sampleBetweenRounds(totals)
    } else {
      overload.sample(totals, bottleneck: isLimit ? cause?.rawValue : nil)
    }
  }

  /// Returns the number of missing versions that the mirror of each link has passed over, and so
  /// will never copy. The result must not be iterated.
  private func skippedVersions(_ transport: FederationTransport, _ ledger: StalenessLedger)
    -> [FederationLink: Int]
  {
    guard diagnosis.mayDropChanges else { return [:] }
    var counts: [FederationLink: Int] = [:]
    ledger.forEachUndelivered { _, source, revision, _, lacking in
      let origin = ClusterID(Int(source.index))
      for importer in lacking.map({ ClusterID(Int($0.index)) })
      where transport.agents[importer].hasDropped(revision, of: origin) {
        counts[FederationLink(origin: origin, importer: importer), default: 0] += 1
      }
    }
    return counts
  }

  /// Returns the links on whose way a cluster is down or cut off. A link `isSevered` if it cannot
  /// recover by itself.
  package func interruptedLinks(_ transport: FederationTransport, _ engine: Engine)
    -> [(link: FederationLink, isSevered: Bool)]
  {
    let interrupted = links.filter { diagnosis.isInterrupted($0, transport, engine) }
    return interrupted.map { ($0, diagnosis.isSevered($0, transport, engine)) }
  }

  private func isAnyLinkInterrupted(_ transport: FederationTransport, _ engine: Engine)
    -> Bool
  {
    for link in links where diagnosis.isInterrupted(link, transport, engine) { return true }
    return false
  }

  /// Adds the share of the lag that each cause accounts for, and the worst overload.
  public func addMetrics(_ plan: Plan, to records: inout RunRecords) {
    overload.addMetrics(cluster: "federation", to: &records)
    addSharesSoFar(as: nil, to: &records)
    // The counters are sums, and `RunRecords` sorts them.
    for (part, counts) in backlogs?.all ?? [] {
      for (backlog, count) in counts.ordered(by: { $0.value < $1.value }) {
        let place = plan.labels(from: backlog.from, to: backlog.to)
        let labels = place.with(kind: backlog.cause.rawValue)
        let exact = backlog.isPartition ? place.with(kind: Blocker.partition.rawValue) : labels
        records.count(.lagBy, labels, count)
        records.count(.lagBy, labels, count, phase: part.phase)
        records.count(.lagBy, exact, count, at: part.position)
      }
    }
  }

  /// Adds each cause's share of the lag so far as that of `phase`, or of the whole run.
  public func addSharesSoFar(as phase: RunPhase?, to records: inout RunRecords) {
    let total = LagCause.allCases.reduce(Int128(0)) { $0 + Int128(waiting[$1] ?? 0) }
    for cause in LagCause.allCases {
      let share = waiting[cause].map { Int64(Int128($0) * 1_000_000 / total) }
      records.add(Labels([.init(.kind, cause.rawValue)]), [.lagShare: share], phase: phase)
    }
  }
}
