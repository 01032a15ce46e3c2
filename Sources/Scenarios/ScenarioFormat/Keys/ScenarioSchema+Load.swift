import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimSimKernel

extension LoadPlan: ScenarioSection {
  static let defaults = LoadPlan(
    name: "", region: 0, target: .nearest, arrivals: .closed(clients: 1, think: .zero),
    mix: [Share(operation: .put, weight: 1)], keyCount: 1_000, keyChoice: .uniform, ownership: .own,
    valueSize: 256, timeout: nil, service: nil)
}

extension LoadShape: ScenarioSection {
  static let defaults = LoadShape()
}

extension ScenarioSchema {
  /// The resource kinds that a load can write. Service exports come from `services` instead.
  static let resources: [ResourceKind] = ResourceKind.allCases.filter { $0 != .serviceExport }

  /// Returns a count in words, such as "one key" or "2 keys".
  private static func countText(_ number: Int, _ noun: String) -> String {
    number == 1 ? "one \(noun)" : counted(number, noun)
  }

  static let loadKeys: KeyTable<LoadPlan> = KeyTable(
    "load", "a load", "A stream of operations that clients in one or more regions send.",
    [
      Key.manual(
        "name", .name, fallback: "the name of its operation, or \"mix\"",
        "The unique name of the load, which is the value of the `load` label in metrics."),
      Key.manual(
        "from", .either([.region, .list(.region, 1...256)]), required: true,
        "Where the clients are: a region, a list of regions, or \"everywhere\" for all regions."),
      Key.stored(
        "lostWithRegion", \.isLostWithRegion, .boolean,
        fallback: "true for the operations `lease`, `watch`, `resolve` and `call`, otherwise "
          + "false; false for the calls of the top-level `services`",
        "Whether the clients go down with their region in a region outage. If false, they keep "
          + "sending requests during the outage, as end users would."),
      Key.manual(
        "to", .cluster, fallback: "\"nearest\"",
        "The cluster that receives the requests, or \"nearest\" for the cluster with the member "
          + "nearest to the clients. Lease holders always use the hub or primary, if there is "
          + "one."),
      Key.stored(
        "members", \.memberChoice, .choice(),
        formerValues: [
          FormerValue(name: "inTurn", currentName: "roundRobin"),
          FormerValue(name: "own", currentName: "nearestOnly"),
        ], resolvedName: "member",
        "How clients choose an etcd member. `nearest` uses the nearest member that responds and "
          + "knows a leader. `roundRobin` rotates over all members that it can connect to, even "
          + "those without a leader, as clientv3 does. `nearestOnly` uses the nearest member even "
          + "when it is down, like an API server with one etcd endpoint. `leader` uses the current "
          + "leader."
      )
      .tuned(
        "nearest", for: .api, .latency, as: "clients that use the nearest member that responds",
        risk: "clientv3 needs a health check of your own for that."),
      Key.manual(
        "member", .reference("a member"),
        "The one etcd member that receives all requests of the load, as an alternative to "
          + "`members`."),
      Key.stored(
        "failover", \.failsOver, .boolean,
        "Whether clients switch to the nearest other cluster while their own is unavailable. "
          + "Requires `federation.conflicts`, which lets every cluster write every object."
      )
      .tuned("true", for: .api, as: "clients that fail over to another cluster"),
      Key.manual(
        "arrivals", .object(arrivals),
        "The rate of an open-loop load, in which operations start on schedule even if earlier ones "
          + "are still in flight. Either this or `clients` is required."),
      Key.manual(
        "clients", .integer(1...1_000_000),
        "The number of clients per region in a closed-loop load, in which each client waits for a "
          + "response before it starts its next operation."),
      Key.manual(
        "think", .duration(.instant), default: "0s",
        "The think time of a closed-loop client: the pause between a response and its next "
          + "operation."),
      Key.stored(
        "during", \.during, .optional(.interval, nilAs: "the whole run"), fallback: "the whole run",
        "The [start, end] interval in which the load starts operations, measured from the start of "
          + "the run."),
      Key.manual(
        "split", .boolean, default: .bool(false),
        "Whether `arrivals` or `clients` is a total that is divided among the regions in `from`, "
          + "instead of a value per region."),
      Key.manual(
        "operation", .choice(LoadPlan.Operation.allCases.map(\.rawValue)),
        fallback: quoted(LoadPlan.defaults.mix[0].operation.rawValue),
        "The operation that clients perform. Most are single etcd requests. `update` writes a key "
          + "with compare-and-swap, from its cached version until it succeeds, as an API server "
          + "does. With `lease` and `watch`, each client keeps a lease or a watch open. `resolve` "
          + "looks up a service, and `call` also sends a request to one of its endpoints."),
      Key.manual(
        "mix", .map(keys: "operations", .integer(1...1_000_000)),
        "Several operations with their relative weights, such as { \"put\": 1, "
          + "\"linearizableGet\": 3 }. Use it instead of `operation`."),
      Key.stored(
        "sequentialRequests", \.chain, .integer(1...1_000), formerly: ["chain"],
        "The number of requests in each operation. Each request is sent after the response to the "
          + "previous one."),
      Key.nested(
        "keys", \.self, keySpaceKeys,
        fallback: "\(LoadPlan.defaults.keyCount) keys per region, chosen uniformly",
        "The number of keys that the load uses, and how it chooses among them."),
      Key.stored(
        "objects", \.ownership, .choice(),
        "Which regions' objects the clients use. Each region has its own set of keys: `own` "
          + "selects that of the client's region, `others` those of the other regions, and `any` "
          + "all of them."),
      Key.stored(
        "resource", \.resource, .choice(resources),
        "The Kubernetes kind of the objects that the load reads and writes."),
      Key.stored(
        "namespace", \.namespace, .name,
        "The namespace of the objects that the load reads and writes."),
      Key.stored(
        "valueSize", \.valueSize, .size(1...16_000_000),
        "The size of each written value, in bytes."),
      Key.stored(
        "timeout", \.timeout,
        .optional(
          .duration(.wait),
          nilAs: "the member's request timeout and \(EtcdTiming.clientTimeoutMargin.compactText)"),
        fallback: "the cluster's `requestTimeout` plus \(EtcdTiming.clientTimeoutMargin.text), "
          + "or \(LoadPlan.endUserTimeout.text) for the calls of the top-level `services`",
        "The client timeout: how long a client waits for a response."
      )
      .tuned(
        "2s", for: .api, as: "the clients' request timeout",
        risk: "Slow requests then fail."),
      Key.stored(
        "retries", \.retries, .integer(0...10),
        "The number of times that a client repeats a `call` at once after an error or a timeout. "
          + "Each attempt has the whole `timeout`."
      )
      .tuned(
        "2", for: .calls, as: "retries in the clients",
        risk: "Retries add load, and calls must be safe to repeat."),
      Key.stored(
        "ignoreTTL", \.ignoresTimeToLive, .percentage,
        "The share of clients that ignore the TTL of a DNS answer, and keep their first address "
          + "for the whole run."
      )
      .tuned("0%", as: "clients that respect the TTL"),
      Key.stored(
        "connection", \.connection, .choice(),
        "How the users of a service in Kubernetes connect: with a `new` connection for each call, "
          + "an HTTP/1.1 `pool`, or HTTP/2 without or with pings. A kept connection stays with its "
          + "site and its pod until the protocol ends it, unless it ends at an anycast proxy."
      )
      .tuned("http2Pings", as: "HTTP/2 keepalive pings in the clients")
      .tuned(
        "new", as: "a new connection for each call", risk: "Each call then needs a handshake."),
      Key.stored(
        "connectionCount", \.connectionCount, .integer(1...100_000),
        "The number of connections that the users of each region keep to a service. Requires "
          + "`connection`."),
      Key.stored(
        "inCluster", \.isInCluster, .boolean,
        "Whether the callers of a service run inside the Kubernetes cluster of their region. They "
          + "then use no load balancer, and are lost with their region's nodes."),
      Key.stored(
        "objective", \.objective, .percentage,
        "The share of calls that should succeed. `client.call.downtime` is the time for which "
          + "fewer did."),
      Key.stored(
        "keepAlive", \.keepAlive,
        .optional(.duration(.wait), nilAs: "the first request that times out"),
        fallback: "the first timeout makes clients avoid the member; 40 s for watchers",
        flag: "etcd clientv3.Config DialKeepAliveTime plus DialKeepAliveTimeout",
        "The time after which clients close an unresponsive connection to a member. The Kubernetes "
          + "API server uses 40 s. With a value of up to a minute, they also close it 10 s after a "
          + "request that the host does not acknowledge. gRPC pings only after 10 s, so clients "
          + "need that long and half of a value below 20 s to leave a paused member."
      )
      .tuned("3s", for: .api),
      Key.nested(
        "txn", \.shape, txnKeys,
        fallback: countText(LoadShape.defaults.puts, "put") + " per transaction",
        "The settings of the `txn` operation."),
      Key.nested(
        "range", \.shape, rangeKeys, fallback: "all keys, without a limit",
        "The key range of the operations `linearizableRange`, `serializableRange`, `deleteRange` "
          + "and `watch`. In a federation without a hub, `deleteRange` removes only objects that "
          + "the client's cluster owns."),
      Key.nested(
        "lease", \.shape, leaseKeys,
        fallback: "a TTL of \(LoadShape.defaults.ttl.text) and "
          + "\(countText(LoadShape.defaults.leaseKeys, "key")) per lease",
        "The settings of the `lease` operation."),
      Key.nested("watch", \.shape, watchKeys, "The settings of the `watch` operation."),
      Key.stored(
        "service", \.service, .optional(.service),
        fallback: "all services on which no other depends, round robin",
        "The service that `resolve` and `call` operations use."),
      Key.stored(
        "request", \.request, .optional(.text), fallback: quoted(LoadPlan.defaultRequest),
        "The host and path that a `call` requests from an Ingress (a service with `routes`), such "
          + "as \"shop.example/cart\"."),
      Key.stored(
        "endpointCluster", \.endpointsIn, .optional(.cluster), fallback: "any cluster",
        formerly: ["in"],
        "Restricts `resolve` and `call` operations to the endpoints in this cluster, like the "
          + "per-cluster DNS names of a headless service."),
      Key.stored(
        "consistency", \.consistency, .optional(.choice()),
        fallback: "\"default\" for `resolve`, and \"stale\" for `call`",
        "The consistency mode of lookups with the federation presets `consul-wan` and `nomad`. "
          + "`default` needs the leader of each cluster that searches for the service. `stale` "
          + "lets any server answer, as Consul's DNS does. `consistent` also makes the leader "
          + "contact a majority."),
      Key.stored(
        "addresses", \.addresses, .optional(.integer(1...1_000_000)),
        fallback: "the value of `clients`, or \(LoadPlan.defaultAddressCount) with `arrivals`",
        "The number of client IP addresses that `call` operations come from, for a service with "
          + "`affinity`. Use 1 for clients behind a NAT gateway."),
      Key.stored(
        "manualEdit", \.isByHand, .boolean, formerly: ["byHand"],
        "Whether `put` and `delete` operations change the replicated copy in the client's cluster "
          + "directly, bypassing the cluster that owns the object. This causes drift."),
      Key.stored(
        "session", \.session, .optional(.choice()),
        fallback: "read-your-writes consistency is not tracked",
        formerValues: [FormerValue(name: "accept", currentName: "allowStale")],
        "How to handle a get that would return an older version than the load's clients in that "
          + "region have already read or written. `wait` waits for replication, `askOwner` "
          + "forwards the get to the cluster that owns the object, and `allowStale` returns the "
          + "older version and counts it."),
    ],
    resolvedOrder: [
      "name", "from", "to", "member", "failover", "arrivals", "during", "mix", "objects", "keys",
      "resource", "namespace", "valueSize", "timeout", "chain", "keepAlive", "service", "request",
      "in", "addresses", "byHand", "lostWithRegion", "session",
    ],
    derived: { load, resolved in
      [
        "name": .string(load.name), "from": resolved.region(load.region),
        "to": load.group.map(resolved.cluster) ?? "nearest", "member": resolved.member(of: load),
        "arrivals": load.arrivals.resolved, "addresses": .number(load.addressCount),
        "mix": .object(load.mix.map { ($0.operation.rawValue, .number($0.weight)) }),
      ]
    })

  static let arrivals: SchemaObject = SchemaObject(
    "arrivals", "the arrival settings", plural: "arrivals",
    "When the operations of an open-loop load start. It takes exactly one key. The first request "
      + "to etcd comes one interval after the start of the load.",
    [
      SchemaField(
        "poisson", .rate,
        "The mean rate per region of operations that start at random times (a Poisson process)."),
      SchemaField(
        "fixed", .rate, "The rate per region of operations that start at equal intervals."),
      SchemaField(
        "every", .duration(.between("1us", "1h")),
        "The fixed interval between the starts of two operations in each region."),
    ])

  static let keySpaceKeys: KeyTable<LoadPlan> = KeyTable(
    "keys", "the key settings", plural: "keys", "The keys that a load reads and writes.",
    [
      Key.stored(
        "count", \.keyCount, .integer(1...10_000_000),
        fallback: "{default}, or for `lease` the number of keys attached to leases",
        "The number of keys per client region."),
      Key.stored(
        "choice", \.keyChoice, .choice(),
        "How each operation chooses its key. `uniform` chooses at random, `zipf` chooses the nth "
          + "key with a probability proportional to 1/n, and `sequential` cycles through the keys "
          + "in order."),
      Key.stored(
        "exist", \.keysExist, .boolean,
        "Whether the keys already exist, fully replicated, when the run starts."),
    ])

  static let txnKeys: KeyTable<LoadShape> = KeyTable(
    "txn", "a transaction", "The transaction that each `txn` operation of a load sends.",
    [
      Key.stored(
        "puts", \.puts, .integer(1...1_000),
        "The number of consecutive keys that each transaction writes. Like etcd, the simulated "
          + "cluster rejects more than 128.")
    ])

  static let rangeKeys: KeyTable<LoadShape> = KeyTable(
    "range", "a range",
    "The key range of a range read, `deleteRange` or `watch`. It starts at the key chosen for the "
      + "operation.",
    [
      Key.stored(
        "keys", \.span, .optional(.integer(1...10_000_000), nilAs: "all"), fallback: "all keys",
        "The number of consecutive keys in the range, whether or not they exist."),
      Key.stored(
        "limit", \.limit, .integer(0...10_000_000), flag: "etcd clientv3.WithLimit",
        "The maximum number of keys that a range read returns; 0 means no limit."),
    ])

  static let leaseKeys: KeyTable<LoadShape> = KeyTable(
    "lease", "a lease",
    "The lease that each client of a `lease` load holds. The client sends a keepalive every third "
      + "of the TTL.",
    [
      Key.stored(
        "ttl", \.ttl, .duration(.between("1s", "24h")),
        "The time to live of the lease, in whole seconds. etcd raises it to at least 1.5 election "
          + "timeouts."
      )
      .tuned(
        "60s", times: 6, as: "the TTL of the lease",
        risk: "The keys of dead clients then stay longer."),
      Key.stored(
        "keys", \.leaseKeys, .integer(0...100_000), "The number of keys attached to each lease."),
      Key.stored(
        "abandonAt", \.abandonedAt, .optional(.duration(.instant), nilAs: "never"),
        fallback: "the clients live for the whole run",
        "The time at which the clients die without revoking their leases, which then expire."),
    ])

  static let watchKeys: KeyTable<LoadShape> = KeyTable(
    "watch", "a watch", plural: "watches",
    "The watch that each client of a `watch` load keeps open.",
    [
      Key.stored(
        "processing", \.processing, .duration(.instant),
        "The time that a client spends on each watch event before it reads the next one."),
      Key.stored(
        "progressEvery", \.progressEvery, .optional(.duration(.wait), nilAs: "never"),
        fallback: "no progress notifications", flag: "etcd --watch-progress-notify-interval",
        "The interval between progress notifications on an idle watch. etcd uses 10 minutes for "
          + "clients that request them."),
      Key.stored(
        "requireLeader", \.requiresLeader, .boolean, flag: "etcd clientv3.WithRequireLeader",
        "Whether a member cancels the watch when it has no leader. The Kubernetes API server "
          + "requests this."),
      Key.stored(
        "previousValue", \.wantsPrevious, .boolean, flag: "etcd clientv3.WithPrevKV",
        "Whether each watch event includes the previous value of the key."),
    ])
}

extension ValueFormat<LoadPlan.Stretch> {
  fileprivate static let interval = Self(
    type: .interval, read: { $2.interval($0, $1) },
    write: { interval, _ in .durations(interval.start, interval.end) })
}

extension LoadPlan.Arrivals {
  fileprivate var resolved: JSONNode {
    switch self {
    case .poisson(let gap): ["poisson": ["meanGap": .duration(gap)]]
    case .fixed(let gap): ["fixed": ["gap": .duration(gap)]]
    case .closed(let clients, let think): ["clients": .number(clients), "think": .duration(think)]
    }
  }
}

extension ResolvedPlan {
  /// Returns the member that receives the requests of `load`, or how its clients choose one.
  fileprivate func member(of load: LoadPlan) -> JSONNode {
    if let index = load.member { return load.group.map { member($0, index) } ?? .number(index) }
    return switch load.memberChoice {
    case .nearest: "the nearest that answers"
    case .inTurn: "all that answer, in turn"
    case .own: "the nearest only"
    case .leader: "the leader"
    }
  }
}
