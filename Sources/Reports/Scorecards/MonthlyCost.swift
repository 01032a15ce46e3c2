import FedsimResults

/// The prices of machines and traffic, in millionths of a dollar.
package struct InfrastructurePrices: Equatable, Sendable {
  /// The monthly prices of any self-run machine, and of a managed control plane.
  package var node: Int64 = 138_240_000
  package var managedControlPlane: Int64 = 72_000_000
  /// The prices of 10^9 bytes between zones, between regions and between providers.
  package var zoneGigabyte: Int64 = 20_000
  package var regionGigabyte: Int64 = 20_000
  package var providerGigabyte: Int64 = 90_000

  /// The origin of the defaults.
  package static let source: String =
    "The defaults are AWS's list prices for us-east-1: an m5.xlarge and an EKS cluster for 720 "
    + "hours in October 2023, and traffic in April 2026."

  package init() {}
}

/// What Kubernetes clusters cost in a month of 30 days, in millionths of a dollar. Storage, load
/// balancers, the application's traffic and nodes that are added during a run are not priced.
package struct MonthlyCost: Sendable {
  package let workers: Int64
  package let controlPlanes: Int64
  package let traffic: Int64
  /// The bytes between regions.
  package let wanBytes: Int64

  package var total: Int64 { workers + controlPlanes + traffic }

  /// Prices `machines`, and the traffic of the runs of `outcome` at their average rate before
  /// any fault.
  package init(_ machines: MachineInventory, _ outcome: Outcome, _ prices: InfrastructurePrices) {
    // A saved file can claim any number, and the sum of three parts must not overflow.
    func bounded(_ amount: Int128) -> Int64 { min(Int64(clamping: amount), .max / 4) }
    workers = bounded(Int128(prices.node) * Int128(machines.workers))
    controlPlanes = bounded(
      Int128(prices.node) * Int128(machines.controlPlaneMachines)
        + Int128(prices.managedControlPlane) * Int128(machines.managedControlPlanes))
    func provider(_ region: String?) -> String? { region.flatMap { machines.providers[$0] } }
    var time: Int128 = 0
    var bytes: Int128 = 0
    var price: Int128 = 0
    for run in outcome.runs {
      time += run.normalTime(in: outcome)
      for record in run.normalRecords(of: .zoneBytes) {
        price += Int128(record.value.scalar ?? 0) * Int128(prices.zoneGigabyte)
      }
      for record in run.normalRecords(of: .wanBytes) {
        let amount = Int128(record.value.scalar ?? 0)
        let isInternal = provider(record.labels[.from]) == provider(record.labels[.to])
        bytes += amount
        price += amount * Int128(isInternal ? prices.regionGigabyte : prices.providerGigabyte)
      }
    }
    func monthly(_ amount: Int128) -> Int128 {
      Int128(bounded(amount)) * 2_592_000_000_000_000 / max(1, time)
    }
    wanBytes = bounded(monthly(bytes))
    traffic = bounded(monthly(price / 1_000) / 1_000_000)
  }
}
