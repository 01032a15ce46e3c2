import Results
import Statistics
import Text

/// Exports results in the OpenMetrics text format, which Prometheus reads. A distribution becomes a
/// summary and a scalar a gauge. A sample that lacks a label covers all values of that label.
enum OpenMetrics {
  static func text(_ outcomes: [Outcome]) -> String {
    var text = ""
    for metric in Metric.allCases {
      let samples = outcomes.flatMap { outcome in
        outcome.runs.flatMap { run in
          let labels = [("scenario", outcome.name), ("seed", "\(run.seed)")]
          return run.wholeRunRecords(metric).map { sampleLines($0, labels) }
        }
      }
      if !samples.isEmpty { text += metadataLines(of: metric) + samples.joined() }
    }
    return text + "# EOF\n"
  }

  /// Returns the TYPE, UNIT and HELP lines of `metric`.
  private static func metadataLines(of metric: Metric) -> String {
    let (name, kind) = (name(of: metric), metric.entry.kind)
    let unit = unit(of: metric)
    return "# TYPE \(name) \(kind == .distribution ? "summary" : "gauge")\n"
      + (unit.isEmpty ? "" : "# UNIT \(name) \(unit)\n")
      + "# HELP \(name) \(escaped(metric.entry.meaning))\n"
  }

  /// Returns the samples of `record`, with the labels of its `run` before the record's own.
  private static func sampleLines(_ record: MetricRecord, _ run: [(String, String)]) -> String {
    let (metric, name) = (record.metric, name(of: record.metric))
    let labels = run + record.labels.pairs.map { ($0.name.rawValue, $0.value) }
    switch record.value {
    case .scalar(let value): return "\(name)\(labelSet(labels)) \(valueText(value, metric))\n"
    case .distribution(let samples):
      let quantiles = Statistic.allCases.compactMap { statistic -> String? in
        guard let share = statistic.partsPerMillion, let value = samples.value(of: statistic)
        else { return nil }
        let quantile = decimal(share, per: 1_000_000)
        return "\(name)\(labelSet(labels + [("quantile", quantile)])) \(valueText(value, metric))\n"
      }
      let sum = Int64(clamping: samples.sum)
      return quantiles.joined() + "\(name)_sum\(labelSet(labels)) \(valueText(sum, metric))\n"
        + "\(name)_count\(labelSet(labels)) \(samples.count)\n"
    }
  }

  /// Returns the exported name of `metric`, such as "fedsim_client_write_latency_seconds".
  private static func name(of metric: Metric) -> String {
    var name = "fedsim_"
    for character in metric.rawValue {
      if character.isUppercase { name += "_" }
      name += character == "." ? "_" : character.lowercased()
    }
    let unit = unit(of: metric)
    return unit.isEmpty || name.hasSuffix("_" + unit) ? name : "\(name)_\(unit)"
  }

  private static func unit(of metric: Metric) -> String {
    switch metric.entry.unit {
    case .duration: "seconds"
    case .bytes: "bytes"
    case .ratio: "ratio"
    case .count, .rate: ""
    }
  }

  /// Returns `value` in the format's base units: seconds, fractions or events per second.
  private static func valueText(_ value: Int64, _ metric: Metric) -> String {
    switch metric.entry.unit {
    case .duration: decimal(value, per: 1_000_000_000)
    case .ratio: decimal(value, per: 1_000_000)
    case .rate: decimal(value, per: 1_000)
    case .count, .bytes: "\(value)"
    }
  }

  private static func labelSet(_ labels: [(String, String)]) -> String {
    "{" + labels.map { "\($0.0)=\"\(escaped($0.1))\"" }.joined(separator: ",") + "}"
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

/// Returns `value / unit` as an exact decimal number, such as "0.0425". `unit` must be a power of
/// ten.
func decimal(_ value: Int64, per unit: Int64) -> String {
  let (whole, rest) = value.magnitude.quotientAndRemainder(dividingBy: unit.magnitude)
  let digits = String(String(unit + Int64(rest)).dropFirst())
  return NumberText.trimmed((value < 0 ? "-" : "") + "\(whole).\(digits)")
}
