import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Attributes lost service capacity, and failure detection between peers, to the causing fault.
struct FaultImpactMonitor: Sendable {
  /// The fault to which new impact is attributed; nil before the first fault.
  private var currentFault: RegionalFault?
  /// The capacity of each service before the fault.
  private var normalCapacity: [ServiceID: Int] = [:]
  /// For each service below its normal capacity, the faulty region and the start of the loss.
  private var capacityLosses: [ServiceID: RegionalFault] = [:]
  /// For each link, the start of the origin's last fault that the importer has detected.
  private var detectedFaults: [FederationLink: SimTime] = [:]

  /// Returns the newest active regional fault, preferring a member cluster's to the hub's if both
  /// began together. Without one, returns the current fault, or else a new one without a region.
  func newestFault(hub: ClusterID, _ engine: Engine) -> RegionalFault {
    let hubRegion = engine.region(of: hub)
    let active = engine.plan.regions.indices.compactMap { region in
      engine.disruptions.lastOutage[region].flatMap {
        $0.ended == .distantFuture ? RegionalFault(region: region, at: $0.began) : nil
      }
    }
    let newest = active.max { $0.at == $1.at ? $0.region == hubRegion : $0.at < $1.at }
    return newest ?? currentFault ?? RegionalFault(at: engine.now)
  }

  /// Attributes new impact to `fault`, and takes the present capacities as normal. Pods in clusters
  /// that the `hub` has evicted do not raise them.
  mutating func attributeImpact(
    to fault: RegionalFault, _ pods: PodState, hub: FederationAgent, _ engine: Engine
  ) {
    currentFault = fault
    engine.record(.faultBegan(fault))
    for service in pods.ready.indices where capacityLosses[service] == nil {
      var capacity = pods.capacity(of: service, engine)
      if let object = pods.objects[service], let before = normalCapacity[service] {
        let chosen = hub.intendedClusters(of: object, engine.keys.catalogue)
        capacity = max(min(before, capacity), chosen.reduce(0) { $0 + pods.ready[service][$1] })
      }
      normalCapacity[service] = capacity
    }
  }

  /// Starts timing a loss if `service` is below its normal capacity, and otherwise ends the loss.
  /// Pods beyond `needed`, such as those that an evicted cluster still runs, are not missed.
  mutating func updateCapacity(
    of service: ServiceID, needed: Int?, _ pods: PodState, _ engine: Engine
  ) {
    guard let normal = normalCapacity[service] else { return }
    if pods.capacity(of: service, engine) >= min(normal, needed ?? normal) {
      endCapacityLoss(of: service, at: engine.now, engine)
    } else if capacityLosses[service] == nil {
      capacityLosses[service] = RegionalFault(region: currentFault?.region, at: engine.now)
    }
  }

  /// Records the capacity loss of `service`, if it has one, as lasting until `end`.
  mutating func endCapacityLoss(of service: ServiceID, at end: SimTime, _ engine: Engine) {
    guard let loss = capacityLosses.removeValue(forKey: service) else { return }
    engine.record(.impact(FaultImpact.lostRun.rawValue, end - loss.at, of: loss))
  }

  /// Records the first time that a healthy `cluster` detects a fault of `peer` without a hub.
  mutating func recordDetection(
    of peer: ClusterID, by cluster: ClusterID, _ engine: Engine
  ) {
    let (region, link) = (engine.region(of: peer), FederationLink(origin: peer, importer: cluster))
    guard let fault = engine.disruptions.lastOutage[region], fault.ended == .distantFuture,
      engine.disruptions.lastOutage[engine.region(of: cluster)]?.ended != .distantFuture,
      detectedFaults.updateValue(fault.began, forKey: link) != fault.began
    else { return }
    engine.record(
      .impactSince(FailoverMonitor.Stage.detected.rawValue, .init(region: region, at: fault.began)))
  }
}
