import Results
import Statistics
import Text

/// Reports as Markdown, for pages and pull requests.
package struct Markdown {
  let options: ReportOptions

  /// The head, the summary and the expectations.
  func run(_ outcome: Outcome, _ judgement: Judgement) -> String {
    var text = "## \(markdownEscaped(outcome.title.isEmpty ? outcome.name : outcome.title))\n\n"
    if !outcome.question.isEmpty { text += markdownEscaped(outcome.question) + "\n\n" }
    text += FirstScreen(outcome, judgement).markdown
    let outcome = outcome.completeOrAll
    text += "\(markdownEscaped(outcome.summary)); \(outcome.seedsText), "
    text += "digest `\(outcome.digestText)`\n\n"
    let rows = Measure.rows(for: [outcome], options).compactMap { measure -> [String]? in
      if measure.poolsStages { return nil }
      let values = measure.values(of: outcome)
      guard let merged = values.merged else { return nil }
      let scale = measure.quantity.scale(for: [merged], unit: options.timeUnit)
      let interval = values.interval
      let spread =
        interval.map { "[\(scale.number($0.low)), \(scale.number($0.high))]" } ?? "-"
      return [measure.title, scale.text(merged), outcome.runs.count > 1 ? spread : "-"]
    }
    let title = outcome.runs.count >= 6 ? "95% CI" : "seed range"
    text += Self.table(["metric", "value", title], rows, right: [1])
    return text + expectations([outcome], [judgement])
  }

  /// The comparison table and the expectations.
  func compare(_ comparison: Comparison, _ judgements: [Judgement]) -> String {
    var text = FirstScreen(comparing: comparison.outcomes).markdown
    for (index, outcome) in comparison.outcomes.enumerated() {
      text += "- \(letter(index)) **\(markdownEscaped(outcome.name))** "
      text += markdownEscaped(outcome.summary) + (index == 0 ? " (baseline)" : "") + "\n"
    }
    text += "\nseeds \(seedText(comparison.pairedSeeds)) paired\n\n"
    let sides = CompareTable(comparison.outcomes, .page(options))
    if sides.decision != nil {
      let table = sides.table
      text += Self.table(
        table.columns.map(\.title), table.rows.map { $0.map(\.text) }, right: [1, 2, 3, 4])
      text +=
        "\n"
        + FirstScreen.presets(comparison.outcomes).map { markdownEscaped($0) + "\n\n" }.joined()
    }
    var titles = ["metric"]
    for index in comparison.outcomes.indices {
      titles.append("\(letter(index)) median")
      if index > 0 {
        titles += ["\(letter(index)) vs A", comparison.intervalTitle, "verdict"]
      }
    }
    let rows = comparison.rows.filter { !$0.measure.poolsStages }.map { row in
      [row.measure.title, row.median(0)]
        + row.changes.enumerated().flatMap { index, change in
          [row.median(index + 1), change.text, change.interval, change.verdict.rawValue]
        }
    }
    let right = titles.indices.filter { titles[$0] != "verdict" && $0 > 0 }
    text += Self.table(titles, rows, right: Set(right))
    return text + expectations(comparison.outcomes, judgements)
  }

  private func expectations(_ outcomes: [Outcome], _ judgements: [Judgement]) -> String {
    var rows: [[String]] = []
    for (outcome, judgement) in zip(outcomes, judgements) {
      let table = ExpectTable(outcome: outcome, judgement: judgement, frame: Frame(options))
      rows += judgement.items.map { item in
        [item.word] + (outcomes.count > 1 ? [outcome.name] : []) + [table.subject(item)]
          + table.cells(item)
      }
    }
    guard !rows.isEmpty else { return "" }
    let titles =
      ["verdict"] + (outcomes.count > 1 ? ["scenario"] : [])
      + ["expectation", "limit", "actual", "seeds"]
    return "\n" + Self.table(titles, rows)
  }

  /// Returns a table whose columns `right` are aligned to the right.
  package static func table(
    _ titles: [String], _ rows: [[String]], right: Set<Int> = [], keepsCode: Bool = false
  ) -> String {
    // Figures such as "[1.5, 2]", "-" and "~" are no markup inside a cell, so they stay readable.
    func isFigure(_ cell: String) -> Bool {
      cell == "~" || cell.allSatisfy("0123456789.,+-% []".contains)
    }
    let lines = ([titles] + rows).map { row in
      row.map { isFigure($0) ? $0 : markdownEscaped($0, keepsCode: keepsCode) }
    }
    let rule = titles.indices.map { right.contains($0) ? "--:" : "---" }
    return ([lines[0], rule] + lines.dropFirst())
      .map { "| " + $0.joined(separator: " | ") + " |\n" }.joined()
  }
}
