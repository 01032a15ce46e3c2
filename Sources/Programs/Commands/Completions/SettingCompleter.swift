import JSON
import ScenarioFormat

/// Completes the paths and values of `--set` and `--vary` from the scenario schema.
struct SettingCompleter {
  /// The scenario on the command line, which supplies names; nil if there is none.
  let document: JSONNode?

  func completions(of typed: String) -> [ShellCompletion] {
    if let equals = typed.firstIndex(of: "=") {
      guard let location = location(of: typed[..<equals]) else { return [] }
      return values(of: location.type).map { ShellCompletion(typed[...equals] + $0) }.completing(
        typed)
    }
    let start = typed.lastIndex(of: ".").map { typed[...$0] } ?? ""
    guard let location = location(of: start) else { return [] }
    return children(of: location).map { child in
      ShellCompletion(start + child.name + (Self.isScalar(child.type) ? "=" : "."), child.summary)
    }.completing(typed)
  }

  /// The schema type and the scenario's value at one path.
  private struct Location {
    var type: SchemaType
    /// The value in the scenario; nil if it has none.
    var node: JSONNode?
  }

  private struct Child {
    let name: String
    let type: SchemaType
    var summary = ""
  }

  private func location(of path: Substring) -> Location? {
    var location = Location(type: .object(ScenarioSchema.root), node: document)
    for part in path.split(whereSeparator: { ".[]".contains($0) }) {
      guard let next = step(from: location, to: String(part)) else { return nil }
      location = next
    }
    return location
  }

  private func step(from location: Location, to name: String) -> Location? {
    if case .either(let types) = location.type {
      return types.lazy.compactMap { step(from: Location(type: $0, node: location.node), to: name) }
        .first
    }
    switch location.type {
    case .list(let element, _):
      let elements = location.node?.elements ?? []
      let index = elements.firstIndex { Self.name(of: $0) == name } ?? Int(name)
      return Location(
        type: element, node: index.flatMap { elements.indices ~= $0 ? elements[$0] : nil })
    case .map(_, let value): return Location(type: value, node: location.node?[name])
    default:
      return children(of: location).first { $0.name == name }
        .map { Location(type: $0.type, node: location.node?[name]) }
    }
  }

  private func children(of location: Location) -> [Child] {
    switch location.type {
    case .object(let object):
      let variant = object.variants.flatMap { location.node?[$0.key]?.string }
      return object.fields(variant: variant).map {
        Child(name: $0.key, type: $0.type, summary: $0.summary)
      }
    case .list(let element, _):
      guard let elements = location.node?.elements else {
        return location.node == nil ? [Child(name: "0", type: element)] : []
      }
      return elements.enumerated().map { index, node in
        Child(name: Self.name(of: node) ?? "\(index)", type: element)
      }
    case .map(_, let value):
      guard let members = location.node?.members else {
        return location.node == nil ? regions.map { Child(name: $0, type: value) } : []
      }
      return members.map { Child(name: $0.key, type: value) }
    case .pair(let first, let second):
      return [Child(name: "0", type: first), Child(name: "1", type: second)]
    case .either(let types):
      return types.flatMap { children(of: Location(type: $0, node: location.node)) }
    default: return []
    }
  }

  /// Returns the name by which a path selects this list element; nil if only its index does.
  private static func name(of node: JSONNode) -> String? {
    let name = node.string ?? node["name"]?.string ?? node["id"]?.string
    return name.flatMap { $0.contains { ".=[]".contains($0) } ? nil : $0 }
  }

  private static func isScalar(_ type: SchemaType) -> Bool {
    switch type {
    case .object, .list, .map, .pair: false
    case .either(let types): types.contains(where: isScalar)
    default: true
    }
  }

  private func values(of type: SchemaType) -> [String] {
    switch type {
    case .boolean: ["true", "false"]
    case .choice(let names): names
    case .reference(let word) where word.contains("region"): regions
    case .either(let types): types.flatMap(values)
    default: []
    }
  }

  /// The names of the scenario's regions, or else of all cloud regions.
  private var regions: [String] {
    let own = document?["regions"]?.elements?.compactMap { $0.string ?? $0["name"]?.string }
    return own ?? ValueCompleter.regions.map(\.word)
  }
}
