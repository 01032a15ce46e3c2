import FedsimJSON
import FedsimResults

// Lets `--set` and `--vary` take the last part of a path: `heartbeat` for `groups.*.heartbeat`.
extension Override {
  /// Expands a short `--set` name such as `heartbeat` into overrides with full paths in `root`.
  /// Returns none if the name is ambiguous, and this override if the name is unknown.
  func expanded(in root: JSONNode, findings: inout Findings) -> [Override] {
    let names = path.map(\.text)
    if ScenarioSchema.root.field(names[0]) != nil || names[0].hasPrefix("x-") { return [self] }
    if names == ["rate"] {
      return ["poisson", "fixed"].filter { root.hasArrivals($0) }.map {
        prefixed(["load", "arrivals"], $0)
      }.ifEmpty([self])
    }
    if ScenarioSchema.networkKeys.object.field(names[0]) != nil {
      // A link that has its own value would override the network's default.
      let links = (root["links"]?.elements ?? []).enumerated().filter { $1[names[0]] != nil }
      return [prefixed(["network"])] + links.map { prefixed(["links", "\($0.offset)"]) }
    }
    var parents = Self.parentPaths(ofKey: names[0], in: root)
    if setsClusterSize, parents.count > 1 { parents.removeAll { $0 == ["load"] } }
    guard parents.count <= 1 else {
      let paths = parents.map { ($0 + names).joined(separator: ".") }
      findings.add(
        .badOverride, "\(quoted(names[0])) is ambiguous", at: path[0].span,
        help: "write \(alternatives(paths.map(quoted)))")
      return []
    }
    if let parent = parents.first { return [prefixed(parent)] }
    guard let meant = Self.shortName(meantBy: names[0], in: root) else { return [self] }
    findings.add(
      .unknownKey, "unknown key \(quoted(names[0])) in a scenario", at: path[0].span,
      help: "did you mean \(quoted(meant))?")
    return []
  }

  /// Returns the short name that the unknown `name` probably means in `root`.
  private static func shortName(meantBy name: String, in root: JSONNode) -> String? {
    func keys(of object: SchemaObject) -> [String] {
      object.fields(variant: nil).flatMap { [$0.key] + ($0.type.object.map(keys) ?? []) }
    }
    let top = ScenarioSchema.root.fields
    guard nearestName(to: name, among: top.map(\.key)) == nil, !SchemaChecker.isPrivate(name),
      ScenarioSchema.root.refusals[name] == nil
    else { return nil }
    let sections = top.filter { root[$0.key] != nil || $0.key == "network" }
    let known = ["rtt", "rate"] + sections.compactMap(\.type.object).flatMap(keys)
    let meanings = CommonWords.keys(meantBy: name).map { $0 == "arrivals" ? "rate" : $0 }
    return meanings.first(where: known.contains)
      ?? nearestName(to: name, among: known.filter { $0 != name })
  }

  /// Returns the shortest paths to the objects that have a key `name`, in the sections that
  /// `root` has. Faults and steps count only if nothing else has such a key, and services last.
  private static func parentPaths(ofKey name: String, in root: JSONNode) -> [[String]] {
    for sections in [
      ["groups", "load", "federation", "kubernetes"], ["faults", "steps", "regions"], ["services"],
    ] {
      var level = sections.filter { root[$0] != nil }.compactMap { key in
        ScenarioSchema.root.field(key)?.type.object.map { (path: [key], object: $0) }
      }
      while !level.isEmpty {
        let found = level.filter { $0.object.field(name) != nil }
        if !found.isEmpty { return found.map(\.path) }
        level = level.flatMap { path, object in
          object.fields.compactMap { field in field.type.object.map { (path + [field.key], $0) } }
        }
      }
    }
    return []
  }

  /// Returns this override with `parents` prepended to its path. `name`, if given, replaces the
  /// first segment of the original path.
  private func prefixed(_ parents: [String], _ name: String? = nil) -> Override {
    let names = parents + [name ?? path[0].text]
    return Override(
      path: names.map { Segment(text: $0, span: path[0].span) } + path.dropFirst(), value: value)
  }

  /// Keys that only some elements of a list can have, because they exclude others or belong to one
  /// kind of operation.
  private static let selectiveKeys: Set<String> = [
    "arrivals", "poisson", "fixed", "every", "clients", "think", "lease", "watch", "txn", "range",
    "for", "takes",
  ]

  /// Returns the indexes of the `elements` that the rest of a path applies to.
  func indexes(
    of elements: [JSONNode], _ object: SchemaObject?, taking path: ArraySlice<Segment>
  ) -> [Int] {
    var indexes = Array(elements.indices)
    guard let key = path.first?.text else { return indexes }
    if let object, object.variants != nil {
      let fitting = indexes.filter { object.fields(of: elements[$0]).contains { $0.isNamed(key) } }
      indexes = fitting.ifEmpty(indexes)
    }
    let selective = path.map(\.text).prefix { Self.selectiveKeys.contains($0) || setsClusterSize }
    return indexes.filter { index in
      selective.reduce(elements[index] as JSONNode?) { $0?[$1] } != nil
    }.ifEmpty(indexes)
  }
}

extension SchemaObject {
  /// Returns the field called `key`, now or formerly, of any variant.
  func field(_ key: String) -> SchemaField? { fields(variant: nil).first { $0.isNamed(key) } }
}

extension JSONNode {
  /// Returns whether any load of this scenario has `kind` in its `arrivals`.
  fileprivate func hasArrivals(_ kind: String) -> Bool {
    self["load"]?.elements?.contains { $0["arrivals"]?[kind] != nil } == true
  }
}

extension Array {
  /// Returns this array, or `fallback` if it is empty.
  fileprivate func ifEmpty(_ fallback: [Element]) -> [Element] { isEmpty ? fallback : self }
}
