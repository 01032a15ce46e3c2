import Results
import Text

/// Several scenarios that were run one by one, a line each, and what became of their expectations.
struct ScenarioTable {
  let outcomes: [Outcome]
  let judgements: [Judgement]
  let frame: Frame

  func lines() -> [Line] {
    table.lines(in: frame.width) + [.blank] + verdict.wrapped(to: frame.width).map { Line($0) }
  }

  var table: ReportTable {
    var table = ReportTable(columns: [.init(title: "scenario", alignment: .left, preferred: 28)])
    table.columns += [
      .init(title: "expectations", alignment: .left, gap: 2),
      .init(title: "median write", gap: 2, priority: 1),
      .init(title: "median read", gap: 2, priority: 2),
      .init(title: "downtime", gap: 2, priority: 3),
    ]
    table.fills = false
    table.rows = zip(outcomes, judgements).map(cells)
    return table
  }

  private func cells(_ outcome: Outcome, _ judgement: Judgement) -> [ReportTable.Cell] {
    let facts = ServiceFacts(outcome: outcome.completeOrAll)
    func median(_ kind: ServiceKind) -> String {
      Overload(ofRequestsIn: facts.outcome) != nil
        ? "overloaded" : facts.range(of: kind).map(PlainNumber.span) ?? "-"
    }
    let gap = facts.gaps.first.map { PlainNumber.duration($0.time) }
    if outcome.complete.runs.isEmpty {
      return [.init(outcome.name), .init("interrupted")] + blanks
    }
    let isBad = judgement.exitCode != .done
    let count = "\(judgement.metCount) of \(judgement.judgedCount) met"
    return [
      .init(outcome.name), .init((isBad ? "FAIL " : "") + count, isBad ? .bad : .plain),
      .init(median(.write)), .init(median(facts.kinds.contains(.read) ? .read : .staleRead)),
      .init(gap ?? (facts.users.isEmpty ? "-" : "none")),
    ]
  }

  private var blanks: [ReportTable.Cell] { [.init("-"), .init("-"), .init("-")] }

  var verdict: String {
    let whole = zip(outcomes, judgements).filter { !$0.0.complete.runs.isEmpty }
    let failed = whole.filter { $1.exitCode != .done }.map(\.0.name)
    let warned = whole.filter { $1.exitCode == .done && $1.metCount < $1.judgedCount }
      .map(\.0.name)
    if let notice = Caveats.interruption(of: outcomes) {
      return notice
        + (failed.isEmpty ? "" : " Expectations failed in: \(failed.joined(separator: ", ")).")
    }
    return failed.isEmpty
      ? "All \(whole.count) scenarios meet their expectations"
        + (warned.isEmpty
          ? "." : ". These have warnings: \(warned.joined(separator: ", ")).")
      : "\(failed.count) of \(whole.count) scenarios do not meet their expectations: "
        + failed.joined(separator: ", ") + "."
  }
}

extension RunReport {
  /// Several scenarios that were run one by one: their reports, and then a line each.
  public static func text(
    _ outcomes: [Outcome], judgements: [Judgement], options: ReportOptions, exitCode: ExitCode
  ) -> String {
    if options.charts == nil, exitCode != .interrupted, outcomes.allSatisfy({ $0.published != nil })
    {
      let table = ClaimTable(outcomes: outcomes, judgements: judgements, frame: Frame(options))
      let lines = joined([table.lines(), ending(outcomes, judgements, exitCode)])
      return Renderer(options: options).text(lines)
    }
    let reports = zip(outcomes, judgements).map { outcome, judgement in
      terminalSafe(outcome.name) + "\n"
        + text(outcome, judgement: judgement, options: options, exitCode: .done)
    }
    let table = ScenarioTable(outcomes: outcomes, judgements: judgements, frame: Frame(options))
    let end = joined([table.lines(), ending(outcomes, judgements, exitCode)])
    return (reports + [Renderer(options: options).text(end)]).joined(separator: "\n")
  }

  /// Their result files as one list.
  public static func json(_ outcomes: [Outcome]) -> String {
    "[\(outcomes.map { json($0) }.joined(separator: ","))]\n"
  }

  /// Their rows under one header.
  public static func csv(_ outcomes: [Outcome]) -> String { TidyRows.csv(outcomes) }

  /// Their summaries, one after the other.
  public static func markdown(
    _ outcomes: [Outcome], judgements: [Judgement], options: ReportOptions
  ) -> String {
    zip(outcomes, judgements).map { outcome, judgement in
      markdown(outcome, judgement: judgement, options: options)
    }.joined(separator: "\n")
  }
}
