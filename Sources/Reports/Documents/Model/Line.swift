import FedsimText

/// The meaning of a piece of text, which determines its color.
package enum Style: Hashable, Sendable {
  case plain
  case title
  /// One of the scenarios or curves, from 0.
  case series(Int)
  /// A verdict that something is worse or failed.
  case bad
  /// A figure that shows harm to users or operators.
  case harm
  /// A verdict that nothing changed.
  case faint
  /// A requirement that is met, or the recommended layout (HTML only).
  case good
  /// The best value of a table row (HTML only).
  case best
  /// A cell background that darkens with the level, from 0 to 3 (HTML only).
  case shade(Int)
}

/// Text in one style: a part of a line, or a table cell.
package struct Span: Equatable, Sendable {
  package var text: String
  package var style: Style

  package init(_ text: String, _ style: Style = .plain) {
    self.text = text
    self.style = style
  }
}

/// One line of a report.
package struct Line: Equatable, Sendable {
  package var spans: [Span]

  package init(_ spans: [Span] = []) { self.spans = spans }
  package init(_ text: String, _ style: Style = .plain) { spans = [Span(text, style)] }

  package static let blank = Line()

  package var columns: Int { spans.reduce(0) { $0 + $1.text.columns } }

  package mutating func append(_ text: String, _ style: Style = .plain) {
    spans.append(Span(text, style))
  }

  /// A horizontal rule.
  package static func rule(_ width: Int) -> Line { Line(String(repeating: "─", count: width)) }
}

/// The items of a legend, as many on a line as fit.
package func folded(_ items: [Span], to width: Int, gap: Int = 3) -> [Line] {
  let blanks = [Span(String(repeating: " ", count: gap))]
  return lineRuns(of: items.map(\.text.columns), in: width, gap: gap).map { run in
    Line(Array(items[run].map { [$0] }.joined(separator: blanks)))
  }
}

package func folded(_ items: [String], to width: Int, gap: Int = 3) -> [Line] {
  folded(items.map { Span($0) }, to: width, gap: gap)
}

/// Blocks of lines, joined by one blank line; empty ones leave no trace.
package func joined(_ blocks: [[Line]]) -> [Line] {
  Array(blocks.filter { !$0.isEmpty }.joined(separator: [.blank]))
}
