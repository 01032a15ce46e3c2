import Federation
import Plans
import RaftHost
import SimKernel
import SimNetwork
import Workloads

extension Services {
  /// The time that an ambassador waits before it tries another place.
  private static let patience = SimDuration.seconds(1)

  /// A client looks a service up, to call it perhaps. It asks unless it still uses the last answer.
  mutating func lookUp(
    _ id: OperationID, _ l: LoadPlace, _ clients: inout Clients,
    _ federation: inout FederationState?, _ engine: inout Engine
  ) {
    let service = clients.loads[l].caller.nextService()
    calls[id] = ServiceCall(service: service, caller: clients.loads[l].caller.nextCaller())
    let (now, m) = (engine.now, clients.endpoint(of: l, &engine))
    if let places = routes(to: service, from: m, l, &clients, &federation, &engine) {
      _ = clients.operations[id.slot]?.beginAttempt(at: m, now)
      return use(places, id, l, &clients, &federation, &engine)
    }
    guard let answer = clients.loads[l].caller.names.answer(of: service.number, at: now) else {
      return clients.attempt(id, l, at: m, &engine)
    }
    _ = clients.operations[id.slot]?.beginAttempt(at: m, now)
    use(answer, id, l, &clients, &federation, &engine)
  }

  /// Returns the places to which the one address of `service` leads from the cluster of member `m`,
  /// as the cluster's nodes know them now (ClusterIP); without an API server they go on with what
  /// they knew. Nil where clients get the addresses themselves: of a headless service or an
  /// ingress, outside of clusters, and where lookups are forwarded.
  private mutating func routes(
    to service: ServiceID, from m: MemberPlace, _ l: LoadPlace, _ clients: inout Clients,
    _ federation: inout FederationState?, _ engine: inout Engine
  ) -> [ServicePlace]? {
    guard let services = engine.plan.federation?.services, service.number < services.count,
      engine.plan.federation?.system.forwardsLookups == false
    else { return nil }
    let final = services[engine.finalService(service)]
    guard !final.isHeadless, final.routes.isEmpty,
      engine.runtimes[m].station.region == clients.loads[l].plan.region
    else { return nil }
    guard engine.members[m].isUp else {
      return clients.loads[l].caller.names.last(of: service.number)
    }
    let (now, places) = (
      engine.now,
      places(
        of: service, at: m, in: clients.loads[l].plan.endpointsIn.map { ClusterID($0) },
        &federation, &engine)
    )
    clients.loads[l].caller.names.keep(places, of: service.number, at: now)
    return places
  }

  /// A client has the answer to its lookup, new or old.
  private mutating func use(
    _ answer: [ServicePlace], _ id: OperationID, _ l: LoadPlace, _ clients: inout Clients,
    _ federation: inout FederationState?, _ engine: inout Engine
  ) {
    if let service = calls[id]?.service {
      for place in answer {
        federation?.noteFailover(
          .found, of: engine.finalService(service), in: ClusterID(place.place),
          by: clients.loads[l].plan.region, &engine)
      }
    }
    guard clients.operations[id.slot]?.kind == .resolve else {
      return connect(id, l, to: answer, &clients, &federation, &engine)
    }
    if clients.operations[id.slot]?.isMeasured == true, let service = calls[id]?.service {
      let region = clients.loads[l].plan.region
      engine.recorder.resolved(
        region: region,
        isLocal: answer.contains { engine.region(ofServicesAt: $0.place) == region },
        goneFor: answer.compactMap { emptyTime(of: service, at: $0.place, &federation, &engine) }
          .max(), at: engine.now)
    }
    clients.ended.append((id, true))
  }

  /// Returns the places of `service`, or of its pods in one cluster, as member `m` knows them.
  mutating func places(
    of service: ServiceID, at m: MemberPlace, in cluster: ClusterID?,
    _ federation: inout FederationState?, _ engine: inout Engine
  ) -> [ServicePlace] {
    guard let services = engine.plan.federation?.services, service.number < services.count else {
      return []
    }
    let outside = services[engine.finalService(service)].outside
    guard outside.isEmpty else {
      return outside.map { ServicePlace(place: engine.groups.count + $0, endpoints: 1) }
    }
    let answer = federation?.endpoints(of: service, at: m, in: cluster, &engine)
    return (answer?.backends ?? []).map {
      ServicePlace(place: $0.cluster.number, endpoints: $0.readyEndpoints)
    }
  }

  /// The answer to a lookup is back: the client goes on with it. False for other operations.
  mutating func connectCall(
    _ id: OperationID, _ clients: inout Clients, _ federation: inout FederationState?,
    _ engine: inout Engine
  ) -> Bool {
    guard let call = calls[id], let answer = call.answer,
      let load = clients.operations[id.slot]?.load
    else { return false }
    clients.loads[load].caller.names.keep(
      answer, of: call.service.number, isNegative: answer.isEmpty, at: engine.now)
    use(answer, id, load, &clients, &federation, &engine)
    return true
  }

  private mutating func connect(
    _ id: OperationID, _ l: LoadPlace, to places: [ServicePlace], _ clients: inout Clients,
    _ federation: inout FederationState?, _ engine: inout Engine
  ) {
    let now = engine.now
    guard let call = calls[id],
      let place = clients.loads[l].caller.choose(
        engine.finalService(call.service), for: call.caller, among: places, tried: call.place,
        at: now)
    else {
      clients.operations[id.slot]?.failure = .noEndpoint
      return clients.ended.append((id, false))
    }
    calls[id]?.answer = places
    calls[id]?.place = place
    let time = emptyTime(of: call.service, at: place, &federation, &engine) ?? call.goneFor
    calls[id]?.goneFor = time
    send(id, .arrived, l, &clients, &engine)
    if clients.loads[l].caller.outliers != nil, call.attempt == 0 {
      engine.agenda.schedule(
        .called(id, .overdue, attempt: 0), at: now + Self.patience, .client,
        actor: engine.actors.clients(of: l))
    }
  }

  /// The time for which no endpoint of `service` has been at `place`; nil if there is one.
  private mutating func emptyTime(
    of service: ServiceID, at place: Int, _ federation: inout FederationState?,
    _ engine: inout Engine
  ) -> SimDuration? {
    guard readyEndpoints(of: service, at: place, &federation, &engine) == 0 else { return nil }
    let final = engine.finalService(service)
    let empty =
      place < engine.groups.count ? federation?.pods.emptySince[final][ClusterID(place)] : nil
    return engine.now
      - (empty ?? engine.faults.beganIn[engine.region(ofServicesAt: place)] ?? engine.now)
  }

  mutating func advance(
    call id: OperationID, _ step: CallStep, attempt: UInt8, _ clients: inout Clients,
    _ federation: inout FederationState?, _ engine: inout Engine
  ) {
    // A proxy that went on does not wait for its first try.
    guard let call = calls[id], call.attempt == attempt, let place = call.place,
      let l = clients.operations[id.slot]?.load
    else { return }
    switch step {
    case .arrived: serve(id, call, at: place, l, &clients, &federation, &engine)
    case .passedOn:
      let isThere = clients.loads[l].caller.behind[engine.finalService(call.service)].map {
        readyEndpoints(of: $0, at: call.behind ?? place, &federation, &engine) > 0
      }
      if isThere != true { clients.operations[id.slot]?.failure = .unavailable }
      send(id, .answered, l, &clients, &engine)
    case .answered:
      if readyEndpoints(of: call.service, at: place, &federation, &engine) > 0 {
        send(id, .returned, l, &clients, &engine)
      }
    case .returned: end(id, call, at: place, l, &clients, &federation, &engine)
    case .overdue:
      let now = engine.now
      clients.loads[l].caller.outliers?.failed(place, at: now)
      _ = tryElsewhere(id, call, l, &clients, &federation, &engine)
    }
  }

  /// A call reached its place. Where nobody is left, the connection is refused; an ingress looks up
  /// who is behind it.
  private mutating func serve(
    _ id: OperationID, _ call: ServiceCall, at place: Int, _ l: LoadPlace, _ clients: inout Clients,
    _ federation: inout FederationState?, _ engine: inout Engine
  ) {
    let now = engine.now
    guard readyEndpoints(of: call.service, at: place, &federation, &engine) > 0 else {
      clients.operations[id.slot]?.failure = .refused
      return send(id, .returned, l, &clients, &engine)
    }
    guard let behind = clients.loads[l].caller.behind[engine.finalService(call.service)] else {
      return send(id, .returned, l, &clients, &engine)
    }
    let known = places(
      of: behind, at: federation?.readsFrom[ClusterID(place)] ?? MemberPlace(0), in: nil,
      &federation, &engine)
    guard
      let next = clients.loads[l].caller.choose(
        engine.finalService(behind), for: .ingress(place), among: known, at: now)
    else {
      clients.operations[id.slot]?.failure = .unavailable
      return send(id, .returned, l, &clients, &engine)
    }
    calls[id]?.behind = next
    let time = emptyTime(of: behind, at: next, &federation, &engine) ?? call.goneFor
    calls[id]?.goneFor = time
    send(id, .passedOn, l, &clients, &engine)
  }

  private mutating func end(
    _ id: OperationID, _ call: ServiceCall, at place: Int, _ l: LoadPlace, _ clients: inout Clients,
    _ federation: inout FederationState?, _ engine: inout Engine
  ) {
    let now = engine.now
    guard clients.operations[id.slot]?.failure == nil else {
      clients.loads[l].caller.outliers?.failed(place, at: now)
      if !tryElsewhere(id, call, l, &clients, &federation, &engine) {
        clients.ended.append((id, false))
      }
      return
    }
    clients.loads[l].caller.outliers?.succeeded(place)
    let final = engine.finalService(call.service)
    federation?.noteFailover(
      .reached, of: engine.finalService(clients.loads[l].caller.behind[final] ?? final),
      in: ClusterID(call.behind ?? place), by: clients.loads[l].plan.region, &engine)
    clients.ended.append((id, true))
  }

  /// A proxy tries another place once, if there is one.
  private mutating func tryElsewhere(
    _ id: OperationID, _ call: ServiceCall, _ l: LoadPlace, _ clients: inout Clients,
    _ federation: inout FederationState?, _ engine: inout Engine
  ) -> Bool {
    guard clients.loads[l].caller.outliers != nil, call.attempt == 0, let answer = call.answer,
      answer.contains(where: { $0.place != call.place })
    else { return false }
    calls[id]?.attempt = 1
    clients.operations[id.slot]?.failure = nil
    connect(id, l, to: answer, &clients, &federation, &engine)
    return true
  }

  /// Sends a call, or its answer, on to where `step` is.
  private mutating func send(
    _ id: OperationID, _ step: CallStep, _ l: LoadPlace, _ clients: inout Clients,
    _ engine: inout Engine
  ) {
    guard let call = calls[id], let place = call.place else { return }
    let (client, outer) = (clients.loads[l].plan.region, engine.region(ofServicesAt: place))
    let inner = call.behind.map { engine.region(ofServicesAt: $0) } ?? outer
    let caller = clients.loads[l].caller
    let (from, to, path): (Int, Int, PathID) =
      switch step {
      case .passedOn: (outer, inner, caller.ingressPaths[place][call.behind ?? place].there)
      case .answered: (inner, outer, caller.ingressPaths[place][call.behind ?? place].back)
      case .returned: (outer, client, caller.paths[place].back)
      case .arrived, .overdue: (client, outer, caller.paths[place].there)
      }
    engine.recorder.sent(.client, from: from, to: to, bytes: Engine.requestBytes, at: engine.now)
    guard
      case .arrives(let time) = engine.network.send(
        on: path, bytes: Engine.requestBytes, at: engine.now)
    else { return }
    engine.agenda.schedule(
      .called(id, step, attempt: call.attempt), at: time, .client,
      actor: engine.actors.clients(of: l))
  }

  /// The number of endpoints of `service` at `place` that really serve.
  mutating func readyEndpoints(
    of service: ServiceID, at place: Int, _ federation: inout FederationState?,
    _ engine: inout Engine
  ) -> Int {
    if engine.lostRegions[engine.region(ofServicesAt: place)] { return 0 }
    guard place < engine.groups.count else { return 1 }
    return federation?.ready[engine.finalService(service)][ClusterID(place)] ?? 0
  }
}
