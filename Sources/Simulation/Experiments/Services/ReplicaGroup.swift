import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

/// The replicas of a stateful service, of which only the leader or primary answers calls.
struct ReplicaGroup: Sendable {
  private let service: Int
  private let replication: ServicePlan.Replication
  private let failoverTime: SimDuration
  /// The pod to which callers go, even if it has failed; nil if the service never had a pod.
  private(set) var leader: PodIndex?
  /// Whether that pod can answer.
  private(set) var isServing: Bool = false
  /// The round trip in which the leader reaches a majority; zero for a primary.
  private(set) var commitTime: SimDuration = .zero
  /// The time at which the failover in progress ends; nil if none is in progress.
  private(set) var failsOverAt: SimTime?
  /// The lock of the primary; nil unless the replication is `lock`.
  private(set) var lock: PrimaryLock?

  /// The time at which `update` has to be called even if nothing has changed; nil for never.
  var nextUpdate: SimTime? { [failsOverAt, lock?.nextUpdate].compactMap(\.self).min() }

  /// Creates the group of the service with the index `service`; nil if it is not replicated.
  init?(_ service: Int, _ plan: ServicePlan, _ table: EndpointTable, seed: UInt64) {
    guard let replication = plan.replication else { return nil }
    (self.service, self.replication, failoverTime) = (service, replication, plan.failoverTime)
    if replication == .lock { lock = PrimaryLock(service: service, seed: seed) }
    let pods = table.podsByService[service]
    leader =
      pods.first { table.places[table.place(ofPod: $0)].region == plan.regions.first } ?? pods.first
  }

  /// Begins, ends or abandons a failover, according to the current pods and network.
  mutating func update(_ table: EndpointTable, _ network: CallNetwork, _ engine: Engine) {
    let members = table.podsByService[service].filter(table.isRunning)
    let majority = table.replicas[service].reduce(0, +) / 2 + 1
    /// Returns the time that `pod` would need for a commit; nil if it could not answer.
    func commitTime(at pod: PodIndex) -> SimDuration? {
      guard table.answers(pod, at: engine.now) else { return nil }
      guard replication == .quorum else { return .zero }
      let place = table.place(ofPod: pod)
      let trips = members.filter { $0 != pod }.map(table.place(ofPod:))
        .filter { network.connects(place, $0, engine) }
        .map { engine.network.medianDelay(of: network.path(from: place, to: $0)) * 2 }
      return ([.zero] + trips.ordered()).dropFirst(majority - 1).first
    }
    guard var current = leader ?? members.first else { return }
    if lock != nil { return updateLock(of: current, among: members, table, at: engine.now) }
    // An operator knows only what Kubernetes says, whereas replicas hear from one another.
    let isKept =
      replication == .primary
      ? table.pods[current].isReady : table.isRunning(current) && commitTime(at: current) != nil
    let successor =
      isKept
      ? nil
      : members.first {
        (replication == .quorum || table.pods[$0].isReady) && commitTime(at: $0) != nil
      }
    failsOverAt = successor == nil ? nil : failsOverAt ?? engine.now + failoverTime
    // A leader that is shut down in good order hands over at once.
    let handsOver = table.pods[current].stopsAt != .distantFuture && commitTime(at: current) != nil
    if let successor, handsOver || failsOverAt ?? .distantFuture <= engine.now {
      (current, failsOverAt) = (successor, nil)
    }
    let time = commitTime(at: current)
    (leader, isServing, self.commitTime) = (current, time != nil, time ?? .zero)
  }

  /// Lets `holder` renew its lock, or lets another of `members` take it once it has expired.
  private mutating func updateLock(
    of holder: PodIndex, among members: [PodIndex], _ table: EndpointTable, at now: SimTime
  ) {
    func canHold(_ pod: PodIndex) -> Bool {
      table.isRunning(pod) && table.nodes[table.pods[pod].node].reachesAPI
    }
    lock?.update(canRenew: canHold(holder), at: now)
    // A primary that is shut down in good order releases its lock.
    let isReleased = table.pods[holder].stopsAt != .distantFuture && table.answers(holder, at: now)
    let successor = isReleased || lock?.isExpired == true ? members.first(where: canHold) : nil
    failsOverAt = successor == nil ? nil : failsOverAt ?? now + failoverTime
    var current = holder
    if let successor, isReleased || failsOverAt ?? .distantFuture <= now {
      (current, failsOverAt) = (successor, nil)
      lock?.acquire()
    }
    (leader, isServing) = (current, table.answers(current, at: now) && lock?.isDemoted == false)
  }
}
