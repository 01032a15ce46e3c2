import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimStatistics
import FedsimText

/// Exports results in the OpenMetrics text format, which Prometheus reads. A distribution becomes a
/// summary and a scalar a gauge. A sample that lacks a label covers all values of that label.
enum OpenMetrics {
  static func text(_ outcomes: [Outcome]) -> String {
    var text = ""
    for metric in Metric.allCases {
      let samples = outcomes.flatMap { outcome in
        outcome.runs.flatMap { run in
          let labels = [("scenario", outcome.name), ("seed", "\(run.seed)")]
          return run.wholeRunRecords(metric).map { sampleLines($0, runLabels: labels) }
        }
      }
      if !samples.isEmpty { text += metadataLines(of: metric) + samples.joined() }
    }
    return text + "# EOF\n"
  }

  /// Returns the TYPE, UNIT and HELP lines of `metric`.
  private static func metadataLines(of metric: Metric) -> String {
    let (name, kind) = (name(of: metric), metric.entry.kind)
    let unit = baseUnit(of: metric).name
    return "# TYPE \(name) \(kind == .distribution ? "summary" : "gauge")\n"
      + (unit.isEmpty ? "" : "# UNIT \(name) \(unit)\n")
      + "# HELP \(name) \(escaped(metric.entry.meaning))\n"
  }

  /// Returns the samples of `record`, with `runLabels` before the record's own.
  private static func sampleLines(_ record: MetricRecord, runLabels: [(String, String)]) -> String {
    let (name, unit) = (name(of: record.metric), baseUnit(of: record.metric).size)
    let labels = runLabels + record.labels.pairs.map { ($0.name.rawValue, $0.value) }
    func sampleLine(suffix: String, _ value: String, _ extra: [(String, String)] = []) -> String {
      let pairs = (labels + extra).map { "\($0)=\"\(escaped($1))\"" }
      return "\(name)\(suffix){\(pairs.joined(separator: ","))} \(value)\n"
    }
    guard let samples = record.samples else {
      return sampleLine(suffix: "", decimal(record.scalar, per: unit))
    }
    let quantiles = record.statistics.compactMap { statistic, value -> String? in
      guard let share = statistic.partsPerMillion, let value else { return nil }
      return sampleLine(
        suffix: "", decimal(value, per: unit), [("quantile", decimal(share, per: 1_000_000))])
    }
    return quantiles.joined()
      + sampleLine(suffix: "_sum", decimal(Int64(clamping: samples.sum), per: unit))
      + sampleLine(suffix: "_count", "\(samples.count)")
  }

  /// Returns the exported name of `metric`, such as "fedsim_client_write_latency_seconds".
  private static func name(of metric: Metric) -> String {
    var name = "fedsim_"
    for character in metric.rawValue {
      if character.isUppercase { name += "_" }
      name += character == "." ? "_" : character.lowercased()
    }
    let unit = baseUnit(of: metric).name
    return unit.isEmpty || name.hasSuffix("_" + unit) ? name : "\(name)_\(unit)"
  }

  /// Returns the format's unit for `metric`, and the number of stored units that make one of it.
  private static func baseUnit(of metric: Metric) -> (name: String, size: Int64) {
    switch metric.entry.unit {
    case .duration: ("seconds", 1_000_000_000)
    case .bytes: ("bytes", 1)
    case .ratio: ("ratio", 1_000_000)
    case .rate: ("", 1_000)
    case .count: ("", 1)
    }
  }

  private static func escaped(_ text: String) -> String {
    var result = ""
    for scalar in terminalSafe(text).unicodeScalars {
      if scalar == "\\" || scalar == "\"" { result += "\\" }
      result.unicodeScalars.append(scalar)
    }
    return result
  }
}
