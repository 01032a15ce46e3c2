import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// The pods of the services in Kubernetes clusters: which of them really run, and which of them the
/// kube-proxy of each node believes in. Nodes and pods are numbered over all clusters.
public struct EndpointTable: Sendable {
  /// The part of one cluster that is in one region, and has one load balancer.
  public struct Site: Sendable {
    public let cluster: Int
    public let region: Int
    /// The place of its first zone, which stands for the site in the network.
    public let place: Int
    public var nodes: [NodeIndex] = []
    /// The nodes whose pods and kube-proxy are running.
    public var runningNodes: [NodeIndex] = []
  }

  public struct Node: Sendable {
    public let site: SiteIndex
    /// The index in `places` of its zone.
    public let place: Int
    public var hasPower: Bool
    /// Whether its kubelet has started the node's pods since it last got power.
    public var runsPods: Bool
    /// Whether etcd shows its Node as not ready.
    public var isMarked: Bool = false
    /// Whether its pods reach an API server that has a quorum. It is kept up to date only if a
    /// database depends on that.
    public var reachesAPI: Bool = true
    /// What has become of the API writes of each service's Patroni on it. Never iterated.
    public var lockWrites: [Int: LockWrites] = [:]
  }

  public struct Pod: Sendable {
    public let node: NodeIndex
    /// The ID of its object; 0 in a cluster of `groups`.
    var id: ObjectID = 0
    /// Its ordinal in a StatefulSet.
    public var ordinal: Int = 0
    public var hasStarted: Bool = false
    public var isTerminating: Bool = false
    var isEvicted: Bool = false
    /// Whether its object was deleted after an eviction.
    public var wasEvicted: Bool = false
    public var hasCrashed: Bool = false
    /// Whether it answers every call with an error.
    public var isFaulty: Bool = false
    /// Whether etcd now shows the pod as ready and not terminating.
    public var isReady: Bool = false
    /// The end of a deleted pod's graceful shutdown; the distant future until it is deleted.
    public var stopsAt: SimTime = .distantFuture
  }

  /// The pods of one service in a cluster of `groups`, which only counts them.
  public struct LightPods: Equatable, Sendable {
    var wanted: Int
    var ready: Int
    var faulty: Int

    public init(wanted: Int = 0, ready: Int = 0, faulty: Int = 0) {
      self.wanted = wanted
      self.ready = ready
      self.faulty = faulty
    }
  }

  /// The pods to which one kube-proxy sends the calls of one service.
  struct Routes: Sendable {
    /// The revision whose ready pods the proxy's EndpointSlice lists.
    var asOf: Revision = Revision(0)
    /// Those of them that the service's routing selects; nil until they are needed.
    var pods: [PodIndex]?
  }

  /// Nodes with equal keys have equal routes to a service.
  public struct RouteKey: Hashable, Sendable {
    fileprivate let place: Int
    fileprivate let asOf: Revision
  }

  /// The time for which a deleted pod keeps answering (terminationGracePeriodSeconds).
  private static let gracePeriod: SimDuration = .seconds(30)

  /// The etcd cluster of each cluster. The Kubernetes clusters come first.
  public var groups: [ClusterID] = []
  /// The sites of the clusters of `groups`, each of which has one node for all pods.
  public var lightSites: [SiteIndex] = []
  /// The regions of managed databases, and the lost zones as pairs of a region and a zone.
  var managedSites: [SiteIndex] = []
  var lostZones: [[Int]] = []
  /// The zones that have nodes for pods.
  public var places: [Station] = []
  public var siteOfPlace: [SiteIndex] = []
  public var sites: IndexedTable<SiteIndex, Site> = IndexedTable()
  public var nodes: IndexedTable<NodeIndex, Node> = IndexedTable()
  public var pods: IndexedTable<PodIndex, Pod> = IndexedTable()
  /// The pods that each service has ever had on a node.
  public var podsByService: [[PodIndex]]
  /// The number of replicas that each cluster wants of each service.
  public var replicas: [[Int]]
  /// For each service and cluster, whether all replicas were taken away and none is ready again.
  public var wasEmptied: [[Bool]]
  /// The number of times that each service has lost a pod to a fault, an eviction or a bad version.
  public var losses: [Int]
  /// The latest sample of the control plane of each Kubernetes cluster.
  public private(set) var states: [ControlPlaneState] = []
  /// For each service, the pod that leads it; nil if it is not replicated, or has no users.
  public var leaders: [PodIndex?]
  /// The pods that each fault has hit, by the fault's index. Never iterated.
  var podsByFault: [Int: [PodIndex]] = [:]
  /// Whether anything has changed since the reader last reset this.
  public var hasChanged: Bool = true

  private let routing: [ServicePlan.Routing]
  private var layouts: [KubernetesLayout] = []
  /// For each cluster, the revision of the objects with which it began.
  private(set) var initialRevisions: [Revision] = []
  /// For each cluster, what has to be added to the number of a node in its layout.
  private(set) var nodeOffsets: [Int] = []
  /// For each cluster, the number of each of its pod objects. Never iterated.
  private var podNumbers: [[ObjectID: PodIndex]] = []
  /// For each pod, the revisions at which it became ready and not ready in turn.
  var readinessChanges: IndexedTable<PodIndex, [Revision]> = IndexedTable()
  /// For each node, the pods that have ever been on it, with their services.
  var podsByNode: IndexedTable<NodeIndex, [(pod: PodIndex, service: Int)]> = IndexedTable()
  /// The routes by service and node, and those that were last worked out for each service's zones.
  var routes: [IndexedTable<NodeIndex, Routes>]
  private var latestRoutes: [[Routes]]

  init(_ services: [ServicePlan]) {
    routing = services.map(\.routing)
    (podsByService, replicas) = (services.map { _ in [] }, services.map { _ in [] })
    leaders = services.map { _ in nil }
    (wasEmptied, losses) = (services.map { _ in [] }, services.map { _ in 0 })
    routes = services.map { _ in IndexedTable() }
    latestRoutes = services.map { _ in [] }
  }

  /// Returns the index of the node that has this number in the layout of `cluster`.
  private func index(ofNode number: Int, in cluster: Int) -> NodeIndex {
    precondition(layouts[cluster].podNodes.contains(number), "a node without pods has no index")
    return NodeIndex(nodeOffsets[cluster] + number)
  }

  // MARK: What the clusters report

  /// Adds the next cluster, in which `objects` exist and every kube-proxy is up to date.
  public mutating func addCluster(
    _ group: ClusterID, _ name: String, _ layout: KubernetesLayout, objects: ObjectCache
  ) {
    guard !routing.isEmpty else { return }
    let (cluster, firstPlace) = (layouts.count, places.count)
    layouts.append(layout)
    initialRevisions.append(objects.revision)
    groups.append(group)
    states.append(ControlPlaneState())
    nodeOffsets.append(nodes.count - layout.podNodes.lowerBound)
    podNumbers.append([:])
    for node in layout.podNodes {
      let location = layout.location(ofNode: node)
      let site =
        siteOfPlace[firstPlace...].first { sites[$0].region == location.region } ?? sites.nextIndex
      if site == sites.nextIndex {
        sites.append(Site(cluster: cluster, region: location.region, place: places.count))
      }
      let place =
        places[firstPlace...].firstIndex { location.matches(region: $0.region, zone: $0.zone) }
        ?? places.count
      if place == places.count {
        let key = randomStreamKey("pods", name, "\(place - firstPlace)")
        places.append(Station(region: location.region, zone: location.zone, key: key))
        siteOfPlace.append(site)
      }
      let exists = layout.workers.contains(node)
      sites[site].nodes.append(nodes.nextIndex)
      if exists { sites[site].runningNodes.append(nodes.nextIndex) }
      nodes.append(Node(site: site, place: place, hasPower: exists, runsPods: exists))
      podsByNode.append([])
    }
    for service in routing.indices {
      for _ in layout.podNodes { routes[service].append(Routes(asOf: objects.revision)) }
      latestRoutes[service] += places[firstPlace...].map { _ in Routes() }
      replicas[service].append(layout.services[service].replicas)
      wasEmptied[service].append(false)
      for id in objects.pods(of: layout.deploymentID(ofService: service)) {
        observe(id, objects.version(of: id), in: cluster, at: .zero)
      }
    }
  }

  public mutating func setState(_ state: ControlPlaneState, of cluster: Int) {
    if !routing.isEmpty { states[cluster] = state }
  }

  /// Records which nodes of the layout of `cluster` reach its API.
  public mutating func setAPIAccess(_ access: [(node: Int, reachesAPI: Bool)], in cluster: Int) {
    for (node, reachesAPI) in access
    where nodes[index(ofNode: node, in: cluster)].reachesAPI != reachesAPI {
      (nodes[index(ofNode: node, in: cluster)].reachesAPI, hasChanged) = (reachesAPI, true)
    }
  }

  public mutating func consume(_ report: ClusterReport, of cluster: Int, at now: SimTime) {
    guard !routing.isEmpty else { return }
    switch report {
    case .committed(let change): observe(change.id, change.version, in: cluster, at: now)
    case .restored(let changes):
      for change in changes { observe(change.id, change.version, in: cluster, at: now) }
    case .nodePower(let node, let isOn) where layouts[cluster].podNodes.contains(node):
      nodes[index(ofNode: node, in: cluster)].hasPower = isOn
      setRunning(false, index(ofNode: node, in: cluster), at: now)
    case .podsRestarted(let node) where layouts[cluster].podNodes.contains(node):
      setRunning(true, index(ofNode: node, in: cluster), at: now)
    case .routesChanged(let node, let id, let asOf) where layouts[cluster].podNodes.contains(node):
      guard let service = layouts[cluster].service(ofDeployment: id),
        asOf >= routes[service][index(ofNode: node, in: cluster)].asOf
      else { return }
      (routes[service][index(ofNode: node, in: cluster)], hasChanged) = (Routes(asOf: asOf), true)
    case .lockWrite(let service, let node, let progress):
      let node = index(ofNode: node, in: cluster)
      nodes[node].lockWrites[service, default: LockWrites()].record(progress, at: now)
      hasChanged = true
    case .podCrashed(let id, let isCrashed):
      guard let pod = podNumbers[cluster][id] else { return }
      (pods[pod].hasCrashed, hasChanged) = (isCrashed, true)
      for (other, service) in podsByNode[pods[pod].node] where other == pod && isCrashed {
        losses[service] += 1
      }
    default: break
    }
  }

  private mutating func setRunning(_ isRunning: Bool, _ node: NodeIndex, at now: SimTime) {
    for (pod, service) in podsByNode[node] where !isRunning && self.isRunning(pod) {
      losses[service] += 1
    }
    (nodes[node].runsPods, hasChanged) = (isRunning, true)
    let site = nodes[node].site
    sites[site].runningNodes.removeAll { $0 == node }
    if isRunning { sites[site].runningNodes.append(node) }
    // A kubelet does not start a pod again that is being deleted.
    for (pod, _) in podsByNode[node] where pods[pod].isTerminating {
      pods[pod].stopsAt = min(pods[pod].stopsAt, now)
    }
  }

  private mutating func observe(
    _ id: ObjectID, _ version: StoredObject, in cluster: Int, at now: SimTime
  ) {
    if let deployment = version.object?.deployment,
      let service = layouts[cluster].service(ofDeployment: id)
    {
      if deployment.replicas == 0 ? replicas[service][cluster] > 0 : deployment.readyPods > 0 {
        wasEmptied[service][cluster] = deployment.replicas == 0
      }
      replicas[service][cluster] = deployment.replicas
    }
    if let object = version.object?.node, let node = layouts[cluster].node(of: id),
      layouts[cluster].podNodes.contains(node)
    {
      nodes[index(ofNode: node, in: cluster)].isMarked = !object.isReady
    }
    let object = version.object?.pod
    guard object != nil || version.object == nil else { return }
    if let object, podNumbers[cluster][id] == nil, let node = object.node,
      let service = layouts[cluster].service(ofDeployment: object.deployment)
    {
      podNumbers[cluster][id] = pods.nextIndex
      podsByService[service].append(pods.nextIndex)
      podsByNode[index(ofNode: node, in: cluster)].append((pods.nextIndex, service))
      pods.append(
        Pod(
          node: index(ofNode: node, in: cluster), id: id, ordinal: Int(object.ordinal),
          isFaulty: object.defect == .errors))
      readinessChanges.append([])
      if object.defect == .unready { losses[service] += 1 }
    }
    guard let number = podNumbers[cluster][id] else { return }
    var pod = pods[number]
    if pod.isReady != (object?.isServing == true) {
      pod.isReady.toggle()
      readinessChanges[number].append(version.revision)
    }
    pod.hasStarted = pod.hasStarted || object?.hasRun == true
    pod.isTerminating = object?.isTerminating ?? true
    if object == nil, pod.isEvicted, isRunning(number),
      let service = podsByNode[pod.node].first(where: { $0.pod == number })?.service
    {
      losses[service] += 1
    }
    pod.wasEvicted = pod.wasEvicted || object == nil && pod.isEvicted
    pod.isEvicted = object?.isDisrupted == true
    // A kubelet deletes the object when it begins the shutdown. Only a restore of etcd undoes that.
    if object == nil {
      pod.stopsAt = min(pod.stopsAt, nodes[pod.node].runsPods ? now + Self.gracePeriod : now)
    } else if !pod.isTerminating {
      pod.stopsAt = .distantFuture
    }
    (pods[number], hasChanged) = (pod, true)
  }

  // MARK: The truth

  /// Returns whether `pod` answers calls, which it also does while it shuts down.
  public func answers(_ pod: PodIndex, at now: SimTime) -> Bool {
    pods[pod].hasStarted && !pods[pod].hasCrashed && now < pods[pod].stopsAt
      && nodes[pods[pod].node].runsPods
  }

  /// Returns whether `pod` runs and is not shutting down.
  public func isRunning(_ pod: PodIndex) -> Bool {
    pods[pod].hasStarted && !pods[pod].hasCrashed && pods[pod].stopsAt == .distantFuture
      && nodes[pods[pod].node].runsPods
  }

  public func place(ofPod pod: PodIndex) -> Int { nodes[pods[pod].node].place }

  // MARK: What kube-proxy believes

  func isListed(_ pod: PodIndex, asOf: Revision) -> Bool {
    readinessChanges[pod].count { $0 <= asOf } % 2 == 1
  }

  /// Returns the pods among which the kube-proxy of `node` chooses for a call to `service`.
  public mutating func routes(to service: Int, from node: NodeIndex) -> [PodIndex] {
    if let pods = routes[service][node].pods { return pods }
    let (asOf, from) = (routes[service][node].asOf, nodes[node])
    if latestRoutes[service][from.place].asOf != asOf {
      let listed = podsByService[service].filter {
        sites[nodes[pods[$0].node].site].cluster == sites[from.site].cluster
          && isListed($0, asOf: asOf)
      }
      let near = listed.filter {
        routing[service] == .zone && place(ofPod: $0) == from.place
          || routing[service] == .region && nodes[pods[$0].node].site == from.site
      }
      latestRoutes[service][from.place] = Routes(asOf: asOf, pods: near.isEmpty ? listed : near)
    }
    routes[service][node] = latestRoutes[service][from.place]
    return routes[service][node].pods ?? []
  }

  public func routeKey(to service: Int, from node: NodeIndex) -> RouteKey {
    RouteKey(place: nodes[node].place, asOf: routes[service][node].asOf)
  }

  /// Returns a random one of `routes(to:from:)`; nil if there is none.
  public mutating func choosePod(of service: Int, from node: NodeIndex, _ draws: inout Draws)
    -> PodIndex?
  {
    let count = routes[service][node].pods?.count ?? routes(to: service, from: node).count
    return count == 0 ? nil : routes[service][node].pods?[Int(draws.below(UInt64(count)))]
  }

  /// Returns the pods of `service` on `node` that its kube-proxy lists as ready.
  public func localRoutes(to service: Int, on node: NodeIndex) -> [PodIndex] {
    let asOf = routes[service][node].asOf
    return podsByNode[node].compactMap { $1 == service && isListed($0, asOf: asOf) ? $0 : nil }
  }

  /// Returns a terminating pod of `service` on `node` that still answers. kube-proxy uses it for
  /// local traffic while the node has no ready pod (KEP-1669).
  public func drainingPod(of service: Int, on node: NodeIndex, at now: SimTime) -> PodIndex? {
    podsByNode[node].first { $1 == service && pods[$0].isTerminating && answers($0, at: now) }?.pod
  }
}
