import FedsimResults
import FedsimSimKernel

/// The time of one kind of operation, split into its parts, over all seeds of one cluster and
/// client region, or of several of them together.
package struct WhySplit {
  package var cluster: String
  package var region: String
  package var count: Int64
  /// Nanoseconds by `LatencyPart.rawValue`.
  package var mean: [Int64]
  package var p99: [Int64]
  /// Members that completed the quorum, most often first, with the share in parts per million.
  var deciders: [Attribution.Decider]
  package var floor: Attribution.Floor
  /// The same latency by its waits; empty if none are recorded.
  package var waits: [Attribution.Wait] = []
  /// Whether the leader of the floor is only the one of most operations.
  package var leaderChanged = false
  /// The region without the provider that all regions have in common.
  package var shortRegion: String = ""
  /// Whether the regions alone do not identify the splits of the outcome.
  package var needsClusterName: Bool = false

  package var meanTotal: Int64 { mean.reduce(0, +) }

  /// The splits of `outcome`, in the order of its clusters and regions; of what a normal day is
  /// like, unless `phase` says otherwise.
  package static func all(
    of outcome: Outcome, _ operation: Attribution.Operation, _ phase: RunPhase = .normal
  ) -> [WhySplit] {
    let groups = Dictionary(
      grouping: outcome.runs.flatMap { attributions(in: $0, operation, phase) }
    ) {
      [$0.cluster, $0.region]
    }
    func rank(_ key: [String]) -> (Int, Int, String, String) {
      let cluster = outcome.clusters.firstIndex { $0.name == key[0] }
      return (cluster ?? .max, outcome.regions.firstIndex(of: key[1]) ?? .max, key[0], key[1])
    }
    let keys = groups.keys.sorted { rank($0) < rank($1) }
    let namesClusters =
      Set(keys.map { $0[0] }).count > 1
      && (Set(keys.map { $0[1] }).count < keys.count || keys.contains { !$0[1].hasSuffix($0[0]) })
    return keys.compactMap { key in
      guard var split = merged(groups[key] ?? [], cluster: key[0], region: key[1]) else {
        return nil
      }
      split.leaderChanged = outcome.total(.leaderChanges, filter: Labels(.cluster, key[0])) > 0
      split.shortRegion = String(key[1].dropFirst(outcome.regions.commonProvider.count))
      split.needsClusterName = namesClusters
      return split
    }
  }

  /// All operations of that kind together; nil when there were none.
  package static func whole(of outcome: Outcome, _ operation: Attribution.Operation) -> WhySplit? {
    let found = outcome.runs.flatMap { attributions(in: $0, operation, .normal) }
    return merged(found, cluster: outcome.name, region: "")
  }

  /// A run without normal time has no day to tell apart from its faults.
  private static func attributions(
    in run: SeedResult, _ operation: Attribution.Operation, _ phase: RunPhase
  ) -> [Attribution] {
    func some(_ all: [Attribution]) -> [Attribution] {
      all.filter { $0.operation == operation && $0.count > 0 }
    }
    let phased = some(run.phasedAttributions.filter { $0.phase == phase })
    if !phased.isEmpty || phase != .normal { return phased }
    let later = some(run.phasedAttributions.filter { $0.phase == .after })
    return later.isEmpty ? some(run.attributions) : later
  }

  /// The mean of `found` weighted by operations; the floor of the one in the middle.
  private static func merged(_ found: [Attribution], cluster: String, region: String) -> WhySplit? {
    guard !found.isEmpty else { return nil }
    let total = found.reduce(Int128(0)) { $0 + Int128($1.count) }
    func weighted(_ value: (Attribution) -> Int64) -> Int64 {
      let sum = found.reduce(Int128(0)) { $0 + Int128(value($1)) * Int128($1.count) }
      return Int64(clamping: (sum + total / 2) / total)
    }
    func parts(_ list: (Attribution) -> [Int64]) -> [Int64] {
      LatencyPart.allCases.indices.map { index in
        weighted { max(0, list($0).dropFirst(index).first ?? 0) }
      }
    }
    let kinds = found.flatMap(\.waits).map { Attribution.Wait(kind: $0.kind, regions: $0.regions) }
    let waits = kinds.distinct.map { empty in
      func mean(_ time: KeyPath<Attribution.Wait, Int64>) -> Int64 {
        weighted { one in
          let own = one.waits.first { $0.kind == empty.kind && $0.regions == empty.regions }
          return max(0, own?[keyPath: time] ?? 0)
        }
      }
      var wait = empty
      (wait.mean, wait.median, wait.p99) = (mean(\.mean), mean(\.median), mean(\.p99))
      return wait
    }
    let byFloor = found.sorted { $0.floor.total < $1.floor.total }
    var floor = byFloor[(byFloor.count - 1) / 2].floor
    if Set(found.map(\.region)).count > 1 {
      floor.clientRoundTrip = weighted(\.floor.clientRoundTrip)
      floor.leaderRoundTrip = weighted(\.floor.leaderRoundTrip)
      floor.quorumRoundTrip = weighted(\.floor.quorumRoundTrip)
      floor.disk = weighted(\.floor.disk)
    }
    return WhySplit(
      cluster: cluster, region: region, count: Int64(clamping: total), mean: parts(\.meanParts),
      p99: parts(\.p99Parts), deciders: deciders(found, total), floor: floor, waits: waits)
  }

  private static func deciders(_ found: [Attribution], _ total: Int128) -> [Attribution.Decider] {
    var shares: [String: Int128] = [:]
    for one in found {
      for decider in one.deciders {
        shares[decider.member, default: 0] +=
          Int128(decider.shareInPartsPerMillion) * Int128(one.count)
      }
    }
    return shares.mapValues { Int64(clamping: $0 / total) }.sorted {
      ($0.value, $1.key) > ($1.value, $0.key)
    }
    .map { Attribution.Decider(member: $0, shareInPartsPerMillion: $1) }
  }
}
