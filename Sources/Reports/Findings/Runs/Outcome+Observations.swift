import FedsimResults
import FedsimSimKernel
import FedsimStatistics

// What a run has counted that is no harm by itself, but that people ask about.
extension Outcome {
  /// The number of leader changes in the cluster that has most, and its role if it is one of
  /// several; nil unless a leader changes twice.
  package var mostLeaderChanges: (cluster: ClusterRole?, count: Int64)? {
    guard let most = wholeRunRecords(.leaderChanges).max(by: { $0.scalar < $1.scalar }),
      most.scalar > 1
    else { return nil }
    return (clusters.count == 1 ? nil : role(ofCluster: most.labels[.cluster] ?? ""), most.scalar)
  }

  /// The most leader changes of any cluster in any run.
  package var highestLeaderChangeCount: Int64 {
    wholeRunRecords(.leaderChanges).map(\.scalar).max() ?? 0
  }

  /// The clusters from which a hub has taken objects away. Their absence there counts as no lag.
  package var evictedClusters: [String] { labelValues(.cluster, of: .evictedCopies) }

  /// The region and service with the largest share of calls that are served in other regions; nil
  /// if that is below 1%.
  package var mostRemoteCalls: CallFlow? {
    let records = wholeRunRecords(.callsServedIn)
    let callers = records.map { [$0.labels[.region] ?? "", $0.labels[.service] ?? ""] }.distinct
    let flows = callers.map { caller in
      CallFlow(
        region: caller[0], service: caller[1],
        records: records.filter {
          $0.labels[.region] == caller[0] && $0.labels[.service] == caller[1]
        })
    }
    return flows.filter { $0.remoteShare >= 10_000 }.max { $0.remoteShare < $1.remoteShare }
  }
}

/// The calls from one region to one service, by the region that has served them.
package struct CallFlow {
  package let region: String
  package let service: String
  fileprivate let records: [MetricRecord]

  private var remote: [MetricRecord] { records.filter { $0.labels[.to] != region } }
  package var isAllRemote: Bool { remote.count == records.count }
  package var remoteRegions: [String] { remote.compactMap { $0.labels[.to] }.distinct }
  /// The reason that the simulator has recorded for most of the remote calls.
  package var reason: RemoteCallReason? {
    remote.max { $0.scalar < $1.scalar }?.labels[.kind].flatMap(RemoteCallReason.init)
  }
  /// The load balancing that sends most of those calls away; nil if they have another reason.
  package var balancing: RootCause? {
    guard reason == .endpointChoice || reason == .routing else { return nil }
    let setting: Setting = reason == .routing ? .routing : .endpointChoice
    return RootCause(.setting(setting), key: setting, of: service)
  }

  package var remoteShare: Int64 {
    partsPerMillion(
      remote.reduce(0) { $0 &+ $1.scalar }, of: max(1, records.reduce(0) { $0 &+ $1.scalar }))
  }
}
