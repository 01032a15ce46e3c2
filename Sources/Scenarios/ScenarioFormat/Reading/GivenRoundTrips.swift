import FedsimJSON
import FedsimRegions

/// Between which names the scenario itself gives a round trip: in links, regions and its matrix.
/// All names are in lower case.
struct GivenRoundTrips {
  private var partners: [String: Set<String>] = [:]
  /// The pairs of a sender and a receiver whose delay is given. Never iterated.
  private var directions: Set<[String]> = []
  /// The matrix gives one between any two of these.
  private let heads: Set<String>
  private let declared: [String]

  /// `declared` are the regions as the scenario lists them, `names` those in its matrix.
  init(_ root: ObjectView, declared: [String], matrix names: [String]) {
    self.declared = declared.map { $0.lowercased() }
    self.heads = Set(names.map { $0.lowercased() })
    for link in root.views("links")
    where link.node("rtt") != nil || link.node("oneWay") != nil {
      let pair = [link.node("from"), link.node("to")].compactMap(\.self)
      let names = (link.node("between")?.elements ?? pair).compactMap(\.string)
      if names.count == 2 { add(names[0], names[1], bothWays: link.has("between")) }
    }
    for region in root.views("regions") {
      guard let name = region.text("name") else { continue }
      for entry in region.entries("rtt") { add(name, entry.key) }
      // A region that is near another has the reverse of each of its links through that one.
      for other in region.has("near") ? partners[name.lowercased()] ?? [] : [] { add(name, other) }
    }
  }

  private mutating func add(_ one: String, _ other: String, bothWays: Bool = true) {
    let (one, other) = (one.lowercased(), other.lowercased())
    partners[one, default: []].insert(other)
    partners[other, default: []].insert(one)
    directions.insert([one, other])
    if bothWays { directions.insert([other, one]) }
  }

  /// Whether they make `name` a region of the author's own where the catalogue has `region`.
  ///
  /// A town may be where the author's machines are. "us-east-1" is its provider's, unless the
  /// scenario gives all that it needs to know of it.
  func describe(_ name: String, knownAs region: CloudRegion) -> Bool {
    let name = name.lowercased()
    guard partners[name] != nil || heads.contains(name) else { return false }
    return region.name != name
      || declared.allSatisfy { other in
        other == name || directions.isSuperset(of: [[name, other], [other, name]])
          || heads.contains(name) && heads.contains(other)
      }
  }
}
