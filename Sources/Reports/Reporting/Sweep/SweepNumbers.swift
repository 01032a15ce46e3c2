import Text

/// The numbers of a sweep, from its runs or from the document that kept them.
struct SweepNumbers {
  struct Row {
    /// As a scenario writes them, in the order of the paths.
    var values: [String]
    /// One for each measure; nil without data.
    var numbers: [Int64?]
    /// "overloaded" or "etcd refuses"; usually empty.
    var note: String = ""
  }

  /// Of the scenario.
  var title: String
  var paths: [String]
  var measures: [Measure]
  var rows: [Row]
  /// What a search found, a sentence each.
  var found: [String]
  /// Of the first number, where a search was about one.
  var limit: Int64?
  /// Sentences on overload and on the measurement, shown after the answer.
  var notes: [String] = []

  /// What was found; without a search where the first number is lowest and highest.
  var answer: [String] { found.isEmpty ? extremes : found }

  func text(_ options: ReportOptions) -> String {
    let frame = Frame(options)
    let answer = self.answer.joined(separator: " ").wrapped(to: frame.width).map { Line($0) }
    return Renderer(options: options).text(
      joined([
        answer, table(frame).lines(in: frame.width),
        notes.flatMap { $0.wrapped(to: frame.width) }.map { Line($0) },
      ]))
  }

  var markdown: String {
    let hasNotes = rows.contains { !$0.note.isEmpty }
    let titles = paths + measures.map(\.title)
    return markdownEscaped(answer.joined(separator: " ")) + "\n\n"
      + Markdown.table(
        titles + (hasNotes ? ["note"] : []),
        rows.map { $0.values + texts($0) + (hasNotes ? [$0.note] : []) },
        right: Set(paths.count..<titles.count))
      + notes.map { "\n\(markdownEscaped($0, keepsCode: true))\n" }.joined()
  }

  private func texts(_ row: Row) -> [String] {
    zip(measures, row.numbers).map { measure, number in
      number.map { measure.quantity.scale(for: [$0]).text($0) } ?? "-"
    }
  }

  func table(_ frame: Frame) -> ReportTable {
    // The end of a path says most, and fits.
    let titles = paths.map { path in
      path.columns > 16 ? path.split(separator: ".").last.map(String.init) ?? path : path
    }
    var table = ReportTable(columns: titles.map { .init(title: $0, alignment: .left, gap: 2) })
    table.columns += measures.enumerated().map {
      .init(title: $1.title, gap: 2, priority: $0 == 0 ? 0 : $0 + 1)
    }
    table.fills = false
    table.rows = rows.map { row in (row.values + texts(row)).map { ReportTable.Cell($0) } }
    if rows.contains(where: { !$0.note.isEmpty }) {
      table.columns.append(.init(title: "note", alignment: .left, gap: 2))
      for (index, row) in rows.enumerated() { table.rows[index].append(.init(row.note, .bad)) }
      return table
    }
    guard frame.draws, let first = measures.first else { return table }
    let numbers = rows.map { $0.numbers.first.flatMap(\.self) }
    let present = numbers.compactMap { $0 }.filter { $0 > 0 }
    guard let least = present.min(), let largest = present.max() else { return table }
    // Where the largest would leave nothing of the others.
    let axis = largest / 20 > least ? LogAxis(covering: [least, largest], isTight: true) : nil
    table.columns.append(
      .init(
        title: axis == nil ? "" : "\(first.title), log scale", alignment: .left, preferred: 20,
        gap: 2,
        isOptional: true))
    for (row, number) in numbers.enumerated() {
      let value = max(0, number ?? 0)
      let share = axis?.position(value) ?? Double(value) / Double(largest)
      let bar = frame.glyphs.horizontalBar(share, of: 20)
      table.rows[row].append(.init(bar))
    }
    return table
  }

  /// The lowest and the highest value of the first measure, with their settings.
  private var extremes: [String] {
    guard let first = measures.first else { return ["Nothing was measured."] }
    // A marked point is never called the best one.
    let usable = rows.filter(\.note.isEmpty)
    if usable.isEmpty { return ["Every point is overloaded or has values that etcd refuses."] }
    let found = usable.compactMap { row in
      row.numbers.first.flatMap(\.self).map { (value: $0, row: row) }
    }
    guard let low = found.min(by: { $0.value < $1.value }),
      let high = found.max(by: { $0.value < $1.value })
    else { return ["No point has data for \(first.title)."] }
    let texts = [low, high].map { value, row in
      let settings = zip(paths, row.values).map { "\($0)=\($1)" }.joined(separator: ", ")
      return (value: first.quantity.scale(for: [value]).text(value), settings: settings)
    }
    let scope = usable.count < rows.count ? ", apart from the marked points" : ""
    guard low.value < high.value else {
      return ["Every point has the same \(first.title), \(texts[0].value)\(scope)."]
    }
    return [
      "The results for \(first.title) range from \(texts[0].value) with \(texts[0].settings) to "
        + "\(texts[1].value) with \(texts[1].settings)\(scope)."
    ]
  }
}
