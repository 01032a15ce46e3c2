import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Adds up where the calls of each load spend their time in each phase of the run.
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
  private let loadCount: Int
  /// The attempts by slot, which is phase * `loadCount` + load.
  private var attempts: [Int64]
  /// The times by slot * `serviceCount` + service.
  private var times: [Times]

  init(_ plan: Plan, _ network: CallNetwork) {
    regions = network.places.map(\.region)
    serviceCount = plan.services.count
    loadCount = plan.loads.count
    attempts = Array(repeating: 0, count: RunPhase.allCases.count * loadCount)
    times = Array(repeating: Times(), count: attempts.count * serviceCount)
  }

  /// Returns the slot of `call`; nil if it is not measured.
  private func slot(of call: CallAttempt, _ engine: Engine) -> Int? {
    guard call.began >= engine.measuredFrom else { return nil }
    return engine.phase(ofRequestFrom: call.began).index * loadCount + call.load.number
  }

  mutating func recordEnd(of call: CallAttempt, _ engine: Engine) {
    if let slot = slot(of: call, engine) { attempts[slot] += 1 }
  }

  /// Adds `time` to a `leg` of the service that has `call`.
  mutating func add(_ time: SimDuration, to leg: CallLeg, of call: CallAttempt, _ engine: Engine) {
    guard let slot = slot(of: call, engine) else { return }
    let index = slot * serviceCount + call.server.service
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
      let (slot, service) = index.quotientAndRemainder(dividingBy: serviceCount)
      let (phase, load) = (RunPhase.allCases[slot / loadCount], slot % loadCount)
      let labels = engine.plan.labels(region: engine.plan.loads[load].region)
        .adding(.load, engine.plan.loads[load].name)
        .adding(.service, engine.plan.services[service].name)
      func report(_ time: SimDuration, _ leg: CallLeg, _ labels: Labels) {
        guard time > .zero else { return }
        let (labels, mean) = (labels.with(kind: leg.rawValue), time.nanoseconds / attempts[slot])
        engine.emit(
          phase == .normal
            ? .count(.callLeg, labels, mean) : .countInPhase(.callLeg, labels, mean, phase))
      }
      report(own.entry, .entry, labels)
      report(own.commit, .commit, labels)
      for (region, time) in zip(engine.plan.regions, own.hops) {
        report(time, .hop, labels.adding(.to, region.name))
      }
    }
  }
}
