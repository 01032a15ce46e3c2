import FedsimFederation
import FedsimSimEngine
import FedsimSimKernel

/// The network paths and the TCP connections between the agents of a federation. The agent of a
/// cluster that spans regions can move between them.
public struct AgentNetwork: Sendable {
  /// The state of one connection. A federation can have a million, so the engine simulates one only
  /// from its first message that might wait or be lost.
  struct Socket: Sendable {
    var id: ConnectionID?
    /// Until then, the bytes of its latest round trip, and the start of that.
    var recentBytes: UInt16 = 0
    var roundStart: SimTime = .zero
  }

  /// The network location of each agent.
  private(set) var stations: IndexedTable<ClusterID, Station>
  /// The locations at which each agent can run, one in each region of its cluster.
  private let sites: IndexedTable<ClusterID, [Station]>
  /// The path from cluster a to cluster b, at index a * cluster count + b; nil unless they are
  /// peers.
  private var paths: ContiguousArray<PathID?>
  /// The paths between the sites of peers of which one can move, by the keys of both ends. Never
  /// iterated.
  private var sitePaths: [[UInt64]: PathID] = [:]
  /// The TCP_USER_TIMEOUT of a mirror's socket; nil if it has none.
  let watchUserTimeout: SimDuration?
  /// The indexes of all of these paths.
  private(set) var pathIndexes: Range<Int> = 0..<0
  /// The connections by purpose, and then by the path from their client. A purpose that has not
  /// been used has none.
  var sockets: ContiguousArray<ContiguousArray<Socket>> = ContiguousArray(
    ClusterConnection.Purpose.allCases.map { _ in [] })

  /// Opens all paths now, because a path that is opened during a partition would not be cut.
  init(_ setup: FederationSetup, sites: IndexedTable<ClusterID, [Station]>, _ engine: inout Engine)
  {
    (self.sites, stations) = (sites, IndexedTable(sites.map { $0[0] }))
    watchUserTimeout = setup.watches.userTimeout
    paths = ContiguousArray(repeating: nil, count: sites.count * sites.count)
    var movable: [(ClusterID, ClusterID)] = []
    let firstPath = engine.network.pathCount
    defer { pathIndexes = firstPath..<engine.network.pathCount }
    for a in sites.indices {
      for b in setup.peers(of: a) {
        paths[index(a, b)] = engine.openPath(from: stations[a], to: stations[b])
        if sites[a].count + sites[b].count > 2 { movable.append((a, b)) }
      }
    }
    for (a, b) in movable {
      sitePaths[[stations[a].key, stations[b].key]] = paths[index(a, b)]
      for from in sites[a] {
        for to in sites[b] where sitePaths[[from.key, to.key]] == nil {
          sitePaths[[from.key, to.key]] = engine.openPath(from: from, to: to)
        }
      }
    }
  }

  private func index(_ a: ClusterID, _ b: ClusterID) -> Int { a.number * sites.count + b.number }

  /// Returns the path between the agents of two clusters; nil if they are not peers.
  func path(from a: ClusterID, to b: ClusterID) -> PathID? { paths[index(a, b)] }

  func spansRegions(_ cluster: ClusterID) -> Bool { sites[cluster].count > 1 }

  mutating func move(_ cluster: ClusterID, to region: Int) {
    guard let site = sites[cluster].first(where: { $0.region == region }) else {
      preconditionFailure("an agent moved to a region in which its cluster has no member")
    }
    stations[cluster] = site
    for peer in sites.indices {
      paths[index(cluster, peer)] = sitePaths[[site.key, stations[peer].key]]
      paths[index(peer, cluster)] = sitePaths[[stations[peer].key, site.key]]
    }
  }
}
