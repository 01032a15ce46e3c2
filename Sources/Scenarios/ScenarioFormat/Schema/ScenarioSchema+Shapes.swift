import Plans

extension ScenarioSchema {
  static let txn = SchemaObject(
    "txn", "a transaction", "The transaction that each `txn` operation of a load sends.",
    [
      SchemaField(
        "puts", .integer(1...1_000), fallback: "1",
        "The number of consecutive keys that each transaction writes. Like etcd, the simulated "
          + "cluster rejects more than 128."
      )
    ])

  static let range = SchemaObject(
    "range", "a range",
    "The key range of a range read, `deleteRange` or `watch`. It starts at the key chosen for the "
      + "operation.",
    [
      SchemaField(
        "keys", .integer(1...10_000_000), fallback: "all keys",
        "The number of consecutive keys in the range, whether or not they exist."),
      SchemaField(
        "limit", .integer(0...10_000_000), fallback: "0", flag: "etcd clientv3.WithLimit",
        "The maximum number of keys that a range read returns; 0 means no limit."),
    ])

  static let lease = SchemaObject(
    "lease", "a lease",
    "The lease that each client of a `lease` load holds. The client sends a keepalive every third "
      + "of the TTL.",
    [
      SchemaField(
        "ttl", .duration(1_000_000_000...86_400_000_000_000), fallback: "\"10s\"",
        "The time to live of the lease, in whole seconds. etcd raises it to at least 1.5 election "
          + "timeouts."
      ),
      SchemaField(
        "keys", .integer(0...100_000), fallback: "1", "The number of keys attached to each lease."),
    ])

  static let watch = SchemaObject(
    "watch", "a watch", plural: "watches",
    "The watch that each client of a `watch` load keeps open.",
    [
      SchemaField(
        "processing", .duration(DurationRange.instant), fallback: "\"0s\"",
        "The time that a client spends on each watch event before it reads the next one."),
      SchemaField(
        "progressEvery", .duration(DurationRange.wait), fallback: "no progress notifications",
        flag: "etcd --watch-progress-notify-interval",
        "The interval between progress notifications on an idle watch. etcd uses 10 minutes for "
          + "clients that request them."
      ),
      SchemaField(
        "requireLeader", .boolean, fallback: "true", flag: "etcd clientv3.WithRequireLeader",
        "Whether a member cancels the watch when it has no leader. The Kubernetes API server "
          + "requests this."
      ),
      SchemaField(
        "previousValue", .boolean, fallback: "false", flag: "etcd clientv3.WithPrevKV",
        "Whether each watch event includes the previous value of the key."),
    ])
}
