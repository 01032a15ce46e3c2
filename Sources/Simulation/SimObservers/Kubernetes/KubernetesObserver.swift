import FedsimControlPlane
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Measures the API, the managers and the rollouts of one Kubernetes cluster.
struct KubernetesObserver: Sendable {
  private let plan: KubernetesPlan
  private let layout: KubernetesLayout
  var recorder: KubernetesRecorder
  private var pods: PodObserver
  private var nodePool: NodePoolObserver
  /// The downtime of each user.
  private var gaps: [WriteGapMeter]
  /// The start of the outage of each user who has not written since a recovery. Never iterated.
  private var recoveringSince: [Int: SimTime] = [:]
  /// The user and the start of the latest create of each ConfigMap. Never iterated.
  private var creates: [ObjectID: (user: Int, time: SimTime)] = [:]
  /// The time at which each manager last renewed its Lease. Never iterated.
  private var lastRenewals: [ManagerKind: SimTime] = [:]
  private var rollouts: RolloutObserver
  private var state: ControlPlaneState = ControlPlaneState()
  /// The commands of each user that began during a fault, and how many of them failed.
  private var commandsInFault: [(all: Int64, failed: Int64)]
  /// The measured writes and their bytes, by `APIObject.kindIndex`.
  private var writes: [(count: Int64, bytes: Int64)] = APIObject.kindNames.map { _ in (0, 0) }
  private var skippedRenewals: Int64 = 0
  /// The labels of the calls of each user and action, which are costly to build. Never iterated.
  private var callLabels: [[UserAction: (latency: Labels, reads: Labels, writes: Labels)]]

  init(_ plan: KubernetesPlan, objects: ObjectCache, in whole: Plan) {
    (self.plan, layout) = (plan, plan.layout(of: whole.groups[plan.group]))
    recorder = KubernetesRecorder(whole, group: plan.group)
    let objects = layout.addOnWorkloadID.map(objects.withoutWorkload) ?? objects
    pods = PodObserver(objects, layout, plan.settings, &recorder)
    nodePool = NodePoolObserver(objects, layout, plan.settings, &recorder)
    rollouts = RolloutObserver(stepNames: whole.steps.map(\.text))
    gaps = plan.userRegions.map { [recorder] in WriteGapMeter(recorder.labels(region: $0)) }
    callLabels = plan.userRegions.map { _ in [:] }
    commandsInFault = plan.userRegions.map { _ in (0, 0) }
    for metric in [Metric.apiRestarts, .informerLists, .informerListBytes] {
      recorder.count(metric, recorder.labels(), 0)
    }
    for kind in ["seats", "cache"] {
      recorder.count(.apiRejected, recorder.labels([.kind: kind]), 0)
    }
    for labels in plan.userRegions.map({ recorder.labels(region: $0) }) {
      recorder.count(.apiDowntime, labels, 0)
      for kind in CommandFailureKind.allCases {
        recorder.count(.apiFailed, labels.with(kind: kind.rawValue), 0)
      }
    }
    for kind in ManagerKind.allCases {
      for machine in layout.locations.prefix(layout.machineCount) {
        recorder.count(
          .managerTakeovers, recorder.labels(region: machine.region, [.kind: kind.rawValue]), 0)
      }
      for metric in [Metric.managerLeaderless, .managerExits] {
        recorder.count(metric, recorder.labels([.kind: kind.rawValue]), 0)
      }
    }
  }

  mutating func recordDisruption(at now: SimTime) {
    recorder.disruptions.append(now)
    rollouts.recordDisruption()
  }

  mutating func record(_ state: ControlPlaneState, at now: SimTime) {
    self.state = state
    for user in gaps.indices { gaps[user].sample(state.cause(ofFailureFor: user)) }
    guard let obstacle = pods.sample(state, at: now), state.blocker == nil else { return }
    rollouts.recordWait(for: obstacle)
  }

  /// Records one second in which `blocker` keeps changes from the cluster.
  mutating func recordBlockedDelivery(by blocker: Blocker) { rollouts.recordWait(for: blocker) }

  mutating func consume(_ report: ClusterReport, _ engine: Engine) {
    let now = engine.now
    recorder.now = now
    rollouts.advance(to: now, arePodsStarting: pods.arePodsStarting)
    nodePool.consume(report, pods.objects, &recorder)
    switch report {
    case .routesChanged, .lockWrite, .scanSkipped: break
    case .committed(let change):
      if engine.isMeasuring, let object = change.version.object ?? pods.objects[change.id] {
        writes[object.kindIndex].count += 1
        writes[object.kindIndex].bytes += Int64(
          change.version.object?.size(nodeSize: plan.settings.nodeSize) ?? 0)
      }
      if let pod = change.version.object?.pod, pod.isDisrupted {
        rollouts.recordEviction(in: pod.deployment)
      }
      if !isOfGitOpsController(change) { pods.observe(change, &recorder) }
    case .renewalsSkipped(let renewals): record(renewals, measuredFrom: engine.measuredFrom)
    case .nodePower(let node, let isOn): pods.setPower(of: node, isOn: isOn, &recorder)
    case .podsRestarted(let node): pods.endStops(on: node, &recorder)
    case .podCrashed(let pod, let isCrashed): pods.setCrashed(isCrashed, pod: pod, &recorder)
    case .evictedPodStopped(let pod): pods.recordStop(ofEvicted: pod, &recorder)
    case .restored(let changes):
      for user in gaps.indices where recoveringSince[user] == nil {
        recoveringSince[user] = recorder.troubleStart(after: gaps[user].lastWrite ?? .zero)
      }
      pods.restore(changes.filter { !isOfGitOpsController($0) }, &recorder)
    case .taintsRestricted(let reasons): pods.setRestrictions(reasons, &recorder)
    case .createSent(let user, let id): creates[id] = now < engine.measuredFrom ? nil : (user, now)
    case .createObserved(let server, let id):
      guard let (user, time) = creates[id] else { return }
      let (from, to) = (plan.userRegions[user], layout.locations[server].region)
      let labels = recorder.labels([
        .from: recorder.name(ofRegion: from), .to: recorder.name(ofRegion: to),
      ])
      recorder.sample(.apiWatch, labels, since: time)
    case .callEnded(let user, let action, let began, let response):
      if response.status.isAnswer { recordCall(action, by: user, began: began, response, engine) }
    case .commandEnded(let user, let isApply, let began, let failure):
      guard began >= engine.measuredFrom else { return }
      recordCommand(of: user, isApply: isApply, began: began, failure, engine)
    case .callsUnanswered(let user, let actions, let isApply, let began, let hasFailed):
      guard began >= engine.measuredFrom else { return }
      let part = hasFailed ? engine.disruptions.part(ofRequestFrom: began) : nil
      recordUnanswered(actions, of: user, isApply: isApply, began: began, failedIn: part)
    case .callRejected(let lacksSeats):
      recorder.count(.apiRejected, recorder.labels([.kind: lacksSeats ? "seats" : "cache"]))
    case .serverExited: recorder.count(.apiRestarts, recorder.labels())
    case .listWaited(let time): recorder.sample(.apiListWait, recorder.labels(), time.nanoseconds)
    case .listServed(let bytes):
      recorder.count(.informerLists, recorder.labels())
      recorder.count(.informerListBytes, recorder.labels(), Int64(bytes))
    case .watchRestored(let time):
      recorder.sample(.informerCatchUp, recorder.labels(), time.nanoseconds)
    case .leaseRenewed(let kind): lastRenewals[kind] = now
    case .leaseLost(let kind):
      recorder.count(.managerExits, recorder.labels([.kind: kind.rawValue]))
    case .leaseAcquired(let kind): recordTimeWithoutManager(kind)
    case .controllersStarted(let kind, let machine):
      let region = layout.locations[machine].region
      recorder.count(.managerTakeovers, recorder.labels(region: region, [.kind: kind.rawValue]))
      if kind == .controllerManager { pods.recordTakeover(at: now) }
    case .throttled, .rolloutBegan, .rolloutReached, .rolloutEnded, .rolloutExpected,
      .rolloutDropped:
      rollouts.consume(report, isDisrupted: engine.disruptions.activeCount > 0, &recorder)
    }
  }

  private mutating func record(_ renewals: [SkippedRenewal], measuredFrom: SimTime) {
    for renewal in renewals {
      pods.nodes[renewal.node].lastHeartbeat = renewal.time
      pods.nodes[renewal.node].lastContact = renewal.time
    }
    let (count, lease) = (
      Int64(renewals.count { $0.time >= measuredFrom }), APIObject.lease(holder: nil)
    )
    writes[lease.kindIndex].count += count
    writes[lease.kindIndex].bytes += count * Int64(lease.size(nodeSize: plan.settings.nodeSize))
    skippedRenewals += count
  }

  /// The metrics of pods leave out the GitOps controller, whose outage blocks deployments instead.
  private func isOfGitOpsController(_ change: ObjectChange) -> Bool {
    guard let id = layout.addOnWorkloadID else { return false }
    return change.id == id || change.version.object?.pod?.deployment == id
  }

  private mutating func recordCommand(
    of user: Int, isApply: Bool, began: SimTime, _ failure: CommandFailureKind?, _ engine: Engine
  ) {
    let labels = recorder.labels(region: plan.userRegions[user])
    let part = engine.disruptions.part(ofRequestFrom: began)
    let isInFault = part.phase == .fault
    recorder.records.count(.apiCommands, labels, 1, at: part.position)
    recorder.count(.apiCommands, labels)
    recorder.series.add(1, to: .apiCommands, labels, at: began)
    if isInFault { commandsInFault[user].all += 1 }
    guard let failure else {
      if isApply { recordLatency(.kubectlApply, labels, began: began, engine) }
      return
    }
    recorder.count(.apiFailed, labels.with(kind: failure.rawValue))
    recorder.series.add(1, to: .apiFailed, labels, at: began)
    if isInFault { commandsInFault[user].failed += 1 }
    gaps[user].latestFailure = failure
    let cause = state.cause(ofFailureFor: user)?.rawValue ?? failure.rawValue
    recorder.count(.apiRootCauses, labels.with(kind: cause))
    recorder.records.count(.apiRootCauses, labels.with(kind: cause), 1, at: part.position)
    recorder.records.count(.apiFailed, labels, 1, at: part.position)
  }

  /// Records the calls that lack a latency, because their command has failed or is in flight.
  private mutating func recordUnanswered(
    _ actions: [UserAction], of user: Int, isApply: Bool, began: SimTime, failedIn part: RunPart?
  ) {
    let region = recorder.labels(region: plan.userRegions[user])
    let calls = actions.map { action in
      let latency: Metric = action.isWrite ? .apiWrite : .apiRead
      return region.adding(.operation, action.rawValue).with(kind: latency.rawValue)
    }
    for labels in calls + (isApply ? [region.with(kind: Metric.kubectlApply.rawValue)] : []) {
      if let part {
        recorder.count(.unanswered, labels)
        recorder.records.countFailures(1, labels, in: part)
      } else {
        recorder.sample(.inFlight, labels, since: began)
      }
    }
  }

  private mutating func recordCall(
    _ action: UserAction, by user: Int, began: SimTime, _ response: APIResponse,
    _ engine: Engine
  ) {
    if action.isWrite, engine.isMeasuring {
      gaps[user].recordWrite(at: recorder.now, into: &recorder.records)
    }
    if action.isWrite, let since = recoveringSince.removeValue(forKey: user) {
      let labels = recorder.labels(region: plan.userRegions[user])
      recorder.sample(.apiRecoveredAfter, labels, since: min(since, began))
    }
    guard began >= engine.measuredFrom else { return }
    if callLabels[user][action] == nil {
      callLabels[user][action] = (
        recorder.labels(region: plan.userRegions[user], [.operation: action.rawValue]),
        recorder.labels([.operation: action.rawValue, .kind: "read"]),
        recorder.labels([.operation: action.rawValue, .kind: "write"])
      )
    }
    guard let labels = callLabels[user][action] else { return }
    recordLatency(action.isWrite ? .apiWrite : .apiRead, labels.latency, began: began, engine)
    recorder.sample(.apiEtcdRequests, labels.reads, Int64(response.etcdReads))
    recorder.sample(.apiEtcdRequests, labels.writes, Int64(response.etcdWrites))
  }

  private mutating func recordLatency(
    _ metric: Metric, _ labels: Labels, began: SimTime, _ engine: Engine
  ) {
    recorder.sample(metric, labels, since: began)
    let part = engine.disruptions.part(ofRequestFrom: began)
    recorder.records.sample(metric, labels, (recorder.now - began).nanoseconds, in: part)
  }

  private mutating func recordTimeWithoutManager(_ kind: ManagerKind) {
    let start = recorder.troubleStart(after: lastRenewals[kind] ?? .zero)
    recorder.count(
      .managerLeaderless, recorder.labels([.kind: kind.rawValue]),
      (recorder.now - start).nanoseconds)
    lastRenewals[kind] = recorder.now
  }

  var series: [SeriesRecord] { recorder.series.records }

  /// Closes the measurements that are in progress at `end`, and returns all records.
  mutating func finish(at end: SimTime, _ engine: Engine) -> RunRecords {
    recorder.close(at: end)
    rollouts.finish(&recorder) { [pods] in pods.obstacle(to: $0, at: end) }
    pods.finish(&recorder)
    nodePool.finish(&recorder)
    for user in gaps.indices {
      let labels = recorder.labels(region: plan.userRegions[user])
      gaps[user].finish(from: min(engine.measuredFrom, end), to: end, into: &recorder.records)
      let (all, failed) = commandsInFault[user]
      guard all > 0 else { continue }
      recorder.records.add(labels, [.apiCommands: all, .apiFailed: failed], phase: .fault)
    }
    for kind in ManagerKind.allCases
    where end - (lastRenewals[kind] ?? .zero) > plan.settings.election(of: kind).leaseDuration {
      recordTimeWithoutManager(kind)
      let labels = recorder.labels([.kind: kind.rawValue])
      recorder.records.markCutShort(
        .managerLeaderless, labels, age: end - (lastRenewals[kind] ?? .zero))
    }
    let milliseconds = max(1, (end - min(engine.measuredFrom, end)).nanoseconds / 1_000_000)
    for (kind, (count, bytes)) in zip(APIObject.kindNames, writes) {
      let labels = recorder.labels([.kind: kind])
      recorder.count(.objectWriteRate, labels, count * 1_000_000 / milliseconds)
      recorder.count(.objectWrites, labels, count)
      recorder.count(.objectBytes, labels, bytes)
    }
    recorder.count(.skippedRenewals, recorder.labels(), skippedRenewals)
    return recorder.records
  }
}
