import Results

/// The names of clusters and regions over columns.
struct PlaceNames {
  private let prefix: String
  private let namesClusters: Bool

  init(_ outcome: Outcome, _ splits: [WhySplit]) {
    prefix = outcome.regions.commonProvider
    let clusters = Set(splits.map(\.cluster))
    namesClusters =
      clusters.count > 1
      && Set(splits.map(\.region)).count != splits.count
      || splits.contains { split in clusters.count > 1 && !split.region.hasSuffix(split.cluster) }
  }

  func region(_ split: WhySplit) -> String { String(split.region.dropFirst(prefix.count)) }

  func sentencePlace(_ split: WhySplit) -> String {
    namesClusters ? "\(region(split)) (cluster \(split.cluster))" : region(split)
  }
}
