import Plans
import Results
import Statistics
import Text
import Topologies

extension TopologyReport {
  /// Returns the longest downtime inside or outside the lost regions; nil if no users are there.
  func downtime(in impact: Assessment.Impact, ofLostUsers: Bool) -> Int64? {
    zip(request.users, impact.downtimes).filter { impact.outage.destroys($0.0.site) == ofLostUsers }
      .map(\.1).max()
  }

  /// A line for each layout and region of users, with times in nanoseconds. The last columns
  /// repeat the figures in units that suit a spreadsheet.
  public var csv: String {
    let head =
      "topology,region,weight,write,read,unserved_there,unserved_elsewhere,writes_at_risk,"
      + "stale_reads_ppm,wan_bytes_per_month,usd_per_month,members,lost,downtime,"
      + "write_p99,survives,"
      + "failed_requirements,recommended,write_ms,read_ms,unserved_there_ms,"
      + "unserved_elsewhere_ms,writes_at_risk_ms,downtime_ms,write_p99_ms,stale_reads_percent,"
      + "wan_gb_per_month\n"
    func text(_ number: Int64?) -> String { number.map { "\($0)" } ?? "" }
    let rows = layouts.flatMap { layout -> [String] in
      let impact = layout.impacts[0]
      let shared: [String] = [
        text(downtime(in: impact, ofLostUsers: true)),
        text(downtime(in: impact, ofLostUsers: false)), text(layout.dataLoss),
        text(staleShare(of: layout) ?? 0), text(layout.traffic), layout.price.decimalMillionths,
        "\(layout.memberCount)",
        csvField(impact.outage.title), text(layout.downtime), text(layout.writeP99),
        "\(layout.survives())",
        layout.failures.map(\.requirement.rawValue).joined(separator: " "),
        "\(isRecommended(layout))",
      ]
      return request.users.enumerated().map { index, users in
        let own = [
          layout.name, csvField(users.site.name), "\(users.weight)",
          text(layout.writes[index]), text(layout.reads[index]),
        ]
        let times = [
          layout.writes[index], layout.reads[index], downtime(in: impact, ofLostUsers: true),
          downtime(in: impact, ofLostUsers: false), layout.dataLoss, layout.downtime,
          layout.writeP99,
        ]
        let displayed: [String] =
          times.map(Metric.Unit.duration.displayed) + [
            Metric.Unit.ratio.displayed(staleShare(of: layout) ?? 0),
            decimal(layout.traffic, per: 1_000_000_000),
          ]
        return (own + shared + displayed).joined(separator: ",") + "\n"
      }
    }
    return head + rows.joined()
  }
}

extension Int64 {
  /// Millionths as a decimal number: "12.500000".
  var decimalMillionths: String {
    "\(self / 1_000_000).\(String(self % 1_000_000 + 1_000_000).dropFirst())"
  }
}
