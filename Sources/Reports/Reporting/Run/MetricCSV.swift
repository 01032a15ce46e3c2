import FedsimDocuments
import FedsimResults
import FedsimText

/// Exports metrics as CSV in long format: a header, then one value with its unit in each row.
enum MetricCSV {
  static let header =
    "scenario,seed,metric,cluster,region,load,operation,from,to,kind,window_from_ns,window_to_ns,"
    + "statistic,value,unit,display_value,display_unit,service"

  /// Returns the metrics of every run as CSV (RFC 4180, but with LF line endings).
  static func csv(_ outcomes: [Outcome]) -> String {
    let rows = outcomes.flatMap { outcome in
      outcome.completeOrAll.runs.flatMap { run in
        run.records.flatMap { Self.rows($0, scenario: outcome.name, seed: run.seed) }
      }
    }
    return header + "\n" + rows.joined()
  }

  private static func rows(_ record: MetricRecord, scenario name: String, seed: UInt64) -> [String]
  {
    // The label `service` is newer than the other columns, so it comes last.
    let service = csvField(record.labels[.service] ?? "")
    let labels = LabelName.allCases.filter { $0 != .service }.map {
      csvField(record.labels[$0] ?? "")
    }
    let window = record.window.map { ["\($0.from)", "\($0.to)"] } ?? ["", ""]
    let start = ([csvField(name), "\(seed)", record.metric.rawValue] + labels + window)
      .joined(separator: ",")
    return record.statistics.map { statistic, value in
      let unit = statistic == .count ? Metric.Unit.count : record.metric.entry.unit
      return "\(start),\(statistic.rawValue),\(valueAndUnitCells(value, unit)),\(service)\n"
    }
  }

  /// Returns four cells: the exact value with its unit, and the same in a unit for spreadsheets.
  static func valueAndUnitCells(_ value: Int64?, _ unit: Metric.Unit) -> String {
    [value.map { "\($0)" } ?? "", unit.rawValue, unit.textInDisplayUnit(value), unit.display.name]
      .joined(separator: ",")
  }
}

extension Metric.Unit {
  /// The unit in which people read such values, and its size in this unit.
  var display: (name: String, size: Int64) {
    switch self {
    case .duration: ("ms", 1_000_000)
    case .rate: ("1/s", 1_000)
    case .ratio: ("percent", 10_000)
    case .count, .bytes: (rawValue, 1)
    }
  }

  /// Returns `value` as an exact decimal number in the display unit, or nothing if it is nil.
  package func textInDisplayUnit(_ value: Int64?) -> String {
    value.map { decimal($0, per: display.size) } ?? ""
  }
}
