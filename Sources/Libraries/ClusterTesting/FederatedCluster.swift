import ConsensusTesting
import FedsimFederationSubject

/// One cluster of a federation, with the synchronization and discovery that fedsim's scenarios run.
///
///     try simulate(FederatedCluster.self, options: .init(.karmada)) { $0.regions = .any(3) }
///
/// Every trial has the checks of `fedsim check --federation`. Clients write and delete the
/// `objects` in the cluster that owns them, and read them in any cluster. A cluster's store commits
/// as fast as its disk.
public struct FederatedCluster: SimulatedNode {
  /// The messages between clusters. Their content is not part of the interface.
  public typealias Payload = AgentPayload

  /// The numbers of the objects. The objects 2 and 5 are secrets, which the last cluster must not
  /// receive from others.
  public static var objects: Range<Int> { 0..<FederationOptions(.peerWatch).objects }

  public let id: NodeID
  // Invariants copy the clusters that they read, so the large part is on the heap.
  @CopyOnWrite private var cluster: FederationUnderTest

  var revision: UInt64 { cluster.revision }
  var resolvedClusters: [NodeID] { cluster.resolvedClusters }

  /// Returns whether this cluster accepts the writes of `object`. A hub is n1 and owns all objects.
  /// Without a hub, the clusters own them in turn.
  public func owns(object: Int) -> Bool { cluster.owns(object: object) }

  /// Returns the value that this cluster holds for `object`, as the original or as a copy; nil if
  /// it has none. In `simulate`, each write has a value of its own, and values have no order.
  public func value(ofObject object: Int) -> Int64? { cluster.value(ofObject: object) }

  /// The clusters of which this one holds endpoints of the trial's service, whether or not they can
  /// be reached; `resolve(from:)` is a lookup. Every cluster except a hub exports the service. The
  /// list is empty under `hubPull` and `hubPush`, which do not share services.
  public var discoveredClusters: [NodeID] { cluster.discoveredClusters }

  /// Whether this cluster exports the service now. Some trials delete the last cluster's export.
  public var exportsService: Bool { discoveredClusters.contains(id) }

  // MARK: The interface to the simulator

  public init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    self.id = id
    cluster = FederationUnderTest(
      id: id, peers: peers, options: options.resolved, image: image, io: &io)
  }

  public mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    cluster.step(event, io: &io)
  }

  public static func set(_ option: String, to value: Int64, in options: inout Options) -> Bool {
    options.overrides.append(OptionWord(option, value))
    var resolved = FederationOptions(.peerWatch)
    return FederationUnderTest.set(option, to: value, in: &resolved)
  }
}
