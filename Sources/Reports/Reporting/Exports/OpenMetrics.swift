import Results
import Statistics
import Text

/// What runs measured in OpenMetrics' text format, which is Prometheus' too: a distribution is a
/// summary, a number a gauge, and a sample without a label is of all that the label tells apart.
enum OpenMetrics {
  static func text(_ outcomes: [Outcome]) -> String {
    var text = ""
    for metric in Metric.allCases {
      let samples = outcomes.flatMap { outcome in
        outcome.runs.flatMap { run in
          run.records.filter { $0.metric == metric && $0.window == nil }.map { record in
            sample(record, [("scenario", outcome.name), ("seed", "\(run.seed)")])
          }
        }
      }
      if !samples.isEmpty { text += head(of: metric) + samples.joined() }
    }
    return text + "# EOF\n"
  }

  private static func head(of metric: Metric) -> String {
    let (name, kind) = (name(of: metric), metric.entry.kind)
    let unit = unit(of: metric)
    return "# TYPE \(name) \(kind == .distribution ? "summary" : "gauge")\n"
      + (unit.isEmpty ? "" : "# UNIT \(name) \(unit)\n")
      + "# HELP \(name) \(escaped(metric.entry.meaning))\n"
  }

  private static func sample(_ record: MetricRecord, _ run: [(String, String)]) -> String {
    let (metric, name) = (record.metric, name(of: record.metric))
    let labels = run + record.labels.pairs.map { ($0.name.rawValue, $0.value) }
    switch record.value {
    case .scalar(let value): return "\(name)\(braced(labels)) \(number(value, metric))\n"
    case .distribution(let samples):
      let quantiles = Statistic.allCases.compactMap { statistic -> String? in
        guard let share = statistic.partsPerMillion, let value = samples.value(of: statistic)
        else { return nil }
        let quantile = decimal(share, per: 1_000_000)
        return "\(name)\(braced(labels + [("quantile", quantile)])) \(number(value, metric))\n"
      }
      let sum = Int64(clamping: samples.sum)
      return quantiles.joined() + "\(name)_sum\(braced(labels)) \(number(sum, metric))\n"
        + "\(name)_count\(braced(labels)) \(samples.count)\n"
    }
  }

  /// "fedsim_client_write_latency_seconds".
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

  /// In the format's base units: seconds, shares, events a second.
  private static func number(_ value: Int64, _ metric: Metric) -> String {
    switch metric.entry.unit {
    case .duration: decimal(value, per: 1_000_000_000)
    case .ratio: decimal(value, per: 1_000_000)
    case .rate: decimal(value, per: 1_000)
    case .count, .bytes: "\(value)"
    }
  }

  private static func braced(_ labels: [(String, String)]) -> String {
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

/// `value / unit` to its last digit, for a `unit` that is a power of ten: "0.0425".
func decimal(_ value: Int64, per unit: Int64) -> String {
  let (whole, rest) = value.magnitude.quotientAndRemainder(dividingBy: unit.magnitude)
  let digits = String(String(unit + Int64(rest)).dropFirst())
  return NumberText.trimmed((value < 0 ? "-" : "") + "\(whole).\(digits)")
}
