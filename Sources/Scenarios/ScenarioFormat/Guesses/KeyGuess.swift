import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// One object of an invalid scenario, with the rules that tell what its wrong keys probably mean.
/// No rule applies to a valid object.
struct KeyGuess {
  /// The members that take the place of some others.
  struct Correction {
    let replaced: [String]
    let members: JSONNode

    var keys: [String] { members.members?.map(\.key) ?? [] }
  }

  private(set) var node: JSONNode
  let object: SchemaObject
  private(set) var fields: [SchemaField]
  private let scenario: JSONNode
  private let values: ValueGuess

  init(_ node: JSONNode, as object: SchemaObject, in scenario: JSONNode, _ values: ValueGuess) {
    (self.node, self.object, self.scenario, self.values) = (node, object, scenario, values)
    fields = object.fields(of: node)
  }

  private var keys: [String] {
    (node.members ?? []).map(\.key).filter { !SchemaChecker.isPrivate($0) }
  }

  /// The keys, beginning with those that decide which others a fault or a step takes.
  var keysInOrderOfRepair: [String] {
    guard let selector = object.variants?.key else { return keys }
    let first = keys.filter { $0 == selector || CommonWords.keys(meantBy: $0).contains(selector) }
    return first + keys.filter { !first.contains($0) }
  }

  func member(_ key: String) -> JSONMember? { node.members?.first { $0.key == key } }
  func field(_ key: String) -> SchemaField? { fields.first { $0.isNamed(key) } }

  mutating func set(_ key: String, to value: JSONNode) {
    var members = node.members ?? []
    if let index = members.firstIndex(where: { $0.key == key }) {
      members[index].value = value
    } else {
      members.append(JSONMember(key: key, keySpan: value.span, value: value))
    }
    node.value = .object(members)
  }

  mutating func apply(_ correction: Correction, at wrong: JSONMember) {
    let added = correction.members.located(at: wrong.value.caret).members ?? []
    let members = (node.members ?? []).flatMap { member -> [JSONMember] in
      member.key == wrong.key ? added : correction.replaced.contains(member.key) ? [] : [member]
    }
    node.value = .object(members)
    fields = object.fields(of: node)
  }

  /// Returns what `member` probably means; nil if it is right, or if that is not known.
  func correction(of member: JSONMember) -> Correction? {
    let special: Correction? =
      switch object.name {
      case "scenario": section(for: member)
      case "group" where (node["stretched"] ?? node["stretch"])?.value == .bool(true):
        stretched(member)
      case "group" where node["perRegion"] == nil: placement(member, under: "members")
      case "service" where scenario["kubernetes"] == nil: placement(member, under: "endpoints")
      case "load": mix(member)
      case "fault": sidesOrEnd(member)
      case "expectation": limit(member)
      default: nil
      }
    guard let found = special ?? otherNameOrShape(member) else { return nil }
    let isTaken = found.keys.contains { node[$0] != nil && !found.replaced.contains($0) }
    return isTaken ? nil : found
  }

  /// The required keys that are missing, if they have a likely value and no unknown key may be one.
  var missingMembers: [(key: String, value: JSONNode)] {
    guard keys.allSatisfy({ field($0) != nil }), object.impliedBy.flatMap({ node[$0] }) == nil
    else { return [] }
    return fields.filter { $0.isRequired && !keys.contains(where: $0.isNamed) }.compactMap {
      field in
      likelyValue(of: field.key).map { (field.key, $0) }
    }
  }

  private func likelyValue(of key: String) -> JSONNode? {
    switch (object.name, key) {
    case ("scenario", "duration"): return "60s"
    case ("scenario", "groups") where node["federation"] != nil:
      return .array([["name": "local", "perRegion": .number(3)]])
    case ("scenario", "groups") where !values.regions.isEmpty:
      return .array([["name": "etcd", "members": spread(nil, over: values.regions)]])
    case ("group", "name"):
      let regions = node["members"]?.members?.map(\.key) ?? []
      return .string(regions.count == 1 ? regions[0] : "etcd")
    case ("load", "from"): return "everywhere"
    default: return nil
    }
  }

  // MARK: Rules

  private func otherNameOrShape(_ member: JSONMember) -> Correction? {
    if let field = field(member.key) {
      return values.reshaped(member.value, for: field).map {
        Correction(replaced: [member.key], members: [member.key: $0])
      }
    }
    let isKubernetes = (member.value.elements?.first ?? member.value)["controlPlane"] != nil
    let meanings = isKubernetes ? ["kubernetes"] : CommonWords.keys(meantBy: member.key)
    for case let field? in meanings.map(field) where node[field.key] == nil {
      var value =
        values.reshaped(member.value, for: field)
        ?? values.withUnit(member.value, for: field, writtenAs: member.key)
      if field.key == "links" { value = values.inBothDirections(value) }
      if field.key == "expect" { value = ExpectationGuess.withKnownMetrics(value) }
      guard field.type.fits(field.withCurrentName(value)) else { continue }
      return Correction(replaced: [member.key], members: [field.key: value])
    }
    return nil
  }

  /// Moves a key such as `jitter` into its section, and round trips out of `network`.
  private func section(for member: JSONMember) -> Correction? {
    if member.key == "network", let links = field("links") {
      let inner = member.value.members?.first {
        $0.key == "links" || CommonWords.keys(meantBy: $0.key).contains("links")
      }
      let written = inner?.value ?? member.value
      guard inner != nil || written.elements != nil else { return nil }
      let moved = values.inBothDirections(values.reshaped(written, for: links) ?? written)
      let rest = member.value.without(inner?.key ?? "")
      let kept: JSONNode = rest.members?.isEmpty == false ? ["network": rest] : [:]
      return Correction(replaced: ["network"], members: ["links": moved] + kept)
    }
    guard field(member.key) == nil else { return nil }
    for section in ["network", "federation"] {
      let existing = node[section] ?? [:]
      guard field(section)?.type.object?.field(member.key)?.type.fits(member.value) == true,
        existing.members != nil, existing[member.key] == nil
      else { continue }
      return Correction(
        replaced: [member.key] + (node[section] == nil ? [] : [section]),
        members: [section: existing + [member.key: member.value]])
    }
    return settingsOfGroups(member)
  }

  /// Moves etcd's settings from the top level into each cluster.
  private func settingsOfGroups(_ member: JSONMember) -> Correction? {
    let isSection = ["etcd", "raft"].contains(member.key) && member.value.members != nil
    guard isSection || ["heartbeat", "electionTimeout", "leader", "disk"].contains(member.key),
      let groups = node["groups"]?.elements
    else { return nil }
    let settings: JSONNode = isSection ? member.value : [member.key: member.value]
    let merged = groups.map { group in
      (settings.members ?? []).reduce(group) { $0.without($1.key) } + settings
    }
    return Correction(replaced: ["groups", member.key], members: ["groups": .array(merged)])
  }

  /// Turns `stretched: true` and any number of members into members in all regions.
  private func stretched(_ member: JSONMember) -> Correction? {
    let places = node["regions"]?.names ?? values.regions
    let countKey = (["perRegion", "members"] + Self.countKeys).first { count(of: $0) != nil }
    let replaced = keys.filter { $0.hasPrefix("stretch") || $0 == countKey || $0 == "regions" }
    guard replaced.contains(member.key), member.key != "perRegion", !places.isEmpty else {
      return nil
    }
    let total = countKey.flatMap(count).map { countKey == "perRegion" ? $0 * places.count : $0 }
    return Correction(replaced: replaced, members: ["members": spread(total, over: places)])
  }

  private static let countKeys: [String] = [
    "nodes", "voters", "replicas", "pods", "instances", "size", "count",
  ]

  private func count(of key: String) -> Int? {
    node[key]?.number?.integer.flatMap { 1...1_000 ~= $0 ? Int($0) : nil }
  }

  /// Turns a place and a number, as in `region: a, nodes: 3`, into the counts by place of `target`.
  private func placement(_ member: JSONMember, under target: String) -> Correction? {
    let placeKeys = ["region", "regions", "cluster", "clusters", "in", "from", "location"]
    let placeKey = placeKeys.first { node[$0]?.names != nil }
    let countKey = ([target] + Self.countKeys).first { self.count(of: $0) != nil }
    let replaced = [placeKey, countKey].compactMap(\.self)
    let places = placeKey.flatMap { node[$0]?.names } ?? values.regions
    guard replaced.contains(member.key), !places.isEmpty else { return nil }
    let count = countKey.flatMap(count)
    if target == "endpoints" {
      guard placeKey != nil || countKey != "replicas" else { return nil }
      let counts = spread((count ?? 1) * places.count, over: places)
      return Correction(replaced: replaced, members: [target: counts])
    }
    if placeKey == nil, scenario["federation"] != nil, countKey == target || node[target] == nil {
      return Correction(replaced: replaced, members: ["perRegion": .number(count)])
    }
    return Correction(replaced: replaced, members: [target: spread(count, over: places)])
  }

  /// Returns `count` members, by default at least three, divided among `places` in turn.
  private func spread(_ count: Int?, over places: [String]) -> JSONNode {
    let (each, rest) = (count ?? max(3, places.count)).quotientAndRemainder(
      dividingBy: places.count)
    let shares = places.enumerated().map { ($1, each + ($0 < rest ? 1 : 0)) }
    return .object(shares.filter { $1 > 0 }.map { ($0, .number($1)) })
  }

  /// Turns shares or rates of writes and reads, as in `writes: 20%`, into the keys of a load.
  private func mix(_ member: JSONMember) -> Correction? {
    let written = ["write", "read"].map { word in keys.first { $0.hasPrefix(word) } }
    guard written.contains(member.key) else { return nil }
    let amounts = written.map { $0.flatMap { node[$0] } }
    let hasRate = keys.contains { key in
      !Set([key] + CommonWords.keys(meantBy: key)).isDisjoint(with: ["arrivals", "clients"])
    }
    let shares = amounts.map { $0.flatMap(values.percent) }
    let rates = amounts.map { $0.flatMap(values.perSecond) }
    var (weights, rest): ([Int64], JSONNode) = (rates.map { $0 ?? 0 }, [:])
    if zip(amounts, rates).allSatisfy({ $0 == nil || $1 != nil }) {
      if !hasRate { rest = ["arrivals": ["poisson": .string("\(weights[0] + weights[1])/s")]] }
    } else if let writes = shares[0] ?? shares[1].map({ 100 - $0 }) {
      weights = [writes, shares[1] ?? 100 - writes]
    } else {
      return nil
    }
    let parts = zip(["put", "linearizableGet"], weights).filter { $1 > 0 }
    let operations: JSONNode =
      parts.count == 1
      ? ["operation": .string(parts[0].0)] : ["mix": .object(parts.map { ($0, .number($1)) })]
    return Correction(replaced: written.compactMap(\.self), members: operations + rest)
  }

  /// Corrects a partition `between` two regions, and a fault that names its end.
  private func sidesOrEnd(_ member: JSONMember) -> Correction? {
    guard field(member.key) == nil else { return nil }
    if member.key == "between", field("isolate") != nil, let sides = member.value.elements,
      sides.count == 2
    {
      return Correction(replaced: [member.key], members: ["from": sides[0], "to": sides[1]])
    }
    let times = [node["at"], member.value].compactMap { time in
      time.flatMap { try? SchemaType.duration(.instant).baseUnits($0).get() }
    }
    guard ["until", "end"].contains(member.key), times.count == 2, times[0] < times[1] else {
      return nil
    }
    let length = SimDuration(nanoseconds: times[1] - times[0])
    return Correction(replaced: [member.key], members: ["for": .string(length.compactText)])
  }

  /// Corrects a statistic that is used as the key of a limit, as in `p99: 200ms`.
  private func limit(_ member: JSONMember) -> Correction? {
    guard field(member.key) == nil, Statistic(rawValue: member.key) != nil, node["stat"] == nil,
      !["min", "max", "value"].contains(member.key)
    else { return nil }
    let text = member.value.string.map { String($0.drop(while: "<= ".contains)) }
    let limit = text.map { JSONNode(value: .string($0), span: member.value.span) } ?? member.value
    var members: JSONNode = ["stat": .string(member.key), "below": limit]
    // The help shows the whole expectation, so it must have the right metric too.
    guard let name = node["metric"]?.string, Metric.parse(name) == nil,
      let metric = ExpectationGuess.metric(meantBy: name)
    else { return Correction(replaced: [member.key], members: members) }
    members = ["metric": .string(metric)] + members
    return Correction(replaced: ["metric", member.key], members: members)
  }
}
