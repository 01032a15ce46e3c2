import FedsimControllers
import FedsimFederation
import FedsimSimEngine
import FedsimSimKernel

extension FederationOracle {
  /// Polls, caches, limits, backoff, division and the bill of full-state objects.
  static func arithmetic(seed: UInt64, samples: Int) -> [OracleRow] {
    [
      polls([.seconds(10)], seed, samples), polls([.seconds(10), .seconds(4)], seed, samples),
      cachedAges(seed, samples), lastUseOfDeadAddress(seed, samples), backlog(), drain(),
      waitAfterHeal(.karmada, expectedMean: 500, seed, samples),
      waitAfterHeal(.fedsim, expectedMean: 0, seed, samples), failedTogether(), kubefedReturn(),
      driftUntilLook(seed, samples),
      fullStateBill(),
    ] + webster()
  }

  /// The lag of a change that is found by polls in series, each one way of 50 ms away.
  private static func polls(_ periods: [SimDuration], _ seed: UInt64, _ samples: Int) -> OracleRow {
    let delay = SimDuration.milliseconds(50)
    let lags = (0..<samples).map { n in
      var draws = draws(seed, 500 + UInt64(periods.count), n)
      let change = SimTime.zero + .seconds(100) + draws.duration(below: .seconds(100))
      var present = change
      for period in periods {
        var poll = PollSchedule(period: period, first: .zero + draws.duration(below: period))
        while poll.next < present { _ = poll.poll(at: poll.next, draws: &draws) }
        present = poll.next + delay
      }
      return seconds(present - change)
    }
    let (most, least) = (seconds(periods.reduce(.zero, +)), 0.05 * Double(periods.count))
    return OracleRow(
      name: "polling lag, \(periods.count)-stage pipeline",
      rule: "each stage detects a change at its next poll",
      unit: "s", expected: .init(range: least...(least + most), mean: least + most / 2),
      simulated: .init(lags), source: "arithmetic")
  }

  private static func cachedAges(_ seed: UInt64, _ samples: Int) -> OracleRow {
    var draws = draws(seed, 510, 0)
    var cache = NameCache<SimTime>(count: 1, timeToLive: .seconds(5))
    var (now, ages) = (SimTime.zero, [Double]())
    for _ in 0..<max(5_000, samples * 20) {
      now = now + draws.exponential(mean: .milliseconds(20))
      if cache.answer(of: 0, at: now) == nil { cache.keep(now, of: 0, at: now) }
      ages.append(seconds(now - (cache.answer(of: 0, at: now) ?? now)))
    }
    return OracleRow(
      name: "age of a cached lookup result, TTL 5 s",
      rule: "lookups are continuous, and the result is refreshed when its age reaches the TTL",
      unit: "s", expected: .init(range: 0...5, mean: 2.5, p50: 2.5, p99: 4.95),
      simulated: .init(ages), source: "arithmetic")
  }

  private static func lastUseOfDeadAddress(_ seed: UInt64, _ samples: Int) -> OracleRow {
    let lags = (0..<samples).map { n in
      var draws = draws(seed, 511, n)
      var cache = NameCache<Bool>(count: 1, timeToLive: .seconds(5))
      let death = SimTime.zero + .seconds(20) + draws.duration(below: .seconds(5))
      var (now, last) = (SimTime.zero, death)
      while now < death + .seconds(6) {
        now = now + draws.exponential(mean: .milliseconds(20))
        if cache.answer(of: 0, at: now) == nil { cache.keep(now < death, of: 0, at: now) }
        if cache.answer(of: 0, at: now) == true && now > death { last = now }
      }
      return seconds(last - death)
    }
    return OracleRow(
      name: "last use of a dead address, TTL 5 s",
      rule: "time from the address change until the cached result expires", unit: "s",
      expected: .init(range: 0...5, mean: 2.5), simulated: .init(lags),
      source: "arithmetic")
  }

  private static func backlog() -> OracleRow {
    var bucket = TokenBucket(.karmada)
    let calls = (0..<1_000).map { _ in seconds(bucket.reserve(at: .zero) - .zero) }
    return OracleRow(
      name: "time to process 1,000 objects at 40/s, burst 60",
      rule: "the last object waits (objects - burst) / rate",
      unit: "s", expected: .init(range: 23.5...23.5, tolerance: 0),
      simulated: .init([calls[calls.count - 1]]), source: "arithmetic")
  }

  private static func drain() -> OracleRow {
    let times = (0..<1_000).map { seconds(EvictionPace.karmada.wait(of: $0)) }
    return OracleRow(
      name: "time to evict 1,000 objects from a failed cluster",
      rule: "three objects are evicted every 2 s, so the last waits for 333 intervals", unit: "s",
      expected: .init(range: 0...666, mean: 332.334, tolerance: 0.001), simulated: .init(times),
      source: "Karmada eviction_worker.go, --resource-eviction-rate 0.5")
  }

  /// A key fails at once at each try during a cut longer than twice the longest backoff.
  private static func waitAfterHeal(
    _ rule: RetryPolicy, expectedMean: Double, _ seed: UInt64, _ samples: Int
  ) -> OracleRow {
    let longest = rule.longest
    let waits = (0..<samples).map { n in
      var draws = draws(seed, rule.resetsOnReconnect ? 521 : 520, n)
      var backoff = RetryBackoff(rule)
      let heal = SimTime.zero + longest * 3 + draws.duration(below: longest * 4)
      var next = SimTime.zero + draws.duration(below: longest)
      while next < heal { next = next + (backoff.fail(0, at: next) ?? longest) }
      if !backoff.reconnect([0]).isEmpty { next = heal }
      return seconds(next - heal)
    }
    let most = seconds(longest)
    return OracleRow(
      name: rule.resetsOnReconnect
        ? "retry delay after a partition, backoff reset on reconnect"
        : "retry delay after a partition, maximum backoff 1,000 s",
      rule: "time to the next retry after a partition that lasted 3 to 7 times the maximum backoff",
      unit: "s", expected: .init(range: 0...most, mean: expectedMean), simulated: .init(waits),
      source: "arithmetic")
  }

  /// 5,000 keys fail at once. The first 100 find a token, the n-th after them waits n tenths.
  private static func failedTogether() -> OracleRow {
    var backoff = RetryBackoff(.karmada)
    let waits = (0..<5_000).compactMap { backoff.fail($0, at: .zero).map(seconds) }
    return OracleRow(
      name: "retry delay of 5,000 Work objects that fail together",
      rule:
        "each backs off for 5 ms, under a shared limit of 10 retries per second with a burst of "
        + "100",
      unit: "s",
      expected: .init(range: 0.005...490, mean: 0.1 * 4_900 * 4_901 / 2 / 5_000, tolerance: 0.001),
      simulated: .init(waits), source: "Karmada ratelimiterflag.go; client-go workqueue")
  }

  /// An instant meets a wait the more likely the longer it is: (240^2 + 240 x 360 + 360^2) / 3 over
  /// twice the mean of 300 s.
  private static func driftUntilLook(_ seed: UInt64, _ samples: Int) -> OracleRow {
    var (rules, draws) = (SystemRules(), draws(seed, 530, 0))
    rules.driftLooks = SystemRules.ocmLooks
    let waits = (0..<max(2_000, samples)).map { _ in
      seconds(rules.driftCorrectionDelay(draws: &draws))
    }
    return OracleRow(
      name: "time until the OCM agent detects drift", rule: "the agent resyncs every 240 to 360 s",
      unit: "s", expected: .init(range: 0...360, mean: 152), simulated: .init(waits),
      source: "OCM manifestwork_controller.go, ResyncInterval")
  }

  /// The waits of one KubeFed object whose member never answers.
  private static func kubefedReturn() -> OracleRow {
    var backoff = RetryBackoff(.kubefed)
    let waits = (0..<10).compactMap { _ in backoff.fail(0, at: .zero).map(seconds) }
    return OracleRow(
      name: "backoff over ten consecutive failures: KubeFed",
      rule: "5, 10, 20, 40 and six times 60 s", unit: "s",
      expected: .init(range: 5...60, mean: 43.5, tolerance: 0.001), simulated: .init(waits),
      source: "KubeFed v0.10.0 pkg/controller/util/worker.go")
  }

  private static func fullStateBill() -> OracleRow {
    let service = Int(ResourceKind.endpointSlice.defaultPayloadBytes) + 5_000 * 161
    let bytes = 10 * 1_000 * (service + 100)
    return OracleRow(
      name: "traffic for one update of a 5,000-backend service, 11 clusters of 1,000 nodes",
      rule:
        "every node in the 10 other clusters receives the whole object (300 bytes plus 161 per "
        + "backend, or 787 KiB) and 100 bytes of overhead",
      unit: "GiB", expected: .init(mean: 7.5, tolerance: 0.02),
      simulated: .init([Double(bytes) / 1_073_741_824]), source: "Cilium CFP-41953")
  }

  private static func webster() -> [OracleRow] {
    let table = [(3, [1, 1, 1]), (4, [2, 1, 1]), (6, [3, 2, 1]), (7, [4, 2, 1])]
    let candidates = [3, 2, 1].enumerated().map {
      ReplicaDivision.Candidate(ClusterID($0), weight: $1)
    }
    return table.map { replicas, expected in
      let counts = ReplicaDivision.weighted(replicas, over: candidates).counts
      let text = expected.map { "\($0)" }.joined(separator: ":")
      return OracleRow(
        name: "\(replicas) replicas divided by weights 3:2:1 give \(text)",
        rule:
          "each replica goes to the cluster with the largest weight / (2 x replicas + 1), with "
          + "ties broken by fewer replicas and then by name; the figure counts the clusters with "
          + "the correct share",
        unit: "clusters", expected: .init(range: 3...3),
        simulated: .init([Double(zip(counts, expected).reduce(0) { $0 + ($1.0 == $1.1 ? 1 : 0) })]),
        source: "arithmetic: Webster's method")
    }
  }
}
