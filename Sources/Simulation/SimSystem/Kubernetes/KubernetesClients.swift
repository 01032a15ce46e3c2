import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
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
      /// etcd's leader is told of the Lease renewals that have been skipped.
      case storeRenewals
      /// An event of the GitOps controller in the cluster.
      case gitOps(GitOpsHost.Event)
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
      case .gitOps: 85
      case .storeRenewals: 86
      }
    }
  }

  private var clusters: [HostedCluster] = []
  /// The index in `clusters` of each etcd cluster that has one.
  private var indexes: IndexedTable<ClusterID, Int?>
  /// The link of each cluster to the federation; empty without one.
  private var links: [MemberLink] = []
  private var gitOps: GitOpsHost?
  private var meter: DeliveryMeter
  /// The cluster and the request that each etcd operation in flight serves. Never iterated.
  private var operations: [OperationID: (cluster: Int, request: EtcdRequest)] = [:]

  static func isUsed(by load: LoadPlan) -> Bool { load.apiServerZone != nil }

  init(_ context: inout ClientContext) {
    let plan = context.engine.plan
    indexes = IndexedTable(
      plan.groups.indices.map { group in plan.kubernetes.firstIndex { $0.group == group } })
    meter = DeliveryMeter(context)
    for index in plan.kubernetes.indices {
      clusters.append(HostedCluster(index, &context))
      clusters[index].schedule(.tick, at: context.now + .seconds(1), &context)
      if context.isFederated { links.append(MemberLink(clusters[index], plan)) }
      flush(index, &context)
    }
    guard let settings = plan.gitOps else { return }
    gitOps = GitOpsHost(settings, &clusters, &context)
    flushAll(&context)
  }

  func claimClients(of load: LoadIndex, count: Int, _ context: inout ClientContext) -> Bool { true }

  mutating func handle(_ event: Event, _ context: inout ClientContext) {
    let index = Int(event.cluster)
    if case .gitOps(let event) = event.kind {
      gitOps?.handle(event, in: index, &clusters, &context)
      return flushAll(&context)
    }
    clusters[index].handle(event.kind, &context)
    flush(index, &context)
    guard case .tick = event.kind else { return }
    if !links.isEmpty {
      links[index].refresh(&clusters[index], &context)
      flush(index, &context)
    }
    if gitOps?.follow(in: index, &clusters, &context) == true { flushAll(&context) }
    guard index == 0 else { return }
    gitOps?.push(&clusters, &context)
    let blocked = meter.sample(clusters, gitOps, context)
    if !blocked.isEmpty { context.emit(.deliveryBlocked(blocked)) }
  }

  /// Carries out what the cluster `index` has asked for.
  private mutating func flush(_ index: Int, _ context: inout ClientContext) {
    clusters[index].carryOutEffects(&context) { id, request in operations[id] = (index, request) }
    guard !clusters[index].addOnEvents.isEmpty else { return }
    while !clusters[index].addOnEvents.isEmpty {
      let event = clusters[index].addOnEvents.removeFirst()
      if case .leading(let machine, let isLeading) = event {
        clusters[index].setLeading(isLeading, on: machine, at: context.now)
      }
      if !links.isEmpty { links[index].handle(event, &clusters[index], &context) }
      gitOps?.handle(event, from: index, &clusters, &context)
    }
    if gitOps == nil { flush(index, &context) } else { flushAll(&context) }
  }

  private mutating func flushAll(_ context: inout ClientContext) {
    for index in clusters.indices { flush(index, &context) }
  }

  /// Passes the federation's requests to their clusters, including those that they cause.
  private mutating func deliverRequests(_ context: inout ClientContext) {
    while context.federation?.transport.requests.isEmpty == false,
      let (cluster, request) = context.federation?.transport.requests.removeFirst()
    {
      guard let index = indexes[cluster] else { preconditionFailure("a request has no cluster") }
      links[index].handle(request, &clusters[index], at: context.now)
      flush(index, &context)
    }
  }

  mutating func intercept(
    _ id: OperationID, at stage: OperationStage, _ context: inout ClientContext
  ) -> Bool {
    guard case .admitted(let member) = stage, let request = operations[id]?.request else {
      return false
    }
    guard let command = request.command(for: context.operations[id].key) else { return false }
    if case .transaction = request.operation {
      // It stands for one call for each object, so etcd's limits on a request do not apply.
      context.engine.propose(command, request: id.request, at: member)
    } else {
      context.propose(command, for: id, at: member)
    }
    return true
  }

  mutating func complete(
    _ id: OperationID, _ operation: Operation, _ outcome: OperationOutcome,
    _ context: inout ClientContext
  ) {
    let (index, request) = operations.take(id)
    if outcome != .succeeded {
      context.heldWrites[id]?.command = request.command(for: operation.key)
    }
    // An abandoned request belongs to an API server that is being lost with its region.
    guard outcome != .abandoned else { return }
    let result: EtcdRequest.Outcome =
      outcome == .failed
      ? .failed : operation.isRejected ? .comparisonFailed : .done(operation.revision)
    clusters[index].model.complete(request, result, at: context.now)
    flush(index, &context)
  }

  var followsEveryStep: Bool { false }

  mutating func handle(_ change: SystemChange, _ context: inout ClientContext) {
    switch change {
    case .memberStepped(let member):
      let hasApplied = !context.engine.output.applied.isEmpty
      let hasNewRole = !context.engine.output.roleChanges.isEmpty
      guard hasApplied || hasNewRole, let index = indexes[context.engine.cluster(of: member)]
      else { return }
      if hasNewRole { clusters[index].resumeRenewals(&context) }
      if hasApplied { clusters[index].handleAppliedEntries(at: member, &context) }
      return flush(index, &context)
    case .operatorActs, .memberCrashed:
      for index in clusters.indices where clusters[index].skipping != nil {
        clusters[index].resumeRenewals(&context)
        flush(index, &context)
      }
      return
    case .connectionChanged(let client):
      let load = context.clients[client].load
      guard let index = indexes[context.loads[load].cluster],
        let server = clusters[index].loads.firstIndex(of: load)
      else { return }
      return clusters[index].updateWatch(of: server, &context)
    case .clusterRequestsQueued: return deliverRequests(&context)
    case .runEnded:
      for index in clusters.indices where clusters[index].skipping != nil {
        clusters[index].chargeSkippedRenewals(&context)
        flush(index, &context)
      }
      for index in clusters.indices {
        for report in clusters[index].model.unfinishedCommands {
          context.emit(.kubernetes(cluster: index, report))
        }
      }
      gitOps?.finish(context.engine)
      return meter.finish(context.engine)
    case .rolloutDue(let step) where context.engine.plan.steps[step].route == .git:
      gitOps?.commit(step, &clusters, &context)
    case .memberResponded, .faultChanged: return
    default: break
    }
    for index in clusters.indices {
      clusters[index].handle(change, &context)
      flush(index, &context)
      if !links.isEmpty {
        links[index].refresh(&clusters[index], &context)
        flush(index, &context)
      }
    }
  }
}

extension EtcdRequest {
  /// Returns what a member proposes for the request, whose object has `key`; nil for a read.
  fileprivate func command(for key: KeyID) -> Command? {
    switch operation {
    case .read: nil
    case .put(let value, nil): .mutations([.put(key, value)])
    case .put(let value, let expected?):
      .mutations([.compareAndSwap(key, expected: expected, value)])
    case .delete: .mutations([.delete(key)])
    case .transaction(let all): .mutations(all)
    }
  }
}
