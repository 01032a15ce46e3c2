import FedsimControlPlane
import FedsimDocuments
import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

/// Records what etcd, Kubernetes, the federation, the balancers and the databases do in an outage.
final class OutageTracer {
  /// The calls of one load that have failed for one reason.
  struct FailedCalls {
    let load: Int
    let cause: String
    let service: Int
    var period: ClosedRange<SimTime>
    var count: Int = 0
  }

  var log: OutageLog = OutageLog()
  private(set) var failedCalls: [FailedCalls] = []
  /// The longest value of each metric of missing pods, and when it was measured. Never iterated.
  private(set) var longest: [Metric: (value: Int64, end: SimTime)] = [:]
  /// The last second that each kind of blocked deployments has counted. Never iterated.
  private(set) var lastBlocked: [OutageAccount.Harm.Kind: SimTime] = [:]
  /// The start of the latest rollout of a bad version before the outage, with its name.
  private(set) var badRollout: (time: SimTime, name: String)?
  private(set) var hasHubBeenDown: Bool = false
  /// When the first holder lost its lease, which can be after the downtime.
  private(set) var firstLostLease: SimTime?
  private(set) var hasUnhealthySite: Bool = false
  let plan: Plan
  let query: TraceQuery
  /// The time from which events are recorded.
  let start: SimTime
  private let run: TracedRun
  // These are the latest states, by cluster, member or Deployment. They are never iterated.
  private var etcdStates: [ClusterID: String] = [:]
  private var blockers: [ClusterID: Blocker] = [:]
  private var stranded: Set<MemberIndex> = []
  private var suspects: Set<[ClusterID]> = []
  private var addedReplicas: [[Int]: Int] = [:]

  init(_ run: TracedRun, _ query: TraceQuery, from start: SimTime) {
    (self.run, plan, self.query, self.start) = (run, run.engine.plan, query, start)
  }

  private var now: SimTime { run.engine.now }

  func consume(_ event: RunEvent) {
    if case .system(.measured(.rolloutPods, let labels, _)) = event, let name = labels[.load] {
      let isBad = plan.steps.contains { $0.text == name && $0.rollouts.first?.change.defect != nil }
      if now <= start, isBad { badRollout = (now, name) }
      if now > start {
        log.add(.kubernetes, .rollout, key: name, at: now) { _ in "the rollout \"\(name)\" begins"
        }
      }
    }
    guard now >= start else { return }
    switch event {
    case .leaderChanged(let cluster, let leader?) where isShown(cluster):
      etcdStates[cluster] = nil
      log.add(
        .etcd, .leader, key: "\(cluster)", at: now,
        "\(run.label(of: leader)) leads etcd\(place(cluster))")
    case .leaderChanged(let cluster, nil): checkEtcd(of: cluster)
    case .timeline(let event) where event.fault >= 0: run.engine.groups.indices.forEach(checkEtcd)
    case .timeline(let event) where event.kind == .preVote:
      guard
        let cluster = run.engine.groups.indices.first(where: {
          plan.groups[$0].name == event.cluster
        }), isShown(cluster),
        let leader = run.engine.groups[cluster].reachableLeader,
        !stranded.contains(where: { run.engine.runtimes[$0].name == event.subject })
      else { return }
      let name = run.label(of: leader) + place(cluster)
      log.add(.etcd, .campaign, key: name, at: now) {
        "\($0.counting("pre-vote challenges", "pre-votes challenge")) the running leader \(name)"
      }
    case .system(.retransmitted(let regions, let cluster)) where isShown(cluster):
      recordRetransmission(between: regions)
    case .system(.draining(let member)) where isShown(run.engine.cluster(of: member)):
      let name = run.label(of: member)
      log.add(
        .etcd, .gracefulStop, key: name, at: now,
        "\(name) takes no new requests, and waits for its streams")
    case .system(.reconnected(let load, let cluster)) where isShown(cluster):
      let noun = plan.loads[load].apiServerZone == nil ? "client" : "API server"
      log.add(.etcd, .reconnection, key: noun, at: now) {
        "\($0.counting("\(noun) connects", "\(noun)s connect")) again after gRPC's backoff"
      }
    case .system(.leaseLost(let cluster)) where isShown(cluster):
      if now >= start { firstLostLease = firstLostLease ?? now }
      log.add(.etcd, .leasesLost, key: "", at: now) {
        $0.counting("holder loses its lease", "holders lose their leases")
      }
    case .system(.alarmRaised(let cluster)) where isShown(cluster):
      log.add(
        .etcd, .alarm, key: "\(cluster)", at: now, "etcd\(place(cluster)) raises the NOSPACE alarm")
    case .system(let event):
      recordControlPlane(event)
      recordFederation(event)
      recordTraffic(event)
    default: break
    }
  }

  /// Records a call that has failed. These are reported late, and also after the end of the run.
  func recordFailedCall(_ event: RunEvent) {
    guard case .system(.callFailed(let load, let time, let cause, let service)) = event,
      time >= start
    else { return }
    let known = failedCalls.lastIndex {
      $0.load == load && $0.service == service && $0.cause == cause
    }
    .flatMap {
      time - failedCalls[$0].period.upperBound < .seconds(30) || failedCalls.count > 2_000
        ? $0 : nil
    }
    if known == nil {
      failedCalls.append(
        FailedCalls(load: load, cause: cause, service: service, period: time...time))
    }
    let index = known ?? failedCalls.count - 1
    let period = failedCalls[index].period
    failedCalls[index].period = min(period.lowerBound, time)...max(period.upperBound, time)
    failedCalls[index].count += 1
  }

  private func recordRetransmission(between regions: [Int]) {
    let names = regions.sorted().distinct.map(plan.shortName(ofRegion:))
    let link = (names.count == 1 ? "within " : "between ") + names.listed
    log.add(.etcd, .retransmission, key: link, at: now) {
      "TCP's retransmission resumes \($0.counting("connection", "connections")) \(link)"
    }
  }

  private func isShown(_ cluster: ClusterID) -> Bool {
    query.group ?? cluster.number == cluster.number
  }

  /// Returns the words that name `cluster` if there are several, such as " in the hub".
  private func place(_ cluster: ClusterID) -> String {
    plan.groups.count == 1
      ? ""
      : cluster == plan.federation?.authority ? " in the hub" : " in \(plan.shortName(of: cluster))"
  }

  private func checkEtcd(of cluster: ClusterID) {
    let (group, place) = (run.engine.groups[cluster], place(cluster))
    let running = group.members.filter(run.engine.isRunning)
    let cutOff = running.filter { !run.engine.reachesQuorum($0) }
    let hasQuorum = cutOff.count < running.count
    if cluster == plan.federation?.authority, !hasQuorum { hasHubBeenDown = true }
    guard isShown(cluster) else { return }
    for member in cutOff where hasQuorum && !stranded.contains(member) {
      log.add(
        .etcd, .cutOff, key: "\(cluster)", name: run.label(of: member), at: now,
        within: .zero
      ) {
        "\($0.names.brieflyListed) cannot reach etcd's quorum\(place)"
      }
    }
    stranded = stranded.subtracting(group.members).union(cutOff)
    guard group.reachableLeader == nil else { return }
    let (kind, state) =
      hasQuorum
      ? (StepKind.leaderless, "has no leader, and needs an election")
      : (.noQuorum, running.isEmpty ? "is down" : "has no quorum, so it cannot elect a leader")
    guard etcdStates.updateValue(state, forKey: cluster) != state else { return }
    log.add(.etcd, kind, key: "\(cluster)", at: now, "etcd\(place) \(state)")
  }

  /// The words for one event of each metric, and for several.
  private static let countedEvents: [(metric: Metric, kind: StepKind, one: String, many: String)] =
    [
      (.podsStopped, .podsStopped, "pod stops", "pods stop"),
      (.nodesNotReadyAfter, .notReady, "node becomes NotReady", "nodes become NotReady"),
      (.podsOutOfService, .outOfService, "pod leaves its Service", "pods leave their Services"),
      (.podsEvicted, .podsEvicted, "pod is evicted", "pods are evicted"),
      (.podsReplaced, .podsReplaced, "replacement pod is ready", "replacement pods are ready"),
      (.podsRestartDelay, .podsRestarted, "pod runs again", "pods run again"),
      (.nodesAdded, .nodesAdded, "new node joins", "new nodes join"),
      (.nodesDeleted, .nodesDeleted, "dead Node is deleted", "dead Nodes are deleted"),
      (.apiRestarts, .apiServerExit, "exit of an API server", "exits of API servers"),
    ]

  private func recordControlPlane(_ event: SystemEvent) {
    switch event {
    case .measured(let metric, let labels, let value) where value > 0:
      if metric == .deployBlockedBy { lastBlocked[.deployBlocked] = now }
      if metric == .deployPartlyBlockedBy,
        labels[.kind] != Blocker.clusterLost.rawValue || lastBlocked[.deployBlocked] == now
      {
        lastBlocked[.deployPartlyBlocked] = now
      }
      if metric == .podsStoppedFor
        || metric == .aftermath && labels[.kind] == FaultImpact.lostRun.rawValue,
        value >= longest[metric]?.value ?? 0
      {
        longest[metric] = (value, now)
      }
      guard let words = Self.countedEvents.first(where: { $0.metric == metric }),
        let index = plan.groups.firstIndex(where: { $0.name == labels[.cluster] }),
        isShown(ClusterID(index))
      else { return }
      // A replacement has the region of the pod that it replaces.
      let region =
        plan.groups.count > 1 || plan.regions.count == 1 || metric == .podsReplaced
        ? nil : labels[.region]
      let place = region.map { " in \(plan.withoutProvider($0))" } ?? place(ClusterID(index))
      log.add(.kubernetes, words.kind, key: place, at: now) {
        $0.counting(words.one, words.many) + place
      }
    case .controlPlane(let blocker, let cluster)
    where isShown(cluster) && blocker != blockers[cluster]:
      let texts: [Blocker?: String] = [
        .apiServers: "the control plane waits for a ready API server",
        .etcdBackoff: "the API servers back off before they dial etcd again",
        .manager: "the control plane waits for a controller manager",
        .scheduler: "the control plane waits for a scheduler",
        .slowDisk: "a slow disk stalls the control plane", nil: "the control plane works again",
      ]
      defer { blockers[cluster] = blocker }
      guard let text = texts[blocker], blocker != nil || blockers[cluster]?.awaitsLeader != true
      else {
        return
      }
      log.add(
        .kubernetes, .controlPlane, key: text + place(cluster), at: now, text + place(cluster))
    case .kubernetes(.taintsRestricted(let reasons), let cluster)
    where !reasons.isEmpty && isShown(cluster):
      let extent = reasons.contains(.allZonesDown) ? "every zone" : "most of a zone"
      let text = "evictions\(place(cluster)) are held back while \(extent) is down"
      log.add(.kubernetes, .taintsHeld, key: text, at: now) { _ in text }
    case .kubernetes(.committed(let change), let cluster) where isShown(cluster):
      guard let deployment = change.version.object?.deployment else { return }
      let (added, place) = (deployment.replicas - deployment.spec.replicas, place(cluster))
      let before = addedReplicas.updateValue(added, forKey: [cluster.number, change.id]) ?? 0
      for _ in before..<max(before, added) {
        log.add(.kubernetes, .autoscale, key: place, at: now) {
          "the autoscaler asks for \($0.counting("more pod", "more pods"))\(place)"
        }
      }
    default: break
    }
  }

  private func recordFederation(_ event: SystemEvent) {
    func add(
      _ kind: StepKind, _ cluster: ClusterID, key: String = "", _ text: @escaping (String) -> String
    ) {
      log.add(.federation, kind, key: key, name: plan.shortName(of: cluster), at: now) {
        text($0.names.brieflyListed)
      }
    }
    switch event {
    case .judged(let other, let isHealthy, let judge):
      guard suspects.contains([judge, other]) == isHealthy else { return }
      suspects.formSymmetricDifference([[judge, other]])
      if judge == plan.federation?.authority {
        add(isHealthy ? .clusterReady : .clusterNotReady, other) {
          "the hub marks \($0) \(isHealthy ? "Ready" : "NotReady")"
        }
      } else if !isHealthy, !run.engine.isIsolated(run.engine.region(of: judge)) {
        let name = plan.shortName(of: other)
        add(.peerLost, judge, key: name) { "the health checks of \(name) fail in \($0)" }
      }
    case .watch(.streamDead, let origin, let cluster)
    where plan.federation?.peerHealth == nil && run.hasWithdrawn(origin, in: cluster)
      && plan.federation?.exportsServices == true:
      guard suspects.insert([cluster, origin, origin]).inserted else { return }
      add(.watchTimeout, origin) { "watches time out, which withdraws the endpoints in \($0)" }
    case .watch(.watching, let origin, let cluster): suspects.remove([cluster, origin, origin])
    case .evicted(let member): add(.clusterEvicted, member) { "the hub evicts \($0)" }
    case .fenced(let member):
      add(.fenced, member) { "without contact to the hub, the pods in \($0) stop" }
    case .measured(.failover, let labels, _):
      let texts: [StepKind: String] = [
        .placed: "the hub assigns its workloads to other clusters",
        .started: "the first moved pods are ready",
        .reached: "calls reach the moved pods",
      ]
      guard let kind = labels[.kind].flatMap(StepKind.init), let text = texts[kind] else { return }
      log.add(.federation, kind, key: "", at: now) { _ in text }
    default: break
    }
  }

  private func recordTraffic(_ event: SystemEvent) {
    switch event {
    case .siteChecked(let region, let isHealthy, let load, let targets):
      let (site, users) = (plan.shortName(ofRegion: region), plan.loads[load].region)
      if !isHealthy { hasUnhealthySite = true }
      guard targets != [users] || region == users else { return }
      let target = targets.map(plan.shortName(ofRegion:)).distinct.brieflyListed
      let whom = "the users in \(plan.shortName(ofRegion: users))"
      let effect =
        !isHealthy && targets.contains(region)
        ? "but has no healthy site for \(whom)" : "and directs \(whom) to \(target)"
      log.add(
        .balancer, isHealthy ? .siteHealthy : .siteUnhealthy, key: "\(users) \(region)",
        name: plan.regions[users].name, at: now
      ) { _ in
        "the global balancer finds \(site) \(isHealthy ? "healthy" : "unhealthy"), \(effect)"
      }
    case .nodeFailedCheck(let node, let region) where !run.engine.lostRegions[region]:
      let site = plan.shortName(ofRegion: region)
      log.add(.balancer, .nodeUnhealthy, key: site, name: "\(node)", at: now) {
        "the load balancer of \(site) stops using \(counted($0.names.count, "node"))"
      }
    case .database(let service, let was, let new):
      for (kind, text) in changes(from: was, to: new, of: plan.services[service]) {
        log.add(.database, kind, key: "\(service)", at: now, text)
      }
    default: break
    }
  }

  private func changes(from old: DatabaseStatus, to new: DatabaseStatus, of service: ServicePlan)
    -> [(kind: StepKind, text: String)]
  {
    let (role, region) = (
      service.replication == .quorum ? "leader" : "primary", plan.shortName(ofRegion: new.region)
    )
    let (primary, isSame) = ("the \(role) of \(service.name)", old.primary == new.primary)
    let failure =
      !new.isUp
      ? "goes down"
      : service.replication == .quorum
        ? "loses its majority" : "cannot renew its lock, and turns read-only"
    let promotion =
      new.manualPromotions > old.manualPromotions
      ? "somebody promotes a replica of \(service.name) in \(region)"
      : "a replica in \(region) becomes \(primary)"
    let all: [(applies: Bool, kind: StepKind, text: String)] = [
      (
        isSame && old.isWritable && !new.isWritable, .primaryLost,
        "\(primary) in \(region) \(failure)"
      ),
      (
        new.isFailingOver && !old.isFailingOver, .failover,
        "the automatic failover of \(service.name) begins"
      ),
      (!isSame, .promotion, promotion),
      (isSame && !old.isWritable && new.isWritable, .primaryBack, "\(primary) takes writes again"),
      (
        new.isAlone && !old.isAlone, .standbyGivenUp,
        "\(primary) stops waiting for a synchronous standby"
      ),
      (
        new.hasTwoPrimaries && !old.hasTwoPrimaries, .splitBrain,
        "split brain: the old primary of \(service.name) still takes writes"
      ),
    ]
    return all.filter(\.applies).map { ($0.kind, $0.text) }
  }
}
