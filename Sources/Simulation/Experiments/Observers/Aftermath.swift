import Plans
import Results
import SimKernel
import Statistics

/// What follows the faults of a federation, by the region that was struck last.
struct Aftermath: Sendable {
  struct Strike: Hashable, Sendable {
    /// nil for a fault that leaves all regions within reach.
    var region: Int?
    var at: SimTime
  }

  private(set) var strike: Strike?
  private var rows: [(region: Int?, kind: String, times: Histogram)] = []

  mutating func begin(_ new: Strike) {
    guard new != strike else { return }
    strike = new
    note(.struck, at: new.at)
  }

  mutating func note(_ harm: Harm, at now: SimTime) {
    if let strike { record(harm.rawValue, now - strike.at, after: strike) }
  }

  mutating func record(_ kind: String, _ time: SimDuration, after cause: Strike?) {
    guard let cause = cause ?? strike else { return }
    let i = rows.firstIndex { $0.region == cause.region && $0.kind == kind } ?? rows.count
    if i == rows.count { rows.append((cause.region, kind, Histogram())) }
    rows[i].times.record(time.nanoseconds)
  }

  func records(_ plan: Plan) -> [MetricRecord] {
    rows.map { row in
      let region = row.region.map { plan.regions[$0].name } ?? "-"
      return MetricRecord(
        metric: .aftermath, labels: Labels([.init(.region, region), .init(.kind, row.kind)]),
        value: .distribution(row.times))
    }
  }
}
