import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Counts the lookups of loads that return no endpoint.
struct EmptyLookups: Sendable {
  private let windows: Windows

  init(_ plan: Plan) { windows = Windows(plan) }

  func record(
    of load: LoadPlan, due: SimTime, service: Int, cause: String?, _ plan: Plan,
    into records: inout RunRecords
  ) {
    for index in windows.all.indices where windows.contain(due, index) {
      records.count(.resolveEmpty, labels(of: load, plan), 1, window: windows.all[index])
    }
    guard let cause else { return }
    let labels = plan.labels(region: load.region, kind: cause)
    records.count(.resolveMissed, labels.adding(.service, plan.services[service].name), 1)
  }

  /// Makes the count appear for every load that makes lookups, even if it is zero.
  func addMetrics(_ plan: Plan, to records: inout RunRecords) {
    for load in plan.loads where load.mix.contains(where: { $0.operation == .resolve }) {
      for window in windows.all {
        records.count(.resolveEmpty, labels(of: load, plan), 0, window: window)
      }
    }
  }

  private func labels(of load: LoadPlan, _ plan: Plan) -> Labels {
    plan.labels(region: load.region).adding(.load, load.name)
  }
}
