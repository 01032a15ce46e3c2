/// Totals that are split into consecutive parts. Each part has a labeled row, so that no color has
/// to identify it.
public struct Waterfall: Sendable {
  public struct Part: Sendable {
    public var label: String
    public var value: String
    /// Its share of the chart's width.
    public var share: Double

    public init(_ label: String, value: String, share: Double) {
      (self.label, self.value, self.share) = (label, value, share)
    }
  }

  public struct Total: Sendable {
    public var name: Name
    public var value: String
    public var parts: [Part]
    /// A sentence under the parts; empty for none.
    public var note: String

    public init(_ name: Name, value: String, parts: [Part], note: String = "") {
      (self.name, self.value, self.parts, self.note) = (name, value, parts, note)
    }
  }

  public var title: String
  public var totals: [Total]

  public init(_ title: String, totals: [Total]) { (self.title, self.totals) = (title, totals) }

  var markup: Markup {
    Markup("figure", [:], [Markup("figcaption", [:], [.prose(title)])] + totals.map(block))
  }

  private func block(_ total: Total) -> Markup {
    var start = 0.0
    let rows = total.parts.flatMap { part in
      defer { start += part.share }
      return [
        Markup("span", [:], [.prose(part.label)]), rail([bar(start, start + part.share)]),
        Markup("span", ["class": "n"], [.prose(part.value)]),
      ]
    }
    let head = [Markup("b", [:], [total.name.markup]), Markup("b", [:], [.prose(total.value)])]
    return Markup(
      "div", ["class": "total"],
      [
        Markup("div", ["class": "pair"], head),
        Markup("div", ["class": "parts \(total.name.tone.name)"], rows),
        total.note.isEmpty ? .none : PagePart.note(total.note).markup,
      ])
  }
}

/// Bar charts side by side that share their rows: one row for each option, one column for each
/// measure.
public struct BarTable: Sendable {
  public struct Bar: Sendable {
    public var text: String
    /// The lowest and the highest value as shares of the column's width; nil if there is no bound.
    public var range: ClosedRange<Double>?

    public init(_ text: String, range: ClosedRange<Double>?) {
      (self.text, self.range) = (text, range)
    }
  }

  public var title: String
  public var columns: [String]
  /// A row whose name has the tone `good` is highlighted.
  public var rows: [(name: Name, bars: [Bar])]

  public init(_ title: String, columns: [String], rows: [(name: Name, bars: [Bar])]) {
    (self.title, self.columns, self.rows) = (title, columns, rows)
  }

  var markup: Markup {
    let head = [Markup("td", [:], [])] + columns.map { Markup("th", ["scope": "col"], $0) }
    let body = rows.map { name, bars in
      Markup(
        "tr", ["class": name.tone == .good ? "chosen" : nil],
        [Markup("th", ["scope": "row"], [name.markup])] + bars.map(cell))
    }
    return Markup(
      "table", ["class": "bars"],
      [
        Markup("caption", [:], [.prose(title)]), Markup("thead", [:], [Markup("tr", [:], head)]),
        Markup("tbody", [:], body),
      ])
  }

  private func cell(_ value: Bar) -> Markup {
    guard let range = value.range else {
      return Markup("td", ["class": "bad"], [rail([bar(0, 1, "endless")]), .prose(value.text)])
    }
    let bars = [bar(0, range.upperBound, "light"), bar(0, range.lowerBound)]
    return Markup("td", [:], [rail(range.upperBound > 0 ? bars : []), .prose(value.text)])
  }
}

private func rail(_ bars: [Markup]) -> Markup { Markup("span", ["class": "rail"], bars) }

/// The style sheet gives it a minimum width, so that no bar is invisible.
private func bar(_ from: Double, _ to: Double, _ kind: String? = nil) -> Markup {
  Markup(
    "i", ["class": kind, "style": "left:\(Place.percent(from));width:\(Place.percent(to - from))"])
}
