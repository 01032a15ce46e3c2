import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// A report leads with the harm that matters, and gives its true cause and its scope.
final class RankedHarmTests: XCTestCase {
  private let timers: String =
    "podsPerNode: 0, nodeGrace: 20s, toleration: 10s, rollout: false, "
    + "etcd: { heartbeat: 500ms, electionTimeout: 2500ms }"

  private func scenario(_ seconds: Int, _ lines: String...) -> String {
    (["duration: \(seconds)s", "regions: [{ name: a, rtt: { b: 10ms } }, b]"] + lines)
      .joined(separator: "\n")
  }

  private func twoClusters(nodes: Int = 2, _ keys: String = "") -> String {
    let all = ["a", "b"].map {
      "{ name: c\($0), controlPlane: { \($0): 1 }, nodes: \(nodes), \(keys)\(timers) }"
    }
    return "kubernetes: [\(all.joined(separator: ", "))]"
  }

  private func users(_ rate: Int, from regions: String = "[a, b]") -> String {
    "load: [{ from: \(regions), operation: call, arrivals: { poisson: \(rate)/s } }]"
  }

  /// Checks that the first line has all `parts`, and returns the report.
  @discardableResult
  private func check(_ text: String, leadsWith parts: String..., line: UInt = #line) throws
    -> PrintedReport
  {
    let report = try PrintedReport.of(text)
    for part in parts {
      XCTAssertTrue(report.findings[0].contains(part), "\(part)\n\(report.screen)", line: line)
    }
    return report
  }

  private func advice(for text: String) throws -> String {
    let arguments = ["run", "-", "--seeds", "1", "--advise"]
    return String(
      decoding: try Programs.release().output(of: arguments, input: text), as: UTF8.self)
  }

  private var lostArgoPod: String {
    scenario(
      90, twoClusters(nodes: 3), "gitops: { tool: argocd, webhook: true }",
      "services: [{ name: shop, replicas: 6 }]", users(5),
      "steps: [{ at: 60s, do: updateDeployment, name: shop }]",
      "faults: [{ at: 5s, kind: nodeLoss, region: a, zone: 0 }]")
  }

  private var cappedAutoscaler: String {
    scenario(
      90, twoClusters(),
      "services: [{ name: shop, replicas: 4, podRate: 5/s, maxReplicas: 2, globalBalancer: "
        + "anycast }]",
      users(7), "faults: [{ at: 5s, kind: regionLoss, region: b }]")
  }

  private var fullNodes: String {
    scenario(
      170, twoClusters("maxPods: 1, autoscaler: true, "),
      "services: [{ name: shop, replicas: 4, podRate: 5/s, maxReplicas: 8, globalBalancer: "
        + "anycast }]",
      users(7), "faults: [{ at: 5s, kind: regionLoss, region: b }]")
  }

  func testAHarmThatNeverEndsComesBeforeAShortOne() throws {
    try LongRun.require()
    let report = try check(lostArgoPod, leadsWith: "Nothing can be deployed", "Argo CD's only")
    let calls = try XCTUnwrap(report.findings.first { $0.contains("calls") }, report.screen)
    XCTAssertTrue(calls.contains(/^\d+% of the calls in a fail for/), calls)
  }

  func testACauseIsNotGivenForEveryRegionIfItHoldsInOnlyOne() throws {
    try LongRun.require()
    let text = scenario(
      30, "kubernetes: { controlPlane: { a: 1 }, nodes: { a: 2, b: 2 }, \(timers) }",
      "services: [{ name: shop, replicas: 1, dependsOn: [db] }, { name: db, replicas: 1 }]",
      "load: [{ from: [a, b], operation: call, service: shop, arrivals: { poisson: 10/s } }]",
      "faults: [{ at: 5s, kind: regionLoss, region: b }]")
    let report = try check(text, leadsWith: "Users in every region are down")
    let own = try XCTUnwrap(report.findings[0].firstMatch(of: /; in (a|b), that is/), report.screen)
    let other = own.1 == "a" ? "b" : "a"
    XCTAssertTrue(report.findings[1].hasPrefix("In \(other), it is "), report.screen)
  }

  func testEveryRegionIsSaidOnlyOfAServiceThatIsDownInEachAndOnlyOnce() throws {
    try LongRun.require()
    let pinned = "endpoints: { a: 0, b: 1 }"
    let calls = "operation: call, arrivals: { poisson: 10/s }"
    for (shop, blog, isEverywhere) in [("a", "b", false), ("[a, b]", "[a, b]", true)] {
      let text = scenario(
        30, "kubernetes: { controlPlane: { a: 1 }, nodes: { a: 2, b: 2 }, \(timers) }",
        "services: [{ name: shop, \(pinned) }, { name: blog, \(pinned), volumes: true }]",
        "load: [{ from: \(shop), service: shop, \(calls) },",
        "  { from: \(blog), service: blog, \(calls) }]",
        "faults: [{ at: 5s, kind: regionLoss, region: b }]")
      let report = try check(text, leadsWith: "Users of ")
      let subjects = report.findings.compactMap {
        $0.prefixMatch(of: /Users of [\w ]+ in every region/)?.output
      }
      XCTAssertEqual(!subjects.isEmpty, isEverywhere, report.screen)
      XCTAssertEqual(Set(subjects).count, subjects.count, report.screen)
    }
  }

  func testAnAutoscalerAtItsLimitIsNamedAndALostClustersAPIIsNot() throws {
    try LongRun.require()
    let report = try check(cappedAutoscaler, leadsWith: "`services.shop.maxReplicas` is 2")
    XCTAssertFalse(report.screen.contains("down for"), report.screen)
    for row in ["apiDowntime", "deployPartlyBlocked"] { XCTAssertEqual(report[row]?.value, 0, row) }
  }

  func testALimitThatThePodsHaveNotReachedIsNamedOnlyIfItIsTooLow() throws {
    try LongRun.require()
    let text = scenario(
      60, "kubernetes: { controlPlane: { a: 1 }, nodes: { a: 2 }, maxPods: 1, \(timers) }",
      "services: [{ name: shop, replicas: 2, podRate: 5/s, maxReplicas: 4 }]", users(30, from: "a"))
    for (limit, isTooLow) in [(4, true), (20, false)] {
      let report = try PrintedReport.of(text, ["services.shop.maxReplicas=\(limit)"])
      XCTAssertTrue(report.findings[0].contains("`kubernetes.maxPods`"), report.screen)
      XCTAssertEqual(report.screen.contains("shop needs 7 replicas"), isTooLow, report.screen)
    }
  }

  func testPodsThatWaitForNodesNameAKeyThatTheShortFormAccepts() throws {
    try LongRun.require()
    try check(fullNodes, leadsWith: "no recovery", "`kubernetes.autoscaler.nodeStart`")
    let cured = try PrintedReport.of(fullNodes, ["kubernetes.autoscaler.nodeStart=10s"])
    XCTAssertEqual(cured["callDowntime"]?.status, "measured", cured.screen)
  }

  func testTheOnlyPodOfAStatefulSetIsNamedAtAnyLengthOfTheRun() throws {
    try LongRun.require()
    for (seconds, nodes, cause) in [
      (20, 6, "StatefulSet db"), (60, 6, "StatefulSet db"), (20, 3, "only replica of db"),
    ] {
      let text = scenario(
        seconds, "kubernetes: { controlPlane: { b: 1 }, nodes: { a: \(nodes) }, \(timers) }",
        "services: [{ name: db, replicas: 1, volumes: true }]", users(10, from: "a"),
        "faults: [{ at: 3s, kind: nodeLoss, service: db }]")
      let report = try check(text, leadsWith: "Users are down", cause)
      XCTAssertTrue(report.findings[1].hasPrefix("The only pod of db is missing"), report.screen)
    }
  }

  func testWhatStillBlocksTheRecoveryIsNamedAndEveryFaultIsDrawn() throws {
    let text = scenario(
      40, "groups: [{ name: etcd, members: { a: 3 } }]",
      "load: [{ from: b, operation: put, arrivals: { poisson: 10/s } }]",
      "faults: [{ at: 3s, for: 25s, kind: partition, isolate: b }, { at: 25s, kind: crash, "
        + "target: a }]"
    )
    let report = try check(text, leadsWith: "no recovery", "quorum")
    XCTAssertTrue(["cut b", "crash a"].allSatisfy(report.screen.contains), report.screen)
  }

  func testOutagesOfSeveralServicesEachGetTheirOwnCause() throws {
    try LongRun.require()
    let text = scenario(
      40, "kubernetes: { controlPlane: { b: 1 }, nodes: { a: 6 }, \(timers) }",
      "services: [{ name: db, replicas: 1, volumes: true },",
      "  { name: search, replicas: 1, podRate: 5/s, maxReplicas: 1, regions: [a] }]",
      "load: [{ name: x, from: a, operation: call, service: db, arrivals: { poisson: 10/s } },",
      "  { name: y, from: a, operation: call, service: search, arrivals: { poisson: 8/s } }]",
      "faults: [{ at: 3s, kind: nodeLoss, service: db }]")
    let report = try check(text, leadsWith: "Users of db are down", "StatefulSet db")
    XCTAssertTrue(report.findings[1].contains(/of search .*no recovery.*because/), report.screen)
  }

  func testAnOverloadComesBeforeItsLatencyAndATieIsSaidFirst() throws {
    try LongRun.require()
    let text = scenario(
      12, "groups: [{ name: etcd, members: { a: 1 }, disk: 900ms }]",
      "load: [{ from: a, operation: put, arrivals: { fixed: 30/s }, timeout: 1s }]")
    func screen(_ variation: String) throws -> String {
      let output = try Programs.fastest().output(
        of: ["compare", "-", "--seeds", "1", "--vary", variation], input: text)
      return String(decoding: output, as: UTF8.self).replacing(/\s+/, with: " ")
    }
    let overloaded = try screen("disk=900ms,1ms")
    XCTAssertTrue(
      overloaded.contains(/disk=1ms does better\. In disk=900ms, [^.]* requests fail/), overloaded)
    let equal = try screen("quota=1GB,2GB")
    XCTAssertTrue(equal.contains("No design is clearly better. "), equal)
  }

  func testACauseOfSeveralDesignsDoesNotQuoteTheValueOfOne() throws {
    try LongRun.require()
    let text = scenario(
      40, "kubernetes: { controlPlane: { a: 1 }, nodes: { a: 2 }, \(timers) }",
      "services: [{ name: shop, replicas: 2, podRate: 5/s, maxReplicas: 2 }]", users(90, from: "a"))
    let output = try Programs.fastest().output(
      of: ["compare", "-", "--seeds", "1", "--vary", "services.shop.maxReplicas=2,3"], input: text)
    let screen = String(decoding: output, as: UTF8.self).replacing(/\s+/, with: " ")
    XCTAssertTrue(screen.contains(/n maxReplicas=(\d), users are down.*maxReplicas` is \1/), screen)
    XCTAssertFalse(screen.contains("much as in"), screen)
  }

  func testPacketLossIsNotTakenForAPIServersThatAreDown() throws {
    try LongRun.require()
    let text = scenario(
      40, "kubernetes: { controlPlane: { a: 1 }, nodes: { b: 1 }, \(timers) }",
      "faults: [{ at: 5s, kind: linkLoss, between: [a, b], loss: 70% }]")
    let report = try PrintedReport.of(text)
    let cause = try XCTUnwrap(report.cause(of: "apiDowntime"), report.screen)
    XCTAssertEqual(cause.parts[cause.main].setting, "faults.loss", report.screen)
  }

  func testAdviceCoversCapacityAndEachHarmThatHasNotEnded() throws {
    try LongRun.require()
    let expected = [
      (cappedAutoscaler, ["maxReplicas="]), (fullNodes, ["nodeStart=", "maxPods="]),
      (lostArgoPod, ["gitops.perCluster=true"]),
      (
        cappedAutoscaler.replacing("podsPerNode: 0", with: "podsPerNode: 0, maxPods: 1")
          .replacing("duration: 90s", with: "duration: 150s"), ["maxReplicas=", "maxPods="]
      ),
    ]
    for (text, keys) in LongRun.sample(expected, every: 2) {
      let screen = try advice(for: text)
      XCTAssertTrue(keys.allSatisfy(screen.contains), screen)
    }
  }

  func testAComparisonLeadsWithTheDifferenceAndInventsNoTradeOff() throws {
    try LongRun.require()
    let arguments = ["compare", "-", "--seeds", "1", "--vary", "gitops.tool=argocd,flux"]
    let text = lostArgoPod.replacing("duration: 90s", with: "duration: 150s")
    let output = try Programs.release().output(of: arguments, input: text)
    let screen = String(decoding: output, as: UTF8.self).replacing(/\s+/, with: " ")
    XCTAssertTrue(
      screen.contains("tool=flux does better. In tool=argocd, nothing can be"), screen)
    XCTAssertFalse(screen.contains("The price is"), screen)
  }
}
