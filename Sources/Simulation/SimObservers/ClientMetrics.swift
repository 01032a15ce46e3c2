import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel
import FedsimStatistics

/// Measures the clients' operations: counts, latencies and their parts, and outages.
struct ClientMetrics: Sendable {
  /// The operations of one load in one window or phase. Offered = succeeded + failed + pending.
  struct Counts: Sendable {
    var offered: Int64 = 0, succeeded: Int64 = 0, failed: Int64 = 0, pending: Int64 = 0
    /// The successes, and the successful writes, that ended in the window, whenever they were due.
    /// Rates use these, so that a long latency does not look like a low rate.
    var completed: Int64 = 0, completedWrites: Int64 = 0
    /// The transactions of guarded updates that found their key changed.
    var conflicts: Int64 = 0
    var errors: [RequestFailure: Int64] = [:]
  }

  /// The measurements of one load in one phase of the run.
  struct PhaseMeasurements: Sendable {
    var counts: Counts = Counts()
    /// The latencies of successful operations, by index in `latencyMetrics`.
    var latencies: [Histogram] = latencyMetrics.map { _ in Histogram() }
    /// The numbers of failed operations, by the same index.
    var failures: [Int64] = latencyMetrics.map { _ in 0 }
    /// The usual round trips of the serializable reads that another region has served.
    var remoteReadTrips: Histogram = Histogram()
    /// The breakdowns by index in `Attribution.Operation.allCases`.
    var breakdowns: [LatencyBreakdown] = Attribution.Operation.allCases.map { _ in
      LatencyBreakdown()
    }
  }

  /// The measurements of one load.
  struct LoadMeasurements: Sendable {
    /// The cluster that the load used at the start of the run.
    let cluster: ClusterID
    let region: Int
    /// The time from which the load starts no further operations.
    let stop: SimTime
    /// The cluster that its lookups name, or else `cluster`.
    let target: ClusterID
    /// The counts by index in `Windows.all`.
    var counts: [Counts]
    /// The latencies by index in `Windows.all`, then in `latencyMetrics`. Those of the whole run
    /// stay empty, because they are the sum over the phases.
    var windowLatencies: [[Histogram]]
    var parts: ByRunPart<PhaseMeasurements> = ByRunPart(PhaseMeasurements())
    var unanswered: UnansweredWork = UnansweredWork()
    /// The outages of this load alone; nil if it is the only one of its region.
    var outages: RegionOutages?

    /// With this function, the caller's subscript needs no optional chaining, and is inlined.
    mutating func updateOutages(meter: Int, _ change: (inout OutageMeter) -> Void) {
      outages?.update(meter: meter, change)
    }
  }

  static let latencyMetrics: [Metric] = [
    .writeLatency, .readLatency, .staleReadLatency, .resolveLatency, .updateLatency,
    .keepAliveLatency, .callLatency,
  ]

  static let callLatencyIndex: Int = 6

  @Indirect var plan: Plan
  let windows: Windows
  var phases: PhaseTracker
  /// A copy of the engine's periods.
  var periods: PeriodLog = PeriodLog()
  var series: StepSeries
  var failures: FailureDiagnosis
  var delays: DelayFinder
  private(set) var measuredFrom: SimTime
  var loads: IndexedTable<LoadIndex, LoadMeasurements>
  /// The outages by cluster and client region.
  var outages: IndexedTable<ClusterID, [RegionOutages]>
  /// The availability by client region.
  private(set) var availability: [AvailabilityMeter]
  /// For each region, the time for which its clients were lost with it, and since when they are.
  private(set) var absences: [(total: SimDuration?, since: SimTime?)]
  /// The phase in which each operation in flight was offered, by its slot.
  private var offeredIn: [RunPhase] = []

  /// Creates empty metrics. `clusters` is the cluster that each load uses.
  init(_ engine: Engine, clusters: IndexedTable<LoadIndex, ClusterID>) {
    let (plan, windows) = (engine.plan, Windows(engine.plan))
    self.plan = plan
    (self.windows, measuredFrom) = (windows, engine.measuredFrom)
    phases = PhaseTracker(loads: plan.loads.count)
    failures = FailureDiagnosis(engine, clusters: clusters)
    delays = DelayFinder(memberCount: engine.members.count)
    series = StepSeries(
      until: engine.end, regions: plan.regions.map(\.name),
      clientRegions: Set(plan.loads.filter(plan.isMeasuredAtEtcd).map(\.region)).count)
    loads = IndexedTable(
      zip(clusters, plan.loads).map { cluster, load in
        LoadMeasurements(
          cluster: cluster, region: load.region,
          stop: load.during.map { .zero + $0.end } ?? .distantFuture,
          target: load.endpointsIn.map { ClusterID($0) } ?? cluster,
          counts: windows.all.map { _ in Counts() },
          windowLatencies: windows.all.map { _ in PhaseMeasurements().latencies })
      })
    (availability, absences) = (
      plan.regions.map { _ in AvailabilityMeter() }, plan.regions.map { _ in (nil, nil) }
    )
    outages = IndexedTable()
    beginMeasuring(at: measuredFrom)
  }

  mutating func beginMeasuring(at start: SimTime) {
    measuredFrom = start
    let regions = plan.regions.map { _ in RegionOutages(from: start) }
    outages = IndexedTable(repeating: regions, count: plan.groups.count)
    let written = loads.indices.filter {
      plan.isMeasuredAtEtcd(plan.loads[$0]) && plan.loads[$0].apiServerZone == nil
    }
    var loadCounts = plan.regions.map { _ in 0 }
    for load in written { loadCounts[loads[load].region] += 1 }
    for load in written where loadCounts[loads[load].region] > 1 {
      loads[load].outages = RegionOutages(from: start)
    }
  }

  /// Changes the counts of `load` in every window that contains `time`.
  private mutating func updateCounts(
    _ load: LoadIndex, at time: SimTime, _ change: (inout Counts) -> Void
  ) {
    for window in windows.all.indices where windows.contain(time, window) {
      if window > 0 || time >= measuredFrom { change(&loads[load].counts[window]) }
    }
  }

  /// Changes the meters that count the requests of `kind` from `load`.
  @inline(__always) private mutating func updateOutages(
    of load: LoadIndex, _ kind: LoadPlan.Operation, _ change: (inout OutageMeter) -> Void
  ) {
    let region = loads[load].region
    outages[loads[load].cluster][region].updatePooled(kind, change)
    guard let own = RegionOutages.meterIndex(of: kind) else { return }
    change(&outages[loads[load].target][region].meters[own])
    loads[load].updateOutages(meter: own, change)
  }

  /// Returns the part of the run for a sample that is taken at `time`, or that began then.
  func part(at time: SimTime) -> RunPart {
    RunPart(phases.current, periods.position(ofWorkDueAt: time))
  }

  /// Returns the period of a request that has ended. An outage that outlasts its fault keeps its
  /// failures, and the answers that it has only delayed count for no later time.
  private func position(of request: Operation, succeeded: Bool, at now: SimTime) -> PeriodPosition {
    let own = periods.position(ofWorkDueAt: request.intended)
    if case .outside = own { return own }
    let (target, region) = (loads[request.load].target, loads[request.load].region)
    guard let meter = RegionOutages.meterIndex(of: request.kind),
      let start = outages[target][region].meters[meter].startOfOutage(
        at: request.intended, now: now),
      let outage = periods.parts(ofOutageFrom: start, to: now).last(where: {
        $0.from <= request.intended
      })?.position,
      outage.phase == .fault || outage == own
    else { return own }
    if succeeded { return outage == own && own.phase == .fault ? own : .outside }
    return outage
  }

  mutating func recordOffer(_ request: RequestSnapshot, at now: SimTime) {
    let (load, slot) = (request.load, Int(request.id.slot))
    updateCounts(load, at: now) { $0.offered += 1 }
    // A lease or a watch goes on after its load has stopped starting new ones.
    let stop = now < loads[load].stop ? loads[load].stop : .distantFuture
    updateOutages(of: load, request.kind) { $0.recordOffer(request, at: now, until: stop) }
    while offeredIn.count <= slot { offeredIn.append(.normal) }
    offeredIn[slot] = phases.recordOffer(of: load, at: now)
  }

  mutating func recordEnd(
    _ id: OperationID, _ operation: Operation, succeeded: Bool, _ update: GuardedUpdate?,
    _ context: ClientContext
  ) {
    let (load, now, isRead) = (operation.load, context.now, operation.kind.isRead)
    let (region, latency) = (loads[load].region, now - operation.intended)
    if succeeded {
      // A shorter latency cannot raise the threshold of an outage.
      let isSlow = latency * 3 > OutageMeter.shortestOutage
      let holdup = isSlow ? holdup(of: operation, context.engine) : .none
      updateOutages(of: load, operation.kind) {
        $0.recordSuccess(at: now, latency: latency, holdup: holdup)
      }
      updateCounts(load, at: now) {
        $0.completed += 1
        if !isRead { $0.completedWrites += 1 }
      }
    } else {
      updateOutages(of: load, operation.kind) { $0.recordFailure(id, operation, at: now) }
      if case .closed = plan.loads[load].arrivals, let stage = operation.failure?.timedOutStage {
        updateOutages(of: load, operation.kind) { $0.recordTimeout(of: load, ending: stage) }
      }
    }
    guard operation.isMeasured else { return }
    let part = countOutcome(id, operation, latency: latency, succeeded: succeeded)
    let (metric, attribution) = operation.kind.metrics
    guard succeeded else {
      return loads[load].unanswered.recordFailure(
        of: Self.latencyMetrics[metric], due: operation.intended, in: windows)
    }
    loads[load].parts[part].latencies[metric].record(latency.nanoseconds)
    for window in 1..<windows.all.count where windows.contain(operation.intended, window) {
      loads[load].windowLatencies[window][metric].record(latency.nanoseconds)
    }
    series.record(
      latency: latency.nanoseconds, metric: metric, due: operation.intended, in: region, at: now)
    guard let attribution else { return recordTripIfRemote(of: operation, in: part, context) }
    recordParts(of: operation, update, in: part, breakdown: attribution, context)
  }

  /// Counts a measured operation that has ended, and returns its part of the run.
  private mutating func countOutcome(
    _ id: OperationID, _ operation: Operation, latency: SimDuration, succeeded: Bool
  ) -> RunPart {
    let (load, due, error) = (operation.load, operation.intended, operation.failure ?? .unanswered)
    let phase = phases.recordEnd(
      of: load, due: due, offeredIn: offeredIn[Int(id.slot)], latency: latency, succeeded: succeeded
    )
    let part = RunPart(phase, position(of: operation, succeeded: succeeded, at: due + latency))
    availability[loads[load].region].finished(due, succeeded: succeeded)
    if succeeded {
      loads[load].parts[part].counts.succeeded += 1
      updateCounts(load, at: due) { $0.succeeded += 1 }
    } else {
      loads[load].parts[part].counts.failed += 1
      loads[load].parts[part].failures[operation.kind.metrics.latency] += 1
      loads[load].parts[part].counts.errors[error, default: 0] += 1
      series.recordFailure(due: operation.intended, in: loads[load].region)
      updateCounts(load, at: due) { $0.failed += 1 }
      recordError(error, of: load, at: due)
      failures.record(operation, endedAt: due + latency, in: part)
    }
    return part
  }

  /// Counts writes that were not simulated as successes. They have no latency.
  mutating func recordSkippedWrites(_ count: Int64, of load: LoadIndex, at now: SimTime) {
    guard now >= measuredFrom else { return }
    loads[load].parts[part(at: now)].counts.succeeded += count
    updateCounts(load, at: now) {
      ($0.offered, $0.succeeded) = ($0.offered + count, $0.succeeded + count)
      ($0.completed, $0.completedWrites) = ($0.completed + count, $0.completedWrites + count)
    }
  }

  mutating func recordError(_ error: RequestFailure, of load: LoadIndex, at time: SimTime) {
    updateCounts(load, at: time) { $0.errors[error, default: 0] += 1 }
  }

  mutating func recordConflict(of load: LoadIndex, at time: SimTime) {
    updateCounts(load, at: time) { $0.conflicts += 1 }
  }

  /// Uncounts an operation whose client was lost with its region, because nobody waits for it.
  mutating func withdraw(_ id: OperationID, _ operation: Operation) {
    guard operation.isMeasured, !plan.loads[operation.load].isClientOfSteps else { return }
    phases.withdraw(of: operation.load, due: operation.intended, offeredIn: offeredIn[Int(id.slot)])
    updateCounts(operation.load, at: operation.intended) { $0.offered -= 1 }
  }

  /// Records that the clients of `load` were lost with their region, or have come back.
  mutating func setLost(_ isLost: Bool, _ load: LoadIndex, at now: SimTime) {
    let region = loads[load].region
    let (total, since) = absences[region]
    if isLost {
      for cluster in [loads[load].cluster, loads[load].target] {
        outages[cluster][region].endGaps(of: load, at: now)
      }
      loads[load].outages?.endGaps(of: load, at: now)
      absences[region] = (total ?? .zero, since ?? now)
    } else if let since {
      absences[region] = ((total ?? .zero) + max(.zero, now - max(since, measuredFrom)), nil)
    }
  }

  /// Closes the operations, outages and absences that last until `end`. An operation in flight has
  /// failed if it has waited long enough to count as an outage, and is pending otherwise. A call
  /// counts as it does in `CallMetrics`, because reports subtract one count from the other.
  mutating func finish(at end: SimTime, _ context: ClientContext) {
    for load in loads.indices where !plan.loads[load].isClientOfSteps {
      let meters = outages[loads[load].cluster][loads[load].region]
      for id in context.loads[load].deadlines.all where context.operations.contains(id) {
        var operation = context.operations[id]
        guard operation.isMeasured else { continue }
        recordUnfinished(operation, at: end)
        let threshold = meters.ordinaryWait(for: operation.kind)
        let hasFailed =
          operation.kind == .call ? operation.failure != nil : end - operation.intended >= threshold
        if hasFailed {
          operation.failure = .unanswered
          _ = countOutcome(id, operation, latency: end - operation.intended, succeeded: false)
        } else {
          let phase = phases.phase(due: operation.intended, offeredIn: offeredIn[Int(id.slot)])
          let part = RunPart(phase, periods.position(ofWorkDueAt: operation.intended))
          loads[load].parts[part].counts.pending += 1
          updateCounts(load, at: operation.intended) { $0.pending += 1 }
        }
      }
    }
    phases.finish(at: end)
    for load in loads.indices {
      setLost(false, load, at: end)
      loads[load].outages?.finish(at: end)
      for cluster in [loads[load].cluster, loads[load].target] {
        outages[cluster][loads[load].region].finish(at: end)
      }
    }
  }
}

extension ClientMetrics {
  /// Records an operation that has no latency, because the run has ended first.
  private mutating func recordUnfinished(_ operation: Operation, at end: SimTime) {
    let (latency, due) = (Self.latencyMetrics[operation.kind.metrics.latency], operation.intended)
    if operation.kind == .call, operation.failure != nil {
      loads[operation.load].unanswered.recordFailure(of: latency, due: due, in: windows)
    } else {
      loads[operation.load].unanswered.recordInFlight(of: latency, due: due, at: end, in: windows)
    }
  }
}

extension Attribution.Operation {
  /// The position in `allCases`.
  var index: Int {
    switch self {
    case .write: 0
    case .read: 1
    case .update: 2
    case .keepAlive: 3
    case .watch: 4
    }
  }
}

extension LoadPlan.Operation {
  /// The operation's index in `ClientMetrics.latencyMetrics`, and that of its breakdown, if any.
  fileprivate var metrics: (latency: Int, breakdown: Int?) {
    switch self {
    case .put, .delete, .compareAndSwap, .txn, .deleteRange: (0, Attribution.Operation.write.index)
    case .linearizableGet, .linearizableRange: (1, Attribution.Operation.read.index)
    case .serializableGet, .serializableRange: (2, nil)
    case .resolve: (3, nil)
    case .update: (4, Attribution.Operation.update.index)
    case .lease, .watch: (5, Attribution.Operation.keepAlive.index)
    case .call: (ClientMetrics.callLatencyIndex, nil)
    }
  }
}
