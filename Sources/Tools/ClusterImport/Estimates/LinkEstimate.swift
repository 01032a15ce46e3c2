import FedsimRegions
import FedsimSimKernel

/// The round trip between two regions of a layout, or between the zones of one.
struct LinkEstimate {
  let regions: (Int, Int)
  let roundTrip: RoundTripEstimate
  let origin: Origin
  /// Whether the scenario needs no entry, because the round trip is the one that fedsim knows.
  var isDefault: Bool = false
  /// The catalog's round trip, if the scrapes contradict it.
  var contradicted: Double?

  /// Returns an estimate for each pair of `regions`, and for each region whose members have
  /// measured their own round trips.
  static func all(between regions: [SiteLayout.Region], _ clusters: [ImportedCluster])
    -> [LinkEstimate]
  {
    let indices = regions.indices
    let pairs = indices.flatMap { a in indices[a...].map { (a, $0) } }
    let clouds = regions.map(\.cloud)
    let known = pairs.compactMap { LinkEstimate(measuredOrPublished: $0, clouds, clusters) }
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

extension LinkEstimate {
  /// Prefers the catalog where it agrees with the scrapes, whose buckets are a factor of two wide.
  private init?(
    measuredOrPublished pair: (Int, Int), _ clouds: [CloudRegion?], _ clusters: [ImportedCluster]
  ) {
    let trips = clusters.filter { !$0.inventory.scrapes.isEmpty }.flatMap { cluster in
      let regions = cluster.layout.memberRegions
      return regions.indices.filter { regions[$0] == pair.0 }.flatMap { a in
        regions.indices.filter { regions[$0] == pair.1 }.compactMap {
          cluster.members.roundTrip(a, $0)
        }
      }
    }.sorted { $0.value < $1.value }
    let measured = trips.isEmpty ? nil : trips[trips.count / 2]
    let published = clouds[pair.0].flatMap { a in
      clouds[pair.1].map {
        Double(RegionCatalogue.builtIn.roundTrip(from: a, to: $0).duration.nanoseconds) / 1e9
      }
    }
    let agrees: Bool? = measured.map { estimate in
      guard let published else { return false }
      let lowest: Double = estimate.range.lowerBound * 0.85 - 0.000_5
      let highest: Double = estimate.range.upperBound * 1.1
      return lowest <= published && published <= highest
    }
    if let published, agrees ?? (pair.0 != pair.1) {
      self.init(
        regions: pair, roundTrip: RoundTripEstimate(value: published, range: published...published),
        origin: .estimated(
          "fedsim's catalog" + (agrees == nil ? "" : ", which the scrapes confirm")),
        isDefault: true)
    } else if let measured {
      self.init(
        regions: pair, roundTrip: measured,
        origin: .estimated("the scrapes put it at \(measured.range.secondsText)"),
        contradicted: pair.0 == pair.1 && measured.value < SiteLayout.nearby ? nil : published)
    } else {
      return nil
    }
  }
}
