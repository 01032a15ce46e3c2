/// A key figure at the top of an HTML page, with one value or with one for each scenario.
package struct KeyFigureTile {
  package var label: String
  package var values: [BadgedName]
  /// The explanation of the figure, in small print.
  package var note: String

  package init(label: String, values: [BadgedName], note: String) {
    self.label = label
    self.values = values
    self.note = note
  }
}

extension KeyFigureTile {
  package init(_ label: String, _ value: String, note: String) {
    self.init(label: label, values: [BadgedName(value)], note: note)
  }

  var markup: Markup {
    let lines = values.map { value in
      let text = Markup("span", prose: value.text)
      return Markup("div", class: values.count == 1 ? "value alone" : "value", [value.badge, text])
    }
    return Markup(
      "div", class: "tile",
      [Markup("dt", prose: label), Markup("dd", lines), Markup("dd", class: "note", prose: note)])
  }
}
