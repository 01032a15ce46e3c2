import FedsimControllers
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimSimKernel

extension FederationPlan: ScenarioSection {
  static let defaults: FederationPlan = {
    var plan = FederationPlan(strategy: .peerWatch)
    plan.watches.backoff = PeerWatchSettings.informerBackoff
    plan.watches.compareEvery = .seconds(300)
    return plan
  }()
}

extension FederationPlan.Share: ScenarioSection {
  static let defaults = Self(resource: nil, namespace: nil, groups: [])
}

extension ControllerSettings: ScenarioSection {
  static let defaults = ControllerSettings()
}

extension ScenarioSchema {
  public static var federation: SchemaObject { federationKeys.object }

  private static let defaultFederation = FederationPlan.defaults

  static let federationKeys: KeyTable<FederationPlan> = KeyTable(
    "federation", "the federation", plural: "federations",
    "How clusters replicate objects to each other. Every cluster in `groups` takes part.",
    [
      Key.manual(
        "strategy", .choice(["none"] + FederationStrategy.allCases.map(\.rawValue)),
        fallback: fromPreset,
        "The replication strategy. "
          + FederationStrategy.allCases.map(\.summary).joined(separator: " ")
          + " `none` turns replication off."
      )
      .tuned(
        "peerWatch", for: .lag, as: "clusters that watch each other directly",
        risk: "Each cluster then needs access to all others."),
      Key.manual(
        "preset", .choice(FederationPreset.allCases.map(\.rawValue)),
        "A federation system, such as Karmada, whose defaults apply to the keys that are not set. "
          + "`fedsim list federations` describes each. Either this or `strategy` is required."),
      Key.stored(
        "hub", \.hub, .optional(.cluster),
        fallback: "the first cluster; with `snapshotDiff`, none unless the preset has a primary",
        "The cluster that acts as the hub or broker. With `snapshotDiff`, it is the primary "
          + "cluster, which owns all objects."),
      Key.nested(
        "placement", \.placement, placementKeys,
        fallback: "every object goes to every member cluster",
        "The policy by which a hub places objects in member clusters."),
      Key.nested(
        "controllers", \.controllers, controllersKeys,
        "The concurrency, rate limits and retries of the controllers that replicate objects. "
          + "Without a hub, only `writes` and `exports` apply."),
      Key.stored(
        "health", \.health.preset, .choice(FederationPlan.healthPresets),
        fallback: defaultTextUnlessPreset("no health checks"),
        "The health check by which a hub marks a member cluster NotReady. Each value uses the "
          + "probe or lease timing of the system that it is named after."),
      Key.stored(
        "evictAfter", \.health.evictAfter, .either(.duration(.instant), or: "never"),
        fallback: defaultTextUnlessPreset(),
        flag: "\(placementPolicy).clusterTolerations[].tolerationSeconds",
        "The time from when the hub marks a member cluster NotReady until it moves the cluster's "
          + "workloads to other clusters. Requires `health`."
      )
      .tuned(
        "30s", times: 0.1, for: .calls, .pods, as: "the hub's delay before a failover",
        risk: "A short partition then runs pods in two clusters."
      )
      .tuned(
        "never", as: "a hub that moves no pods", risk: "A lost cluster's pods then stay missing."),
      Key.stored(
        "failbackAfter", \.health.failbackAfter, .either(.duration(.wait), or: "never"),
        fallback: defaultTextUnlessPreset(),
        "How long a recovered member cluster must be healthy before the hub moves evicted "
          + "workloads back to it. Requires `evictAfter`."),
      Key.stored(
        "fenceAfter", \.health.fenceAfter, .either(.duration(.wait), or: "never"),
        fallback: defaultTextUnlessPreset(),
        "The time without contact with the hub after which a member cluster stops its workloads, "
          + "so that they never run in two clusters. Requires `hubPull` and a lease-based `health` "
          + "check, and must be longer than the lease renewal interval."),
      Key.stored(
        "conflicts", \.conflicts, .optional(.choice()),
        fallback: "only one cluster writes each object",
        "Lets every cluster write every object, and sets how concurrent updates are resolved. "
          + "`lastWriter` keeps the update with the latest timestamp, `fieldMerge` does so for "
          + "each field, and `keepBoth` keeps all versions until the next write. It cannot be used "
          + "with a hub."
      )
      .tuned(
        "keepBoth", as: "keeping both versions of a conflict",
        risk: "Readers then have to merge them."),
      Key.manual(
        "clocksAhead", .perCluster(.duration(.instant)), fallback: "all clocks are correct",
        "How far each cluster's clock is ahead of true time. Clocks timestamp service exports, "
          + "lease renewals and, with `conflicts`, updates. A cluster ignores an update while its "
          + "timestamp is more than 500 ms ahead of the local clock."),
      Key.manual(
        "share", .list(.object(shareKeys.object), 0...10),
        "Rules that restrict which clusters receive which objects. Objects that match no rule can "
          + "go to any cluster, except Secrets, which are replicated only if a rule allows it."),
      Key.manual(
        "services", .list(.object(serviceKeys.object), 0...1_000),
        "The multi-cluster services, which clients in every cluster can resolve and call."),
      Key.stored(
        "endpointChoice", \.endpointChoice, .choice(),
        fallback: defaultTextUnlessPreset()
          + "; \(quoted(defaultFederation.headlessChoice.rawValue)) for headless services",
        "Which endpoints of a service clients call. `nearest` uses the nearest cluster that has "
          + "endpoints, and `locality` the nearest such region. `localFirst` uses local endpoints "
          + "if there are any, and otherwise all remote ones. `all` uses all endpoints equally. "
          + "`ambassador` models a proxy with outlier detection, which calls the nearest cluster, "
          + "tries another after 1 s, and ejects one after five consecutive failures. In Istio, "
          + "that needs both a DestinationRule and a VirtualService."
      )
      .tuned("ambassador", for: .calls, as: "a proxy with retries and outlier detection")
      .tuned("all", for: .calls, as: "calls to the endpoints of all clusters")
      .tuned(
        "localFirst", for: .calls, .callLatency, as: "calls to local endpoints while there are any"
      )
      .tuned(
        "nearest", "locality", for: .calls, .callLatency, as: "calls to the nearest endpoints"),
      Key.stored(
        "staleEndpoints", \.staleEndpoints, .choice(), fallback: defaultTextUnlessPreset(),
        "What happens to the service endpoints of an unreachable cluster. `keep` leaves them in "
          + "use, `withdraw` removes them unless the service has no others, and `withdrawAll` "
          + "always removes them."
      )
      .tuned(
        "withdraw", as: "the health check of remote endpoints",
        risk: "A short partition then removes healthy endpoints."
      )
      .tuned(
        "withdraw", as: "the health check and the keepalive of remote endpoints",
        with: "federation.streamDeadAfter=10s",
        risk: "A short partition then removes healthy endpoints."
      )
      .tuned(
        "keep", as: "keeping the endpoints of an unreachable cluster",
        risk: "Calls then go on to a cluster that is really lost."),
      Key.stored(
        "nameTTL", \.nameTTL, .duration(.instant), fallback: defaultTextUnlessPreset(),
        "The DNS TTL: how long clients cache the addresses of a service. It applies to headless "
          + "services, to services with `routes`, and to all services for clients in a region "
          + "without a cluster."
      )
      .tuned(
        "5s", times: 0.1, as: "the TTL of the DNS records", risk: "It needs more DNS queries."),
      Key.manual(
        "backoff", .object(backoff),
        fallback: defaultTextUnlessPreset(defaultFederation.watches.backoff),
        "The exponential backoff before a broken watch on another cluster is reopened."),
      Key.stored(
        "batchLimit", \.watches.batchLimit, .integer(1...10_000), flag: "etcd --max-txn-ops",
        "The maximum number of replicated changes that a cluster writes in one etcd transaction."
      )
      .tuned("1024", times: 10),
      Key.stored(
        "streamDeadAfter", \.watches.streamDeadAfter, .duration(.wait),
        fallback: defaultTextUnlessPreset(),
        "The time after which an unresponsive watch on another cluster is considered broken: the "
          + "keepalive interval plus the keepalive timeout."
      )
      .tuned("10s", times: 0.25, as: "the watch's keepalive"),
      Key.stored(
        "bookmarkEvery", \.watches.bookmarkEvery, .duration(.wait),
        "The interval between bookmark events on an idle watch between clusters."),
      Key.stored(
        "compareEvery", \.watches.compareEvery, .either(.duration(.wait), or: "never"),
        fallback: defaultTextUnlessPreset(),
        "The anti-entropy interval: how often a cluster compares its copies with the originals, "
          + "and relists if they differ. It applies to `peerWatch` and `broker`."),
      Key.stored(
        "watchers", \.watchers, .integer(1...100_000),
        "The number of nodes in each cluster that open their own watch on every other cluster, as "
          + "in Cilium without KVStoreMesh. It applies to `peerWatch`."),
      Key.stored(
        "listEvery", \.watches.listEvery, .duration(.wait), fallback: defaultTextUnlessPreset(),
        "The minimum interval between two full lists that a cluster fetches from another. It "
          + "applies to `snapshotDiff`."
      )
      .tuned("1s", times: 0.1, as: "the interval between lists", risk: moreAPILoad),
      Key.manual(
        "mirrorBeside", .choice(["destination", "source"]), default: "destination",
        "The cluster beside which make-mirror runs. Beside the source, it copies one revision per "
          + "round trip, and exits when a write gets no response. It applies to `naiveMirror`."
      )
      .tuned("destination", as: "make-mirror beside its destination"),
      Key.manual(
        "restartAfter", .either([.duration(.wait), .choice(["never"])]), default: "never",
        "The time after which a make-mirror that has exited is started again. It then copies all "
          + "keys, but leaves those that were deleted meanwhile. It applies to `naiveMirror`."
      )
      .tuned("5s", times: 0.1, as: "a supervisor that restarts make-mirror"),
    ],
    resolvedOrder: [
      "preset", "strategy", "hub", "placement", "controllers", "health", "evictAfter",
      "evictUnreadyAfter", "failbackAfter", "fenceAfter", "conflicts", "clocksAhead", "share",
      "watchers", "batchLimit", "copiesPerSecond", "backoff", "streamDeadAfter", "bookmarkEvery",
      "listEvery", "compareEvery", "endpointChoice", "headlessChoice", "staleEndpoints", "nameTTL",
    ],
    derived: { $1.derivedValues(of: $0) })

  static let shareKeys: KeyTable<FederationPlan.Share> = KeyTable(
    "share", "a sharing rule", plural: "sharing rules",
    "Restricts the objects of a kind, of a namespace, or of both to certain clusters. It needs "
      + "`resource` or `namespace`.",
    [
      Key.stored(
        "resource", \.resource, .optional(.choice(resources), nilAs: "all"), fallback: "all kinds",
        "The Kubernetes kind that the sharing rule applies to."),
      Key.stored(
        "namespace", \.namespace, .optional(.name, nilAs: "all"), fallback: "all namespaces",
        "The namespace that the sharing rule applies to."),
      Key.manual(
        "with", .list(.cluster, 0...1_000), required: true,
        "The clusters that may receive the matching objects, in addition to the cluster that owns "
          + "each object."),
    ],
    resolvedOrder: ["resource", "namespace"],
    derived: { share, resolved in ["with": .array(share.groups.map(resolved.cluster))] })

  static let controllersKeys: KeyTable<ControllerSettings> = KeyTable(
    "controllers", "the controller settings", plural: "controllers",
    "The concurrency, rate limits and retries of the controllers that replicate objects.",
    [
      Key.stored(
        "workers", \.workers, .integer(1...10_000), fallback: defaultTextUnlessPreset(),
        flag: "karmada-controller-manager --concurrent-work-syncs",
        "The number of objects that each controller reconciles concurrently. Requires a hub."
      )
      .tuned("50", times: 10, for: .lag, as: "the number of the hub's workers", risk: moreAPILoad),
      Key.stored(
        "calls", \.limit, .either(.rate, or: "unlimited"), fallback: defaultTextUnlessPreset(),
        flag: "karmada-controller-manager --cluster-api-qps", resolvedName: "callsPerSecond",
        "The rate limit on API requests between the hub and each member cluster."
      )
      .tuned("500/s", for: .lag, as: "the rate limit on calls between clusters", risk: moreAPILoad),
      Key.stored(
        "writes", \.ownWrites, .either(.rate, or: "unlimited"), fallback: defaultTextUnlessPreset(),
        flag: "karmada-controller-manager --kube-api-qps", resolvedName: "writesPerSecond",
        "The rate limit on writes by controllers to their own cluster. All controllers of a hub "
          + "share one limit, and each agent that writes copies has its own (see `agentWrites`)."
      )
      .tuned(
        "500/s", for: .lag, as: "the rate limit on the controllers' writes", risk: moreAPILoad),
      Key.manual(
        "agentWrites", .either([.rate, .choice(["unlimited"])]), fallback: "the value of `writes`",
        flag: "karmada-agent --cluster-api-qps",
        "The rate limit on each agent's calls to its own cluster, if it differs from the hub's. It "
          + "applies to `hubPull`."
      )
      .tuned("500/s", as: "the rate limit of each agent", risk: moreAPILoad),
      Key.stored(
        "exports", \.exports, .either(.rate, or: "unlimited"), fallback: defaultTextUnlessPreset(),
        resolvedName: "exportsPerSecond",
        "The rate limit on the calls that take changes from one cluster to another, in a "
          + "federation without a hub. A preset's card says how many calls a change takes."
      )
      .tuned("500/s", for: .lag, as: "the exporter's client rate limit", risk: moreAPILoad),
      Key.manual(
        "retry", .object(retry), fallback: defaultTextUnlessPreset(defaultRetry),
        "The exponential backoff before a controller retries a failed request. Requires a hub."),
      Key.stored(
        "reportEvery", \.reportEvery, .optional(.duration(.wait), nilAs: "at once"),
        fallback: defaultTextUnlessPreset("status is reported immediately"),
        "The interval at which agents poll for status changes to report to the hub, plus up to 90% "
          + "jitter. It applies to `hubPull`."
      )
      .tuned("1s", as: "the interval between the agents' reports", risk: moreAPILoad),
      Key.stored(
        "electAtHub", \.electsAtHub, .boolean, fallback: defaultTextUnlessPreset(),
        flag: "karmada-agent --leader-elect",
        "Whether each agent keeps its leader election Lease at the hub. It then exits 10 to 12 s "
          + "after it loses the hub, and restarts with the kubelet's backoff. It applies to "
          + "`hubPull`."
      )
      .tuned("false", as: "agents without leader election"),
      Key.stored(
        "resetBackoffOnReconnect", \.retry.resetsOnReconnect, .boolean,
        fallback: defaultTextUnlessPreset(),
        formerly: ["forgetFailures"],
        "Whether controllers reset their retry backoff when an unreachable cluster reconnects. "
          + "Requires a hub."),
    ],
    resolvedOrder: [
      "workers", "callsPerSecond", "burst", "writesPerSecond", "reportEvery", "retry",
    ],
    derived: { controllers, _ in
      [
        "burst": .number(controllers.limit?.burst),
        "retry": .durations(controllers.retry.base, controllers.retry.longest),
      ]
    })

  static let backoff: SchemaObject = SchemaObject(
    "backoff", "a backoff",
    "The delay before a broken watch is reopened. It doubles after each failed attempt.",
    [
      SchemaField(
        "min", .duration(.wait),
        fallback: defaultTextUnlessPreset(defaultFederation.watches.backoff.lowerBound),
        "The delay before the first attempt to reopen a broken watch."),
      SchemaField(
        "max", .duration(.wait),
        fallback: defaultTextUnlessPreset(defaultFederation.watches.backoff.upperBound),
        "The maximum delay between attempts to reopen a broken watch."
      )
      .tuned("5s", times: 0.1, as: "the watch's longest backoff", risk: moreAPILoad),
    ])

  private static let defaultRetry =
    ControllerSettings.defaults.retry.base...ControllerSettings.defaults.retry.longest

  static let retry: SchemaObject = SchemaObject(
    "retry", "a retry backoff", plural: "retry backoffs",
    "The delay before a controller retries a failed request. It doubles after each failure.",
    [
      SchemaField(
        "min", .duration(.wait), fallback: defaultTextUnlessPreset(defaultRetry.lowerBound),
        flag: "karmada-controller-manager --rate-limiter-base-delay",
        "The delay before a controller's first retry of a failed request."),
      SchemaField(
        "max", .duration(.wait), fallback: defaultTextUnlessPreset(defaultRetry.upperBound),
        flag: "karmada-controller-manager --rate-limiter-max-delay",
        "The maximum delay between a controller's retries of a failed request."
      )
      .tuned("5s", as: "the longest backoff after a failed call", risk: moreAPILoad),
    ])
}

extension ValueFormat<RateLimit> {
  static let rate = Self(
    type: .rate, read: { $2.rateLimit($0, $1) },
    write: { limit, _ in .verbatim(limit.perSecondText) },
    literal: { quoted("\($0.perSecondText)/s") })
}

extension ResolvedPlan {
  /// Returns the values that presets and manual keys set, and null for keys that do not apply.
  fileprivate func derivedValues(of federation: FederationPlan) -> JSONNode {
    let (strategy, health, watches) = (federation.strategy, federation.health, federation.watches)
    let evictUnreadyAfter = health.evictUnreadyAfter ?? health.evictAfter
    var values: JSONNode = [
      "preset": .string(federation.system.name), "strategy": .string(strategy.rawValue),
      "evictUnreadyAfter": evictUnreadyAfter.map(JSONNode.duration) ?? "never",
      "clocksAhead": .object(
        federation.clocksAhead.map { (plan.groups[$0.group].name, .duration($0.by)) }),
      "share": list(ScenarioSchema.shareKeys, federation.shares),
      "copiesPerSecond": watches.writes.map { .verbatim($0.perSecondText) } ?? "unlimited",
      "backoff": .durations(watches.backoff.lowerBound, watches.backoff.upperBound),
      "headlessChoice": .string(federation.headlessChoice.rawValue),
      "services": list(ScenarioSchema.serviceKeys, federation.services),
    ]
    if let process = watches.process {
      values += [
        "mirrorBeside": process.isBesideSource ? "source" : "destination",
        "restartAfter": process.restartAfter.map(JSONNode.duration) ?? "never",
      ]
    }
    if strategy.hasCenter { values += ["hub": cluster(federation.center)] }
    if !strategy.hasHub { values += ["placement": .null, "controllers": .null] }
    if health.preset == .none { values += ["health": .null] }
    if strategy.carrier != .list, watches.listEvery == FederationPlan.defaults.watches.listEvery {
      values += ["listEvery": .null]
    }
    return values
  }
}

extension FederationStrategy {
  /// The sentence on this strategy in the reference of keys.
  fileprivate var summary: String {
    switch self {
    case .peerWatch: "With `peerWatch`, every cluster watches every other cluster."
    case .broker: "With `broker`, one cluster relays all changes."
    case .snapshotDiff: "With `snapshotDiff`, clusters fetch full lists from each other."
    case .gossip: "With `gossip`, they forward changes to random peers."
    case .naiveMirror: "`naiveMirror` behaves like etcdctl make-mirror."
    case .hubPull: "With `hubPull`, a hub owns all objects, which agents in its members pull."
    case .hubPush: "With `hubPush`, that hub pushes them."
    }
  }
}
