import FedsimText

/// The numbers and findings of a sweep, computed from its runs or read from its JSON document.
struct SweepData: Reportable {
  /// The results for one combination of the varied settings.
  struct Row {
    /// The value of each varied setting, as a scenario file writes it.
    var values: [String]
    /// The result for each measure; nil without data.
    var numbers: [Int64?]
    /// "overloaded" or "etcd refuses" if the numbers are not representative; usually empty.
    var note: String = ""

    /// The result for the first measure, which is the one that is charted.
    var firstNumber: Int64? { numbers.first.flatMap(\.self) }
  }

  /// The title of the scenario.
  var title: String
  /// The varied settings, as `--set` names them.
  var paths: [String]
  var measures: [Measure]
  var rows: [Row]
  /// The sentences that report the result of a search or an interruption; empty without either.
  var searchResults: [String]
  /// The limit on the first measure that a search tested; nil if there was none.
  var limit: Int64?
  /// Sentences about overload and about the measurement, shown after the table.
  var notes: [String] = []
  /// The small print of the HTML page.
  var footer: [String] = SavedReport.footer

  /// The result of the search, or else the range of the first measure.
  var summary: [String] { searchResults.isEmpty ? [rangeSentence] : searchResults }

  func report(in frame: ReportFrame) -> Report {
    let sections = [
      ReportSection(
        in: [.terminal, .markdown], [.paragraph(summary.joined(separator: " "), isLiteral: true)]),
      ReportSection(in: [.terminal], [.lines(bars(in: frame))]),
      ReportSection("Trend", in: [.html], chart),
      ReportSection("All simulated values", [.table(table(frame))]),
      ReportSection(in: [.terminal, .markdown], [.group(ReportBlock.paragraphs(notes))]),
    ]
    return Report(cover: { cover }, sections: sections)
  }

  /// Returns a table with a row for each point, followed by its note.
  private func table(_ frame: ReportFrame) -> ReportTable {
    var table = ReportTable()
    table.columns = paths.map { path in
      // A terminal shows only the last key of a long path.
      let isShortened = frame.format == .terminal && path.columns > 16
      let title = isShortened ? path.split(separator: ".").last.map(String.init) ?? path : path
      return .init(
        title: title, alignment: .left, gap: 2, pageName: BadgedName(SettingName(path).title))
    }
    let isPage = frame.format == .html
    for row in rows { table.addRow(isPage ? row.values.map(withSpacedUnit) : row.values) }
    for (index, measure) in measures.enumerated() {
      table.add(
        .number(measure.title, gap: 2, priority: index),
        rows.map { measure.text($0.numbers[index]) })
    }
    let notes = rows.map {
      isPage && $0.note.isEmpty && allRequestsFail($0) ? "no request succeeds" : $0.note
    }
    if notes.contains(where: { !$0.isEmpty }) {
      table.add(.text("note", gap: 2), cells: notes.map { Span($0, .bad) })
    }
    return table
  }

  /// Returns a bar of the first measure for each point.
  private func bars(in frame: ReportFrame) -> [Line] {
    guard frame.draws, let range = rows.compactMap(\.firstNumber).filter({ $0 > 0 }).range else {
      return []
    }
    let (names, texts) = (
      rows.map { $0.values.joined(separator: ", ") },
      rows.map {
        allRequestsFail($0) && $0.firstNumber == nil
          ? "no answer" : measures[0].text($0.firstNumber)
      }
    )
    let plot = TerminalPlot(frame, left: names, right: texts)
    // On a linear scale, a much larger value would make the other bars invisible.
    let isWide = rows.count { $0.firstNumber ?? .max < range.upperBound / 50 } * 2 > rows.count
    let axis = isWide ? LogAxis(covering: [range.lowerBound, range.upperBound]) : nil
    return frame.titleLines(
      "\(measures[0].title) by \(paths.listed)\(isWide ? " (log scale)" : "")")
      + rows.indices.map { index in
        let value = max(0, rows[index].firstNumber ?? 0)
        let share = axis?.position(value) ?? Double(value) / Double(range.upperBound)
        let bar = frame.charset.horizontalBar(share, of: plot.columns)
        return plot.labeledRow(names[index], "\(bar) \(texts[index])", style: .series(0))
      }
  }

  /// The rows with the lowest and the highest first number; nil if no row has one. Rows with a note
  /// are left out, so that an overloaded point is never called the best one.
  var extremes: (low: Row, high: Row)? {
    let usable = rows.filter { $0.note.isEmpty && $0.firstNumber != nil }
    func isLower(_ one: Row, _ other: Row) -> Bool { one.firstNumber ?? 0 < other.firstNumber ?? 0 }
    return usable.min(by: isLower).flatMap { low in usable.max(by: isLower).map { (low, $0) } }
  }

  /// The sentence that gives the lowest and highest value of the first measure with their settings.
  private var rangeSentence: String {
    guard let first = measures.first else { return "Nothing was measured." }
    guard rows.contains(where: \.note.isEmpty) else {
      return "Every point is overloaded or has values that etcd refuses."
    }
    guard let (low, high) = extremes else { return "No point has data for \(first.title)." }
    let scope = rows.allSatisfy(\.note.isEmpty) ? "" : ", apart from the marked points"
    guard low.firstNumber != high.firstNumber else {
      return "Every point has the same \(first.title), \(first.text(low.firstNumber))\(scope)."
    }
    let ends = [low, high].map { row in
      first.text(row.firstNumber) + " with "
        + settingAssignments(paths, row.values).joined(separator: ", ")
    }
    return "The results for \(first.title) range from \(ends[0]) to \(ends[1])\(scope)."
  }
}

/// Returns "path=value" for each varied setting of a sweep.
func settingAssignments(_ paths: [String], _ values: [String]) -> [String] {
  zip(paths, values).map { "\($0)=\($1)" }
}

extension Measure {
  /// Returns a value of this measure with its unit, or "-" for nil.
  func text(_ value: Int64?) -> String { value.map { quantity.text($0) } ?? "-" }
}
