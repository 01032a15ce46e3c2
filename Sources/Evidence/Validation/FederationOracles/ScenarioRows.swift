import FedsimExperiments
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

extension FederationOracle {
  /// Returns the rows that measure presets in complete runs. Each uses one run per 125 `samples`.
  public static func conduct(seed: UInt64, samples: Int) -> [OracleRow] {
    let all: [[ScenarioCheck]] = [
      ScenarioCheck.replication, ScenarioCheck.detection, ScenarioCheck.evictions,
      ScenarioCheck.placement, ScenarioCheck.discovery,
    ]
    return all.joined().map { $0.runAndCompare(seed: seed, runs: max(1, samples / 125)) }
  }
}

extension ScenarioCheck {
  private static let immediateEviction = #""evictAfter": "0s""#
  private static let onlyInA = #""placement": { "only": ["a"] }"#
  private static let onePod = serviceJSON(#""replicas": 1"#)
  private static let fourEndpoints = #""endpoints": { "a": 1, "b": 3 }"#
  private static let endpointRemoval = PresetScenario.Fault(
    json: #""at": "21s", "kind": "endpoints", "service": "s", "group": "b", "ready": 0"#)

  private static func serviceJSON(_ keys: String) -> String {
    #""services": [{ "name": "s", \#(keys) }]"#
  }

  /// Returns a load of calls to the service from `region`.
  private static func callLoadJSON(_ rate: String, from region: String = "a") -> String {
    #""from": "\#(region)", "arrivals": { "fixed": "\#(rate)" }, "#
      + #""operation": "call", "service": "s", "timeout": "1s""#
  }

  private static func singleClusterPlacementJSON(_ division: String) -> String {
    #""placement": { "clusters": 1, "prefer": ["a"], "division": "\#(division)" }"#
  }

  /// Returns a load of `count` writes within one second.
  private static func writeBurstJSON(_ count: Int) -> String {
    #""from": "hub", "arrivals": { "fixed": "\#(count)/s" }, "during": ["10s", "11s"]"#
  }

  /// Exactly 100 updates of different objects. `writeBurstJSON(100)` makes 99, because the end of
  /// `during` is excluded, and two of its random keys can be the same.
  private static let hundredUpdatesJSON: String =
    #""from": "hub", "arrivals": { "fixed": "100/s" }, "during": ["10s", "11005ms"], "#
    + #""keys": { "count": 100000, "choice": "sequential" }"#

  private static let manyKeys = #", "keys": { "count": 100000 }"#

  /// Checks how long a reconnected agent needs for 300 Works that were created within one second.
  private static func backlogDrainCheck(
    _ preset: String, callsEach: Int, rate: Double, burst most: Double, source: String
  ) -> Self {
    let time = (Double(300 * callsEach) - most) / rate
    return Self(
      "time for an agent to apply a backlog of 300 objects: " + preset, time...time + 1.1,
      mean: time + 0.8,
      "s",
      rule:
        "(300 x \(callsEach) calls - \(Int(most))) / \(Int(rate)) s, plus most of the second over "
        + "which the Work objects were created",
      source: source,
      .init(
        preset: preset, keys: [onlyInA], load: writeBurstJSON(300) + manyKeys,
        faults: [.partition("a", for: 50, at: 8)], seconds: 100)
    ) { $0.metricValue(.syncLag, .max) - $0.metricValue(.syncLag, .min) }
  }

  /// Checks that a partition of `seconds` causes `count` relists.
  private static func relistCountCheck(
    _ count: Double, _ preset: String, after name: String, seconds: Int, runFor duration: Int,
    rule: String, source: String
  ) -> Self {
    Self(
      "relists after \(name): \(preset)", count...count, "lists", rule: rule, source: source,
      .init(preset: preset, faults: [.partition("a", for: seconds)], seconds: duration)
    ) { $0.metricValue(.federationResyncs) }
  }

  /// Checks how long clients call removed endpoints if the hub, which relays them, is down.
  private static func deadEndpointsCheck(_ preset: String, source: String) -> Self {
    Self(
      "time calling dead endpoints while the hub is down: " + preset, 52...59, mean: 57.5, "s",
      rule: "nearly all of the 59 s between the endpoints' removal and the end of the run",
      source: source,
      .init(
        preset: preset, keys: [serviceJSON(fourEndpoints)], load: callLoadJSON("2/s"),
        faults: [.regionLoss("hub", for: 60), endpointRemoval], seconds: 80)
    ) { $0.metricValue(.callsToDeadFor) }
  }

  /// Checks that a partition of `seconds` deletes the only copy of a workload `count` times.
  private static func onlyCopyDeletedCheck(
    _ count: Double, _ preset: String, seconds: Int, keys: [String] = [], rule: String,
    source: String
  ) -> Self {
    Self(
      "only copy deleted after a \(seconds) s partition: \(preset)", count...count, "times",
      rule: rule, source: source,
      .init(
        preset: preset, keys: keys + [onlyInA, onePod], faults: [.partition("a", for: seconds)],
        // An agent that has exited can wait five minutes for its restart.
        seconds: seconds + 360)
    ) { $0.faultImpactCount(of: "lostRun") }
  }

  /// Checks that KubeFed starts `count` pods elsewhere when the region of a workload fails.
  private static func rescheduledPodsCheck(_ count: Double, _ division: String, rule: String)
    -> Self
  {
    Self(
      division + " pods rescheduled after a region outage: kubefed", count...count, "pods",
      rule: rule, source: "KubeFed sync/controller.go",
      .init(
        preset: "kubefed", keys: [onePod, singleClusterPlacementJSON(division)],
        faults: [.regionLoss("a", for: 100)], seconds: 125)
    ) { $0.faultImpactCount(of: "started") }
  }

  /// Checks that a workload with one replica is duplicated into every member cluster.
  private static func duplicatedReplicaCheck(_ preset: String, source: String) -> Self {
    Self(
      "calls served locally with one replica: " + preset, 20...47, "%",
      rule: "each of the three member clusters runs the replica, so a third of 250 calls are local",
      source: source,
      .init(
        preset: preset, keys: [onePod, #""endpointChoice": "all""#], load: callLoadJSON("10/s"))
    ) { $0.localCalls }
  }

  /// Checks the percentage of objects that the scheduler places on the first of equal clusters.
  private static func firstClusterShareCheck(
    _ range: ClosedRange<Double>, _ preset: String, rule: String, source: String
  ) -> Self {
    Self(
      "objects placed on the first of three member clusters: " + preset, range, "%", rule: rule,
      source: source,
      .init(
        preset: preset, keys: [#""placement": { "clusters": 1 }"#],
        load: PresetScenario.writeLoadJSON("5/s", objects: 300))
    ) { 100 * $0.metricValue(.syncLag, .count, .init(.to, "a")) / $0.metricValue(.syncLag, .count) }
  }

  /// Checks that calls are spread evenly over all endpoints, local or not.
  private static func evenCallSpreadCheck(_ preset: String, source: String) -> Self {
    Self(
      "calls served locally: " + preset, 13...37, "%",
      rule: "one of the four endpoints is local; 250 calls", source: source,
      .init(preset: preset, keys: [serviceJSON(fourEndpoints)], load: callLoadJSON("10/s"))
    ) { $0.localCalls }
  }

  static var replication: [Self] {
    [
      relistCountCheck(
        6, "istio", after: "a partition", seconds: 60, runFor: 190,
        rule: "one of four clusters is isolated, so 3 watches relist in each direction",
        source: "client-go tools/cache/reflector.go"),
      relistCountCheck(
        0, "clustermesh", after: "a 42 s partition", seconds: 42, runFor: 190,
        rule: "watches resume, and no heartbeat reaches the two-minute timeout",
        source: "Cilium pkg/kvstore/etcd.go"),
      relistCountCheck(
        6, "clustermesh", after: "a 151 s partition", seconds: 151, runFor: 290,
        rule: "every heartbeat reaches the two-minute timeout, which a check detects within 30 s",
        source: "Cilium pkg/kvstore/etcd.go, remote_cluster.go"),
      backlogDrainCheck(
        "karmada-pull", callsEach: 1, rate: 40, burst: 60, source: "Karmada cmd/agent/app/options"),
      backlogDrainCheck(
        "ocm", callsEach: 2, rate: 50, burst: 100, source: "OCM pkg/common/options"),
      Self(
        "maximum lag for 400 updates in 1 s: clustermesh", 17.6...18.3, "s",
        rule: "(400 - 20) / 20 s, minus the 1 s over which the updates arrive",
        source: "Cilium etcd.qps",
        .init(preset: "clustermesh", load: writeBurstJSON(400) + manyKeys)
      ) { $0.metricValue(.syncLag, .max) },
      Self(
        "maximum lag for 19 updates in 1 s: lighthouse", 11.3...12.3, "s",
        rule: "the last waits for (18 x 4 + 1 calls - 10) / 5 s, minus the 0.9 s since the first",
        source: "client-go rest/config.go",
        .init(preset: "lighthouse", load: writeBurstJSON(20) + manyKeys)
      ) { $0.metricValue(.syncLag, .max) },
      Self(
        "maximum lag for 100 updates in 1 s: argocd", 44.4...45.1, "s",
        rule: "300 Applications make 8 calls each, and 1 to 10 workers have 3 left at the end: "
          + "(2,370 to 2,397 - 100) / 50 s, minus 1 s, plus three round trips",
        source: "Argo CD appcontroller.go",
        .init(preset: "argocd", load: hundredUpdatesJSON, seconds: 60)
      ) { $0.metricValue(.syncLag, .max) },
      Self(
        "maximum lag for 100 updates in 1 s: fleet", 16.5...17.5, "s",
        rule: "each agent reads 100 Contents: (100 - 10) / 5 s, minus 1 s",
        source: "Fleet agent/operator.go",
        .init(preset: "fleet", load: hundredUpdatesJSON)
      ) { $0.metricValue(.syncLag, .max) },
      deadEndpointsCheck("karmada-pull", source: "Karmada endpointslice_collect_controller.go"),
      deadEndpointsCheck("clusternet", source: "Clusternet serviceexport_controller.go"),
    ]
  }

  static var detection: [Self] {
    [
      Self(
        "healthy clusters evicted after a hub outage: ocm", 1...3, mean: 2.4, "members",
        rule: "every stored lease is over 300 s old; a renewal is in time if one of its SYNs comes "
          + "in the 2 s before the hub's first check: 13 s of a period of 67 s",
        source: "OCM hub/lease",
        .init(
          preset: "ocm", faults: [.regionLoss("hub", for: 310, at: 200)],
          seconds: 530)
      ) { $0.faultImpactCount(of: "evicted") },
      Self(
        "healthy clusters evicted after a hub outage: clusternet", 1...3, mean: 2.8, "members",
        rule: "every stored status report is over 540 s old; as for ocm, an update is in time in "
          + "13 s of a period of 180 s",
        source: "Clusternet lifecycle",
        .init(
          preset: "clusternet", faults: [.regionLoss("hub", for: 550, at: 200)],
          seconds: 770)
      ) { $0.faultImpactCount(of: "evicted") },
      Self(
        "healthy clusters evicted after a hub outage: karmada-1.11-operator", 0...0, "members",
        rule: "the grace period restarts when the hub restarts",
        source: "Karmada cluster_controller.go",
        .init(
          preset: "karmada-1.11-operator", faults: [.regionLoss("hub", for: 100)],
          seconds: 320)
      ) { $0.faultImpactCount(of: "evicted") },
      Self(
        "time to detect an API server failure: karmada-pull", 30...40.1, "s",
        rule: "the next probe comes within 10 s, and probes must then fail for 30 s",
        source: "Karmada cluster_condition_cache.go",
        .init(preset: "karmada-pull", faults: [.crash("a", for: 50)], seconds: 75)
      ) { $0.maxSecondsFromFault(toImpact: "detected") },
      Self(
        "NotReady to eviction: Karmada 1.11, API server failure", 599.9...600.1, "s",
        rule: "tainted after 300 s, tolerated for 300 s",
        source: "Karmada v1.11.0 cluster_controller.go",
        .init(preset: "karmada-1.11", faults: [.crash("a", for: 650)], seconds: 675)
      ) {
        $0.maxSecondsFromFault(toImpact: "evicted") - $0.maxSecondsFromFault(toImpact: "detected")
      },
      Self(
        "NotReady to eviction: Karmada 1.11 operator, push", 59.9...60.1, "s",
        rule: "tainted after 30 s, tolerated for 30 s",
        source: "Karmada v1.11.0 cluster_controller.go",
        .init(
          preset: "karmada-1.11-operator",
          keys: [#""strategy": "hubPush", "health": "karmadaPush""#],
          faults: [.partition("a", for: 150)], seconds: 175)
      ) {
        $0.maxSecondsFromFault(toImpact: "evicted") - $0.maxSecondsFromFault(toImpact: "detected")
      },
    ]
  }

  static var evictions: [Self] {
    [
      Self(
        "time to evict 60 objects that are being updated: karmada-pull", 37.8...38.4, "s",
        rule: "three objects are evicted every 2 s, so the last waits for 19 intervals",
        source: "Karmada eviction_worker.go, taint_toleration.go",
        .init(
          preset: "karmada-pull",
          keys: [immediateEviction, singleClusterPlacementJSON("duplicated")],
          load: PresetScenario.writeLoadJSON("5/s", objects: 60),
          faults: [.partition("a", for: 95)],
          seconds: 120)
      ) {
        $0.maxSecondsFromFault(toImpact: "placed") - $0.maxSecondsFromFault(toImpact: "evicted")
      },
      onlyCopyDeletedCheck(
        1, "karmada-1.11-operator", seconds: 100, rule: "evicted within 85 s, and deleted at once",
        source: "Karmada v1.11.0 evictiontask.go"),
      onlyCopyDeletedCheck(
        0, "karmada-pull", seconds: 300, keys: [immediateEviction],
        rule: "the agent restarts within 300 s of the heal, which is before detection (35 s) plus "
          + "the eviction timeout (600 s)",
        source: "Karmada evictiontask.go"),
      onlyCopyDeletedCheck(
        1, "karmada-pull", seconds: 660, keys: [immediateEviction],
        rule: "evicted within 50 s, and deleted 600 s later", source: "Karmada evictiontask.go"),
      onlyCopyDeletedCheck(
        1, "ocm", seconds: 310,
        rule: "removed from the placement within 300 s, and deleted at once",
        source: "OCM manifestworkreplicasetcontroller"),
      rescheduledPodsCheck(0, "duplicated", rule: "a placement does not replace a failed cluster"),
      rescheduledPodsCheck(1, "divided", rule: "replicas are moved to healthy clusters"),
    ]
  }

  static var placement: [Self] {
    [
      duplicatedReplicaCheck("karmada-pull", source: "Karmada propagation_helper.go"),
      duplicatedReplicaCheck("kubefed", source: "KubeFed sync/controller.go"),
      duplicatedReplicaCheck("ocm", source: "OCM manifestworkreplicasetcontroller"),
      Self(
        "aggregated pods that fail back: Karmada 1.11", 0...0, "%",
        rule: "running pods are not moved while the replica count is correct",
        source: "Karmada assignment.go",
        .init(
          preset: "karmada-1.11-operator",
          keys: [onePod, #""placement": { "division": "aggregated", "prefer": ["a"] }"#],
          load: callLoadJSON("2/s") + #", "during": ["220s", "240s"]"#,
          faults: [.regionLoss("a", for: 120)], seconds: 240)
      ) { $0.faultImpactCount(of: "started") > 0 ? $0.localCalls : .infinity },
      firstClusterShareCheck(
        100...100, "karmada-pull", rule: "ties go to the first cluster by name",
        source: "Karmada spreadconstraint/util.go"),
      firstClusterShareCheck(
        11...56, "ocm", rule: "placement is balanced, so each cluster gets a third",
        source: "OCM placement"),
    ]
  }

  static var discovery: [Self] {
    [
      evenCallSpreadCheck("istio", source: "Istio loadbalancer.go"),
      evenCallSpreadCheck("karmada-pull", source: "Karmada endpointslice_dispatch_controller.go"),
      Self(
        "headless service calls served locally: lighthouse", 13...37, "%",
        rule: "lookups return the pods of all clusters, and one of the four is local; 250 calls",
        source: "Lighthouse coredns/resolver",
        .init(
          preset: "lighthouse", keys: [serviceJSON(fourEndpoints + #", "headless": true"#)],
          load: callLoadJSON("10/s"))
      ) { $0.localCalls },
      Self(
        "calls sent to the cluster with three of four endpoints: lighthouse", 38...62, "%",
        rule:
          "both clusters have equal weight regardless of their endpoints, so each gets half of 200 "
          + "calls",
        source: "Lighthouse coredns/resolver/service_info.go",
        .init(
          preset: "lighthouse", keys: [serviceJSON(fourEndpoints)],
          load: callLoadJSON("50/s", from: "c") + #", "during": ["21s", "25s"]"#,
          faults: [.regionLoss("b", for: 8)])
      ) { 100 * $0.metricValue(.operationsFailed) / $0.metricValue(.operationsOffered) },
      Self(
        "calls served locally with session affinity: istio", 7...43, "%",
        rule: "each of 200 client addresses picks one of the four endpoints at random",
        source: "kube-proxy, ClientIP",
        .init(
          preset: "istio", keys: [serviceJSON(fourEndpoints + #", "affinity": "3h""#)],
          load: callLoadJSON("10/s") + #", "addresses": 200"#)
      ) { $0.localCalls },
      Self(
        "time that lookups still return the only, failed cluster: lighthouse", 5.7...12.1, mean: 9,
        "s",
        rule:
          "six pings are lost in 6 to 7 s; the status is published every 5 s, so 0 to 5 s later, "
          + "and then the DNS record is removed",
        source: "Lighthouse coredns/resolver",
        .init(
          preset: "lighthouse", keys: [serviceJSON(#""endpoints": { "b": 1 }"#)],
          load: callLoadJSON("5/s"), faults: [.regionLoss("b", for: 25)],
          seconds: 50)
      ) { $0.metricValue(.callsToDeadFor) },
    ]
  }
}
