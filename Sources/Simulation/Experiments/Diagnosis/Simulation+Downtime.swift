import Federation
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import SimNetwork
import Workloads

// Finds out what the clients of a region are waiting for while none of their requests succeeds.
extension Simulation {
  /// Gaps shorter than this are not examined. They are attributed to the first stage found later.
  private static let shortestGap: SimDuration = .milliseconds(100)

  /// Updates the stage of every region whose clients have been without an answer for a while.
  mutating func sampleDowntime() {
    let now = engine.now
    for number in 0..<clients.loads.count {
      let load = LoadPlace(number)
      let (cluster, region) = (engine.recorder.groupOfLoad[load], clients.loads[load].plan.region)
      for scope in RegionOutages.Scope.allCases {
        guard let start = engine.recorder.outages[cluster][region][scope].gapStart,
          now - start >= Self.shortestGap,
          var request = engine.recorder.outages[cluster][region][scope].newest, request.load == load
        else { continue }
        if clients.servingMember(of: request.id) != nil,
          let operation = clients.operations[request.id.slot]
        {
          request.update(from: operation, call: services.calls[request.id])
        }
        let wait = DowntimeTally.Wait(stage: stage(of: request), member: request.member)
        engine.recorder.outages[cluster][region][scope].enter(wait, at: now)
      }
    }
  }

  /// Returns what keeps `request`, the newest of its region, from succeeding.
  private mutating func stage(of request: RequestSnapshot) -> DowntimeStage {
    switch request.failure {
    case .noEndpoint, .unavailable: return .noEndpoints
    case .etcd, .tooLargeToSend, .notOwner, .notFound: return .rejected
    default: break
    }
    if let service = request.calledService {
      guard request.isEndpointDead else { return .unreachable }
      return isRunning(service) ? .deadEndpoints : .noEndpoints
    }
    let (m, load) = (request.member, request.load)
    let cluster = engine.runtimes[m].group
    let needsLeader = !request.kind.isSerializableRead && !request.kind.namesService
    let entry = request.forwarder ?? m
    let hasAlternative = clients.loads[load].endpoints.members.contains { other in
      other != entry && canServe(other, load, needsLeader: needsLeader)
    }
    let canFailOver = hasAlternative && clients.loads[load].plan.failsOver
    if needsLeader, engine.groups[cluster].leadership.leader == nil, !canFailOver {
      return leaderlessStage(of: cluster)
    }
    if !canServe(entry, load, needsLeader: needsLeader && entry == m) {
      if hasAlternative { return .clientTimeout }
      if engine.runtimes[entry].startsAt != nil { return .startUp }
      let isPinned =
        clients.loads[load].endpoints.members.count < engine.groups[cluster].members.count
      return isPinned ? .pinnedMember : .unreachable
    }
    if entry != m, let path = federation?.path(from: engine.runtimes[entry].group, to: cluster),
      engine.network.isCut(path) || !engine.members[m].isUp
    {
      return .unreachable
    }
    if needsLeader, engine.members[m].node.lead == .none {
      return engine.members[m].options.preVote ? .election : .forcedElection
    }
    if engine.runtimes[m].catchingUp != nil { return .catchUp }
    if engine.members[m].backendHeldUntil > engine.now { return .backendBlocked }
    if needsLeader, let leader = engine.groups[cluster].leadership.leader,
      request.sent < engine.runtimes[leader].electedAt ?? .zero
    {
      return .lostRequest
    }
    if request.failure != nil { return .clientPause }
    return request.sent < engine.faults.lastHeal ? .lostRequest : .slowRequests
  }

  /// Returns whether `service` has a ready endpoint anywhere.
  private mutating func isRunning(_ service: ServiceID) -> Bool {
    let outside = engine.plan.federation?.services[engine.finalService(service)].outside ?? []
    let places = Array(0..<engine.groups.count) + outside.map { engine.groups.count + $0 }
    return places.contains {
      services.readyEndpoints(of: service, at: $0, &federation, &engine) > 0
    }
  }

  /// Returns whether member `m` would answer a request of `load` now.
  private mutating func canServe(_ m: MemberPlace, _ load: LoadPlace, needsLeader: Bool) -> Bool {
    guard clients.canReach(m, load, &engine), !engine.runtimes[m].isPaused else { return false }
    guard needsLeader else { return true }
    guard let leader = engine.groups[engine.runtimes[m].group].leadership.leader else {
      return false
    }
    return !engine.members[m].node.isLearner && engine.areConnected(leader, m)
  }

  /// Returns why `cluster` has no leader that a majority can reach.
  private mutating func leaderlessStage(of cluster: ClusterID) -> DowntimeStage {
    let members = engine.groups[cluster].members
    guard members.contains(where: { engine.isReachable($0, in: cluster) }) else {
      return members.contains { engine.runtimes[$0].startsAt != nil } ? .startUp : .noQuorum
    }
    return engine.groups[cluster].elections.stage
  }
}

/// The state of a request, kept so that it can still be examined after the request has failed.
struct RequestSnapshot: Sendable {
  let id: OperationID
  let load: LoadPlace
  let kind: LoadPlan.Operation
  private(set) var member: MemberPlace
  private(set) var forwarder: MemberPlace?
  private(set) var sent: SimTime = .zero
  private(set) var failure: RequestFailure?
  /// The service, once one of its endpoints has been called.
  private(set) var calledService: ServiceID?
  private(set) var isEndpointDead: Bool = false

  init(_ id: OperationID, _ operation: Operation) {
    (self.id, load, kind, member) = (id, operation.load, operation.kind, operation.member)
  }

  mutating func update(from operation: Operation, call: ServiceCall?) {
    (member, forwarder) = (operation.member, operation.forwarder)
    (sent, failure) = (operation.way.sent, operation.failure)
    calledService = call?.place == nil ? nil : call?.service
    isEndpointDead = call?.goneFor != nil
  }
}
