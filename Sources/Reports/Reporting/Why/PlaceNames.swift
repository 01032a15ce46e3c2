import Results

/// The names of clusters and regions over columns.
struct PlaceNames {
  private let prefix: String
  private let namesClusters: Bool

  init(_ outcome: Outcome, _ splits: [WhySplit]) {
    prefix = Self.commonProvider(outcome.regions)
    let clusters = Set(splits.map(\.cluster))
    namesClusters =
      clusters.count > 1
      && Set(splits.map(\.region)).count != splits.count
      || splits.contains { split in clusters.count > 1 && !split.region.hasSuffix(split.cluster) }
  }

  /// "aws:" when every region begins so; else nothing.
  static func commonProvider(_ regions: [String]) -> String {
    guard let first = regions.first, let colon = first.firstIndex(of: ":") else { return "" }
    let prefix = String(first[...colon])
    return regions.allSatisfy { $0.hasPrefix(prefix) } ? prefix : ""
  }

  func region(_ split: WhySplit) -> String { String(split.region.dropFirst(prefix.count)) }

  func sentencePlace(_ split: WhySplit) -> String {
    namesClusters ? "\(region(split)) (cluster \(split.cluster))" : region(split)
  }
}
