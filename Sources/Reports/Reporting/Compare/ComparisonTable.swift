import Results

/// The comparison as a table: 80 columns show medians, ratios, their interval and a verdict; 120
/// columns add the interval of each side and the expectation that a row serves.
struct ComparisonTable {
  let comparison: Comparison
  let judgements: [Judgement]
  let frame: Frame

  private var rows: [Comparison.Row] { comparison.rows.filter { !$0.measure.poolsStages } }
  private var isPair: Bool { comparison.outcomes.count == 2 }

  func linesWithHead() -> [Line] {
    guard !rows.isEmpty else { return ["No metric has data."] }
    return CompareHead(comparison: comparison, frame: frame).lines() + table.lines(in: frame.width)
      + folded(legend, to: frame.width)
  }

  var table: ReportTable {
    var table = ReportTable(columns: columns)
    table.rows = rows.map(cells)
    return table
  }

  private var columns: [ReportTable.Column] {
    var columns = [ReportTable.Column(title: "metric", alignment: .left)]
    for index in comparison.outcomes.indices {
      columns.append(
        ReportTable.Column(
          title: "\(letter(index)) median", preferred: isPair ? (index == 0 ? 10 : 11) : 9,
          gap: frame.isWide && isPair && index > 0 ? 2 : 1, style: .series(index)))
      if frame.isWide {
        columns.append(
          ReportTable.Column(
            title: "[\(isPair ? "" : letter(index) + " ")\(sideTitle)]", alignment: .left,
            preferred: isPair ? 14 : 0,
            priority: isPair ? 5 : 8))
      }
      if index > 0 && !isPair { columns += changeColumns(index) }
    }
    if isPair { columns += changeColumns(1) }
    if frame.isWide && hasExpectations {
      columns.append(
        ReportTable.Column(
          title: "expect", alignment: .left, preferred: isPair ? 6 : 0, priority: 4))
    }
    return columns
  }

  /// The name of the interval in the brackets of one side.
  private var sideTitle: String { comparison.intervalTitle }

  private func changeColumns(_ index: Int) -> [ReportTable.Column] {
    let name = isPair ? "" : "\(letter(index)) "
    return [
      ReportTable.Column(title: "\(letter(index)) vs A", preferred: 7, priority: isPair ? 0 : 3),
      ReportTable.Column(
        title: isPair ? (frame.isWide ? "[\(sideTitle)]" : sideTitle) : "\(name)vs A, \(sideTitle)",
        alignment: .left, preferred: isPair ? 12 : 0, gap: isPair ? 2 : 1,
        priority: isPair ? 6 : 3),
      ReportTable.Column(title: "\(name)verdict", alignment: .left, preferred: 7, priority: 3),
    ]
  }

  private func cells(_ row: Comparison.Row) -> [ReportTable.Cell] {
    var cells = [ReportTable.Cell(row.measure.title)]
    for index in comparison.outcomes.indices {
      cells.append(ReportTable.Cell(row.median(index)))
      if frame.isWide { cells.append(ReportTable.Cell(row.interval(index))) }
      if index > 0 && !isPair { cells += changeCells(row, index) }
    }
    if isPair { cells += changeCells(row, 1) }
    if frame.isWide && hasExpectations { cells.append(expectation(row.measure)) }
    return cells
  }

  private func changeCells(_ row: Comparison.Row, _ index: Int) -> [ReportTable.Cell] {
    let change = row.changes[index - 1]
    let style = change.verdict.style
    return [
      ReportTable.Cell(change.text), ReportTable.Cell(change.interval),
      ReportTable.Cell(change.verdict.rawValue, style),
    ]
  }

  private var hasExpectations: Bool { judgements.contains { !$0.items.isEmpty } }

  /// Verdict of the first rule on the same number, the last outcome's before the others'.
  private func expectation(_ measure: Measure) -> ReportTable.Cell {
    for judgement in judgements.reversed() {
      let served = judgement.items.first { item in
        item.rule.subject == .metric(measure.metric, measure.statistic)
          && item.rule.filter == measure.filter && item.rule.window == nil
      }
      if let served { return ReportTable.Cell(served.word, served.style) }
    }
    return ReportTable.Cell("")
  }

  var legend: [String] {
    let other = isPair ? "B" : "it"
    return [
      "÷n: \(other) is n times lower", "×n: n times higher", "~: no clear difference",
    ]
  }
}
