import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// The clients of the steps that name an object or a service. Each step is at most one ordinary
/// operation, which is never repeated. This kind also tells the observers when stores have changed.
struct ObjectRequests: ClientKind {
  /// This kind has no timers of its own.
  enum Event: EventPayload {
    var digestCode: UInt8 { switch self {} }
  }

  /// The event that ends the step of each operation in flight. Never iterated.
  private var endings: [OperationID: OperatorEvent] = [:]

  static func isUsed(by load: LoadPlan) -> Bool { load.isClientOfSteps }

  init(_ context: inout ClientContext) {}

  mutating func claimClients(of load: LoadIndex, count: Int, _ context: inout ClientContext) -> Bool
  { true }

  mutating func handle(_ event: Event, _ context: inout ClientContext) {}

  mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {
    switch change {
    case .requestDue(let step, let token): send(step, token: token, &context)
    case .memberResponded(let member), .memberCrashed(let member, _):
      context.emit(.namedObjects(.memberChanged(member)))
    case .faultChanged, .regionChanged: context.emit(.namedObjects(.faultChanged))
    case .clusterRebuilt(let cluster, _): context.emit(.namedObjects(.clusterRebuilt(cluster)))
    default: break
    }
  }

  private mutating func send(_ step: Int, token: UInt32, _ context: inout ClientContext) {
    let plan = context.engine.plan
    guard let request = plan.steps[step].request,
      let load = plan.loads.firstIndex(of: request.client).map(LoadIndex.init)
    else { preconditionFailure("a step's request has no client") }
    let kind: LoadPlan.Operation
    switch request.action {
    case .put, .export: kind = .put
    case .get: kind = .linearizableGet
    case .delete, .withdraw: kind = .delete
    case .resolve:
      // A cluster's nodes have its endpoints, so a lookup sends nothing to etcd.
      context.emit(.namedObjects(.resolved(step: step)))
      return end(with: .step(step, token: token), &context)
    }
    guard let key = key(of: request, context) else { preconditionFailure("a step has no object") }
    let value = Value(
      identity: StepVersion.identity(ofStep: step),
      sizeInBytes: request.object.kind.defaultPayloadBytes)
    let operation = context.begin(kind, of: load, key: key, value: value, owner: id)
    endings[operation] = .step(step, token: token)
    context.send(operation, to: member(for: load, context))
    context.emit(.namedObjects(.requestSent(step: step, operation)))
  }

  private func key(of request: ObjectRequest, _ context: ClientContext) -> KeyID? {
    let (cluster, keys) = (ClusterID(request.group), context.engine.keys)
    guard let service = request.service else {
      return keys.namedKey(request.object).map { keys.key($0, writtenIn: cluster) }
    }
    return context.federation?.directory.keys(of: ServiceID(service), in: cluster).first
  }

  /// Returns the nearest voter that accepts a connection, as a new client would find it, or the
  /// nearest member if none does.
  private func member(for load: LoadIndex, _ context: ClientContext) -> MemberIndex {
    let members = context.clients[load.client].endpoints.members
    return members.first {
      context.canConnect(load.client, to: $0) && !context.engine.members[$0].node.isLearner
    } ?? members[0]
  }

  mutating func intercept(
    _ id: OperationID, at stage: OperationStage, _ context: inout ClientContext
  ) -> Bool {
    guard case .admitted(let member) = stage else { return false }
    let step = StepVersion.step(of: context.operations[id].value.identity)
    if let request = context.engine.plan.steps[step].request, let service = request.service,
      let mutations = context.federation?.transaction(for: request, of: ServiceID(service))
    {
      context.propose(.mutations(mutations), for: id, at: member)
      return true
    }
    // Where all clusters write, a deletion is a version that defeats concurrent ones. Deleting an
    // object that the cluster does not show must not do that, so it changes nothing, as in etcd.
    guard context.operations[id].kind == .delete,
      let object = context.engine.keys.sharedObjectNumber(of: context.operations[id].key),
      context.federation?.shared?.visibleUpdates(of: object, in: context.engine.cluster(of: member))
        .isEmpty == true
    else { return false }
    context.propose(.txn(TxnRequest(success: [])), for: id, at: member)
    return true
  }

  mutating func complete(
    _ id: OperationID, _ operation: Operation, _ outcome: OperationOutcome,
    _ context: inout ClientContext
  ) {
    end(with: endings.take(id), &context)
  }

  private func end(with event: OperatorEvent, _ context: inout ClientContext) {
    context.engine.schedule(event, at: context.now, .control, actor: context.engine.operatorActor)
  }
}
