import Federation
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import Statistics

/// Counts and histograms of one run. It watches: nothing in the run reads it.
struct Recorder: Sendable {
  /// The reason why bytes cross between regions.
  enum TrafficKind: Hashable, Sendable {
    case raft, client
    /// Writes that another cluster must execute, and their answers.
    case forward
    case federation(TrafficCause)

    static let all: [TrafficKind] =
      [.raft, .client, .forward] + TrafficCause.allCases.map { .federation($0) }

    var index: Int {
      switch self {
      case .raft: 0
      case .client: 1
      case .forward: 2
      case .federation(let cause): 3 + Int(cause.rawValue)
      }
    }

    var name: String {
      switch self {
      case .raft: "raft"
      case .client: "client"
      case .forward: "forward"
      case .federation(let cause): "\(cause)"
      }
    }
  }
  /// The latency metrics, in the order of the histograms.
  static let latencyMetrics: [Metric] = [
    .writeLatency, .readLatency, .staleReadLatency, .resolveLatency, .updateLatency,
    .keepAliveLatency, .callLatency,
  ]

  let plan: Plan
  private(set) var measuredFrom: SimTime
  let end: SimTime
  let windows: [ExpectRule.Window]
  var steps: StepSeries
  var service: ServiceWatch
  /// Latencies of answered operations, by load, latency metric, and phase or, behind these, window.
  var latency: PlaceTable<LoadPlace, [[Histogram]]>
  /// By load and phase.
  var phaseCounts: PlaceTable<LoadPlace, [PhaseCounts]>
  var counts: PlaceTable<LoadPlace, [LoadCounts]>
  /// By group and client region.
  var outages: PlaceTable<ClusterID, [RegionOutages]>
  /// By phase, load and `Attribution.Operation`.
  var ways: [PlaceTable<LoadPlace, [OperationWays]>]
  /// By group and region of the member.
  var fsync: PlaceTable<ClusterID, [Histogram]>
  var backendCommits: PlaceTable<ClusterID, [Histogram]>
  /// Times that members of each group and region needed to catch up.
  var catchUps: PlaceTable<ClusterID, [Histogram]>
  /// Times that members of each group and region needed to open their databases.
  var startUps: PlaceTable<ClusterID, [Histogram]>
  /// By kind, from * regions + to.
  var traffic: [[Traffic]]
  /// Bytes sent before the measured time, by from * regions + to.
  var earlierBytes: [Int64]
  /// By region.
  var availability: [AvailabilityMeter]
  /// The time for which clients were lost with each region, and the time since which they are; nil
  /// where none was.
  private(set) var absent: [SimDuration?]
  private var goneSince: [SimTime?]
  var federation: FederationRecords
  var watches: WatchRecords
  var leases: PlaceTable<LoadPlace, (granted: Int64, lost: Int64)>
  var keysExpired: PlaceTable<ClusterID, Int64>
  var leaseExpiry: PlaceTable<ClusterID, LeaseExpiries>
  var events: [TimelineEvent] = []
  var violations: [SafetyViolation] = []
  var promises = PromiseCounts()
  /// The duration of each step, and whether it failed; nil for one that did not end.
  var stepResults: [(took: SimDuration, failed: Bool)?] = []

  struct Traffic: Sendable {
    var messages: Int64 = 0
    var bytes: Int64 = 0
  }
  struct PhaseCounts: Sendable {
    var succeeded: Int64 = 0
    var failed: Int64 = 0
    var pending: Int64 = 0
  }
  /// The latency parts of some operations, and the members that decided them.
  struct OperationWays: Sendable {
    var parts = PartHistogram()
    /// The number of operations in which each member completed the quorum, and in which each led.
    var deciders: [MemberID: Int64] = [:]
    var leaders: [MemberID: Int64] = [:]
  }
  struct LoadCounts: Sendable {
    var offered: Int64 = 0
    var succeeded: Int64 = 0
    var failed: Int64 = 0
    var pending: Int64 = 0
    /// Successes and successful writes by when they ended, for rates.
    var completed: Int64 = 0
    var completedWrites: Int64 = 0
    /// Failures by the error that the client received.
    var errors: [RequestFailure: Int64] = [:]
    var conflicts: Int64 = 0
  }

  init(plan: Plan) {
    self.plan = plan
    measuredFrom = plan.measuresOnceServing ? .distantFuture : .zero + plan.warmup
    end = .zero + plan.duration
    windows = plan.recordedWindows(of: nil)
    steps = StepSeries(
      from: .zero, to: end, regions: plan.regions.map(\.name),
      clientRegions: Set(plan.loads.map(\.region)).count)
    let loads = plan.loads.count
    let regions = plan.regions.count
    let phases = RunPhase.allCases.count
    service = ServiceWatch(loads: loads)
    latency = PlaceTable(
      repeating: Array(
        repeating: Array(repeating: Histogram(), count: phases + windows.count),
        count: Self.latencyMetrics.count), count: loads)
    phaseCounts = PlaceTable(
      repeating: Array(repeating: PhaseCounts(), count: phases), count: loads)
    counts = PlaceTable(
      repeating: Array(repeating: LoadCounts(), count: windows.count + 1), count: loads)
    outages = PlaceTable(
      repeating: Array(repeating: RegionOutages(from: measuredFrom), count: regions),
      count: plan.groups.count)
    let kinds = Attribution.Operation.allCases.count
    ways = Array(
      repeating: PlaceTable(
        repeating: Array(repeating: OperationWays(), count: kinds), count: loads), count: phases)
    let perRegion = Array(repeating: Histogram(), count: regions)
    fsync = PlaceTable(repeating: perRegion, count: plan.groups.count)
    backendCommits = fsync
    catchUps = fsync
    startUps = fsync
    leaseExpiry = PlaceTable(repeating: LeaseExpiries(), count: plan.groups.count)
    leases = PlaceTable(repeating: (0, 0), count: loads)
    keysExpired = PlaceTable(repeating: 0, count: plan.groups.count)
    stepResults = Array(repeating: nil, count: plan.steps.count)
    watches = WatchRecords(plan: plan, windows: windows.count)
    federation = FederationRecords(plan)
    availability = Array(repeating: AvailabilityMeter(), count: regions)
    absent = Array(repeating: nil, count: regions)
    goneSince = Array(repeating: nil, count: regions)
    earlierBytes = Array(repeating: 0, count: regions * regions)
    traffic = Array(
      repeating: Array(repeating: Traffic(), count: regions * regions),
      count: TrafficKind.all.count)
  }

  /// Measuring begins in the course of the run.
  mutating func beginMeasuring(at now: SimTime) {
    measuredFrom = now
    for g in outages.indices {
      for r in outages[g].indices {
        outages[g][r] = RegionOutages(from: now)
      }
    }
  }

  /// An operation begins; the phase that it belongs to so far.
  mutating func offered(_ request: RequestSnapshot, at intended: SimTime) -> RunPhase {
    let load = request.load
    counts[load][0].offered += 1
    for (w, window) in windows.enumerated() where window.contains(intended.nanoseconds) {
      counts[load][w + 1].offered += 1
    }
    outages[groupOfLoad[load]][plan.loads[load].region].offered(request, at: intended)
    return service.offered(load, at: intended)
  }

  mutating func finished(
    _ operation: Operation, load: LoadPlace, server: MemberID, readLeader: MemberID,
    succeeded: Bool, update: GuardedUpdate? = nil, at now: SimTime
  ) {
    if succeeded {
      outages[groupOfLoad[load]][plan.loads[load].region].succeeded(
        isRead: operation.kind.isRead, at: now, after: now - operation.intended)
      countCompletion(load, isWrite: !operation.kind.isRead, at: now)
    }
    guard operation.isMeasured else { return }
    let latency = (now - operation.intended).nanoseconds
    let phase = count(operation, load, latency, succeeded: succeeded)
    guard succeeded else {
      return federation.aftermath.note(
        operation.kind == .call ? .failedCall : .failedRequest, at: now)
    }
    let metric = Self.metricIndex(of: operation.kind)
    note(latency, metric, load, operation.intended, phase)
    steps.record(
      latency: latency, metric: metric, of: operation, in: plan.loads[load].region, at: now)
    guard let o = Self.attribution(ofMetric: metric) else { return }
    let split = split(operation, server: server, update, finished: now)
    let p = phase.index
    ways[p][load][o].parts.record(split, latency: latency)
    let isWrite = metric == 0 || metric == 4
    let decider = isWrite ? operation.way.commit.decider : operation.way.read.decider
    if decider != .none { ways[p][load][o].deciders[decider, default: 0] += 1 }
    let leader = isWrite ? operation.way.commit.leader : readLeader
    if leader != .none { ways[p][load][o].leaders[leader, default: 0] += 1 }
  }

  /// The place of a latency metric's split in `Attribution.Operation`.
  private static func attribution(ofMetric metric: Int) -> Int? {
    switch metric {
    case 0, 1: metric
    case 4, 5: metric - 2
    default: nil
    }
  }

  private func split(
    _ operation: Operation, server: MemberID, _ update: GuardedUpdate?, finished: SimTime
  ) -> [Int64] {
    guard var update else {
      return LatencySplit.parts(of: operation, server: server.rawValue, finished: finished)
    }
    update.add(
      LatencySplit.parts(
        operation.way, isRead: !update.hasRead, from: update.since, server: server.rawValue,
        finished: finished))
    return update.earlier
  }

  /// Some clients of a region are lost with it, or back.
  mutating func clients(of region: Int, areGone: Bool, at now: SimTime) {
    if areGone {
      goneSince[region] = goneSince[region] ?? now
      absent[region] = absent[region] ?? .zero
    } else if let since = goneSince[region] {
      absent[region] = (absent[region] ?? .zero) + max(.zero, now - max(since, measuredFrom))
      goneSince[region] = nil
    }
  }

  /// Closes the records of faults, outages and lost clients that last until `end`.
  mutating func finish(at end: SimTime) {
    service.finish(at: end)
    for region in goneSince.indices where goneSince[region] != nil {
      clients(of: region, areGone: false, at: end)
    }
    for g in outages.indices {
      for r in outages[g].indices {
        outages[g][r].finish(at: end)
      }
    }
  }

  private mutating func note(
    _ latency: Int64, _ metric: Int, _ load: LoadPlace, _ intended: SimTime, _ phase: RunPhase
  ) {
    self.latency[load][metric][phase.index].record(latency)
    for (w, window) in windows.enumerated() where window.contains(intended.nanoseconds) {
      self.latency[load][metric][RunPhase.allCases.count + w].record(latency)
    }
  }

  /// Rates count what ends in the window, whenever it was intended: a long latency must not look
  /// like a low rate.
  private mutating func countCompletion(_ load: LoadPlace, isWrite: Bool, at now: SimTime) {
    for w in 0...windows.count
    where w == 0 ? now >= measuredFrom : windows[w - 1].contains(now.nanoseconds) {
      counts[load][w].completed += 1
      if isWrite { counts[load][w].completedWrites += 1 }
    }
  }

  /// Counts an operation that ended, and says to which phase it belongs.
  mutating func count(
    _ operation: Operation, _ load: LoadPlace, _ latency: Int64, succeeded: Bool
  ) -> RunPhase {
    let phase = service.ended(
      load, intended: operation.intended, in: operation.phase, latency: latency,
      succeeded: succeeded)
    if succeeded {
      phaseCounts[load][phase.index].succeeded += 1
    } else {
      phaseCounts[load][phase.index].failed += 1
      steps.recordFailure(of: operation, in: plan.loads[load].region)
    }
    availability[plan.loads[load].region].finished(operation.intended, succeeded: succeeded)
    for w in 0...windows.count
    where w == 0 || windows[w - 1].contains(operation.intended.nanoseconds) {
      if succeeded {
        counts[load][w].succeeded += 1
      } else {
        counts[load][w].failed += 1
        counts[load][w].errors[operation.failure ?? .unanswered, default: 0] += 1
      }
    }
    return phase
  }

  /// Group each load talks to; set when the world is built.
  var groupOfLoad = PlaceTable<LoadPlace, ClusterID>()

  mutating func synced(_ group: ClusterID, region: Int, _ duration: SimDuration, at now: SimTime) {
    guard now >= measuredFrom else { return }
    fsync[group][region].record(duration.nanoseconds)
  }

  mutating func committed(
    _ group: ClusterID, region: Int, _ duration: SimDuration, at now: SimTime
  ) {
    guard now >= measuredFrom else { return }
    backendCommits[group][region].record(duration.nanoseconds)
  }

  mutating func sent(
    _ kind: TrafficKind, from: Int, to: Int, bytes: Int, messages: Int = 1, at now: SimTime
  ) {
    guard from != to else { return }
    let cell = from * plan.regions.count + to
    guard now >= measuredFrom else {
      earlierBytes[cell] += Int64(bytes)
      return
    }
    traffic[kind.index][cell].messages += Int64(messages)
    traffic[kind.index][cell].bytes += Int64(bytes)
  }

  mutating func timeline(_ event: TimelineEvent) {
    // A storm of pre-votes must not fill the memory of a long run.
    guard events.count < 20_000 else { return }
    events.append(event)
  }

  mutating func stepEnded(_ step: Int, took: SimDuration, failure: String?) {
    stepResults[step] = (took, failure != nil)
  }

  mutating func broken(_ promise: FederationPromise, at now: SimTime, _ text: String) {
    violated(promise.name, at: now, text)
  }

  mutating func violated(_ invariant: String, at now: SimTime, _ text: String) {
    guard violations.count < 100 else { return }
    violations.append(SafetyViolation(invariant: invariant, time: now.nanoseconds, text: text))
  }

  static func metricIndex(of kind: LoadPlan.Operation) -> Int {
    switch kind {
    case .put, .delete, .compareAndSwap, .txn, .deleteRange: 0
    case .linearizableGet, .linearizableRange: 1
    case .serializableGet, .serializableRange: 2
    case .resolve: 3
    case .update: 4
    case .lease, .watch: 5
    case .call: 6
    }
  }
}
