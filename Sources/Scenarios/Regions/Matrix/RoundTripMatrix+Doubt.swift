import SimKernel

extension RoundTripMatrix {
  /// A reason to suspect that the values are not round trips in the unit in which they were read.
  package struct Doubt {
    package let message: String
    package let help: String
  }

  /// Regions compared with the catalogue at most.
  private static let comparedRegions: Int = 40

  /// What makes the values as a whole implausible, if anything does.
  package var doubt: Doubt? { doubtOfUnit ?? doubtOfDirection }

  private var doubtOfUnit: Doubt? {
    guard !statesUnit else { return nil }
    var hasValue = false
    for from in names.indices {
      for to in names.indices where to != from {
        guard let time = roundTrip(from: from, to: to) else { continue }
        if time >= .milliseconds(1) { return nil }
        hasValue = true
      }
    }
    guard hasValue else { return nil }
    return Doubt(
      message: "all round trips between regions in the matrix are under 1 ms",
      help: "numbers are read as milliseconds; state the unit in the header, as in "
        + "\"rtt_seconds\" or \"rtt_ms\"")
  }

  /// Compares the values with the catalogue wherever the names suggest a place, even if the regions
  /// are the user's own. Only long distances count, because routing dominates short ones.
  private var doubtOfDirection: Doubt? {
    guard !isOneWay else { return nil }
    let catalogue = RegionCatalogue.builtIn
    var places: [(index: Int, regions: [CloudRegion])] = []
    for (index, name) in names.enumerated() where places.count < Self.comparedRegions {
      switch catalogue.meaning(of: name) {
      case .region(let region): places.append((index, [region]))
      case .unclear(let regions): places.append((index, Array(regions.prefix(4))))
      case .unknown: break
      }
    }
    var (compared, halved, example) = (0, 0, "")
    for one in places {
      for other in places where other.index > one.index {
        let published = one.regions.flatMap { from in
          other.regions.map { catalogue.roundTrip(from: from, to: $0).duration.nanoseconds }
        }
        guard let given = roundTrip(from: one.index, to: other.index)?.nanoseconds,
          let least = published.min(), least >= 30_000_000
        else { continue }
        compared += 1
        guard 35...62 ~= given * 100 / least else { continue }
        halved += 1
        if example.isEmpty {
          example =
            "\(quoted(names[one.index])) to \(quoted(names[other.index])) is \(given / 1_000_000) "
            + "ms here and \(least / 1_000_000) ms in the catalog"
        }
      }
    }
    guard halved > 0, 3 * halved >= 2 * compared else { return nil }
    return Doubt(
      message: "the values in the matrix look like one-way delays: \(example)",
      help: "if they are, write \"one-way\" in the header's first cell, or above a list's values")
  }
}
