import FedsimDocuments
import FedsimFindings
import FedsimJSON
import FedsimResults
import FedsimScorecards
import FedsimStatistics

extension Comparison {
  /// The name and version of the JSON document.
  static let format: String = "fedsim.compare/1"

  /// Returns the JSON document of `fedsim compare`.
  func json(_ judgements: [Judgement], exitCode: ExitCode, _ options: ReportOptions) -> String {
    let summary = ReportSummary(
      outcomes, judgements, price: options.pricePerGigabyte, prices: options.prices)
    let (verdict, winners) = (summary.verdict(), summary.headline.ranking.winners)
    let judged = outcomes.enumerated().map { index, outcome in
      judgements.indices ~= index ? outcome.withWarnings(of: judgements[index]) : outcome
    }
    let document: JSONNode = [
      "format": .string(Self.format),
      "answer": .strings(verdict.sentences + verdict.causes),
      "winner": .string(winners.count == 1 ? outcomes[winners[0]].name : nil),
      "notes": .strings(summary.warnings),
      "interrupted": .bool(summary.interruption != nil),
      "tool": ResultFile.tool,
      "pairedSeeds": .numbers(outcomes.pairedSeeds),
      "outcomes": .array(judged.enumerated().map(encodeOutcome)),
      "scorecards": .array(summary.table.cards.map(Scorecard.codec.encode)),
      "rows": .array(rows.map(encodeRow)),
      "expect": .array(
        zip(outcomes, judgements).flatMap { outcome, judgement in
          judgement.items.map { ["scenario": .string(outcome.name), "rule": $0.encoded] }
        }),
      "exitCode": .number(exitCode.rawValue),
    ]
    return document.text(.file) + "\n"
  }

  private func encodeOutcome(_ index: Int, _ outcome: Outcome) -> JSONNode {
    [
      "letter": .string(letter(index)), "name": .string(outcome.name),
      "summary": .string(outcome.summary), "scenarioDigest": .string(outcome.scenarioDigest),
      "runs": .array(
        outcome.runs.map { ["seed": .number($0.seed), "digest": .string($0.digest)] }),
      "warnings": .strings(outcome.warnings.map(\.text)),
    ]
  }

  private func encodeRow(_ row: Row) -> JSONNode {
    let unit = row.measure.isPerSecond ? "bytes/s" : row.measure.metric.entry.unit.rawValue
    return [
      "id": .string(row.measure.metric.rawValue),
      "stat": .string(row.measure.statistic.rawValue),
      "labels": row.measure.filter.encoded,
      "phase": .string(row.measure.phase?.rawValue),
      "title": .string(row.measure.title), "unit": .string(unit),
      "better": .string(row.measure.better.rawValue),
      "values": .array(row.values.map { encodeInterval($0.interval) }),
      "changes": .array(row.changes.map(encodeChange)),
    ]
  }

  private func encodeInterval(_ interval: Interval?) -> JSONNode {
    guard let interval else { return .null }
    return [
      "median": .number(interval.median),
      "ci95": interval.isConfidence ? .numbers([interval.low, interval.high]) : .null,
      "seeds": .number(interval.count),
    ]
  }

  private func encodeChange(_ change: Change) -> JSONNode {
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
