import FedsimPlans
import FedsimText

/// The clusters that the input of an import describes, with their network and their application.
package struct ImportedScenario {
  /// The latencies that the members of one region have observed, in nanoseconds.
  package struct Observation: Sendable {
    /// The bucket of the median, which starts at zero if it is the first.
    package let median: ClosedRange<Int64>
    package let mean: Int64?
  }

  /// Returns the seconds of a round trip between two regions with these names, if it is known.
  package typealias MeasuredRoundTrip = (String, String) -> Double?

  /// At least one.
  let clusters: [ImportedCluster]
  let regions: [SiteLayout.Region]
  let links: [LinkEstimate]
  let application: Application
  private let inputWarnings: [String]

  /// - Parameters:
  ///   - assignments: The regions that the user has named.
  ///   - interval: The nanoseconds between two scrapes of a member, if the user has given them.
  ///   - matrix: The round trips that the user has measured.
  package init(
    _ input: ImportInput, assignments: [RegionAssignment], interval: Int64?,
    matrix: MeasuredRoundTrip? = nil
  ) throws(ImportError) {
    if let refusal = input.refusal { throw refusal }
    let inventories = try ClusterInventory.all(in: input)
    let bare = assignments.filter { $0.key == nil }
    guard inventories.count == 1 || bare.isEmpty || bare.count == inventories.count else {
      throw ImportError(
        message: "--regions names \(counted(bare.count, "region")), but the files describe "
          + "\(inventories.count) clusters. Name one region for each cluster.")
    }
    var clusters: [ImportedCluster] = []
    for (index, inventory) in inventories.enumerated() {
      let own = assignments.filter { $0.key != nil } + bare.dropFirst(index).prefix(1)
      clusters.append(
        try ImportedCluster(
          inventory, assignments: inventories.count == 1 ? assignments : own, interval: interval,
          after: clusters.last?.layout.regions ?? []))
    }
    for key in assignments.compactMap(\.key) where !clusters.contains(where: { $0.knows(key) }) {
      throw ImportError(
        message: "'\(key)' in --regions is neither the name, host or id of a member, nor a "
          + "region label of a node.")
    }
    (self.clusters, regions) = (clusters, clusters[clusters.count - 1].layout.regions)
    links = LinkEstimate.all(between: regions, clusters, matrix: matrix ?? { _, _ in nil })
    application = Application(clusters)
    let lacksSecondScrape = interval != nil && !clusters.contains(where: \.load.isRecent)
    var warnings = input.warnings
    if lacksSecondScrape {
      warnings.append("--interval has no effect without two scrapes of the same running member")
    }
    if matrix != nil, !links.contains(where: { $0.origin == LinkEstimate.matrixOrigin }) {
      warnings.append(
        "--matrix has no round trip between the regions \(regions.map(\.name).listed); name them "
          + "with --regions, and put 'site-' before the matrix's own names")
    }
    inputWarnings = warnings
  }

  var first: ImportedCluster { clusters[0] }

  /// Whether there is one cluster, whose etcd belongs to the user.
  package var hasOwnEtcd: Bool { clusters.count == 1 && !first.inventory.isManaged }

  /// The names of the regions in which the first cluster has members, the leader's first.
  package var memberRegions: [String] {
    let leader = first.members.leader.map { [first.layout.memberRegions[$0]] } ?? []
    return (leader + first.layout.memberRegions.sorted()).distinct.map { regions[$0].name }
  }

  /// The region or zone whose loss is worth trying, as `--lose` takes it; nil if there is none.
  package var placeToLose: String? {
    guard regions.count == 1 else { return memberRegions[0] }
    guard regions[0].zones.count > 1 else { return nil }
    return regions[0].zoneNames.first ?? regions[0].name + "/0"
  }

  /// For each region with several zones, a sentence that says which zone has got which number.
  package var zoneNumbers: [String] {
    regions.filter { $0.zones.count > 1 }.map { region in
      let names = region.zoneNames.enumerated().map { "'\($1)' is zone \($0)" }
      return names.isEmpty
        ? "The zone labels of \(region.name) are not copied. Its zones are numbered from 0 in "
          + "alphabetical order, after those with the most control-plane nodes."
        : "In \(region.name), \(names.listed)."
    }
  }

  /// A setting worth comparing, with its values, as `--vary` takes it.
  package var variation: String {
    let path = first.inventory.isKubernetes ? "kubernetes.etcd.leader" : "groups.0.leader"
    return !hasOwnEtcd
      ? (clusters.count > 1 ? "kubernetes.0." : "") + "podsPerNode=10,20"
      : memberRegions.count > 1
        ? "\(path)=\(memberRegions.prefix(4).joined(separator: ","))" : "disk=local-nvme,aws-gp3"
  }

  /// Whether a round trip between members is known only within a range.
  package var hasUncertainRoundTrips: Bool {
    links.contains { $0.isUncertain && joinsMembers($0) }
  }

  /// Whether stalls hide how short a round trip between members is.
  package var hasOnlyUpperBounds: Bool {
    links.contains { $0.roundTrip.isInflated && joinsMembers($0) }
  }

  func joinsMembers(_ link: LinkEstimate) -> Bool {
    [link.regions.0, link.regions.1].allSatisfy(first.layout.memberRegions.contains)
  }

  /// A sentence about what was found.
  package var summary: String {
    let parts = clusters.map(\.summary).joined(separator: "; ")
    let services = application.count == 0 ? "" : "; and \(counted(application.count, "service"))"
    return
      "Imported \(clusters.count > 1 ? "\(clusters.count) clusters: " : "")\(parts)\(services)."
  }

  /// The lines of a tree of the services that users reach; empty if there are none.
  package var callTree: [String] { application.tree }

  /// Sentences on what decides a verdict although no file can show it.
  package var assumptions: [String] {
    guard !application.graph.entries.isEmpty else { return [] }
    return application.assumptions + [
      "Users are where the nodes are, and open a connection for each call (connection)."
    ]
  }

  /// Everything that the user should check.
  package var warnings: [String] {
    let contradictions = links.compactMap { $0.warning(among: regions) }
    let own = clusters.enumerated().flatMap { index, cluster in
      let all = cluster.warnings + [stallWarning(of: cluster)].compactMap(\.self)
      return all.map { (clusters.count > 1 ? "cluster-\(index + 1): " : "") + $0 }
    }
    let all = inputWarnings.distinct
    let rest =
      all.count > 50 ? ["the files have \(counted(all.count - 50, "further problem"))"] : []
    return Array(all.prefix(50)) + rest + own + application.warnings + contradictions
  }

  /// Returns what the members in `region` have observed, or all members if it is nil.
  package func observation(of type: RequestType, in region: String?) -> Observation? {
    let histograms = zip(first.load.windows, first.layout.memberRegions)
      .filter { region == nil || regions[$1].name == region }
      .compactMap { window, _ in window?.counters.latency(type) }
    guard let histogram = BucketHistogram(merging: histograms),
      region != nil || histograms.count == first.members.members.count
    else { return nil }
    let bucket = histogram.quantile(0.5).range
    return Observation(
      median: Int64(bucket.lowerBound * 1e9)...Int64(bucket.upperBound * 1e9),
      mean: histogram.mean?.roundedNanoseconds)
  }
}
