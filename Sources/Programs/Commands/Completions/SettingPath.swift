import JSON
import ScenarioFormat

/// The paths of `--set` and `--vary`, from the table that scenarios are checked by, and from the
/// scenario itself, where it is known.
struct SettingPath {
  let document: JSONNode?

  func completions(of typed: String) -> [ShellCompletion] {
    if let equals = typed.firstIndex(of: "=") {
      guard let place = place(of: typed[..<equals]) else { return [] }
      return values(of: place.type).map { ShellCompletion(typed[...equals] + $0) }.completing(typed)
    }
    let start = typed.lastIndex(of: ".").map { typed[...$0] } ?? ""
    guard let place = place(of: start) else { return [] }
    return children(of: place).map { child in
      ShellCompletion(start + child.name + (Self.isPlain(child.type) ? "=" : "."), child.summary)
    }.completing(typed)
  }

  private struct Place {
    var type: SchemaType
    /// What stands there in the scenario.
    var node: JSONNode?
  }

  private struct Child {
    let name: String
    let type: SchemaType
    var summary = ""
  }

  private func place(of path: Substring) -> Place? {
    var place = Place(type: .object(ScenarioSchema.root), node: document)
    for part in path.split(whereSeparator: { ".[]".contains($0) }) {
      guard let next = step(from: place, to: String(part)) else { return nil }
      place = next
    }
    return place
  }

  private func step(from place: Place, to name: String) -> Place? {
    if case .either(let types) = place.type {
      return types.lazy.compactMap { step(from: Place(type: $0, node: place.node), to: name) }.first
    }
    switch place.type {
    case .list(let element, _):
      let elements = place.node?.elements ?? []
      let index = elements.firstIndex { Self.name(of: $0) == name } ?? Int(name)
      return Place(
        type: element, node: index.flatMap { elements.indices ~= $0 ? elements[$0] : nil })
    case .map(_, let value): return Place(type: value, node: place.node?[name])
    default:
      return children(of: place).first { $0.name == name }
        .map { Place(type: $0.type, node: place.node?[name]) }
    }
  }

  private func children(of place: Place) -> [Child] {
    switch place.type {
    case .object(let object):
      let variant = object.variants.flatMap { place.node?[$0.key]?.string }
      return object.fields(variant: variant).map {
        Child(name: $0.key, type: $0.type, summary: $0.summary)
      }
    case .list(let element, _):
      guard let elements = place.node?.elements else {
        return place.node == nil ? [Child(name: "0", type: element)] : []
      }
      return elements.enumerated().map { index, node in
        Child(name: Self.name(of: node) ?? "\(index)", type: element)
      }
    case .map(_, let value):
      guard let members = place.node?.members else {
        return place.node == nil ? regions.map { Child(name: $0, type: value) } : []
      }
      return members.map { Child(name: $0.key, type: value) }
    case .pair(let first, let second):
      return [Child(name: "0", type: first), Child(name: "1", type: second)]
    case .either(let types):
      return types.flatMap { children(of: Place(type: $0, node: place.node)) }
    default: return []
    }
  }

  /// What an element of a list is called in a path; nil where only its number will do.
  private static func name(of node: JSONNode) -> String? {
    let name = node.string ?? node["name"]?.string ?? node["id"]?.string
    return name.flatMap { $0.contains { ".=[]".contains($0) } ? nil : $0 }
  }

  private static func isPlain(_ type: SchemaType) -> Bool {
    switch type {
    case .object, .list, .map, .pair: false
    case .either(let types): types.contains(where: isPlain)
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

  /// The regions of the scenario, or else all.
  private var regions: [String] {
    let own = document?["regions"]?.elements?.compactMap { $0.string ?? $0["name"]?.string }
    return own ?? ValueForm.regions.map(\.word)
  }
}
