import FedsimJSON
import FedsimSimKernel

/// An object of a scenario file, together with the declarations of its keys. Its accessors return
/// nil for unusable values, which `SchemaChecker` reports. Former names of keys and values read as
/// the current ones.
struct ObjectView {
  let node: JSONNode
  let object: SchemaObject
  private let fields: [SchemaField]

  init(_ node: JSONNode, _ object: SchemaObject) {
    fields = object.fields(of: node)
    self.node = node.withCurrentNames(of: fields)
    self.object = object
  }

  /// Returns the declaration of `key`, which must exist.
  func field(_ key: String) -> SchemaField { fields[position(of: key)] }

  /// Returns the position of `key` among the fields. Without optimization, a closure would copy
  /// each field that it looks at.
  private func position(of key: String) -> Int {
    var position = 0
    while position < fields.count, fields[position].key != key { position += 1 }
    precondition(position < fields.count, "\(object.name) has no key \(key)")
    return position
  }

  /// The value of `key`, unless it is absent or unreadable.
  func node(_ key: String) -> JSONNode? {
    _ = position(of: key)
    return node[key].flatMap { $0.isInvalid ? nil : $0 }
  }

  /// Returns whether `key` is among this object's keys and has a readable value.
  func has(_ key: String) -> Bool {
    node[key]?.isInvalid == false && fields.contains { $0.key == key }
  }

  /// Returns the value of `key` in base units: nanoseconds, bytes, parts per million or a count.
  func baseUnits(_ key: String) -> Int64? {
    node[key].flatMap { field(key).type.baseUnitsAssumingUnit($0) }
  }

  func duration(_ key: String) -> SimDuration? {
    baseUnits(key).map { SimDuration(nanoseconds: $0) }
  }

  /// Returns the duration of `key`, or else the default that the key must have declared.
  func durationOrDefault(_ key: String) -> SimDuration {
    guard
      let value = baseUnits(key)
        ?? field(key).defaultValue.flatMap(field(key).type.baseUnitsAssumingUnit)
    else { preconditionFailure("\(key) has no default") }
    return SimDuration(nanoseconds: value)
  }

  func integer(_ key: String) -> Int? { baseUnits(key).map { Int($0) } }

  func text(_ key: String) -> String? { node(key)?.string }

  func flag(_ key: String) -> Bool? {
    if case .bool(let flag)? = (node(key) ?? field(key).defaultValue)?.value { flag } else { nil }
  }

  /// Returns the case that `key` names. Raw values are part of digests and saved results, so the
  /// raw value of a renamed case is its former name.
  func choice<Choice: RawRepresentable<String>>(_ key: String) -> Choice? {
    guard let name = text(key) else { return nil }
    let former = field(key).formerValues.first { $0.currentName == name }
    return Choice(rawValue: former?.name ?? name)
  }

  /// The elements of a list, without those beyond its limit, which `SchemaChecker` reports.
  func elements(_ key: String) -> [JSONNode] {
    let all = node(key)?.elements ?? []
    guard case .list(_, let counts)? = field(key).type.alternative(for: .array([])) else {
      return all
    }
    return Array(all.prefix(counts.upperBound))
  }

  /// The members of an object with free keys; keys that start with x- are the author's.
  func entries(_ key: String) -> [JSONMember] {
    (node(key)?.members ?? []).filter { !$0.key.hasPrefix("x-") && !$0.value.isInvalid }
  }

  /// Returns the objects in the list under `key`.
  func views(_ key: String) -> [ObjectView] { elements(key).compactMap { view(key, of: $0) } }

  /// Returns the object under `key`, or nil if the key is absent or has another type.
  func view(_ key: String) -> ObjectView? { node(key).flatMap { view(key, of: $0) } }

  /// Returns `value` as the kind of object that `key` takes, or nil if it is not an object.
  func view(_ key: String, of value: JSONNode) -> ObjectView? {
    value.members == nil ? nil : field(key).type.object.map { ObjectView(value, $0) }
  }

  /// Returns the span to underline for `key`: its value if written, else the object's beginning.
  func caret(_ key: String) -> SourceSpan { node(key)?.caret ?? node.span.opening }

  /// The span of the object's name, else of its beginning.
  var nameSpan: SourceSpan { node["name"]?.span ?? node.span.opening }
}
