import FedsimJSON
import FedsimPlans
import FedsimRegions
import FedsimResults
import FedsimSimKernel

/// One or both directions between two regions, as a link or a fault names them.
struct LinkEnds {
  var from: Int
  var to: Int
  var bothWays: Bool

  var directions: [(from: Int, to: Int)] { bothWays ? [(from, to), (to, from)] : [(from, to)] }
}

extension PlanBuilder {
  mutating func readLinks() {
    let count = regions.count
    let network = root.view("network")
    links = Array(repeating: read(ScenarioSchema.networkKeys, from: network), count: count * count)
    bandwidthSpans = Array(repeating: network?.caret("bandwidth"), count: count * count)
    readSpread(ofNetwork: network)
    var given = GivenDelays(regions: count)
    for view in root.views("links") {
      guard let ends = linkEnds(view) else { continue }
      let oneWay = oneWay(of: view)
      for (from, to) in ends.directions {
        let index = from * count + to
        links[index] = read(ScenarioSchema.linkKeys, from: view, onto: links[index])
        if view.has("jitter") { links[index].spread = view.duration("jitter") ?? .zero }
        if view.baseUnits("bandwidth") != nil { bandwidthSpans[index] = view.caret("bandwidth") }
        guard let oneWay else { continue }
        let span = view.caret(view.node("rtt") == nil ? "oneWay" : "rtt")
        if let first = given[from, to]?.span { reportTwice(from, to, at: span, first: first) }
        given[from, to] = DelayEntry(
          oneWay: oneWay, isEstimated: false, source: "Set in the scenario.", span: span)
      }
      warnIfIdle(view, hasDelay: oneWay != nil)
    }
    resolveLinks(given, reportsGaps: !hasDoubtfulTopology)
  }

  /// Applies a `jitter` that is a duration to the links between regions. It would dwarf the delays
  /// within a region, which keep their usual jitter.
  private mutating func readSpread(ofNetwork view: ObjectView?) {
    guard let view, let spread = view.duration("jitter"), spread > .zero else { return }
    for index in links.indices {
      if index.isMultiple(of: regions.count + 1) {
        links[index].jitter = LinkPlan.defaults.jitter
      } else {
        links[index].spread = spread
      }
    }
    if regions.count == 1 { warnIfSet("jitter", in: view, "within a region if it is a duration") }
  }

  /// Whether something is wrong where round trips come from, so that a gap may be no gap.
  private var hasDoubtfulTopology: Bool {
    let keys = ["regions", "links", "network", "matrix"]
    return keys.contains { key in
      root.node[key].map { findings.hasError(inside: $0.span) } ?? false
    } || findings.all.contains { $0.code == .badMatrix || $0.span.origin == .overrides }
  }

  private mutating func reportTwice(_ from: Int, _ to: Int, at span: SourceSpan, first: SourceSpan)
  {
    findings.add(
      .duplicateName,
      "the delay from \(quoted(regions[from].name)) to \(quoted(regions[to].name)) is given twice",
      at: span, related: [(first, "first here")])
  }

  private mutating func warnIfIdle(_ view: ObjectView, hasDelay: Bool) {
    let keys = ScenarioSchema.networkKeys.object.fields.map(\.key) + ["rtt", "oneWay"]
    guard !hasDelay, keys.allSatisfy({ view.node[$0] == nil }),
      !findings.hasError(inside: view.node.span)
    else { return }
    findings.add(
      .withoutEffect, "the link has no settings, so it has no effect", at: view.node.span.opening,
      help: "give it one of: \(keys.joined(separator: ", "))")
  }

  /// The two regions that `between`, or `from` and `to`, name.
  mutating func linkEnds(_ view: ObjectView) -> LinkEnds? {
    let pair = view.node("between")
    let (from, to) = (view.node("from"), view.node("to"))
    if let pair, let other = from ?? to {
      findings.add(
        .conflictingKeys, "use either \"between\", or \"from\" and \"to\"", at: other.span,
        related: [(pair.caret, "\"between\" is given here")])
      return nil
    }
    guard pair != nil || (from != nil && to != nil) else {
      if view.node["between"] == nil && (view.node["from"] == nil || view.node["to"] == nil) {
        findings.add(
          .missingKey, "\(view.object.phrase) needs \"between\", or \"from\" and \"to\"",
          at: view.node.span.opening)
      }
      return nil
    }
    let names = pair?.elements ?? [from, to].compactMap { $0 }
    guard names.count == 2 else { return nil }
    let ends = (region(names[0]), region(names[1]))
    guard let first = ends.0, let second = ends.1 else { return nil }
    guard first != second else {
      findings.add(
        .conflictingKeys, "a link must connect two different regions", at: names[1].span,
        help: "use the region's \"interZone\" and \"intraZone\" for round trips within it")
      return nil
    }
    return LinkEnds(from: first, to: second, bothWays: pair != nil)
  }

  /// Nanoseconds one way, from `rtt` or `oneWay`.
  mutating func oneWay(of view: ObjectView) -> Int64? {
    rejectIfBothSet("rtt", "oneWay", in: view)
    return view.baseUnits("oneWay") ?? view.baseUnits("rtt").map { $0 / 2 }
  }

  /// Returns the distribution that a list of [probability, value] points describes, if it is valid.
  mutating func distribution(_ node: JSONNode?, of type: SchemaType) -> DistributionPlan? {
    guard let node, let pairs = node.elements else { return nil }
    var points: [DistributionPlan.Point] = []
    for pair in pairs {
      guard let values = pair.elements, values.count == 2,
        let probability = SchemaType.probability.baseUnitsAssumingUnit(values[0]),
        let value = type.baseUnitsAssumingUnit(values[1])
      else { return nil }
      points.append(DistributionPlan.Point(probability, value))
    }
    let table = QuantileTable(
      points: points.map { (partsPerMillion: $0.partsPerMillion, value: $0.value) })
    if table == nil && points.count >= 2 {
      findings.add(
        .outOfRange, "these points are not a valid cumulative distribution", at: node.span.opening,
        help:
          "probabilities must run from 0 to 1, and neither probabilities nor values may decrease")
    }
    return table == nil ? nil : DistributionPlan(name: DistributionPlan.customName, points: points)
  }

  private mutating func resolveLinks(_ given: GivenDelays, reportsGaps: Bool) {
    let count = regions.count
    var gaps: [[Int]] = Array(repeating: [], count: count)
    var entries: [DelayEntry?] = []
    for from in 0..<count {
      for to in 0..<count {
        let entry = from == to ? nil : delay(from: from, to: to, given: given)
        if entry == nil, let reverse = given[to, from] {
          if reportsGaps { reportMissingReverse(of: reverse, from: to, to: from) }
        } else if entry == nil, from != to {
          noteGap(from, to, &gaps)
        }
        entries.append(entry)
        let index = from * count + to
        if !links[index].isReliable { links[index].window = nil }
        guard let entry else { continue }
        links[index].oneWay = SimDuration(nanoseconds: entry.oneWay)
        (links[index].isEstimated, links[index].source) = (entry.isEstimated, entry.source)
      }
    }
    if reportsGaps { reportGaps(gaps) }
    warnOfRoundTrips(entries)
  }

  private mutating func reportMissingReverse(of given: DelayEntry, from: Int, to: Int) {
    let names = [regions[from].name, regions[to].name]
    findings.add(
      .missingRoundTrip,
      "only the reverse direction is missing, from \(quoted(names[1])) to \(quoted(names[0]))",
      at: given.span ?? regions[to].span, label: "this applies to one direction",
      help: "in place of \"from\" and \"to\", write "
        + findings.syntax.line("between", .strings(names)))
  }

  /// Reports names that could be several regions' where a round trip is missing for it, and the
  /// other round trips that are missing.
  private mutating func reportGaps(_ gaps: [[Int]]) {
    let unclear = regions.indices.filter { region in
      !regions[region].candidates.isEmpty
        && (!gaps[region].isEmpty || gaps.contains { $0.contains(region) })
    }
    for region in unclear {
      reportUnclear(regions[region].name, regions[region].candidates, at: regions[region].span)
    }
    for region in regions.indices where !unclear.contains(region) {
      let others = gaps[region].filter { !unclear.contains($0) }
      if !others.isEmpty { reportGap(region, others) }
    }
  }

  /// Puts a pair without delay down to the region that the catalogue lacks, else to the later one.
  private func noteGap(_ from: Int, _ to: Int, _ gaps: inout [[Int]]) {
    let (low, high) = (min(from, to), max(from, to))
    let isLow = regions[low].catalogued == nil && regions[high].catalogued != nil
    let (owner, other) = isLow ? (low, high) : (high, low)
    if !gaps[owner].contains(other) { gaps[owner].append(other) }
  }

  private mutating func reportGap(_ region: Int, _ others: [Int]) {
    let names = others.prefix(3).map { quoted(regions[$0].name) }
    let more = others.count > 3 ? " and \(others.count - 3) more" : ""
    let name = regions[region].name
    let catalogued = RegionCatalogue.builtIn.regions
    let near = nearestName(to: name, among: catalogued.map(\.name)).flatMap { near in
      catalogued.first { $0.name == near }
    }
    let guess = near.map { "did you mean \(quoted($0.description))? Otherwise " } ?? ""
    let missing = others.prefix(3).map {
      findings.syntax.line(["between": .strings([name, regions[$0].name]), "rtt": "80ms"])
    }
    let inMatrix = matrix == nil ? "" : "add it to the matrix, or "
    findings.add(
      .missingRoundTrip,
      "no round trip is known between \(quoted(name)) and \(names.joined(separator: ", "))\(more)",
      at: regions[region].span, related: [(regions[others[0]].span, "the other region")],
      help: guess + inMatrix + "add a link with your round trip: \(missing.joined(separator: ", "))"
        + "; \"fedsim list regions\" lists the built-in regions")
  }
}

extension DistributionPlan {
  /// The name of a distribution that a scenario gives as points.
  static let customName: String = "own points"

  /// Always the same value.
  static func constant(_ value: Int64, name: String) -> DistributionPlan {
    DistributionPlan(name: name, points: [Point(0, value), Point(1_000_000, value)])
  }

  static func profile(_ profile: JitterProfile) -> DistributionPlan {
    DistributionPlan(
      name: profile.name,
      points: profile.multipliers.map { Point($0.partsPerMillion, $0.value) })
  }

  static func profile(_ profile: DiskProfile) -> DistributionPlan {
    DistributionPlan(
      name: profile.name, points: profile.fsync.map { Point($0.partsPerMillion, $0.value) })
  }
}
