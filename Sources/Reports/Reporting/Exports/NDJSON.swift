import JSON
import Results

/// What runs measured, a JSON object a line: one metric under one set of labels in one run.
enum NDJSON {
  static func text(_ outcomes: [Outcome]) -> String {
    var text = ""
    for outcome in outcomes {
      for run in outcome.runs {
        for record in run.records { text += line(record, outcome.name, run.seed) + "\n" }
      }
    }
    return text
  }

  private static func line(_ record: MetricRecord, _ name: String, _ seed: UInt64) -> String {
    var members: [(key: String, value: JSONNode)] = [
      ("scenario", .string(name)), ("seed", .number(seed)),
      ("metric", .string(record.metric.rawValue)),
      ("unit", .string(record.metric.entry.unit.rawValue)),
    ]
    members += record.labels.pairs.map { ($0.name.rawValue, .string($0.value)) }
    if let window = record.window {
      members += [("windowFrom", .number(window.from)), ("windowTo", .number(window.to))]
    }
    switch record.value {
    case .scalar(let value): members.append((Statistic.value.rawValue, .number(value)))
    case .distribution(let samples):
      members += Statistic.allCases.filter { $0 != .value }.map {
        ($0.rawValue, .number(samples.value(of: $0)))
      }
    }
    return JSONNode.object(members).text(.compact)
  }
}
