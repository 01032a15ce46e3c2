import Results

/// Numbers as tidy rows: one a row, with its unit, and a header.
enum TidyRows {
  static let header =
    "scenario,seed,metric,cluster,region,load,operation,from,to,kind,window_from_ns,window_to_ns,"
    + "statistic,value,unit,display_value,display_unit"

  /// RFC 4180 with line feeds.
  static func csv(_ outcomes: [Outcome]) -> String {
    var text = header + "\n"
    for outcome in outcomes {
      for run in outcome.completeOrAll.runs {
        for record in run.records { append(record, outcome.name, run.seed, to: &text) }
      }
    }
    return text
  }

  private static func append(
    _ record: MetricRecord, _ name: String, _ seed: UInt64, to text: inout String
  ) {
    let labels = LabelName.allCases.map { quoted(record.labels[$0] ?? "") }
    let window = record.window.map { ["\($0.from)", "\($0.to)"] } ?? ["", ""]
    let start = ([quoted(name), "\(seed)", record.metric.rawValue] + labels + window)
      .joined(separator: ",")
    func row(_ statistic: Statistic, _ value: Int64?) {
      let unit = statistic == .count ? Metric.Unit.count : record.metric.entry.unit
      text += "\(start),\(statistic.rawValue),\(cells(value, unit))\n"
    }
    switch record.value {
    case .scalar(let value): row(.value, value)
    case .distribution(let histogram):
      for statistic in Statistic.allCases where statistic != .value {
        row(statistic, histogram.value(of: statistic))
      }
    }
  }

  /// Returns four cells: the exact value with its unit, and the same in a unit for spreadsheets.
  static func cells(_ value: Int64?, _ unit: Metric.Unit) -> String {
    let (name, size): (String, Int64) =
      switch unit {
      case .duration: ("ms", 1_000_000)
      case .rate: ("1/s", 1_000)
      case .ratio: ("percent", 10_000)
      case .count, .bytes: (unit.rawValue, 1)
      }
    guard let value else { return ",\(unit.rawValue),,\(name)" }
    return "\(value),\(unit.rawValue),\(size == 1 ? "\(value)" : decimal(value, per: size)),\(name)"
  }

  /// In quotes where a comma, a quote or a line feed makes it necessary.
  static func quoted(_ text: String) -> String {
    guard text.contains(where: { ",\"\n\r".contains($0) }) else { return text }
    return "\""
      + text.split(separator: "\"", omittingEmptySubsequences: false)
      .joined(separator: "\"\"") + "\""
  }
}
