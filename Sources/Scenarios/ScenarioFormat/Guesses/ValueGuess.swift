import FedsimJSON

/// Gives a value of the wrong shape the one that its key takes, with the same names and numbers.
struct ValueGuess {
  /// The most regions for which one round trip is written out as a link between each pair.
  private static let maxLinkedRegions: Int = 6

  /// The regions as the scenario writes them.
  let regions: [String]

  init(_ scenario: JSONNode) {
    let written = scenario.members?.first {
      $0.key == "regions" || CommonWords.keys(meantBy: $0.key).contains("regions")
    }
    let listed = written?.value.elements?.compactMap { ($0["name"] ?? $0).string }
    regions = Array((listed ?? written?.value.members?.map(\.key) ?? []).prefix(256))
  }

  /// Returns what `value` probably means for `field`; nil if it fits, or if that is not known.
  func reshaped(_ value: JSONNode, for field: SchemaField) -> JSONNode? {
    if field.key == "links", let links = links(value) { return links }
    if field.key == "mix" { return mix(value) }
    if field.key == "expect" { return ExpectationGuess.list(for: value) }
    if field.key == "returns", value.value == .null { return "absent" }
    guard value.kind != nil, !field.type.fits(field.withCurrentName(value)) else { return nil }
    if field.key == "arrivals" {
      let rate = perSecond(value).map { JSONNode.string("\($0)/s") } ?? value
      return SchemaType.rate.fits(rate) ? ["poisson": rate] : nil
    }
    if field.key == "jitter", case .number(let digits) = value.value {
      return .string(digits + "ms")
    }
    switch field.type {
    case .choice(let names):
      let meant = CommonWords.values(meantBy: value.string ?? "").first(where: names.contains)
      return meant.map { JSONNode(value: .string($0), span: value.span) }
    case .map(_, .integer): return value.names.map(counts)
    case .list(let element, _): return list(value, of: element)
    case .object(let object):
      let choice = object.fields.first {
        if case .choice = $0.type { $0.type.fits(value) } else { false }
      }
      return choice.map { [$0.key: value] }
    default: return nil
    }
  }

  /// Returns `value` with the likely unit if it is a bare number, and `field` takes a duration.
  func withUnit(_ value: JSONNode, for field: SchemaField, writtenAs key: String) -> JSONNode {
    guard case .number(let digits) = value.value, case .duration = field.type else { return value }
    let isLong = ["at", "for", "duration", "every", "listEvery"].contains(field.key)
    let unit = isLong && !key.lowercased().hasSuffix("ms") ? "s" : "ms"
    return JSONNode(value: .string(digits + unit), span: value.span)
  }

  /// Returns an object that says how often each of `names` occurs.
  private func counts(of names: [String]) -> JSONNode {
    let distinct = names.enumerated().filter { names.firstIndex(of: $1) == $0 }.map(\.element)
    return .object(distinct.map { name in (name, .number(names.count { $0 == name })) })
  }

  /// Returns the whole percentage that "20%" or 0.2 stands for.
  func percent(_ value: JSONNode) -> Int64? {
    (try? SchemaType.probability.baseUnits(value).get()).map { $0 / 10_000 }
  }

  /// Returns the whole rate that 20, "20/s" or "20 rps" stands for.
  func perSecond(_ value: JSONNode) -> Int64? {
    let text = value.string ?? value.number?.integer.map { "\($0)" } ?? ""
    let digits = text.prefix(while: \.isNumber)
    let unit = text.dropFirst(digits.count).drop { $0 == " " }
    guard ["", "/s", "rps", "qps"].contains(unit), let rate = Int64(digits) else { return nil }
    return 1...1_000_000_000 ~= rate ? rate : nil
  }

  /// Returns the list for a single element, or for an object that maps names to elements.
  private func list(_ value: JSONNode, of element: SchemaType) -> JSONNode? {
    guard element.fits(value) else { return nil }
    guard let members = value.members, let object = element.object, object.field("name") != nil,
      !members.isEmpty,
      members.allSatisfy({ object.field($0.key) == nil && ($0.value.kind ?? .object) == .object })
    else { return .array([value]) }
    return .array(members.map { ["name": .string($0.key)] + $0.value.without("name") })
  }

  /// Returns the `mix` for one with other words or with shares, as in `{ read: 80%, write: 20% }`.
  private func mix(_ value: JSONNode) -> JSONNode? {
    let operations = ScenarioSchema.loadKeys.object.field("operation")
    guard let members = value.members, let operations else { return nil }
    let corrected = members.map { member in
      var own = member
      own.key = reshaped(.string(member.key), for: operations)?.string ?? member.key
      if member.value.number?.integer == nil, !SchemaChecker.isPrivate(member.key),
        let share = percent(member.value)
      {
        own.value = .number(share)
      }
      return own
    }
    return corrected == members ? nil : JSONNode(value: .object(corrected), span: value.span)
  }

  // MARK: Links

  /// Returns the links for one round trip, for triples, for `a-b: 90ms`, or for `a: { b: 90ms }`.
  private func links(_ value: JSONNode) -> JSONNode? {
    var found: [(ends: [String], value: JSONNode)] = []
    if let elements = value.elements {
      for element in elements {
        guard let triple = element.elements, triple.count == 3 else { return nil }
        found.append((triple.prefix(2).compactMap(\.string), triple[2]))
      }
    } else if let members = value.members {
      for member in members {
        if regions.contains(member.key), let others = member.value.members {
          found += others.filter { $0.key != member.key }.map { ([member.key, $0.key], $0.value) }
        } else {
          found.append((ends(in: member.key), member.value))
        }
      }
    } else if regions.count <= Self.maxLinkedRegions,
      SchemaType.roundTrip.baseUnitsAssumingUnit(value) != nil
    {
      for (index, region) in regions.enumerated() {
        found += regions[(index + 1)...].map { ([region, $0], value) }
      }
    }
    guard !found.isEmpty, found.allSatisfy({ $0.ends.count == 2 }) else { return nil }
    let links = found.map { ends, value -> JSONNode in
      let direction: JSONNode = ["from": .string(ends[0]), "to": .string(ends[1])]
      return direction + (value.members == nil ? ["rtt": value] : value)
    }
    return inBothDirections(.array(links))
  }

  /// Returns the two regions in a key such as "a-b" or "a <-> b"; none if it does not name two.
  private func ends(in key: String) -> [String] {
    for first in regions where key.hasPrefix(first) {
      let rest = key.dropFirst(first.count)
      for second in regions where rest.hasSuffix(second) {
        let separator = rest.dropLast(second.count).filter { $0.isLetter || $0.isNumber }
        if separator.isEmpty || separator == "to" { return [first, second] }
      }
    }
    return []
  }

  /// Returns `links` with `between` in place of each `from` and `to` that has no reverse.
  func inBothDirections(_ links: JSONNode) -> JSONNode {
    guard let elements = links.elements else { return links }
    let directions = Set(elements.map { [$0["from"]?.string, $0["to"]?.string] })
    let symmetric = elements.map { link -> JSONNode in
      guard let from = link["from"], let to = link["to"],
        !directions.contains([to.string, from.string])
      else { return link }
      return ["between": .array([from, to])] + link.without("from").without("to")
    }
    return JSONNode(value: .array(symmetric), span: links.span)
  }
}

extension JSONNode {
  /// This text, or the texts of this short list; nil for any other value.
  var names: [String]? {
    let all = (elements ?? [self]).map(\.string)
    return 1...256 ~= all.count && !all.contains(nil) ? all.compactMap(\.self) : nil
  }
}

extension SchemaType {
  /// Returns whether `node` is of this type, whatever a list or an object contains.
  func fits(_ node: JSONNode) -> Bool {
    guard let type = alternative(for: node), let kind = node.kind else { return false }
    if case .choice(let names) = type { return names.contains(node.string ?? "") }
    return type.units == nil ? type.accepts(kind) : (try? type.baseUnits(node).get()) != nil
  }
}
