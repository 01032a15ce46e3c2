/// A key figure at the top of a page, with one value or with one for each scenario.
public struct Tile: Sendable {
  public var label: String
  public var values: [Name]
  /// The indexes of the values that are marked as the best.
  public var best: [Int]
  /// What the figure means, in small print.
  public var note: String

  public init(_ label: String, values: [Name], best: [Int] = [], note: String) {
    (self.label, self.values, self.best, self.note) = (label, values, best, note)
  }

  public init(_ label: String, _ value: String, note: String) {
    self.init(label, values: [Name(value)], note: note)
  }

  var markup: Markup {
    let lines = values.enumerated().map { index, value in
      Markup(
        "div", ["class": values.count == 1 ? "value alone" : "value"],
        [
          value.badge,
          Markup("span", ["class": best.contains(index) ? "best" : nil], [.prose(value.text)]),
        ])
    }
    return Markup(
      "div", ["class": "tile"],
      [
        Markup("dt", [:], [.prose(label)]), Markup("dd", [:], lines),
        Markup("dd", ["class": "note"], [.prose(note)]),
      ])
  }
}
