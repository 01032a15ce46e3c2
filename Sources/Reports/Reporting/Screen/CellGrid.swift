import FedsimDocuments
import FedsimScorecards
import FedsimText

/// Aligns the cells of the table by region in a terminal.
///
/// A narrowed grid shortens "34 s, ongoing" to "> 34 s", and lets neighboring cells without an
/// answer share their text.
struct CellGrid {
  private typealias Cell = (span: Span, columns: Range<Int>)

  private static let widestGap: Int = 3

  private let isNarrowed: Bool
  /// The width of each column, including the gap before it.
  private var widths: [Int] = []

  /// Fails if the cells of `rows` do not fit into `width` characters.
  init?(_ rows: [TableByRegion.Row], under columns: [RegionColumn], in width: Int, isNarrowed: Bool)
  {
    self.isNarrowed = isNarrowed
    let cells = rows.flatMap(unaligned)
    let needed = columns.enumerated().map { index, column in
      let own = cells.filter { $0.columns == index..<index + 1 }
      return (own.map(\.span.text) + [column.name]).width
    }
    let room = width - needed.reduce(0, +)
    guard room >= columns.count else { return nil }
    // The first cell needs the least room, because the labels beside it are ragged.
    let gap = min(Self.widestGap, (room - 1) / max(1, columns.count - 1))
    widths = needed.map { $0 + gap }
    widths[0] = needed[0] + min(gap, room - gap * (columns.count - 1))
  }

  func headings(_ texts: [String]) -> [Span] {
    zip(texts, widths).map { Span($0.paddedLeft(to: $1)) }
  }

  func cells(of row: TableByRegion.Row) -> [Span] {
    unaligned(row).map { span, columns in
      let width = widths[columns].reduce(0, +)
      // Dashes mark the extent of a joined cell. They leave two spaces and the widest gap free.
      let spare = width - span.text.count - 2 - Self.widestGap
      let dashes = String(repeating: "-", count: columns.count > 1 ? max(0, spare) / 2 : 0)
      let text = dashes.isEmpty ? span.text : "\(dashes) \(span.text) \(dashes)"
      return Span(text.paddedLeft(to: width), span.style)
    }
  }

  private func unaligned(_ row: TableByRegion.Row) -> [Cell] {
    var cells: [Cell] = []
    for (index, figure) in row.figures.enumerated() {
      var cell: Cell = (row.cells[index], index..<index + 1)
      if isNarrowed, figure?.isUnanswered == true, cells.last?.span == cell.span {
        cell.columns = cells.removeLast().columns.lowerBound..<index + 1
      } else if isNarrowed, figure?.isUnrecovered == true, let value = figure?.value {
        cell.span = Span("> \(PlainNumber.duration(value))", cell.span.style)
      }
      cells.append(cell)
    }
    return cells
  }
}
