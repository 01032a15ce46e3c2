import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel
import FedsimStatistics

/// Measures the calls of services apart from all other requests, in every kind of cluster.
struct CallMetrics: Sendable {
  /// The calls of one load that began in one window.
  private struct Counts: Sendable {
    var answered: Int64 = 0
    var pending: Int64 = 0
    var failures: [AttemptFailure: Int64] = [:]
    var latency: Histogram = Histogram()
  }

  /// What a failed call is blamed on.
  private struct RootCause: WaitCause {
    let kind: String
    let service: Int
    /// Whether all services of a cluster wait for the same thing.
    private let isCommon: Bool

    init(_ failure: AttemptFailure) {
      kind = failure.blocker?.rawValue ?? failure.cause.rawValue
      service = failure.service
      isCommon =
        failure.blocker?.isCommonToServices ?? ![.overload, .badVersion, .unreachable].contains(
          failure.cause)
    }

    static func < (one: Self, other: Self) -> Bool {
      (one.service, one.kind) < (other.service, other.kind)
    }

    func isSameWait(as other: Self) -> Bool { isCommon ? kind == other.kind : self == other }

    func added(to labels: [Labels.Pair], _ plan: Plan) -> Labels {
      Labels(labels + [.init(.kind, kind), .init(.service, plan.services[service].name)])
    }
  }

  private struct LoadMeasurements: Sendable {
    let region: Int
    /// The time after which every call has ended.
    let longestCall: SimDuration
    var meter: ObjectiveMeter<RootCause>
    /// The counts by index in `Windows.all`. The latencies of the whole run are those by phase.
    var counts: [Counts]
    var latencies: ByRunPart<Histogram> = ByRunPart()
    var failures: ByRunPart<Int64> = ByRunPart(0)
    var unanswered: UnansweredWork = UnansweredWork()
  }

  private let windows: Windows
  /// The measurements of each load; nil for one without calls.
  private var loads: IndexedTable<LoadIndex, LoadMeasurements?>
  /// The calls over time; nil in a federation, where `ClientMetrics` records their latency.
  private var series: StepSeries?

  /// Returns nil if no load calls a service.
  init?(_ context: ClientContext) {
    let plan = context.engine.plan
    let windows = Windows(plan)
    self.windows = windows
    loads = IndexedTable(
      context.loads.map { load in
        guard load.plan.mix.contains(where: { $0.operation == .call }) else { return nil }
        return LoadMeasurements(
          region: load.plan.region, longestCall: load.timeout,
          meter: ObjectiveMeter(objective: load.plan.objective),
          counts: windows.all.map { _ in Counts() })
      })
    let regions = Set(loads.compactMap { $0?.region })
    if regions.isEmpty { return nil }
    guard !context.looksUpEndpoints else { return }
    series = StepSeries(
      until: context.engine.end, regions: plan.regions.map(\.name),
      clientRegions: regions.count, ratio: .callOKRatio)
  }

  /// Records `calls`, which must include all that have ended before `now`.
  mutating func record(_ calls: [CallRecord], at now: SimTime) {
    var rest = calls[...]
    // Each load's measurements are taken out once for all of its calls.
    while let load = rest.first?.load {
      guard var own = loads[load].take() else { preconditionFailure("a load without calls called") }
      var others: ArraySlice<CallRecord> = []
      for call in rest {
        if call.load == load { record(call, in: &own) } else { others.append(call) }
      }
      own.meter.close(before: now - own.longestCall - .seconds(1))
      (loads[load], rest) = (own, others)
    }
  }

  /// Records what else would have failed a call of `load` that `began` then and has not ended.
  mutating func record(hidden: [AttemptFailure], of load: LoadIndex, began: SimTime) {
    for failure in hidden { loads[load]?.meter.recordWait(for: RootCause(failure), at: began) }
  }

  private mutating func record(_ call: CallRecord, in own: inout LoadMeasurements) {
    let latency = (call.ended - call.began).nanoseconds
    for window in own.counts.indices where window == 0 || windows.contain(call.began, window) {
      switch call.outcome {
      case .pending: own.counts[window].pending += 1
      case .failed(let failure): own.counts[window].failures[failure, default: 0] += 1
      case .answered:
        own.counts[window].answered += 1
        if window > 0 { own.counts[window].latency.record(latency) }
      }
    }
    switch call.outcome {
    case .pending:
      own.unanswered.recordInFlight(of: .callLatency, due: call.began, at: call.ended, in: windows)
    case .failed(let failure):
      own.unanswered.recordFailure(of: .callLatency, due: call.began, in: windows)
      own.failures[call.part] += 1
      own.meter.record(began: call.began, failure: RootCause(failure))
      series?.recordFailure(due: call.began, in: own.region)
    case .answered:
      own.meter.record(began: call.began, failure: nil)
      own.latencies[call.part].record(latency)
      series?.record(
        latency: latency, metric: ClientMetrics.callLatencyIndex, due: call.began, in: own.region,
        at: call.ended)
    }
  }

  /// Adds the metrics of all loads to `records`, and returns their series over time.
  func finish(at end: SimTime, _ plan: Plan, into records: inout RunRecords) -> [SeriesRecord] {
    for (load, measurements) in zip(plan.loads, loads) {
      guard var own = measurements else { continue }
      let region = plan.labels(region: own.region).pairs
      let labels = Labels(region + [.init(.load, load.name)])
      let outage = own.meter.finish(hasStopped: load.during.map { .zero + $0.end < end } ?? false)
      records.add(
        labels,
        [
          .callDowntime: outage.downtime.nanoseconds,
          .callDowntimeUncertainty: outage.uncertainty.nanoseconds,
          .callOutageShare: outage.downtime > .zero ? outage.failed * 1_000_000 / outage.calls : 0,
        ])
      records.addDowntime(.callDowntime, labels, outage.periods)
      records.markUnrecovered(.callDowntime, Labels(region), age: outage.unrecovered)
      for (cause, time) in outage.causes.parts where time > .zero {
        records.count(.callDowntimeBy, cause.added(to: labels.pairs, plan), time.nanoseconds)
      }
      for (cause, time) in outage.overlaps.parts where time > .zero {
        records.count(.callDowntimeOverlap, cause.added(to: labels.pairs, plan), time.nanoseconds)
      }
      for (kind, time) in outage.presence.parts where time > .zero {
        records.count(.callWait, labels.with(kind: kind), time.nanoseconds)
      }
      for cause in outage.remainingCauses {
        records.markStillBlocked(.callDowntimeBy, cause.added(to: labels.pairs, plan))
      }
      if series != nil {
        records.addParts(.callLatency, labels, own.latencies)
        own.counts[0].latency.merge(own.latencies.whole)
        own.unanswered.addMetrics(labels, to: &records)
        for (part, count) in own.failures.all {
          records.countFailures(count, labels.with(kind: Metric.callLatency.rawValue), in: part)
        }
      }
      for (window, counts) in zip(windows.all, own.counts) {
        let sorted = counts.failures.ordered {
          ($0.key.service, $0.key.cause.rawValue) < ($1.key.service, $1.key.cause.rawValue)
        }
        let (answered, failed) = (counts.answered, sorted.reduce(0) { $0 + $1.value })
        records.add(
          labels,
          [
            .callsOffered: answered + failed + counts.pending, .callsSucceeded: answered,
            .callsFailed: failed, .callsPending: counts.pending,
            .callOKRatio: answered + failed > 0 ? answered * 1_000_000 / (answered + failed) : nil,
          ], window: window)
        if series != nil { records.add(.callLatency, labels, counts.latency, window: window) }
        // Every cause has a record for the service that is called, so that none lacks data.
        let called = plan.services(of: load).prefix(1).map { plan.services[$0].alias ?? $0 }
        let zeros = CallFailure.allCases.flatMap { cause in
          called.map { (key: AttemptFailure(cause: cause, service: $0), value: Int64(0)) }
        }
        for (failure, count) in zeros + sorted {
          let pairs: [Labels.Pair] = [
            .init(.kind, failure.cause.rawValue),
            .init(.service, plan.services[failure.service].name),
          ]
          records.count(.callFailures, Labels(region + pairs), count, window: window)
          guard window == nil, count > 0 else { continue }
          records.count(.callRootCauses, RootCause(failure).added(to: region, plan), count)
        }
      }
    }
    return series?.records.filter { $0.metric != .okRate } ?? []
  }
}
