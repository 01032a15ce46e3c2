import FedsimResults
import FedsimTestSupport
import XCTest

/// The overload of pods follows from their utilization, and the autoscaler from their metrics.
final class PodCapacityTests: XCTestCase {
  private func run(
    for seconds: Int, _ services: String, load: String, _ rest: String = "", seed: UInt64 = 1
  ) throws -> Outcome {
    try simulate(
      yaml: """
        duration: \(seconds)s
        warmup: 5s
        \(SmallClusters.regions)
        kubernetes: \(SmallClusters.cluster("one", in: "a", nodes: 3, ", rollout: false"))
        services: [\(services)]
        load: [{ from: a, operation: call, service: shop, \(load) }]
        \(rest)
        """, seed: seed)
  }

  private func failedShare(_ outcome: Outcome) -> Double {
    Double(outcome.sum(.callsFailed)) / Double(outcome.sum(.callsOffered))
  }

  func testPodsRejectWhatExceedsTheirCapacityAtAnyRate() throws {
    try LongRun.require()
    for perMinute in [20, 400] {
      for (demand, share) in [(0.95, 0.0), (1.5, 1.0 / 3)] {
        let outcome = try run(
          for: 35, "{ name: shop, replicas: 3, podRate: \(perMinute)/m }",
          load: "arrivals: { poisson: \(Int(demand * 3 * Double(perMinute)))/m }")
        XCTAssertEqual(failedShare(outcome), share, accuracy: share / 10, "\(perMinute) \(demand)")
      }
    }
  }

  func testRetriesDoNotAddCapacity() throws {
    try LongRun.require()
    let outcome = try run(
      for: 25, "{ name: shop, replicas: 3, podRate: 5/s }",
      load: "retries: 2, arrivals: { poisson: 30/s }")
    XCTAssertEqual(failedShare(outcome), 0.5, accuracy: 0.03)
  }

  func testADependencyGetsOnlyTheCallsThatItsCallerHasTaken() throws {
    try LongRun.require()
    for (rate, share) in [(16, 0.5), (10, 2.0 / 3)] {
      let outcome = try run(
        for: 25,
        "{ name: shop, replicas: 3, podRate: 5/s, dependsOn: db }, "
          + "{ name: db, replicas: 1, podRate: \(rate)/s }", load: "arrivals: { poisson: 30/s }")
      XCTAssertEqual(failedShare(outcome), share, accuracy: 0.02)
    }
  }

  func testAClosedLoopIsLimitedToo() throws {
    let outcome = try run(
      for: 25, "{ name: shop, replicas: 3, podRate: 5/s }",
      load: "clients: 6, think: 200ms")
    XCTAssertEqual(Double(outcome.sum(.callsSucceeded)), 15 * 20, accuracy: 15)
  }

  func testTheSitesOfAFederationRejectWhatExceedsTheirCapacity() throws {
    for balancer in ["", ", globalBalancer: anycast"] {
      let outcome = try simulate(
        yaml: """
          duration: 40s
          warmup: 10s
          regions: [{ name: a, rtt: { b: 40ms } }, b]
          groups: [{ name: local, perRegion: 1, heartbeat: 1s, electionTimeout: 5s }]
          federation: { strategy: peerWatch,
            services: [{ name: shop, endpoints: { a: 2 }, podRate: 1/s\(balancer) }] }
          load: [{ from: b, operation: call, arrivals: { poisson: 3/s } }]
          """)
      XCTAssertEqual(failedShare(outcome), 1.0 / 3, accuracy: 0.03, balancer)
    }
  }

  func testKeptConnectionsStayWithTheirPodsWhenNewPodsStart() throws {
    try LongRun.require()
    for (connection, share) in [("http2", 0.4), ("new", 0)] {
      let outcome = try run(
        for: 40, "{ name: shop, replicas: 3, podRate: 4/s }",
        load: "connection: \(connection), during: [0s, 40s], arrivals: { poisson: 20/s }",
        """
        steps: [{ at: 6s, do: scaleDeployment, name: shop, replicas: 9 }]
        expect: [{ metric: client.call.okRatio, during: [20s, 40s], above: 0% }]
        """)
      let answered = outcome.value(.callOKRatio, .value, window: outcome.rules[0].window).merged
      XCTAssertEqual(Double(answered ?? 0) / 1e6, 1 - share, accuracy: 0.01, connection)
      let blamed = outcome.sum(.callRootCauses, [.kind: Blocker.unevenConnections.rawValue])
      XCTAssertEqual(blamed > outcome.sum(.callsFailed) / 2, connection == "http2", connection)
    }
  }

  func testConnectionsAreBlamedEvenIfTheNewPodsAreTooFewForTheLoad() throws {
    let outcome = try run(
      for: 40, "{ name: shop, replicas: 2, podRate: 4/s }",
      load: "connection: pool, arrivals: { poisson: 20/s }",
      "steps: [{ at: 6s, do: scaleDeployment, name: shop, replicas: 3 }]")
    let blamed = outcome.sum(.callRootCauses, [.kind: Blocker.unevenConnections.rawValue])
    XCTAssertGreaterThan(blamed, outcome.sum(.callsFailed) / 2)
  }

  /// Saturated pods call for 3, 5 and 8 replicas, and a new pod counts only after a whole window.
  func testTheAutoscalerTakesAStepInEverySecondPeriod() throws {
    try LongRun.require()
    try forEverySeed(LongRun.choose(quick: 1, sample: 1, long: 6)) { seed in
      let outcome = try run(
        for: 130,
        "{ name: shop, replicas: 2, podRate: 1/s, maxReplicas: 8, targetUtilization: 70% }",
        load: "arrivals: { fixed: 7/s }", seed: seed)
      XCTAssertEqual(outcome.sum(.podsAutoscaled), 6)
      XCTAssertGreaterThan(outcome.seconds(.callDowntime, .value), 55)
    }
  }

  /// After a refusal of 30 s, a real scheduler asked for its Lease 23 s after the API had returned.
  func testARestartedSchedulerWaitsForItsCaches() throws {
    try LongRun.require()
    try forEverySeed(LongRun.choose(quick: 1, sample: 1, long: 6)) { seed in
      let outcome = try run(
        for: 110, "{ name: shop, replicas: 1 }", load: "arrivals: { fixed: 1/m }",
        "faults: [{ at: 10s, for: 27s, kind: crash, process: apiServer, target: a }]", seed: seed)
      XCTAssertEqual(outcome.seconds(.deployBlocked, .value), 30 + 23 + 15, accuracy: 12)
    }
  }
}
