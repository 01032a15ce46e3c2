import FedsimControllers
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

/// Checks the invariants of a federation during a run. Codes such as F9 refer to the catalog of
/// invariants. The contracts that it uses also check the randomized trials.
struct FederationChecker: Sendable {
  /// The approximate limit on the number of objects that one check examines.
  static let sampleLimit = 1_000

  @Indirect var plan: FederationPlan
  @Indirect var setup: FederationSetup
  /// The service whose pods each of the hub's workload objects runs.
  let workloads: [KeyID: ServiceID]
  /// Whether copies must match their source, which manual edits and lossy mirrors rule out.
  let expectsExactCopies: Bool
  var clock: UnsaturatedClock
  var memberLags: IndexedTable<ClusterID, LocalMemberLag>
  /// The number of cursor checks so far, which selects the object for the next one.
  var cursorChecks = 0

  var hubContract = HubContract()
  /// The placement policy in force.
  var placement: FederationPlan.Placement
  /// The time at which an operator last replaced the policy; nil if none has.
  var placementChangedAt: SimTime?
  /// The time of the last change that the hub must act on, and the hub's writes since then.
  var lastChange: (at: SimTime, hubWrites: Int) = (.zero, 0)
  /// The time until which the hub considered each member NotReady for a reason other than a fault.
  /// It is the distant future while that lasts. Never iterated.
  var misjudgedUntil: [ClusterID: SimTime] = [:]
  /// The call rate of each cluster; nil without a rate limit.
  private var callRates: IndexedTable<ClusterID, CallRateContract?>

  init(
    _ plan: FederationPlan, _ setup: FederationSetup, workloads: [KeyID: ServiceID],
    hasManualEdits: Bool
  ) {
    self.plan = plan
    self.setup = setup
    (self.workloads, placement) = (workloads, plan.placement)
    expectsExactCopies = setup.keepsOrder && !hasManualEdits
    clock = UnsaturatedClock(clusterCount: setup.clusterCount)
    memberLags = IndexedTable(repeating: LocalMemberLag(), count: setup.clusterCount)
    callRates = IndexedTable(repeating: nil, count: setup.clusterCount)
  }

  /// Returns the name of the service that `object` runs, or else the name of `object` itself.
  func name(of object: KeyID, _ engine: Engine) -> String {
    workloads[object].map { plan.services[$0].name }
      ?? engine.keys.name(of: object, in: engine.plan)
  }

  /// Gives `cluster` a full rate limit budget, because its agent is starting.
  mutating func resetCallRate(of cluster: ClusterID) {
    callRates[cluster] = setup.agents.limit.map { CallRateContract($0) }
  }

  /// Checks that an outgoing message names only objects shared with `peer` (F9), and that calls
  /// stay within the rate limit (F20).
  mutating func checkMessage(
    _ message: AgentMessage, from cluster: ClusterID, to peer: ClusterID, _ engine: Engine
  ) {
    if let key = FederationContract.leakedObjects(in: message, to: peer, engine.keys.catalogue)
      .first
    {
      let (receiver, object) = (
        engine.name(of: peer), engine.keys.name(of: key, in: engine.plan)
      )
      engine.reportViolation(
        .isolation, "\(receiver) was sent \(object), which is not shared with it")
    }
    let now = engine.now
    guard case .write(let write) = message, write.isLimited,
      let call = callRates[cluster]?.recordCall(to: peer, at: now)
    else { return }
    if now <= call.nextAllowed { engine.markExercised(.withinRate) }
    if now < call.nextAllowed { clock.pause(from: now, to: call.nextAllowed) }
    guard call.exceedsLimit else { return }
    let (caller, callee) = (engine.name(of: cluster), engine.name(of: peer))
    engine.reportViolation(.withinRate, "\(caller) exceeded its rate limit for calls to \(callee)")
  }

  /// Checks that a lookup in `cluster` omits the clusters that are down (F6) and no others (F7).
  func checkLookup(
    _ answer: ServiceAnswer, omitted: ClusterSet, in cluster: ClusterID,
    _ transport: FederationTransport, _ engine: Engine
  ) {
    var timeout = setup.watches.streamDeadAfter + .seconds(2)
    if case .probes(let rule) = setup.peerHealth {
      timeout = max(timeout, (rule.longestSilence ?? .zero) + .seconds(2))
    }
    if omitted.count > 0 {
      engine.markExercised(.withdrawn)
      guard engine.isQuiet(for: timeout + setup.watches.backoff.upperBound) else { return }
      guard transport.fullClusters.isEmpty || engine.isQuiet(for: convergenceLimit(engine)) else {
        return
      }
      engine.reportViolation(
        .withdrawn,
        "a lookup in \(engine.name(of: cluster)) omitted the endpoints of a healthy cluster")
    }
    let dead = answer.backends.map(\.cluster).filter { backend in
      // A cluster cannot detect the failure of a peer whose copies are relayed by a broker.
      guard setup.source(ofCopiesFrom: backend, at: cluster) == backend,
        transport.isDown(backend, engine),
        let since = engine.disruptions.faultStart[transport.region(of: backend)]
      else { return false }
      return FederationContract.mustOmitCluster(
        downSince: since, resolverUpSince: transport.startedAt[cluster], timeout: timeout,
        at: engine.now)
    }
    guard !dead.isEmpty, dead.count < answer.backends.count else { return }
    engine.reportViolation(
      .withdrawn,
      "a lookup in \(engine.name(of: cluster)) still returned endpoints of the lost cluster "
        + engine.name(of: dead[0]))
  }

  /// Checks that the merges of concurrent updates did not depend on their order (F18).
  func checkMerges(_ shared: SharedObjects, _ engine: Engine) {
    if shared.mergeCount > 0 { engine.markExercised(.merged) }
    guard shared.unlawfulMerges > 0 else { return }
    engine.reportViolation(
      .merged, "\(shared.unlawfulMerges) merges would give a different result in a different order")
  }

  /// Checks that no cluster lacks an old write (F1), and then the other invariants of a converged
  /// federation. Does nothing unless the run has been free of faults for long enough.
  func checkFinalState(
    at end: SimTime, _ transport: FederationTransport, _ directory: ServiceDirectory,
    _ ledger: StalenessLedger, _ engine: Engine
  ) {
    let limit = convergenceLimit(engine)
    guard setup.keepsOrder, plan.placement.wave == nil, engine.isQuiet(for: limit) else { return }
    engine.markExercised(.converged)
    for cluster in engine.groups.indices where !engine.isRegionLost(of: cluster) {
      guard let oldest = ledger.oldestLacked(by: ReplicaID(cluster)),
        end - oldest > limit
      else { continue }
      return engine.reportViolation(
        .converged, at: end,
        "\(engine.name(of: cluster)) is still missing a write from \((end - oldest).text) ago")
    }
    if !plan.keepsServicesHome {
      checkImports(at: end, after: limit, transport, directory, engine)
    }
    guard let hub = setup.authority else { return }
    checkFinalPlacements(
      in: transport.store(of: hub, engine), at: end, after: limit, ledger, engine)
    checkFinalDeletions(in: transport.store(of: hub, engine), at: end, after: limit, engine)
  }

  /// Checks that all clusters derive the same ServiceImport from exports older than `limit` (F16).
  private func checkImports(
    at end: SimTime, after limit: SimDuration, _ transport: FederationTransport,
    _ directory: ServiceDirectory, _ engine: Engine
  ) {
    for (index, service) in plan.services.enumerated() {
      let isRestricted = plan.shares.contains {
        $0.resource ?? .serviceExport == .serviceExport
          && $0.namespace ?? service.namespace == service.namespace
      }
      // A step can change an export at any time, and the check of convergence covers that.
      guard service.backends.allSatisfy({ $0.mostByStep == nil }) else { continue }
      let lastExport = service.exportedAt.values.max() ?? .zero
      guard !isRestricted, end - .zero > lastExport + limit else { continue }
      let imports = engine.groups.indices
        .map { directory.merge(of: ServiceID(index), in: transport.store(of: $0, engine)) }
        .filter { $0.winner != nil }
      if imports.count > 1 { engine.markExercised(.agreed) }
      let dissenter =
        FederationContract.firstDisagreement(among: imports.map(\.winner))
        ?? FederationContract.firstDisagreement(among: imports.map(\.ports))
      guard dissenter != nil else { continue }
      return engine.reportViolation(
        .agreed, at: end, "clusters disagree on the ServiceImport of \(service.name)")
    }
  }

  /// Returns how long ago a change or fault must have been for all clusters to have converged:
  /// `unloadedConvergenceLimit`, plus the time in which a limit was saturated.
  func convergenceLimit(_ engine: Engine) -> SimDuration {
    clock.simulatedTimeNeeded(toAdvance: unloadedConvergenceLimit(engine), until: engine.now)
  }

  /// Returns the longest time that convergence takes without a backlog: the sum of the polling
  /// intervals, failure detection timeouts and backoffs.
  func unloadedConvergenceLimit(_ engine: Engine) -> SimDuration {
    var time = SimDuration.seconds(15) + (setup.agents.reportEvery ?? .zero) * 2
    // A conflict rule defers an update for as long as its timestamp is ahead.
    if plan.conflicts != nil { time += plan.clocksAhead.map(\.by).max() ?? .zero }
    if setup.strategy.carrier == .list { time += setup.watches.listEvery }
    if setup.strategy.carrier != .gossip, !engine.isDisturbed { return time }
    time += setup.watches.streamDeadAfter + setup.watches.backoff.upperBound
    // A process of a Kubernetes cluster that has exited may wait five minutes for its restart.
    if !engine.plan.kubernetes.isEmpty { time += .seconds(300) + AgentLease.duration }
    // So may an agent that has lost its Lease at the hub.
    if setup.agents.electsAtHub { time += .seconds(330) + AgentLease.duration * 2 }
    // The delay before objects fail back, and the time for which both clusters then have them.
    time += setup.placement?.health?.failbackAfter.map { $0 + .seconds(20) } ?? .zero
    if setup.strategy.carrier == .gossip {
      // Pairwise anti-entropy needs a logarithmic number of rounds to reach every cluster.
      let rounds = Int64.bitWidth - Int64(setup.clusterCount).leadingZeroBitCount + 2
      time += setup.gossip.exchangePeriod * Int64(rounds)
    }
    guard setup.authority != nil else { return time }
    time += setup.agents.retry.longest * 2
    if let pace = setup.placement?.rules.evictions, setup.placement?.health?.evictAfter != nil {
      time += pace.wait(of: engine.keys.catalogue.keys(ownedBy: setup.center).count)
    }
    return time
  }
}
