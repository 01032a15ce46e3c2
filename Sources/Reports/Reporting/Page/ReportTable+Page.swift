import Pages
import Text

extension ReportTable {
  /// Returns the table for a page, with all of its columns.
  func onPage(_ caption: String = "") -> PageTable {
    PageTable(
      caption,
      columns: columns.map { .init($0.title, isNumber: $0.alignment == .right) },
      rows: rows.map { $0.map(\.onPage) })
  }
}

extension ReportTable.Cell {
  var onPage: PageTable.Cell {
    .init(text, style == .bad ? .bad : style == .faint ? .faint : nil)
  }
}

extension Frame {
  /// A page has room for everything.
  static func page(_ options: ReportOptions) -> Frame {
    var options = options
    (options.width, options.charset, options.accessible) = (120, .block, true)
    return Frame(options)
  }
}

extension [String] {
  /// These paragraphs with the first sentence as a paragraph of its own.
  var withLeadSentence: [String] {
    guard let first, let stop = first.firstRange(of: ". ") else { return self }
    return [String(first[...stop.lowerBound]), String(first[stop.upperBound...])] + dropFirst()
  }
}
