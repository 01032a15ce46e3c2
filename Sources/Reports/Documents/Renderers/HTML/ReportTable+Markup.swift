extension ReportTable {
  /// The table as HTML. On a narrow screen it scrolls sideways, with its first column fixed.
  var markup: Markup {
    let head = columns.map { column in
      let name = column.pageName ?? BadgedName(column.title)
      return Markup("th", ["scope": "col", "class": cssClasses(column)], [name.markup])
    }
    let body = rows.map { row in
      let isHeading = row.dropFirst().allSatisfy(\.text.isEmpty)
      return Markup("tr", class: isHeading ? "heading" : nil, row.enumerated().map(markup))
    }
    let table = Markup(
      "table", class: columns.count < 3 ? "slim" : nil,
      [Markup("thead", [Markup("tr", head)]), Markup("tbody", body)])
    let label = caption.isEmpty ? "Table" : caption
    let scroller = Markup(
      "div", ["class": "scroll", "tabindex": "0", "role": "region", "aria-label": label], [table])
    return Markup(
      "figure", [caption.isEmpty ? .none : Markup("figcaption", prose: caption), scroller])
  }

  /// Returns the CSS classes of a cell in `column`, followed by `extra`; nil if there are none.
  private func cssClasses(_ column: Column, _ extra: String? = nil) -> String? {
    let names = [
      column.alignment == .right ? "n" : nil, column.pageName?.style == .good ? "chosen" : nil,
      extra,
    ].compactMap(\.self)
    return names.isEmpty ? nil : names.joined(separator: " ")
  }

  private func markup(column index: Int, cell: Span) -> Markup {
    let text = Markup.prose(String(cell.text.drop { $0 == " " }))
    if index == 0 {
      return Markup(
        "th", ["scope": "row", "class": cell.text.hasPrefix(" ") ? "part" : nil], [text])
    }
    let styleClass: String? =
      switch cell.style {
      case .good: "good"
      case .bad: "bad"
      case .harm: "harm"
      case .faint: "faint"
      case .shade(let level): "s\(level)"
      case .plain, .title, .series, .best: nil
      }
    let content = cell.style == .best ? Markup("span", class: "best", [text]) : text
    return Markup("td", class: cssClasses(columns[index], styleClass), [content])
  }
}
