import Experiments
import Results
import ScenarioFormat
import SimKernel

extension FederationOracle {
  /// What presets do in whole runs, of which each row has one for 125 `samples`.
  public static func conduct(seed: UInt64, samples: Int) -> [OracleRow] {
    let all: [[Conduct]] = [
      Conduct.copies, Conduct.verdicts, Conduct.evictions, Conduct.places, Conduct.discovery,
    ]
    return all.joined().map { $0.row(seed: seed, runs: max(1, samples / 125)) }
  }
}

/// A figure of a whole run, and what the system's rule makes of it.
private struct Conduct {
  let name: String
  let range: ClosedRange<Double>
  let mean: Double
  let unit: String
  let rule: String
  let source: String
  let trial: RunTrial
  let measure: (Outcome) -> Double

  init(
    _ name: String, _ range: ClosedRange<Double>, mean: Double? = nil, _ unit: String, rule: String,
    source: String, _ trial: RunTrial, measure: @escaping (Outcome) -> Double
  ) {
    (self.name, self.range, self.unit, self.rule) = (name, range, unit, rule)
    (self.source, self.trial, self.measure) = (source, trial, measure)
    self.mean = mean ?? (range.lowerBound + range.upperBound) / 2
  }

  func row(seed: UInt64, runs: Int) -> OracleRow {
    let experiment = trial.experiment
    let values = (0..<runs).map { n -> Double in
      var draws = FederationOracle.draws(seed, 700, n)
      guard let run = try? experiment.run(seed: draws.next()), run.violations.isEmpty else {
        return .infinity
      }
      return measure(experiment.plan.outcome(of: [run]))
    }
    // Three and a half standard errors of an even draw over the range.
    let tolerance = (range.upperBound - range.lowerBound) / Double(min(runs, 16)).squareRoot()
    return OracleRow(
      name: name, rule: rule, unit: unit,
      expected: .init(range: range, mean: mean, tolerance: tolerance, isAbsolute: true),
      simulated: .init(values), source: source)
  }
}

extension Conduct {
  private static let atOnce = #""evictAfter": "0s""#
  private static let onlyInA = #""placement": { "only": ["a"] }"#
  private static let onePod = RunTrial.service(#""replicas": 1"#)
  private static let oneAndThree = #""endpoints": { "a": 1, "b": 3 }"#
  private static let emptied =
    #"{ "at": "21s", "kind": "endpoints", "service": "s", "group": "b", "ready": 0 }"#

  private static func inOne(_ division: String) -> String {
    #""placement": { "clusters": 1, "prefer": ["a"], "division": "\#(division)" }"#
  }

  private static func burst(_ count: Int) -> String {
    #""from": "hub", "arrivals": { "fixed": "\#(count)/s" }, "during": ["10s", "11s"]"#
  }

  private static let manyKeys = #", "keys": { "count": 100000 }"#

  /// An agent comes back to 300 orders, which were given within a second.
  private static func backlog(
    _ preset: String, rate: Double, burst most: Double, source: String
  ) -> Conduct {
    let time = (300 - most) / rate
    return Conduct(
      "time for an agent to apply a backlog of 300 objects: " + preset, time...time + 1.1,
      mean: time + 0.8,
      "s",
      rule:
        "(300 - \(Int(most))) / \(Int(rate)) s, plus most of the second over which the Work "
        + "objects were created",
      source: source,
      RunTrial(
        preset: preset, keys: [onlyInA], load: burst(300) + manyKeys,
        faults: [RunTrial.fault("partition", "a", for: 50, at: 8)], seconds: 100)
    ) { $0.figure(.syncLag, .max) - $0.figure(.syncLag, .min) }
  }

  static var copies: [Conduct] {
    [
      Conduct(
        "relists after a partition: istio", 6...6, "lists",
        rule: "one of four clusters is isolated, so 3 watches relist in each direction",
        source: "client-go tools/cache/reflector.go",
        RunTrial(preset: "istio", faults: [RunTrial.fault("partition", "a", for: 60)], seconds: 190)
      ) { $0.figure(.federationResyncs) },
      Conduct(
        "relists after a 42 s partition: clustermesh", 0...0, "lists",
        rule: "watches resume, and no heartbeat reaches the two-minute timeout",
        source: "Cilium pkg/kvstore/etcd.go",
        RunTrial(
          preset: "clustermesh", faults: [RunTrial.fault("partition", "a", for: 42)], seconds: 190)
      ) { $0.figure(.federationResyncs) },
      Conduct(
        "relists after a 151 s partition: clustermesh", 6...6, "lists",
        rule: "every heartbeat reaches the two-minute timeout, which a check detects within 30 s",
        source: "Cilium pkg/kvstore/etcd.go, remote_cluster.go",
        RunTrial(
          preset: "clustermesh", faults: [RunTrial.fault("partition", "a", for: 151)], seconds: 290)
      ) { $0.figure(.federationResyncs) },
      backlog("karmada-pull", rate: 40, burst: 60, source: "Karmada cmd/agent/app/options"),
      backlog("ocm", rate: 50, burst: 100, source: "OCM pkg/common/options"),
      Conduct(
        "maximum lag for 100 objects created in 1 s: karmada-push", 5...8.6, "s",
        rule:
          "each object needs 3 or 4 writes (binding, scheduling result, Work, status): (300 to 400 "
          + "- 60) / 40 s, minus up to 1 s",
        source: "Karmada controllermanager.go",
        RunTrial(preset: "karmada-push", keys: [onlyInA], load: burst(100) + manyKeys)
      ) { $0.figure(.syncLag, .max) },
      Conduct(
        "maximum lag for 400 updates in 1 s: clustermesh", 1.7...2.3, "s",
        rule: "(400 - 100) / 100 s, minus the 1 s over which the updates arrive",
        source: "Cilium etcd.qps",
        RunTrial(preset: "clustermesh", load: burst(400))
      ) { $0.figure(.syncLag, .max) },
      Conduct(
        "maximum lag for 60 updates in 1 s: lighthouse", 8.6...9.4, "s",
        rule: "(60 - 10) / 5 s, minus the 1 s over which the updates arrive",
        source: "client-go rest/config.go",
        RunTrial(preset: "lighthouse", load: burst(60))
      ) { $0.figure(.syncLag, .max) },
      Conduct(
        "time calling dead endpoints while the hub is down: karmada-pull", 52...59, mean: 57.5, "s",
        rule: "nearly all of the 59 s between the endpoints' removal and the end of the run",
        source: "Karmada endpointslice_collect_controller.go",
        RunTrial(
          preset: "karmada-pull", keys: [RunTrial.service(oneAndThree)],
          load: RunTrial.calls("2/s"),
          faults: [RunTrial.fault("regionLoss", "hub", for: 60), emptied], seconds: 80)
      ) { $0.figure(.callsToDeadFor) },
      Conduct(
        "time calling dead endpoints while the hub is down: clusternet", 52...59, mean: 57.5, "s",
        rule: "nearly all of the 59 s between the endpoints' removal and the end of the run",
        source: "Clusternet serviceexport_controller.go",
        RunTrial(
          preset: "clusternet", keys: [RunTrial.service(oneAndThree)], load: RunTrial.calls("2/s"),
          faults: [RunTrial.fault("regionLoss", "hub", for: 60), emptied], seconds: 80)
      ) { $0.figure(.callsToDeadFor) },
    ]
  }

  static var verdicts: [Conduct] {
    [
      Conduct(
        "healthy clusters evicted after a hub outage: ocm", 1...3, mean: 2.9, "members",
        rule:
          "every stored lease is over 300 s old; a few are renewed before the hub's first check",
        source: "OCM hub/lease",
        RunTrial(
          preset: "ocm", faults: [RunTrial.fault("regionLoss", "hub", for: 310, at: 200)],
          seconds: 530)
      ) { $0.count("evicted") },
      Conduct(
        "healthy clusters evicted after a hub outage: clusternet", 1...3, mean: 2.9, "members",
        rule:
          "every stored status report is over 540 s old; a few are updated before the hub's first "
          + "check",
        source: "Clusternet lifecycle",
        RunTrial(
          preset: "clusternet", faults: [RunTrial.fault("regionLoss", "hub", for: 550, at: 200)],
          seconds: 770)
      ) { $0.count("evicted") },
      Conduct(
        "healthy clusters evicted after a hub outage: karmada-1.11-operator", 0...0, "members",
        rule: "the grace period restarts when the hub restarts",
        source: "Karmada cluster_controller.go",
        RunTrial(
          preset: "karmada-1.11-operator", faults: [RunTrial.fault("regionLoss", "hub", for: 100)],
          seconds: 320)
      ) { $0.count("evicted") },
      Conduct(
        "time to detect an API server failure: karmada-pull", 30...40.1, "s",
        rule: "the next probe comes within 10 s, and probes must then fail for 30 s",
        source: "Karmada cluster_condition_cache.go",
        RunTrial(
          preset: "karmada-pull", faults: [RunTrial.fault("crash", "a", for: 50)], seconds: 75)
      ) { $0.last("detected") },
      Conduct(
        "NotReady to eviction: Karmada 1.11, API server failure", 599.9...600.1, "s",
        rule: "tainted after 300 s, tolerated for 300 s",
        source: "Karmada v1.11.0 cluster_controller.go",
        RunTrial(
          preset: "karmada-1.11", faults: [RunTrial.fault("crash", "a", for: 650)], seconds: 675)
      ) { $0.last("evicted") - $0.last("detected") },
      Conduct(
        "NotReady to eviction: Karmada 1.11 operator, push", 59.9...60.1, "s",
        rule: "tainted after 30 s, tolerated for 30 s",
        source: "Karmada v1.11.0 cluster_controller.go",
        RunTrial(
          preset: "karmada-1.11-operator",
          keys: [#""strategy": "hubPush", "health": "karmadaPush""#],
          faults: [RunTrial.fault("partition", "a", for: 150)], seconds: 175)
      ) { $0.last("evicted") - $0.last("detected") },
    ]
  }

  static var evictions: [Conduct] {
    [
      Conduct(
        "time to evict 60 objects that are being updated: karmada-pull", 37.8...38.4, "s",
        rule: "three objects are evicted every 2 s, so the last waits for 19 intervals",
        source: "Karmada eviction_worker.go, taint_toleration.go",
        RunTrial(
          preset: "karmada-pull", keys: [atOnce, inOne("duplicated")],
          load: RunTrial.writes("5/s", to: 60), faults: [RunTrial.fault("partition", "a", for: 95)],
          seconds: 120)
      ) { $0.last("placed") - $0.last("evicted") },
      Conduct(
        "only copy deleted after a 100 s partition: karmada-1.11-operator", 1...1, "times",
        rule: "evicted within 85 s, and deleted at once",
        source: "Karmada v1.11.0 evictiontask.go",
        RunTrial(
          preset: "karmada-1.11-operator", keys: [onlyInA, onePod],
          faults: [RunTrial.fault("partition", "a", for: 100)], seconds: 240)
      ) { $0.count("lostRun") },
      Conduct(
        "only copy deleted after a 600 s partition: karmada-pull", 0...0, "times",
        rule: "the cluster returns before detection (35 s) plus the eviction timeout (600 s)",
        source: "Karmada evictiontask.go",
        RunTrial(
          preset: "karmada-pull", keys: [atOnce, onlyInA, onePod],
          faults: [RunTrial.fault("partition", "a", for: 600)], seconds: 740)
      ) { $0.count("lostRun") },
      Conduct(
        "only copy deleted after a 660 s partition: karmada-pull", 1...1, "times",
        rule: "evicted within 50 s, and deleted 600 s later",
        source: "Karmada evictiontask.go",
        RunTrial(
          preset: "karmada-pull", keys: [atOnce, onlyInA, onePod],
          faults: [RunTrial.fault("partition", "a", for: 660)], seconds: 800)
      ) { $0.count("lostRun") },
      Conduct(
        "only copy deleted after a 310 s partition: ocm", 1...1, "times",
        rule: "removed from the placement within 300 s, and deleted at once",
        source: "OCM manifestworkreplicasetcontroller",
        RunTrial(
          preset: "ocm", keys: [onlyInA, onePod],
          faults: [RunTrial.fault("partition", "a", for: 310)], seconds: 450)
      ) { $0.count("lostRun") },
      Conduct(
        "duplicated pods rescheduled after a region outage: kubefed", 0...0, "pods",
        rule: "a placement does not replace a failed cluster",
        source: "KubeFed sync/controller.go",
        RunTrial(
          preset: "kubefed", keys: [onePod, inOne("duplicated")],
          faults: [RunTrial.fault("regionLoss", "a", for: 100)], seconds: 125)
      ) { $0.count("started") },
      Conduct(
        "divided pods rescheduled after a region outage: kubefed", 1...1, "pods",
        rule: "replicas are moved to healthy clusters",
        source: "KubeFed sync/controller.go",
        RunTrial(
          preset: "kubefed", keys: [onePod, inOne("divided")],
          faults: [RunTrial.fault("regionLoss", "a", for: 100)], seconds: 125)
      ) { $0.count("started") },
    ]
  }

  static var places: [Conduct] {
    [
      Conduct(
        "calls served locally with one replica: karmada-pull", 20...47, "%",
        rule:
          "each of the three member clusters runs the replica, so a third of 250 calls are local",
        source: "Karmada propagation_helper.go",
        RunTrial(
          preset: "karmada-pull", keys: [onePod, #""endpointChoice": "all""#],
          load: RunTrial.calls("10/s"))
      ) { $0.localCalls },
      Conduct(
        "calls served locally with one replica: kubefed", 20...47, "%",
        rule:
          "each of the three member clusters runs the replica, so a third of 250 calls are local",
        source: "KubeFed sync/controller.go",
        RunTrial(
          preset: "kubefed", keys: [onePod, #""endpointChoice": "all""#],
          load: RunTrial.calls("10/s"))
      ) { $0.localCalls },
      Conduct(
        "calls served locally with one replica: ocm", 20...47, "%",
        rule:
          "each of the three member clusters runs the replica, so a third of 250 calls are local",
        source: "OCM manifestworkreplicasetcontroller",
        RunTrial(
          preset: "ocm", keys: [onePod, #""endpointChoice": "all""#], load: RunTrial.calls("10/s"))
      ) { $0.localCalls },
      Conduct(
        "aggregated pods that fail back: Karmada 1.11", 0...0, "%",
        rule: "running pods are not moved while the replica count is correct",
        source: "Karmada assignment.go",
        RunTrial(
          preset: "karmada-1.11-operator",
          keys: [onePod, #""placement": { "division": "aggregated", "prefer": ["a"] }"#],
          load: RunTrial.calls("2/s") + #", "during": ["220s", "240s"]"#,
          faults: [RunTrial.fault("regionLoss", "a", for: 120)], seconds: 240)
      ) { $0.count("started") > 0 ? $0.localCalls : .infinity },
      Conduct(
        "objects placed on the first of three member clusters: karmada-pull", 100...100, "%",
        rule: "ties go to the first cluster by name",
        source: "Karmada spreadconstraint/util.go",
        RunTrial(
          preset: "karmada-pull", keys: [#""placement": { "clusters": 1 }"#],
          load: RunTrial.writes("5/s", to: 300))
      ) { 100 * $0.figure(.syncLag, .count, .init(.to, "a")) / $0.figure(.syncLag, .count) },
      Conduct(
        "objects placed on the first of three member clusters: ocm", 11...56, "%",
        rule: "placement is balanced, so each cluster gets a third",
        source: "OCM placement",
        RunTrial(
          preset: "ocm", keys: [#""placement": { "clusters": 1 }"#],
          load: RunTrial.writes("5/s", to: 300))
      ) { 100 * $0.figure(.syncLag, .count, .init(.to, "a")) / $0.figure(.syncLag, .count) },
    ]
  }

  static var discovery: [Conduct] {
    [
      Conduct(
        "calls served locally: istio", 13...37, "%",
        rule: "one of the four endpoints is local; 250 calls",
        source: "Istio loadbalancer.go",
        RunTrial(
          preset: "istio", keys: [RunTrial.service(oneAndThree)], load: RunTrial.calls("10/s"))
      ) { $0.localCalls },
      Conduct(
        "calls served locally: karmada-pull", 13...37, "%",
        rule: "one of the four endpoints is local; 250 calls",
        source: "Karmada endpointslice_dispatch_controller.go",
        RunTrial(
          preset: "karmada-pull", keys: [RunTrial.service(oneAndThree)],
          load: RunTrial.calls("10/s"))
      ) { $0.localCalls },
      Conduct(
        "headless service calls served locally: lighthouse", 13...37, "%",
        rule: "lookups return the pods of all clusters, and one of the four is local; 250 calls",
        source: "Lighthouse coredns/resolver",
        RunTrial(
          preset: "lighthouse", keys: [RunTrial.service(oneAndThree + #", "headless": true"#)],
          load: RunTrial.calls("10/s"))
      ) { $0.localCalls },
      Conduct(
        "calls sent to the cluster with three of four endpoints: lighthouse", 38...62, "%",
        rule:
          "both clusters have equal weight regardless of their endpoints, so each gets half of 200 "
          + "calls",
        source: "Lighthouse coredns/resolver/service_info.go",
        RunTrial(
          preset: "lighthouse", keys: [RunTrial.service(oneAndThree)],
          load: RunTrial.calls("50/s", from: "c") + #", "during": ["21s", "25s"]"#,
          faults: [RunTrial.fault("regionLoss", "b", for: 8)])
      ) { 100 * $0.figure(.operationsFailed) / $0.figure(.operationsOffered) },
      Conduct(
        "calls served locally with session affinity: istio", 7...43, "%",
        rule: "each of 200 client addresses picks one of the four endpoints at random",
        source: "kube-proxy, ClientIP",
        RunTrial(
          preset: "istio", keys: [RunTrial.service(oneAndThree + #", "affinity": "3h""#)],
          load: RunTrial.calls("10/s") + #", "addresses": 200"#)
      ) { $0.localCalls },
      Conduct(
        "time that lookups still return the only, failed cluster: lighthouse", 9.7...10.1, mean: 10,
        "s",
        rule:
          "six pings are lost in 6 to 7 s; the status is published every 5 s from the fault on, "
          + "and then the DNS record is removed",
        source: "Lighthouse coredns/resolver",
        RunTrial(
          preset: "lighthouse", keys: [RunTrial.service(#""endpoints": { "b": 1 }"#)],
          load: RunTrial.calls("5/s"), faults: [RunTrial.fault("regionLoss", "b", for: 25)],
          seconds: 50)
      ) { $0.figure(.callsToDeadFor) },
    ]
  }
}
