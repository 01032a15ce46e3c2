import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Connects the `ReplicaGroup` of one service with its pods, and with the nodes that call it.
struct Database: Sendable {
  /// A member of a StatefulSet, whose volume outlives its pods.
  private struct Volume: Hashable, Sendable {
    let cluster: Int
    let ordinal: Int
  }

  private let service: Int
  private let plan: ServicePlan
  private let phase: SimDuration
  /// The state of the replicas; nil until the service has had a pod.
  private(set) var group: ReplicaGroup?
  /// The present pod of each replica.
  private var pods: [PodIndex] = []
  /// The replica of each volume, and of each pod that there has been. Never iterated.
  private var replicaOfVolume: [Volume: Int] = [:]
  private var replicaOfPod: [PodIndex: Int] = [:]
  /// The replica that each node takes for the primary.
  private var targets: IndexedTable<NodeIndex, Int> = IndexedTable()
  /// The time at which `update` has to be called even if nothing has changed; nil for never.
  private(set) var nextUpdate: SimTime?

  /// Creates the database of the service with the index `service`; nil if it is not replicated.
  init?(_ service: Int, _ plan: ServicePlan, seed: UInt64) {
    guard plan.replication != nil else { return nil }
    self.service = service
    self.plan = plan
    phase = Self.loopPhase(of: service, plan, seed: seed)
  }

  /// Returns the offset of Patroni's loops from whole multiples of `loopWait`.
  static func loopPhase(of service: Int, _ plan: ServicePlan, seed: UInt64) -> SimDuration {
    var draws = Draws(seed: seed, .tickPhase, randomStreamKey("lock"), UInt64(service))
    return draws.duration(below: plan.patroni.loopWait)
  }

  /// The pod of the newest primary, even if it has failed; nil if the service never had a pod.
  var primary: PodIndex? { group.map { pods[$0.primary.replica] } }

  /// The pods of the primaries that have been replaced, and still take writes.
  var replacedPrimaries: [PodIndex] { group?.replaced.map { pods[$0.role.replica] } ?? [] }

  /// Returns the pod to which `node` sends its calls.
  func primary(for node: NodeIndex) -> PodIndex? { group == nil ? nil : pods[targets[node]] }

  func takesWrites(_ pod: PodIndex) -> Bool {
    replicaOfPod[pod].flatMap { group?.writableRole(of: $0) } != nil
  }

  /// Returns when `pod` can acknowledge a write from `time`; nil if it has to wait for a change.
  func commitTime(ofWriteAt time: SimTime, by pod: PodIndex) -> SimTime? {
    replicaOfPod[pod].flatMap { group?.commitTime(ofWriteAt: time, by: $0) }
  }

  mutating func acknowledge(writeAt time: SimTime, by pod: PodIndex, at now: SimTime) {
    guard let replica = replicaOfPod[pod] else { preconditionFailure("a stranger took a write") }
    group?.acknowledge(writeAt: time, by: replica, at: now)
  }

  /// Follows a change of the pods or the network, or the expiry of a timer. Without
  /// `runsTimers`, a fault that changes nothing for the replicas does not make a timer act sooner.
  mutating func update(
    _ table: EndpointTable, _ network: CallNetwork, runsTimers: Bool, _ engine: Engine
  ) {
    findPods(table, at: engine.now)
    guard !pods.isEmpty else { return }
    let view = view(table, network, engine)
    let isDue = runsTimers || group?.view != view
    if group == nil {
      let first = view.replicas.firstIndex { $0.region == plan.regions.first } ?? 0
      group = ReplicaGroup(plan, view, primary: first, phase: phase)
      targets = IndexedTable(repeating: first, count: table.nodes.count)
    }
    let before = engine.tracesSystem ? group.map(DatabaseStatus.init) : nil
    if isDue { group?.update(view, at: engine.now) }
    if let before, let after = group.map(DatabaseStatus.init), after != before {
      engine.trace(.database(service: service, was: before, now: after))
    }
    announcePrimary(table, network, engine)
    let shutdowns = pods.map { table.pods[$0].stopsAt }.filter { $0 > engine.now }
    nextUpdate = (shutdowns + [group?.nextUpdate].compactMap(\.self)).min()
  }

  /// Gives each volume its newest pod, unless an older one answers and the newest does not.
  private mutating func findPods(_ table: EndpointTable, at now: SimTime) {
    for pod in table.podsByService[service] {
      let volume = Volume(cluster: table.cluster(ofPod: pod), ordinal: table.pods[pod].ordinal)
      let replica = replicaOfVolume[volume] ?? pods.count
      replicaOfVolume[volume] = replica
      replicaOfPod[pod] = replica
      if replica == pods.count {
        pods.append(pod)
      } else if table.answers(pod, at: now) || !table.answers(pods[replica], at: now) {
        pods[replica] = pod
      }
    }
  }

  private func view(_ table: EndpointTable, _ network: CallNetwork, _ engine: Engine) -> ReplicaView
  {
    let places = Set(pods.map(table.place(ofPod:))).ordered()
    let replicas = pods.map { pod in
      let (own, cluster) = (table.pods[pod], table.cluster(ofPod: pod))
      let node = table.nodes[own.node]
      let region = table.places[node.place].region
      let writes = node.lockWrites[service] ?? LockWrites()
      var replica = ReplicaView.Replica(
        cluster: cluster, region: region, place: places.count { $0 < node.place },
        isReady: own.isReady, reachesAPI: node.reachesAPI && !writes.isFailing, lockWrites: writes,
        isIsolated: engine.isIsolated(region))
      if table.answers(pod, at: engine.now) {
        replica.state = table.isRunning(pod) ? .running : .stopping
      } else if !plan.isManaged, own.ordinal >= table.replicas[service][cluster] {
        replica.state = .removed
      } else {
        replica.state = node.hasPower ? .stopped : .silent
      }
      return replica
    }
    let links = places.map { one in
      places.map { other in
        let paths = [network.path(from: one, to: other), network.path(from: other, to: one)]
        return ReplicaView.Link(
          roundTrip: paths.reduce(.zero) { $0 + engine.network.medianDelay(of: $1) },
          isCut: paths.contains(where: engine.network.dropsEverything))
      }
    }
    return ReplicaView(
      replicas: replicas, links: links, wantedCount: table.replicas[service].reduce(0, +))
  }

  /// Points the nodes that can learn of the newest primary to it. The nodes of its own cluster hear
  /// of it through their API, or find it once the old one refuses them. The others learn of it once
  /// they reach it, but a cluster whose own primary has not been fenced goes on using that.
  private mutating func announcePrimary(
    _ table: EndpointTable, _ network: CallNetwork, _ engine: Engine
  ) {
    guard let group else { return }
    let newest = group.primary.replica
    let place = table.place(ofPod: pods[newest])
    let unaware = group.replaced.filter(\.isUnfenced).map { group.view[$0.role.replica].cluster }
    for node in targets.indices where targets[node] != newest {
      let own = table.nodes[node]
      let cluster = table.sites[own.site].cluster
      let isInside = cluster == group.view[newest].cluster && plan.replication != .quorum
      let isServed = group.writableRole(of: targets[node]) != nil
      let looksForIt = isInside ? !isServed : !unaware.contains(cluster)
      if isInside && own.reachesAPI || looksForIt && network.connects(own.place, place, engine) {
        targets[node] = newest
      }
    }
  }

  /// Emits the metrics at the end of the run.
  func finish(_ engine: inout Engine) {
    guard let group else { return }
    var history = group.history
    for old in group.replaced { history.record(old.lost) }
    let labels = Labels([.init(.service, plan.name)])
    let isUnknown = !group.view[group.primary.replica].isUp
    var values: [(metric: Metric, labels: Labels, amount: Int64?)] = [
      (.lossUnknown, labels, isUnknown ? 1 : 0),
      (.lagAtPromotion, labels, history.longestLag.nanoseconds),
      (.commitWait, labels, history.meanWait?.nanoseconds),
    ]
    values += Promotion.allCases.map {
      (.promotions, labels.with(kind: $0.rawValue), history.promotions[$0] ?? 0)
    }
    if !isUnknown {
      let growing = group.replaced.filter { $0.lost[.twoPrimaries] > 0 }.map(\.lost.span).max()
      values += [
        (.dataLoss, labels, history.longestLoss.nanoseconds),
        (.unrecovered, Labels.none.with(kind: Metric.dataLoss.rawValue), growing?.nanoseconds),
      ]
      values += WriteLoss.allCases.map {
        (.dataLostWrites, labels.with(kind: $0.rawValue), history.lostWrites[$0] ?? 0)
      }
    }
    for case (let metric, let labels, let amount?) in values {
      engine.emit(.count(metric, labels, amount))
    }
  }
}

extension DatabaseStatus {
  fileprivate init(_ group: ReplicaGroup) {
    let primary = group.view[group.primary.replica]
    self.init(
      primary: group.primary.replica, region: primary.region, isUp: primary.isUp,
      isWritable: group.primary.isWritable, isFailingOver: group.failsOverAt != nil,
      isAlone: group.primary.isAlone, hasTwoPrimaries: !group.replaced.isEmpty,
      manualPromotions: group.history.promotions[.manual] ?? 0)
  }
}
