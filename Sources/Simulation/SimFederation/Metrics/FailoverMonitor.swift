import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Times the stages in which a hub moves objects away from a failed member cluster.
public struct FailoverMonitor: Sendable {
  /// The stages of a failover, in order. Each is measured from the start of the fault.
  public enum Stage: String, CaseIterable, Sendable {
    /// The hub detects the failure, evicts the cluster and creates a Work elsewhere, and the new
    /// cluster has the copy.
    case detected, evicted, placed, shown
    /// A new pod is ready, another cluster has its endpoint, a client's lookup returns it, and it
    /// answers a client's call.
    case started, published, found, reached
    /// An evicted object runs in its original cluster again.
    case returned
    /// The hub marks a healthy cluster as failed, for example because the stored heartbeats are old
    /// after the hub's own outage.
    case mistaken
  }

  /// A service, and a cluster to which its pods fail over.
  struct Target: Hashable, Sendable {
    let service: ServiceID
    let cluster: ClusterID
  }

  /// The time for which the agent of `cluster` let `object` run after another had taken it over.
  typealias DuplicateRun = (object: KeyID, cluster: ClusterID, time: SimDuration)

  private struct ObjectInCluster: Hashable, Sendable {
    let object: KeyID
    let cluster: ClusterID
  }

  private struct ObservedStage: Hashable, Sendable {
    let target: Target
    let stage: Stage
    /// The index of the observing cluster, or of the observing client's region.
    let observer: Int
  }

  /// The first object that arrived in a new cluster; nil if none has.
  public private(set) var firstMoved: KeyID?
  private let hub: ClusterID
  /// The fault behind the last detection; nil if the regions concerned have had none.
  private var cause: RegionalFault?
  /// The start of that fault; nil if the detection was a false positive.
  private var faultStart: SimTime?
  /// The hub's revision at the last eviction; nil before the first. Newer objects do not fail over.
  private var evictionRevision: Revision?
  /// The time of each cluster's last eviction.
  private var evictedAt: [ClusterID: SimTime] = [:]
  /// The copies that the hub has assigned to new clusters, and that have not arrived yet.
  private var moving: Set<ObjectInCluster> = []
  /// The copies that the hub has assigned to evicted clusters again, and that do not run yet.
  private var returning: Set<ObjectInCluster> = []
  /// The time since which each moved object has been running in its new cluster.
  private var takenOverAt: [KeyID: SimTime] = [:]
  /// The intervals in which each cluster was fenced.
  private var fencedIntervals: [ClusterID: [(from: SimTime, to: SimTime)]] = [:]
  /// The intervals in which a Kubernetes cluster ran no pod of a workload.
  private var stoppedIntervals: [ObjectInCluster: [(from: SimTime, to: SimTime)]] = [:]
  /// The clusters that were assigned more pods of a service, in order of assignment.
  private var targets: [Target] = []
  /// The targets that had no pods of the service before.
  private var newTargets: [Target] = []
  private var milestones: Set<ObservedStage> = []

  init(hub: ClusterID) { self.hub = hub }

  /// Records that the hub has marked `member` as failed.
  mutating func recordDetection(of member: ClusterID, _ engine: Engine) {
    let memberFault = engine.disruptions.lastOutage[engine.region(of: member)]
    let hubFault = engine.disruptions.lastOutage[engine.region(of: hub)]
    // A cluster that has just recovered can be marked as failed before its next heartbeat arrives.
    let hasFailed = memberFault.map { engine.now - $0.ended < .seconds(30) } ?? false
    let fault = hasFailed ? memberFault : hubFault
    cause = fault.map { .init(region: engine.region(of: hasFailed ? member : hub), at: $0.began) }
    faultStart = hasFailed || fault?.ended == .distantFuture ? fault?.began : nil
    if faultStart == nil {
      emitSample(.mistaken, since: hubFault?.began ?? .zero, engine)
    }
    record(.detected, engine)
  }

  /// Records that the hub has started to move the objects of `member` elsewhere.
  mutating func recordEviction(
    of member: ClusterID, _ transport: FederationTransport, _ engine: Engine
  ) {
    evictionRevision = transport.store(of: hub, engine).revision
    evictedAt[member] = engine.now
    record(.evicted, engine)
  }

  /// Records that the hub has deleted the Work of an object that still exists from `member`.
  func recordWorkRemoval(from member: ClusterID, _ engine: Engine) {
    guard evictedAt[member] != nil else { return }
    let labels = Labels([.init(.cluster, engine.plan.groups[member].name)])
    engine.emit(.count(.evictedCopies, labels, 1))
  }

  /// Records that the hub has assigned `object`, or more of its pods, to `member`.
  mutating func recordPlacement(
    of object: KeyID, in member: ClusterID, _ transport: FederationTransport, _ pods: PodState,
    _ engine: Engine
  ) {
    guard let evictionRevision, let stored = transport.store(of: hub, engine).record(of: object),
      stored.createRevision <= evictionRevision
    else { return }
    guard evictedAt[member] == nil else {
      returning.insert(ObjectInCluster(object: object, cluster: member))
      return
    }
    moving.insert(ObjectInCluster(object: object, cluster: member))
    if let target = pods.services[object].map({ Target(service: $0, cluster: member) }),
      !targets.contains(target)
    {
      targets.append(target)
      if pods.wanted[target.service][member] == 0 { newTargets.append(target) }
    }
    record(.placed, engine)
  }

  /// Records that `cluster` has stored a copy of `object`. An object without pods runs from now on.
  mutating func recordCopy(
    of object: KeyID, in cluster: ClusterID, runsPods: Bool, _ engine: Engine
  ) {
    let copy = ObjectInCluster(object: object, cluster: cluster)
    if !runsPods, returning.remove(copy) != nil { record(.returned, engine) }
    guard !moving.isEmpty, moving.remove(copy) != nil else { return }
    if !runsPods { takenOverAt[object] = engine.now }
    firstMoved = firstMoved ?? object
    record(.shown, engine)
  }

  /// Records that a pod of the workload `object` has become ready in the cluster of `target`.
  mutating func recordReadyPod(of object: KeyID, _ target: Target, _ engine: Engine) {
    let copy = ObjectInCluster(object: object, cluster: target.cluster)
    if returning.remove(copy) != nil { record(.returned, engine) }
    if targets.contains(target), takenOverAt[object] == nil { takenOverAt[object] = engine.now }
  }

  /// Records how many pods of the workload `object` run in a Kubernetes cluster.
  mutating func recordPods(_ count: Int, of object: KeyID, in cluster: ClusterID, at now: SimTime) {
    let copy = ObjectInCluster(object: object, cluster: cluster)
    var intervals = stoppedIntervals[copy] ?? []
    let wasStopped = intervals.last?.to == .distantFuture
    if count == 0, !wasStopped { intervals.append((now, .distantFuture)) }
    if count > 0, wasStopped { intervals[intervals.count - 1].to = now }
    stoppedIntervals[copy] = intervals
  }

  /// Returns whether the hub has evicted `cluster`, but has found no other for `service`.
  public func isStranded(_ service: ServiceID, in cluster: ClusterID) -> Bool {
    evictedAt[cluster] != nil && !targets.contains { $0.service == service }
  }

  /// Returns the failover targets in `cluster` that are new to their service. Returns none to an
  /// evicted `observer`, whose view is delayed by its own outage.
  func newTargets(in cluster: ClusterID, visibleTo observer: ClusterID) -> [Target] {
    newTargets.filter { $0.cluster == cluster && evictedAt[observer] == nil }
  }

  /// Records `stage` if `target` is part of a failover and `observer` sees the stage for the first
  /// time. Returns whether it did so.
  mutating func recordStageOnce(
    _ stage: Stage, of target: Target, seenBy observer: Int, _ engine: Engine
  ) -> Bool {
    guard (stage == .started ? targets : newTargets).contains(target),
      milestones.insert(ObservedStage(target: target, stage: stage, observer: observer)).inserted
    else { return false }
    record(stage, engine)
    return true
  }

  /// Records that `cluster` has fenced itself or resumed. Returns false if it was fenced already,
  /// as when it restarts without having reached the hub.
  mutating func recordFencing(_ isFenced: Bool, of cluster: ClusterID, at now: SimTime) -> Bool {
    if isFenced {
      guard fencedIntervals[cluster]?.last?.to != .distantFuture else { return false }
      fencedIntervals[cluster, default: []].append((now, .distantFuture))
    } else if let last = fencedIntervals[cluster]?.indices.last {
      fencedIntervals[cluster]?[last].to = now
    }
    return true
  }

  /// Records that `cluster` has deleted its copy of `object` after an eviction. Returns how long
  /// the object ran twice; nil if no other cluster had taken it over.
  func recordRemoval(
    of object: KeyID, from cluster: ClusterID, _ transport: FederationTransport,
    _ engine: Engine
  ) -> DuplicateRun? {
    let hubStore = transport.store(of: hub, engine)
    guard evictedAt[cluster] != nil, hubStore.record(of: object) != nil else { return nil }
    if takenOverAt[object] == nil, let cause, !hubStore.isTerminating(object, engine.keys.catalogue)
    {
      let existsElsewhere = engine.groups.indices.contains {
        $0 != hub && $0 != cluster
          && transport.store(of: $0, engine).liveIdentity(of: object) != nil
      }
      if !existsElsewhere {
        engine.record(.impactSince(FaultImpact.lastCopyDeleted.rawValue, cause))
      }
    }
    return recordDuplicateRunTime(of: object, in: cluster, until: engine.now, transport, engine)
  }

  /// Records and returns the objects that still run in their old cluster at `end`.
  func finish(
    at end: SimTime, _ transport: FederationTransport, _ ledger: StalenessLedger,
    _ engine: Engine
  ) -> [DuplicateRun] {
    var runs: [DuplicateRun?] = []
    for object in engine.keys.catalogue.keys(ownedBy: hub) where takenOverAt[object] != nil {
      for cluster in engine.groups.indices
      where cluster != hub && !engine.isRegionLost(of: cluster)
        && !ledger.isPlaced(object, at: ReplicaID(cluster))
        && transport.store(of: cluster, engine).liveIdentity(of: object) != nil
      {
        runs.append(recordDuplicateRunTime(of: object, in: cluster, until: end, transport, engine))
      }
    }
    return runs.compactMap(\.self)
  }

  private func recordDuplicateRunTime(
    of object: KeyID, in cluster: ClusterID, until end: SimTime, _ transport: FederationTransport,
    _ engine: Engine
  ) -> DuplicateRun? {
    guard let takeover = takenOverAt[object] else { return nil }
    func runTime(since start: SimTime, outside intervals: [(from: SimTime, to: SimTime)])
      -> SimDuration
    {
      let since = max(start, takeover, evictedAt[cluster] ?? .zero)
      let excluded = intervals.reduce(SimDuration.zero) {
        $0 + max(.zero, min($1.to, end) - max($1.from, since))
      }
      return max(.zero, end - since - excluded)
    }
    // The time before the eviction, and the time that the cluster was down or fenced, do not count.
    let fenced = fencedIntervals[cluster] ?? []
    let unfenced = runTime(since: transport.startedAt[cluster], outside: fenced)
    // The pods of a Kubernetes cluster stop only if its API lets the agent scale them down.
    let stopped = stoppedIntervals[ObjectInCluster(object: object, cluster: cluster)]
    let time = runTime(
      since: stopped == nil ? transport.recoveredAt[cluster] : .zero, outside: stopped ?? fenced)
    engine.emit(.sample(.doubleRun, .none, time.nanoseconds))
    if time > .zero { engine.record(.impact(FaultImpact.doubleRun.rawValue, time, of: cause)) }
    // An agent without a leader cannot fence its cluster, which is no fault of the protocol.
    return (object, cluster, transport.agents[cluster].isLeader ? unfenced : .zero)
  }

  private func record(_ stage: Stage, _ engine: Engine) {
    engine.record(.impactSince(stage.rawValue, cause))
    if let faultStart { emitSample(stage, since: faultStart, engine) }
  }

  private func emitSample(_ stage: Stage, since start: SimTime, _ engine: Engine) {
    let labels = engine.plan.labels(kind: stage.rawValue)
    engine.emit(.sample(.failover, labels, (engine.now - start).nanoseconds))
  }
}
