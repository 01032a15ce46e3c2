import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards

/// The monthly cost of a design, in millionths of a dollar.
package struct DesignCost: Sendable {
  package let nodes: Int
  /// The workers beyond the requested ones, which take the calls of a lost zone or region.
  package let spareNodes: Int
  package let machines: Int64
  package let headroom: Int64
  /// The control planes, and the workers of a managed hub.
  package let controlPlanes: Int64
  package let traffic: Int64
  /// The bytes between regions in 30 days.
  package let wanBytes: Int64

  package var total: Int64 { machines + headroom + controlPlanes + traffic }

  /// `outcome` is that of `plan`, the design's trial without faults.
  init(_ design: Design, _ request: KubernetesRequest, plan: Plan, outcome: Outcome) {
    var prices = request.prices
    prices.regionGigabyte = request.base.prices.gigabyte
    let others = request.base.current.map { $0.machines(of: $0.otherClusters) } ?? .init()
    var all = plan.machines(of: plan.kubernetes)
    if !design.kind.usesTodaysMachines {
      all.workers += others.workers
      all.controlPlaneMachines += others.controlPlaneMachines
      all.managedControlPlanes += others.managedControlPlanes
    }
    let cost = MonthlyCost(all, outcome, prices)
    let workers = design.workers.reduce(0) { $0 + $1.nodes }
    spareNodes = design.kind.usesTodaysMachines ? 0 : max(0, workers - request.nodes)
    nodes = workers - spareNodes + others.workers
    machines = prices.node * Int64(nodes)
    headroom = prices.node * Int64(spareNodes)
    controlPlanes = cost.controlPlanes + cost.workers - machines - headroom
    traffic = cost.traffic
    wanBytes = cost.wanBytes
  }
}
