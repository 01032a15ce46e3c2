/// Whether a key may be absent from its JSON object.
package enum JSONKeyPresence {
  case required
  /// The key may be absent, for example because earlier releases did not write it.
  case optional
  /// The schema requires the key, but the decoder accepts an object without it.
  case tolerated
}

/// One row of the table that maps a `Root` to a JSON object. The same table gives the object's
/// encoder, decoder and JSON Schema. Keys that no row declares are ignored when reading.
package struct JSONField<Root> {
  fileprivate typealias Key = (name: String, schema: JSONNode, presence: JSONKeyPresence)

  fileprivate var keys: [Key] = []
  fileprivate var write: (Root, inout [JSONMember]) -> Void = { _, _ in }
  fileprivate var read: (_ object: JSONNode, inout Root) throws -> Void = { _, _ in }

  /// Returns a field with its own encoder and decoder. The key is left out if `encode` returns nil.
  package static func custom(
    _ key: String, schema: JSONNode, _ presence: JSONKeyPresence = .required,
    encode: @escaping (Root) -> JSONNode?, decode: @escaping (JSONNode, inout Root) throws -> Void
  ) -> Self {
    Self(
      keys: [(key, schema, presence)],
      write: { if let value = encode($0) { $1.append(JSONMember(key: key, value: value)) } },
      read: { object, root in
        let isRequired = presence == .required
        let value = try isRequired ? object.requiredMember(key) : object.optionalMember(key)
        if let value { try decode(value, &root) }
      })
  }

  /// Returns a field that writes and reads `property`. An absent key leaves the property unchanged.
  package static func stored<Value>(
    _ key: String, _ property: WritableKeyPath<Root, Value>, _ codec: JSONCodec<Value>,
    _ presence: JSONKeyPresence = .required
  ) -> Self {
    custom(
      key, schema: codec.schema, presence, encode: { codec.encode($0[keyPath: property]) },
      decode: { $1[keyPath: property] = try codec.decode($0) })
  }

  /// Returns a field that writes and reads `property`, and leaves the key out if that is nil.
  package static func omittedIfNil<Value>(
    _ key: String, _ property: WritableKeyPath<Root, Value?>, _ codec: JSONCodec<Value>,
    _ presence: JSONKeyPresence = .optional
  ) -> Self {
    custom(
      key, schema: codec.schema, presence, encode: { $0[keyPath: property].map(codec.encode) },
      decode: { $1[keyPath: property] = try codec.decode($0) })
  }

  /// Returns a field whose value is a nested object, described by `fields`, for `property`.
  package static func nested<Value>(
    _ key: String, _ property: WritableKeyPath<Root, Value>, _ fields: [JSONField<Value>],
    _ presence: JSONKeyPresence = .required, description: String? = nil
  ) -> Self {
    let schema = fields.schema() + (description.map { ["description": .string($0)] } ?? [:])
    return custom(
      key, schema: schema, presence, encode: { fields.encode($0[keyPath: property]) },
      decode: { try fields.decode($0, into: &$1[keyPath: property]) })
  }

  /// Returns a field that is written but never read, because `value` derives it from other data.
  package static func computed<Value>(
    _ key: String, _ codec: JSONCodec<Value>, _ presence: JSONKeyPresence = .required,
    value: @escaping (Root) -> Value
  ) -> Self {
    Self(
      keys: [(key, codec.schema, presence)],
      write: { $1.append(JSONMember(key: key, value: codec.encode(value($0)))) })
  }

  /// Returns a field that is always written as `value`, and never read.
  package static func constant(_ key: String, _ value: String) -> Self {
    computed(key, .string.withSchema(["const": .string(value)])) { _ in value }
  }

  /// Returns an encode-only field that flattens the `fields` of a sub-value into the enclosing
  /// object, or writes nothing if `part` returns nil. `presence` overrides that of each field.
  package static func inlined<Part>(
    _ fields: [JSONField<Part>], _ presence: JSONKeyPresence? = nil, part: @escaping (Root) -> Part?
  ) -> Self {
    Self(
      keys: fields.flatMap(\.keys).map { ($0.name, $0.schema, presence ?? $0.presence) },
      write: { root, members in members += part(root).flatMap { fields.encode($0).members } ?? [] })
  }

  /// Returns a keyless field that runs `read` on the whole object once earlier fields are decoded.
  package static func decodingStep(
    _ read: @escaping (_ object: JSONNode, inout Root) throws -> Void
  ) -> Self {
    Self(read: read)
  }
}

extension Array {
  /// Returns the JSON Schema of an object with these fields. It lists the required keys first.
  package func schema<Root>() -> JSONNode where Element == JSONField<Root> {
    let keys = flatMap(\.keys)
    let required = keys.filter { $0.presence != .optional }
    let properties = required + keys.filter { $0.presence == .optional }
    return [
      "type": "object", "required": .strings(required.map(\.name)),
      "properties": .object(properties.map { ($0.name, $0.schema) }),
    ]
  }

  /// Returns `root` as an object with these fields.
  package func encode<Root>(_ root: Root) -> JSONNode where Element == JSONField<Root> {
    var members: [JSONMember] = []
    for field in self { field.write(root, &members) }
    return JSONNode(value: .object(members))
  }

  /// Reads these fields from `object` into `root`, in order.
  package func decode<Root>(_ object: JSONNode, into root: inout Root) throws
  where Element == JSONField<Root> {
    for field in self { try field.read(object, &root) }
  }
}

extension JSONCodec {
  /// Returns the codec of an object with `fields`, whose decoder fills in a copy of `initial`.
  /// `initial` may be nil only if the object is never decoded.
  package static func object(_ fields: [JSONField<Value>], initial: Value? = nil) -> Self {
    Self(schema: fields.schema()) {
      fields.encode($0)
    } decode: { object in
      guard var value = initial else { preconditionFailure("the object can only be encoded") }
      try fields.decode(object, into: &value)
      return value
    }
  }
}
