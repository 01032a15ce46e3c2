import FedsimContainers

/// A chart of totals that are split into consecutive parts. Each part has a labeled row, so that
/// it needs no color to identify it.
package struct WaterfallChart {
  package struct Total {
    package var name: BadgedName
    package var value: String
    /// The parts in order. `width` is a fraction of the chart's width.
    package var parts: [(label: String, value: String, width: Double)]
    /// A sentence under the parts; empty for none.
    package var note: String

    package init(
      name: BadgedName, value: String, parts: [(label: String, value: String, width: Double)],
      note: String
    ) {
      self.name = name
      self.value = value
      self.parts = parts
      self.note = note
    }
  }

  package var title: String
  var totals: [Total]

  package init(title: String, totals: [Total]) {
    self.title = title
    self.totals = totals
  }

  var markup: Markup { Markup("figure", [Markup("figcaption", prose: title)] + totals.map(markup)) }

  private func markup(of total: Total) -> Markup {
    var start = 0.0
    let rows = total.parts.flatMap { label, value, width in
      defer { start += width }
      return [
        Markup("span", prose: label), barTrack([barMarkup(from: start, to: start + width)]),
        Markup("span", class: "n", prose: value),
      ]
    }
    let parts = [
      Markup(
        "div", class: "pair", [Markup("b", [total.name.markup]), Markup("b", prose: total.value)]),
      Markup("div", class: "parts \(total.name.colorClass)", rows),
      total.note.isEmpty ? .none : Markup("p", class: "note", prose: total.note),
    ]
    return Markup("div", class: "total", parts)
  }
}

/// Bar charts side by side that share their rows: one row for each option, one column for each
/// measure.
package struct BarTable {
  package struct Bar {
    package var text: String
    /// The lowest and the highest value as fractions of the column's width; nil if unbounded.
    package var range: ClosedRange<Double>?

    package init(text: String, range: ClosedRange<Double>? = nil) {
      self.text = text
      self.range = range
    }
  }

  package var title: String
  package var columns: [String]
  /// The rows. One whose name has the style `good` is highlighted.
  package var rows: [(name: BadgedName, bars: [Bar])]

  package init(title: String, columns: [String], rows: [(name: BadgedName, bars: [Bar])]) {
    self.title = title
    self.columns = columns
    self.rows = rows
  }

  var markup: Markup {
    let head = [Markup("td", "")] + columns.map { Markup("th", ["scope": "col"], $0) }
    let body = rows.map { name, bars in
      let cells = [Markup("th", ["scope": "row"], [name.markup])] + bars.map(cell)
      return Markup("tr", class: name.style == .good ? "chosen" : nil, cells)
    }
    let parts = [Markup("thead", [Markup("tr", head)]), Markup("tbody", body)]
    return Markup("table", class: "bars", [Markup("caption", prose: title)] + parts)
  }

  private func cell(for value: Bar) -> Markup {
    guard let range = value.range else {
      return Markup(
        "td", class: "bad",
        [barTrack([barMarkup(from: 0, to: 1, cssClass: "endless")]), .prose(value.text)])
    }
    let bars = [
      barMarkup(from: 0, to: range.upperBound, cssClass: "light"),
      barMarkup(from: 0, to: range.lowerBound),
    ]
    return Markup("td", [barTrack(range.upperBound > 0 ? bars : []), .prose(value.text)])
  }
}

/// Returns the horizontal strip within which `bars` are positioned.
private func barTrack(_ bars: [Markup]) -> Markup { Markup("span", class: "rail", bars) }

/// Returns a bar between two fractions of its track. The style sheet gives it a minimum width.
private func barMarkup(from: Double, to: Double, cssClass: String? = nil) -> Markup {
  let position = "left:\(from.svgPercent);width:\((to - from).svgPercent)"
  return Markup("i", ["class": cssClass, "style": position])
}
