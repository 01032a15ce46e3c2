/// The regions of four cloud providers and the round trips between them, as published.
///
/// Nothing here is computed per packet: a world asks once for each pair it needs.
public struct RegionCatalogue: Sendable {
  /// The catalogue as compiled in: AWS 32 regions, Azure 39, Google Cloud 40, IBM Cloud 13.
  public static let builtIn = RegionCatalogue(tables: [.aws, .azure, .gcp, .ibm])

  /// Every region, by provider and then in the provider's own order.
  public let regions: [CloudRegion]

  /// In the order of `CloudProvider.allCases`.
  private let tables: [ProviderTable]
  private let names: RegionNames
  /// Never iterated.
  private let regionsByProvider: [CloudProvider: [CloudRegion]]

  private init(tables: [ProviderTable]) {
    precondition(tables.map(\.provider) == CloudProvider.allCases)
    self.tables = tables
    regions = tables.flatMap { table in
      table.rows.enumerated().map { rank, row in
        CloudRegion(
          provider: table.provider, name: row.name, title: row.title ?? row.name, city: row.city,
          coordinates: row.coordinates, rank: rank)
      }
    }
    regionsByProvider = Dictionary(grouping: regions, by: \.provider)
    names = RegionNames(regions, rows: tables.flatMap(\.rows))
  }

  /// The regions of one provider, in its own order.
  public func regions(of provider: CloudProvider) -> [CloudRegion] {
    regionsByProvider[provider] ?? []
  }

  /// The region written `provider:name`, such as `gcp:us-east1`. O(regions).
  public func region(named qualified: String) throws(RegionLookupError) -> CloudRegion {
    guard let colon = qualified.firstIndex(of: ":") else {
      let namesakes = regions.filter { $0.name == qualified }
      throw .noProvider(regions: namesakes.map(\.description))
    }
    let prefix = String(qualified[..<colon])
    guard let provider = CloudProvider(rawValue: prefix) else {
      throw .unknownProvider(prefix, providers: CloudProvider.allCases.map(\.rawValue))
    }
    let name = String(qualified[qualified.index(after: colon)...])
    let candidates = regions(of: provider)
    guard let found = candidates.first(where: { $0.name == name }) else {
      throw .unknownRegion(name, of: provider, regions: candidates.map(\.description))
    }
    return found
  }

  /// Returns what `name` can stand for, written as people do: "AWS:US-EAST-1", "eastus", "East US",
  /// "google:europe-west1", "US East (N. Virginia)", "Stockholm", "aws frankfurt".
  ///
  /// Case, accents and, but in the providers' own names, blanks and signs do not count.
  public func meaning(of name: String) -> RegionMeaning {
    guard name.utf8.count <= RegionCatalogue.longestName else { return .unknown }
    let found = names.find(name)
    if found.isWhole, found.numbers.count == 1 { return .region(regions[found.numbers[0]]) }
    return found.numbers.isEmpty ? .unknown : .unclear(found.numbers.map { regions[$0] })
  }

  /// Bytes; no region has a name half as long.
  private static let longestName = 100

  func table(of provider: CloudProvider) -> ProviderTable {
    switch provider {
    case .aws: tables[0]
    case .azure: tables[1]
    case .gcp: tables[2]
    case .ibm: tables[3]
    }
  }
}
