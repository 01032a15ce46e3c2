import FedsimJSON
import FedsimText
import FedsimYAML

/// The two notations of a scenario file.
package enum ScenarioSyntax {
  case json, yaml

  /// The notation that a file's name suggests.
  package init(fileName: String) {
    self = [".yaml", ".yml"].contains(where: fileName.lowercased().hasSuffix) ? .yaml : .json
  }

  /// Returns a scenario that fedsim has written as JSON in this notation.
  package func text(ofJSON json: String) -> String {
    self == .yaml ? YAMLConverter.yaml(from: json) : json
  }

  /// Returns a key with its `value` on one line, for a message.
  func line(_ key: String, _ value: JSONNode) -> String { "\(line(.string(key))): \(line(value))" }

  /// Returns `value` on one line, for a message.
  func line(_ value: JSONNode) -> String {
    if let members = value.members, !members.isEmpty {
      return "{ \(members.map { line($0.key, $0.value) }.joined(separator: ", ")) }"
    }
    if let elements = value.elements { return "[\(elements.map(line).joined(separator: ", "))]" }
    // A text needs no quotes in YAML if it is read back as itself.
    if self == .yaml, let text = value.string,
      case .success(let list) = YAMLParser.parse(Array("[\(text)]".utf8)),
      list.elements?.map(\.string) == [text]
    {
      return terminalSafe(text)
    }
    return terminalSafe(value.text(.compact))
  }

  /// Parses a scenario in the notation that it has. The name decides only where the text does not.
  package static func parse(_ bytes: [UInt8], name: String, mistakeLimit: Int = 20)
    -> (document: JSONParser.Document, syntax: ScenarioSyntax)
  {
    let json = JSONParser.parse(bytes, from: 0, origin: .file, mistakeLimit: mistakeLimit)
    let start = bytes.lazy.filter { $0 > UInt8(ascii: " ") }.prefix(2)
    let isYAML = Self(fileName: name) == .yaml || json.mistakes.first?.kind == .yaml
    let mayBeYAML = !name.lowercased().contains(".json") && !start.starts(with: "{\"".utf8)
    guard !json.mistakes.isEmpty, isYAML || mayBeYAML, start.first != UInt8(ascii: "/") else {
      return (json, .json)
    }
    switch YAMLParser.parse(bytes) {
    case .success(let root) where root.members != nil || isYAML && root.elements != nil:
      return (JSONParser.Document(root: root, isReliable: true, mistakes: []), .yaml)
    case .failure(let mistake) where isYAML:
      return (JSONParser.Document(root: nil, isReliable: false, mistakes: [mistake]), .yaml)
    default:
      return (json, .json)
    }
  }

  /// Returns whether a YAML file in a folder is meant as a scenario, and not for another tool.
  package static func isScenario(yaml file: [UInt8]) -> Bool {
    let bytes = FileText(json: file).bytes
    let keys = ["regions", "kubernetes"]
    guard let root = parse(bytes, name: ".yaml").document.root else {
      let lines = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
      return lines.contains { line in keys.contains { line.hasPrefix($0 + ":") } }
    }
    return root["format"]?.string?.hasPrefix("fedsim.scenario") == true
      || root["regions"] != nil && root["groups"] != nil
      || root.kubernetesClusters.contains { $0["controlPlane"] != nil }
  }
}
