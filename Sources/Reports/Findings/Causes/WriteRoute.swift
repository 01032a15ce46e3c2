import FedsimResults
import FedsimScorecards

/// The way of the average write from a design's slowest region, taken from its latency components.
package struct WriteRoute {
  /// The purpose of a round trip between regions.
  package enum Trip { case apiServer, member, otherCluster, leader, quorum }

  /// The indexes of the regions of the client, its API server, the member, the leader, and the
  /// voter that completes the quorum.
  package let stops: [Int]
  /// The round trips between regions for which the write waits.
  package let trips: [Trip]
  /// Whether any of them is between etcd's members.
  package let isStretched: Bool
  /// Whether those between members make up at least half of the distance.
  package let isMainlyRaft: Bool
  package let layer: RequestLayer
  /// Whether other seeds have their leader in another region, and are left out.
  package let omitsSeeds: Bool
  /// The mean nanoseconds of each `LatencyPart`, and of the round trip to the API server.
  package let parts: [Int64]
  package let apiTrip: Int64

  /// The index of the leader's region.
  package var leader: Int { stops[3] }

  /// Fails unless at least half of the write's time is spent between regions.
  package init?(_ outcome: Outcome, _ card: Scorecard) {
    guard let figure = card[.writeMedian], let median = figure.value else { return nil }
    var latency = LatencyCauses(outcome: outcome, row: .writeMedian, figure: figure)
    func requests(in runs: [SeedResult]) -> (split: WhySplit, trip: Int64)? {
      latency.outcome.runs = runs
      return latency.split(.write, .normal).map { ($0, 0) } ?? latency.nearestAPIServer(.write)
    }
    func leaderRegion(in runs: [SeedResult]) -> Int? {
      requests(in: runs).flatMap { outcome.regionIndex(ofMember: $0.split.floor.leader) }
    }
    // Seeds with another leader take another way, so they cannot share an average.
    guard let leader = leaderRegion(in: outcome.runs),
      let (split, apiTrip) = requests(in: outcome.runs.filter { leaderRegion(in: [$0]) == leader }),
      let sender = outcome.regions.firstIndex(of: split.region)
    else { return nil }
    let client = figure.filter[.region].flatMap(outcome.regions.firstIndex) ?? sender
    let homes = outcome.clusters.filter { $0.name == split.cluster }.flatMap(\.members)
    func mismatch(_ home: Int) -> UInt64 {
      (latency.trip(sender, home) &- split.floor.clientRoundTrip).magnitude / 2
        + (latency.trip(home, leader) &- split.floor.leaderRoundTrip).magnitude / 2
    }
    // A client of a hub is served outside of its own cluster.
    let member =
      ([leader] + homes.compactMap(outcome.regionIndex)).min { mismatch($0) < mismatch($1) }
      ?? leader
    let voter = outcome.regionIndex(ofMember: split.deciders.first?.member ?? "") ?? leader
    let stops = [client, sender, member, leader, voter]
    let isInOwnCluster =
      outcome.clusters.count == 1 || homes.map(outcome.regionIndex).contains(member)
    let purposes: [Trip] = [.apiServer, isInOwnCluster ? .member : .otherCluster, .leader, .quorum]
    let crossed = purposes.indices.filter { stops[$0] != stops[$0 + 1] }
    let distance = crossed.reduce(0) { $0 &+ latency.trip(stops[$1], stops[$1 + 1]) }
    let mean = split.meanTotal &+ apiTrip
    guard distance > max(median, mean) / 2, distance / 3 < mean / 2 else { return nil }
    (self.stops, trips) = (stops, crossed.map { purposes[$0] })
    isStretched = member != leader || leader != voter
    let raftLegs = crossed.filter { purposes[$0] == .leader || purposes[$0] == .quorum }
    let raftDistance = raftLegs.reduce(0) { $0 &+ latency.trip(stops[$1], stops[$1 + 1]) }
    isMainlyRaft = raftDistance >= distance / 2
    layer = latency.layer(hasTripToAPIServer: client != sender)
    omitsSeeds = latency.outcome.runs.count < outcome.runs.count
    (parts, self.apiTrip) = (split.mean, apiTrip)
  }
}
