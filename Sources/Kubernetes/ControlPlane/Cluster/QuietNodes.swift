import FedsimSimKernel

/// A renewal of a node's Lease that was not simulated, and that counts as completed at `time`.
public struct SkippedRenewal: Sendable {
  public let node: Int
  public let time: SimTime
}

/// The nodes whose Lease renewals are skipped, and the simulated renewals that justify this.
///
/// The nodes that share a location and an API server form a route. After a disturbance, the first
/// nodes to renew in time on a route become its sample, so the seed chooses them through their
/// phases. They stay simulated, and the others may be quiet while the sample renews in time.
struct QuietNodes: Sendable {
  struct Route: Sendable {
    /// The time before which a renewal says nothing about the route's present state.
    var steadySince: SimTime = .zero
    var sample: [Int] = []
    /// The moving average of the time that a simulated renewal takes.
    var latency: SimDuration = .zero

    var isProven: Bool { sample.count == QuietNodes.sampleSize }
  }

  struct Node: Sendable {
    /// The index of its route; nil unless it is quiet.
    var route: Int?
    /// The completion of its last skipped renewal, and of its next one while it is quiet.
    var renewedAt: SimTime = .zero
    var dueAt: SimTime = .distantFuture
  }

  static let sampleSize: Int = 2

  /// The longest time that a renewal may take: a twentieth of the grace period's slack, and at most
  /// a second.
  let latencyLimit: SimDuration
  var routes: [Route]
  var nodes: [Node]
  /// The renewals that have been skipped on each route, and that the caller has not collected.
  var skipped: [Int]
  private let serverCount: Int

  init(_ settings: KubernetesSettings, _ layout: KubernetesLayout) {
    let slack = settings.nodeGrace - KubernetesSettings.nodeLeaseInterval - .seconds(1)
    (latencyLimit, serverCount) = (min(slack / 20, .seconds(1)), layout.machineCount)
    routes = Array(repeating: Route(), count: layout.firstUserLocation * serverCount)
    nodes = Array(repeating: Node(), count: layout.nodes.count)
    skipped = routes.map { _ in 0 }
  }

  func route(of connection: APIMessage.Connection) -> Int {
    connection.location * serverCount + connection.server
  }

  /// Returns when the last skipped renewal of `node` up to `now` was completed; zero if none was.
  func lastRenewal(of node: Int, at now: SimTime) -> SimTime {
    nodes[node].dueAt <= now ? nodes[node].dueAt : nodes[node].renewedAt
  }

  /// Records the end of a simulated renewal. One that is slow or fails disproves its route.
  mutating func recordRenewal(
    on connection: APIMessage.Connection, sent: SimTime, succeeded: Bool, at now: SimTime
  ) {
    let (index, node, latency) = (route(of: connection), connection.client.index, now - sent)
    guard sent >= routes[index].steadySince else { return }
    guard succeeded, latency <= latencyLimit else { return disprove(index, until: now) }
    routes[index].latency +=
      (latency - routes[index].latency) / (routes[index].sample.isEmpty ? 1 : 4)
    if !routes[index].isProven, !routes[index].sample.contains(node) {
      routes[index].sample.append(node)
    }
  }

  /// Makes `route` wait for a new sample of renewals that are sent from `time` on.
  mutating func disprove(_ route: Int, until time: SimTime) {
    (routes[route].sample, routes[route].steadySince) = ([], max(time, routes[route].steadySince))
  }
}
