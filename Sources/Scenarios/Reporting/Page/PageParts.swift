import Pages
import Results
import Text

/// The parts that pages of one scenario and of several have in common.
struct PageParts {
  let outcomes: [Outcome]
  let judgements: [Judgement]
  let frame: Frame

  private var isOne: Bool { outcomes.count == 1 }

  var verdict: Page.Verdict? {
    let broken = judgements.reduce(0) { $0 + $1.violations.count }
    if broken > 0 {
      return .init("\(broken) broken promise\(broken == 1 ? "" : "s")", isGood: false)
    }
    let all = judgements.reduce(0) { $0 + $1.judgedCount }
    guard all > 0 else { return nil }
    let met = judgements.reduce(0) { $0 + $1.metCount }
    return .init(
      "\(met) of \(all) expectations met", isGood: judgements.allSatisfy { $0.exitCode == .done })
  }

  var violations: [PagePart] {
    let rows = zip(outcomes, judgements).flatMap { outcome, judgement in
      judgement.violations.prefix(10).map { found in
        [
          PageTable.Cell(found.violation.invariant, .bad),
          .init((isOne ? "" : "\(outcome.name), ") + "seed \(found.seed)"),
          .init(Quantity.duration.text(found.violation.time)), .init(found.violation.text),
        ]
      }
    }
    guard !rows.isEmpty else { return [] }
    return [
      .table(
        PageTable(
          columns: [
            .init("broken promise", isNumber: false), .init("in", isNumber: false), .init("at"),
            .init("what was seen", isNumber: false),
          ], rows: rows, isFolding: true))
    ]
  }

  /// One for each scenario.
  var replays: [PagePart] {
    outcomes.enumerated().compactMap { index, outcome in
      let judgement = index < judgements.count ? judgements[index] : nil
      guard let run = Charts.tellingRun(of: outcome, judgement) else { return nil }
      let name = PageCharts.name(outcome, index, of: outcomes)
      let title =
        "\(name), seed \(run.seed)"
        + (outcome.runs.count > 1 ? ", one of \(outcome.runs.count) runs" : "")
      return RunReplay(outcome, run, frame).replay(title).map { .replay($0) }
    }
  }

  /// The stages of the downtime, for each scenario that has any.
  var downtime: [PagePart] {
    outcomes.enumerated().compactMap { index, outcome in
      DowntimeSplit.table(of: ServiceFacts(outcome: outcome), in: frame).map {
        .table($0.onPage(isOne ? "" : PageCharts.name(outcome, index, of: outcomes)))
      }
    }
  }

  var failover: [PagePart] {
    let table = FailoverTable(outcomes: outcomes, frame: frame).table
    return table.map { [.table($0.onPage(isFolding: true))] } ?? []
  }

  var expectations: [PagePart] {
    let rows = zip(outcomes, judgements).flatMap { outcome, judgement in
      let table = ExpectTable(outcome: outcome, judgement: judgement, frame: frame)
      return judgement.items.map { item in
        let mark: PageTable.Cell.Mark? =
          item.style == .bad ? .bad : item.verdict == .met ? .good : nil
        return [PageTable.Cell(table.subject(item)), .init(item.word, mark)]
          + (isOne ? [] : [.init(outcome.name)]) + table.cells(item).map { PageTable.Cell($0) }
      }
    }
    guard !rows.isEmpty else { return [] }
    return [
      .table(
        PageTable(
          columns: [.init("expectation", isNumber: false), .init("verdict", isNumber: false)]
            + (isOne ? [] : [.init("scenario", isNumber: false)])
            + [.init("limit"), .init("actual"), .init("seeds")],
          rows: rows, isFolding: true))
    ]
  }

  /// What scenarios are held against.
  var claims: [PagePart] {
    outcomes.compactMap(\.published).map { claim in
      .list(
        [claim.text, "Source: \(claim.source)", claim.note].filter { !$0.isEmpty })
    }
  }

  /// Round trips, once for scenarios that have the same.
  var distances: [PagePart] {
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
            .init(
              PlainNumber.duration(time),
              .shade(HeatmapChart.breaks.count { time >= $0 }))
          }
      }
      return .table(
        PageTable(
          "round trips; darker is longer",
          columns: [.init("from", isNumber: false)] + names.map { .init("to \($0)") }, rows: rows))
    }
  }

  var traffic: [PagePart] {
    let table = TrafficTable(outcomes: outcomes, frame: frame).table
    return table.map { [.table($0.onPage("bytes by what they are for, a day of such load"))] } ?? []
  }

  /// What it rests on.
  var setup: [PagePart] {
    outcomes.enumerated().flatMap { index, outcome -> [PagePart] in
      let head = RunHead(outcome: outcome, frame: frame)
      let name = PageCharts.name(outcome, index, of: outcomes)
      var items = ["\(name): \(outcome.summary)", head.runText]
      items += outcome.faults.map(RunHead.text)
      items += outcome.sources
      if !outcome.estimatedLinks.isEmpty {
        items.append(
          "estimated: " + RunHead.list(outcome.estimatedLinks, of: "links", upTo: 12))
      }
      return [.list(items.filter { !$0.isEmpty } + outcome.warnings.map { "warning: \($0)" })]
    }
  }

  /// The files as they were given.
  var documents: [PagePart] {
    outcomes.filter { !$0.document.isEmpty }.map { .verbatim($0.document) }
  }

  static func footer(_ outcomes: [Outcome]) -> [String] {
    let seeds = Set(outcomes.map(\.seedsText)).count == 1 ? outcomes.first?.seedsText : nil
    let runs = outcomes.reduce(0) { $0 + $1.runs.count }
    let text = seeds.map { ", \($0)" } ?? ", \(runs) runs"
    return [
      "Simulated with fedsim \(ResultFile.toolVersion)\(text). The same scenario and seed give the "
        + "same page, byte for byte."
    ]
  }
}
