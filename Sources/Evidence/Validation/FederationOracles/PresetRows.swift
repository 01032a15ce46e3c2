import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimScenarioFormat
import FedsimSimKernel

// The rows that check the constants of each preset through their effects.
extension FederationOracle {
  /// Returns the federation of a scenario that names only a preset.
  private static func presetPlan(_ preset: String) -> FederationPlan {
    let text = """
      { "format": "fedsim.scenario/1", "duration": "1s", "regions": ["a", "b"], "links": [
          { "between": ["a", "b"], "rtt": "1ms" }],
        "groups": [{ "name": "c", "perRegion": 3 }], "federation": { "preset": "\(preset)" },
        "load": [{ "from": "a", "arrivals": { "fixed": "1/s" } }] }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: preset)
    guard let plan = read.plan?.federation else {
      preconditionFailure("no preset \(preset): \(read.diagnostics)")
    }
    return plan
  }

  static func presetRows(seed: UInt64, samples: Int) -> [OracleRow] {
    watchStreamRows(seed: seed, samples: samples) + fixedBackoffRows() + rateLimitRows()
      + workerCountRows() + retryBackoffRows()
      + [statusPollingRow(seed: seed, samples: samples)] + evictionDelayRows(samples: samples)
      + durationConstantRows()
  }

  /// Returns the rows for the backoff, failure detection and lifetime of watches.
  private static func watchStreamRows(seed: UInt64, samples: Int) -> [OracleRow] {
    func measureWatchTrials(
      _ preset: String, row: UInt64, _ run: (inout WatchStreamTrial) -> Double
    ) -> [Double] {
      let settings = presetPlan(preset).watches
      return (0..<max(200, samples)).map { n in
        var trial = WatchStreamTrial(settings, draws: draws(seed, row, n))
        return run(&trial)
      }
    }
    func informerRow(
      _ name: String, _ rule: String, _ range: ClosedRange<Double>, mean: Double, row: UInt64,
      _ run: (inout WatchStreamTrial) -> Double
    ) -> OracleRow {
      OracleRow(
        name: "informers: " + name, rule: rule, unit: "s",
        expected: .init(range: range, mean: mean),
        simulated: .init(measureWatchTrials("ocm", row: row, run)),
        source: "client-go tools/cache/reflector.go")
    }
    let silences:
      [(preset: String, rule: String, range: ClosedRange<Double>, mean: Double, source: String)] = [
        (
          "karmada-pull", "a ping is sent after 30 s idle and times out 15 s later", 15...45, 30,
          "apimachinery http.go"
        ),
        (
          "clustermesh", "a ping is sent after 15 s idle and times out 25 s later", 25...40, 32.5,
          "Cilium pkg/kvstore"
        ),
        (
          "consul-peering", "heartbeats every 15 s, with a timeout 40 s after the last one",
          25...40, 32.5,
          "Consul leader_peering.go"
        ),
      ]
    return [
      informerRow("first backoff", "0.8 s plus up to 100% jitter", 0.8...1.6, mean: 1.2, row: 600) {
        $0.backoffSeconds(overRefusals: 1)[0]
      },
      informerRow(
        "tenth backoff", "doubles up to 30 s, plus up to 100% jitter", 30...60, mean: 45, row: 601
      ) { $0.backoffSeconds(overRefusals: 10)[9] },
      informerRow(
        "backoff 2 min after the tenth", "the backoff has been reset", 0.8...1.6, mean: 1.2,
        row: 603
      ) { $0.backoff(afterRefusals: 10, thenWatchingFor: .seconds(121)) },
      informerRow(
        "backoff 1 min after the tenth", "the backoff has not been reset yet", 30...60, mean: 45,
        row: 604
      ) { $0.backoff(afterRefusals: 10, thenWatchingFor: .seconds(60)) },
      informerRow(
        "watch duration", "the client requests a timeout of 5 min plus up to 100% jitter",
        300...600, mean: 450, row: 602
      ) { $0.watchLifetime() },
    ]
      + silences.enumerated().map { number, row in
        OracleRow(
          name: "time to detect a dead watch connection: " + row.preset, rule: row.rule, unit: "s",
          expected: .init(range: row.range, mean: row.mean, tolerance: 0.05),
          simulated: .init(
            measureWatchTrials(row.preset, row: 610 + UInt64(number)) { $0.timeToDetectSilence() }),
          source: row.source)
      }
  }

  /// Returns the rows for reconnection backoffs that have no jitter.
  private static func fixedBackoffRows() -> [OracleRow] {
    let table: [(preset: String, text: String, waits: [Double], source: String)] = [
      (
        "consul-peering", "2, 4, 8, 16, 32 and 64 s", [2, 4, 8, 16, 32, 64, 64, 64],
        "Consul leader_peering.go"
      ),
      (
        "consul-wan", "1 s doubling to 120 s", [1, 2, 4, 8, 16, 32, 64, 120],
        "Consul agent/consul/replication.go"
      ),
      ("nomad", "always 30 s", Array(repeating: 30, count: 8), "Nomad config.go"),
    ]
    return table.map { row in
      var trial = WatchStreamTrial(presetPlan(row.preset).watches, draws: draws(7, 650, 0))
      return OracleRow(
        name: "backoff over eight refused connections: " + row.preset, rule: row.text, unit: "s",
        expected: .init(
          range: row.waits[0]...row.waits[7], mean: row.waits.reduce(0, +) / 8, tolerance: 0.001),
        simulated: .init(trial.backoffSeconds(overRefusals: 8)), source: row.source)
    }
  }

  /// Returns the rows for the number of workers per controller.
  private static func workerCountRows() -> [OracleRow] {
    let table: [(preset: String, expected: Double, source: String)] = [
      ("karmada-push", 5, "Karmada options.go"), ("ocm", 5, "OCM pkg/work/hub/manager.go"),
      ("kubefed", 1, "KubeFed defaults.go"), ("clusternet", 10, "Clusternet pkg/known/constant.go"),
      ("argocd", 10, "Argo CD argocd_application_controller.go"),
      ("fleet", 50, "Fleet charts/fleet/values.yaml"),
    ]
    return table.map { row in
      OracleRow(
        name: "concurrent workers per controller: " + row.preset, rule: "a constant in the source",
        unit: "objects", expected: .init(range: row.expected...row.expected),
        simulated: .init([Double(presetPlan(row.preset).controllers.workers)]), source: row.source)
    }
  }

  /// Returns the rows for 1,000 simultaneous requests under each rate limit.
  private static func rateLimitRows() -> [OracleRow] {
    let kubefed = presetPlan("kubefed").controllers
    let table: [(name: String, limit: RateLimit?, rate: Double, burst: Double, source: String)] = [
      ("KubeFed, to a member cluster", kubefed.limit, 20, 30, "KubeFed cluster_util.go"),
      (
        "KubeFed, to the hub's API server", kubefed.ownWrites, 100, 200,
        "KubeFed controller-manager.go"
      ),
      ("OCM, agent to hub", presetPlan("ocm").controllers.limit, 50, 100, "OCM pkg/common/options"),
      (
        "Karmada, hub", presetPlan("karmada-push").controllers.ownWrites, 40, 60,
        "Karmada options.go"
      ),
      ("Consul, secondary", presetPlan("consul-wan").watches.writes, 100, 1, "Consul config.go"),
    ]
    return table.map { row in
      var bucket = TokenBucket(row.limit ?? RateLimit(perSecond: 1_000_000))
      let times = (0..<1_000).map { _ in seconds(bucket.reserve(at: .zero) - .zero) }
      let rest = 1_000 - row.burst
      return OracleRow(
        name: "rate limit delay for 1,000 requests: " + row.name,
        rule: "a burst of \(Int(row.burst)), then \(Int(row.rate)) per second", unit: "s",
        expected: .init(
          range: 0...(rest / row.rate), mean: rest * (rest + 1) / 2 / row.rate / 1_000,
          tolerance: 0.001),
        simulated: .init(times), source: row.source)
    }
  }

  /// Returns the rows for the backoff of a key that keeps failing.
  private static func retryBackoffRows() -> [OracleRow] {
    let clusternet = presetPlan("clusternet").controllers.retry
    let karmada = presetPlan("karmada-push").controllers.retry
    let table: [(name: String, rule: RetryPolicy?, text: String, waits: [Double], source: String)] =
      [
        (
          "Clusternet", clusternet, "always 5 s", Array(repeating: 5, count: 10),
          "Clusternet pkg/known/constant.go"
        ),
        (
          "Karmada", karmada, "5 ms doubling",
          [0.005, 0.01, 0.02, 0.04, 0.08, 0.16, 0.32, 0.64, 1.28, 2.56], "Karmada ratelimiterflag"
        ),
        (
          "Argo CD", presetPlan("argocd").controllers.retry,
          "10 s doubling to 160 s, then no more retries", [10, 20, 40, 80, 160],
          "Argo CD appcontroller.go"
        ),
        (
          "Linkerd", presetPlan("linkerd").watches.copyRetry,
          "5, 10 and 20 ms, then no more retries",
          [0.005, 0.01, 0.02], "linkerd2 multicluster/cmd/service-mirror/main.go"
        ),
      ]
    return table.map { row in
      var backoff = row.rule.map { RetryBackoff($0) }
      var waits: [Double] = []
      while waits.count < 10, let wait = backoff?.fail(0, at: .zero) { waits.append(seconds(wait)) }
      let sum = row.waits.reduce(0, +)
      return OracleRow(
        name: "backoff after failures: " + row.name, rule: row.text, unit: "s",
        expected: .init(
          range: row.waits[0]...row.waits[row.waits.count - 1],
          mean: sum / Double(row.waits.count), tolerance: 0.001),
        simulated: .init(waits.isEmpty ? [.infinity] : waits), source: row.source)
    }
  }

  /// Returns the row for OCM's status polling. Longer intervals are more likely to contain a given
  /// change, so the mean delay is (10^2 + 10 x 19 + 19^2) / 3 divided by twice the mean of 14.5 s.
  private static func statusPollingRow(seed: UInt64, samples: Int) -> OracleRow {
    let period = presetPlan("ocm").controllers.reportEvery ?? .zero
    let waits = (0..<max(1_000, samples)).map { n in
      var draws = draws(seed, 630, n)
      var looks = PollSchedule(
        period: period, jitterPerMille: ControllerSettings.reportJitter, first: .zero)
      let change = SimTime.zero + .seconds(200) + draws.duration(below: .seconds(100))
      while looks.next < change { _ = looks.poll(at: looks.next, draws: &draws) }
      return seconds(looks.next - change)
    }
    return OracleRow(
      name: "OCM: status reporting delay",
      rule: "status is polled every 10 s plus up to 90% jitter",
      unit: "s", expected: .init(range: 0...19, mean: 7.48), simulated: .init(waits),
      source: "OCM manifestwork status controller")
  }

  /// Returns the rows for the time from the failure of a member cluster to its eviction.
  private static func evictionDelayRows(samples: Int) -> [OracleRow] {
    let table: [(preset: String, text: String, range: ClosedRange<Double>, mean: Double)] = [
      ("kubefed", "detected after 3 to 13 s, and evicted 60 s later", 63...73, 68),
      ("ocm", "evicted on detection, 300 s after the last lease renewal", 225...300, 266.1),
      ("clusternet", "evicted on detection, 540 s after the last status report", 360...540, 450),
    ]
    return table.enumerated().map { number, row in
      let rule = presetPlan(row.preset).health
      let times = (0..<max(100, samples)).map { n in
        var trial = DetectionTrial(
          rule.preset, .blackHoled, draws: draws(7, 640 + UInt64(number), n))
        return (trial.run() ?? .infinity) + seconds(rule.evictAfter)
      }
      return OracleRow(
        name: "evict: " + row.preset, rule: row.text, unit: "s",
        expected: .init(range: row.range, mean: row.mean, tolerance: 0.05),
        simulated: .init(times),
        source: ["KubeFed defaults.go", "OCM hub/taint", "Clusternet lifecycle"][number])
    }
  }

  /// Returns the rows for durations that are constants in the real systems.
  private static func durationConstantRows() -> [OracleRow] {
    let (karmada, kubefed) = (presetPlan("karmada-pull"), presetPlan("kubefed"))
    let table: [(name: String, value: SimDuration?, expected: Double, source: String)] = [
      (
        "Karmada: graceful eviction timeout", karmada.system.evictionLasts, 600,
        "Karmada options.go"
      ),
      (
        "KubeFed: delay before a recovered cluster is used", kubefed.health.failbackAfter, 20,
        "KubeFed defaults.go"
      ),
      (
        "KubeFed: delay before a recovered cluster is resynced",
        kubefed.controllers.retry.reconnectAfter, 23, "KubeFed defaults.go, sync/controller.go"
      ),
      (
        "KubeFed: request timeout", kubefed.controllers.callTimeout, 30,
        "KubeFed sync/dispatch/operation.go"
      ),
      ("KubeFed: drift correction delay", kubefed.system.driftDelay, 10, "KubeFed util/worker.go"),
      (
        "Consul: minimum interval between lists", presetPlan("consul-wan").watches.listEvery, 1,
        "Consul config.go"
      ),
      (
        "Nomad: minimum interval between lists", presetPlan("nomad").watches.listEvery, 0.1,
        "Nomad leader.go"
      ),
      (
        "Linkerd: resync interval", presetPlan("linkerd").watches.compareEvery, 600,
        "linkerd2 controller/k8s"
      ),
      ("Consul: DNS TTL", presetPlan("consul-wan").nameTTL, 0, "Consul agent/config"),
      ("Kubernetes: DNS TTL", karmada.nameTTL, 5, "CoreDNS plugin/kubernetes"),
      ("Serf: full state sync interval", GossipRule.wan.exchangePeriod, 60, "memberlist config.go"),
      ("Federation v1: DNS TTL", presetPlan("federation-v1").nameTTL, 180, "federation dns.go"),
    ]
    return table.map { row in
      OracleRow(
        name: row.name, rule: "a constant in the source", unit: "s",
        expected: .init(range: row.expected...row.expected),
        simulated: .init([seconds(row.value)]), source: row.source)
    }
  }
}
