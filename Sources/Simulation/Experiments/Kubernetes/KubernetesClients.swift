import FedsimControlPlane
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimSimEngine
import FedsimSimKernel

/// The Kubernetes clusters of a plan. Their API servers are the clients of etcd.
struct KubernetesClients: ClientKind {
  struct Event: EventPayload {
    enum Kind: BitwiseCopyable {
      case wake(ProcessID)
      /// The message in this slot arrives.
      case deliver(UInt32)
      /// TCP sends again what was lost on the path with this index.
      case retransmit(Int32)
      /// etcd's watch events up to this revision reach an API server.
      case cacheUpdate(server: Int16, revision: Int64)
      case tick
    }

    let kind: Kind
    let cluster: Int16

    var digestCode: UInt8 {
      switch kind {
      case .wake: 80
      case .deliver: 81
      case .retransmit: 82
      case .cacheUpdate: 83
      case .tick: 84
      }
    }
  }

  private var clusters: [HostedCluster] = []
  /// The cluster and the request that each etcd operation in flight serves. Never iterated.
  private var operations: [OperationID: (cluster: Int, request: EtcdRequest)] = [:]

  static func isUsed(by load: LoadPlan) -> Bool { load.apiServerZone != nil }

  init(_ context: inout ClientContext) {
    for index in context.engine.plan.kubernetes.indices {
      clusters.append(HostedCluster(index, &context))
      clusters[index].schedule(.tick, at: context.now + .seconds(1), &context)
      flush(index, &context)
    }
  }

  func claimClients(of load: LoadIndex, count: Int, _ context: inout ClientContext) -> Bool { true }

  mutating func handle(_ event: Event, _ context: inout ClientContext) {
    clusters[Int(event.cluster)].handle(event.kind, &context)
    flush(Int(event.cluster), &context)
  }

  /// Carries out what the cluster `index` has asked for.
  private mutating func flush(_ index: Int, _ context: inout ClientContext) {
    clusters[index].carryOutEffects(&context) { id, request in operations[id] = (index, request) }
  }

  mutating func intercept(
    _ id: OperationID, at stage: OperationStage, _ context: inout ClientContext
  ) -> Bool {
    guard case .admitted(let member) = stage, let request = operations[id]?.request else {
      return false
    }
    let key = context.operations[id].key
    let mutation: Mutation
    switch request.operation {
    case .read: return false
    case .put(let value, nil): mutation = .put(key, value)
    case .put(let value, let expected?): mutation = .compareAndSwap(key, expected: expected, value)
    case .delete: mutation = .delete(key)
    case .transaction: preconditionFailure("no cluster has an add-on")
    }
    context.propose(.mutations([mutation]), for: id, at: member)
    return true
  }

  mutating func complete(
    _ id: OperationID, _ operation: Operation, _ outcome: OperationOutcome,
    _ context: inout ClientContext
  ) {
    let (index, request) = operations.take(id)
    // An abandoned request belongs to an API server that is being lost with its region.
    guard outcome != .abandoned else { return }
    let result: EtcdRequest.Outcome =
      outcome == .failed
      ? .failed : operation.isRejected ? .comparisonFailed : .done(operation.revision)
    clusters[index].model.complete(request, result, at: context.now)
    flush(index, &context)
  }

  mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {
    switch change {
    case .memberStepped where context.engine.output.applied.isEmpty: return
    case .memberResponded, .memberCrashed, .faultChanged, .runEnded: return
    default: break
    }
    for index in clusters.indices {
      clusters[index].handle(change, &context)
      flush(index, &context)
    }
  }
}
