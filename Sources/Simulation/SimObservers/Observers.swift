import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Everything that measures or checks a run. Observers receive the observations of each event after
/// it has been handled, and get only read access to the system, so they cannot change the run.
public struct Observers: Sendable {
  /// The interval between samples of queues. Samples follow events and schedule none.
  static let sampleInterval: SimDuration = .milliseconds(100)

  public var probe: Probe?
  /// The events that a trace has not taken yet; nil if the run is not traced.
  public var traced: [RunEvent]?
  /// A copy of `Engine.tracesSystem`, because reading that here would copy the engine.
  public var tracesSystem: Bool = false
  package private(set) var records: RunRecords = RunRecords()
  private var clusters: ClusterMetrics
  private var clients: ClientMetrics
  private var outages: OutageMetrics?
  private var calls: CallMetrics?
  private var capacity: CapacityMetrics?
  private var reads: ReadMetrics
  private let emptyLookups: EmptyLookups
  private var leases: LeaseObserver
  private var watches: WatchObserver
  private var federation: FederationMetrics
  private var kubernetes: [KubernetesObserver] = []
  /// The rollouts as the hub sees them; nil without a step at a hub.
  private var hubRollouts: (observer: RolloutObserver, recorder: KubernetesRecorder)?
  private var queues: QueueMonitor
  package private(set) var objects: NamedObjectObserver?
  package private(set) var discovery: DiscoveryObserver?
  /// The index from which the loads are the clients of steps.
  private let firstClientOfSteps: Int
  /// A copy of `Engine.disruptions`, because reading that for each request would copy the engine.
  @Indirect private var disruptions: Disruptions
  private var nextSample: SimTime = .zero
  /// Whether a leader, a role or a fault has changed since downtime was last sampled.
  private var hasStateChanged: Bool = false
  /// Whether the run is over, so that the durations which are still reported have been cut short.
  public var isClosing: Bool {
    get { records.isClosing }
    set { records.isClosing = newValue }
  }

  public init(_ context: ClientContext) {
    let (plan, loadClusters) = (context.engine.plan, context.loads.map(\.cluster))
    disruptions = context.engine.disruptions
    clusters = ClusterMetrics(context.engine)
    clients = ClientMetrics(context.engine, clusters: IndexedTable(loadClusters))
    outages = OutageMetrics(plan)
    calls = CallMetrics(context)
    emptyLookups = EmptyLookups(plan)
    reads = ReadMetrics(regionCount: plan.regions.count)
    leases = LeaseObserver(context)
    watches = WatchObserver(context)
    federation = FederationMetrics(context)
    if let hub = plan.steps.first(where: { $0.route == .hub })?.group {
      hubRollouts = (
        RolloutObserver(stepNames: plan.steps.map(\.text)), KubernetesRecorder(plan, group: hub)
      )
    }
    objects = NamedObjectObserver(context.engine)
    discovery = DiscoveryObserver(context)
    firstClientOfSteps = plan.loads.count { !$0.isClientOfSteps }
    queues = QueueMonitor(
      clusterCount: plan.groups.count, clusters: IndexedTable(loadClusters),
      loads: context.loads.map(\.plan))
  }

  /// Takes `now` from the caller, because reading it here can copy the engine.
  /// `context` is `inout` only so that it is not copied for the observations that do not need it.
  mutating func consume(
    _ observation: RunObservation, at now: SimTime, _ context: inout ClientContext
  ) {
    switch observation {
    case .engine(let observation): consume(observation, context.engine)
    case .operationOffered(let request):
      guard request.load.number < firstClientOfSteps else { return }
      clients.recordOffer(request, at: now)
      outages?.recordOffer(of: request.load, at: now)
    case .operationEnded(let id, let index, .abandoned, _):
      clients.withdraw(id, context.endedOperations[index])
    case .operationEnded(let id, let index, let outcome, let update):
      recordEnd(
        id, context.endedOperations[index], succeeded: outcome == .succeeded, update, context)
    case .updateConflicted(let load, let time): clients.recordConflict(of: load, at: time)
    case .writesSkipped(let load, let count):
      clients.recordSkippedWrites(Int64(count), of: load, at: now)
    case .clientsLost(let load): clients.setLost(true, load, at: now)
    case .clientsReturned(let load): clients.setLost(false, load, at: now)
    case .read(_, let staleness, _, let from, let to):
      reads.recordRead(staleness, from: from, to: to, in: disruptions.part(ofRequestFrom: now))
      if from != to, context.isFederated {
        clients.series.record(staleness: staleness.age, from: from, to: to, at: now)
      }
    case .resolved(let region, let isLocal, let deadFor):
      reads.recordLookup(in: region, isLocal: isLocal, deadFor: deadFor, at: now)
      if deadFor != nil { federation.record(.wrongAnswer, at: now) }
    case .foundNothing(let load, let due, let service, let cause):
      emptyLookups.record(
        of: context.loads[load].plan, due: due, service: service, cause: cause, context.engine.plan,
        into: &records)
    case .callsEnded(let ended):
      calls?.record(ended, at: now)
      probe?.calls += ended
    case .hiddenFailures(let failures, let load, let began):
      calls?.record(hidden: failures, of: load, began: began)
    case .capacityChanged(let sample):
      capacity = capacity.take() ?? CapacityMetrics(sample, context.engine)
      capacity?.record(sample, context.engine)
    case .namedObjects(let observation):
      objects?.consume(observation, context)
      discovery?.consume(observation, context)
    case .lease(.obstructed(let load, let obstacle)):
      clients.delays.record(obstacle, of: load, at: now)
    case .lease(let observation): leases.consume(observation, context.engine, into: &records)
    case .watch(let watcher, let observation):
      watches.consume(observation, of: watcher, context, &clients, into: &records)
    case .watchRefused(let load): clients.recordError(.noLeader, of: load, at: now)
    case .revisionCommitted(let member, let origin):
      watches.recordNewRevision(origin, at: member, context.engine)
    case .revisionApplied(let member, let revision):
      watches.recordApplied(revision, by: member, context.engine)
    case .storeCompacted(let member): watches.recordCompaction(at: member, context.engine)
    case .storeRestored(let member): watches.recordRestore(from: member, context.engine)
    case .kubernetesBegan(let cluster, let objects):
      let plan = context.engine.plan
      kubernetes.append(KubernetesObserver(plan.kubernetes[cluster], objects: objects, in: plan))
      if tracesSystem { kubernetes[cluster].recorder.traced = [] }
    case .kubernetes(let cluster, let report):
      kubernetes[cluster].consume(report, context.engine)
      if tracesSystem { traceMeasurements(of: cluster) }
    case .controlPlaneSampled(let cluster, let state): kubernetes[cluster].record(state, at: now)
    case .deliveryBlocked(let blocked):
      for case (let cluster?, let blocker) in blocked {
        kubernetes[cluster].recordBlockedDelivery(by: blocker)
      }
      hubRollouts?.observer.recordWait(for: blocked[0].blocker)
    }
  }

  mutating func consume(_ observation: EngineObservation, _ engine: Engine) {
    clusters.consume(observation, engine, into: &records)
    probe?.consume(observation, engine)
    if traced != nil { recordForTrace(observation) }
    defer { if isClosing { markUnrecovered(observation, engine.plan) } }
    switch observation {
    case .measuringBegan: clients.beginMeasuring(at: engine.now)
    case .walSync(let member, let time) where time >= DelayFinder.notableDelay:
      clients.delays.recordFsync(of: member, taking: time, engine)
    case .roleChanged: hasStateChanged = true
    case .reachableLeaderChanged(let cluster, let leader):
      hasStateChanged = true
      leases.record(hasLeader: leader != nil, in: cluster, at: engine.now)
      if engine.plan.federation != nil { federation.outages.update(cluster, engine) }
    case .disruptionBegan(let isTemporary):
      if clients.phases.current == .normal {
        addTrafficOfNormalOperation(engine)
        federation.lagCauses?.addSharesSoFar(as: .normal, to: &records)
      }
      clients.phases.beginDisruption(at: engine.now, isTemporary: isTemporary)
      for index in kubernetes.indices { kubernetes[index].recordDisruption(at: engine.now) }
      hubRollouts?.observer.recordDisruption()
      federation.newDisruption = engine.now
      updatePeriods(engine)
    case .disruptionEnded:
      clients.phases.endDisruption(at: engine.now)
      updatePeriods(engine)
    case .count(let metric, let labels, let amount):
      records.count(metric, labels, amount)
      if let period = clients.periods.latest,
        metric == .keepAliveTimeouts || metric == .leasesLostBy || metric == .leasesGivenUpBy
      {
        records[period: period].count(metric, labels, amount)
      }
    case .countInPeriod(let metric, let labels, let amount, let position):
      records.count(metric, labels, amount, at: position)
    case .countInPhase(let metric, let labels, let amount, let phase):
      records.count(metric, labels, amount, phase: phase)
    case .sample(let metric, let labels, let value):
      records.sample(metric, labels, value)
      if let period = clients.periods.latest,
        metric == .retransmissionWait || metric == .disconnected
      {
        records[period: period].sample(metric, labels, value)
      }
    case .timeline(let event):
      records.addToTimeline(event)
      if event.fault >= 0 { hasStateChanged = true }
    case .violation(let violation): records.addViolation(violation)
    case .reached(let number): federation.markTested(invariant: number)
    case .custom(let observation as FederationObservation):
      federation.consume(observation, clients.delays.slowdowns, engine)
      outages?.consume(observation)
      if case .served(let sample, let dueAt, let revision) = observation {
        watches.recordCopy(sample, dueAt: dueAt, storedAt: revision, engine, into: &records)
      }
      guard case .rollout(let report) = observation, var hub = hubRollouts.take() else { return }
      hub.recorder.now = engine.now
      hub.observer.consume(report, isDisrupted: engine.disruptions.activeCount > 0, &hub.recorder)
      hubRollouts = hub
    case .custom(let downtime as Downtime):
      records.addDowntime(downtime.metric, downtime.labels, downtime.periods)
    default: break
    }
  }

  /// Takes over the engine's periods after a fault or a step has begun or ended.
  private mutating func updatePeriods(_ engine: Engine) {
    disruptions = engine.disruptions
    if disruptions.periods.latest != clients.periods.latest {
      clusters.closePeriod(clients.periods.latest, at: engine.now, engine.plan, into: &records)
    }
    clients.periods = disruptions.periods
    clients.failures.period = disruptions.periods.latest
    guard engine.plan.federation != nil else { return }
    // A cluster that has no leader can lose its quorum without any other observation.
    for cluster in engine.groups.indices { federation.outages.update(cluster, engine) }
  }

  @inline(never) private mutating func traceMeasurements(of cluster: Int) {
    for event in kubernetes[cluster].recorder.traced ?? [] { trace(event) }
    kubernetes[cluster].recorder.traced = []
  }

  /// Marks the duration in `observation`, which the end of the run has cut short, if it is a harm.
  private mutating func markUnrecovered(_ observation: EngineObservation, _ plan: Plan) {
    switch observation {
    case .sample(let metric, let labels, let value)
    where [.drift, .doubleRun, .discoveryLag].contains(metric):
      records.markUnrecovered(metric, labels, age: SimDuration(nanoseconds: value))
    case .count(.stepsFailed, let labels, 1...): records.markCutShort(.stepTime, labels, age: .zero)
    case .custom(let observation as FederationObservation):
      if case .replicated(let from, let to, let age, let made, _, _, _, _) = observation {
        federation.markMissing(
          plan.labels(from: from, to: to), madeAt: made, age: age, in: &records)
        guard age >= OutageMeter.shortestOutage else { return }
        records.markUnrecovered(.syncLag, plan.labels(to: to), age: age)
      } else if case .impact(let kind, let age, _) = observation {
        records.markCutShort(.aftermath, Labels.none.with(kind: kind), age: age)
        guard kind == FaultImpact.lostRun.rawValue else { return }
        records.markUnrecovered(.aftermath, .none, age: age)
      }
    default: break
    }
  }

  private mutating func recordEnd(
    _ id: OperationID, _ operation: Operation, succeeded: Bool, _ update: GuardedUpdate?,
    _ context: ClientContext
  ) {
    traced?.append(.requestEnded(EndedRequest(id, operation, succeeded: succeeded, context.engine)))
    if succeeded, !operation.kind.isRead { clusters.recordAcknowledged(operation, context.engine) }
    guard operation.load.number < firstClientOfSteps else {
      let failure = succeeded ? nil : operation.failure ?? .unanswered
      objects?.recordEnd(of: id, failure: failure, at: context.now)
      return
    }
    clients.recordEnd(id, operation, succeeded: succeeded, update, context)
    probe?.recordEnd(of: operation, succeeded: succeeded, at: context.now)
    guard operation.isMeasured else { return }
    if let call = operation.call {
      reads.recordCall(
        in: context.engine.plan.loads[operation.load].region, deadFor: call.deadFor, at: context.now
      )
      if call.deadFor != nil { federation.record(.wrongAnswer, at: context.now) }
    }
    if !succeeded {
      federation.record(operation.kind == .call ? .failedCall : .failedRequest, at: context.now)
    } else if operation.kind == .linearizableRange || operation.kind == .serializableRange {
      recordTime(ofRange: operation, context.engine)
    }
  }

  @inline(never) private mutating func recordTime(ofRange range: Operation, _ engine: Engine) {
    let load = clients.loads[range.load]
    let labels = engine.plan.labels(cluster: load.cluster, region: load.region)
      .adding(.operation, range.kind.isSerializableRead ? "serializableRead" : "read")
    let time = range.times.responseWork.nanoseconds
    records.sample(.rangeTime, labels, time)
    records.sample(.rangeTime, labels, time, in: clients.part(at: range.intended))
  }

  public func isSampleDue(at now: SimTime) -> Bool { hasStateChanged || now >= nextSample }

  /// Samples what waiting clients are waiting for, and at each interval also the queues and the
  /// causes of replication lag.
  mutating func sample(_ context: ClientContext, isUnderMaintenance: Bool) {
    if hasStateChanged, disruptions.hasOccurred { clients.delays.slowdowns.update(context.engine) }
    hasStateChanged = false
    if !context.engine.isMeasuring { return sampleDiscoveryIfDue(context) }
    clients.sampleDowntime(context, clusters)
    clients.failures.sample(context, clusters)
    guard context.now >= nextSample else { return }
    nextSample = context.now + Self.sampleInterval
    queues.sample(context, clients, isUnderMaintenance: isUnderMaintenance)
    federation.sampleLag(context)
    sampleDiscoveryIfDue(context)
    if tracesSystem { trace(.sampled) }
  }

  private mutating func sampleDiscoveryIfDue(_ context: ClientContext) {
    if let due = discovery?.nextSample, context.now >= due { discovery?.sample(context) }
  }

  /// Closes all measurements at `end`, and returns the result of the run.
  public mutating func result(
    of context: ClientContext, at end: SimTime, isComplete: Bool
  ) -> SeedResult {
    let plan = context.engine.plan
    clients.finish(at: end, context)
    clients.failures.finish(at: end, context, into: &records)
    clusters.finish(at: end, context.engine, into: &records)
    leases.finish(at: end, context.engine, into: &records)
    watches.finish(at: end, context, &clients, into: &records)
    for index in kubernetes.indices {
      records.merge(kubernetes[index].finish(at: end, context.engine))
    }
    if var hub = hubRollouts {
      hub.recorder.close(at: end)
      hub.observer.finish(&hub.recorder) { _ in "unconfirmed" }
      records.merge(hub.recorder.records)
    }
    addTraffic(at: end, context.engine)
    outages?.addMetrics(until: end, plan, clients, to: &records)
    emptyLookups.addMetrics(plan, to: &records)
    reads.addMetrics(plan, at: end, to: &records)
    queues.addMetrics(plan, to: &records)
    federation.addMetrics(until: end, context, to: &records)
    clients.addMetrics(until: end, leaderTrouble: clusters.withLeaderTrouble, to: &records)
    let callSeries =
      (calls?.finish(at: end, plan, into: &records) ?? [])
      + (capacity?.finish(at: end, plan, into: &records) ?? [])
    let attributor = Attributor(context, clients, clusters, watchRoutes: watches.routes)
    var result = SeedResult(
      seed: context.engine.seed, digest: context.engine.digest.description, isComplete: isComplete,
      events: context.engine.eventCount, endTime: end.nanoseconds, records: records.sortedMetrics(),
      attributions: attributor.attributions(in: nil), timeline: records.timeline,
      series: clients.series.records + callSeries + kubernetes.flatMap(\.series)
        + federation.longestLag.series(of: .syncLag, plan)
        + watches.longestDelay.series(of: .watchDelay, plan), violations: records.violations)
    if plan.federation != nil { result.untested = federation.untestedInvariants }
    if plan.measuresOnceServing { result.measuredFrom = context.engine.measuredFrom.nanoseconds }
    result.downtimes = records.downtimes
    result.cutShort = records.cutShortMetrics()
    result.objects = objects?.histories(until: end, context) ?? []
    result.services = discovery?.histories(plan, requests: objects?.serviceRequests ?? []) ?? []
    result.disturbances = clients.phases.disturbances
    guard !result.disturbances.isEmpty else { return result }
    clients.addMetricsOfParts(to: &records)
    result.periods = clients.periods.results(until: end, records, attributor, plan)
    result.phased = records.sortedMetrics(ofPhases: true)
    result.phasedAttributions = RunPhase.allCases.flatMap { attributor.attributions(in: $0) }
    return result
  }

  /// Adds the traffic so far as that before the first disruption.
  private mutating func addTrafficOfNormalOperation(_ engine: Engine) {
    let (plan, traffic) = (engine.plan, engine.traffic)
    records.add(.none, [.zoneBytes: traffic.zoneBytes], phase: .normal)
    for link in traffic.earlierBytes.indices {
      let (from, to) = link.quotientAndRemainder(dividingBy: plan.regions.count)
      let bytes = traffic.measured.reduce(0) { $0 + $1[link].bytes }
      guard bytes > 0 else { continue }
      records.add(plan.labels(from: from, to: to), [.wanBytes: bytes], phase: .normal)
    }
  }

  /// Adds the traffic between regions, and checks that it accounts for all that the links carried.
  private mutating func addTraffic(at end: SimTime, _ engine: Engine) {
    let (plan, traffic) = (engine.plan, engine.traffic)
    if traffic.measured.allSatisfy({ $0.allSatisfy { $0.messages == 0 } }) {
      records.add(.none, [.wanBytes: 0, .wanMessages: 0])
    }
    records.add(.none, [.zoneBytes: traffic.zoneBytes])
    for (link, carried) in engine.network.traffic.enumerated() {
      let (from, to) = link.quotientAndRemainder(dividingBy: plan.regions.count)
      for (kind, counts) in zip(TrafficKind.names, traffic.measured) where counts[link].messages > 0
      {
        let labels = plan.labels(from: from, to: to, kind: kind)
        records.add(labels, [.wanBytes: counts[link].bytes, .wanMessages: counts[link].messages])
      }
      let known = traffic.measured.reduce(traffic.earlierBytes[link]) { $0 + $1[link].bytes }
      guard from != to, known != carried.bytes else { continue }
      records.addViolation(
        of: "network.accounted", at: end,
        "\(plan.regions[from].name) sent \(carried.bytes) bytes to \(plan.regions[to].name), but "
          + "the traffic metrics account for \(known)")
    }
  }
}
