import Pages
import Text

extension Table {
  /// The same for a page: all columns, widths left to the reader's screen.
  func onPage(_ caption: String = "", isFolding: Bool = false) -> PageTable {
    PageTable(
      caption,
      columns: columns.map { .init($0.title, isNumber: $0.alignment == .right) },
      rows: rows.map { $0.map(\.onPage) }, isFolding: isFolding)
  }
}

extension Table.Cell {
  var onPage: PageTable.Cell {
    switch style {
    case .bad: .init(text, .bad)
    case .faint: .init(text, .faint)
    case .plain, .title, .series: .init(text)
    }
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
