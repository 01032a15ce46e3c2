/// A table of texts. On a narrow screen it scrolls sideways while its first column stays in view.
public struct PageTable: Sendable {
  public struct Column: Sendable {
    public var name: Name
    /// Whether its cells are aligned to the right.
    public var isNumber: Bool

    public init(_ name: Name, isNumber: Bool = true) {
      (self.name, self.isNumber) = (name, isNumber)
    }

    public init(_ title: String, isNumber: Bool = true) {
      self.init(Name(title), isNumber: isNumber)
    }
  }

  public struct Cell: Sendable {
    public enum Mark: Sendable, Equatable {
      case good, bad, faint
      /// The best value of its row.
      case best
      /// A background that grows with the number: 0 to 3.
      case shade(Int)
    }
    public var text: String
    public var mark: Mark?

    public init(_ text: String, _ mark: Mark? = nil) { (self.text, self.mark) = (text, mark) }
  }

  /// Empty for none.
  public var caption: String
  /// The first column names the rows. A column whose name has the tone `good` is highlighted.
  public var columns: [Column]
  /// A row with only a name is a heading, and a name with leading spaces is indented.
  public var rows: [[Cell]]

  public init(_ caption: String = "", columns: [Column], rows: [[Cell]]) {
    (self.caption, self.columns, self.rows) = (caption, columns, rows)
  }
}

extension PageTable {
  var markup: Markup {
    let head = columns.map { column in
      Markup("th", ["scope": "col", "class": classes(column)], [column.name.markup])
    }
    let body = rows.map { row in
      let isHeading = row.dropFirst().allSatisfy(\.text.isEmpty)
      return Markup(
        "tr", ["class": isHeading ? "heading" : nil], zip(columns, row).enumerated().map(cell))
    }
    let table = Markup(
      "table", ["class": columns.count < 3 ? "slim" : nil],
      [Markup("thead", [:], [Markup("tr", [:], head)]), Markup("tbody", [:], body)])
    let label = caption.isEmpty ? "Table" : caption
    return Markup(
      "figure", [:],
      [
        caption.isEmpty ? .none : Markup("figcaption", [:], [.prose(caption)]),
        Markup(
          "div", ["class": "scroll", "tabindex": "0", "role": "region", "aria-label": label],
          [table]),
      ])
  }

  private func classes(_ column: Column, _ other: String? = nil) -> String? {
    let names = [column.isNumber ? "n" : nil, column.name.tone == .good ? "chosen" : nil, other]
      .compactMap(\.self)
    return names.isEmpty ? nil : names.joined(separator: " ")
  }

  private func cell(_ index: Int, _ pair: (Column, Cell)) -> Markup {
    let (column, cell) = pair
    let text = Markup.prose(String(cell.text.drop { $0 == " " }))
    if index == 0 {
      return Markup(
        "th", ["scope": "row", "class": cell.text.hasPrefix(" ") ? "part" : nil], [text])
    }
    let name: String? =
      switch cell.mark {
      case .good: "good"
      case .bad: "bad"
      case .faint: "faint"
      case .shade(let level): "s\(min(max(level, 0), 3))"
      case .best, nil: nil
      }
    return Markup(
      "td", ["class": classes(column, name)],
      [cell.mark == .best ? Markup("span", ["class": "best"], [text]) : text])
  }
}
