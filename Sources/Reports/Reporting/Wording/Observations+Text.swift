import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics
import FedsimText

// The words for what a run has counted that is no harm by itself.
extension Outcome {
  /// A clause on the cluster whose leader changes most often; nil unless one does so twice.
  var repeatedLeaderChanges: String? {
    guard let (cluster, count) = mostLeaderChanges else { return nil }
    let limit = runs.count > 1 ? "up to " : ""
    return "the leader of \(cluster?.noun ?? "etcd") changes \(limit)\(timesText(count))"
  }

  /// A clause on the time that the lag leaves out; nil unless a hub has taken objects away from an
  /// evicted cluster.
  var evictionBesideLag: String? {
    let names = evictedClusters
    guard let first = names.first else { return nil }
    let listed =
      names.count == 1
      ? role(ofCluster: first).noun : "the clusters \(names.map(withoutProvider).listed)"
    let place = names.count > 3 ? "\(names.count) clusters" : listed
    return "the hub evicts objects from \(place), and their absence there does not count as lag"
  }

  /// A clause on the region and service with the largest share of calls that are served in other
  /// regions; nil if that is below 1%.
  var callsLeavingRegion: String? {
    guard let flow = mostRemoteCalls else { return nil }
    let share = flow.isAllRemote ? "all" : PlainNumber.share(flow.remoteShare)
    let targets = flow.remoteRegions.map(withoutProvider)
    let place = targets.count > 3 ? "\(targets.count) other regions" : targets.listed
    let period = isDisturbed ? "\(PeriodWords(self).before), " : ""
    return "\(period)\(share) of the calls to \(flow.service) from \(withoutProvider(flow.region)) "
      + "go to \(place)\(reason(for: flow).map { ", \($0)" } ?? "")"
  }

  private func reason(for flow: CallFlow) -> String? {
    switch flow.reason {
    case .pinned: "because their load asks for that (`load.endpointCluster`)"
    case .noEndpoint: "because it has no endpoint in \(withoutProvider(flow.region))"
    case .primary: "where its primary is"
    case .endpointChoice, .routing: flow.balancing.map { Reason($0, in: self).detailed }
    case nil: nil
    }
  }
}

extension [Outcome] {
  /// A clause on how often the leader changes in each design; nil unless one does so twice.
  var repeatedLeaderChanges: String? {
    guard contains(where: { $0.mostLeaderChanges != nil }) else { return nil }
    let counts = map { outcome -> String? in
      let count = outcome.highestLeaderChangeCount
      let limit = outcome.runs.count > 1 && count > 1 ? "up to " : ""
      return count == 0 ? "never" : limit + timesText(count)
    }
    let parts = counts.grouped(by: shortNames).map { "\($0) in \($1.listed)" }
    let earlier = parts.dropLast().joined(separator: ", ")
    return "the leader of etcd changes " + (earlier.isEmpty ? "" : earlier + ", and ")
      + parts[parts.count - 1]
  }
}
