import FedsimText

/// Renders a report as text for a terminal, with its width, character set and colors.
struct TerminalRenderer {
  private let report: Report
  private let frame: ReportFrame
  private var options: DisplayOptions { frame.options }

  init(_ report: Report, in frame: ReportFrame) { (self.report, self.frame) = (report, frame) }

  /// The text of the report, with a blank line between its blocks.
  var text: String {
    report.sections.flatMap { section -> [String] in
      var blocks = section.blocks(in: .terminal).map(text).filter { !$0.isEmpty }
      if section.titleFormats.contains(.terminal), !blocks.isEmpty {
        blocks[0] = render(Line(section.title, .title)) + blocks[0]
      }
      return blocks
    }.joined(separator: "\n")
  }

  private func text(of block: ReportBlock) -> String {
    switch block {
    case .group(let blocks): blocks.map(text).joined()
    case .rendered(let text): text
    default: lines(of: block).map(render).joined()
    }
  }

  private func lines(of block: ReportBlock) -> [Line] {
    switch block {
    case .paragraph(let text, _):
      frame.wrapped(text)
    case .emphasized(let text): frame.wrapped(text, .title)
    case .list(let items): items.flatMap { listItemLines($0, marker: "- ") }
    case .legend(let names): names.flatMap { listItemLines($0.text, marker: $0.letter + " ") }
    case .table(let table):
      frame.wrapped(table.caption)
        + table.lines(in: table.isFullWidth ? options.width : frame.width)
    case .lines(let lines): lines
    default: []
    }
  }

  /// Returns the lines of a list item that starts with `marker` and has a hanging indent.
  private func listItemLines(_ text: String, marker: String) -> [Line] {
    let indent = String(repeating: " ", count: marker.count)
    return text.wrapped(to: frame.width - marker.count).enumerated().map {
      Line(($0 == 0 ? marker : indent) + $1)
    }
  }

  private func render(_ line: Line) -> String { LineRenderer(options).text(of: line) + "\n" }
}
