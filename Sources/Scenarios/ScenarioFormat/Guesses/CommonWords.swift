/// The words that people try for the keys and values of a scenario. None of them is accepted; they
/// only lead to a better error.
enum CommonWords {
  /// Each key with the words that may mean it. A word means the first key that its object can take.
  private static let keys: KeyValuePairs<String, String> = [
    "title": "name scenario",
    "question": "description",
    "duration": "time length runtime runfor",
    "regions": "sites datacenters locations",
    "links": "latency latencies rtt rtts delay delays roundtrips connections link",
    "groups": "clusters cluster etcd group raft",
    "load": "workload workloads loads traffic clients requests",
    "services": "service",
    "faults": "failures outages chaos fault",
    "steps": "events actions script operations",
    "expect": "expectations assert asserts assertions checks slo slos thresholds limits",
    "do": "kind type action op operation",
    "kind": "type fault do action",
    "strategy": "type kind mode sync",
    "operation": "op type kind do action",
    "at": "start time after",
    "for": "duration length",
    "members": "nodes voters replicas placement",
    "heartbeat": "heartbeatinterval",
    "listEvery": "syncinterval pollinterval interval",
    "fixed": "constant",
    "poisson": "rate random",
    "timeout": "within deadline",
    "arrivals": "rate rps qps throughput persecond requestspersecond opspersecond",
    "clients": "concurrency users threads",
    "valueSize": "size payload",
    "rtt": "latency latencies delay ping roundtrip",
    "extra": "latency delay fsync by",
    "loss": "packetloss percent rate",
    "between": "regions pair link",
    "isolate": "region regions target cluster",
    "target": "member node region",
    "from": "region regions cluster group in on source origin client a",
    "group": "cluster region from in",
    "region": "target isolate",
    "to": "cluster group target destination b",
    "endpoints": "count replicas pods instances",
    "ready": "count replicas pods endpoints",
    "service": "name object",
    "object": "key name",
    "id": "name",
    "returns": "expect expected expects result",
    "stat": "percentile statistic",
    "below": "lt under lessthan",
    "atMost": "max lte",
    "above": "gt over",
    "atLeast": "min gte",
  ]

  private static let values: KeyValuePairs<String, String> = [
    "export": "register publish announce advertise expose",
    "withdraw": "deregister unregister unpublish unexport",
    "resolve": "discover lookup find",
    "put": "write writes set create update",
    "get": "read",
    "linearizableGet": "read reads get",
    "linkDelay": "latency delay slowlink",
    "linkLoss": "loss packetloss",
    "regionLoss": "outage regionoutage regiondown regionfailure",
    "partition": "isolate cut networkpartition",
    "crash": "kill stop",
    "hubPull": "hub hubandspoke hubspoke pull",
    "hubPush": "push",
    "peerWatch": "mesh fullmesh peer watch",
    "snapshotDiff": "poll polling",
  ]

  private static let metrics: KeyValuePairs<String, String> = [
    "write": "latency put writes putlatency",
    "read": "get reads getlatency",
    "okRatio": "availability uptime success",
    "downtime": "unavailability apidowntime",
    "sync": "synclatency replication propagation",
    "federation.discoveryLag": "discovery discoverylatency",
  ]

  static func keys(meantBy word: String) -> [String] { meanings(of: word, in: keys) }
  static func metrics(meantBy word: String) -> [String] { meanings(of: word, in: metrics) }
  static func values(meantBy word: String) -> [String] { meanings(of: word, in: values) }

  private static func meanings(of word: String, in table: KeyValuePairs<String, String>) -> [String]
  {
    let letters = word.lowercased().filter { $0 != "_" && $0 != "-" }
    // A key such as `latencyMs` has its unit in its name.
    let stem = letters.hasSuffix("ms") ? String(letters.dropLast(2)) : nil
    return table.filter { name, list in
      let words = list.split(separator: " ").map(String.init)
      return name == stem || words.contains { $0 == letters || $0 == stem }
    }.map(\.key)
  }
}
