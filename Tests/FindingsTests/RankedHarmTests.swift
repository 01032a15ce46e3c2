import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings

/// The first finding is about the harm that matters, and has its true cause and its scope.
final class RankedHarmTests: XCTestCase {
  private let sites: TwoSites = TwoSites()

  func testAHarmThatNeverEndsComesBeforeAShortOne() throws {
    try LongRun.require()
    let found = try Analysis(sites.lostArgoPod)
    XCTAssertEqual(try found.finding().row, .deployBlocked)
    XCTAssertEqual(try found.finding().cause?.kind, .blocker(.gitOpsPod))
    let calls = try found.finding(.callDowntime)
    XCTAssertEqual(calls.place, .users(.all, .one("a")))
    XCTAssertLessThan(try XCTUnwrap(calls.share), 505_000)
  }

  func testACauseIsNotGivenForEveryRegionIfItHoldsInOnlyOne() throws {
    try LongRun.require()
    let text = sites.scenario(
      30, "kubernetes: { controlPlane: { a: 1 }, nodes: { a: 2, b: 2 }, \(sites.timers) }",
      "services: [{ name: shop, replicas: 1, dependsOn: [db] }, { name: db, replicas: 1 }]",
      "load: [{ from: [a, b], operation: call, service: shop, arrivals: { poisson: 10/s } }]",
      "faults: [{ at: 5s, kind: regionLoss, region: b }]")
    let findings = try Analysis(text).findings.prefix(2)
    XCTAssertEqual(findings[0].place, .users(.all, .all))
    XCTAssertEqual(findings.map(\.extent), [.localCause, .onlyCause])
    XCTAssertEqual(Set(findings.map { $0.figure.filter[.region] }), ["a", "b"])
    XCTAssertNotEqual(findings[0].cause, findings[1].cause)
  }

  func testEveryRegionIsSaidOnlyOfAServiceThatIsDownInEachAndOnlyOnce() throws {
    try LongRun.require()
    let pinned = "endpoints: { a: 0, b: 1 }"
    let calls = "operation: call, arrivals: { poisson: 10/s }"
    for (shop, blog, isEverywhere) in [("a", "b", false), ("[a, b]", "[a, b]", true)] {
      let text = sites.scenario(
        30, "kubernetes: { controlPlane: { a: 1 }, nodes: { a: 2, b: 2 }, \(sites.timers) }",
        "services: [{ name: shop, \(pinned) }, { name: blog, \(pinned), volumes: true }]",
        "load: [{ from: \(shop), service: shop, \(calls) },",
        "  { from: \(blog), service: blog, \(calls) }]",
        "faults: [{ at: 5s, kind: regionLoss, region: b }]")
      let found = try Analysis(text)
      XCTAssertEqual(try found.finding().row, .callDowntime)
      var everywhere: [[String]] = []
      for case .users(.services(let names), .all) in found.findings.map(\.place) {
        everywhere.append(names)
      }
      XCTAssertEqual(!everywhere.isEmpty, isEverywhere, found.summary)
      XCTAssertEqual(Set(everywhere).count, everywhere.count, found.summary)
    }
  }

  func testAnAutoscalerAtItsLimitIsNamedAndALostClustersAPIIsNot() throws {
    try LongRun.require()
    let found = try Analysis(sites.cappedAutoscaler)
    let lead = try found.finding()
    XCTAssertEqual(lead.cause?.setting(in: found.outcome), "services.shop.maxReplicas")
    XCTAssertLessThan(try XCTUnwrap(lead.share), 500_000)
    for row: ScoreRow in [.apiDowntime, .deployPartlyBlocked] {
      XCTAssertEqual(found.card[row]?.value, 0, row.rawValue)
    }
  }

  func testALimitThatThePodsHaveNotReachedIsNamedOnlyIfItIsTooLow() throws {
    try LongRun.require()
    let text = sites.scenario(
      60, "kubernetes: { controlPlane: { a: 1 }, nodes: { a: 2 }, maxPods: 1, \(sites.timers) }",
      "services: [{ name: shop, replicas: 2, podRate: 5/s, maxReplicas: 4 }]",
      sites.users(30, from: "a"))
    for (limit, isTooLow) in [(4, true), (20, false)] {
      let found = try Analysis(text, ["services.shop.maxReplicas=\(limit)"])
      XCTAssertEqual(try found.finding().cause?.setting, .maxPods)
      let isNamed = found.remarks.contains {
        if case .lowReplicaLimit("shop", needed: 7, _) = $0 { true } else { false }
      }
      XCTAssertEqual(isNamed, isTooLow, found.summary)
    }
  }

  func testPodsThatWaitForNodesNameAKeyThatTheShortFormAccepts() throws {
    try LongRun.require()
    let found = try Analysis(sites.fullNodes)
    XCTAssertTrue(try found.finding().figure.isUnrecovered)
    let key = try XCTUnwrap(found.finding().cause?.setting(in: found.outcome))
    XCTAssertEqual(key, "kubernetes.autoscaler.nodeStart")
    let cured = try Analysis(sites.fullNodes, ["\(key)=10s"])
    XCTAssertEqual(cured.card[.callDowntime]?.isUnrecovered, false, cured.summary)
  }

  func testTheOnlyPodOfAStatefulSetIsNamedAtAnyLengthOfTheRun() throws {
    try LongRun.require()
    for (seconds, nodes, blocker) in [
      (20, 6, Blocker.oldPod), (60, 6, .oldPod), (20, 3, .onlyReplica),
    ] {
      let text = sites.scenario(
        seconds, "kubernetes: { controlPlane: { b: 1 }, nodes: { a: \(nodes) }, \(sites.timers) }",
        "services: [{ name: db, replicas: 1, volumes: true }]", sites.users(10, from: "a"),
        "faults: [{ at: 3s, kind: nodeLoss, service: db }]")
      let findings = try Analysis(text).findings.prefix(2)
      XCTAssertEqual(findings.map(\.row), [.callDowntime, .podsMissingFor])
      XCTAssertTrue(findings[0].blames(.blocker(blocker)))
      XCTAssertEqual(findings[1].place, .service("db", hasOnePod: true))
    }
  }

  func testOutagesOfSeveralServicesEachGetTheirOwnCause() throws {
    try LongRun.require()
    let text = sites.scenario(
      40, "kubernetes: { controlPlane: { b: 1 }, nodes: { a: 6 }, \(sites.timers) }",
      "services: [{ name: db, replicas: 1, volumes: true },",
      "  { name: search, replicas: 1, podRate: 5/s, maxReplicas: 1, regions: [a] }]",
      "load: [{ name: x, from: a, operation: call, service: db, arrivals: { poisson: 10/s } },",
      "  { name: y, from: a, operation: call, service: search, arrivals: { poisson: 8/s } }]",
      "faults: [{ at: 3s, kind: nodeLoss, service: db }]")
    let findings = try Analysis(text).findings.prefix(2)
    XCTAssertEqual(findings.map(\.place), ["db", "search"].map { .users(.services([$0]), .only) })
    XCTAssertTrue(findings[0].blames(.blocker(.oldPod)))
    XCTAssertTrue(findings[1].blames(.blocker(.replicaLimit)))
    XCTAssertTrue(findings[1].figure.isUnrecovered)
  }

  func testPacketLossIsNotTakenForAPIServersThatAreDown() throws {
    try LongRun.require()
    let text = sites.scenario(
      40, "kubernetes: { controlPlane: { a: 1 }, nodes: { b: 1 }, \(sites.timers) }",
      "faults: [{ at: 5s, kind: linkLoss, between: [a, b], loss: 70% }]")
    XCTAssertEqual(try Analysis(text).breakdown(.apiDowntime).cause.setting, .faultLoss)
  }

  func testAComparisonLeadsWithTheDifferenceAndInventsNoTradeOff() throws {
    try LongRun.require()
    let text = sites.lostArgoPod.replacing("duration: 90s", with: "duration: 150s")
    let found = try ComparisonFindings(text, varying: ["gitops.tool=argocd", "gitops.tool=flux"])
    XCTAssertEqual(found.ranking.winners, [1])
    XCTAssertEqual(found.ranking.leads.first?.row, .deployBlocked)
    XCTAssertEqual(found.prices.map(\.row), [])
    XCTAssertFalse(found.ranking.isTradeOff || found.ranking.localOutage != nil)
  }
}
