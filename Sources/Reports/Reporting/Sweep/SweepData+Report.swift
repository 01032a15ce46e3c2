import FedsimDocuments
import FedsimScorecards
import FedsimSimKernel
import FedsimText

// The chart, the table and the sentences of a sweep.
extension SweepData: Reportable {
  /// The height that a terminal's report should not exceed, and the least and most rows of its
  /// chart.
  private static let usualLines: Int = 35
  private static let chartRows: ClosedRange<Int> = 8...14

  func report(_ options: ReportOptions, in frame: ReportFrame) -> Report {
    // The answer to a search, and the notice of an interruption, come before all else.
    let isFirst = isSearch || summary.first?.hasPrefix("Interrupted") == true
    let verdict = ReportBlock.paragraph(summary.joined(separator: " "), isLiteral: isFirst)
    let remarks = ReportBlock.group(ReportBlock.paragraphs(notes))
    func terminalBlocks(middle: ReportBlock, limit: Int) -> [ReportBlock] {
      let text: [ReportBlock] =
        isFirst ? [middle, remarks] : [middle, .group([verdict, remarks])]
      let opening = isFirst ? [verdict] : []
      let room = limit - frame.height(of: opening + text) - 1
      return opening + [.lines(picture(in: frame, height: room))] + text
    }
    func terminalBlocks() -> [ReportBlock] {
      let limit = min(Self.usualLines, frame.visibleLines ?? .max)
      let whole = terminalBlocks(middle: .table(terminalTable(frame)), limit: limit)
      guard frame.draws, !picture(in: frame, height: limit).isEmpty else { return whole }
      let hint = frame.wrapped("A taller window or a pipe also shows the table.", .faint)
      return frame.firstInView(of: [whole, terminalBlocks(middle: .lines(hint), limit: limit)])
    }
    let sections = [
      ReportSection(in: [.terminal], terminalBlocks()),
      ReportSection(in: [.markdown], [verdict] + markdownChart(options.display)),
      ReportSection("Trend", in: [.html], chart(in: .html)),
      ReportSection(in: [.svg], svgChart(options.display)),
      ReportSection(
        "All simulated values", in: [.markdown, .html], [.table(table(figures, frame))]),
      ReportSection(in: [.markdown], [remarks]),
    ]
    return Report(cover: { cover }, sections: sections)
  }

  private func markdownChart(_ display: DisplayOptions) -> [ReportBlock] {
    let frame = ReportFrame(embedding: display)
    return frame.draws ? frame.preformatted([.lines(picture(in: frame, height: 14))]) : []
  }

  /// Returns the chart of a picture, or the table as text if the figures make no chart.
  private func svgChart(_ display: DisplayOptions) -> [ReportBlock] {
    let (chart, frame) = (chart(in: .svg), ReportFrame(embedding: display))
    let notice = ReportBlock.paragraphs(summary.prefix(1).filter { $0.hasPrefix("Interrupted") })
    return notice + (chart.isEmpty ? frame.preformatted([.table(terminalTable(frame))]) : chart)
  }

  private var titleOfFigures: String { "\(subjectOfChart), by \(paths.listed)" }

  /// Returns lines for several designs or figures, and else a bar for each point.
  private func picture(in frame: ReportFrame, height: Int) -> [Line] {
    guard frame.draws else { return charted.isEmpty ? [] : frame.titleLines(titleOfFigures) }
    guard charted.count > 1, let chart = SweepLineChart(self, frame) else { return bars(in: frame) }
    let rows = height - chart.linesBesidePlot
    return chart.lines(rows: min(max(rows, Self.chartRows.lowerBound), Self.chartRows.upperBound))
  }

  /// Returns a bar for each point, with the first charted figure of its design.
  private func bars(in frame: ReportFrame) -> [Line] {
    let bars = rows.compactMap { row -> (name: String, cell: Cell, row: Row)? in
      guard let figure = charted.first(where: { $0.design == row.design }),
        row.cells.indices ~= figure.column
      else { return nil }
      let parts = (designs.count > 1 ? [designs[row.design]] : []) + row.values
      return (parts.joined(separator: ", "), row.cells[figure.column], row)
    }
    let values = bars.compactMap(\.cell.value)
    guard let range = values.filter({ $0 > 0 }).range else { return [] }
    let texts = bars.map { _, cell, row in
      row.failure.isEmpty || row.failure == cell.text
        ? cell.text : cell.text == "-" ? row.failure : "\(cell.text) (\(row.failure))"
    }
    let plot = TerminalPlot(frame, left: bars.map(\.name), right: texts, rightShare: 2)
    // On a linear scale, a much larger value would make the other bars invisible.
    let isWide = values.count { $0 < range.upperBound / 50 } * 2 > bars.count
    let axis = isWide ? LogAxis(covering: [range.lowerBound, range.upperBound]) : nil
    return frame.titleLines(titleOfFigures + (isWide ? " (log scale)" : ""))
      + zip(bars, texts).map { bar, text in
        let value = max(0, bar.cell.value ?? 0)
        let share = axis?.position(value) ?? Double(value) / Double(range.upperBound)
        let cells = frame.charset.horizontalBar(share, of: plot.columns)
        return plot.labeledRow(bar.name, "\(cells) \(text)", style: .series(bar.row.design))
      }
  }

  /// The charted figures, and then the others. Of several designs, only those have a row of the
  /// scorecard in which it moves, or which never work. Each design gets one column that moves
  /// before any gets a second.
  private var figures: [Figure] {
    let all = columns.indices.flatMap { column in
      designs.indices.map { Figure(design: $0, column: column) }
    }
    let lines = charted.filter(all.contains)
    guard designs.count > 1 else { return (lines + all).distinct }
    let telling = (lines + all).filter { figure in
      let own = rows.filter { $0.design == figure.design }
      let isOfFailure = own.allSatisfy {
        !$0.failure.isEmpty && $0.cells[figure.column].value != nil
      }
      return isOfFailure || moves(figure.column, in: own)
    }
    let metrics = all.filter { columns[$0.column].row == nil }
    let firsts = designs.indices.compactMap { design in telling.first { $0.design == design } }
    return (lines + metrics + firsts + telling).distinct
  }

  /// Returns the table with the charted figures, and with as many others as fit beside them.
  private func terminalTable(_ frame: ReportFrame) -> ReportTable {
    let all = figures
    // The metrics that the user has named are never left out.
    var count = max(charted.count, all.count { columns[$0.column].row == nil })
    while count < all.count,
      !table(Array(all.prefix(count + 1)), frame).lines(in: frame.width).contains(.blank)
    {
      count += 1
    }
    return table(Array(all.prefix(count)), frame)
  }

  /// Returns whether `column` is the same statistic in the same period as the chart's first line.
  private func sharesTitleOfChart(_ column: Column) -> Bool {
    guard let own = column.row?.measured, let first = charted.first.map({ columns[$0.column] }),
      let line = first.row?.measured
    else { return false }
    return (own.period, own.isTail, column.quantity) == (line.period, line.isTail, first.quantity)
  }

  /// Returns a table with a row for each combination of values, and a column for each of `figures`.
  private func table(_ figures: [Figure], _ frame: ReportFrame) -> ReportTable {
    var table = ReportTable()
    table.columns = zip(paths, shortPaths).map { path, short in
      .init(
        title: frame.format == .terminal ? short : path, alignment: .left, gap: 2,
        pageName: BadgedName(SettingName(path).title))
    }
    // The title of a chart of lines says the rest about its figures, and its X marks failures.
    let isBelowLines = frame.draws && paths.count == 1 && charted.count > 1
    let points = Dictionary(grouping: rows, by: \.values)
    let combinations = rows.map(\.values).distinct
    for values in combinations {
      table.addRow(frame.format == .html ? values.map(withSpacedUnit) : values)
    }
    func withDesign(_ design: Int, _ text: String) -> String {
      designs.count > 1 ? "\(designs[design]): \(text)" : text
    }
    for (index, figure) in figures.enumerated() {
      let (column, isLine) = (columns[figure.column], isBelowLines && charted.contains(figure))
      let isBrief = isLine || isBelowLines && sharesTitleOfChart(column)
      let title = withDesign(figure.design, isBrief ? column.noun : column.title)
      let texts = combinations.map { values -> String in
        let row = points[values]?.first { $0.design == figure.design }
        let text = row?.cells[figure.column].text ?? "-"
        guard isLine, row?.failure.isEmpty == false else { return text }
        return text == "-" ? "X" : "X \(text)"
      }
      table.add(.number(title, gap: 2, priority: index), texts)
    }
    let failures = combinations.map { values in
      let failing = (points[values] ?? []).filter { !$0.failure.isEmpty }
      return failing.map { withDesign($0.design, $0.failure) }.joined(separator: "; ")
    }
    if !isBelowLines, failures.contains(where: { !$0.isEmpty }) {
      table.add(.text("note", gap: 2), cells: failures.map { Span($0, .bad) })
    }
    return table
  }
}
