import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Adds up where the calls of each load spend their time in each phase of the run.
struct CallLegs: Sendable {
  private struct Times: Sendable {
    var entry: SimDuration = .zero
    /// The time by the server's region, up to the last region that was called.
    var hops: [SimDuration] = []
    var commit: SimDuration = .zero

    mutating func addHop(_ time: SimDuration, to region: Int) {
      while hops.count <= region { hops.append(.zero) }
      hops[region] += time
    }
  }

  private struct Totals: Sendable {
    /// The attempts by load, and the times by load * `serviceCount` + service.
    var attempts: [Int64]
    var times: [Times]
  }

  private let serviceCount: Int
  /// The region of each place.
  private let regions: [Int]
  private var totals: ByRunPart<Totals>
  /// The requests before the first fault, by load * number of services + service, and by the
  /// region of the endpoint. The array of a service that a load has not called is empty.
  private var served: [[Int64]]

  init(_ plan: Plan, _ network: CallNetwork) {
    regions = network.places.map(\.region)
    serviceCount = plan.services.count
    let times = Array(repeating: Times(), count: plan.loads.count * serviceCount)
    served = times.map { _ in [] }
    totals = ByRunPart(Totals(attempts: plan.loads.map { _ in 0 }, times: times))
  }

  /// Returns the part of the run that `call` belongs to; nil if it is not measured.
  private func part(of call: CallAttempt, _ engine: Engine) -> RunPart? {
    call.began >= engine.measuredFrom ? engine.disruptions.part(ofRequestFrom: call.began) : nil
  }

  mutating func recordEnd(of call: CallAttempt, _ engine: Engine) {
    if let part = part(of: call, engine) { totals[part].attempts[call.load.number] += 1 }
  }

  /// Counts the request of `call` if it has just been sent to an endpoint of the called service.
  mutating func recordRequest(of call: CallAttempt, _ engine: Engine) {
    guard call.server.service == call.service, part(of: call, engine)?.phase == .normal else {
      return
    }
    let index = call.load.number * serviceCount + call.service
    if served[index].isEmpty { served[index] = engine.plan.regions.map { _ in 0 } }
    served[index][regions[call.server.place]] += 1
  }

  /// Adds `time` to a `leg` of the service that has `call`.
  mutating func add(_ time: SimDuration, to leg: CallLeg, of call: CallAttempt, _ engine: Engine) {
    guard let part = part(of: call, engine) else { return }
    let index = call.load.number * serviceCount + call.server.service
    switch leg {
    case .entry: totals[part].times[index].entry += time
    case .hop: totals[part].times[index].addHop(time, to: regions[call.server.place])
    case .commit: totals[part].times[index].commit += time
    }
  }

  /// Reports the mean time of each leg that has any, in each phase and in each period.
  func finish(_ engine: Engine) {
    for (index, counts) in served.enumerated() {
      let (load, service) = index.quotientAndRemainder(dividingBy: serviceCount)
      let (caller, called) = (engine.plan.loads[load], engine.plan.services[service])
      for (region, count) in counts.enumerated() where count > 0 {
        let reason = engine.plan.reasonForRemoteCalls(of: caller, to: called)
        let kind = region == caller.region ? nil : reason?.rawValue
        let place = engine.plan.labels(region: caller.region, to: region, kind: kind)
        let labels = place.adding(.load, caller.name).adding(.service, called.name)
        engine.emit(.count(.callsServedIn, labels, count))
      }
    }
    for phase in RunPhase.allCases {
      for (labels, mean) in means(in: { $0.phase == phase }, engine.plan) {
        engine.emit(
          phase == .normal
            ? .count(.callLeg, labels, mean) : .countInPhase(.callLeg, labels, mean, phase))
      }
    }
    for position in engine.disruptions.periods.positions {
      for (labels, mean) in means(in: { $0.position == position }, engine.plan) {
        engine.emit(.countInPeriod(.callLeg, labels, mean, position))
      }
    }
  }

  private func means(in isWanted: (RunPart) -> Bool, _ plan: Plan) -> [(Labels, Int64)] {
    let parts = totals.all.filter { isWanted($0.part) }.map(\.value)
    var means: [(Labels, Int64)] = []
    for index in parts.first?.times.indices ?? 0..<0 {
      let (load, service) = index.quotientAndRemainder(dividingBy: serviceCount)
      let attempts = parts.reduce(0) { $0 + $1.attempts[load] }
      func addMean(of leg: CallLeg, to target: Int? = nil, _ time: (Times) -> SimDuration?) {
        let total = parts.reduce(0) { $0 + (time($1.times[index])?.nanoseconds ?? 0) }
        guard total > 0, attempts > 0 else { return }
        let labels = plan.labels(region: plan.loads[load].region, to: target, kind: leg.rawValue)
          .adding(.load, plan.loads[load].name).adding(.service, plan.services[service].name)
        means.append((labels, total / attempts))
      }
      addMean(of: .entry) { $0.entry }
      addMean(of: .commit) { $0.commit }
      for region in plan.regions.indices {
        addMean(of: .hop, to: region) { $0.hops.dropFirst(region).first }
      }
    }
    return means
  }
}
