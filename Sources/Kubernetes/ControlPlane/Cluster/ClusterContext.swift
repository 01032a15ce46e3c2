import FedsimSimKernel

/// What the processes of a cluster share: the time, the settings and the queue of effects.
struct ClusterContext: Sendable {
  let settings: KubernetesSettings
  let layout: KubernetesLayout
  let seed: UInt64
  var now: SimTime = .zero
  var effects: [ClusterEffect] = []
  var balancer: LoadBalancer
  var cloud: CloudMachines = CloudMachines()
  var quiet: QuietNodes
  /// The connections that clients have left since the servers were last told.
  var closedConnections: [APIMessage.Connection] = []
  /// The ReplicaSets of each Deployment by template, which stand for their names. Never iterated.
  private(set) var replicaSetIDs: [ObjectID: [ObjectID]] = [:]
  /// The latest pod of each StatefulSet and ordinal, which stands for its name. Never iterated.
  var statefulPodIDs: [[Int]: ObjectID] = [:]
  /// The volumes that are still attached to a node without power, although their pods are gone.
  var heldVolumes: [HeldVolume] = []
  /// The latest metrics of each service's pods. Never iterated.
  var podUsage: [Int: PodUsage] = [:]
  private(set) var nextID: ObjectID
  private var connectionCount: Int = 0

  /// The ID of the add-on's Lease, which is reserved only if the cluster has add-ons.
  var addOnLeaseID: ObjectID { layout.firstFreeID }

  init(settings: KubernetesSettings, layout: KubernetesLayout, balancer: LoadBalancer, seed: UInt64)
  {
    (self.settings, self.layout, self.balancer, self.seed) = (settings, layout, balancer, seed)
    quiet = QuietNodes(settings, layout)
    nextID =
      layout.addOnWorkloadID.map { $0 + 2 } ?? layout.firstFreeID + (layout.addOns == nil ? 0 : 1)
  }

  mutating func report(_ report: ClusterReport) { effects.append(.report(report)) }

  /// Returns whether `node` has been without power for long enough to be marked out of service.
  func isOutOfService(_ node: Int) -> Bool {
    guard let delay = settings.outOfServiceAfter, let since = cloud.offSince[node] else {
      return false
    }
    return now - since >= delay
  }

  /// Returns a random stream that belongs to one `purpose` of `process`.
  func draws(for process: ProcessID, _ purpose: Caller) -> Draws {
    let key = UInt64(process.kind.rawValue) << 32 | UInt64(process.index)
    return Draws(seed: seed, .kubernetes, key, UInt64(Caller.allCases.firstIndex(of: purpose) ?? 0))
  }

  /// Reserves `count` consecutive IDs and returns the first.
  mutating func newID(count: Int = 1) -> ObjectID {
    nextID += count
    return nextID - count
  }

  /// Returns the ID for a new Deployment. The next ID is that of its EndpointSlice.
  mutating func newDeploymentID() -> ObjectID { newID(count: 2) }

  /// Returns the ID that every manager uses for the ReplicaSet of a Deployment's `template`.
  mutating func replicaSetID(of deployment: ObjectID, template: Int) -> ObjectID {
    var ids = replicaSetIDs[deployment] ?? []
    while ids.count <= template { ids.append(newID()) }
    replicaSetIDs[deployment] = ids
    return ids[template]
  }

  /// Returns a new connection from `client` to `server`.
  mutating func connect(_ client: ProcessID, at location: Int, to server: Int)
    -> APIMessage.Connection
  {
    connectionCount += 1
    return .init(client: client, location: location, server: server, number: connectionCount)
  }

  mutating func send(_ body: APIMessage.Body, on connection: APIMessage.Connection, size: Int = 0) {
    effects.append(.send(APIMessage(connection: connection, body: body, size: size)))
  }

  /// Returns the size of `object` in bytes; 0 for nil.
  func size(of object: APIObject?) -> Int { object?.size(nodeSize: settings.nodeSize) ?? 0 }
}

/// Chooses the API server of each new connection. It never moves an open connection.
struct LoadBalancer: Sendable {
  private let policy: KubernetesSettings.Balancing
  /// The round trip from each location to the region of each server.
  private let distances: [[SimDuration]]
  /// The number of consecutive failed health checks, by location and server.
  private var failures: [[Int]]
  private var draws: Draws
  /// The servers that the balancer knows.
  var backends: [Int]

  /// The number of failed checks, one second apart, after which a server gets no new connections.
  private static let failureThreshold: Int = 3

  init(
    _ policy: KubernetesSettings.Balancing, distances: [[SimDuration]], backends: [Int],
    draws: Draws
  ) {
    self.backends = backends
    (self.policy, self.distances, self.draws) = (policy, distances, draws)
    failures = distances.map { $0.map { _ in 0 } }
  }

  mutating func recordCheck(from location: Int, of server: Int, passed: Bool) {
    failures[location][server] = passed ? 0 : failures[location][server] + 1
  }

  /// Returns the server for a client at `location` whose last connection, to `failed`, broke.
  mutating func choose(from location: Int, after failed: Int?) -> Int {
    var servers = backends
    func prefer(_ isBetter: (Int) -> Bool) {
      if servers.contains(where: isBetter) { servers = servers.filter(isBetter) }
    }
    if policy != .dns { prefer { failures[location][$0] < Self.failureThreshold } }
    prefer { $0 != failed }
    if policy == .nearest, let least = servers.map({ distances[location][$0] }).min() {
      prefer { distances[location][$0] == least }
    }
    return servers[Int(draws.below(UInt64(servers.count)))]
  }
}
