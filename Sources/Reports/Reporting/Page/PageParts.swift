import Pages
import Results
import SimKernel
import Text

/// The parts that pages of one scenario and of several have in common.
struct PageParts {
  let outcomes: [Outcome]
  let judgements: [Judgement]
  let frame: Frame
  /// The short name, letter and color of each scenario.
  let names: [Name]
  /// Whether each scenario is of another kind, so that the kinds can serve as their names.
  let hasDistinctKinds: Bool
  private let interruption: String?

  init(_ outcomes: [Outcome], _ judgements: [Judgement], _ options: ReportOptions) {
    (self.outcomes, self.judgements) = (outcomes.map(\.completeOrAll), judgements)
    (frame, interruption) = (.page(options), Caveats.interruption(of: outcomes))
    let kinds = outcomes.map(\.kind)
    let areDistinct = kinds.distinct == kinds
    hasDistinctKinds = areDistinct
    names = outcomes.enumerated().map { index, outcome in
      Name(
        areDistinct ? kinds[index].capitalizedFirst : outcome.name,
        letter: outcomes.count > 1 ? letter(index) : "", tone: .series(index))
    }
  }

  private var isOne: Bool { outcomes.count == 1 }

  /// The notices of an interruption and of invariant violations.
  var alerts: [String] {
    let count = judgements.reduce(0) { $0 + $1.violations.count }
    let violations = "The simulation found \(counted(count, "invariant violation")), listed below."
    return [interruption, count > 0 ? violations : nil].compactMap(\.self)
  }

  /// Returns the opening sentence and the paragraphs of the summary. Without a `lead`, the
  /// summary's first sentence opens the page.
  func answer(_ screen: FirstScreen, lead: String?) -> [String] {
    let paragraphs = screen.paragraphs.filter { $0 != interruption }
    return (lead.map { [$0] + paragraphs } ?? paragraphs.withLeadSentence)
      + [FirstScreen.presets(outcomes).joined(separator: " ")]
  }

  var verdict: Page.Verdict? {
    let all = judgements.reduce(0) { $0 + $1.judgedCount }
    guard all > 0 else { return nil }
    let met = judgements.reduce(0) { $0 + $1.metCount }
    let isGood = judgements.flatMap(\.items).allSatisfy { $0.style != .bad }
    return .init("\(met) of \(counted(all, "expectation")) met", isGood: isGood)
  }

  /// Returns the sections at the end of a page, which are folded unless an expectation failed.
  func appendix(metrics: [PagePart]) -> [PageSection] {
    let files = isOne ? "file" : "files"
    return [
      PageSection(
        "Checks in the scenario \(files)", isFolded: verdict?.isGood != false, expectations),
      PageSection("All metrics", isFolded: true, metrics),
      PageSection("Round trips between regions", isFolded: true, distances),
      PageSection("Traffic between regions", isFolded: true, traffic),
      PageSection("Setup and sources", isFolded: true, setup),
      PageSection("Scenario \(files)", isFolded: true, documents),
    ]
  }

  var violations: [PagePart] {
    let rows = zip(outcomes, judgements).flatMap { outcome, judgement in
      judgement.violations.prefix(10).map { found in
        [
          PageTable.Cell(found.violation.invariant, .bad),
          PageTable.Cell((isOne ? "" : "\(outcome.name), ") + "seed \(found.seed)"),
          PageTable.Cell(Quantity.duration.text(found.violation.time)),
          PageTable.Cell(found.violation.text),
        ]
      }
    }
    guard !rows.isEmpty else { return [] }
    return [
      .table(
        PageTable(
          "Invariant violations (at most 10 per scenario)",
          columns: ["Invariant", "Run", "Time", "Details"].map { .init($0, isNumber: false) },
          rows: rows))
    ]
  }

  /// One run of each scenario, on shared axes.
  var replays: [PagePart] {
    let runs = outcomes.enumerated().compactMap { index, outcome -> RunReplay? in
      guard let run = Charts.tellingRun(of: outcome, judgements.dropFirst(index).first) else {
        return nil
      }
      var name = names[index]
      name.detail =
        "seed \(run.seed)" + (outcome.runs.count > 1 ? ", one of \(outcome.runs.count) runs" : "")
      return RunReplay(name, outcome, run, frame, duration: outcomes.map(\.duration).max() ?? 0)
    }.filter(\.hasLeaders)
    guard !runs.isEmpty else { return [] }
    let hint =
      "Drag the slider or a chart to see the state at any time."
      + (runs.count > 1 ? " The timelines move together and share their axes." : "")
    return [.note(hint), .replays(runs.map { $0.replay(among: runs) })]
  }

  var failover: [PagePart] {
    guard var table = FailoverTable(outcomes: outcomes, frame: frame).table?.onPage() else {
      return []
    }
    for (index, name) in zip(table.columns.indices.dropFirst(), isOne ? [] : names) {
      table.columns[index].name = name
    }
    return [.table(table)]
  }

  var expectations: [PagePart] {
    let rows = zip(outcomes, judgements).flatMap { outcome, judgement in
      let table = ExpectTable(outcome: outcome, judgement: judgement, frame: frame)
      return judgement.items.map { item in
        let word =
          switch item.verdict {
          case .met: "met"
          case .failed: item.isError ? "not met" : "not met (warning)"
          case .undecided: "undecided"
          case .notJudged: "not evaluated"
          }
        return [PageTable.Cell(table.subject(item)), .init(word, item.style == .bad ? .bad : nil)]
          + (isOne ? [] : [.init(outcome.name)]) + table.cells(item).map { PageTable.Cell($0) }
      }
    }
    guard !rows.isEmpty else { return [] }
    let note =
      "These expectations come from the scenario file or from `--expect`. They check that the "
      + "simulation behaves as the scenario's author predicted, which may include downtime, so "
      + "meeting them does not mean that the result is good."
    let texts = ["Expectation", "Result"] + (isOne ? [] : ["Scenario"])
    let columns: [PageTable.Column] =
      texts.map { .init($0, isNumber: false) }
      + ["Limit", "Actual", "Seeds passed"].map { .init($0) }
    return [.paragraph(note), .table(PageTable(columns: columns, rows: rows))]
  }

  /// The published results that the scenarios reproduce.
  var claims: [PagePart] {
    outcomes.compactMap(\.published).map { claim in
      .list(
        [claim.text, "Source: \(claim.source)", claim.note].filter { !$0.isEmpty })
    }
  }

  /// Round trips, once for scenarios that have the same.
  private var distances: [PagePart] {
    var shown: [[[Int64]]] = []
    return outcomes.compactMap { outcome in
      guard 2...24 ~= outcome.regions.count, !outcome.roundTrips.isEmpty,
        !shown.contains(outcome.roundTrips)
      else { return nil }
      shown.append(outcome.roundTrips)
      let facts = ServiceFacts(outcome: outcome)
      let names = outcome.regions.map(facts.plain)
      let rows = zip(names, outcome.roundTrips).map { name, row in
        [PageTable.Cell(name)]
          + row.map { time in
            PageTable.Cell(
              PlainNumber.duration(time),
              .shade(HeatmapChart.breaks.count { time >= $0 }))
          }
      }
      return .table(
        PageTable(
          "Stronger shading means a longer round trip.",
          columns: [.init("From", isNumber: false)] + names.map { .init("To \($0)") }, rows: rows))
    }
  }

  private var traffic: [PagePart] {
    let table = TrafficTable(outcomes: outcomes, frame: frame).table
    return table.map { [.table($0.onPage("Traffic by purpose, extrapolated to one day"))] } ?? []
  }

  /// The clusters, runs, faults and sources of each scenario.
  private var setup: [PagePart] {
    outcomes.enumerated().flatMap { index, outcome -> [PagePart] in
      let head = RunHead(outcome: outcome, frame: frame)
      var items = ["\(outcome.name): \(outcome.summary)", "Runs: \(head.runText)"]
      items += outcome.faults.map { "Fault: \(RunHead.text($0))" }
      items += outcome.sources.map { "Source of round trips: \($0)" }
      if !outcome.estimatedLinks.isEmpty {
        items.append(
          "Round trips that are estimated, not measured: "
            + RunHead.list(outcome.estimatedLinks, of: "links", upTo: 12))
      }
      return (isOne ? [] : [.key([names[index]])])
        + [.list(items + outcome.warnings.map { "Warning: \($0)" })]
    }
  }

  /// The files as they were given.
  private var documents: [PagePart] {
    outcomes.filter { !$0.document.isEmpty }.map { .verbatim($0.document) }
  }

  static func footer(_ outcomes: [Outcome]) -> [String] {
    let seeds = Set(outcomes.map(\.seedsText)).count == 1 ? outcomes.first?.seedsText : nil
    let runs = outcomes.reduce(0) { $0 + $1.runs.count }
    let text = seeds.map { ", \($0)" } ?? ", \(runs) runs"
    return [
      "The median (p50) is the typical value, and p99 is the value that 99% of requests stay "
        + "below.",
      "Simulated with fedsim \(ResultFile.toolVersion) (trace format \(Release.traceFormat))"
        + "\(text). A seed determines the random events of a run, so the same input always gives "
        + "the same page.",
    ]
  }
}

extension Outcome {
  /// The scenario's title, or a description of its clusters if it has none.
  var heading: String {
    if !title.isEmpty { return title }
    return topology.isEmpty ? name : ServiceFacts(outcome: self).plain(topology).capitalizedFirst
  }

  /// The kind of deployment, as a noun with a regular plural.
  var kind: String {
    if hasFederation { return "federation" }
    guard clusters.count == 1 else { return "multi-cluster setup" }
    let homes = clusters[0].members.map { RunStage.home(of: $0, among: regions) }.distinct
    if homes.contains(nil) { return "cluster" }
    return homes.count > 1 ? "stretched cluster" : "single-region cluster"
  }
}

extension Array where Element: Equatable {
  /// The elements in their order, without repetitions.
  var distinct: [Element] { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}
