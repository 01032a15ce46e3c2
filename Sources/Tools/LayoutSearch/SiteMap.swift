import FedsimPlans
import FedsimRegions
import FedsimSimKernel

/// A location where users are or members can run: a cloud region, or a site of the user's own.
public struct Site: Hashable, Sendable {
  /// The name in scenario files: "aws:us-east-1", "dc1".
  public let name: String
  public let cloud: CloudRegion?

  public init(_ region: CloudRegion) { (name, cloud) = (region.description, region) }

  /// Creates a cloud region if `name` is a provider's region code, and a private site otherwise. A
  /// city name such as "Berlin" is a private site even if a cloud region is there.
  public init(named name: String, in catalogue: RegionCatalogue = .builtIn) {
    if case .region(let region) = catalogue.meaning(of: name),
      name.contains(":") || name.lowercased() == region.name.lowercased()
    {
      self.init(region)
    } else {
      self.init(own: name)
    }
  }

  init(own name: String) { (self.name, cloud) = (name, nil) }

  /// The operator whose failure takes the site down. A private site fails independently.
  public var provider: String { cloud?.provider.title ?? name }

  /// Returns whether one disaster can hit both sites, because they are within about 100 km.
  package func isNear(_ other: Site) -> Bool {
    guard let a = cloud?.coordinates, let b = other.cloud?.coordinates else { return self == other }
    return abs(a.latitudeMicrodegrees - b.latitudeMicrodegrees) < 900_000
      && abs(a.longitudeMicrodegrees - b.longitudeMicrodegrees) < 1_200_000
  }
}

/// The round trips between sites. The user's matrix takes precedence over the user's scenario, and
/// both take precedence over the published figures of the cloud providers.
public struct SiteMap: Sendable {
  private struct Direction: Hashable, Sendable {
    var from: Site
    var to: Site
  }

  /// The sites that the user's matrix and scenario name, in their order.
  public private(set) var sites: [Site] = []
  /// The round trips that the user gave. The entry from a site to itself is between its zones.
  private var given: [Direction: (time: SimDuration, isEstimated: Bool)] = [:]

  public init(scenario: Plan? = nil, matrix: RoundTripMatrix? = nil) {
    if let scenario {
      let own = scenario.sites
      for (a, from) in own.enumerated() {
        given[Direction(from: from, to: from)] = (scenario.regions[a].interZone, false)
        for (b, to) in own.enumerated() where a != b {
          let link = scenario.links[a * own.count + b]
          given[Direction(from: from, to: to)] = (link.oneWay * 2, link.isEstimated)
        }
      }
      sites = own
    }
    guard let matrix else { return }
    let named = matrix.names.map { name in site(named: name) ?? Site(named: name) }
    for (a, from) in named.enumerated() {
      if !sites.contains(from) { sites.append(from) }
      for (b, to) in named.enumerated() {
        guard let time = matrix.roundTrip(from: a, to: b), time > .zero || a != b else { continue }
        given[Direction(from: from, to: to)] = (time, false)
      }
    }
  }

  /// Returns the user's site called `name`, ignoring case.
  public func site(named name: String) -> Site? {
    sites.first { $0.name == name } ?? sites.first { $0.name.lowercased() == name.lowercased() }
  }

  /// Returns the round trip as the user gave it for this direction; nil if the catalogue applies.
  package func givenRoundTrip(from: Site, to: Site) -> SimDuration? {
    given[Direction(from: from, to: to)]?.time
  }

  /// Returns the round trip between two different sites; nil if it is unknown.
  public func roundTrip(between a: Site, and b: Site) -> (time: SimDuration, isEstimated: Bool)? {
    if let there = given[Direction(from: a, to: b)], let back = given[Direction(from: b, to: a)] {
      return ((there.time + back.time) / 2, there.isEstimated || back.isEstimated)
    }
    guard let one = a.cloud, let other = b.cloud else { return nil }
    let published = RegionCatalogue.builtIn.roundTrip(from: one, to: other)
    return (published.duration, published.origin == .estimated)
  }
}

extension Plan {
  /// The scenario's regions as sites. Cloud regions have their full names in a plan.
  public var sites: [Site] {
    regions.map {
      (try? RegionCatalogue.builtIn.region(named: $0.name)).map(Site.init) ?? Site(own: $0.name)
    }
  }
}
