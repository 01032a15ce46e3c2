/// The JSON representation of a type: its JSON Schema, its encoder and its decoder.
package struct JSONCodec<Value> {
  package let schema: JSONNode
  package let encode: (Value) -> JSONNode
  /// The decoder. The only error that it throws is `JSONMismatch`.
  package let decode: (JSONNode) throws -> Value

  package init(
    schema: JSONNode, encode: @escaping (Value) -> JSONNode,
    decode: @escaping (JSONNode) throws -> Value
  ) {
    (self.schema, self.encode, self.decode) = (schema, encode, decode)
  }

  /// Returns this codec with a different schema.
  package func withSchema(_ schema: JSONNode) -> Self {
    Self(schema: schema, encode: encode, decode: decode)
  }

  /// Returns this codec with a different decoder.
  package func withDecoder(_ decode: @escaping (JSONNode) throws -> Value) -> Self {
    Self(schema: schema, encode: encode, decode: decode)
  }

  /// Returns this codec with `text` as the description in its schema.
  package func described(_ text: String) -> Self {
    withSchema(schema + ["description": .string(text)])
  }

  /// Returns a codec that rejects each decoded value for which `problem` returns a message.
  package func validated(_ problem: @escaping (Value) -> String?) -> Self {
    withDecoder { [decode] node in
      let value = try decode(node)
      if let message = problem(value) { throw node.mismatch(message) }
      return value
    }
  }

  /// Returns the text of a JSON Schema (2020-12) file for the fedsim document called `name`.
  package func schemaFile(name: String, description: String) -> String {
    let head: JSONNode = [
      "$schema": "https://json-schema.org/draft/2020-12/schema",
      "$id": .string("fedsim-\(name).schema.json"),
      "title": .string("A fedsim \(name)"), "description": .string(description),
    ]
    return (head + schema).text(.fitted) + "\n"
  }

  /// Returns the codec of a list whose elements use the codec `element`.
  package static func list<Element>(_ element: JSONCodec<Element>) -> Self
  where Value == [Element] {
    Self(
      schema: ["type": "array", "items": element.schema],
      encode: { .array($0.map(element.encode)) },
      decode: { try $0.requiredElements().map(element.decode) })
  }

  /// Returns a codec that represents nil as null, and any other value with the codec `wrapped`.
  package static func nullable<Wrapped>(_ wrapped: JSONCodec<Wrapped>) -> Self
  where Value == Wrapped? {
    Self(
      schema: ["anyOf": .array([wrapped.schema, ["type": "null"]])],
      encode: { $0.map(wrapped.encode) ?? .null },
      decode: { if case .null = $0.value { nil } else { try wrapped.decode($0) } })
  }
}

extension JSONCodec<String> {
  package static var string: Self {
    Self(schema: ["type": "string"]) {
      .string($0)
    } decode: { node in
      guard let text = node.string else { throw node.typeMismatch(expected: "a string") }
      return text
    }
  }

  /// The codec of a JSON number that is held as its text, so that no digit changes.
  package static var decimal: Self {
    Self(schema: ["type": "number"], encode: JSONNode.verbatim) { node in
      guard case .number(let text) = node.value else {
        throw node.typeMismatch(expected: "a number")
      }
      return text
    }
  }
}

extension JSONCodec<Bool> {
  package static var boolean: Self {
    Self(schema: ["type": "boolean"]) {
      .bool($0)
    } decode: { node in
      guard case .bool(let flag) = node.value else {
        throw node.typeMismatch(expected: "true or false")
      }
      return flag
    }
  }
}

extension JSONCodec where Value: FixedWidthInteger {
  package static var integer: Self { integer(atLeast: .min) }

  /// The codec of an integer that is never written negative. Only its schema states that limit.
  package static var unsigned: Self {
    integer.withSchema(["type": "integer", "minimum": .number(0)])
  }

  /// Returns the codec of an integer whose decoder rejects values below `minimum`.
  package static func integer(atLeast minimum: Value) -> Self {
    Self(schema: ["type": "integer"]) {
      .verbatim($0.description)
    } decode: { node in
      guard case .number(let text) = node.value else {
        throw node.typeMismatch(expected: "a whole number")
      }
      guard let number = Value(text), number >= minimum else {
        throw node.mismatch("\(text) is not a whole number in the allowed range")
      }
      return number
    }
  }
}

extension JSONCodec where Value: CaseIterable & RawRepresentable<String> {
  /// Returns the codec of an enumeration; `noun` names it in the error for an unknown case.
  package static func enumeration(_ noun: String) -> Self {
    let decodeText = JSONCodec<String>.string.decode
    let schema: JSONNode = ["enum": .strings(Value.allCases.map(\.rawValue))]
    return Self(schema: schema) {
      .string($0.rawValue)
    } decode: { node in
      let text = try decodeText(node)
      guard let value = Value(rawValue: text) else {
        throw node.mismatch("unknown \(noun) \"\(text)\"")
      }
      return value
    }
  }
}
