extension JSONNode {
  package static let null = JSONNode(value: .null)

  package static func bool(_ flag: Bool?) -> JSONNode {
    JSONNode(value: flag.map { .bool($0) } ?? .null)
  }

  package static func string(_ text: String?) -> JSONNode {
    JSONNode(value: text.map { .string($0) } ?? .null)
  }

  package static func number(_ number: (some BinaryInteger)?) -> JSONNode {
    JSONNode(value: number.map { .number($0.description) } ?? .null)
  }

  /// Returns a node that is written as exactly `text`, which must be valid JSON.
  package static func verbatim(_ text: String) -> JSONNode { JSONNode(value: .number(text)) }

  package static func array(_ elements: [JSONNode]) -> JSONNode {
    JSONNode(value: .array(elements))
  }

  package static func strings(_ texts: [String]) -> JSONNode { .array(texts.map { .string($0) }) }

  package static func numbers(_ numbers: [some BinaryInteger]) -> JSONNode {
    .array(numbers.map { .number($0) })
  }

  package static func object(_ members: [(key: String, value: JSONNode)]) -> JSONNode {
    JSONNode(value: .object(members.map { JSONMember(key: $0.key, value: $0.value) }))
  }

  /// Returns an object with the members of `first`, followed by those of `second`.
  package static func + (first: JSONNode, second: JSONNode) -> JSONNode {
    JSONNode(value: .object((first.members ?? []) + (second.members ?? [])))
  }

  package static func += (first: inout JSONNode, second: JSONNode) { first = first + second }

  /// Returns this object without its member `key`.
  package func without(_ key: String) -> JSONNode {
    JSONNode(value: .object((members ?? []).filter { $0.key != key }))
  }
}

extension JSONNode: ExpressibleByStringLiteral, ExpressibleByDictionaryLiteral {
  package init(stringLiteral text: String) { self = .string(text) }
  package init(dictionaryLiteral members: (String, JSONNode)...) {
    self = .object(members.map { (key: $0.0, value: $0.1) })
  }
}
