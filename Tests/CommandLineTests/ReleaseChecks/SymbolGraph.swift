import FedsimJSON

/// The compiler's description of a module's public symbols.
struct SymbolGraph {
  private let symbols: [JSONNode]
  private let relationships: [JSONNode]

  init(_ graph: JSONNode) {
    symbols = graph["symbols"]?.elements ?? []
    relationships = graph["relationships"]?.elements ?? []
  }

  /// One line for each declaration and each conformance, beginning with the symbol's path.
  var declarations: [String] {
    let requirements = Set(relationships(ofKind: "requirementOf").map { $0["source"]?.string })
    var lines: [String] = []
    var paths: [String?: String] = [:]
    for symbol in symbols {
      let identifier = symbol["identifier"]?["precise"]?.string
      let components = symbol["pathComponents"]?.elements ?? []
      let path = components.compactMap(\.string).joined(separator: ".")
      paths[identifier] = path
      let name = path.prefix { $0 != "(" }
      let role = requirements.contains(identifier) ? "requires " : ""
      lines.append("\(name): \(role)\(Self.signature(of: symbol))\(Self.constraints(of: symbol))")
    }
    for conformance in relationships(ofKind: "conformsTo") {
      guard let type = paths[conformance["source"]?.string],
        let name = paths[conformance["target"]?.string] ?? conformance["targetFallback"]?.string,
        !Self.inferredProtocols.contains(name)
      else { continue }
      lines.append("\(type): conforms to \(name)")
    }
    return lines
  }

  /// The conformances that the compiler adds by itself, which differ between its versions.
  private static let inferredProtocols: Set<String> = [
    "Swift.SendableMetatype", "Swift.Copyable", "Swift.Escapable", "Swift.BitwiseCopyable",
  ]

  private func relationships(ofKind kind: String) -> [JSONNode] {
    relationships.filter { $0["kind"]?.string == kind }
  }

  /// Returns the declaration on one line, without the parameter names that callers do not write.
  private static func signature(of symbol: JSONNode) -> String {
    var text = ""
    for fragment in symbol["declarationFragments"]?.elements ?? [] {
      if fragment["kind"]?.string == "internalParam", text.last == " ", !text.hasSuffix(", ") {
        text.removeLast()
      } else {
        text += fragment["spelling"]?.string ?? ""
      }
    }
    return text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// Returns the `where` clause of the extension that declares `symbol`; empty if it has none.
  private static func constraints(of symbol: JSONNode) -> String {
    let constraints = symbol["swiftExtension"]?["constraints"]?.elements ?? []
    return constraints.map { " if \($0["lhs"]?.string ?? "") is \($0["rhs"]?.string ?? "")" }
      .joined()
  }
}
