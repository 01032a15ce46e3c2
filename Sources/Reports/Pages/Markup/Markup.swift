/// A piece of HTML or SVG. Text gets into it only escaped, so it stays text whatever it says.
struct Markup {
  private var source: String

  /// Text as readers see it.
  init(_ text: String) { source = Self.escaped(text) }

  private init(source: String) { self.source = source }

  /// An element with its attributes in order; one without a value is left out.
  init(
    _ name: StaticString, _ attributes: KeyValuePairs<StaticString, String?> = [:],
    _ content: [Markup] = []
  ) {
    source = "<\(name)"
    for (name, value) in attributes {
      guard let value else { continue }
      source += value.isEmpty ? " \(name)" : " \(name)=\"\(Self.escaped(value))\""
    }
    source += ">"
    for part in content { source += part.source }
    if !Self.void.contains("\(name)") { source += "</\(name)>" }
  }

  init(
    _ name: StaticString, _ attributes: KeyValuePairs<StaticString, String?> = [:], _ text: String
  ) { self.init(name, attributes, [Markup(text)]) }

  init(_ name: StaticString, _ text: String) { self.init(name, [:], [Markup(text)]) }

  /// Returns running text in which `code` is set as code, and no line breaks between a number and
  /// its unit or inside a hyphenated name. The characters stay the same, so it can be copied.
  static func prose(_ text: String) -> Markup {
    let pieces = text.split(separator: "`", omittingEmptySubsequences: false)
    guard pieces.count % 2 == 1 else { return unbroken(text[...]) }
    let parts = pieces.enumerated().map { index, piece in
      index % 2 == 0 ? unbroken(piece) : Markup("code", String(piece))
    }
    return Markup(source: parts.map(\.source).joined())
  }

  private static func unbroken(_ text: Substring) -> Markup {
    var groups: [String] = []
    for word in text.split(separator: " ", omittingEmptySubsequences: false) {
      if groups.last?.last?.isNumber == true, units.contains(word.prefix(while: \.isLetter)) {
        groups[groups.count - 1] += " " + word
      } else {
        groups.append(String(word))
      }
    }
    let parts = groups.map { group in
      // A longer group would not fit on a phone.
      let isKept = group.count <= 28 && group.count > 1 && group.contains { " -".contains($0) }
      return isKept ? Markup("span", ["class": "nb"], group) : Markup(group)
    }
    return Markup(source: parts.map(\.source).joined(separator: " "))
  }

  private static let units: Set<Substring> = [
    "ns", "us", "ms", "s", "min", "h", "d", "B", "kB", "MB", "GB", "TB", "KiB", "MiB", "GiB", "k",
    "M", "km", "op", "kop",
  ]

  /// Source of our own: a style sheet, a script.
  static func verbatim(_ source: StaticString) -> Markup { Markup(source: "\(source)") }

  /// A document to be read by a script; nothing in it can end the element around it.
  static func data(_ json: String) -> Markup {
    Markup(
      source: json.split(separator: "<", omittingEmptySubsequences: false)
        .joined(separator: "\\u003c"))
  }

  static let none = Markup(source: "")

  /// Bytes.
  var size: Int { source.utf8.count }

  /// The whole page.
  var document: String { "<!DOCTYPE html>\n\(source)\n" }

  private static let void: Set<String> = ["input", "meta"]

  private static func escaped(_ text: String) -> String {
    var result = ""
    result.reserveCapacity(text.utf8.count)
    for scalar in text.unicodeScalars {
      switch scalar {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      case "\"": result += "&quot;"
      case "\n", "\t": result.unicodeScalars.append(scalar)
      // What HTML does not allow at all.
      case "\0"..<" ", "\u{7F}"..."\u{9F}": result.unicodeScalars.append("\u{FFFD}")
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }
}
