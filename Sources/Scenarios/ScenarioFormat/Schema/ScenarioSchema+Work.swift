import Federation
import Plans

extension ScenarioSchema {
  /// The kinds that clients write; services are exported by `services`.
  private static let resources = ResourceKind.allCases.filter { $0 != .serviceExport }
    .map(\.rawValue)

  static let load = SchemaObject(
    "load", "a load", "One stream of operations from each of its regions.",
    [
      SchemaField("name", .name, fallback: "its operation", "Unique among loads."),
      SchemaField(
        "from", .either([region, .list(region, 1...256)]), required: true,
        "The clients' region, several, or \"everywhere\"."),
      SchemaField(
        "lostWithRegion", .boolean,
        fallback: "false; true for `lease`, `watch`, `resolve` and `call`",
        "Whether its clients run in the region's data centres and are lost with them. People "
          + "outlive a data centre, and go without service."),
      SchemaField(
        "to", .reference("a group"), fallback: "\"nearest\"",
        "The group asked, or \"nearest\": the one with a member nearest to the client."),
      SchemaField(
        "members", .choice(LoadPlan.MemberChoice.allCases.map(\.rawValue)),
        fallback: "\"nearest\"",
        "The members that its clients ask: the nearest that answers, all that answer in turn, as "
          + "clientv3 does with several endpoints, the nearest alone, like an API server that "
          + "knows the one beside it, or whoever leads."),
      SchemaField(
        "member", .reference("a member"),
        "The one member that its clients ask, instead of `members`."),
      SchemaField(
        "failover", .boolean, fallback: "false",
        "Whether clients use the nearest other cluster while their own cannot serve them. It needs "
          + "a federation with `conflicts`, in which every cluster may write every object."),
      SchemaField(
        "arrivals", .object(arrivals), "Open loop: operations start whether or not others ended."),
      SchemaField(
        "clients", .integer(1...1_000_000),
        "Closed loop: so many clients, each waiting for its answer."),
      SchemaField(
        "think", .duration(DurationRange.instant), fallback: "\"0s\"",
        "Closed loop: pause between an answer and the next operation."),
      SchemaField(
        "during", .pair(.duration(DurationRange.instant), .duration(DurationRange.instant)),
        fallback: "the whole run", "When its operations start: a rush hour."),
      SchemaField(
        "split", .boolean, fallback: "false",
        "Whether the rate or the clients are divided among the regions, not given to each."),
      SchemaField(
        "operation", .choice(LoadPlan.Operation.allCases.map(\.rawValue)), fallback: "\"put\"",
        "What every operation is."),
      SchemaField(
        "mix", .map(keys: "operations", .integer(1...1_000_000)),
        "Several operations by weight, instead of `operation`."),
      SchemaField(
        "chain", .integer(1...1_000), fallback: "1",
        "Requests of which an operation consists, each sent when the one before is answered."),
      SchemaField("keys", .object(keys), "Which keys are used."),
      SchemaField(
        "objects", .choice(LoadPlan.Ownership.allCases.map(\.rawValue)), fallback: "\"own\"",
        "Whose keys: those of the client's own region, of the others, or any."),
      SchemaField(
        "resource", .choice(resources),
        fallback: "\"ConfigMap\"", "Kind of the objects."),
      SchemaField("namespace", .name, fallback: "\"default\"", "Where the objects are."),
      SchemaField(
        "valueSize", .size(1...16_000_000), fallback: "256", "Bytes of a written value."),
      SchemaField(
        "timeout", .duration(DurationRange.wait), fallback: "the group's requestTimeout and 2 s",
        "Longest that a client waits for an answer."),
      SchemaField(
        "keepAlive", .duration(DurationRange.wait), fallback: "the first request that times out",
        "When clients give up a connection on which nothing comes; API servers after 40 s."),
      SchemaField("txn", .object(txn), "What a `txn` is like."),
      SchemaField(
        "range", .object(range), "What a range, a `deleteRange` or a `watch` spans."),
      SchemaField("lease", .object(lease), "What a `lease` is like."),
      SchemaField("watch", .object(watch), "What a `watch` is like."),
      SchemaField(
        "service", .reference("a service"),
        "For `resolve` and `call`: the service meant; else all in turn."),
      SchemaField(
        "request", .text, fallback: "\"/\"",
        "For a `call` of a service with `routes`: host and path, \"shop.example/cart\" say."),
      SchemaField(
        "in", .reference("a group"),
        "For `resolve` and `call`: the cluster whose endpoints alone are meant (the pod names of a "
          + "headless service)."),
      SchemaField(
        "addresses", .integer(1...1_000_000), fallback: "`clients`, or 100 with `arrivals`",
        "For a `call` of a service with `affinity`: client addresses that calls come from, each of "
          + "which stays where it was served; 1 for clients behind one address."),
      SchemaField(
        "byHand", .boolean, fallback: "false",
        "For `put` and `delete`: whether clients change the copies in their own cluster, past the "
          + "objects' owner."),
      SchemaField(
        "session", .choice(LoadPlan.Session.allCases.map(\.rawValue)), fallback: "nobody looks",
        "What becomes of a get that would show less than the load's clients in the same region "
          + "have seen or written: it waits for the copy, goes on to the object's owner, or is "
          + "accepted and counted."),
    ])

  static let arrivals = SchemaObject(
    "arrivals", "arrivals", plural: "arrivals", "How operations start; exactly one key.",
    [
      SchemaField("poisson", .rate, "Exponential gaps of this mean rate, per region."),
      SchemaField("fixed", .rate, "Equal gaps at this rate, per region."),
      SchemaField("every", .duration(1_000...3_600_000_000_000), "Equal gaps of this length."),
    ])

  static let keys = SchemaObject(
    "keys", "keys", plural: "keys", "Which keys a load uses.",
    [
      SchemaField(
        "count", .integer(1...10_000_000), fallback: "1000", "Keys of each owning region."),
      SchemaField(
        "choice", .choice(LoadPlan.KeyChoice.allCases.map(\.rawValue)), fallback: "\"uniform\"",
        "How a key is picked."),
      SchemaField(
        "exist", .boolean, fallback: "false",
        "Whether they are there when the run begins, with copies wherever they belong."),
    ])

  public static let federation = SchemaObject(
    "federation", "the federation", plural: "federations",
    "How clusters exchange their objects; every group is a member cluster.",
    [
      SchemaField(
        "strategy", .choice(["none"] + FederationStrategy.allCases.map(\.rawValue)),
        fallback: "the preset's", "How they do it; see the gallery of scenarios."),
      SchemaField(
        "preset", .choice(FederationPreset.allCases.map(\.rawValue)),
        "A system whose defaults count for what is not said here."),
      SchemaField(
        "hub", .reference("a group"), fallback: "the first group",
        "The hub, or the broker. With `snapshotDiff` the primary, which then owns all objects; "
          + "without one each cluster has its own."),
      SchemaField(
        "placement", .object(placement), "With a hub: where each object goes beside the hub."),
      SchemaField(
        "controllers", .object(controllers),
        "How much is done at a time; without a hub, `writes` alone."),
      SchemaField(
        "health", .choice(FederationPlan.healthPresets.map(\.rawValue)), fallback: "nobody looks",
        "With a hub: whose rule tells that a member is gone."),
      SchemaField(
        "evictAfter", .either([.duration(DurationRange.instant), .choice(["never"])]),
        fallback: "\"never\", or the preset's",
        "With `health`: time from that verdict until the member's objects go elsewhere."),
      SchemaField(
        "failbackAfter", .either([.duration(DurationRange.wait), .choice(["never"])]),
        fallback: "\"never\", or the preset's",
        "With `evictAfter`: how long a lost member must have been back until it is given what it "
          + "would have, had it never been gone."),
      SchemaField(
        "fenceAfter", .either([.duration(DurationRange.wait), .choice(["never"])]),
        fallback: "\"never\", or the preset's",
        "With `health`: silence of the hub after which a member stops what it runs for it; to be "
          + "longer than the rule's signs of life are apart."),
      SchemaField(
        "conflicts", .choice(ConflictRule.allCases.map(\.rawValue)),
        fallback: "each object has one owner",
        "Without a hub: every cluster writes the same objects; what shows where updates cross."),
      SchemaField(
        "clocksAhead", .map(keys: "groups or regions", .duration(DurationRange.instant)),
        "How far clocks are ahead of true time: they stamp exports, the signs of life of members, "
          + "and updates of shared objects (`conflicts`), of which a cluster counts none that is "
          + "over 500 ms ahead of its own clock."),
      SchemaField(
        "share", .list(.object(share), 0...10),
        "What not every cluster may have; what is not named is everybody's."),
      SchemaField("services", .list(.object(service), 0...1_000), "Services exported to all."),
      SchemaField(
        "endpointChoice", .choice(EndpointChoice.allCases.map(\.rawValue)),
        fallback: "\"nearest\", or the preset's; all of `headless` services",
        "Which endpoints are called: of the nearest cluster that has any; of the own, else of all; "
          + "of the nearest region; all alike; or what a proxy beside the clients takes, which "
          + "calls the nearest, tries another after 1 s, and leaves out who failed five times."),
      SchemaField(
        "staleEndpoints", .choice(FederationPlan.StaleEndpoints.allCases.map(\.rawValue)),
        fallback: "\"keep\"",
        "Whether endpoints of a cluster that is not heard of are left out while there are others, "
          + "or always."),
      SchemaField(
        "nameTTL", .duration(DurationRange.instant), fallback: "\"5s\"",
        "How long clients keep the addresses behind a name (CoreDNS: 5 s): of `headless` services, "
          + "of those with `routes`, and all of them in regions without a cluster."),
      SchemaField(
        "backoff", .object(backoff), "Wait before a broken watch is opened again."),
      SchemaField(
        "batchLimit", .integer(1...10_000), fallback: "128",
        "Operations in one transaction of copies (etcd --max-txn-ops)."),
      SchemaField(
        "streamDeadAfter", .duration(DurationRange.wait), fallback: "\"45s\"",
        "How long a black-holed stream looks alive (keepalive 30 s and 15 s)."),
      SchemaField(
        "bookmarkEvery", .duration(DurationRange.wait), fallback: "\"60s\"",
        "How often an idle watch hears a bookmark."),
      SchemaField(
        "compareEvery", .either([.duration(DurationRange.wait), .choice(["never"])]),
        fallback: "\"5m\"",
        "With `peerWatch` and `broker`: how often copies are compared with their originals, and "
          + "listed anew if they differ (anti-entropy)."),
      SchemaField(
        "watchers", .integer(1...100_000), fallback: "1",
        "With `peerWatch`: how many nodes of a cluster watch every other one by themselves, and "
          + "are all sent the same (Cilium without KVStoreMesh)."),
      SchemaField(
        "listEvery", .duration(DurationRange.wait), fallback: "\"1s\", or the preset's",
        "With `snapshotDiff`: least time from one list to the next."),
    ])

  static let share = SchemaObject(
    "share", "a share",
    "Who may hold copies of a kind, of what is in a namespace, or of that kind there.",
    [
      SchemaField(
        "resource", .choice(resources), fallback: "all",
        "The kind."),
      SchemaField("namespace", .name, fallback: "all", "The namespace."),
      SchemaField(
        "with", .list(.reference("a group"), 0...1_000), required: true,
        "Clusters that may have copies, beside the owner of each object."),
    ])

  static let placement = SchemaObject(
    "placement", "a placement", "Which clusters get an object.",
    [
      SchemaField(
        "clusters", .integer(1...10_000), fallback: "all",
        "So many, drawn evenly, object by object; Karmada's presets take the first by name."),
      SchemaField(
        "regions", .integer(1...256), "Spread over so many regions, if so many are there."),
      SchemaField(
        "wave", .integer(1...10_000), fallback: "all",
        "A change goes to so many clusters at a time, to the next when these have it."),
      SchemaField(
        "soak", .duration(DurationRange.instant), fallback: "\"0s\"",
        "With `wave`: from when they have it until the next get it."),
      SchemaField(
        "prefer", .list(.reference("a group"), 0...1_000),
        "Clusters to take before others, in this order."),
      SchemaField(
        "only", .list(.reference("a group"), 1...1_000), fallback: "all",
        "Clusters that may be taken at all."),
      SchemaField(
        "labels", .map(keys: "names", .text), "Labels that a cluster must have to be taken."),
      SchemaField(
        "division", .choice(Workload.Division.allCases.map(\.rawValue)),
        fallback: "\"divided\", or the preset's",
        "What each cluster runs of a service's `replicas`: a part; as many as it has room for, on "
          + "as few clusters as will do; or all of them."),
      SchemaField(
        "weights", .map(keys: "groups or regions", .integer(0...1_000_000)), fallback: "1 each",
        "With `divided`: how many parts a cluster gets."),
      SchemaField(
        "room", .map(keys: "groups or regions", .integer(0...255)), fallback: "enough",
        "Pods of one service that a cluster has room for."),
      SchemaField(
        "deletion", .choice(DeletionPolicy.allCases.map(\.rawValue)),
        fallback: "\"background\"",
        "What goes when an object is deleted: itself, then its copies; its copies first (a "
          + "finalizer); or itself alone."),
      SchemaField(
        "deletionGrace", .duration(DurationRange.instant), fallback: "for ever",
        "With `foreground`: how long a member that does not answer can hold a deletion up."),
      SchemaField(
        "correctDrift", .boolean, fallback: "true",
        "Whether copies that somebody changed by hand are made again what the hub ordered; never "
          + "with `orphan`, where nobody can tell whose a copy is."),
      SchemaField(
        "overrides", .list(.object(override), 0...1_000),
        "What some clusters get beside what all get."),
    ])

  static let override = SchemaObject(
    "override", "an override", "A difference between an object and its copies in some clusters.",
    [
      SchemaField(
        "clusters", .list(.reference("a group"), 1...1_000), required: true, "Whose copies."),
      SchemaField(
        "adds", .size(1...1_000_000), required: true, "Bytes that their copies have more."),
    ])

  static let controllers = SchemaObject(
    "controllers", "controllers", plural: "controllers",
    "Karmada's defaults where nothing is said.",
    [
      SchemaField(
        "workers", .integer(1...10_000), fallback: "5",
        "Objects that a controller works on at once."),
      SchemaField(
        "calls", .either([.rate, .choice(["unlimited"])]), fallback: "\"40/s\"",
        "Most calls of one cluster to another."),
      SchemaField(
        "writes", .either([.rate, .choice(["unlimited"])]),
        fallback: "\"unlimited\", or the preset's",
        "Most writes into the store of their own cluster: of all controllers of the hub together, "
          + "and of each agent that writes copies."),
      SchemaField(
        "retry", .object(backoff), fallback: "50 ms to 30 s, or the preset's",
        "Wait before a call that failed is made again."),
      SchemaField(
        "reportEvery", .duration(DurationRange.wait), fallback: "at once, or the preset's",
        "With `hubPull`: how often members look what they have to report, each time up to 90 % "
          + "later."),
      SchemaField(
        "forgetFailures", .boolean, fallback: "true, or the preset's",
        "Whether a cluster's return ends these waits."),
    ])

  static let backoff = SchemaObject(
    "backoff", "a back-off", plural: "back-offs", "Doubling waits.",
    [
      SchemaField(
        "min", .duration(DurationRange.wait), fallback: "\"800ms\"", "The first wait."),
      SchemaField("max", .duration(DurationRange.wait), fallback: "\"60s\"", "The longest."),
    ])

  static let service = SchemaObject(
    "service", "a service",
    "A Service for all clusters: one of `endpoints`, `replicas`, `outside` and `externalName`.",
    [
      SchemaField("name", .name, required: true, "Unique with its namespace."),
      SchemaField("namespace", .name, fallback: "\"default\"", "Its namespace."),
      SchemaField(
        "endpoints", .map(keys: "groups or regions", .integer(0...100_000)),
        "Ready endpoints at the start, by exporting group."),
      SchemaField(
        "replicas", .integer(1...255),
        "With a hub: pods that it has its members run, as `placement` says (a Deployment)."),
      SchemaField(
        "startTime", .duration(DurationRange.wait), fallback: "\"5s\"",
        "With `replicas`: longest time from a pod's creation until it is ready, and five times the "
          + "shortest."),
      SchemaField(
        "ports", .map(keys: "groups or regions", .integer(1...65_535)), fallback: "80",
        "With `endpoints`: the number of its port in the clusters where it is another. All are "
          + "called on the port of the oldest export (KEP-1645), and who has another is left out."),
      SchemaField(
        "exportedAt", .map(keys: "groups or regions", .duration(DurationRange.instant)),
        fallback: "the start", "With `endpoints`: when a cluster exports it."),
      SchemaField(
        "volumes", .boolean, fallback: "false",
        "Whether the `replicas` keep data on volumes, and so stay where they are (a StatefulSet)."),
      SchemaField(
        "headless", .boolean, fallback: "false",
        "Whether its name stands for the addresses of its pods, which clients keep for `nameTTL`. "
          + "Else it has one address, which leads to whom the client's cluster knows."),
      SchemaField(
        "outside", .list(region, 1...256),
        "Regions with an address of it outside of all clusters, which nobody looks after."),
      SchemaField(
        "externalName", .reference("a service"), "The service that its name leads to."),
      SchemaField(
        "routes", .list(.object(route), 1...1_000),
        "With `endpoints`: these are an Ingress, and pass requests on to other services."),
      SchemaField(
        "affinity", .duration(DurationRange.wait), fallback: "none",
        "How long after their last call clients stay with the cluster that served them, as long as "
          + "a lookup names it, each client address by itself (Kubernetes' sessionAffinity "
          + "ClientIP: \"3h\")."),
    ])

  static let route = SchemaObject(
    "route", "a route", "Requests that an Ingress passes on. The best host counts, then the path.",
    [
      SchemaField(
        "host", .text, fallback: "any", "\"shop.example\", or \"*.example\" for one label more."),
      SchemaField(
        "path", .text, fallback: "\"/\"", "What the path begins with, element by element."),
      SchemaField("service", .reference("a service"), required: true, "Who gets them."),
    ])
}
