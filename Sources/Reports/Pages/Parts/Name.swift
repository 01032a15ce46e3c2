/// The meaning of a color. No two meanings share one.
public enum Tone: Sendable, Equatable {
  /// A scenario, or a curve of a sweep, by its index; there are four colors.
  case series(Int)
  case good, bad, neutral

  /// The class that sets the color `--c`.
  var name: String {
    switch self {
    case .series(let index): "c\(index % 4)"
    case .good: "good"
    case .bad: "bad"
    case .neutral: "neutral"
    }
  }
}

/// The name of a scenario, a layout, a curve or a column, after a badge with its letter.
public struct Name: Sendable {
  public var text: String
  /// Empty for no badge.
  public var letter: String
  public var tone: Tone
  /// Small print after the name; empty for none.
  public var detail: String

  public init(_ text: String, letter: String = "", tone: Tone = .neutral, detail: String = "") {
    (self.text, self.letter, self.tone, self.detail) = (text, letter, tone, detail)
  }

  var badge: Markup {
    letter.isEmpty ? .none : Markup("b", ["class": "badge \(tone.name)"], letter)
  }

  var markup: Markup {
    if letter.isEmpty, detail.isEmpty { return .prose(text) }
    let small = detail.isEmpty ? [] : [Markup(" "), Markup("small", [:], [.prose(detail)])]
    return Markup("span", ["class": "named"], [badge, Markup("span", [:], [.prose(text)] + small)])
  }
}
