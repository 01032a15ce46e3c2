import Federation
import SimKernel

extension FederationOracle {
  private struct Case {
    var preset: HealthPreset
    var fault: DetectionTrial.Fault
    var name: String
    var rule: String
    var range: ClosedRange<Double>
    var mean: Double
    var p99: Double?
    /// Where the rule stands.
    var source: String
  }

  private static let cases: [Case] = [
    Case(
      preset: .liqoTunnel, fault: .blackHoled, name: "Liqo tunnel",
      rule: "ping each 2 s fails unanswered after 2 s; bad at the 5th in a row; shown each 10 s",
      range: 10...22, mean: 16, p99: 21.4, source: "Liqo, the gateway's ping flags"),
    Case(
      preset: .kubefed, fault: .blackHoled, name: "KubeFed v0.10.0, black-holed",
      rule: "probed 10 s after the last round, fails unanswered after 3 s; one failure is bad once"
        + " the condition has stood for 3 probes",
      range: 3...13, mean: 8, p99: 12.9, source: "kubefedcluster/controller.go"),
    Case(
      preset: .kubefed, fault: .refused, name: "KubeFed v0.10.0, refused", rule: "as above",
      range: 0...10, mean: 5, p99: 9.9, source: "kubefedcluster/controller.go"),
    Case(
      preset: .karmadaPush, fault: .refused, name: "Karmada push (probeDuration), refused",
      rule:
        "probed 10 s after the last; bad at the first failure >= 30 s after the first of the row",
      range: 30...40, mean: 35, p99: 39.9, source: "Karmada cluster_condition_cache.go"),
    Case(
      preset: .karmadaPush, fault: .blackHoled, name: "Karmada push, black-holed",
      rule: "as above; a probe fails unanswered after 32 s: 0 to 10 s, 32 s, 10 s, 32 s",
      range: 74...84, mean: 79, p99: 83.9, source: "Karmada membercluster_client.go"),
    Case(
      preset: .karmadaPull, fault: .blackHoled, name: "Karmada pull (leaseReceiver)",
      rule: "renewed each 10 s; counts from the 5 s check that saw it; bad at the first check with"
        + " > 40 s of silence (the 9th after)",
      range: 30...50, mean: 42, p99: 49, source: "Karmada cluster_controller.go, options.go"),
    Case(
      preset: .nodeLease, fault: .blackHoled, name: "node lease, grace 50 s",
      rule: "renewed each 10 s; counts from arrival; bad at the first 5 s check with >= 50 s",
      range: 40...55, mean: 47.5, p99: 54, source: "Kubernetes node_lifecycle_controller.go"),
    Case(
      preset: .ocm, fault: .blackHoled, name: "OCM (leaseSender)",
      rule: "renewed each 60 s + U(0, 25 %); bad once the hub's clock is >= 300 s past the sending",
      range: 225...300, mean: 266.1, source: "OCM hub/lease/controller.go"),
    Case(
      preset: .clusternet, fault: .blackHoled, name: "Clusternet (report)",
      rule: "report each 180 s; bad 540 s after the last arrival; resync not counted",
      range: 360...540, mean: 450, p99: 538, source: "Clusternet clusterlifecycle_controller.go"),
    Case(
      preset: .clusternetChecked, fault: .blackHoled, name: "Clusternet, looked at each 30 s",
      rule: "as above, at the first 30 s check with >= 540 s of silence",
      range: 360...570, mean: 465, source: "Clusternet clusterlifecycle_controller.go; 30 s assumed"
    ),
    Case(
      preset: .consulPeering, fault: .blackHoled, name: "heartbeats as in Consul's peering",
      rule:
        "heartbeat each 15 s; bad 120 s after the last arrival; who dials notices sooner",
      range: 105...120, mean: 112.5, source: "Consul peerstream/server.go"),
    Case(
      preset: .linkerdGateway, fault: .refused, name: "Linkerd gateway, refused",
      rule: "probe each 3 s + U(0, 10 %); bad at the 3rd failure in a row",
      range: 6...10, mean: 7.88, source: "linkerd2 service-mirror/probe_worker.go"),
    Case(
      preset: .linkerdGateway, fault: .blackHoled, name: "Linkerd gateway, black-holed",
      rule: "serial: a probe fails after 30 s and the next starts at once; the first starts up to"
        + " 3 s + 10 % after the crash (the model rounds 93.3 to 93)",
      range: 90...93.3, mean: 91.58, source: "linkerd2 service-mirror/probe_worker.go"),
    Case(
      preset: .lighthouse, fault: .blackHoled, name: "Submariner ping",
      rule: "ping each 1 s; bad at the first that finds more than 5 lost before it, 6 to 7 s after"
        + " the crash; published each 5 s",
      range: 6...12, mean: 9, source: "Submariner pinger.go, syncer.go"),
  ]

  /// Time from a crash to the bad verdict, by detector. No path delay: it comes on top.
  static func detection(seed: UInt64, samples: Int) -> [OracleRow] {
    cases.enumerated().map { index, row in
      let times = (0..<samples).map { n in
        var trial = DetectionTrial(
          row.preset, row.fault, draws: draws(seed, 100 + UInt64(index), n))
        return trial.run() ?? .infinity
      }
      return OracleRow(
        name: "detect: " + row.name, rule: row.rule, unit: "s",
        expected: .init(range: row.range, mean: row.mean, p99: quantile(row.p99, of: times.count)),
        simulated: .init(times), source: row.source)
    }
  }

  /// Time from a crash until a hub moves the objects, where that follows a verdict.
  static func evictions(seed: UInt64, samples: Int) -> [OracleRow] {
    let monitor =
      "renewed each 10 s, found by the next 5 s check; a taint at the first check "
    let table: [(name: String, rule: HealthRule, text: String, range: ClosedRange<Double>)] = [
      (
        "Karmada 1.11, as its programs have it", .karmada111,
        monitor + "> 300 s later (305 s), tolerated for 300 s: 605 s less 0 to 10 s, and 0 to 5 s",
        595...610
      ),
      (
        "Karmada 1.11, as its operator installs it", .karmada111Operator,
        monitor + "after the verdict (50 s), tolerated for 30 s", 70...85
      ),
    ]
    return table.enumerated().map { index, row in
      let wait = Double((row.rule.evictAfter ?? .zero).nanoseconds) / 1e9
      let times = (0..<samples).map { n in
        var trial = DetectionTrial(
          row.rule.preset, .blackHoled, draws: draws(seed, 150 + UInt64(index), n))
        return (trial.run() ?? .infinity) + wait
      }
      return OracleRow(
        name: "evict: " + row.name, rule: row.text, unit: "s",
        expected: .init(
          range: row.range, mean: (row.range.lowerBound + row.range.upperBound) / 2,
          tolerance: 0.02),
        simulated: .init(times),
        source: "Karmada v1.11.0 cluster_controller.go, taint_manager.go, webhook options")
    }
  }

  /// The same for SWIM with memberlist's WAN times.
  static func membership(seed: UInt64, samples: Int) -> [OracleRow] {
    let table:
      [(n: Int, range: ClosedRange<Double>, usualMost: Double, mean: Double, p99: Double)] = [
        (3, 35...45, 45, 38, 44), (10, 35...80, 63, 40, 53), (30, 49...195, 94, 54, 71),
        (100, 65...560, 120, 70, 89),
      ]
    return table.map { row in
      let count = max(1, min(samples, samples * 10 / row.n))
      let times = (0..<count).map { n in
        var trial = SwimTrial(
          members: row.n, rule: .wan, draws: draws(seed, 200 + UInt64(row.n), n))
        return trial.run() ?? .infinity
      }
      return OracleRow(
        name: "detect: memberlist WAN, n = \(row.n)",
        rule: "probes each 5 s round robin, silent at the end of the interval: suspect; suspicion 6"
          + " x max(1, log10 n) x 5 s to 6 times it, by 4 confirmations; rumours without delay;"
          + " the table's largest is that of 20,000 draws, the bound is 5 (n - 1) + 5 + the least",
        unit: "s",
        expected: .init(
          range: row.range, usualMost: row.usualMost, mean: row.mean,
          p99: quantile(row.p99, of: times.count)),
        simulated: .init(times), source: "20,000 draws of the rule; memberlist suspicion.go")
    }
  }
}
