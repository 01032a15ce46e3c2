import Federation
import KeyValue
import Plans
import RaftHost
import Results
import SimKernel

extension FederationState {
  /// Clusters that do not export a service from the start will.
  mutating func scheduleExports(_ engine: inout Engine) {
    for (service, plan) in (engine.plan.federation?.services ?? []).enumerated() {
      for cluster in plan.exportedAt.keys.sorted() {
        guard let time = plan.exportedAt[cluster] else { continue }
        engine.agenda.schedule(
          .exported(service: ServiceID(service), cluster: ClusterID(cluster)), at: .zero + time,
          .control, actor: engine.actors.agents(of: ClusterID(cluster)))
      }
    }
  }

  mutating func export(_ service: ServiceID, from cluster: ClusterID, _ engine: inout Engine) {
    let counter = versions[service][cluster] + 1
    versions[service][cluster] = counter
    let mutations = directory.export(
      service, from: cluster, readyEndpoints: ready[service][cluster], counter: counter)
    engine.proposeAside(.mutations(mutations), request: .none, at: readsFrom[cluster])
  }

  /// The endpoint controller of `cluster` writes what is ready now.
  private mutating func publish(_ service: ServiceID, _ cluster: ClusterID, _ engine: inout Engine)
  {
    let counter = versions[service][cluster] + 1
    versions[service][cluster] = counter
    let mutations = directory.publish(
      service, from: cluster, readyEndpoints: ready[service][cluster], counter: counter)
    guard !mutations.isEmpty else { return }
    engine.proposeAside(.mutations(mutations), request: .none, at: readsFrom[cluster])
  }

  /// A fault changes how many endpoints are ready; the controller follows at once.
  mutating func setEndpoints(
    _ service: ServiceID, _ cluster: ClusterID, ready: Int, _ engine: inout Engine
  ) {
    let since = ready > 0 ? nil : pods.emptySince[service][cluster] ?? engine.now
    self.ready[service][cluster] = ready
    pods.emptySince[service][cluster] = since
    reviewRun(of: service, &engine)
    if let key = engine.story?.key, pods.services[key] == service {
      tellOfPods(.running(pods: ready), in: cluster, &engine)
    }
    publish(service, cluster, &engine)
  }

  /// `cluster` restarts, and with it, in some systems, goes what it knew of the services of others.
  mutating func forgetServices(in cluster: ClusterID, _ engine: inout Engine) {
    guard engine.plan.federation?.system.forgetsServices == true else { return }
    let origins = engine.groups.indices.filter { origin in
      setup.source(ofCopiesFrom: origin, at: cluster) == origin
        && ready.indices.contains { ready[$0][origin] > 0 }
    }
    forgotten[cluster] = (ClusterSet(origins), engine.now)
  }

  /// `cluster` has a list of `origin`, or the run is over.
  mutating func learnServices(
    of origin: ClusterID, in cluster: ClusterID, at time: SimTime, _ engine: inout Engine
  ) {
    guard let (origins, since) = forgotten[cluster], origins.contains(origin) else { return }
    forgotten[cluster]?.origins.remove(origin)
    engine.recorder.federation.aftermath.record(
      Harm.forgotten.rawValue, time - since,
      after: .init(region: engine.groupRegion(cluster), at: since))
  }

  /// Returns the answer of member `m` to a lookup of `service`, or of its pods in `cluster`.
  mutating func endpoints(
    of service: ServiceID, at m: MemberPlace, in cluster: ClusterID?, _ engine: inout Engine
  ) -> ServiceAnswer {
    let g = engine.runtimes[m].group
    let unknown = forgotten[g]?.origins ?? ClusterSet()
    if let cluster {
      if unknown.contains(cluster) { return .nxdomain }
      return directory.resolve(
        engine.finalService(service), in: cluster, view: engine.members[m].store)
    }
    let treatment = engine.plan.federation?.staleEndpoints ?? .keep
    let isWithdrawn = treatment != .keep
    let final = engine.finalService(service)
    let isHeadless = engine.plan.federation?.services[final].isHeadless == true
    let choice = (isHeadless ? engine.plan.federation?.headlessChoice : nil) ?? choice
    let lost = isWithdrawn ? planes[g].unheardSources(at: engine.now) : ClusterSet()
    var answer = directory.resolve(
      final, from: g, view: engine.members[m].store, choice: choice, lost: lost,
      trustsLosses: treatment == .withdrawAll, unknown: unknown)
    if engine.plan.federation?.system.takesClustersAlike == true, !isHeadless,
      case .endpoints(let backends) = answer
    {
      answer = .endpoints(
        backends.map { ServiceBackend(cluster: $0.cluster, readyEndpoints: 1) })
    }
    if isWithdrawn { checkWithdrawal(answer, lost: lost, in: g, &engine) }
    if engine.story != nil {
      tellLookup(of: final, lost: lost, in: g, &engine)
    }
    return answer
  }
}
