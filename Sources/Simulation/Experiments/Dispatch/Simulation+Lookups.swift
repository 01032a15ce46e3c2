import Federation
import Plans
import RaftHost
import SimKernel

// Where each cluster knows its own services alone, lookups go on to the servers of the others.
extension Simulation {
  /// Member `m` answers the lookup from what its cluster knows, or passes it on to who knows more.
  mutating func lookUp(_ id: OperationID, at m: MemberPlace) {
    guard let service = services.calls[id]?.service, let operation = clients.operations[id.slot]
    else { return }
    var cluster = clients.loads[operation.load].plan.endpointsIn.map { ClusterID($0) }
    let isForwarding = engine.plan.federation?.system.forwardsLookups == true
    let isForElsewhere = cluster.map { $0 != engine.runtimes[m].group } ?? false
    if isForwarding { cluster = engine.runtimes[m].group }
    let known =
      isForwarding && isForElsewhere
      ? [] : services.places(of: service, at: m, in: cluster, &federation, &engine)
    services.calls[id]?.answer = known
    if isForwarding, operation.forwarder == nil {
      services.calls[id]?.clustersAsked = 0
      if forwardLookup(id, from: m) { return }
    }
    answer(id, from: m)
  }

  /// The answer of another cluster is back at the member that forwarded the request. A lookup that
  /// found nothing there goes on to the next.
  mutating func takeForwarded(_ id: OperationID, isFailure: Bool) {
    if let m = clients.operations[id.slot]?.forwarder, services.calls[id] != nil,
      clients.servingMember(of: id) != nil, engine.members[m].isUp, forwardLookup(id, from: m)
    {
      return
    }
    clients.passOn(id, isFailure: isFailure, &engine)
  }

  /// Member `m` asks the next cluster for a lookup that came to nothing so far: the one that is
  /// meant, or those that have the service, from the nearest on. One that is known to be gone is
  /// left out. False if there is none.
  private mutating func forwardLookup(_ id: OperationID, from m: MemberPlace) -> Bool {
    guard let call = services.calls[id], call.answer?.isEmpty != false,
      let l = clients.operations[id.slot]?.load
    else { return false }
    let g = engine.runtimes[m].group
    let candidates =
      clients.loads[l].plan.endpointsIn.map { [ClusterID($0)].filter { $0 != g } }
      ?? federation?.directory.clusters(of: engine.finalService(call.service), beside: g) ?? []
    let isWatched = engine.plan.federation?.staleEndpoints != .keep
    let gone = isWatched ? federation?.planes[g].unheardSources(at: engine.now) : nil
    for number in candidates.indices.dropFirst(call.clustersAsked)
    where gone?.contains(candidates[number]) != true {
      services.calls[id]?.clustersAsked = number + 1
      clients.operations[id.slot]?.isAnswered = false
      clients.operations[id.slot]?.failure = nil
      forward(id, from: m, to: candidates[number])
      return true
    }
    return false
  }
}
