import Pages
import Results
import Text

extension RunReport {
  /// The report as one page that needs no other file and no script but to scrub.
  public static func page(
    _ outcome: Outcome, judgement: Judgement, options: ReportOptions
  ) -> String { RunPage(outcome.completeOrAll, judgement, options).page.html() }

  /// Several scenarios that were run one by one.
  public static func page(
    _ outcomes: [Outcome], judgements: [Judgement], options: ReportOptions
  ) -> String {
    let frame = Frame.page(options)
    let table = ScenarioTable(outcomes: outcomes, judgements: judgements, frame: frame)
    let each = zip(outcomes, judgements).map { outcome, judgement in
      RunPage(outcome.completeOrAll, judgement, options).summary
    }
    return Page(
      title: "\(outcomes.count) scenarios", answer: [table.verdict],
      sections: [PageSection("", [.table(table.table.onPage(isFolding: true))])] + each,
      footer: PageParts.footer(outcomes)
    ).html()
  }
}

/// The page of one scenario.
struct RunPage {
  let outcome: Outcome
  let judgement: Judgement
  let frame: Frame

  init(_ outcome: Outcome, _ judgement: Judgement, _ options: ReportOptions) {
    (self.outcome, self.judgement, frame) = (outcome, judgement, .page(options))
  }

  private var title: String { outcome.title.isEmpty ? outcome.name : outcome.title }

  private var screen: FirstScreen { FirstScreen(outcome, judgement) }

  private var answer: [String] { screen.paragraphs + FirstScreen.presets([outcome]) }

  private var usersTable: [PagePart] {
    let table = RunTable(facts: ServiceFacts(outcome: outcome), frame: frame, room: 60)
    let parts: [PagePart] =
      table.table.map { [.table($0.onPage(table.caption, isFolding: true))] } ?? []
    return parts + screen.notes.map { .paragraph($0) }
  }

  var page: Page {
    let parts = PageParts(outcomes: [outcome], judgements: [judgement], frame: frame)
    let charts = PageCharts(frame: frame)
    let causes = Attribution.Operation.allCases.compactMap { charts.reasons(outcome, $0) }
    let run = Charts.tellingRun(of: outcome, judgement)
    let sections = [
      PageSection("", usersTable + parts.violations),
      PageSection("What happens when", parts.replays),
      PageSection("Where the time goes", parts.downtime + causes),
      PageSection("How long the slowest take", [charts.percentiles([outcome])].compactMap(\.self)),
      PageSection(
        "How old reads are", [run.flatMap { charts.staleness(outcome, $0) }].compactMap(\.self)),
      PageSection("How a failover goes", parts.failover),
      PageSection("What was published", parts.claims),
      PageSection("What was expected", parts.expectations),
      PageSection("Distances", isFolded: true, parts.distances),
      PageSection("Traffic between regions", isFolded: true, parts.traffic),
      PageSection(
        "All numbers", isFolded: true,
        SummaryTable(outcome: outcome, frame: frame).tables.map { .table($0.onPage()) }),
      PageSection("What was simulated", isFolded: true, parts.setup),
      PageSection("The scenario", isFolded: true, parts.documents),
    ]
    return Page(
      title: title, question: outcome.question, answer: answer, verdict: parts.verdict,
      sections: sections.filter { !$0.parts.isEmpty }, footer: PageParts.footer([outcome]))
  }

  /// On the page of several scenarios.
  var summary: PageSection {
    let parts = PageParts(outcomes: [outcome], judgements: [judgement], frame: frame)
    let question: [PagePart] = outcome.question.isEmpty ? [] : [.paragraph(outcome.question)]
    return PageSection(
      outcome.name, isFolded: true,
      question + [.paragraph(answer.joined(separator: " "))] + usersTable + parts.violations
        + parts.claims + parts.expectations)
  }
}
