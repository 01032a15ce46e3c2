import FedsimControllers
import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

/// The configuration of the federation in a trial.
public struct FederationOptions: Sendable {
  /// What `fedsim check --federation` names: a design, or a mutant together with its design.
  public struct Strategy: RawRepresentable, CaseIterable, Hashable, Sendable {
    public static let allCases: [Strategy] =
      FederationDesign.allCases.map { Strategy($0) }
      + FederationMutant.allCases.map { Strategy($0) }
    public static let peerWatch = Strategy(FederationDesign.peerWatch)
    /// The ID that all federation mutants share in the catalog of mutants.
    public static let faultID = "F"

    public let design: FederationDesign
    public let mutant: FederationMutant?

    public init(_ design: FederationDesign) { (self.design, mutant) = (design, nil) }
    public init(_ mutant: FederationMutant) {
      (design, self.mutant) = (mutant.entry.design, mutant)
    }
    public init?(rawValue: String) {
      guard let known = Self.allCases.first(where: { $0.rawValue == rawValue }) else { return nil }
      self = known
    }

    public var rawValue: String { mutant?.rawValue ?? design.rawValue }
    /// The same design without the mutant; nil if there is no mutant.
    public var sound: Strategy? { mutant == nil ? nil : Strategy(design) }
    /// The description of the mutant; nil if there is none.
    public var fault: String? { mutant?.entry.summary }
  }

  let design: FederationDesign
  let mutant: FederationMutant?
  /// The number of objects. Without a hub, the clusters own them in turn.
  public var objects = 6
  /// The time between two compactions. Each removes the history that is older than one such period.
  public var compactEvery = SimDuration.seconds(2)
  var variation = TrialVariation()
  /// The codes of the invariants whose violations are ignored.
  package var disabledInvariants: [String] = []
  /// Whether a test chooses each write. No value then stands for a deletion or a drain, and a value
  /// may be written twice.
  package var isScripted: Bool = false

  public init(_ strategy: Strategy) {
    (design, mutant) = (strategy.design, strategy.mutant)
    guard design.tracksReadiness else { return }
    // These are defaults, so a trial may still choose another division or wave size.
    _ = variation.set(TrialVariation.Option.pods.rawValue, to: 1)
    if !design.isKarmada { _ = variation.set(TrialVariation.Option.wave.rawValue, to: 1) }
  }

  /// Returns these options with the variation that `trial` specifies.
  func varied(by trial: Trial) -> FederationOptions {
    var options = self
    for word in trial.options { _ = options.variation.set(word.name, to: word.value) }
    return options
  }

  /// Returns `finding`, or nil if its invariant is disabled.
  func enforced(_ finding: Finding) -> Finding? {
    disabledInvariants.contains(finding.invariant) ? nil : finding
  }

  /// Whether the clusters have a service, but `ServiceInvariants` cannot judge its discovery.
  package var hasUncheckedDiscovery: Bool { !design.strategy.hasHub && !design.checksDiscovery }

  /// Returns the pods that object `number` runs; nil if it is not a workload.
  func workload(_ number: Int) -> Workload? {
    guard number < objects, let workload = variation.workload(ofObject: number) else { return nil }
    return design.strategy.hasHub ? workload : nil
  }

  /// The write rate of informers, and of a hub like Karmada's.
  static let writeLimit = RateLimit(perSecond: 60, burst: 6)

  /// Returns the correct setup of a federation of `count` clusters. `tieSeed` breaks ties in the
  /// hub's placements. Timeouts are about a fifteenth of real ones, because trials are short.
  func setup(of count: Int, tieSeed: UInt64 = 0) -> FederationSetup {
    var watches = PeerWatchSettings(
      batchLimit: 3, backoff: .milliseconds(100) ... .seconds(1), streamDeadAfter: .seconds(3),
      bookmarkEvery: .seconds(2),
      windowFrames: 4, pageSize: 2, watchLifetime: .seconds(3) ... .seconds(8),
      commitRetryAfter: .milliseconds(200))
    watches.listEvery = .milliseconds(500)
    if design == .informers || design.isKarmada {
      (watches.habits, watches.writes) = (.informer, Self.writeLimit)
    }
    let controllers = ControllerSettings(
      workers: 3, processing: .milliseconds(1), limit: RateLimit(perSecond: 100, burst: 20),
      retry: RetryPolicy(base: .milliseconds(50), longest: .seconds(1)),
      callTimeout: .milliseconds(700))
    var setup = FederationSetup(
      design.strategy, clusterCount: count, watches: watches, agents: controllers)
    setup.gossip.interval = .milliseconds(100)
    setup.gossip.exchangePeriod = .seconds(2)
    setup.placement = hubSettings(of: count, controllers, tieSeed: tieSeed)
    (setup.sharesServices, setup.relaysServices) = (design.isKarmada, design.isKarmada)
    variation.apply(to: &setup)
    return setup
  }

  /// Returns the settings of the hub; nil if the design has none.
  private func hubSettings(
    of count: Int, _ controllers: ControllerSettings, tieSeed: UInt64
  ) -> HubSettings? {
    guard let slots = slots(of: count) else { return nil }
    let members = (1..<max(1, count)).map {
      ClusterProfile(id: ClusterID($0), name: "c\($0)", region: $0)
    }
    var hub = HubSettings(
      members: members, pushes: design.strategy.carrier == .push, controllers: controllers,
      seed: tieSeed
    )
    hub.placement.clusters = slots...slots
    (hub.startTime, hub.deletion) = (.milliseconds(700), design.deletion)
    for number in 0..<objects { hub.workloads[KeyID(UInt32(count + number))] = workload(number) }
    hub.tracksReadiness = design.tracksReadiness
    guard design.isKarmada else { return hub }
    hub.controllers.ownWrites = Self.writeLimit
    hub.health = HealthRule(
      hub.pushes ? .karmadaPush : .karmadaPull, evictAfter: .milliseconds(500))
    // A cluster is NotReady after 2 s without a heartbeat, or 1.5 s of failed probes.
    hub.health?.haste = 20
    hub.rules.removesFirst = true
    hub.rules.evictions = EvictionPace(workers: 3, pause: .milliseconds(100))
    (hub.rules.emptiesAfter, hub.rules.evictionLasts) = (.seconds(1), .seconds(2))
    return hub
  }

  /// Returns the number of member clusters that get each object, all but one; nil without a hub.
  func slots(of count: Int) -> Int? { design.strategy.hasHub ? max(1, count - 2) : nil }

  /// The objects of a trial with `count` clusters, under the same numbers everywhere. Every third
  /// is a secret, which the last cluster must not have. Where clusters hear of each other's
  /// services, there is one, too, which a hub does not run.
  func content(of count: Int) -> (catalogue: ObjectCatalogue, service: TrialService?) {
    var catalogue = ObjectCatalogue(clusterCount: count)
    let authority = design.strategy.hasHub ? ClusterID(0) : nil
    for number in 0..<objects {
      _ = catalogue.intern(
        ObjectKey(
          kind: number % 3 == 2 ? .secret : .configMap, namespace: "trial", name: "k\(number)",
          origin: authority ?? ClusterID(number % count)))
    }
    catalogue.share(
      .secret, onlyWith: ClusterSet((0..<max(1, count - 1)).map { ClusterID($0) }))
    let service =
      authority == nil || design.isKarmada
      ? TrialService(clusterCount: count, besides: authority, &catalogue) : nil
    return (catalogue, service)
  }
}
