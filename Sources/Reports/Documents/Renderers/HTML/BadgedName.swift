/// The name of a scenario, layout, curve or column, with its letter on a colored badge.
package struct BadgedName {
  package var text: String
  /// The letter on the badge; empty for no badge.
  package var letter: String
  package var style: Style
  /// Small print after the name; empty for none.
  package var detail: String

  package init(_ text: String, letter: String = "", style: Style = .plain, detail: String = "") {
    (self.text, self.letter, self.style, self.detail) = (text, letter, style, detail)
  }

  /// The CSS class that sets the name's color, `--c`. There are four colors for series.
  var colorClass: String {
    switch style {
    case .series(let index): "c\(index % 4)"
    case .good: "good"
    case .bad: "bad"
    default: "neutral"
    }
  }

  /// Returns `text` with the badge of this name.
  package func withText(_ text: String) -> BadgedName {
    BadgedName(text, letter: letter, style: style)
  }

  var badge: Markup { letter.isEmpty ? .none : Markup("b", class: "badge \(colorClass)", letter) }

  var markup: Markup {
    if letter.isEmpty, detail.isEmpty { return .prose(text) }
    let small = detail.isEmpty ? [] : [Markup(" "), Markup("small", prose: detail)]
    return Markup("span", class: "named", [badge, Markup("span", [.prose(text)] + small)])
  }
}
