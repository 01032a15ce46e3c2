import FedsimControlPlane
import FedsimResults

/// What keeps the control plane of a cluster from working at one moment.
public struct ControlPlaneState: Sendable {
  /// The first thing that is missing, from etcd up to the managers; nil if everything works.
  public var blocker: Blocker?
  public var hasSlowDisk: Bool
  /// Whether a volume is still attached to a dead node.
  public var holdsVolumes: Bool
  /// Whether the cluster is one of several, and has been lost as a whole.
  public var isLost: Bool
  /// For each kubectl user, the fault of the network on the way to the API servers; nil for none.
  var networkFaults: [Blocker?]
  /// For each service, what keeps its newest Pending pod from a node; nil if nothing does.
  var obstacles: [Blocker?]
  /// Whether some kube-proxy learns nothing until its connection to a dead API server times out.
  public var hasDeafProxies: Bool

  public init(
    blocker: Blocker? = nil, hasSlowDisk: Bool = false, holdsVolumes: Bool = false,
    isLost: Bool = false, networkFaults: [Blocker?] = [], obstacles: [Blocker?] = [],
    hasDeafProxies: Bool = false
  ) {
    self.blocker = blocker
    self.hasSlowDisk = hasSlowDisk
    self.holdsVolumes = holdsVolumes
    self.isLost = isLost
    self.networkFaults = networkFaults
    self.obstacles = obstacles
    self.hasDeafProxies = hasDeafProxies
  }

  public func obstacle(to service: Int) -> Blocker? {
    service < obstacles.count ? obstacles[service] : nil
  }

  /// Returns why a command of `user` has failed; nil if this state does not explain it.
  public func cause(ofFailureFor user: Int) -> Blocker? {
    if isLost { return .clusterLost }
    let network = user < networkFaults.count ? networkFaults[user] : nil
    // Elections and restarts follow from a bad link between the members.
    let isSymptom = network != .partition && [.etcdElection, .apiServers].contains(blocker)
    if let blocker, blocker.stopsAPI { return isSymptom ? network ?? blocker : blocker }
    return network == .partition || !hasSlowDisk ? network : .slowDisk
  }
}

extension SchedulingDiagnosis {
  /// Returns what keeps `pod` from being bound to a node; nil if a node could take it.
  public func blocker(of pod: APIObject.Pod, in objects: ObjectCache) -> Blocker? {
    switch obstacle(to: pod, in: objects) {
    case .noRoom: .noRoom
    case .newNode: .newNode
    case .nodeLimit: .nodeLimit
    case .spread: .spread
    case .volumeZone: .volumeZone
    case .pinnedRegion: .pinnedRegion
    case nil: nil
    }
  }
}
