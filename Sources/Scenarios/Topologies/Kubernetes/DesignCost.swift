import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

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
    let prices = request.prices
    let workers = design.workers.reduce(0) { $0 + $1.nodes }
    nodes = design.kind.usesTodaysMachines ? workers : min(workers, request.nodes)
    spareNodes = workers - nodes
    (machines, headroom) = (prices.node * Int64(nodes), prices.node * Int64(spareNodes))
    let hubNodes = plan.workersByRegion.reduce(0, +) - design.workers.reduce(0) { $0 + $1.nodes }
    controlPlanes = plan.kubernetes.reduce(prices.node * Int64(hubNodes)) { sum, cluster in
      let members = plan.groups[cluster.group].members.count { !$0.joinsLater }
      let workers = cluster.podNodeCount(of: plan.groups[cluster.group]) - cluster.workerCount
      return sum
        + (cluster.settings.isManaged
          ? prices.managedControlPlane : prices.node * Int64(members - workers))
    }
    let providers = plan.sites.map { ($0.name, $0.provider) }
    func provider(_ name: String?) -> String? { providers.first { $0.0 == name }?.1 }
    var (time, bytes, price): (Int128, Int128, Int128) = (0, 0, 0)
    for run in outcome.runs {
      time += Int128(run.endTime - (run.measuredFrom ?? outcome.warmup))
      price += Int128(run.number(.zoneBytes) ?? 0) * Int128(prices.zoneGigabyte)
      for record in run.records(of: .wanBytes) where record.window == nil {
        let amount = Int128(record.value.scalar ?? 0)
        let isInternal = provider(record.labels[.from]) == provider(record.labels[.to])
        bytes += amount
        price +=
          amount * Int128(isInternal ? request.base.prices.gigabyte : prices.providerGigabyte)
      }
    }
    let month: Int128 = 2_592_000_000_000_000
    wanBytes = Int64(clamping: bytes * month / max(1, time))
    traffic = Int64(clamping: price / 1_000 * month / max(1, time) / 1_000_000)
  }
}
