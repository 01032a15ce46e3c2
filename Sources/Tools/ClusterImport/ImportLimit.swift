import FedsimText

/// The reason why input cannot be imported.
package struct ImportError: Error {
  package let message: String
}

/// A bound on what an import accepts. Below these bounds, its time is linear in the input's size.
package enum ImportLimit: CaseIterable, Sendable {
  case files, clusters, regions, zones, nodes, members, workloads
  case scrapes, series, peers, buckets, damagedLines

  package var maximum: Int { entry.maximum }
  /// What is counted, in the plural.
  package var noun: String { entry.noun }

  private var entry: (maximum: Int, noun: String) {
    switch self {
    case .files: (1_000, "files")
    case .clusters: (64, "Kubernetes clusters")
    case .regions: (40, "regions")
    case .zones: (26, "zones in a region")
    case .nodes: (20_000, "nodes in a cluster")
    case .members: (51, "etcd members in a cluster")
    case .workloads: (50_000, "objects of the application in a cluster")
    case .scrapes: (1_000, "scrapes in a file")
    case .series: (2_000, "series of interest in a scrape")
    case .peers: (50, "peers in a scrape")
    case .buckets: (59, "buckets in a histogram")
    case .damagedLines: (2_000, "damaged or unrecognized lines in a file")
    }
  }

  /// Fails if `count` exceeds the limit.
  func check(_ count: Int) throws(ImportError) {
    guard count > maximum else { return }
    let advice =
      switch self {
      case .damagedLines: "Save the output of each command to a file, without a terminal"
      case .series, .peers, .buckets: "Import the unchanged output of etcd's /metrics"
      case .members: "Import one etcd cluster at a time"
      default: "Import a part of the input"
      }
    throw ImportError(message: "An import is limited to \(maximum.grouped) \(noun). \(advice).")
  }
}

/// Returns `count` with `noun`, which is in the plural unless the count is 1.
func counted(_ count: Int, _ noun: String) -> String {
  "\(count.grouped) \(noun)\(count == 1 ? "" : "s")"
}

extension Sequence where Element: Hashable {
  /// The elements in the order of their first occurrence.
  var distinct: [Element] {
    var seen: Set<Element> = []
    return filter { seen.insert($0).inserted }
  }
}
