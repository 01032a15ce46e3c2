import FedsimKeyValue
import FedsimSimKernel

/// An API server's copy of all objects, and the watches that it serves from that copy.
struct WatchCache: Sendable {
  /// For watches that resume, the cache keeps each resource's changes of the last 75 s, and at
  /// least its last 100 changes (watch_cache.go, resizeCacheLocked).
  private static let retention: SimDuration = .seconds(75)
  private static let leastCapacity: Int = 100

  private(set) var objects: ObjectCache
  /// The revision of etcd up to which the cache has received all changes.
  private(set) var revision: Revision
  /// The position in `CommittedObjects.history` of the next change; nil if the cache is empty.
  private var position: Int? = 0
  /// The time before which the cache has no history; nil while it is being filled.
  private var filledAt: SimTime? = .zero
  /// The times of the last `leastCapacity` changes of Nodes, and of those of pods.
  private var recentChanges: [FIFOQueue<SimTime>] = [FIFOQueue(), FIFOQueue()]
  /// The time of the newest change that has left `recentChanges`.
  private var displacedAt: SimTime = .zero
  private var kubelets: [APIMessage.Connection?]
  /// The watches of managers and add-ons.
  private var managers: [APIMessage.Connection] = []

  init(_ objects: ObjectCache, nodeCount: Int) {
    (self.objects, revision) = (objects, objects.revision)
    kubelets = Array(repeating: nil, count: nodeCount)
  }

  var isFilled: Bool { filledAt != nil }
  /// The revision after which the cache still needs etcd's changes; nil if it needs none.
  var neededRevision: Revision? { position == nil ? nil : revision }

  /// Empties the cache, and returns the connections whose watches end with it.
  mutating func discard() -> [APIMessage.Connection] {
    let watchers = kubelets.compactMap(\.self) + managers
    (position, filledAt, managers) = (nil, nil, [])
    for node in kubelets.indices { kubelets[node] = nil }
    return watchers
  }

  /// Takes the objects of a list of etcd, and returns their size in bytes.
  mutating func beginFill(from etcd: CommittedObjects, _ context: ClusterContext) -> Int {
    (objects, revision, position) = (etcd.latest, etcd.latest.revision, etcd.history.endPosition)
    return totalSize(context)
  }

  mutating func finishFill(at now: SimTime) { filledAt = now }

  /// Returns the bytes that `client` lists: for a kubelet its own objects and, as its kube-proxy
  /// would, all endpoints; for an add-on all endpoints; for a manager all nodes and pods.
  func listSize(for client: ProcessID, _ context: ClusterContext) -> Int {
    if client.kind == .applier { return objects.podCount * APIObject.endpointSize }
    guard client.kind == .kubelet else { return totalSize(context) }
    return context.settings.nodeSize + objects.pods(on: client.index).count * APIObject.podSize
      + objects.podCount * APIObject.endpointSize
  }

  private func totalSize(_ context: ClusterContext) -> Int {
    context.layout.workers.upperBound * context.settings.nodeSize
      + objects.podCount * APIObject.podSize
  }

  /// Opens a watch, unless the cache lacks the changes since `since`. The client gets the current
  /// objects, which tell it as much as those changes would. Returns whether the watch is open.
  mutating func open(
    _ connection: APIMessage.Connection, since: SimTime, _ context: inout ClusterContext
  ) -> Bool {
    guard let filledAt, since >= filledAt,
      since >= displacedAt || context.now - since <= Self.retention
    else { return false }
    add(connection)
    guard connection.client.kind == .kubelet else {
      context.send(.snapshot(objects.versions), on: connection)
      return true
    }
    let node = connection.client.index
    let slices = context.layout.services.indices.map {
      context.layout.deploymentID(ofService: $0) + 1
    }
    let changes = ([context.layout.nodeID(node)] + objects.pods(on: node) + slices).map {
      ObjectChange(id: $0, version: objects.version(of: $0))
    }
    context.send(.changes(changes), on: connection)
    return true
  }

  /// Registers a watch, unless its client has one on a newer connection. It replaces an older one.
  mutating func add(_ connection: APIMessage.Connection) {
    if connection.client.kind == .kubelet {
      let index = connection.client.index
      if kubelets[index]?.number ?? 0 <= connection.number { kubelets[index] = connection }
      return
    }
    if managers.contains(where: { $0.client == connection.client && $0.number > connection.number })
    {
      return
    }
    managers.removeAll { $0.client == connection.client }
    managers.append(connection)
  }

  mutating func close(_ connection: APIMessage.Connection) {
    managers.removeAll { $0 == connection }
    guard connection.client.kind == .kubelet, kubelets[connection.client.index] == connection
    else { return }
    kubelets[connection.client.index] = nil
  }

  private mutating func recordChange(ofResource index: Int, at now: SimTime) {
    recentChanges[index].append(now)
    guard recentChanges[index].count > Self.leastCapacity,
      let oldest = recentChanges[index].popFirst()
    else { return }
    displacedAt = max(displacedAt, oldest)
  }

  /// Applies etcd's changes up to `newest` and passes them to their watchers. Returns false if the
  /// cache has lagged for so long that the changes are gone.
  mutating func advance(
    to newest: Revision, server: Int, _ etcd: CommittedObjects, _ context: inout ClusterContext
  ) -> Bool {
    guard var next = position, newest > revision else { return true }
    guard etcd.forgotten <= revision else { return false }
    var forManagers: [ObjectChange] = []
    while next < etcd.history.endPosition, etcd.history[next].version.revision <= newest {
      let change = etcd.history[next]
      next += 1
      let old = objects[change.id]
      objects.apply(change)
      var node: Int?
      switch change.version.object ?? old {
      case .node:
        node = context.layout.node(of: change.id)
        recordChange(ofResource: 0, at: context.now)
      case .pod(let pod):
        node = pod.node
        recordChange(ofResource: 1, at: context.now)
      case .configMap where old == nil: context.report(.createObserved(server: server, change.id))
      case .event, .serverRecord, .configMap, nil: continue
      case .endpointSlice(let deployment, _, _):
        guard change.version.object != old, context.layout.service(ofDeployment: deployment) != nil
        else { break }
        // The kube-proxy of each node shares the watch of its kubelet.
        let (body, size) = (APIMessage.Body.changes([change]), context.size(of: old))
        for case let connection? in kubelets { context.send(body, on: connection, size: size) }
      case .lease, .replicaSet, .deployment: break
      }
      if !managers.isEmpty { forManagers.append(change) }
      guard let node, let connection = kubelets[node] else { continue }
      context.send(
        .changes([change]), on: connection, size: context.size(of: change.version.object))
    }
    (position, revision) = (next, newest)
    for connection in managers {
      var changes = forManagers
      if connection.client.kind == .applier {
        changes.removeAll { $0.version.object?.isWatchedByAddOns != true }
      } else if ManagerProcess.kind(of: connection.client) == .scheduler {
        changes.removeAll { $0.version.object?.kindIndex == 0 }
      }
      let size = changes.reduce(0) { $0 + context.size(of: $1.version.object) }
      if !changes.isEmpty { context.send(.changes(changes), on: connection, size: size) }
    }
    return true
  }
}
