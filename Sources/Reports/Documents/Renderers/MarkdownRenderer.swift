import FedsimText

/// Renders a report as GitHub-flavored Markdown.
package enum MarkdownRenderer {
  /// Returns the Markdown of `report`, with a blank line between its blocks.
  package static func text(of report: Report) -> String {
    report.sections.flatMap { section -> [String] in
      let blocks = section.blocks(in: .markdown).compactMap(text)
      let hasTitle = section.titleFormats.contains(.markdown) && !blocks.isEmpty
      return (hasTitle ? ["### \(section.title)\n"] : []) + blocks
    }.joined(separator: "\n")
  }

  /// Returns the Markdown of `block`; nil if Markdown cannot show it.
  private static func text(of block: ReportBlock) -> String? {
    switch block {
    case .paragraph(let text, let isLiteral): markdownEscaped(text, keepsCode: !isLiteral) + "\n"
    case .emphasized(let text): "**\(markdownEscaped(text, keepsCode: true))**\n"
    case .list(let items): items.map { "- \(markdownEscaped($0, keepsCode: true))\n" }.joined()
    case .legend(let names):
      names.map { "- **\($0.letter)** \(markdownEscaped($0.text))\n" }.joined()
    case .table(let source):
      table(
        source.columns.map(\.title), source.rows.map { $0.map(\.text) },
        right: source.columns.indices.filter { source.columns[$0].alignment == .right })
    case .rendered(let text): text
    case .code(let text): fenced(text)
    default: nil
    }
  }

  /// Returns `text` between fences that are longer than any run of backticks in it.
  private static func fenced(_ text: String) -> String {
    let longestRun = text.unicodeScalars.split { $0 != "`" }.map(\.count).max() ?? 0
    let fence = String(repeating: "`", count: max(3, longestRun + 1))
    return "\(fence)text\n\(text)\(text.hasSuffix("\n") ? "" : "\n")\(fence)\n"
  }

  /// Returns a table in which the columns with the indexes `right` are aligned to the right.
  package static func table(
    _ titles: [String], _ rows: [[String]], right: [Int] = [], keepsCode: Bool = false
  ) -> String {
    // Figures such as "[1.5, 2]", "-" and "~" are not markup inside a cell, so they stay readable.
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
