import Pages
import Results
import Text

extension CompareReport {
  /// The report as one page; the first outcome is the baseline.
  public static func page(
    _ outcomes: [Outcome], judgements: [Judgement], options: ReportOptions
  ) -> String {
    let (frame, outcomes) = (Frame.page(options), outcomes.map(\.completeOrAll))
    let parts = PageParts(outcomes: outcomes, judgements: judgements, frame: frame)
    let charts = PageCharts(frame: frame)
    let comparison = Comparison(outcomes, options)
    let table = ComparisonTable(comparison: comparison, judgements: judgements, frame: frame)
    let causes = Attribution.Operation.allCases.compactMap { charts.reasons(outcomes, $0) }
    let names = outcomes.enumerated().map { index, outcome in
      let title = outcome.title.isEmpty ? outcome.name : outcome.title
      return "\(letter(index)): \(title)"
    }
    let (screen, sides) = (FirstScreen(comparing: outcomes), CompareTable(outcomes, frame))
    let sections = [
      PageSection(
        "",
        [.table(sides.table.onPage(isFolding: true))]
          + ([sides.caption].compactMap(\.self) + screen.notes).map { .paragraph($0) }
          + parts.violations),
      PageSection("How long the slowest take", [charts.percentiles(outcomes)].compactMap(\.self)),
      PageSection("Where the time goes", parts.downtime + causes),
      PageSection("What happens when", parts.replays),
      PageSection("How a failover goes", parts.failover),
      PageSection("What was expected", parts.expectations),
      PageSection(
        "All numbers", isFolded: true,
        comparison.rows.isEmpty ? [] : [.table(table.table.onPage()), .list(table.legend)]),
      PageSection("Distances", isFolded: true, parts.distances),
      PageSection("Traffic between regions", isFolded: true, parts.traffic),
      PageSection("What was simulated", isFolded: true, parts.setup),
      PageSection("The scenarios", isFolded: true, parts.documents),
    ]
    return Page(
      title: outcomes.map(\.name).joined(separator: " or "),
      question: names.joined(separator: " · "),
      answer: screen.paragraphs + FirstScreen.presets(outcomes),
      verdict: parts.verdict,
      sections: sections.filter { !$0.parts.isEmpty }, footer: PageParts.footer(outcomes)
    ).html()
  }
}
