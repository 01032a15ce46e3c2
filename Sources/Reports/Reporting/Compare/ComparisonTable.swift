import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimText

/// All metrics of a comparison. 80 columns show medians, ratios, their interval and a verdict; 120
/// columns add the interval of each scenario and the verdict of the expectation on each metric.
struct ComparisonTable {
  let comparison: Comparison
  private let judgements: [Judgement]
  private let frame: ReportFrame

  init(
    _ outcomes: [Outcome], _ judgements: [Judgement], _ options: ReportOptions, _ frame: ReportFrame
  ) {
    comparison = Comparison(outcomes, options)
    (self.judgements, self.frame) = (judgements, frame)
  }

  private var outcomes: [Outcome] { comparison.outcomes }
  private var rows: [Comparison.Row] { comparison.rows.filter { !$0.measure.poolsStages } }
  private var names: [String] { outcomes.shortNames }
  private var isPair: Bool { outcomes.count == 2 }
  private var interval: String { intervalTitle(seeds: outcomes.pairedSeeds.count) }

  /// The meanings of the signs in the table.
  var legend: [String] {
    [
      "÷n: \(isPair ? names[1] : "it") is n times lower", "×n: n times higher",
      "~: no clear difference",
    ]
  }

  /// Returns the text of `--chart table`: the scenarios, the seeds, the table and its legend.
  func lines() -> [Line] {
    guard !rows.isEmpty else { return [Line("No metric has data.")] }
    var lines = (outcomes.descriptions + [seeds]).flatMap { frame.wrapped($0) }
    if !outcomes.haveSameDemand {
      lines += frame.wrapped(
        "Warning: the scenarios differ in load or duration, so their ratios can mislead.", .bad)
    }
    return lines + table.lines(in: frame.width) + folded(legend, to: frame.width)
  }

  var table: ReportTable {
    var table = ReportTable("median of the seeds", labels: rows.map(\.measure.title))
    table.fills = true
    for index in outcomes.indices {
      let (width, gap) = (isPair ? 10 + index : 9, frame.isWide && isPair && index > 0 ? 2 : 1)
      table.add(
        .init(title: names[index], preferred: width, gap: gap, style: .series(index)),
        rows.map { $0.median(index) })
      if frame.isWide {
        let column: ReportTable.Column =
          isPair
          ? .text("[\(interval)]", preferred: 14, priority: 5)
          : .text("[\(names[index]) \(interval)]", priority: 8)
        table.add(column, rows.map { $0.scale.bracketed($0.values[index].interval) })
      }
      if index > 0 { addChangeColumns(ofScenario: index, to: &table) }
    }
    if frame.isWide, judgements.contains(where: { !$0.items.isEmpty }) {
      table.add(
        .text("expect", preferred: isPair ? 6 : 0, priority: 4),
        cells: rows.map { expectationVerdict(on: $0.measure) })
    }
    return table
  }

  /// Appends the columns that compare a scenario with the baseline: ratio, interval and verdict.
  private func addChangeColumns(ofScenario index: Int, to table: inout ReportTable) {
    let (changes, isMarkdown) = (rows.map { $0.changes[index - 1] }, frame.format == .markdown)
    let prefix = isPair || isMarkdown ? "" : "\(names[index]) "
    table.add(
      .number("\(prefix)change", preferred: 7, priority: isPair ? 0 : 3), changes.map(\.text))
    let title =
      !prefix.isEmpty ? "\(prefix)change, \(interval)" : frame.isWide ? "[\(interval)]" : interval
    var column = ReportTable.Column(
      title: title, alignment: isMarkdown ? .right : .left, priority: 3)
    if isPair { (column.preferred, column.gap, column.priority) = (12, 2, 6) }
    table.add(column, changes.map(\.interval))
    table.add(
      .text("\(prefix)verdict", preferred: 7, priority: 3),
      cells: changes.map { Span($0.verdict.rawValue, $0.verdict.style) })
  }

  /// Returns the verdict of the first expectation on `measure`, searching from the last scenario.
  private func expectationVerdict(on measure: Measure) -> Span {
    let item = judgements.reversed().flatMap(\.items).first { item in
      item.rule.subject == .metric(measure.metric, measure.statistic)
        && item.rule.filter == measure.filter && item.rule.window == nil
    }
    return item.map { Span($0.verdictText.short, $0.style) } ?? Span("")
  }

  /// The seeds, the duration and faults that all scenarios share, and the digests.
  private var seeds: String {
    var parts = ["Paired seeds \(seedText(outcomes.pairedSeeds))"]
    if let duration = outcomes.common(\.duration) {
      parts.append("\(Quantity.duration.text(duration)) simulated each")
    }
    if outcomes.haveSameFaults { parts += outcomes[0].faults.map(\.textWithTimes) }
    let digests = outcomes.enumerated().map { "\(names[$0]) \($1.digestText.prefix(12))" }
    return parts.joined(separator: ", ") + ", digests " + digests.joined(separator: " ")
  }
}
