import JSON
import Plans
import SimKernel

/// An object of the file read by its table of keys. It gives what fits and is silent about the
/// rest, which `SchemaChecker` reports. Former names of keys and values read as the current ones.
struct ObjectView {
  let node: JSONNode
  let object: SchemaObject
  private let fields: [SchemaField]

  init(_ node: JSONNode, _ object: SchemaObject) {
    fields = object.fields(of: node)
    self.node = node.withCurrentNames(of: fields)
    self.object = object
  }

  /// The field of `key`, which must be in the table.
  private func field(_ key: String) -> SchemaField {
    guard let field = fields.first(where: { $0.key == key }) else {
      preconditionFailure("\(object.name) has no key \(key)")
    }
    return field
  }

  /// The value of `key`, unless it is absent or unreadable.
  func node(_ key: String) -> JSONNode? {
    _ = field(key)
    return node[key].flatMap { $0.isInvalid ? nil : $0 }
  }

  /// The number behind `key`: nanoseconds, bytes, parts per million or a count.
  func grains(_ key: String) -> Int64? {
    node[key].flatMap { field(key).type.grainsAssumingUnit($0) }
  }

  func duration(_ key: String) -> SimDuration? {
    grains(key).map { SimDuration(nanoseconds: $0) }
  }

  func integer(_ key: String) -> Int? { grains(key).map { Int($0) } }

  func text(_ key: String) -> String? { node(key)?.string }

  func flag(_ key: String) -> Bool? {
    if case .bool(let flag)? = node(key)?.value { flag } else { nil }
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
    guard case .list(_, let counts) = field(key).type else { return all }
    return Array(all.prefix(counts.upperBound))
  }

  /// The members of an object with free keys; keys that start with x- are the author's.
  func entries(_ key: String) -> [JSONMember] {
    (node(key)?.members ?? []).filter { !$0.key.hasPrefix("x-") && !$0.value.isInvalid }
  }

  func views(_ key: String, _ object: SchemaObject) -> [ObjectView] {
    elements(key).filter { $0.members != nil }.map { ObjectView($0, object) }
  }

  func view(_ key: String, _ object: SchemaObject) -> ObjectView? {
    node(key).flatMap { $0.members == nil ? nil : ObjectView($0, object) }
  }

  /// Returns the span to underline for `key`: its value if written, else the object's beginning.
  func caret(_ key: String) -> SourceSpan { node(key)?.caret ?? node.span.opening }

  /// The span of the object's name, else of its beginning.
  var nameSpan: SourceSpan { node["name"]?.span ?? node.span.opening }
}
