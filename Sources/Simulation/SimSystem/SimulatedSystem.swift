import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// The engine together with its clients and federation. It passes every event, member output and
/// finished operation to its owner, and notifies the owners when members or regions fail.
public struct SimulatedSystem {
  /// All kinds of client that need more than the plain reads and writes of a load.
  private static let clientKinds: [any ClientKind.Type] = [
    LeaseClients.self, WatchClients.self, KubernetesClients.self, ServiceClients.self,
    ObjectRequests.self,
  ]

  public var context: ClientContext
  /// The kinds of client that the plan uses.
  var kinds: [any ClientKind] = []
  /// Whether any of them follows every step of a member, of which most only handle a heartbeat.
  private(set) var reportsEveryStep: Bool = true
  /// The ID of each of `kinds`.
  private var kindIDs: [OwnerID] = []
  /// What operators may be waiting for, in the order in which it happened during this event.
  public var notices: [OperatorNotice] = []
  /// The number of faults and steps that keep each region down. Never iterated.
  var regionLosses: [Int: Int] = [:]
  /// Whether a fault or step of the plan starts when a certain index is committed.
  let reportsCommits: Bool
  private let hasFederatedKubernetes: Bool

  public var engine: Engine {
    @_transparent _read { yield context.engine }
    @_transparent _modify { yield &context.engine }
  }

  public init(plan: Plan, seed: UInt64) throws(SetupError) {
    context = try ClientContext(plan: plan, seed: seed)
    hasFederatedKubernetes = plan.federation != nil && !plan.kubernetes.isEmpty
    reportsCommits = plan.waitsForCommits
    for kind in Self.clientKinds where context.engine.plan.loads.contains(where: kind.isUsed) {
      kinds.append(kind.init(&context))
    }
    kindIDs = kinds.map { $0.id }
    reportsEveryStep = kinds.contains { $0.followsEveryStep }
  }

  public mutating func startMembersAndClients() {
    engine.start()
    for load in context.loads.indices {
      let plan = context.loads[load].plan
      if let kind = kinds.firstIndex(where: { type(of: $0).isUsed(by: plan) }) {
        let count = if case .closed(let clients, _) = plan.arrivals { clients } else { 0 }
        context.loads[load].isDrivenByKind = kinds[kind].claimClients(
          of: load, count: count, &context)
      }
      if !context.loads[load].isDrivenByKind { context.scheduleFirstOperations(of: load) }
    }
  }

  public mutating func startLeadersAndFederation() {
    for group in engine.groups {
      let preferred = group.members.first {
        !group.plan(of: $0).isLearner
          && group.plan(of: $0).region == group.plan.preferredLeaderRegion
      }
      guard let preferred = group.plan.preferredLeader.map(group.member(at:)) ?? preferred else {
        continue
      }
      engine.campaign(preferred)
      dispatchPendingWork()
    }
    context.federation?.start(&context.engine)
  }

  /// Passes an event to the clients or to the federation, whichever scheduled it.
  public mutating func handle(_ event: OwnerEvent) {
    if let event = event.payload(as: RequestEvent.self) { return handle(event) }
    if let event = event.payload(as: ConnectionEvent.self) { return handle(event) }
    if let event = event.payload(as: FederationEvent.self) {
      context.federation?.handle(event, &context.engine)
      if case .deferralEnded(_, let cluster) = event {
        context.emit(.namedObjects(.updatesAccepted(cluster)))
      }
    } else {
      let kind = kindIndex(of: event.owner)
      kinds[kind].handle(wrapped: event, &context)
    }
  }

  /// Returns the index in `kinds` of the kind of client that `owner` identifies. It is mutating
  /// only to avoid a copy of `self`.
  mutating func kindIndex(of owner: OwnerID) -> Int {
    guard let index = kindIDs.firstIndex(of: owner) else {
      preconditionFailure("an event or operation has an unregistered owner")
    }
    return index
  }

  @inline(__always) mutating func notifyClients(of change: SystemChange) {
    for index in kinds.indices { kinds[index].handle(change, &context) }
  }

  /// Dispatches the member output, reads and finished operations that owners have left pending.
  public mutating func dispatchPendingWork() {
    if let member = engine.steppedMember { dispatchOutput(of: member) }
    while !context.pendingReads.isEmpty {
      let (id, member) = context.pendingReads.removeFirst()
      engine.read(request: id.request, at: member)
      dispatchOutput(of: member)
    }
    while !context.finishedOperations.isEmpty {
      let (id, outcome) = context.finishedOperations.removeFirst()
      complete(id, outcome)
    }
    if hasFederatedKubernetes, context.federation?.transport.requests.isEmpty == false {
      notifyClients(of: .clusterRequestsQueued)
    }
  }

  public mutating func finish(at end: SimTime) {
    notifyClients(of: .runEnded)
    engine.finish(at: end)
    context.federation?.finish(at: end, context.engine)
  }
}
