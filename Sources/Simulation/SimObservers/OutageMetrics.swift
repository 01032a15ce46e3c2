import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel
import FedsimStatistics

/// Measures the downtime and the data loss of each outage of the plan by itself.
struct OutageMetrics: Sendable {
  private let outages: [PlannedOutage]
  private let regionCount: Int
  /// The client region of each load.
  private let loadRegions: [Int]
  /// The time of normal operation before the first outage.
  private let steadyState: ExpectRule.Window
  /// The replication lag in `steadyState`, by source region * region count + target region.
  private var lag: [Int: Histogram] = [:]
  /// Whether clients sent a request, by outage * region count + client region.
  private var isTested: [Bool]
  /// The number of outages at the start of `outages` that have ended.
  private var endedCount: Int = 0

  /// Returns nil if no expectation of `plan` uses these metrics, or if it has no outage.
  init?(_ plan: Plan) {
    outages = plan.needsOutageMetrics ? plan.outages : []
    guard let first = outages.first else { return nil }
    (regionCount, loadRegions) = (plan.regions.count, plan.loads.map(\.region))
    steadyState = ExpectRule.Window(
      from: plan.warmup.nanoseconds, to: first.window.from - PlannedOutage.margin.nanoseconds)
    isTested = Array(repeating: false, count: outages.count * regionCount)
  }

  mutating func recordOffer(of load: LoadIndex, at now: SimTime) {
    let time = now.nanoseconds
    while endedCount < outages.count, outages[endedCount].window.to <= time { endedCount += 1 }
    for index in endedCount..<outages.count {
      guard outages[index].window.from <= time else { return }
      if time < outages[index].window.to {
        isTested[index * regionCount + loadRegions[load.number]] = true
      }
    }
  }

  mutating func consume(_ observation: FederationObservation) {
    guard
      case .replicated(let from, let to, let duration, let acknowledged, _, _, _, _) = observation,
      steadyState.contains(acknowledged.nanoseconds)
    else { return }
    lag[from * regionCount + to, default: Histogram()].record(duration.nanoseconds)
  }

  /// Adds the metrics of the worst outage of each region. `clients` must be finished.
  func addMetrics(
    until end: SimTime, _ plan: Plan, _ clients: ClientMetrics, to records: inout RunRecords
  ) {
    let losses = outages.map { dataLoss(in: $0, plan) }
    let hitRegions = outages.map(\.regions)
    for lost in plan.regions.indices {
      let own = outages.indices.filter { hitRegions[$0].contains(lost) }
      records.add(
        plan.labels(from: lost),
        [
          .outageDataLoss: own.map { losses[$0].window }.max(),
          .outageLostClusters: own.map { losses[$0].clusters }.max(),
        ])
      for region in plan.regions.indices {
        let meters = clients.outages.flatMap { $0[region].directions }
        let windows = own.filter { isTested[$0 * regionCount + region] }.map { outages[$0].window }
        let times = windows.flatMap { window in meters.map { $0.downtime(during: window) } }
        let labels = plan.labels(region: region, from: lost)
        records.add(labels, [.outageDowntime: times.max()])
        // The downtime of an outage that is over cannot grow, even if clients are down again.
        guard windows.contains(where: { $0.to >= end.nanoseconds }),
          let age = meters.map(\.unrecovered).max(), age > .zero
        else { continue }
        records.markCutShort(.outageDowntime, labels, age: age)
      }
    }
  }

  /// Returns the longest p99 lag from a lost cluster to its nearest copy, and the number of lost
  /// clusters from which nothing was copied.
  private func dataLoss(in outage: PlannedOutage, _ plan: Plan) -> (window: Int64, clusters: Int64)
  {
    let lags = plan.lostClusters(in: outage).map { region, replica in
      replica.flatMap { lag[region * regionCount + $0]?.value(of: .p99) }
    }
    return (lags.compactMap(\.self).max() ?? 0, Int64(lags.count { $0 == nil }))
  }
}
