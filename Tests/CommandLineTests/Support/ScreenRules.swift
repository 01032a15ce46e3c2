import FedsimResults
import FedsimScorecards
import XCTest

@testable import FedsimReporting

/// What must hold for the first screen of any scenario or comparison.
enum ScreenRules {
  /// Checks the screen of `outcomes` at 80 columns, and returns it.
  @discardableResult
  static func check(_ outcomes: [Outcome], _ context: String = "") throws -> String {
    let report = ScenarioReport(outcomes, Judgement.comparing(outcomes))
    let screen = report.rendered(as: .terminal, ReportOptions(width: 80))
    let (summary, context) = (ReportSummary(outcomes), "\(context)\n\(screen)")
    XCTAssertLessThanOrEqual(screen.count { $0 == "\n" }, FirstScreen.maxLines, context)
    XCTAssertFalse(screen.contains(/\bin [A-D]\b|\[\d\]|`faults\./), context)
    let (cards, verdict) = (summary.table.cards, summary.verdict(isBrief: true))
    let words = ([verdict.lead] + verdict.items).joined(separator: " ").split(separator: " ")
    let mayBeLeftOut = verdict.findings.dropFirst().contains {
      !$0.isUnended && ![.required, .requiredWithCause].contains($0.need)
    }
    if mayBeLeftOut {
      XCTAssertLessThanOrEqual(words.count, Conclusion.maxWords, context)
    }
    XCTAssertTrue(
      verdict.findings[0].text.contains(/because|for the same reason/)
        || verdict.findings[0].reason == nil, context)
    let rows = ScreenTable(summary, findings: verdict.findings).rows
    let lines = screen.split(separator: "\n").map {
      $0.replacing(/\s+/, with: " ").trimmingPrefix(" ")
    }
    for (rank, harm) in summary.table.harms.enumerated()
    where rank == 0 || cards.contains(where: { $0.isUnended(harm) }) {
      let worst = cards.filter { $0.showsHarm(harm) }.map { $0.stated(harm) }.reduce(
        nil, ScoreFigure.worse)
      let text = harm.texts(ofFigures: [worst], as: .compactCell)[0]
      let row = try XCTUnwrap(
        rows.first { $0.source == harm } ?? rows.first { $0.source?.baseline == harm.baseline },
        "\(harm)\(context)")
      let isShown = lines.contains { $0.hasPrefix(row.label.prefix(8)) && $0.contains(" \(text)") }
      XCTAssertTrue(isShown, "\(harm) is \(text)\(context)")
    }
    return screen
  }
}
