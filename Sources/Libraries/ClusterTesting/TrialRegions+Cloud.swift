import ConsensusTesting
import FedsimRegions

extension TrialRegions: ExpressibleByArrayLiteral {
  /// Creates a setting with these cloud regions; see `cloud(_:)`.
  public init(arrayLiteral names: String...) { self = .cloud(names) }

  /// Returns these regions of AWS, Azure, Google Cloud or IBM Cloud, with the round trips that
  /// scenarios use. They are named as in a scenario, such as "us-east-1" or "gcp:europe-west1".
  public static func cloud(_ names: [String]) -> Self {
    var regions: [CloudRegion] = []
    for name in names {
      switch RegionCatalogue.builtIn.meaning(of: name) {
      case .region(let region) where regions.contains(region):
        return Self(problem: "regions names \(region) twice")
      case .region(let region):
        regions.append(region)
      case .unclear(let candidates):
        let list = candidates.prefix(8).map(\.description).joined(separator: ", ")
        return Self(problem: "regions has \"\(name)\", which is ambiguous; write one of \(list)")
      case .unknown:
        return Self(
          problem: "regions has \"\(name)\", which is not a cloud region; "
            + "'fedsim list regions' lists them, and .roundTrips takes your own")
      }
    }
    return Self(table(of: regions, named: names))
  }

  /// Returns a setting in which each trial has `count` random regions of AWS.
  public static func any(_ count: Int) -> Self {
    let regions = RegionCatalogue.builtIn.regions(of: .aws)
    return Self(count, of: table(of: regions, named: regions.map(\.name)))
  }

  private static func table(of regions: [CloudRegion], named names: [String]) -> RegionTable {
    let roundTrips = regions.map { from in
      regions.map { RegionCatalogue.builtIn.roundTrip(from: from, to: $0).duration }
    }
    return RegionTable(names: names, roundTrips: roundTrips)
  }
}
