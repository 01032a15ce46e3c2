/// A JSON value, with its position in the source text if it was parsed.
package struct JSONNode: Hashable, Sendable {
  package var value: JSONValue
  package var span: SourceSpan

  package init(value: JSONValue, span: SourceSpan = SourceSpan(0..<0, in: .file)) {
    self.value = value
    self.span = span
  }
}

package enum JSONValue: Hashable, Sendable {
  case null
  case bool(Bool)
  /// The number's text, exactly as written in the source.
  case number(String)
  case string(String)
  case array([JSONNode])
  /// The members in source order, without duplicate keys.
  case object([JSONMember])
  /// Stands for a malformed value whose syntax error was already reported.
  case invalid
}

package struct JSONMember: Hashable, Sendable {
  package var key: String
  package var keySpan: SourceSpan
  package var value: JSONNode

  package init(
    key: String, keySpan: SourceSpan = SourceSpan(0..<0, in: .file), value: JSONNode
  ) {
    self.key = key
    self.keySpan = keySpan
    self.value = value
  }
}

extension JSONNode {
  package var members: [JSONMember]? {
    if case .object(let members) = value { members } else { nil }
  }
  package var elements: [JSONNode]? {
    if case .array(let elements) = value { elements } else { nil }
  }
  package var string: String? {
    if case .string(let string) = value { string } else { nil }
  }
  /// The value as a number; nil for other types, or if it is too large or precise for a double.
  package var number: JSONNumber? {
    if case .number(let text) = value { try? JSONNumber.parse(text).get() } else { nil }
  }
  package var isInvalid: Bool { value == .invalid }

  /// The value under `key`, if this is an object that has it. O(keys).
  package subscript(key: String) -> JSONNode? {
    members?.first { $0.key == key }?.value
  }

  /// The kind of the value, for messages: "a number".
  package var kindName: String {
    switch value {
    case .null: "null"
    case .bool: "true or false"
    case .number: "a number"
    case .string: "a string"
    case .array: "a list"
    case .object: "an object"
    case .invalid: "something unreadable"
    }
  }

  /// The span that a diagnostic underlines: a whole scalar, or the opening bracket of a container.
  package var caret: SourceSpan {
    switch value {
    case .object, .array: span.opening
    default: span
    }
  }
}
