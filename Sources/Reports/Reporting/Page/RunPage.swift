import Pages
import Results
import Text

extension RunReport {
  /// The report as one page that needs no other file, and a script only for its timeline.
  public static func page(
    _ outcome: Outcome, judgement: Judgement, options: ReportOptions
  ) -> String { RunPage(outcome, judgement, options).page.html() }

  /// The page of several scenarios that were run one by one.
  public static func page(
    _ outcomes: [Outcome], judgements: [Judgement], options: ReportOptions
  ) -> String {
    let table = ScenarioTable(outcomes: outcomes, judgements: judgements, frame: .page(options))
    func total(_ count: (Judgement) -> Int) -> Int { judgements.map(count).reduce(0, +) }
    let runs = outcomes.map(\.complete.runs.count).reduce(0, +)
    let tiles = [
      Tile("Scenarios", "\(outcomes.count)", note: "\(counted(runs, "finished run")) in total"),
      Tile(
        "Expectations met", "\(total(\.metCount)) of \(total(\.judgedCount))",
        note: "The scenario files' own checks, which may expect downtime"),
      Tile(
        "Invariant violations", "\(total(\.violations.count))",
        note: "Cases in which a safety guarantee did not hold"),
    ]
    return Page(
      title: "Results of \(outcomes.count) scenarios", answer: [table.verdict], tiles: tiles,
      sections: [PageSection("", [.table(table.table.onPage())])]
        + zip(outcomes, judgements).map { RunPage($0, $1, options).summary },
      footer: PageParts.footer(outcomes)
    ).html()
  }
}

/// The page of one scenario.
struct RunPage {
  private let parts: PageParts
  private let screen: FirstScreen
  private let facts: ServiceFacts

  init(_ outcome: Outcome, _ judgement: Judgement, _ options: ReportOptions) {
    parts = PageParts([outcome], [judgement], options)
    (screen, facts) = (FirstScreen(outcome, judgement), ServiceFacts(outcome: parts.outcomes[0]))
  }

  var page: Page {
    let (outcome, charts) = (facts.outcome, PageCharts(parts: parts))
    let sections = [
      PageSection("", parts.violations), PageSection("Results by region", regions),
      PageSection("Timeline", parts.replays),
      PageSection("Where the time goes", charts.breakdowns),
      PageSection("Latency by percentile", charts.percentiles),
      PageSection("Failover stages", parts.failover),
      PageSection("The published result", parts.claims),
    ]
    let tables = SummaryTable(outcome: outcome, frame: parts.frame).tables
    return Page(
      title: outcome.heading, question: outcome.question, alerts: parts.alerts,
      answer: parts.answer(screen, lead: lead), tiles: KeyFigures([outcome], parts.frame).tiles,
      verdict: parts.verdict,
      sections: sections + parts.appendix(metrics: tables.map { .table($0.onPage()) }),
      footer: PageParts.footer([outcome]))
  }

  /// The scenario's section on the page of several.
  var summary: PageSection {
    let outcome = facts.outcome
    let texts = [outcome.question] + screen.paragraphs + FirstScreen.presets([outcome])
    return PageSection(
      outcome.title.isEmpty ? outcome.name : "\(outcome.title) (\(outcome.name))", isFolded: true,
      texts.filter { !$0.isEmpty }.map { .paragraph($0) } + regions + parts.violations
        + parts.claims + parts.expectations)
  }

  /// The effect of the faults; nil if there is none, or if a violation or an overload matters more.
  private var lead: String? {
    guard facts.hasTrouble, !facts.failsOnlyAfterwards, parts.judgements[0].violations.isEmpty,
      Overload(ofRequestsIn: facts.outcome) == nil
    else { return nil }
    return EventWords(outcome: facts.outcome).condition.map {
      "\($0), \(ServiceWords(facts: facts).briefTrouble)."
    }
  }

  private var regions: [PagePart] {
    let table = RunTable(facts: facts, frame: parts.frame, room: 60)
    let shown: [PagePart] = table.table.map { [.table($0.onPage(table.caption))] } ?? []
    return shown + screen.notes.map { .paragraph($0) }
  }
}
