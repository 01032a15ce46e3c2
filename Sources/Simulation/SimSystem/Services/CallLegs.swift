import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Adds up where the calls of each load spend their time before the first fault.
struct CallLegs: Sendable {
  private struct Times: Sendable {
    var entry: SimDuration = .zero
    /// The time by the server's region; empty until the service is called.
    var hops: [SimDuration] = []
    var commit: SimDuration = .zero
  }

  private let serviceCount: Int
  /// The region of each place.
  private let regions: [Int]
  private var attempts: [Int64]
  /// The times by load * `serviceCount` + service.
  private var times: [Times]

  init(_ plan: Plan, _ network: CallNetwork) {
    regions = network.places.map(\.region)
    serviceCount = plan.services.count
    attempts = plan.loads.map { _ in 0 }
    times = Array(repeating: Times(), count: plan.loads.count * serviceCount)
  }

  private func counts(_ call: CallAttempt, _ engine: Engine) -> Bool {
    !engine.disruptions.hasOccurred && call.began >= engine.measuredFrom
  }

  mutating func recordEnd(of call: CallAttempt, _ engine: Engine) {
    if counts(call, engine) { attempts[call.load.number] += 1 }
  }

  /// Adds `time` to a `leg` of the service that has `call`.
  mutating func add(_ time: SimDuration, to leg: CallLeg, of call: CallAttempt, _ engine: Engine) {
    guard counts(call, engine) else { return }
    let index = call.load.number * serviceCount + call.server.service
    switch leg {
    case .entry: times[index].entry += time
    case .hop:
      if times[index].hops.isEmpty { times[index].hops = engine.plan.regions.map { _ in .zero } }
      times[index].hops[regions[call.server.place]] += time
    case .commit: times[index].commit += time
    }
  }

  /// Reports the mean time of each leg that has any.
  func finish(_ engine: Engine) {
    for (index, own) in times.enumerated() where attempts[index / serviceCount] > 0 {
      let (load, service) = index.quotientAndRemainder(dividingBy: serviceCount)
      let labels = engine.plan.labels(region: engine.plan.loads[load].region)
        .adding(.load, engine.plan.loads[load].name)
        .adding(.service, engine.plan.services[service].name)
      func report(_ time: SimDuration, _ leg: CallLeg, _ labels: Labels) {
        guard time > .zero else { return }
        engine.emit(
          .count(.callLeg, labels.with(kind: leg.rawValue), time.nanoseconds / attempts[load]))
      }
      report(own.entry, .entry, labels)
      report(own.commit, .commit, labels)
      for (region, time) in zip(engine.plan.regions, own.hops) {
        report(time, .hop, labels.adding(.to, region.name))
      }
    }
  }
}
