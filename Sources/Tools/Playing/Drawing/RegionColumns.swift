import FedsimDocuments
import FedsimText

/// The division of a row into a label and the cells of the regions that fit.
struct RegionColumns {
  private static let cellWidths: ClosedRange<Int> = 20...48
  /// The columns at the start of a cell, which hold the wall of a partition.
  private static let gutter: Int = 2

  let labelWidth: Int
  /// The regions that are shown, which include the selected one.
  let visible: Range<Int>
  private let cellWidth: Int

  init(count: Int, selected: Int, width: Int) {
    labelWidth = width < 100 ? 10 : 16
    let fitting = min(count, max(1, (width - labelWidth) / Self.cellWidths.lowerBound))
    let first = min(selected / fitting * fitting, count - fitting)
    visible = first..<first + fitting
    cellWidth = min((width - labelWidth) / fitting, Self.cellWidths.upperBound)
  }

  /// The columns that the text of a cell may take, and those of all cells together.
  var textWidth: Int { cellWidth - Self.gutter }
  var totalWidth: Int { cellWidth * visible.count }

  /// Returns the position of the wall before `region`, counted from the first cell.
  func wall(before region: Int) -> Int { (region - visible.lowerBound) * cellWidth }

  /// Returns the position at which the messages of `region` start and end. That of a region that is
  /// not shown is at the edge.
  func center(of region: Int) -> Int {
    min(max(wall(before: region) + cellWidth / 2, 0), totalWidth - 1)
  }

  /// Returns the first of `texts` that fits a cell, or else the last.
  func fitting(_ texts: [String]) -> String { texts.first(fitting: textWidth) }

  /// Returns a row with `label`, and the `cell` of each visible region behind its `wall`.
  func row(_ label: Span, wall: (Int) -> Span? = { _ in nil }, cell: (Int) -> [Span]) -> Line {
    var spans = [label].filling(labelWidth)
    for region in visible {
      spans += (wall(region).map { [$0] } ?? []).filling(Self.gutter)
      spans += cell(region).merged.filling(textWidth)
    }
    return Line(spans)
  }
}

extension [String] {
  /// Returns the first text that takes at most `width` columns, or else the last.
  func first(fitting width: Int) -> String {
    first { terminalSafe($0).columns <= width } ?? last ?? ""
  }
}

extension [Span] {
  /// These spans, in which neighbors of the same style are joined.
  var merged: [Span] {
    var spans: [Span] = []
    for span in self {
      if spans.last?.style == span.style {
        spans[spans.count - 1].text += span.text
      } else {
        spans.append(span)
      }
    }
    return spans
  }

  /// Returns these spans without control characters, and cut to `width` columns.
  func limited(to width: Int) -> [Span] {
    var (spans, room): ([Span], Int) = ([], width)
    for span in self where room > 0 {
      let text =
        span.text.utf8.allSatisfy { 0x20..<0x7F ~= $0 } ? span.text : terminalSafe(span.text)
      spans.append(Span(text.cut(to: room), span.style))
      room -= text.columns
    }
    return spans
  }

  /// Returns these spans, cut or padded to `width` columns.
  fileprivate func filling(_ width: Int) -> [Span] {
    let spans = limited(to: width)
    return spans + [Span(String(repeating: " ", count: width - Line(spans).columns))]
  }
}
