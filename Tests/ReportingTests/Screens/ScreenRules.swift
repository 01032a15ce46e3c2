import FedsimResults
import FedsimScorecards
import FedsimText
import XCTest

@testable import FedsimDocuments
@testable import FedsimFindings
@testable import FedsimReporting

/// What must hold for the first screen of any scenario or comparison.
enum ScreenRules {
  /// Checks the screen of `outcomes` at 80 columns, and returns it.
  @discardableResult
  static func check(_ outcomes: [Outcome], _ context: String = "") throws -> String {
    let report = ScenarioReport(outcomes, Judgement.comparing(outcomes))
    let screen = report.rendered(as: .terminal, ReportOptions(display: DisplayOptions(width: 80)))
    let (summary, context) = (ReportSummary(outcomes), "\(context)\n\(screen)")
    let maxLines = FirstScreen.maxLines + FirstScreen.maxLinesForRows
    XCTAssertLessThanOrEqual(screen.count { $0 == "\n" }, maxLines, context)
    XCTAssertFalse(screen.contains(/\bin [A-D]\b|\[\d\]|`faults\./), context)
    let (cards, verdict) = (summary.headline.table.cards, summary.verdict(isBrief: true))
    let counted = verdict.findings.filter { !$0.isUnended && !$0.isCondition }
    let sentences = counted.map(\.text).joined(separator: " ").matches(of: /\.( |$)/)
    XCTAssertLessThanOrEqual(sentences.count, 3, context)
    for finding in counted.dropFirst() where finding.row != nil && !finding.isPrice {
      XCTAssertNotNil(finding.reason, context)
    }
    XCTAssertTrue(
      verdict.findings[0].text.contains(/because|for the same reason/)
        || verdict.findings[0].reason == nil, context)
    let words = screen.replacing(/\s+/, with: " ")
    for (rank, harm) in summary.headline.table.harms.enumerated()
    where rank == 0 || cards.contains(where: { $0.isUnended(harm) }) {
      let figures = cards.filter { $0.showsHarm(harm) }.map { $0.stated(harm) }
      let worst = try XCTUnwrap(figures.reduce(nil, ScoreFigure.worse))
      let texts = [harm.textWithRange(of: worst), harm.text(of: worst.value)]
      XCTAssertTrue(texts.contains { words.contains(" \($0)") }, "\(harm) is \(texts)\(context)")
    }
    let blocks = TableByRegion(summary, width: 80).blocks
    if blocks.map(\.phase) == [.normal, .fault, .after],
      screen.contains("\n\(blocks[2].heading.capitalizedFirst)\n")
    {
      XCTAssertTrue(words.contains(blocks[1].heading.capitalizedFirst), context)
    }
    checkLowTerminal(report, verdict, whole: screen, context)
    return screen
  }

  /// A low terminal gets the required sentences and all warnings that a pipe gets. It gets more
  /// only if that fits, and a terminal with room for everything gets what a pipe does.
  private static func checkLowTerminal(
    _ report: ScenarioReport, _ verdict: Conclusion, whole: String, _ context: String
  ) {
    func screen(rows: Int) -> String {
      var options = ReportOptions(display: DisplayOptions(width: 80))
      options.display.height = rows
      return report.rendered(as: .terminal, options)
    }
    func height(_ text: String) -> Int { text.count { $0 == "\n" } }
    XCTAssertEqual(screen(rows: height(whole) + 1), whole, context)
    let (least, low) = (screen(rows: 2), screen(rows: 24))
    XCTAssertLessThanOrEqual(height(low), max(23, height(least)), "\(context)\n\(low)")
    let words = low.replacing(/\s+/, with: " ")
    for (index, finding) in verdict.findings.enumerated() where index == 0 || finding.isRequired {
      // A list of waits can stand in for the first cause.
      let text = index == 0 && finding.reason?.waits != nil ? finding.bare : finding.text
      XCTAssertTrue(
        words.contains(text) || words.contains(finding.text), "\(text)\(context)\n\(low)")
    }
    XCTAssertEqual(low.ranges(of: "Warning").count, whole.ranges(of: "Warning").count, context)
  }
}
