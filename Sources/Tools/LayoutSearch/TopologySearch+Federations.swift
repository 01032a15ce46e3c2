import FedsimSimKernel

extension TopologySearch {
  func searchFederated(_ shape: Topology.Shape, _ best: inout BestLayoutSoFar) {
    guard !candidates.isEmpty else { return }
    var homes: [Int] = []
    for home in weights.indices.map({ nearestSite(to: $0, of: candidates) })
    where !homes.contains(home) { homes.append(home) }
    var sets = candidates.enumerated().flatMap { index, a in
      candidates[(index + 1)...].map { [a, $0] }
    }
    let subsets = (0..<1 << homes.count).map { bits in
      homes.indices.filter { bits >> $0 & 1 == 1 }.map { homes[$0] }
    }
    sets += subsets.filter { $0.count > 2 }
    // Where all users depend on one provider or one area, a standby elsewhere completes the set.
    sets += subsets.filter { $0.count > 1 && worstReplicationLag(of: $0) == nil }.flatMap { set in
      candidates.filter { !set.contains($0) }.map { set + [$0] }
    }
    // A standby near each cluster shortens the replication lag, if a limit calls for that.
    sets += subsets.filter { $0.count > 1 && worstReplicationLag(of: $0) ?? 0 > best.limits.lag }
      .map { set in
        set.reduce(set) { set, site in
          let peers = candidates.filter { worstReplicationLag(of: [site, $0]) != nil }
          let isCovered =
            peers.isEmpty
            || set.contains { worstReplicationLag(of: [site, $0]) ?? .max <= best.limits.lag }
          return isCovered || set.contains(nearestSite(to: site, of: peers))
            ? set : set + [nearestSite(to: site, of: peers)]
        }
      }
    for count in 2...2 * homes.count {
      for set in sets where set.count == count {
        guard let estimate = estimate(clusters: set) else { continue }
        best.keepIfBetter(estimate) { topology(shape, set) }
      }
      best.requireClearImprovement()
    }
  }

  /// Returns the longest delay from a cluster to its nearest peer that does not fail with it; nil
  /// if a cluster has no such peer.
  private func worstReplicationLag(of clusters: [Int]) -> Int64? {
    var longest: Int64 = 0
    for site in clusters {
      let peers = clusters.filter {
        areIndependent[site * sites.count + $0]
          && (request.survives != .provider || providers[$0] != providers[site])
      }
      guard !peers.isEmpty, clusters.allSatisfy({ roundTrip(site, $0) < Self.unknown }) else {
        return nil
      }
      longest = max(longest, roundTrip(site, nearestSite(to: site, of: peers)) / 2)
    }
    return longest
  }

  private func estimate(clusters: [Int]) -> Estimate? {
    guard let lag = worstReplicationLag(of: clusters) else { return nil }
    var (latency, slowest) = (0.0, Int64(0))
    for user in weights.indices {
      let near = roundTrip(user, nearestSite(to: user, of: clusters))
      let write = near + Self.commitTime
      latency += weights[user] * Double(PlanningRequest.meanLatency(write: write, read: near))
      slowest = max(slowest, write)
    }
    let count = Int64(clusters.count)
    // Among equally fast layouts, `span` prefers the one that risks the fewest writes.
    return Estimate(
      latency: Int64(latency), slowestWrite: slowest, lag: lag, span: lag, members: 3 * count,
      timeouts: maxConsecutiveTimeouts(among: clusters),
      price: count * (3 * request.prices.member + request.prices.cluster))
  }
}
