/// A fragment of HTML or SVG. All text is escaped on the way in, so it cannot inject markup.
package struct Markup {
  private var source: String

  /// Creates a text node.
  init(_ text: String) { source = Self.escaped(text) }

  private init(source: String) { self.source = source }

  /// Creates an element with its attributes in the given order. A nil attribute is left out.
  init(
    _ name: StaticString, _ attributes: KeyValuePairs<StaticString, String?>,
    _ content: [Markup] = []
  ) {
    source = "<\(name)"
    for (name, value) in attributes {
      guard let value else { continue }
      source += " \(name)=\"\(Self.escaped(value))\""
    }
    source += ">"
    for part in content { source += part.source }
    if !Self.voidElements.contains("\(name)") { source += "</\(name)>" }
  }

  init(_ name: StaticString, _ attributes: KeyValuePairs<StaticString, String?>, _ text: String) {
    self.init(name, attributes, [Markup(text)])
  }

  init(_ name: StaticString, class classes: String? = nil, _ content: [Markup]) {
    self.init(name, ["class": classes], content)
  }

  init(_ name: StaticString, class classes: String? = nil, _ text: String) {
    self.init(name, class: classes, [Markup(text)])
  }

  /// Creates an element that contains running text; see `prose(_:)`.
  init(_ name: StaticString, class classes: String? = nil, prose text: String) {
    self.init(name, class: classes, [.prose(text)])
  }

  /// Returns running text in which `code` is set as code, and no line breaks between a number and
  /// its unit or inside a hyphenated name. The characters stay the same, so it can be copied.
  static func prose(_ text: String) -> Markup {
    let pieces = text.split(separator: "`", omittingEmptySubsequences: false)
    guard pieces.count % 2 == 1 else { return nonBreaking(text[...]) }
    let parts = pieces.enumerated().map { index, piece in
      index % 2 == 0 ? nonBreaking(piece) : Markup("code", String(piece))
    }
    return Markup(source: parts.map(\.source).joined())
  }

  /// Returns `text` with each hyphenated name, and each number with its unit, in a span that does
  /// not wrap.
  private static func nonBreaking(_ text: Substring) -> Markup {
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
      let isNonBreaking =
        group.count <= 28 && group.count > 1 && group.contains { " -".contains($0) }
      return isNonBreaking ? Markup("span", ["class": "nb"], group) : Markup(group)
    }
    return Markup(source: parts.map(\.source).joined(separator: " "))
  }

  private static let units: Set<Substring> = [
    "ns", "us", "ms", "s", "min", "h", "d", "B", "kB", "MB", "GB", "TB", "KiB", "MiB", "GiB", "k",
    "M", "km", "op", "kop",
  ]

  /// Returns a style sheet or script from the source code, without escaping it.
  package static func verbatim(_ source: StaticString) -> Markup { Markup(source: "\(source)") }

  /// Returns JSON for a `script` element. "<" is escaped, so it cannot close the element.
  package static func json(_ json: String) -> Markup {
    Markup(
      source: json.split(separator: "<", omittingEmptySubsequences: false).joined(
        separator: "\\u003c"))
  }

  package static let none = Markup(source: "")

  var byteCount: Int { source.utf8.count }

  /// This `html` element as a complete document.
  package var document: String { "<!DOCTYPE html>\n\(source)\n" }

  /// This `svg` element as a complete file.
  var svgDocument: String { "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\(source)\n" }

  private static let voidElements: Set<String> = ["input", "meta"]

  /// Returns `text` escaped for an element or a quoted attribute of HTML or XML.
  package static func escaped(_ text: String) -> String {
    var result = ""
    result.reserveCapacity(text.utf8.count)
    for scalar in text.unicodeScalars {
      switch scalar {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      case "\"": result += "&quot;"
      case "\n", "\t": result.unicodeScalars.append(scalar)
      // HTML and XML allow neither control characters nor these noncharacters, even escaped.
      case "\0"..<" ", "\u{7F}"..."\u{9F}", "\u{FFFE}", "\u{FFFF}":
        result.unicodeScalars.append("\u{FFFD}")
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }
}
