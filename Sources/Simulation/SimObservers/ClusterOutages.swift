import FedsimFederation
import FedsimResults
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// The times in which the clusters of a federation are down, which is from the loss of a quorum
/// until there is a leader again. An election alone is no outage.
struct ClusterOutages: Sendable {
  private typealias Outage = (from: SimTime, to: SimTime)

  /// The outages of each cluster that has had any, in order of time. Never iterated.
  private var outages: [ClusterID: [Outage]] = [:]
  private var openCount: Int = 0
  private var lastEnd: SimTime = .zero

  /// Begins or ends an outage of `cluster`, if its state has changed.
  mutating func update(_ cluster: ClusterID, _ engine: Engine) {
    let hasLeader = engine.groups[cluster].reachableLeader != nil
    if let own = outages[cluster], own.last?.to == .distantFuture {
      guard hasLeader else { return }
      outages[cluster]?[own.count - 1].to = engine.now
      openCount -= 1
      lastEnd = engine.now
    } else if !hasLeader, engine.obstacleToElection(in: cluster) == .noQuorum {
      outages[cluster, default: []].append((engine.now, .distantFuture))
      openCount += 1
    }
  }

  /// Returns whether either end of `link` is in an outage that began before `time`.
  func isDown(_ link: FederationLink, sinceBefore time: SimTime) -> Bool {
    let latest = [link.origin, link.importer].compactMap { outages[$0]?.last }
    return latest.contains { $0.from < time && $0.to == .distantFuture }
  }

  /// Returns the part of the time from `start` to `end` in which either end of `link` was down.
  func downtime(of link: FederationLink, from start: SimTime, to end: SimTime) -> SimDuration {
    guard openCount > 0 || start < lastEnd else { return .zero }
    let both = (outages[link.origin] ?? []) + (outages[link.importer] ?? [])
    var (total, countedUntil) = (SimDuration.zero, start)
    for outage in both.ordered(by: { $0.from < $1.from }) {
      let (from, to) = (max(outage.from, countedUntil), min(outage.to, end))
      guard from < to else { continue }
      total += to - from
      countedUntil = to
    }
    return total
  }

  func addMetrics(until end: SimTime, _ engine: Engine, to records: inout RunRecords) {
    for cluster in engine.groups.indices {
      for outage in outages[cluster] ?? [] {
        let labels = engine.plan.labels(cluster: cluster, region: engine.region(of: cluster))
        let time = (min(outage.to, end) - outage.from).nanoseconds
        let position = engine.disruptions.periods.position(ofOutageFrom: outage.from, to: outage.to)
        records.count(.clusterDown, labels, time)
        records.count(.clusterDown, labels, time, at: position)
      }
    }
  }
}
