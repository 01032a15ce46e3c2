import FedsimText

extension ReportTable {
  /// The narrowest width to which row labels wrap before columns move to a second table.
  private static let minLabelWidth: Int = 18
  /// The maximum number of lines of a wrapped title or label. Longer text is truncated.
  private static let maxLinesPerCell: Int = 3

  /// Returns the table laid out in `width` columns. Nothing is cut to make it fit: titles and row
  /// labels wrap, and columns that still have no room continue in a second table.
  package func lines(in width: Int) -> [Line] {
    var shown = Array(columns.indices)
    var blocks: [[Line]] = []
    while !shown.isEmpty {
      var kept = shown
      while kept.count > 2, columnWidths(of: kept, in: width) == nil {
        let highest = kept.dropFirst().map { columns[$0].priority }.max()
        let others = kept.dropFirst().filter { columns[$0].priority != highest }
        kept = others.isEmpty ? kept.dropLast() : [0] + others
      }
      // A column without a title annotates the one before it, so they move together.
      while kept.count > 2, let last = kept.last, shown.contains(last + 1),
        columns[last + 1].title.isEmpty
      {
        kept.removeLast()
      }
      let forced = kept.map { $0 == 0 ? width / 2 : width - width / 2 - columns[$0].gap }
      blocks.append(
        tableLines(ofColumns: kept, widths: columnWidths(of: kept, in: width) ?? forced))
      shown = kept.count == shown.count ? [] : [0] + shown.filter { !kept.contains($0) }
    }
    return joined(blocks)
  }

  /// Returns the width of each of the `kept` columns; nil if they do not fit.
  private func columnWidths(of kept: [Int], in width: Int) -> [Int]? {
    guard !kept.isEmpty else { return [] }
    let cells = kept.map { index in rows.map { $0[index].text.columns }.max() ?? 0 }
    let whole = zip(kept, cells).map { max(columns[$0].title.columns, $1) }
    let roomy = zip(kept, whole).map { max(columns[$0].preferred, $1) }
    let gaps = kept.dropFirst().reduce(0) { $0 + columns[$1].gap }
    func widthsIfFitting(_ widths: [Int], minLabelWidth first: Int) -> [Int]? {
      let room = width - gaps - widths.dropFirst().reduce(0, +)
      return room < first ? nil : [fills ? room : min(room, roomy[0])] + widths.dropFirst()
    }
    if let found = widthsIfFitting(roomy, minLabelWidth: whole[0])
      ?? widthsIfFitting(whole, minLabelWidth: whole[0])
    {
      return found
    }
    for first in [whole[0], min(whole[0], Self.minLabelWidth)] {
      for limit in (8...max(8, min(40, whole.dropFirst().max() ?? 0))).reversed() {
        let wrapped = zip(kept, cells).map { index, cell in
          let title = Self.wrapped(columns[index].title, to: max(cell, limit))
          return title.contains { $0.hasSuffix("~") } ? width : max(cell, title.width)
        }
        if let found = widthsIfFitting(wrapped, minLabelWidth: first) { return found }
      }
    }
    return nil
  }

  /// Returns the head, a rule and the rows of the `kept` columns.
  private func tableLines(ofColumns kept: [Int], widths: [Int]) -> [Line] {
    let rule = Line.rule(kept.dropFirst().reduce(widths.reduce(0, +)) { $0 + columns[$1].gap })
    func lines(_ cells: [Span], isHead: Bool = false) -> [Line] {
      let texts = zip(kept, widths).map { Self.wrapped(cells[$0].text, to: $1) }
      let count = texts.map(\.count).max() ?? 0
      return (0..<count).map { row in
        var line = Line()
        for (position, index) in kept.enumerated() {
          let (column, width) = (columns[index], widths[position])
          let own = isHead ? row - count + texts[position].count : row
          let text = texts[position].indices.contains(own) ? texts[position][own] : ""
          if position > 0 { line.append(String(repeating: " ", count: column.gap)) }
          line.append(
            column.alignment == .left ? text.paddedRight(to: width) : text.paddedLeft(to: width),
            cells[index].style)
        }
        return line
      }
    }
    return lines(columns.map { Span($0.title, $0.style) }, isHead: true) + (hasRule ? [rule] : [])
      + rows.enumerated().flatMap { ($0 == totalRow ? [rule] : []) + lines($1) }
  }

  /// Breaks `text` after spaces, or if need be after punctuation, and keeps its indentation.
  private static func wrapped(_ text: String, to width: Int) -> [String] {
    guard text.columns > width else { return [text] }
    let indent = String(text.prefix { $0 == " " })
    // Unless that splits a word, it breaks as a paragraph does, which keeps units with numbers.
    let paragraph = text.wrapped(to: width - indent.count)
    if paragraph.count <= maxLinesPerCell, indent + paragraph.joined(separator: " ") == text {
      return paragraph.map { indent + $0 }
    }
    var (lines, word) = ([indent], "")
    let wordsFit = text.split(separator: " ").map(String.init).width + indent.count <= width
    for character in text.dropFirst(indent.count) + " " {
      word.append(character)
      guard (wordsFit ? " " : " -.:").contains(character) else { continue }
      let last = lines[lines.count - 1]
      if last != indent, lines.count < maxLinesPerCell,
        (last + word).trimmingTrailingSpaces.columns > width
      {
        lines.append(indent)
      }
      lines[lines.count - 1] += word
      word = ""
    }
    return lines.map { $0.trimmingTrailingSpaces.cut(to: width) }
  }

  /// Returns `rows` as aligned text without a head. The last column wraps at `width`, but is
  /// never narrower than 20 characters.
  package static func list(_ rows: [[String]], in width: Int) -> String {
    guard let last = rows.first?.indices.last else { return "" }
    let widths = (0..<last).map { column in
      rows.reduce(0) { Swift.max($0, $1[column].columns) } + 2
    }
    let indent = widths.reduce(0, +)
    return rows.flatMap { row in
      row[last].folded(
        to: Swift.max(width, indent + 20),
        head: zip(row, widths).map { $0.paddedRight(to: $1) }.joined(), indent: indent)
    }.map { $0.trimmingTrailingSpaces + "\n" }.joined()
  }
}

extension ReportTable {
  /// The width at which no cell is cut.
  package var naturalWidth: Int {
    columns.indices.reduce(-(columns.first?.gap ?? 0)) { sum, index in
      sum + columns[index].gap
        + rows.reduce(columns[index].title.columns) { max($0, $1[index].text.columns) }
    }
  }
}
