import Federation
import Plans
import Results
import SimKernel

extension FederationState {
  /// A fault begins or ends. What follows is put down to the newest one in force, and to a member
  /// where it strikes the hub as well.
  mutating func reviewStrikes(_ engine: inout Engine) {
    let center = engine.groupRegion(setup.center)
    let open = engine.plan.regions.indices.compactMap { region in
      engine.faults.strikes[region].flatMap {
        $0.ended == .distantFuture ? Aftermath.Strike(region: region, at: $0.began) : nil
      }
    }
    let newest = open.max { $0.at == $1.at ? $0.region == center : $0.at < $1.at }
    begin(newest ?? engine.recorder.federation.aftermath.strike ?? .init(at: engine.now), &engine)
  }

  /// To be called before `strike` has any effect.
  mutating func begin(_ strike: Aftermath.Strike, _ engine: inout Engine) {
    engine.recorder.federation.aftermath.begin(strike)
    for service in ready.indices where pods.shortSince[service] == nil {
      pods.usual[service] = running(service, &engine)
    }
  }

  /// `cluster`, which has no hub to tell it, takes `peer` for gone.
  mutating func noteLoss(of peer: ClusterID, by cluster: ClusterID, _ engine: inout Engine) {
    let region = engine.groupRegion(peer)
    guard setup.authority == nil, let fault = engine.faults.strikes[region],
      fault.ended == .distantFuture,
      engine.faults.strikes[engine.groupRegion(cluster)]?.ended != .distantFuture,
      noticed.updateValue(fault.began, forKey: FederationLink(origin: peer, importer: cluster))
        != fault.began
    else { return }
    engine.recorder.federation.aftermath.record(
      FailoverWatch.Stage.detected.rawValue, engine.now - fault.began,
      after: .init(region: region, at: fault.began))
  }

  /// Endpoints that no hub places are missing only with their region.
  private func running(_ service: ServiceID, _ engine: inout Engine) -> Int {
    guard let plan = engine.plan.federation?.services[service] else { return 0 }
    if plan.replicas != nil { return ready[service].reduce(0, +) }
    return plan.backends.count { !engine.lostRegions[engine.groupRegion(ClusterID($0.group))] }
  }

  /// Looks whether `service` has fewer pods than before the fault.
  mutating func reviewRun(of service: ServiceID, _ engine: inout Engine) {
    guard let usual = pods.usual[service] else { return }
    if running(service, &engine) >= usual {
      return endLostRun(of: service, at: engine.now, &engine)
    }
    guard pods.shortSince[service] == nil else { return }
    pods.shortSince[service] = .init(
      region: engine.recorder.federation.aftermath.strike?.region, at: engine.now)
  }

  mutating func reviewRuns(_ engine: inout Engine) {
    for service in ready.indices { reviewRun(of: service, &engine) }
  }

  mutating func endLostRun(of service: ServiceID, at end: SimTime, _ engine: inout Engine) {
    guard let since = pods.shortSince.removeValue(forKey: service) else { return }
    engine.recorder.federation.aftermath.record(Harm.lostRun.rawValue, end - since.at, after: since)
  }
}
