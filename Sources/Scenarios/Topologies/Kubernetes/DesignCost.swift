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
    func size(of cluster: KubernetesPlan, in plan: Plan) -> (nodes: Int, control: Int64) {
      let etcd = plan.groups[cluster.group]
      let nodes = cluster.podNodeCount(of: etcd)
      let dedicated = etcd.members.count { !$0.joinsLater } - (nodes - cluster.workerCount)
      return (
        nodes,
        cluster.settings.isManaged ? prices.managedControlPlane : prices.node * Int64(dedicated)
      )
    }
    let others =
      request.base.current.map { today in today.otherClusters.map { size(of: $0, in: today) } }
      ?? []
    let all =
      plan.kubernetes.map { size(of: $0, in: plan) }
      + (design.kind.usesTodaysMachines ? [] : others)
    let workers = design.workers.reduce(0) { $0 + $1.nodes }
    spareNodes = design.kind.usesTodaysMachines ? 0 : max(0, workers - request.nodes)
    nodes = others.reduce(workers - spareNodes) { $0 + $1.nodes }
    machines = prices.node * Int64(nodes)
    headroom = prices.node * Int64(spareNodes)
    let hubNodes = all.reduce(0) { $0 + $1.nodes } - nodes - spareNodes
    controlPlanes = all.reduce(prices.node * Int64(hubNodes)) { $0 + $1.control }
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
