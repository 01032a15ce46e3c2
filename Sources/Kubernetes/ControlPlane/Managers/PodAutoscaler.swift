import FedsimControllers
import FedsimSimKernel

/// What metrics-server last saw of the pods of one service.
public struct PodUsage: Sendable {
  /// The sum of the pods' utilizations, in parts per million of one pod.
  let total: Int64
  /// The number of pods that reported it.
  let pods: Int

  public init(total: Int64, pods: Int) { (self.total, self.pods) = (total, pods) }
}

/// The horizontal pod autoscaler without a `behavior` field (pkg/controller/podautoscaler,
/// horizontal.go and replica_calculator.go). The declared replicas are its minimum.
struct PodAutoscaler: Controller {
  /// --horizontal-pod-autoscaler-sync-period and -downscale-stabilization.
  private static let period: SimDuration = .seconds(15)
  private static let stabilization: SimDuration = .seconds(300)

  let caller: Caller = .podAutoscaler
  /// The recent recommendations for each service, oldest first.
  private var recommendations: [[(time: SimTime, replicas: Int)]]
  private var callsInFlight: Int = 0
  private(set) var nextDeadline: SimTime

  init(_ io: ControllerIO, _ draws: inout Draws) {
    recommendations = io.layout.services.map { _ in [] }
    // A new controller queues each autoscaler with the delay of a whole period (enqueueHPA). One
    // that has been running since before the run is anywhere in its period.
    nextDeadline = io.now + (io.now == .zero ? draws.duration(below: Self.period) : Self.period)
  }

  /// Returns the replicas that `usage` calls for, before any limit. Changes within 10% of the
  /// target are ignored. A pod without metrics counts as idle for scaling up, and as busy for
  /// scaling down.
  static func recommendation(for usage: PodUsage, current: Int, target: Int64) -> Int {
    let capacity = Int64(current) * target
    func replicas(for total: Int64) -> Int { Int((total + target - 1) / target) }
    if usage.total * 10 > capacity * 11 { return replicas(for: usage.total) }
    let assumed = usage.total + Int64(max(0, current - usage.pods)) * 1_000_000
    return assumed * 10 < capacity * 9 ? replicas(for: assumed) : current
  }

  func observe(_ id: ObjectID, old: APIObject?, new: APIObject?, _ io: inout ControllerIO) {}

  mutating func advance(_ io: inout ControllerIO, _ context: inout ClusterContext) {
    guard io.now >= nextDeadline else { return }
    nextDeadline = io.now + Self.period
    guard callsInFlight == 0 else { return }
    for (index, service) in io.layout.services.enumerated() {
      let id = io.layout.deploymentID(ofService: index)
      guard let most = service.maxReplicas, let usage = context.podUsage[index], usage.pods > 0,
        let deployment = io.cache[id]?.deployment, deployment.replicas > 0
      else { continue }
      let current = deployment.replicas
      let wanted = Self.recommendation(
        for: usage, current: current, target: service.targetUtilization)
      // A new controller manager begins with the current replicas as its only recommendation.
      if recommendations[index].isEmpty { recommendations[index] = [(io.now, current)] }
      recommendations[index].removeAll { io.now - $0.time > Self.stabilization }
      recommendations[index].append((io.now, wanted))
      let stable = min(current, recommendations[index].map(\.replicas).max() ?? current)
      let limited = min(max(wanted, stable), max(2 * current, 4), most)
      guard max(limited, deployment.spec.replicas) != current else { continue }
      callsInFlight += 1
      io.call(.patch(.autoscale(replicas: limited)), id, by: caller, key: id)
    }
  }

  mutating func complete(_ request: APIRequest, _ response: APIResponse, _ io: inout ControllerIO) {
    callsInFlight -= 1
  }
}
