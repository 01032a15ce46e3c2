import Text

/// The look of a written JSON text.
package struct JSONLayout: Sendable {
  enum Spacing: Sendable {
    /// `{"a":1,"b":2}`
    case none
    /// `{"a": 1, "b": 2}`
    case narrow
    /// `{ "a": 1, "b": 2 }`
    case wide
  }

  var spacing = Spacing.wide
  var sortsKeys = false
  /// Whether the parts of a list or object stand on lines of their own, by its level from 0.
  var breaks: @Sendable (JSONNode, _ level: Int) -> Bool = { _, _ in false }

  /// All on one line without a blank.
  package static let compact = JSONLayout(spacing: .none)

  /// One line for each value up to the third level, so that files can be compared line by line.
  package static let file = JSONLayout(spacing: .narrow, sortsKeys: true, breaks: { $1 < 2 })

  /// One line for each element of a list.
  package static let rows = JSONLayout(breaks: { $1 == 0 || $1 == 1 && $0.elements != nil })

  /// Short lists and objects on one line, others with one part a line.
  package static let fitted = JSONLayout(
    breaks: { $0.text(JSONLayout()).count + 2 * $1 > 80 })

  /// As people write scenarios: few plain values on one line.
  package static let document = JSONLayout(
    breaks: { node, level in
      node.parts.count > 4 || !node.holdsPlainValues || level == 0 && node.members != nil
    })

  /// Plain lists on one line, all else with one part a line.
  package static let schema = JSONLayout(
    breaks: { node, _ in node.members != nil || !node.holdsPlainValues })
}

extension JSONNode {
  /// The value as JSON text, without a line feed at its end.
  package func text(_ layout: JSONLayout) -> String {
    var writer = JSONWriter(layout: layout)
    writer.write(self, level: 0)
    return writer.text
  }

  fileprivate var parts: [JSONNode] { elements ?? members?.map(\.value) ?? [] }

  /// Whether none of its parts is a list or object.
  fileprivate var holdsPlainValues: Bool {
    parts.allSatisfy { $0.elements == nil && $0.members == nil }
  }
}

private struct JSONWriter {
  let layout: JSONLayout
  var text = ""

  mutating func write(_ node: JSONNode, level: Int) {
    switch node.value {
    case .null, .invalid: text += "null"
    case .bool(let flag): text += flag ? "true" : "false"
    case .number(let number): text += number
    case .string(let string): quote(string)
    case .array(let elements):
      text += "["
      write(elements, of: node, level, padding: "") { $0.write($1, level: level + 1) }
      text += "]"
    case .object(let members):
      text += "{"
      let members = layout.sortsKeys ? members.sorted { $0.key < $1.key } : members
      let colon = layout.spacing == .none ? ":" : ": "
      write(members, of: node, level, padding: layout.spacing == .wide ? " " : "") {
        $0.quote($1.key)
        $0.text += colon
        $0.write($1.value, level: level + 1)
      }
      text += "}"
    }
  }

  private mutating func write<Part>(
    _ parts: [Part], of node: JSONNode, _ level: Int, padding: String,
    _ write: (inout JSONWriter, Part) -> Void
  ) {
    if parts.isEmpty { return }
    let breaks = layout.breaks(node, level)
    let margin = "\n" + String(repeating: "  ", count: level)
    let separator = breaks ? "," + margin + "  " : layout.spacing == .none ? "," : ", "
    text += breaks ? margin + "  " : padding
    for (i, part) in parts.enumerated() {
      if i > 0 { text += separator }
      write(&self, part)
    }
    text += breaks ? margin : padding
  }

  private mutating func quote(_ string: String) {
    text += "\""
    if isPlain(string) {
      text += string
    } else {
      for scalar in string.unicodeScalars { append(scalar) }
    }
    text += "\""
  }

  /// Whether `string` is ASCII that needs no escapes, as nearly all keys and names are.
  private func isPlain(_ string: String) -> Bool {
    for byte in string.utf8
    where byte < 0x20 || byte >= 0x7F || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") {
      return false
    }
    return true
  }

  private mutating func append(_ scalar: Unicode.Scalar) {
    switch scalar {
    case "\"": text += "\\\""
    case "\\": text += "\\\\"
    case "\n": text += "\\n"
    case "\t": text += "\\t"
    case "\r": text += "\\r"
    case _ where scalar.isTerminalControl:
      for unit in scalar.utf16 {
        text += "\\u" + String(Int(unit) + 0x10000, radix: 16).dropFirst()
      }
    default: text.unicodeScalars.append(scalar)
    }
  }
}
