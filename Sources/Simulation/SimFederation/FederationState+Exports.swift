import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

// The exports that steps make, and how the clusters' knowledge of exports differs from the truth.
extension FederationState {
  /// Returns the transaction with which a step exports or withdraws `service`.
  public mutating func transaction(for request: ObjectRequest, of service: ServiceID) -> [Mutation]
  {
    let cluster = ClusterID(request.group)
    return request.action == .export
      ? discovery.export(service, from: cluster, ready: request.endpoints)
      : directory.keys(of: service, in: cluster).map { .delete($0) }
  }

  /// Starts or stops the endpoints of a step's export, if `change` commits or deletes one.
  @inline(never) mutating func applyIfExportOfStep(_ change: AppliedChange, _ engine: inout Engine)
  {
    guard let service = discovery.exportsOfSteps[change.key] else { return }
    let (cluster, store) = (change.cluster, engine.members[change.member].store)
    let count = directory.readyEndpoints(of: service, in: cluster, seenBy: store)
    if !isExported(service, from: cluster, engine) {
      // Withdrawing an export that does not exist changes nothing.
      guard count != nil else { return }
      discovery.recordCreation(of: service, in: cluster, at: engine.now)
    }
    pods.members[service][cluster].stepExport = count.map { .exported(endpoints: $0) } ?? .withdrawn
    if count != nil, let limit = pods.members[service][cluster].faultCounts.min() {
      setEndpoints(service, cluster, ready: limit, &engine)
    } else {
      setRunningPods(count ?? 0, of: service, in: cluster, &engine)
    }
  }

  /// Returns whether `cluster`, which backs `service`, exports it now.
  public func isExported(_ service: ServiceID, from cluster: ClusterID, _ engine: Engine) -> Bool {
    if let export = pods.members[service][cluster].stepExport { return export != .withdrawn }
    let own = plan.services[service]
    return own.backend(in: cluster.number)?.isDeclared != false
      && .zero + (own.exportedAt[cluster.number] ?? .zero) <= engine.now
  }

  /// Returns whether any cluster exports `service`, or has withdrawn its export.
  public func hasBeenExported(_ service: ServiceID, _ engine: Engine) -> Bool {
    directory.clusters(of: service).contains {
      pods.members[service][$0].stepExport != nil || isExported(service, from: $0, engine)
    }
  }

  /// Returns the clusters that really export ready endpoints of `service` now.
  public func exporters(of service: ServiceID, _ engine: Engine) -> [ClusterID] {
    directory.clusters(of: service).filter {
      ready[service][$0] > 0 && !engine.isRegionLost(of: $0)
        && isExported(service, from: $0, engine)
    }
  }

  /// Returns whether the federation is meant to copy the export of `exporter` to `cluster`.
  public func sharesExport(
    of service: ServiceID, from exporter: ClusterID, with cluster: ClusterID, _ engine: Engine
  ) -> Bool {
    guard exporter != cluster, let key = directory.keys(of: service, in: exporter).first else {
      return true
    }
    return replication.ledger.isPlaced(key, at: ReplicaID(cluster))
  }

  /// Returns the endpoints of `service` that strips and traces show for `member`: all that it knows
  /// if steps name the service, and otherwise those that a lookup selects.
  public func shownEndpoints(of service: ServiceID, at member: MemberIndex, _ engine: Engine)
    -> ServiceAnswer
  {
    let local = engine.cluster(of: member)
    return discovery.resolve(
      service, from: local, omitting: withdrawnClusters(in: local, engine),
      engine.members[member].store, choice: plan.services[service].isNamedBySteps ? .all : nil)
  }

  /// Returns why `member` wrongly lists or omits the endpoints that `exporter` has of `service`, as
  /// the name of a `LagCause` or a `Blocker`.
  public func causeOfWrongAnswer(
    about exporter: ClusterID, of service: ServiceID, at member: MemberIndex, _ engine: Engine
  ) -> String {
    let (local, store) = (engine.cluster(of: member), engine.members[member].store)
    let isWithdrawn = withdrawnClusters(in: local, engine).contains(exporter)
    if engine.isRegionLost(of: exporter) {
      let detection: Blocker = plan.peerHealth == nil ? .watchTimeout : .peerProbes
      return (plan.staleEndpoints == .keep || isWithdrawn ? .keptEndpoints : detection).rawValue
    }
    guard engine.members[member].isUp else { return Blocker.frozenRoutes.rawValue }
    let keys = directory.keys(of: service, in: exporter)
    let lacksChange = keys.contains {
      replication.ledger.oldestMissingVersion(of: $0, at: ReplicaID(local)) != nil
    }
    if exporter != local, lacksChange || discovery.hasForgotten(exporter, in: local) {
      return causeOfStaleness(of: keys, in: local, engine)
    }
    if directory.hasPortConflict(service, in: exporter, seenBy: store) {
      return Blocker.portConflict.rawValue
    }
    if isWithdrawn { return Blocker.withdrawnEndpoints.rawValue }
    if transport.hasSilentMember(local, engine) { return LagCause.silentMember.rawValue }
    if plan.system.forwardsLookups {
      // Without an outage, the answer was already on its way when the export was made.
      let link = FederationLink(origin: exporter, importer: local)
      return (diagnosis.isInterrupted(link, transport, engine) ? LagCause.outage : .transit)
        .rawValue
    }
    let isShared = sharesExport(of: service, from: exporter, with: local, engine)
    return (isShared ? Blocker.endpointSync : .notShared).rawValue
  }
}
