import Plans
import Results
import Statistics

extension Recorder {
  /// Leases of the clients of each region, and keys that went with some in each group.
  func appendLeases(to result: inout [MetricRecord]) {
    let holding = leases.indices.filter { l in
      plan.loads[l].mix.contains { $0.operation == .lease }
    }
    for region in plan.regions.indices {
      let own = holding.filter { plan.loads[$0].region == region }
      guard !own.isEmpty else { continue }
      let labels = Labels([.init(.region, plan.regions[region].name)])
      let rows: [(Metric, Int64)] = [
        (.leasesGranted, own.reduce(0) { $0 + leases[$1].granted }),
        (.leasesLost, own.reduce(0) { $0 + leases[$1].lost }),
      ]
      for (metric, value) in rows {
        result.append(MetricRecord(metric: metric, labels: labels, value: .scalar(value)))
      }
    }
    for (g, group) in zip(keysExpired.indices, plan.groups)
    where holding.contains(where: { groupOfLoad[$0] == g }) {
      let cluster = Labels.Pair(.cluster, group.name)
      func add(_ metric: Metric, _ value: MetricRecord.Value, _ more: [Labels.Pair] = []) {
        result.append(MetricRecord(metric: metric, labels: Labels([cluster] + more), value: value))
      }
      add(.leaseKeysExpired, .scalar(keysExpired[g]))
      add(.leasesPending, .scalar(leaseExpiry[g].pending))
      if leaseExpiry[g].ages.count > 0 { add(.leaseExpiry, .distribution(leaseExpiry[g].ages)) }
      for cause in LeaseDelay.allCases {
        guard let times = leaseExpiry[g].overdue[cause] else { continue }
        add(.leaseOverdue, .distribution(times), [.init(.kind, cause.rawValue)])
      }
    }
  }
}
