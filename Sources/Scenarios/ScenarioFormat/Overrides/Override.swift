import FedsimJSON
import FedsimRegions
import FedsimResults

/// One `--set path=value`, with its place in the text that all of them make up.
struct Override {
  struct Segment {
    var text: String
    var span: SourceSpan
  }
  var path: [Segment]
  var value: JSONNode
}

extension Override {
  /// Reads the override that stands at `range` of `text`; nil after a report.
  static func reading(
    _ range: Range<Int>, of bytes: [UInt8], findings: inout Findings
  ) -> Override? {
    let whole = SourceSpan(range, in: .overrides)
    guard let equals = bytes[range].firstIndex(of: UInt8(ascii: "=")) else {
      findings.add(
        .badOverride, "an override must have the form path=value", at: whole,
        help: "for example --set duration=30s")
      return nil
    }
    let path = bytes[range.lowerBound..<equals]
      .split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
      .flatMap(names)
      .map { part in
        Segment(
          text: String(decoding: part, as: UTF8.self),
          span: SourceSpan(part.startIndex..<part.endIndex, in: .overrides))
      }
    guard path.count <= JSONParser.depthLimit, !path.contains(where: \.text.isEmpty) else {
      findings.add(
        .badOverride, "the override's path has an empty segment or too many segments", at: whole)
      return nil
    }
    guard let value = value(equals + 1..<range.upperBound, of: bytes, &findings) else { return nil }
    return Override(path: path, value: value)
  }

  /// A place in a list may stand in brackets: `load[0]` is `load.0`.
  private static func names(in part: ArraySlice<UInt8>) -> [ArraySlice<UInt8>] {
    guard part.last == UInt8(ascii: "]"), let bracket = part.firstIndex(of: UInt8(ascii: "["))
    else { return [part] }
    return [part[..<bracket], part[(bracket + 1)...].dropLast()]
  }

  /// JSON where it looks like it, else a plain text: `30s` needs no quotes.
  private static func value(
    _ range: Range<Int>, of bytes: [UInt8], _ findings: inout Findings
  ) -> JSONNode? {
    let text = String(decoding: bytes[range], as: UTF8.self)
    let span = SourceSpan(range, in: .overrides)
    switch text {
    case "true": return JSONNode(value: .bool(true), span: span)
    case "false": return JSONNode(value: .bool(false), span: span)
    case "null": return JSONNode(value: .null, span: span)
    default: break
    }
    if case .success = JSONNumber.parse(text) {
      return JSONNode(value: .number(text), span: span)
    }
    if let first = text.first, "{[\"".contains(first) {
      let part = Array(bytes[..<range.upperBound])
      return JSONParser.parse(part, from: range.lowerBound, origin: .overrides, findings: &findings)
        .root
    }
    return JSONNode(value: .string(text), span: span)
  }

  /// The segment that stands for every element of a list, or every key of an object.
  static let wildcard: String = "*"

  /// Puts the value in its places in `root`, or reports why there are none.
  func apply(to root: inout JSONNode, findings: inout Findings) {
    if setsRoundTrips(in: root) { return setRoundTrips(in: &root, findings: &findings) }
    if let meant = pathOfSite(in: root) {
      findings.add(
        .badOverride, "a region's name comes after \"rtt\"", at: path[path.count - 2].span,
        help: "did you mean \(quoted(meant))?")
      return
    }
    if setsClusterSize, path[0].text == "groups", root["groups"] == nil, root["kubernetes"] != nil {
      findings.add(
        .badOverride, "the scenario has no \"groups\"", at: path[0].span,
        help: "for the size of its control plane, set \"kubernetes.controlPlane\"")
      return
    }
    for override in expanded(in: root, findings: &findings) {
      override.put(at: override.path[...], in: &root, ScenarioSchema.root, &findings)
    }
  }

  /// `object` is the schema of `node`, or of its elements; nil where the schema has none.
  private func put(
    at path: ArraySlice<Segment>, in node: inout JSONNode, _ object: SchemaObject?,
    _ findings: inout Findings
  ) {
    guard let segment = path.first else {
      node = value
      return
    }
    let isWildcard = segment.text == Self.wildcard
    if let object, object.field(segment.text) != nil { Self.expandShorthand(&node, to: object) }
    // A load has `members` too, but only a cluster has a size.
    if setsClusterSize, path.count == 1, node.members != nil, self.path[0].text != "load",
      object?.field(segment.text) != nil
    {
      guard let spread = spreadMembers(of: node, findings: &findings) else { return }
      return Override(path: self.path, value: spread).put(at: path, in: &node, object, &findings)
    }
    switch node.value {
    case .object(var members):
      node.value = .null
      let field = object?.field(segment.text)
      let inner = field?.type.object
      let indexes =
        isWildcard
        ? Array(members.indices)
        : [index(of: segment.text, field, among: members.map(\.key))].compactMap(\.self)
      // A version such as 1.30 is text, although it looks like a number.
      if path.count == 1, case .text? = field?.type, case .number(let text) = value.value {
        node.value = .object(members)
        let quoted = Override(
          path: self.path, value: JSONNode(value: .string(text), span: value.span))
        return quoted.put(at: path, in: &node, object, &findings)
      }
      for index in indexes {
        put(at: path.dropFirst(), in: &members[index].value, inner, &findings)
      }
      if indexes.isEmpty, isWildcard {
        findings.add(.badOverride, "\"*\" matches nothing here", at: segment.span)
      } else if indexes.isEmpty {
        var added = JSONNode(value: .object([]), span: segment.span)
        put(at: path.dropFirst(), in: &added, inner, &findings)
        members.append(JSONMember(key: segment.text, keySpan: segment.span, value: added))
      }
      node.value = .object(members)
    case .array(var elements):
      // A key of the elements, in the place of an index, applies to all of them.
      let isKey =
        object?.field(segment.text) != nil
        && !elements.contains { Self.name(of: $0) == segment.text }
      let rest = isKey ? path : path.dropFirst()
      let chosen =
        (isKey || isWildcard) && !elements.isEmpty
        ? indexes(of: elements, object, taking: rest)
        : [index(of: segment, in: elements, object, &findings)].compactMap(\.self)
      node.value = .null
      for index in chosen { put(at: rest, in: &elements[index], object, &findings) }
      node.value = .array(elements)
    default:
      findings.add(
        .badOverride,
        "cannot set \(quoted(segment.text)) inside a value that is not an object or list",
        at: segment.span,
        label: "its parent is \(node.kindName)", related: [(node.caret, "the parent value")])
    }
  }

  /// Replaces a value that stands for an `object`, as in `autoscaler: true` or in `globalBalancer:
  /// route53`, with that object, so that one of its keys can be set.
  private static func expandShorthand(_ node: inout JSONNode, to object: SchemaObject) {
    switch node.value {
    case .bool: node.value = .object([])
    case .string where object.field("preset") != nil:
      node.value = .object([JSONMember(key: "preset", keySpan: node.span, value: node)])
    default: break
    }
  }

  /// Returns the index of the key that `name` refers to. The file may use another name for the same
  /// `field` or region: with members in aws:eu-central-1, `members.Frankfurt` is not a new entry.
  private func index(of name: String, _ field: SchemaField?, among keys: [String]) -> Int? {
    if let index = keys.firstIndex(of: name) { return index }
    if let field, let index = keys.firstIndex(where: field.isNamed) { return index }
    let isRegion = RegionCatalogue.builtIn.meaning(of: name) != .unknown
    return isRegion ? regionMeant(by: name, among: keys) : nil
  }

  private static func name(of element: JSONNode) -> String? {
    element.string ?? element["name"]?.string ?? element["id"]?.string
  }

  private func index(
    of segment: Segment, in elements: [JSONNode], _ object: SchemaObject?,
    _ findings: inout Findings
  ) -> Int? {
    let name = Self.name
    if let index = elements.firstIndex(where: { name($0) == segment.text }) { return index }
    if let index = Int(segment.text), elements.indices ~= index { return index }
    let names = elements.compactMap(name)
    let keys = elements.isEmpty ? [] : object?.fields(variant: nil).map(\.key) ?? []
    let near =
      nearestName(to: segment.text, among: names + keys)
      ?? CommonWords.keys(meantBy: segment.text).first(where: keys.contains)
    let range = elements.isEmpty ? "the list is empty" : "indexes: 0 to \(elements.count - 1)"
    let list =
      names.isEmpty ? "" : "; names: \(names.prefix(8).joined(separator: ", "))"
    findings.add(
      .badOverride, "the list has no element \(quoted(segment.text))", at: segment.span,
      help: near.map { "did you mean \(quoted($0))?" } ?? range + list)
    return nil
  }
}
