import Controllers
import Federation
import HostileWorld
import KeyValue
import SimKernel

/// The way in which the clusters of a trial are federated.
public struct FederationOptions: Sendable {
  public enum Strategy: String, CaseIterable, Sendable {
    case peerWatch, broker, hubPull, hubPush, snapshotDiff, gossip
    /// A hub whose objects stay until their copies are gone, and one whose copies stay.
    case finalizers, pushedFinalizers, orphans, pushedOrphans
    /// Mirrors that list after a silence and at their start; a hub and agents with the habits of
    /// Karmada's presets: they write at a limited rate, carry out each removal before they order
    /// anew, take objects off members that are silent, and pass services on.
    case informers, karmada, pushedKarmada
    /// Strategies with an injected fault, which break their promises.
    case forgetfulGossip, gullibleGossip, gulliblePush
    case naiveMirror, mirrorKeepsUnlisted, mirrorStopsWhenGone, mirrorRunsAhead
    /// Secrets go to everybody; clusters that are gone stay in the answers of a service; the export
    /// that came first has precedence, not the oldest.
    case secretsForAll, deadEndpoints, precedenceByArrival
    /// A cluster that did not answer three times is not written to again; or only long after it is
    /// back.
    case threeTries, lastingBackoff
    /// A hub that takes its cache for all there is; one that does not wait for its finalizers;
    /// agents that remove what was only let go.
    case trustsCache, hastyFinalizers, lostOrphans
    /// Mirrors that write how far they are, and then what they have come to.
    case halfTransactions
    /// Informers that keep what a later list does not have. A hub that takes objects off a member
    /// before others have them.
    case informersKeepGone, hastyMoves
    /// Of a hub like Karmada's: it drops what it may not write yet; it does not note signs of life,
    /// or takes nobody back; its members keep what is taken off them; it keeps services to itself.
    case droppedTurns, unwrittenLeases, givenUpForGood, keptOnReturn, hubKeepsServices
    /// A hub that knows no waves, loses a pod, or waits for the silent for ever; members that leave
    /// changed copies alone, or never stop; servers that take their time to send again.
    case wavesAtOnce, lostPod, endlessPatience, driftStays, neverFenced, lateResends
    /// A hub that lets no wave soak; agents that keep what a list of orders does not have.
    case noSoak, agentsKeepUnlisted
    /// A hub that calls as often as it likes, or numbers its calls anew in each life.
    case unlimitedCalls, numbersAnew

    /// The same without its fault; nil for those that have none.
    public var sound: Strategy? {
      switch self {
      case .peerWatch, .broker, .hubPull, .hubPush, .snapshotDiff, .gossip: nil
      case .finalizers, .pushedFinalizers, .orphans, .pushedOrphans: nil
      case .informers, .karmada, .pushedKarmada: nil
      case .trustsCache, .hastyMoves, .wavesAtOnce, .lostPod, .driftStays, .noSoak,
        .agentsKeepUnlisted:
        .hubPull
      case .endlessPatience, .neverFenced: .karmada
      case .informersKeepGone: .informers
      case .droppedTurns, .unwrittenLeases, .givenUpForGood, .keptOnReturn, .hubKeepsServices:
        .karmada
      case .hastyFinalizers: .finalizers
      case .lostOrphans: .orphans
      case .forgetfulGossip, .gullibleGossip: .gossip
      case .gulliblePush, .threeTries, .lastingBackoff, .unlimitedCalls, .numbersAnew: .hubPush
      case .naiveMirror, .mirrorKeepsUnlisted, .mirrorStopsWhenGone, .mirrorRunsAhead,
        .halfTransactions, .secretsForAll, .deadEndpoints, .precedenceByArrival, .lateResends:
        .peerWatch
      }
    }

    /// The fault in one line; nil for strategies without one.
    public var fault: String? {
      switch self {
      case .peerWatch, .broker, .hubPull, .hubPush, .snapshotDiff, .gossip, .finalizers,
        .pushedFinalizers, .orphans, .pushedOrphans, .informers, .karmada, .pushedKarmada:
        nil
      case .forgetfulGossip: "Tombstones expire before every cluster has received them."
      case .gullibleGossip: "A delayed gossip update overwrites a newer value."
      case .gulliblePush:
        "A delayed write from the hub overwrites a newer value in a member cluster."
      case .naiveMirror:
        "Like etcdctl make-mirror, the mirror misses deletions after a gap, cannot resume, and "
          + "stops silently."
      case .mirrorKeepsUnlisted: "A relist does not remove copies of objects that no longer exist."
      case .mirrorStopsWhenGone: "A mirror stops when the history that it needs has been compacted."
      case .mirrorRunsAhead:
        "A mirror records a source revision as replicated before its copies reflect it."
      case .secretsForAll: "Secrets are sent to every cluster, regardless of the sharing policy."
      case .deadEndpoints: "Service lookups keep returning endpoints of failed clusters."
      case .precedenceByArrival:
        "Conflicting ServiceExports are resolved by arrival order instead of by age."
      case .threeTries: "The hub stops retrying a write to a member cluster after three failures."
      case .lastingBackoff: "The hub stays in a long backoff after a member cluster has recovered."
      case .trustsCache: "After a restart, the hub treats its stale cache as complete."
      case .hastyFinalizers:
        "An object is deleted without waiting for its finalizer to remove the copies."
      case .lostOrphans: "Agents delete copies that the orphan policy should keep."
      case .halfTransactions:
        "A mirror commits its replication cursor first, and the copies in a separate transaction."
      case .informersKeepGone:
        "Informers that relist after a disconnect keep objects that were deleted in the meantime."
      case .hastyMoves:
        "The hub removes an object from a member cluster before another one has a copy."
      case .droppedTurns: "The hub drops rate-limited writes instead of delaying them."
      case .unwrittenLeases: "The hub does not store the lease renewals of member clusters."
      case .givenUpForGood: "An evicted member cluster is never marked Ready again."
      case .keptOnReturn: "Member clusters keep objects that the hub has removed from them."
      case .hubKeepsServices: "The hub does not propagate the services of member clusters."
      case .wavesAtOnce: "A rollout updates all member clusters at once instead of in waves."
      case .lostPod: "The hub schedules one pod fewer than the replica count."
      case .endlessPatience: "The hub never evicts an unreachable member cluster."
      case .driftStays: "Member clusters do not revert manual edits to their copies."
      case .neverFenced: "Member clusters keep running workloads when they should fence themselves."
      case .unlimitedCalls: "The hub ignores its rate limit for requests to member clusters."
      case .numbersAnew: "The hub reuses request IDs after a restart."
      case .noSoak: "A rollout starts the next wave without waiting for the soak time."
      case .agentsKeepUnlisted: "Agents keep copies whose Work objects are missing from a relist."
      case .lateResends: "Lost messages are resent only after several seconds."
      }
    }
    /// The number of all these in the catalogue.
    public static let faultID = "F"

    /// The way its objects travel, which gave the sound ones their names.
    var way: FederationStrategy {
      switch sound ?? self {
      case .finalizers, .orphans, .karmada: .hubPull
      case .pushedFinalizers, .pushedOrphans, .pushedKarmada: .hubPush
      case let strategy: FederationStrategy(rawValue: strategy.rawValue) ?? .peerWatch
      }
    }

    var deletion: DeletionPolicy {
      switch self {
      case .finalizers, .pushedFinalizers, .hastyFinalizers: .foreground
      case .orphans, .pushedOrphans, .lostOrphans: .orphan
      default: .background
      }
    }

    var habits: MirrorHabits {
      switch self {
      case .naiveMirror: .makeMirror
      case .mirrorKeepsUnlisted, .agentsKeepUnlisted: .keepsUnlisted
      case .mirrorStopsWhenGone: .stopsWhenGone
      case .mirrorRunsAhead: .cursorRunsAhead
      case .informers: .informer
      case .informersKeepGone: [.informer, .keepsUnlisted]
      default: isKarmada ? .informer : []
      }
    }

    /// Whether it has all that Karmada's presets have.
    var isKarmada: Bool { [.karmada, .pushedKarmada].contains(sound ?? self) }

    /// Whether its members put right what others change in their copies.
    var correctsDrift: Bool { way.hasHub && deletion != .orphan }
  }
  public var strategy: Strategy
  /// Objects there are; where each cluster has its own, they go round.
  public var objects = 6
  /// The time between two compactions. Each removes the history that is older than one such period.
  public var compactEvery = SimDuration.seconds(2)
  var variation = Variation()

  public init(_ strategy: Strategy) { self.strategy = strategy }

  /// The options that the clusters of `trial` have.
  func varied(by trial: Trial) -> FederationOptions {
    var options = self
    for word in trial.options { _ = options.variation.set(word.name, to: word.value) }
    return options
  }

  /// The pods of the object with this number; nil if it is only held.
  func workload(_ number: Int) -> Workload? {
    guard number < objects, let workload = variation.workload(number) else { return nil }
    return strategy.way.hasHub ? workload : nil
  }

  private static let writes = RateLimit(perSecond: 60, burst: 6)

  /// Waits are a fifteenth of those of real systems, as trials are short.
  var watches: PeerWatchSettings {
    var settings = PeerWatchSettings(
      batchLimit: 3, backoff: .milliseconds(100) ... .seconds(1), streamDeadAfter: .seconds(3),
      bookmarkEvery: .seconds(2), retransmit: .milliseconds(200) ... .seconds(1),
      windowFrames: 4, pageSize: 2, watchLifetime: .seconds(3) ... .seconds(8),
      commitRetryAfter: .milliseconds(200))
    settings.listEvery = .milliseconds(500)
    settings.habits = strategy.habits
    if strategy.habits.contains(.informer) { settings.writes = Self.writes }
    return settings
  }

  /// Returns the setup that the control plane of `cluster` believes in, among `count` clusters;
  /// `lot` breaks the ties of a hub.
  func setup(
    of count: Int, for cluster: ClusterID = ClusterID(0), lot: UInt64 = 0,
    withoutFault: Bool = false
  ) -> FederationSetup {
    let hub = ClusterID(0)
    let retry =
      strategy == .lastingBackoff
      ? RetryPolicy(base: .seconds(20), longest: .seconds(20))
      : RetryPolicy(
        base: .milliseconds(50), longest: .seconds(1),
        giveUpAfter: strategy == .threeTries ? 3 : nil)
    let controllers = ControllerSettings(
      workers: 3, processing: .milliseconds(1), limit: RateLimit(perSecond: 100, burst: 20),
      retry: retry,
      callTimeout: .milliseconds(700))
    let members = (1..<max(1, count)).map {
      ClusterProfile(
        id: ClusterID($0), name: "c\($0)", zone: Symbol($0), region: Symbol($0),
        provider: Symbol(0))
    }
    var placement = PlacementPolicy()
    if let places = slots(of: count) { placement.clusters = places...places }
    var setup = FederationSetup(
      strategy.way, center: hub, clusterCount: count, watches: watches, agents: controllers,
      placement: strategy.way.hasHub
        ? HubSettings(
          placement: placement, members: members, pushes: strategy.way == .hubPush,
          controllers: controllers)
        : nil)
    setup.gossip = GossipRule(interval: .milliseconds(100), exchangePeriod: .seconds(2))
    setup.placement?.seed = lot
    if strategy.isKarmada { actAsKarmada(&setup, isHub: cluster == hub) }
    setup.placement?.startTime = .milliseconds(700)
    let isUntold = strategy == .lostOrphans && cluster != hub
    setup.placement?.deletion = isUntold ? .background : strategy.deletion
    variation.apply(to: &setup)
    for number in 0..<objects {
      setup.placement?.workloads[KeyID(UInt32(count + number))] = workload(number)
    }
    if !withoutFault { plantFault(in: &setup) }
    return setup
  }

  private func plantFault(in setup: inout FederationSetup) {
    switch strategy {
    case .gullibleGossip, .gulliblePush: setup.isGullible = true
    case .forgetfulGossip: setup.tombstoneTTL = .milliseconds(400)
    case .hastyMoves: setup.placement?.rules.evictionLasts = .zero
    case .hastyFinalizers: setup.placement?.deletionGrace = .zero
    case .trustsCache: setup.placement?.trustsCache = true
    case .wavesAtOnce: setup.placement?.rollout = nil
    case .unlimitedCalls: setup.agents.limit = nil
    case .noSoak: setup.placement?.rollout?.soak = .zero
    case .lostPod: setup.placement?.workloads[KeyID(UInt32(setup.clusterCount))]?.replicas -= 1
    case .endlessPatience: setup.placement?.health?.evictAfter = nil
    case .driftStays: setup.placement?.correctsDrift = false
    case .neverFenced: setup.placement?.health?.fenceAfter = nil
    case .lateResends: setup.watches.retransmit = .seconds(2) ... .seconds(2)
    default: break
    }
  }

  private func actAsKarmada(_ setup: inout FederationSetup, isHub: Bool) {
    setup.sharesServices = true
    setup.relaysServices = !(strategy == .hubKeepsServices && isHub)
    setup.placement?.controllers.ownWrites = strategy == .droppedTurns ? nil : Self.writes
    setup.placement?.health = HealthRule(
      strategy.way == .hubPush ? .karmadaPush : .karmadaPull, evictAfter: .milliseconds(500))
    // Silence of 2 s, or probes that fail for 1.5 s.
    setup.placement?.health?.haste = 20
    setup.placement?.rules.removesFirst = true
    setup.placement?.rules.evictions = EvictionPace(workers: 3, pause: .milliseconds(100))
    setup.placement?.rules.emptiesAfter = .seconds(1)
    setup.placement?.rules.evictionLasts = .seconds(2)
  }

  /// What a hub may write where the subject itself sees to it, and drops the rest.
  var dropsBeyond: RateLimit? { strategy == .droppedTurns ? Self.writes : nil }

  /// Members that get each object, where there is a hub: all but one.
  func slots(of count: Int) -> Int? {
    strategy.way.hasHub ? max(1, count - 2) : nil
  }

  /// The objects of a trial with `count` clusters, under the same numbers everywhere. Every third
  /// is a secret, which the last cluster must not have. Where clusters hear of each other's
  /// services, there is one, too, which a hub does not run.
  func content(of count: Int) -> (catalogue: ObjectCatalogue, service: TrialService?) {
    var catalogue = ObjectCatalogue(clusterCount: count)
    let setup = setup(of: count)
    let authority = setup.authority
    for number in 0..<objects {
      _ = catalogue.intern(
        ObjectKey(
          kind: number % 3 == 2 ? .secret : .configMap, namespace: "trial", name: "k\(number)",
          origin: authority ?? ClusterID(number % count)))
    }
    catalogue.share(
      .secret, onlyWith: ClusterSet((0..<max(1, count - 1)).map { ClusterID($0) }))
    let service =
      authority == nil || setup.sharesServices
      ? TrialService(clusterCount: count, besides: authority, &catalogue) : nil
    return (catalogue, service)
  }
}
