import Federation
import Plans
import Results
import SimKernel
import Statistics

/// The records of a run's readers and mirrors, by owning region and reading region.
struct FederationRecords: Sendable {
  private let regionCount: Int
  private var staleness: [Histogram]
  private var behind: [Histogram]
  private var lag: [Histogram]
  /// The same for the changes that were acknowledged in each window that an expectation names.
  private var windowLags: [(window: ExpectRule.Window, lag: [Histogram])] = []
  /// By reading region.
  private var stale: [Int64]
  /// By region; nil where no client has a session.
  private var behindSession: [Int64?]
  /// Objects that each region asked for and may not have; nil where no fault makes it ask for any.
  private var refusals: [Int64?]
  private var lookups: [Lookups]
  /// By from * regions + to; set at the end of a run with a federation.
  var unseen: [Int64] = []
  var resyncs: [Int64] = []
  var convergence: SimDuration?
  /// Services whose exports contradict each other, by the region whose clusters see that; nil where
  /// they cannot.
  var exportConflicts: [Int64?] = []
  /// Counts of updates by region, where all clusters write the same objects.
  var updates: [SharedObjects.Counts?] = []
  var aftermath = Aftermath()
  private var doubleRuns = Histogram()
  private var deletions = Histogram()
  /// Most objects that waited at a hub; nil without one.
  private var backlog: Int64?
  /// By region.
  private var drifts: [Histogram]
  private var failover = Array(
    repeating: Histogram(), count: FailoverMonitor.Stage.allCases.count)

  private var calls: [Calls]

  private struct Calls: Sendable {
    var all: Int64 = 0
    var toDead: Int64 = 0
    var toDeadFor = SimDuration.zero
  }

  private struct Lookups: Sendable {
    var all: Int64 = 0
    var local: Int64 = 0
    var wrong: Int64 = 0
    var wrongFor = SimDuration.zero
  }

  init(_ plan: Plan) {
    regionCount = plan.regions.count
    behindSession = plan.regions.indices.map { region in
      plan.loads.contains { $0.region == region && $0.session != nil } ? 0 : nil
    }
    refusals = Array(repeating: nil, count: regionCount)
    for case .overreach(let group) in plan.faults.map(\.kind) {
      if let region = plan.groups[group].members.first?.region { refusals[region] = 0 }
    }
    staleness = Array(repeating: Histogram(), count: regionCount * regionCount)
    behind = staleness
    drifts = Array(repeating: Histogram(), count: regionCount)
    lag = staleness
    stale = Array(repeating: 0, count: regionCount)
    lookups = Array(repeating: Lookups(), count: regionCount)
    calls = Array(repeating: Calls(), count: regionCount)
    windowLags = plan.recordedWindows(of: .syncLag).map { ($0, lag) }
  }

  mutating func read(from: Int, to: Int, age: SimDuration, versionsBehind: Int) {
    staleness[from * regionCount + to].record(age.nanoseconds)
    behind[from * regionCount + to].record(Int64(versionsBehind))
    if age > .zero { stale[to] += 1 }
  }

  mutating func fellBehindSession(region: Int) { behindSession[region]? += 1 }

  mutating func refused(region: Int, count: Int) { refusals[region]? += Int64(count) }

  mutating func synchronized(from: Int, to: Int, lag: SimDuration, acknowledgedAt: SimTime) {
    self.lag[from * regionCount + to].record(lag.nanoseconds)
    for w in windowLags.indices where windowLags[w].window.contains(acknowledgedAt.nanoseconds) {
      windowLags[w].lag[from * regionCount + to].record(lag.nanoseconds)
    }
  }

  /// An answer named endpoints that had been gone for a while or, with nil, were all there.
  mutating func resolved(region: Int, isLocal: Bool, goneFor time: SimDuration?) {
    lookups[region].all += 1
    if isLocal { lookups[region].local += 1 }
    guard let time else { return }
    lookups[region].wrong += 1
    lookups[region].wrongFor = max(lookups[region].wrongFor, time)
  }

  /// A client called an endpoint, which had been gone for a while or, with nil, was there.
  mutating func called(region: Int, goneFor time: SimDuration?) {
    calls[region].all += 1
    guard let time else { return }
    calls[region].toDead += 1
    calls[region].toDeadFor = max(calls[region].toDeadFor, time)
  }

  mutating func failedOver(_ stage: FailoverMonitor.Stage, after time: SimDuration) {
    failover[FailoverMonitor.Stage.allCases.firstIndex(of: stage) ?? 0].record(time.nanoseconds)
  }

  /// An object was run by one cluster too many for `time`.
  mutating func ranTwice(_ time: SimDuration) { doubleRuns.record(time.nanoseconds) }

  mutating func waited(_ count: Int) { backlog = max(backlog ?? 0, Int64(count)) }

  /// An object and its copies were gone `time` after it was to go, or are still there.
  mutating func deleted(after time: SimDuration) { deletions.record(time.nanoseconds) }

  /// A copy in `region` was not what its hub ordered for `time`.
  mutating func drifted(region: Int, for time: SimDuration) {
    drifts[region].record(time.nanoseconds)
  }

  func append(_ plan: Plan, to result: inout [MetricRecord]) {
    for from in 0..<regionCount {
      for to in 0..<regionCount { appendPair(plan, from, to, &result) }
    }
    for region in 0..<regionCount { appendRegion(plan, region, &result) }
    result += aftermath.records(plan)
    for (stage, times) in zip(FailoverMonitor.Stage.allCases, failover) where times.count > 0 {
      result.append(
        MetricRecord(
          metric: .failover, labels: Labels([.init(.kind, stage.rawValue)]),
          value: .distribution(times)))
    }
    for (metric, times) in [(Metric.doubleRun, doubleRuns), (.deletion, deletions)]
    where times.count > 0 {
      result.append(MetricRecord(metric: metric, labels: .none, value: .distribution(times)))
    }
    for case (let region, let count?) in zip(plan.regions, exportConflicts) {
      result.append(
        MetricRecord(
          metric: .exportConflicts, labels: Labels([.init(.region, region.name)]),
          value: .scalar(count)))
    }
    for case (let region, let counts?) in zip(plan.regions, updates) where counts.accepted > 0 {
      let share = Int64(counts.lost) * 1_000_000 / Int64(counts.accepted)
      let labels = Labels([.init(.region, region.name)])
      for (metric, value) in [
        (Metric.sharedUpdates, Int64(counts.accepted)), (.lostUpdates, Int64(counts.lost)),
        (.lostUpdateRatio, share),
        (.updateConflicts, Int64(counts.conflicts)),
      ] {
        result.append(MetricRecord(metric: metric, labels: labels, value: .scalar(value)))
      }
    }
    if let backlog {
      result.append(MetricRecord(metric: .backlog, labels: .none, value: .scalar(backlog)))
    }
    if let convergence {
      result.append(
        MetricRecord(
          metric: .convergence, labels: .none, value: .scalar(convergence.nanoseconds)))
    }
  }

  private func appendPair(
    _ plan: Plan, _ from: Int, _ to: Int, _ result: inout [MetricRecord]
  ) {
    let cell = from * regionCount + to
    let labels = Labels([
      .init(.from, plan.regions[from].name), .init(.to, plan.regions[to].name),
    ])
    for (metric, histograms) in [
      (Metric.staleness, staleness), (.versionsBehind, behind), (.syncLag, lag),
    ] where histograms[cell].count > 0 {
      result.append(
        MetricRecord(metric: metric, labels: labels, value: .distribution(histograms[cell])))
    }
    for (window, lag) in windowLags where lag[cell].count > 0 {
      result.append(
        MetricRecord(
          metric: .syncLag, labels: labels, window: window, value: .distribution(lag[cell])))
    }
    guard !unseen.isEmpty, plan.federation != nil, from != to else { return }
    result.append(
      MetricRecord(metric: .federationUnseen, labels: labels, value: .scalar(unseen[cell])))
    result.append(
      MetricRecord(metric: .federationResyncs, labels: labels, value: .scalar(resyncs[cell])))
  }

  private func appendRegion(_ plan: Plan, _ region: Int, _ result: inout [MetricRecord]) {
    let name = plan.regions[region].name
    let reads = (0..<regionCount).reduce(Int64(0)) {
      $0 + staleness[$1 * regionCount + region].count
    }
    if reads > 0 {
      result.append(
        MetricRecord(
          metric: .staleReadRatio, labels: Labels([.init(.to, name)]),
          value: .scalar(stale[region] * 1_000_000 / reads)))
    }
    let labels = Labels([.init(.region, name)])
    if let count = behindSession[region] {
      result.append(MetricRecord(metric: .behindSession, labels: labels, value: .scalar(count)))
    }
    if let count = refusals[region] {
      result.append(MetricRecord(metric: .refused, labels: labels, value: .scalar(count)))
    }
    if drifts[region].count > 0 {
      result.append(
        MetricRecord(metric: .drift, labels: labels, value: .distribution(drifts[region])))
    }
    if calls[region].all > 0 {
      for (metric, value) in [
        (Metric.callsToDead, calls[region].toDead),
        (.callsToDeadFor, calls[region].toDeadFor.nanoseconds),
      ] {
        result.append(MetricRecord(metric: metric, labels: labels, value: .scalar(value)))
      }
    }
    guard lookups[region].all > 0 else { return }
    result.append(
      MetricRecord(
        metric: .resolveWrong, labels: labels, value: .scalar(lookups[region].wrong)))
    result.append(
      MetricRecord(
        metric: .resolveWrongFor, labels: labels,
        value: .scalar(lookups[region].wrongFor.nanoseconds)))
    result.append(
      MetricRecord(
        metric: .resolveLocalRatio, labels: labels,
        value: .scalar(lookups[region].local * 1_000_000 / lookups[region].all)))
  }
}

extension Recorder {
  mutating func read(
    from: Int, to: Int, age: SimDuration, versionsBehind: Int, at now: SimTime
  ) {
    if plan.federation != nil, from != to {
      steps.record(staleness: age, from: from, to: to, at: now)
    }
    federation.read(from: from, to: to, age: age, versionsBehind: versionsBehind)
  }

  mutating func resolved(region: Int, isLocal: Bool, goneFor time: SimDuration?, at now: SimTime) {
    if time != nil { federation.aftermath.note(.wrongAnswer, at: now) }
    federation.resolved(region: region, isLocal: isLocal, goneFor: time)
  }
}
