import Federation
import Plans

extension ScenarioSchema {
  public static let federation = SchemaObject(
    "federation", "the federation", plural: "federations",
    "How clusters replicate objects to each other. Every cluster in `groups` takes part.",
    [
      SchemaField(
        "strategy", .choice(["none"] + FederationStrategy.allCases.map(\.rawValue)),
        fallback: fromPreset,
        "The replication strategy. With `peerWatch`, every cluster watches every other cluster. "
          + "With `broker`, one cluster relays all changes. With `snapshotDiff`, clusters fetch "
          + "full lists from each other. With `gossip`, they forward changes to random peers. "
          + "`naiveMirror` behaves like etcdctl make-mirror. With `hubPull` and `hubPush`, a hub "
          + "owns all objects, which agents in the member clusters pull or the hub pushes. `none` "
          + "turns replication off."
      ),
      SchemaField(
        "preset", .choice(FederationPreset.allCases.map(\.rawValue)),
        "A federation system, such as Karmada, whose defaults apply to the keys that are not set. "
          + "`fedsim list federations` describes each. Either this or `strategy` is required."
      ),
      SchemaField(
        "hub", .reference("a cluster"),
        fallback: "the first cluster; with `snapshotDiff`, none unless the preset has a primary",
        "The cluster that acts as the hub or broker. With `snapshotDiff`, it is the primary "
          + "cluster, which owns all objects."
      ),
      SchemaField(
        "placement", .object(placement), fallback: "every object goes to every member cluster",
        "The policy by which a hub places objects in member clusters."),
      SchemaField(
        "controllers", .object(controllers),
        "The concurrency, rate limits and retries of the controllers that replicate objects. "
          + "Without a hub, only `writes` applies."
      ),
      SchemaField(
        "health", .choice(FederationPlan.healthPresets.map(\.rawValue)),
        fallback: orPreset("no health checks"),
        "The health check by which a hub marks a member cluster NotReady. Each value uses the "
          + "probe or lease timing of the system that it is named after."
      ),
      SchemaField(
        "evictAfter", .either([.duration(DurationRange.instant), .choice(["never"])]),
        fallback: orPreset("\"never\""),
        flag: "\(placementPolicy).clusterTolerations[].tolerationSeconds",
        "The time from when the hub marks a member cluster NotReady until it moves the cluster's "
          + "workloads to other clusters. Requires `health`."
      ),
      SchemaField(
        "failbackAfter", .either([.duration(DurationRange.wait), .choice(["never"])]),
        fallback: orPreset("\"never\""),
        "How long a recovered member cluster must be healthy before the hub moves evicted "
          + "workloads back to it. Requires `evictAfter`."
      ),
      SchemaField(
        "fenceAfter", .either([.duration(DurationRange.wait), .choice(["never"])]),
        fallback: orPreset("\"never\""),
        "The time without contact with the hub after which a member cluster stops its workloads, "
          + "so that they never run in two clusters. Requires `hubPull` and a lease-based `health` "
          + "check, and must be longer than the lease renewal interval."
      ),
      SchemaField(
        "conflicts", .choice(ConflictRule.allCases.map(\.rawValue)),
        fallback: "only one cluster writes each object",
        "Lets every cluster write every object, and sets how concurrent updates are resolved. "
          + "`lastWriter` keeps the update with the latest timestamp, `fieldMerge` does so for "
          + "each field, and `keepBoth` keeps all versions until the next write. It cannot be used "
          + "with a hub."
      ),
      SchemaField(
        "clocksAhead", .map(keys: "clusters or regions", .duration(DurationRange.instant)),
        fallback: "all clocks are correct",
        "How far each cluster's clock is ahead of true time. Clocks timestamp service exports, "
          + "lease renewals and, with `conflicts`, updates. A cluster ignores an update while its "
          + "timestamp is more than 500 ms ahead of the local clock."
      ),
      SchemaField(
        "share", .list(.object(share), 0...10),
        "Rules that restrict which clusters receive which objects. Objects that match no rule can "
          + "go to any cluster, except Secrets, which are replicated only if a rule allows it."
      ),
      SchemaField(
        "services", .list(.object(service), 0...1_000),
        "The multi-cluster services, which clients in every cluster can resolve and call."),
      SchemaField(
        "endpointChoice", .choice(EndpointChoice.allCases.map(\.rawValue)),
        fallback: orPreset("\"nearest\"") + "; \"all\" for headless services",
        "Which endpoints of a service clients call. `nearest` uses the nearest cluster that has "
          + "endpoints, and `locality` the nearest such region. `localFirst` uses local endpoints "
          + "if there are any, and otherwise all remote ones. `all` uses all endpoints equally. "
          + "`ambassador` models a client-side proxy that calls the nearest endpoint, tries "
          + "another after 1 s, and ejects one after five consecutive failures."
      ),
      SchemaField(
        "staleEndpoints", .choice(FederationPlan.StaleEndpoints.allCases.map(\.rawValue)),
        fallback: orPreset("\"keep\""),
        "What happens to the service endpoints of an unreachable cluster. `keep` leaves them in "
          + "use, `withdraw` removes them unless the service has no others, and `withdrawAll` "
          + "always removes them."
      ),
      SchemaField(
        "nameTTL", .duration(DurationRange.instant), fallback: orPreset("\"5s\""),
        "The DNS TTL: how long clients cache the addresses of a service. It applies to headless "
          + "services, to services with `routes`, and to all services for clients in a region "
          + "without a cluster."
      ),
      SchemaField(
        "backoff", .object(backoff), fallback: orPreset("800 ms to 60 s"),
        "The exponential backoff before a broken watch on another cluster is reopened."),
      SchemaField(
        "batchLimit", .integer(1...10_000), fallback: "128", flag: "etcd --max-txn-ops",
        "The maximum number of replicated changes that a cluster writes in one etcd transaction."),
      SchemaField(
        "streamDeadAfter", .duration(DurationRange.wait), fallback: orPreset("\"45s\""),
        "The time after which an unresponsive watch on another cluster is considered broken: the "
          + "keepalive interval plus the keepalive timeout."
      ),
      SchemaField(
        "bookmarkEvery", .duration(DurationRange.wait), fallback: "\"60s\"",
        "The interval between bookmark events on an idle watch between clusters."),
      SchemaField(
        "compareEvery", .either([.duration(DurationRange.wait), .choice(["never"])]),
        fallback: orPreset("\"5m\""),
        "The anti-entropy interval: how often a cluster compares its copies with the originals, "
          + "and relists if they differ. It applies to `peerWatch` and `broker`."
      ),
      SchemaField(
        "watchers", .integer(1...100_000), fallback: "1",
        "The number of nodes in each cluster that open their own watch on every other cluster, as "
          + "in Cilium without KVStoreMesh. It applies to `peerWatch`."
      ),
      SchemaField(
        "listEvery", .duration(DurationRange.wait), fallback: orPreset("\"1s\""),
        "The minimum interval between two full lists that a cluster fetches from another. It "
          + "applies to `snapshotDiff`."
      ),
    ])

  private static let placementPolicy: String = "Karmada PropagationPolicy spec.placement"

  static let share = SchemaObject(
    "share", "a sharing rule", plural: "sharing rules",
    "Restricts the objects of a kind, of a namespace, or of both to certain clusters. It needs "
      + "`resource` or `namespace`.",
    [
      SchemaField(
        "resource", .choice(resources), fallback: "all kinds",
        "The Kubernetes kind that the sharing rule applies to."),
      SchemaField(
        "namespace", .name, fallback: "all namespaces",
        "The namespace that the sharing rule applies to."),
      SchemaField(
        "with", .list(.reference("a cluster"), 0...1_000), required: true,
        "The clusters that may receive the matching objects, in addition to the cluster that owns "
          + "each object."
      ),
    ])

  static let placement = SchemaObject(
    "placement", "a placement", "The policy by which a hub places objects in member clusters.",
    [
      SchemaField(
        "clusters", .integer(1...10_000), fallback: "all eligible member clusters",
        flag: "\(placementPolicy).spreadConstraints",
        "The number of member clusters that receive each object. They are chosen at random for "
          + "each object, except that the Karmada presets choose in name order."
      ),
      SchemaField(
        "regions", .integer(1...256), fallback: "no constraint",
        flag: "\(placementPolicy).spreadConstraints",
        "The number of regions across which each object's clusters are spread, if that many are "
          + "available."
      ),
      SchemaField(
        "wave", .integer(1...10_000), fallback: "all clusters at once",
        "The number of member clusters in each wave of a staged rollout. The next wave starts "
          + "after the current one has applied the change."
      ),
      SchemaField(
        "soak", .duration(DurationRange.instant), fallback: "\"0s\"",
        "The time to wait after one wave of a rollout has applied a change before the next wave "
          + "starts. Requires `wave`."
      ),
      SchemaField(
        "prefer", .list(.reference("a cluster"), 0...1_000),
        "The member clusters that the hub chooses first, in order of preference."),
      SchemaField(
        "only", .list(.reference("a cluster"), 1...1_000), fallback: "all member clusters",
        flag: "\(placementPolicy).clusterAffinity.clusterNames",
        "The only member clusters that are eligible to receive objects."),
      SchemaField(
        "labels", .map(keys: "names", .text),
        flag: "\(placementPolicy).clusterAffinity.labelSelector",
        "The labels that a member cluster must have to be eligible to receive objects."),
      SchemaField(
        "division", .choice(Workload.Division.allCases.map(\.rawValue)),
        fallback: orPreset("\"divided\""), flag: "\(placementPolicy).replicaScheduling",
        "How a service's `replicas` are distributed over the chosen clusters. `divided` splits "
          + "them by `weights`, `aggregated` packs them into as few clusters as `capacity` allows, "
          + "and `duplicated` runs the full number in each cluster."
      ),
      SchemaField(
        "weights", .map(keys: "clusters or regions", .integer(0...1_000_000)),
        fallback: "1 for each cluster",
        flag: "\(placementPolicy).replicaScheduling.weightPreference.staticWeightList",
        "Each member cluster's relative share of a service's replicas. It applies when `division` "
          + "is `divided`."
      ),
      SchemaField(
        "capacity", .map(keys: "clusters or regions", .integer(0...255)), fallback: "unlimited",
        formerly: ["room"],
        "The maximum number of pods of each service that a member cluster can run."),
      SchemaField(
        "deletion", .choice(DeletionPolicy.allCases.map(\.rawValue)),
        fallback: orPreset("\"background\""),
        "How deleting an object on the hub affects its copies in member clusters. `background` "
          + "deletes the object first and the copies afterward. `foreground` keeps the object, "
          + "with a finalizer, until the copies are deleted. `orphan` leaves the copies in place."
      ),
      SchemaField(
        "deletionGrace", .duration(DurationRange.instant), fallback: "unlimited",
        "The maximum time for which an unreachable member cluster can block a `foreground` "
          + "deletion."
      ),
      SchemaField(
        "correctDrift", .boolean, fallback: "true",
        "Whether manual edits to copies in member clusters are reverted to the hub's version. "
          + "Drift is never corrected when `deletion` is `orphan`."
      ),
      SchemaField(
        "overrides", .list(.object(override), 0...1_000),
        flag: "Karmada OverridePolicy spec.overrideRules",
        "Cluster-specific changes to objects, which are modeled only as additional bytes."),
    ])

  static let override = SchemaObject(
    "override", "an override", "A change that makes the copies in certain member clusters larger.",
    [
      SchemaField(
        "clusters", .list(.reference("a cluster"), 1...1_000), required: true,
        "The member clusters that the override applies to."),
      SchemaField(
        "extraBytes", .size(1...1_000_000), required: true, formerly: ["adds"],
        "The number of bytes that the override adds to each copy."),
    ])

  static let controllers = SchemaObject(
    "controllers", "the controller settings", plural: "controllers",
    "The concurrency, rate limits and retries of the controllers that replicate objects.",
    [
      SchemaField(
        "workers", .integer(1...10_000), fallback: orPreset("5"),
        flag: "karmada-controller-manager --concurrent-work-syncs",
        "The number of objects that each controller reconciles concurrently. Requires a hub."),
      SchemaField(
        "calls", .either([.rate, .choice(["unlimited"])]), fallback: orPreset("\"40/s\""),
        flag: "karmada-controller-manager --cluster-api-qps",
        "The rate limit on API requests between the hub and each member cluster."),
      SchemaField(
        "writes", .either([.rate, .choice(["unlimited"])]), fallback: orPreset("\"unlimited\""),
        flag: "karmada-controller-manager --kube-api-qps",
        "The rate limit on writes by controllers to their own cluster. All controllers of a hub "
          + "share one limit, and each agent that writes copies has its own."
      ),
      SchemaField(
        "retry", .object(retry), fallback: orPreset("50 ms to 30 s"),
        "The exponential backoff before a controller retries a failed request. Requires a hub."),
      SchemaField(
        "reportEvery", .duration(DurationRange.wait),
        fallback: orPreset("status is reported immediately"),
        "The interval at which agents poll for status changes to report to the hub, plus up to 90% "
          + "jitter. It applies to `hubPull`."
      ),
      SchemaField(
        "resetBackoffOnReconnect", .boolean, fallback: orPreset("true"),
        formerly: ["forgetFailures"],
        "Whether controllers reset their retry backoff when an unreachable cluster reconnects. "
          + "Requires a hub."
      ),
    ])

  static let backoff = SchemaObject(
    "backoff", "a backoff",
    "The delay before a broken watch is reopened. It doubles after each failed attempt.",
    [
      SchemaField(
        "min", .duration(DurationRange.wait), fallback: orPreset("\"800ms\""),
        "The delay before the first attempt to reopen a broken watch."),
      SchemaField(
        "max", .duration(DurationRange.wait), fallback: orPreset("\"60s\""),
        "The maximum delay between attempts to reopen a broken watch."),
    ])

  static let retry = SchemaObject(
    "retry", "a retry backoff", plural: "retry backoffs",
    "The delay before a controller retries a failed request. It doubles after each failure.",
    [
      SchemaField(
        "min", .duration(DurationRange.wait), fallback: orPreset("\"50ms\""),
        flag: "karmada-controller-manager --rate-limiter-base-delay",
        "The delay before a controller's first retry of a failed request."),
      SchemaField(
        "max", .duration(DurationRange.wait), fallback: orPreset("\"30s\""),
        flag: "karmada-controller-manager --rate-limiter-max-delay",
        "The maximum delay between a controller's retries of a failed request."),
    ])
}
