/// A table of text cells. In HTML, a row with only a label is a heading, and a label with leading
/// spaces is indented.
package struct ReportTable {
  package struct Column {
    package enum Alignment { case left, right }

    package var title: String
    var alignment: Alignment = .right
    /// The width on a terminal that has room for it. Wider cells make the column wider.
    package var preferred: Int = 0
    /// The number of spaces before the column on a terminal.
    package var gap: Int = 1
    /// The order in which columns move to a second table on a narrow terminal: highest first.
    package var priority: Int = 0
    /// The style of the title on a terminal.
    package var style: Style = .plain
    /// The heading in HTML; nil to use `title`. The style `good` highlights the whole column.
    package var pageName: BadgedName?

    package init(
      title: String, alignment: Alignment = .right, preferred: Int = 0, gap: Int = 1,
      priority: Int = 0, style: Style = .plain, pageName: BadgedName? = nil
    ) {
      self.title = title
      self.alignment = alignment
      self.preferred = preferred
      self.gap = gap
      self.priority = priority
      self.style = style
      self.pageName = pageName
    }

    /// Returns a left-aligned column.
    package static func text(_ title: String, preferred: Int = 0, gap: Int = 1, priority: Int = 0)
      -> Self
    {
      Self(title: title, alignment: .left, preferred: preferred, gap: gap, priority: priority)
    }

    /// Returns a right-aligned column.
    package static func number(_ title: String, preferred: Int = 0, gap: Int = 1, priority: Int = 0)
      -> Self
    {
      Self(title: title, preferred: preferred, gap: gap, priority: priority)
    }
  }

  /// The columns. The first holds the row labels, and is repeated if the table is split.
  package var columns: [Column]
  package var rows: [[Span]]
  /// The text above the table on a terminal and in HTML; empty for none.
  package var caption: String = ""
  /// Whether the first column takes all the remaining width of a terminal.
  package var fills: Bool = false
  /// Whether the table may be as wide as the terminal, and not only as wide as running text.
  var isFullWidth: Bool = false
  /// The index of a row that has a rule above it on a terminal; nil for none.
  package var totalRow: Int?
  /// Whether a terminal draws a line under the head.
  package var hasRule: Bool = true

  /// Creates a table with one column, which holds a label for each row.
  package init(_ title: String = "", preferred: Int = 0, labels: [String] = []) {
    columns = [.text(title, preferred: preferred)]
    rows = labels.map { [Span($0)] }
  }

  /// Appends a column with one cell for each existing row.
  package mutating func add(_ column: Column, cells: [Span]) {
    precondition(cells.count == rows.count, "a column needs one cell for each row")
    columns.append(column)
    for index in rows.indices { rows[index].append(cells[index]) }
  }

  /// Appends a column with one unstyled cell for each existing row.
  package mutating func add(_ column: Column, _ texts: [String] = []) {
    add(column, cells: texts.map { Span($0) })
  }

  /// Appends a row of unstyled cells, the first of which is its label.
  package mutating func addRow(_ texts: [String]) { rows.append(texts.map { Span($0) }) }
}
