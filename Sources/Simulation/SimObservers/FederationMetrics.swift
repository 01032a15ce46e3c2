import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel
import FedsimStatistics

/// Measures replication lag and its causes, and attributes the impact of faults to their regions.
struct FederationMetrics: Sendable {
  private let windows: Windows
  private let regionCount: Int
  /// The replication lag by window, and then by source region * region count + target region.
  private var lag: [[Histogram]]
  /// The longest lag by target region, and then by the step of time in which the change was made.
  private var longestLag: [[Int64?]]
  private let steps: (length: SimDuration, count: Int)
  private var lagCauses: LagSampler?
  /// The fault to which impact without a fault of its own is attributed; nil before the first.
  private var latestFault: RegionalFault?
  /// The durations of each kind of impact, by the region of the fault that caused it.
  private var impacts: [(region: Int?, kind: String, times: Histogram)] = []
  /// Whether the run has reached a situation in which each invariant could be violated.
  private var isTested: [Bool] = FederationInvariant.allCases.map { _ in false }

  init(_ plan: Plan) {
    (windows, regionCount) = (Windows(plan, of: .syncLag), plan.regions.count)
    let pairs = Array(repeating: Histogram(), count: regionCount * regionCount)
    lag = Array(repeating: pairs, count: windows.all.count)
    steps = StepSeries.steps(until: .zero + plan.duration)
    longestLag = plan.regions.map { _ in [] }
  }

  /// The names of the invariants that nothing in the run could have violated.
  var untestedInvariants: [String] {
    FederationInvariant.allCases.filter { !isTested[$0.rawValue] }.map(\.name)
  }

  mutating func markTested(invariant number: Int) { isTested[number] = true }

  mutating func consume(_ observation: FederationObservation, at now: SimTime) {
    switch observation {
    case .replicated(let from, let to, let duration, let acknowledged):
      for window in windows.all.indices where windows.contain(acknowledged, window) {
        lag[window][from * regionCount + to].record(duration.nanoseconds)
      }
      if longestLag[to].isEmpty { longestLag[to] = Array(repeating: nil, count: steps.count) }
      let step = min(
        Int(max(0, acknowledged.nanoseconds) / steps.length.nanoseconds), steps.count - 1)
      longestLag[to][step] = max(longestLag[to][step] ?? 0, duration.nanoseconds)
    case .faultBegan(let fault) where fault != latestFault:
      latestFault = fault
      record(.struck, at: fault.at)
    case .impact(let kind, let duration, let fault):
      if let fault = fault ?? latestFault { record(kind, duration, of: fault) }
    case .impactSince(let kind, let fault):
      if let fault = fault ?? latestFault { record(kind, now - fault.at, of: fault) }
    case .faultBegan, .rollout: break
    }
  }

  /// Records `harm` with the time since the latest fault, if there has been one.
  mutating func record(_ harm: FaultImpact, at now: SimTime) {
    if let latestFault { record(harm.rawValue, now - latestFault.at, of: latestFault) }
  }

  private mutating func record(_ kind: String, _ duration: SimDuration, of fault: RegionalFault) {
    let known = impacts.firstIndex { $0.region == fault.region && $0.kind == kind }
    if known == nil { impacts.append((fault.region, kind, Histogram())) }
    impacts[known ?? impacts.count - 1].times.record(duration.nanoseconds)
  }

  mutating func sampleLag(_ context: ClientContext) {
    guard let federation = context.federation else { return }
    if lagCauses == nil { lagCauses = LagSampler(federation) }
    lagCauses?.sample(federation.transport, federation.replication.ledger, context.engine)
  }

  /// Returns the longest lag over time for each region that received a change.
  func lagSeries(_ plan: Plan) -> [SeriesRecord] {
    zip(plan.regions, longestLag).filter { !$1.isEmpty }.map { region, values in
      SeriesRecord(
        metric: .syncLag, labels: Labels([.init(.to, region.name)]), statistic: .max,
        step: steps.length.nanoseconds, values: values)
    }
  }

  /// Adds the lag of the changes that have arrived so far as that of `phase`.
  func addLagSoFar(_ plan: Plan, as phase: RunPhase, to records: inout RunRecords) {
    for (pair, histogram) in lag[0].enumerated() {
      let (from, to) = pair.quotientAndRemainder(dividingBy: regionCount)
      records.add(.syncLag, plan.labels(from: from, to: to), histogram, phase: phase)
    }
  }

  func addMetrics(_ context: ClientContext, to records: inout RunRecords) {
    let plan = context.engine.plan
    lagCauses?.addMetrics(to: &records)
    for (window, pairs) in zip(windows.all, lag) {
      for (pair, histogram) in pairs.enumerated() {
        let (from, to) = pair.quotientAndRemainder(dividingBy: regionCount)
        records.add(.syncLag, plan.labels(from: from, to: to), histogram, window: window)
      }
    }
    for (region, kind, times) in impacts {
      let name = region.map { plan.regions[$0].name } ?? "-"
      records.add(.aftermath, Labels([.init(.region, name), .init(.kind, kind)]), times)
    }
  }
}
