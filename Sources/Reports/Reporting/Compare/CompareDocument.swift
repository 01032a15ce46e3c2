import JSON
import Results
import Statistics

/// A comparison as one JSON document, in the manner of the result file.
struct CompareDocument {
  static let format = "fedsim.compare/1"

  let comparison: Comparison
  let judgements: [Judgement]
  let exitCode: ExitCode

  var text: String {
    let answer = CompareAnswer(comparison.outcomes)
    let interruption = Caveats.interruption(of: comparison.outcomes)
    let document: JSONNode = [
      "format": .string(Self.format),
      "answer": .strings([interruption].compactMap(\.self) + answer.sentences() + answer.causes),
      "notes": .strings(FirstScreen(comparing: comparison.outcomes).notes),
      "interrupted": .bool(interruption != nil),
      "tool": ResultFile.tool,
      "pairedSeeds": .numbers(comparison.pairedSeeds),
      "outcomes": .array(comparison.outcomes.enumerated().map(outcome)),
      "rows": .array(comparison.rows.map(row)),
      "expect": .array(
        zip(comparison.outcomes, judgements).flatMap { outcome, judgement in
          judgement.items.map { ["scenario": .string(outcome.name), "rule": $0.encoded] }
        }),
      "exitCode": .number(exitCode.rawValue),
    ]
    return document.text(.file) + "\n"
  }

  private func outcome(_ index: Int, _ outcome: Outcome) -> JSONNode {
    [
      "letter": .string(letter(index)), "name": .string(outcome.name),
      "summary": .string(outcome.summary), "scenarioDigest": .string(outcome.scenarioDigest),
      "runs": .array(
        outcome.runs.map { ["seed": .number($0.seed), "digest": .string($0.digest)] }),
      "warnings": .strings(outcome.warnings),
    ]
  }

  private func row(_ row: Comparison.Row) -> JSONNode {
    let unit = row.measure.isPerSecond ? "bytes/s" : row.measure.metric.entry.unit.rawValue
    return [
      "id": .string(row.measure.metric.rawValue),
      "stat": .string(row.measure.statistic.rawValue),
      "labels": row.measure.filter.encoded,
      "phase": .string(row.measure.phase?.rawValue),
      "title": .string(row.measure.title), "unit": .string(unit),
      "better": .string(row.measure.better.rawValue),
      "values": .array(row.values.map { value($0.interval) }),
      "changes": .array(row.changes.map(change)),
    ]
  }

  private func value(_ interval: Interval?) -> JSONNode {
    guard let interval else { return .null }
    return [
      "median": .number(interval.median),
      "ci95": interval.isConfidence ? .numbers([interval.low, interval.high]) : .null,
      "seeds": .number(interval.count),
    ]
  }

  private func change(_ change: Change) -> JSONNode {
    func number(_ ratio: Double?) -> JSONNode {
      guard let ratio, ratio.isFinite else { return .null }
      return .verbatim("\(ratio)")
    }
    let isConfidence = change.ratio?.isConfidence ?? false
    return [
      "ratio": number(change.ratio?.median),
      "ci95": isConfidence
        ? .array([number(change.ratio?.low), number(change.ratio?.high)]) : .null,
      "text": .string(change.text), "verdict": .string(change.verdict.rawValue),
    ]
  }
}
