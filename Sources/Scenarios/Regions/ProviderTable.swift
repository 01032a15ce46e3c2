/// The measured figures of one provider, as they stand in its table file.
struct ProviderTable: Sendable {
  let provider: CloudProvider
  /// Of the round trips between regions.
  let provenance: Provenance
  /// Of the diagonal, the round trips between zones.
  let interZoneProvenance: Provenance
  let intraZone: IntraZone
  let rows: [Row]
  /// The round trips in microseconds, row by row, each up to and including the diagonal.
  let lowerTriangle: [Int64]
  /// One character a region: `z` measured between zones, `s` measured within the region with zones
  /// mixed, `d` estimated.
  let diagonalMarks: String
  /// The pairs measured in one direction only; all others were measured in both.
  let oneWayPairs: [(String, String)]

  struct Row: Sendable {
    let name: String
    let title: String?
    let city: String
    let coordinates: GeoPoint
    /// The region's own round trip within a zone, in microseconds.
    let intraZone: Int64?
    /// The name that AWS gives the region in its console and documents.
    let consoleName: String?
    /// States and countries that `city` leaves out, although it names them for another provider.
    /// Without them, "Sweden" could mean only one region.
    let areas: [String]

    /// Creates a row; `latitude` and `longitude` are in hundredths of a degree.
    init(
      _ name: String, title: String? = nil, _ city: String, _ latitude: Int64, _ longitude: Int64,
      intraZone: Int64? = nil, console: String? = nil, in areas: String...
    ) {
      let point = GeoPoint(
        latitudeMicrodegrees: latitude * 10_000, longitudeMicrodegrees: longitude * 10_000)
      guard let point else { preconditionFailure("\(name) lies at \(latitude), \(longitude)") }
      (self.name, self.title, self.city, coordinates) = (name, title, city, point)
      (self.intraZone, consoleName, self.areas) = (intraZone, console, areas)
    }
  }

  /// The round trip within one zone, for regions that have none of their own.
  struct IntraZone: Sendable {
    /// The published range, or that of the other providers, in microseconds.
    let range: ClosedRange<Int64>
    let provenance: Provenance
  }

  /// Returns the numbers of `table`, which are milliseconds, in microseconds. Other words, such as
  /// the region name at the start of each row, are skipped.
  static func milliseconds(_ table: String) -> [Int64] {
    table.utf8.split { $0 <= UInt8(ascii: " ") }.compactMap { word in
      Double(Substring(word)).map { Int64($0 * 1_000 + 0.5) }
    }
  }

  /// Microseconds between the regions of two ranks.
  func microseconds(_ one: Int, _ other: Int) -> Int64 {
    let (column, row) = (min(one, other), max(one, other))
    return lowerTriangle[row * (row + 1) / 2 + column]
  }

  /// Returns the origin of the figure between the regions of two ranks.
  func origin(_ one: Int, _ other: Int) -> RoundTrip.Origin {
    guard one == other else {
      let names = (rows[one].name, rows[other].name)
      let isOneWay = oneWayPairs.contains { $0 == names || $0 == (names.1, names.0) }
      return .measured(isOneWay ? .oneWay : .bothWays)
    }
    let marks = diagonalMarks.utf8
    switch marks[marks.index(marks.startIndex, offsetBy: one)] {
    case UInt8(ascii: "z"): return .measured(.betweenZones)
    case UInt8(ascii: "s"): return .measured(.withinRegion)
    default: return .estimated
    }
  }
}
