import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics
import FedsimText

// What a run has counted that is no harm by itself, but that people ask about.
extension Outcome {
  /// A clause on the cluster whose leader changes most often; nil unless one does so twice.
  var repeatedLeaderChanges: String? {
    guard let most = wholeRunRecords(.leaderChanges).max(by: { $0.scalar < $1.scalar }),
      most.scalar > 1
    else { return nil }
    let owner = clusters.count == 1 ? "etcd" : role(ofCluster: most.labels[.cluster] ?? "").noun
    let limit = runs.count > 1 ? "up to " : ""
    let times = most.scalar == 2 ? "twice" : "\(most.scalar.grouped) times"
    return "the leader of \(owner) changes \(limit)\(times)"
  }

  /// A clause on the time that the lag leaves out; nil unless a hub has taken objects away from an
  /// evicted cluster.
  var evictionBesideLag: String? {
    let names = labelValues(.cluster, of: .evictedCopies)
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
    let records = wholeRunRecords(.callsServedIn)
    let callers = records.map { [$0.labels[.region] ?? "", $0.labels[.service] ?? ""] }.distinct
    let flows = callers.map { caller in
      CallFlow(
        region: caller[0], service: caller[1],
        records: records.filter {
          $0.labels[.region] == caller[0] && $0.labels[.service] == caller[1]
        })
    }
    guard let flow = flows.max(by: { $0.remoteShare < $1.remoteShare }), flow.remoteShare >= 10_000
    else { return nil }
    let share = flow.isAllRemote ? "all" : PlainNumber.share(flow.remoteShare)
    let targets = flow.remoteRegions.map(withoutProvider)
    let place = targets.count > 3 ? "\(targets.count) other regions" : targets.listed
    let period = isDisturbed ? "\(PeriodWords(self).before), " : ""
    return "\(period)\(share) of the calls to \(flow.service) from \(withoutProvider(flow.region)) "
      + "go to \(place)\(reason(for: flow).map { ", \($0)" } ?? "")"
  }

  private func reason(for flow: CallFlow) -> String? {
    func balancing(by setting: Setting) -> String {
      return Reason(RootCause(.setting(setting), key: setting, of: flow.service), in: self)
        .detailed
    }
    return switch flow.reason {
    case .pinned: "because their load asks for that (`load.endpointCluster`)"
    case .noEndpoint: "because it has no endpoint in \(withoutProvider(flow.region))"
    case .primary: "where its primary is"
    case .endpointChoice: balancing(by: .endpointChoice)
    case .routing: balancing(by: .routing)
    case nil: nil
    }
  }
}

/// The calls from one region to one service, by the region that has served them.
private struct CallFlow {
  let region: String
  let service: String
  let records: [MetricRecord]

  private var remote: [MetricRecord] { records.filter { $0.labels[.to] != region } }
  var isAllRemote: Bool { remote.count == records.count }
  var remoteRegions: [String] { remote.compactMap { $0.labels[.to] }.distinct }
  /// The reason that the simulator has recorded for most of the remote calls.
  var reason: RemoteCallReason? {
    remote.max { $0.scalar < $1.scalar }?.labels[.kind].flatMap(RemoteCallReason.init)
  }
  var remoteShare: Int64 {
    partsPerMillion(
      remote.reduce(0) { $0 &+ $1.scalar }, of: max(1, records.reduce(0) { $0 &+ $1.scalar }))
  }
}
