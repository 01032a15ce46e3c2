import FedsimControllers
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Measures the ready capacity of the services in Kubernetes clusters, and the headroom they need.
struct CapacityMetrics: Sendable {
  /// The most pairs of a region and a service that get a series over time.
  private static let mostSeries: Int = 64

  /// The time for which a demand has to last, so that it is not just pods starting one by one.
  private static let shortestDemand: SimDuration = .seconds(5)
  /// The share of their rate up to which pods cope with random arrivals.
  private static let safeUtilization: Double = 0.9

  /// The demand on the busiest pods of one service.
  private struct Demand: Sendable {
    /// The calls per second for each such pod, and the replicas that the service should have.
    var rate: Double
    var replicas: Int
    var since: SimTime = .zero
    /// Whether the demand began during a fault, or before the first one.
    var isInFault: Bool = false
    var isBeforeFaults: Bool = true
    /// The highest rate so far, and the highest product of rate and replicas: ever, and in a fault.
    var peakRate: Double = 0
    var peak: Double = 0
    var peakInFault: Double = 0

    /// Ends the current demand. That of a recovery, in which few pods are back, does not count.
    mutating func end(at now: SimTime) {
      defer { since = now }
      guard now - since >= shortestDemand || since == .zero, isInFault || isBeforeFaults else {
        return
      }
      (peakRate, peak) = (max(peakRate, rate), max(peak, rate * Double(replicas)))
      if isInFault { peakInFault = max(peakInFault, rate * Double(replicas)) }
    }
  }

  private let windows: Windows
  private let step: SimDuration
  private let initial: CapacitySample
  private var current: CapacitySample
  private var since: SimTime = .zero
  /// For each entry of a sample's `reach`, its fewest pods in each window and in each step of time.
  private var lowest: [[Int?]]
  private var lowestBySteps: [[Int?]]
  private var demands: [Demand]
  /// For each entry of `reach`, the time in which it had too few pods, in nanoseconds.
  private var shortFor: [Int64]
  private var losses: [PodLossMeter]

  init(_ initial: CapacitySample, _ engine: Engine) {
    let (windows, steps) = (Windows(engine.plan), StepSeries.steps(until: engine.end))
    (self.windows, step, self.initial, current) = (windows, steps.length, initial, initial)
    lowest = initial.reach.map { _ in windows.all.map { _ in nil } }
    lowestBySteps = initial.reach.prefix(Self.mostSeries).map { _ in
      Array(repeating: nil, count: steps.count)
    }
    losses = initial.replicas.enumerated().map { PodLossMeter($0, initialReplicas: $1) }
    shortFor = initial.reach.map { _ in 0 }
    demands = zip(initial.podRates, initial.replicas).map { Demand(rate: $0, replicas: $1) }
  }

  mutating func record(_ sample: CapacitySample, _ engine: Engine) {
    guard sample != current else { return }
    extendCurrentSample(to: engine.now)
    current = sample
    for index in losses.indices { losses[index].record(sample, at: engine.now) }
    for (index, new) in zip(sample.podRates, sample.replicas).enumerated()
    where new != (demands[index].rate, demands[index].replicas) {
      demands[index].end(at: engine.now)
      (demands[index].rate, demands[index].replicas) = new
      demands[index].isInFault = engine.disruptions.activeCount > 0
      demands[index].isBeforeFaults = !engine.disruptions.hasOccurred
    }
  }

  private mutating func extendCurrentSample(to now: SimTime) {
    let (from, to) = (since.nanoseconds, now.nanoseconds)
    since = now
    for (index, reach) in current.reach.enumerated() where from < to {
      if reach.pods < min(initial.replicas[reach.service], current.intended[reach.service]) {
        shortFor[index] += to - from
      }
      for (number, window) in windows.all.enumerated()
      where window.map({ $0.from < to && from < $0.to }) ?? true {
        lowest[index][number] = min(lowest[index][number] ?? .max, reach.pods)
      }
      guard index < lowestBySteps.count else { continue }
      for number in Int(from / step.nanoseconds)...Int((to - 1) / step.nanoseconds) {
        lowestBySteps[index][number] = min(lowestBySteps[index][number] ?? .max, reach.pods)
      }
    }
  }

  /// Adds the metrics of a run that ends at `end` to `records`, and returns their series.
  mutating func finish(at end: SimTime, _ plan: Plan, into records: inout RunRecords)
    -> [SeriesRecord]
  {
    extendCurrentSample(to: end)
    for (index, service) in plan.services.enumerated() {
      losses[index].finish(at: end, Labels([.init(.service, service.name)]), into: &records)
    }
    var series: [SeriesRecord] = []
    for (index, reach) in initial.reach.enumerated() {
      let service = plan.services[reach.service]
      let replicas = Int64(initial.replicas[reach.service])
      func share(_ pods: Int?) -> Int64? { pods.map { Int64($0) * 1_000_000 / max(1, replicas) } }
      let labels = Labels(plan.labels(region: reach.region).pairs + [.init(.service, service.name)])
      for (window, pods) in zip(windows.all, lowest[index]) {
        records.add(labels, [.readyCapacity: share(pods)], window: window)
      }
      records.add(labels, [.capacityShortFor: shortFor[index]])
      guard index < lowestBySteps.count else { continue }
      series.append(
        SeriesRecord(
          metric: .readyCapacity, labels: labels, statistic: .value, step: step.nanoseconds,
          values: lowestBySteps[index].map(share)))
    }
    // The demand is known only as a proportion if a load waits for its responses or takes a break.
    let hasKnownRates = plan.loads.filter(plan.isEndUsers).allSatisfy {
      if case .closed = $0.arrivals { false } else { $0.during == nil }
    }
    for (index, usual) in initial.podRates.enumerated() where usual > 0 {
      // The samples assume that calls stay in their cluster.
      if plan.spreadsCallsOverClusters(to: index) { continue }
      demands[index].end(at: end)
      let (demand, service) = (demands[index], plan.services[index])
      let increase = demand.peakInFault / (usual * Double(max(1, initial.replicas[index]))) - 1
      let needed = service.podRate.map {
        demand.peak * Double($0.interval.nanoseconds) / 1e9 / Self.safeUtilization
      }
      records.add(
        Labels([.init(.service, service.name)]),
        [
          .headroom: Int64((max(0, increase) * 1e6).rounded()),
          .peakPodRate: hasKnownRates ? Int64((demand.peakRate * 1e3).rounded()) : nil,
          .neededReplicas: hasKnownRates ? needed.map { Int64(min($0, 1e15).rounded(.up)) } : nil,
        ])
    }
    return series
  }
}

extension Plan {
  /// Returns whether callers inside the clusters choose a cluster for each call to `service`.
  fileprivate func spreadsCallsOverClusters(to service: Int) -> Bool {
    federation?.services[service].isExported == true
      && ![.zone, .region].contains(services[service].routing)
      && (services.contains { $0.dependencies.contains(service) }
        || loads.contains { $0.isInCluster && services(of: $0).contains(service) })
  }
}
