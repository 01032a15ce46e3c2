import ConsensusTesting
import FedsimFederationSubject

extension FederatedCluster {
  /// The way in which clusters synchronize their objects, named as in `fedsim check --federation`.
  public enum Strategy: String, CaseIterable, Sendable {
    /// Every cluster watches every other.
    case peerWatch
    /// Clusters exchange their objects through n1.
    case broker
    /// Clusters list each other's objects periodically.
    case snapshotDiff
    /// Changes spread from each cluster to random others.
    case gossip
    /// A hub places each object in all member clusters but one. They pull it, or the hub pushes it.
    case hubPull, hubPush
    /// A pulling or pushing hub that also evicts unreachable clusters and relays services.
    case karmada, pushedKarmada

    fileprivate var design: FederationDesign {
      switch self {
      case .peerWatch: .peerWatch
      case .broker: .broker
      case .snapshotDiff: .snapshotDiff
      case .gossip: .gossip
      case .hubPull: .hubPull
      case .hubPush: .hubPush
      case .karmada: .karmada
      case .pushedKarmada: .pushedKarmada
      }
    }
  }

  /// The settings of the federation.
  public struct Options: Sendable {
    public var strategy: Strategy
    /// The known bug with which fedsim's own tests check that the trials find it. It replaces the
    /// strategy with its own.
    package var mutant: FederationMutant?
    /// The internal limits and errors that a trial has chosen.
    var overrides: [OptionWord] = []
    /// The longest round trip that the test's regions can have.
    var roundTrip: SimDuration = .zero
    /// Whether a `TestCluster` sends the requests.
    var isScripted: Bool = false

    public init(_ strategy: Strategy) { self.strategy = strategy }

    /// The options of the internal cluster.
    var resolved: FederationOptions {
      var options = FederationOptions(mutant.map { .init($0) } ?? .init(strategy.design))
      // A list with the smallest pages takes a round trip for each record. It would start again
      // forever if the store compacted its history sooner.
      options.compactEvery = max(options.compactEvery, roundTrip * 30)
      options.isScripted = isScripted
      for word in overrides { _ = FederationUnderTest.set(word.name, to: word.value, in: &options) }
      return options
    }
  }
}
