import FedsimRegions
import FedsimSimKernel

/// The round trip between two regions of a layout, or between the zones of one.
struct LinkEstimate {
  /// A round trip on which the scrapes disagree with the matrix or the catalog.
  struct Conflict {
    enum Source: String { case matrix, catalog, scrapes }

    let scraped: RoundTripEstimate
    let other: Double
    /// The source that the scenario follows.
    let winner: Source
  }

  static let matrixOrigin: Origin = .read("--matrix")

  let regions: (Int, Int)
  let roundTrip: RoundTripEstimate
  let origin: Origin
  /// Whether the scenario needs no entry, because the round trip is the one that fedsim knows.
  var isDefault: Bool = false
  var conflict: Conflict?

  var isUncertain: Bool { roundTrip.range.lowerBound < roundTrip.range.upperBound }

  /// Returns the warning about its conflict; nil if it has none.
  func warning(among all: [SiteLayout.Region]) -> String? {
    guard let conflict else { return nil }
    let (a, b) = (all[regions.0].name, all[regions.1].name)
    let isLonger = conflict.scraped.value > conflict.other
    let advice =
      switch conflict.winner {
      case .catalog:
        "because stalls probably make the scrapes longer; give a ping's result with --matrix"
      case .matrix where isLonger: "but this link may stall"
      case .scrapes where isLonger:
        "so check the region of each member, and with a ping whether this link stalls"
      case .matrix, .scrapes: "so check the region of each member"
      }
    return "the scrapes put the round trip \(a == b ? "within \(a)" : "between \(a) and \(b)") at "
      + "\(conflict.scraped.range.secondsText), but the "
      + "\(conflict.winner == .matrix ? "matrix" : "catalog") has \(conflict.other.secondsText); "
      + "the scenario follows the \(conflict.winner), \(advice)"
  }

  /// Returns an estimate for each pair of `regions`, and for each region whose members have
  /// measured their own round trips.
  static func all(
    between regions: [SiteLayout.Region], _ clusters: [ImportedCluster],
    matrix: ImportedScenario.MeasuredRoundTrip
  ) -> [LinkEstimate] {
    let indices = regions.indices
    let pairs = indices.flatMap { a in indices[a...].map { (a, $0) } }
    let evidence = pairs.map { Evidence($0, regions, clusters, matrix: matrix) }
    let placed = evidence.filter(\.confirmsCatalog).flatMap { [$0.pair.0, $0.pair.1] }
    let stalling = clusters.filter { $0.leaderChanges?.cause == .unexplained }
    let known = evidence.compactMap { link in
      let ends = [link.pair.0, link.pair.1]
      let changesLeaders = stalling.contains { ends.allSatisfy($0.layout.memberRegions.contains) }
      return LinkEstimate(
        link, hasStalls: changesLeaders || link.scraped?.isInflated == true,
        arePlaced: ends[0] != ends[1] && ends.allSatisfy(placed.contains))
    }
    let trips = Dictionary(uniqueKeysWithValues: known.map { ([$0.regions.0, $0.regions.1], $0) })
    func link(_ a: Int, _ b: Int) -> RoundTripEstimate? {
      trips[[min(a, b), max(a, b)]]?.roundTrip
    }
    let others = pairs.filter { $0 != $1 && link($0, $1) == nil }.map { a, b in
      for third in indices where third != a && third != b {
        guard let one = link(a, third), let other = link(b, third) else { continue }
        let low = max(
          0, one.range.lowerBound - other.range.upperBound,
          other.range.lowerBound - one.range.upperBound)
        let high = one.range.upperBound + other.range.upperBound
        return LinkEstimate(
          regions: (a, b),
          roundTrip: RoundTripEstimate(value: max(one.value, other.value), range: low...high),
          origin: .assumed("not measured; like the longer of their round trips to a third region"))
      }
      return LinkEstimate(
        regions: (a, b), roundTrip: RoundTripEstimate(value: 0.03, range: 0.001...0.3),
        origin: .assumed("not measured; replace it with the result of a ping"))
    }
    return known + others
  }
}

// Chooses between the user's matrix, the catalog and the scrapes.
extension LinkEstimate {
  /// What is known about the round trip between two regions.
  fileprivate struct Evidence {
    let pair: (Int, Int)
    let matrix: Double?
    let catalog: Double?
    let scraped: RoundTripEstimate?

    init(
      _ pair: (Int, Int), _ regions: [SiteLayout.Region], _ clusters: [ImportedCluster],
      matrix: ImportedScenario.MeasuredRoundTrip
    ) {
      let (a, b) = (regions[pair.0], regions[pair.1])
      (self.pair, self.matrix) = (pair, matrix(a.name, b.name))
      catalog = a.cloud.flatMap { from in
        b.cloud.map { RegionCatalogue.builtIn.roundTrip(from: from, to: $0).duration }
      }.map { Double($0.nanoseconds) / 1e9 }
      let trips = clusters.filter { !$0.inventory.scrapes.isEmpty }.flatMap { cluster in
        let regions = cluster.layout.memberRegions
        return regions.indices.filter { regions[$0] == pair.0 }.flatMap { a in
          regions.indices.filter { regions[$0] == pair.1 }.compactMap {
            cluster.members.roundTrip(a, $0)
          }
        }
      }.sorted { $0.value < $1.value }
      scraped = trips.isEmpty ? nil : trips[trips.count / 2]
    }

    /// Whether the scrapes show that both regions are where the catalog has them.
    var confirmsCatalog: Bool {
      guard let catalog, let scraped, pair.0 != pair.1, !scraped.isInflated else { return false }
      return scraped.agrees(with: catalog)
    }
  }

  /// Prefers the matrix. Prefers the catalog where it agrees with the scrapes, whose buckets are a
  /// factor of two wide, or where stalls explain why the scrapes are longer.
  ///
  /// - Parameters:
  ///   - hasStalls: Whether the samples or the leader changes point to stalls of the network.
  ///   - arePlaced: Whether other links confirm the locations of both regions.
  fileprivate init?(_ evidence: Evidence, hasStalls: Bool, arePlaced: Bool) {
    let (pair, catalog) = (evidence.pair, evidence.catalog)
    if let given = evidence.matrix {
      self.init(
        regions: pair, roundTrip: RoundTripEstimate(exactly: given), origin: Self.matrixOrigin)
      if let scraped = evidence.scraped, !scraped.agrees(with: given), !hasStalls {
        conflict = Conflict(scraped: scraped, other: given, winner: .matrix)
      }
      return
    }
    guard let scraped = evidence.scraped else {
      guard let catalog, pair.0 != pair.1 else { return nil }
      self.init(pair, catalog: catalog, "fedsim's catalog")
      return
    }
    if let catalog, scraped.agrees(with: catalog) {
      let verb = scraped.isInflated ? "allow" : "confirm"
      self.init(pair, catalog: catalog, "fedsim's catalog, which the scrapes \(verb)")
    } else if let catalog, catalog < scraped.value, hasStalls || arePlaced {
      self.init(pair, catalog: catalog, "fedsim's catalog; stalls make the scrapes longer")
      conflict = Conflict(scraped: scraped, other: catalog, winner: .catalog)
    } else {
      let range = hasStalls ? 0...scraped.range.upperBound : scraped.range
      let words =
        hasStalls
        ? "stalls lengthen the scrapes, so they give only an upper bound of "
          + range.upperBound.secondsText
        : "the scrapes put it at \(range.secondsText)"
      self.init(
        regions: pair,
        roundTrip: RoundTripEstimate(value: scraped.value, range: range, isInflated: hasStalls),
        origin: .estimated(words))
      if let catalog, pair.0 != pair.1 || scraped.value >= SiteLayout.nearby {
        conflict = Conflict(scraped: scraped, other: catalog, winner: .scrapes)
      }
    }
  }

  private init(_ pair: (Int, Int), catalog: Double, _ words: String) {
    self.init(
      regions: pair, roundTrip: RoundTripEstimate(exactly: catalog), origin: .estimated(words),
      isDefault: true)
  }
}

extension RoundTripEstimate {
  fileprivate init(exactly value: Double) { self.init(value: value, range: value...value) }

  fileprivate func agrees(with other: Double) -> Bool {
    range.lowerBound * 0.85 - 0.000_5 <= other && other <= range.upperBound * 1.1
  }
}
