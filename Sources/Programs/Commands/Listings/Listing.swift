import FedsimDocuments
import FedsimJSON
import FedsimText

/// A small table of text in each of the forms of `--format`.
package struct Listing: Sendable {
  package let columns: [String]
  package let rows: [[String]]
  /// The rows that plain text shows, including the heading if it has one.
  private let textRows: [[String]]
  /// Cells that plain text shows as numbered notes below the table; looked up only.
  private let notes: Set<String>

  package init(
    _ columns: [String], _ rows: [[String]], textColumns: [Int]? = nil, notes: Set<String> = []
  ) {
    (self.columns, self.rows, self.notes) = (columns, rows, notes)
    let shown = textColumns ?? Array(columns.indices)
    textRows = ((shown.count > 2 ? [columns] : []) + rows).map { row in shown.map { row[$0] } }
  }

  /// Creates a listing whose plain text has rows of its own, because its columns would not fit.
  package init(_ columns: [String], _ rows: [[String]], textRows: [[String]]) {
    (self.columns, self.rows, self.textRows, notes) = (columns, rows, textRows, [])
  }

  package func rendered(as format: GlobalOptions.Format, width: Int) -> String {
    switch format {
    case .text: text(width: width)
    case .json: json
    case .csv: csv
    case .html, .svg: preconditionFailure("a command without charts has accepted that format")
    case .markdown: MarkdownRenderer.table(columns, rows, keepsCode: true)
    }
  }

  /// Columns side by side, the last one folded at the width.
  private func text(width: Int) -> String {
    var noted: [String] = []
    for cell in textRows.joined() where notes.contains(cell) && !noted.contains(cell) {
      noted.append(cell)
    }
    func mark(_ cell: String) -> String { noted.firstIndex(of: cell).map { "[\($0 + 1)]" } ?? cell }
    return ReportTable.list(textRows.map { $0.map(mark) }, in: width)
      + (noted.isEmpty ? "" : "\n" + ReportTable.list(noted.map { [mark($0), $0] }, in: width))
  }

  private var json: String {
    let objects = rows.map { row in
      JSONNode.object(zip(columns, row).sorted { $0.0 < $1.0 }.map { ($0, .string($1)) })
    }
    return JSONNode.array(objects).text(.rows) + "\n"
  }

  /// RFC 4180, with a line feed at the end of a line.
  private var csv: String {
    ([columns] + rows).map { $0.map(csvField).joined(separator: ",") + "\n" }.joined()
  }
}
