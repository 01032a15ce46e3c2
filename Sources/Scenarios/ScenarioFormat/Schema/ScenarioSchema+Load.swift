import Federation
import Plans

extension ScenarioSchema {
  /// The kinds that clients write; services are exported by `services`.
  static let resources: [String] = ResourceKind.allCases.filter { $0 != .serviceExport }
    .map(\.rawValue)

  static let load = SchemaObject(
    "load", "a load", "A stream of operations that clients in one or more regions send.",
    [
      SchemaField(
        "name", .name, fallback: "the name of its operation, or \"mix\"",
        "The unique name of the load, which is the value of the `load` label in metrics."),
      SchemaField(
        "from", .either([region, .list(region, 1...256)]), required: true,
        "Where the clients are: a region, a list of regions, or \"everywhere\" for all regions."),
      SchemaField(
        "lostWithRegion", .boolean,
        fallback: "true for the operations `lease`, `watch`, `resolve` and `call`, otherwise false",
        "Whether the clients go down with their region in a region outage. If false, they keep "
          + "sending requests during the outage, as end users would."
      ),
      SchemaField(
        "to", .reference("a cluster"), fallback: "\"nearest\"",
        "The cluster that receives the requests, or \"nearest\" for the cluster with the member "
          + "nearest to the clients."
      ),
      SchemaField(
        "members", .choice(LoadPlan.MemberChoice.allCases.map(\.rawValue)),
        fallback: "\"nearest\"",
        formerValues: [
          FormerValue(name: "inTurn", currentName: "roundRobin"),
          FormerValue(name: "own", currentName: "nearestOnly"),
        ],
        "How clients choose an etcd member. `nearest` uses the nearest member that responds. "
          + "`roundRobin` rotates over all members that respond, as clientv3 does. `nearestOnly` "
          + "uses the nearest member even when it is down, like an API server with one etcd "
          + "endpoint. `leader` uses the current leader."
      ),
      SchemaField(
        "member", .reference("a member"),
        "The one etcd member that receives all requests of the load, as an alternative to "
          + "`members`."
      ),
      SchemaField(
        "failover", .boolean, fallback: "false",
        "Whether clients switch to the nearest other cluster while their own is unavailable. "
          + "Requires `federation.conflicts`, which lets every cluster write every object."
      ),
      SchemaField(
        "arrivals", .object(arrivals),
        "The rate of an open-loop load, in which operations start on schedule even if earlier ones "
          + "are still in flight. Either this or `clients` is required."
      ),
      SchemaField(
        "clients", .integer(1...1_000_000),
        "The number of clients per region in a closed-loop load, in which each client waits for a "
          + "response before it starts its next operation."
      ),
      SchemaField(
        "think", .duration(DurationRange.instant), fallback: "\"0s\"",
        "The think time of a closed-loop client: the pause between a response and its next "
          + "operation."
      ),
      SchemaField(
        "during", .pair(.duration(DurationRange.instant), .duration(DurationRange.instant)),
        fallback: "the whole run",
        "The [start, end] interval in which the load starts operations, measured from the start of "
          + "the run."
      ),
      SchemaField(
        "split", .boolean, fallback: "false",
        "Whether `arrivals` or `clients` is a total that is divided among the regions in `from`, "
          + "instead of a value per region."
      ),
      SchemaField(
        "operation", .choice(LoadPlan.Operation.allCases.map(\.rawValue)), fallback: "\"put\"",
        "The operation that clients perform. Most are single etcd requests. `update` reads a key "
          + "and writes it with compare-and-swap until it succeeds, as an API server does. With "
          + "`lease` and `watch`, each client keeps a lease or a watch open. `resolve` looks up a "
          + "service, and `call` also sends a request to one of its endpoints."
      ),
      SchemaField(
        "mix", .map(keys: "operations", .integer(1...1_000_000)),
        "Several operations with their relative weights, such as { \"put\": 1, "
          + "\"linearizableGet\": 3 }. Use it instead of `operation`."
      ),
      SchemaField(
        "sequentialRequests", .integer(1...1_000), fallback: "1", formerly: ["chain"],
        "The number of requests in each operation. Each request is sent after the response to the "
          + "previous one."
      ),
      SchemaField(
        "keys", .object(keys), fallback: "1000 keys per region, chosen uniformly",
        "The number of keys that the load uses, and how it chooses among them."),
      SchemaField(
        "objects", .choice(LoadPlan.Ownership.allCases.map(\.rawValue)), fallback: "\"own\"",
        "Which regions' objects the clients use. Each region has its own set of keys: `own` "
          + "selects that of the client's region, `others` those of the other regions, and `any` "
          + "all of them."
      ),
      SchemaField(
        "resource", .choice(resources), fallback: "\"ConfigMap\"",
        "The Kubernetes kind of the objects that the load reads and writes."),
      SchemaField(
        "namespace", .name, fallback: "\"default\"",
        "The namespace of the objects that the load reads and writes."),
      SchemaField(
        "valueSize", .size(1...16_000_000), fallback: "256",
        "The size of each written value, in bytes."),
      SchemaField(
        "timeout", .duration(DurationRange.wait),
        fallback: "the cluster's `requestTimeout` plus 2 s",
        "The client timeout: how long a client waits for a response."),
      SchemaField(
        "keepAlive", .duration(DurationRange.wait),
        fallback: "the connection is closed when a request times out",
        flag: "etcd clientv3.Config DialKeepAliveTime plus DialKeepAliveTimeout",
        "The time after which clients close an unresponsive connection to a member. The Kubernetes "
          + "API server uses 40 s."
      ),
      SchemaField(
        "txn", .object(txn), fallback: "one put per transaction",
        "The settings of the `txn` operation."),
      SchemaField(
        "range", .object(range), fallback: "all keys, without a limit",
        "The key range of the operations `linearizableRange`, `serializableRange`, `deleteRange` "
          + "and `watch`."
      ),
      SchemaField(
        "lease", .object(lease), fallback: "a TTL of 10 s and one key per lease",
        "The settings of the `lease` operation."),
      SchemaField("watch", .object(watch), "The settings of the `watch` operation."),
      SchemaField(
        "service", .reference("a service"), fallback: "all services, round robin",
        "The service that `resolve` and `call` operations use."),
      SchemaField(
        "request", .text, fallback: "\"/\"",
        "The host and path that a `call` requests from an Ingress (a service with `routes`), such "
          + "as \"shop.example/cart\"."
      ),
      SchemaField(
        "endpointCluster", .reference("a cluster"), fallback: "any cluster", formerly: ["in"],
        "Restricts `resolve` and `call` operations to the endpoints in this cluster, like the "
          + "per-cluster DNS names of a headless service."
      ),
      SchemaField(
        "addresses", .integer(1...1_000_000),
        fallback: "the value of `clients`, or 100 with `arrivals`",
        "The number of client IP addresses that `call` operations come from, for a service with "
          + "`affinity`. Use 1 for clients behind a NAT gateway."
      ),
      SchemaField(
        "manualEdit", .boolean, fallback: "false", formerly: ["byHand"],
        "Whether `put` and `delete` operations change the replicated copy in the client's cluster "
          + "directly, bypassing the cluster that owns the object. This causes drift."
      ),
      SchemaField(
        "session", .choice(LoadPlan.Session.allCases.map(\.rawValue)),
        fallback: "read-your-writes consistency is not tracked",
        formerValues: [FormerValue(name: "accept", currentName: "allowStale")],
        "How to handle a get that would return an older version than the load's clients in that "
          + "region have already read or written. `wait` waits for replication, `askOwner` "
          + "forwards the get to the cluster that owns the object, and `allowStale` returns the "
          + "older version and counts it."
      ),
    ])

  static let arrivals = SchemaObject(
    "arrivals", "the arrival settings", plural: "arrivals",
    "When the operations of an open-loop load start. It takes exactly one key.",
    [
      SchemaField(
        "poisson", .rate,
        "The mean rate per region of operations that start at random times (a Poisson process)."),
      SchemaField(
        "fixed", .rate, "The rate per region of operations that start at equal intervals."),
      SchemaField(
        "every", .duration(1_000...3_600_000_000_000),
        "The fixed interval between the starts of two operations in each region."),
    ])

  static let keys = SchemaObject(
    "keys", "the key settings", plural: "keys", "The keys that a load reads and writes.",
    [
      SchemaField(
        "count", .integer(1...10_000_000),
        fallback: "1000, or for `lease` the number of keys attached to leases",
        "The number of keys per client region."),
      SchemaField(
        "choice", .choice(LoadPlan.KeyChoice.allCases.map(\.rawValue)), fallback: "\"uniform\"",
        "How each operation chooses its key. `uniform` chooses at random, `zipf` chooses the nth "
          + "key with a probability proportional to 1/n, and `sequential` cycles through the keys "
          + "in order."
      ),
      SchemaField(
        "exist", .boolean, fallback: "false",
        "Whether the keys already exist, fully replicated, when the run starts."),
    ])
}
