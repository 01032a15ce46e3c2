import FedsimDocuments
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimText

extension TopologyReport {
  /// The names of the CSV columns.
  static let csvHeader: String =
    "topology,region,weight,write,read,unserved_there,unserved_elsewhere,writes_at_risk,"
    + "stale_reads_ppm,wan_bytes_per_month,usd_per_month,members,lost,downtime,"
    + "write_p99,survives,failed_requirements,recommended,write_ms,read_ms,unserved_there_ms,"
    + "unserved_elsewhere_ms,writes_at_risk_ms,downtime_ms,write_p99_ms,stale_reads_percent,"
    + "wan_gb_per_month"

  /// Returns the share of stale reads of other regions' objects in parts per million; 0 without a
  /// federation.
  func staleReadPartsPerMillion(of layout: Assessment) -> Int64 {
    layout.plan.federation == nil
      ? 0 : Scorecard(layout.impacts[0].outcome)[.staleReads]?.value ?? 0
  }

  /// Returns the longest downtime inside or outside the lost regions; nil if no users are there.
  func downtime(in impact: Assessment.Impact, ofLostUsers: Bool) -> Int64? {
    zip(request.users, impact.downtimes).filter { impact.outage.destroys($0.0.site) == ofLostUsers }
      .map(\.1).max()
  }

  /// Returns a row for each layout and region of users, with times in nanoseconds. The last columns
  /// repeat the figures in units that suit a spreadsheet.
  package func csv(_ options: ReportOptions) -> String {
    func text(_ number: Int64?) -> String { number.map { "\($0)" } ?? "" }
    let rows = layouts.flatMap { layout -> [String] in
      let impact = layout.impacts[0]
      let outage = [true, false].map { downtime(in: impact, ofLostUsers: $0) } + [layout.dataLoss]
      let shared: [String] = [
        text(staleReadPartsPerMillion(of: layout)), text(layout.traffic),
        layout.price.decimalMillionths,
        "\(layout.memberCount)", csvField(impact.outage.title), text(layout.downtime),
        text(layout.writeP99), "\(layout.survives())",
        layout.failures.map(\.requirement.rawValue).joined(separator: " "),
        "\(isRecommended(layout))",
      ]
      let volumes = [
        Metric.Unit.ratio.textInDisplayUnit(staleReadPartsPerMillion(of: layout)),
        decimal(layout.traffic, per: 1_000_000_000),
      ]
      return request.users.enumerated().map { index, users in
        let times = [layout.writes[index], layout.reads[index]] + outage
        let own = [layout.name, csvField(users.site.name), "\(users.weight)"] + times.map(text)
        let displayed = (times + [layout.downtime, layout.writeP99]).map(
          Metric.Unit.duration.textInDisplayUnit)
        return (own + shared + displayed + volumes).joined(separator: ",") + "\n"
      }
    }
    return Self.csvHeader + "\n" + rows.joined()
  }
}

extension Int64 {
  /// Millionths as a decimal number: "12.500000".
  var decimalMillionths: String {
    "\(self / 1_000_000).\(String(self % 1_000_000 + 1_000_000).dropFirst())"
  }
}
