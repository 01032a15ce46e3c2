import Pages
import Results
import Text

extension CompareReport {
  /// The report as one page; the first outcome is the baseline.
  public static func page(
    _ outcomes: [Outcome], judgements: [Judgement], options: ReportOptions
  ) -> String { ComparePage(outcomes, judgements, options).page.html() }
}

/// The page of a comparison.
struct ComparePage {
  private let parts: PageParts
  private let screen: FirstScreen
  private let options: ReportOptions

  init(_ outcomes: [Outcome], _ judgements: [Judgement], _ options: ReportOptions) {
    parts = PageParts(outcomes, judgements, options)
    (screen, self.options) = (FirstScreen(comparing: outcomes), options)
  }

  var page: Page {
    let (outcomes, charts) = (parts.outcomes, PageCharts(parts: parts))
    let comparison = Comparison(outcomes, options)
    let all = ComparisonTable(
      comparison: comparison, judgements: parts.judgements, frame: parts.frame)
    let sections = [
      PageSection("", parts.violations),
      PageSection("Side by side", table + screen.notes.map { .paragraph($0) }),
      PageSection("Latency by percentile", charts.percentiles),
      PageSection("Timeline", parts.replays),
      PageSection("Where the time goes", charts.breakdowns),
      PageSection("Failover stages", parts.failover),
    ]
    let numbers: [PagePart] =
      comparison.rows.isEmpty ? [] : [.table(all.table.onPage()), .list(all.legend)]
    let tiles = KeyFigures(outcomes, parts.frame).tiles
    let key = zip(outcomes, parts.names).map { outcome, name in
      Name(
        outcome.heading, letter: name.letter, tone: name.tone,
        detail: outcome.heading == outcome.name ? "" : "(\(outcome.name))")
    }
    return Page(
      title: title, key: key, alerts: parts.alerts,
      answer: parts.answer(screen, lead: lead(tiles)), tiles: tiles, verdict: parts.verdict,
      sections: sections + parts.appendix(metrics: numbers), footer: PageParts.footer(outcomes))
  }

  /// "Stretched cluster vs. federation", or "Comparison of 4 federations".
  private var title: String {
    let kinds = parts.outcomes.map(\.kind)
    return parts.hasDistinctKinds
      ? kinds.joined(separator: " vs. ").capitalizedFirst
      : "Comparison of \(counted(kinds.count, Set(kinds).count == 1 ? kinds[0] : "scenario"))"
  }

  /// Returns the sentence that says which scenario wins on which tile; nil if none wins on any, or
  /// if an overload matters more.
  private func lead(_ tiles: [Tile]) -> String? {
    guard parts.outcomes.allSatisfy({ Overload(ofRequestsIn: $0) == nil }) else { return nil }
    let winners = tiles.map(\.best).filter { !$0.isEmpty }.distinct
    let clauses = winners.enumerated().map { index, best in
      let names = best.map {
        parts.hasDistinctKinds ? "the \(parts.outcomes[$0].kind) (\(letter($0)))" : letter($0)
      }
      let verb = (best.count > 1 ? "do " : "does ") + (parts.outcomes.count > 2 ? "best" : "better")
      let measures = tiles.filter { $0.best == best }.map(\.label.uncapitalizedFirst)
      return "\(CompareAnswer.list(names))\(index == 0 ? " \(verb)" : "") on "
        + CompareAnswer.list(measures)
    }
    return clauses.isEmpty ? nil : clauses.joined(separator: "; ").capitalizedFirst + "."
  }

  /// The rows of the terminal's table, with a column for each scenario and the best values marked.
  private var table: [PagePart] {
    let source = CompareTable(parts.outcomes, parts.frame)
    let rows = source.rows().filter { $0.cells.contains { $0 != nil } }.map { row in
      let texts = row.cells.map { $0 ?? "-" }
      let best = Magnitude.best(of: texts)
      return [PageTable.Cell(row.title)]
        + texts.enumerated().map { .init($1, best.contains($0) ? .best : nil) }
    }
    guard !rows.isEmpty else { return [] }
    let columns = [PageTable.Column("", isNumber: false)] + parts.names.map { .init($0) }
    let note =
      "✓ marks the best value of a row and any value within 10% or 1 ms of it, unless all are that "
      + "close. Ranges cover the regions and are compared by their upper end. "
    return [.table(PageTable(columns: columns, rows: rows)), .note(note + (source.caption ?? ""))]
  }
}
