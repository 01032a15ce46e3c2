import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// The scenario that loses each failure domain of a layout in turn, and expects the requirements to
/// hold. Its faults and its limits on downtime and data loss name no region, so that they still
/// apply after the user has moved members in the saved file.
struct RequirementsScenario: Sendable {
  @Indirect private(set) var root: JSONNode
  @Indirect private(set) var plan: Plan

  /// Creates the scenario with the same regions and steady state as `shared`.
  init(like shared: TopologyScenario, for request: PlanningRequest) throws(PlanningError) {
    let rotation: OutageRotation =
      switch request.survives {
      case .zone: .zones
      case .region: .regions
      case .provider: .providers
      }
    // Members need time to restart and to catch up before the next outage.
    let interval = request.outage + max(.seconds(20), request.outage / 3)
    var layout = LayoutScenarioWriter(topology: shared.topology, request: request)
    layout.losesUsersWithTheirRegion = request.excusesLostUsers
    let body = layout.scenario(
      asking: "Does this layout meet the requirements when \(rotation.rawValue) is lost in turn?",
      duration: shared.start + interval, declaringSiteOf: shared.outage)
    let fault: JSONNode = [
      "kind": "regionLoss", "region": .string(rotation.rawValue), "at": .time(shared.start),
      "for": .time(request.outage), "every": .time(interval),
    ]
    let root =
      body + [
        "faults": .array([fault]),
        "expect": .array(Self.expectations(steadyState: shared.steadyState, request)),
        "suppressWarnings": .strings(["W202"]),
      ]
    (self.root, plan) = (root, try shared.topology.plan(of: root))
  }

  /// Returns the times from each loss of a place that `outage` hits until the next loss.
  func turns(of outage: Outage) -> [ExpectRule.Window] {
    let losses = plan.outages
    let ends = losses.dropFirst().map(\.window.from) + [plan.duration.nanoseconds]
    return zip(losses, ends).compactMap { loss, end in
      let isHit = loss.regions.contains { outage.affects(plan.sites[$0]) }
      return isHit ? ExpectRule.Window(from: loss.window.from, to: end) : nil
    }
  }

  private static func expectations(steadyState: ExpectRule.Window, _ request: PlanningRequest)
    -> [JSONNode]
  {
    func expectation(_ metric: Metric, atMost limit: JSONNode) -> JSONNode {
      ["metric": .string(metric.rawValue), "atMost": limit]
    }
    var rules = [expectation(.outageDowntime, atMost: .time(request.downtimeLimit))]
    if let rpo = request.rpo {
      rules += [
        expectation(.outageDataLoss, atMost: .time(rpo)),
        expectation(.outageLostClusters, atMost: .number(0)),
      ]
    }
    guard request.maxWriteP99 != nil else { return rules }
    return rules + request.writeLatencyExpectations(during: steadyState)
  }
}

/// All scenarios with which one layout is assessed.
public struct LayoutScenarios: Sendable {
  /// One scenario for each outage, the one that measures the steady state first.
  let single: [TopologyScenario]
  let inTurn: RequirementsScenario

  /// The plans of `single`, followed by that of `inTurn`.
  var plans: [Plan] { single.map(\.plan) + [inTurn.plan] }
}
