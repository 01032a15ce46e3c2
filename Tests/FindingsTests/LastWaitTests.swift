import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings

/// Of several waits, a verdict blames the one that ends the outage.
final class LastWaitTests: XCTestCase {
  private static let zoneLoss: String = """
    duration: 100s
    kubernetes: { controlPlane: "aws:us-east-1", nodes: 3, podsPerNode: 0 }
    services:
      - { name: web, replicas: 3, dependsOn: [cart, db] }
      - { name: cart, replicas: 3 }
      - { name: db, replicas: 3 }
    load: [{ from: "aws:us-east-1", operation: call, service: web, arrivals: { poisson: 8/s } }]
    faults: [{ at: 5s, kind: zoneLoss, region: "aws:us-east-1", zone: 0 }]
    """
  private static let onlyReplica: [String] = ["services.db.replicas=1", "services.db.volumes=true"]

  /// Returns the main part of the breakdown of `row`, and the key that a report may print for it.
  private func blamed(_ row: ScoreRow, _ overrides: [String]) throws -> (
    part: Breakdown.Part, setting: String?
  ) {
    let found = try Analysis(Self.zoneLoss, overrides)
    let breakdown = try found.breakdown(row)
    return (breakdown.parts[breakdown.main], breakdown.cause.setting(in: found.outcome))
  }

  func testAZoneLossEndsWithTheGracePeriod() throws {
    try LongRun.require()
    XCTAssertEqual(try blamed(.callDowntime, []).setting, "kubernetes.nodeGrace")
  }

  func testAKeyThatIsUpToTheProviderIsNotPrinted() throws {
    try LongRun.require()
    let (part, key) = try blamed(.callDowntime, ["kubernetes.controlPlane=managed:aws:us-east-1"])
    XCTAssertEqual(part.cause.kind, .blocker(.grace))
    XCTAssertNil(key)
  }

  func testTheOrderOfDependenciesDoesNotMatter() throws {
    try LongRun.require()
    let parts = try [#"["cart","db"]"#, #"["db","cart"]"#].map {
      try blamed(
        .callDowntime, Self.onlyReplica + ["services.web.dependsOn=\($0)", "faults.0.for=85s"])
    }
    XCTAssertEqual(parts.map(\.setting), ["services.db.replication", "services.db.replication"])
    XCTAssertEqual(parts[0].part.amount, parts[1].part.amount, accuracy: 2_000_000_000)
  }

  func testTwoWaitsThatEndTogetherHaveNoKey() throws {
    try LongRun.require()
    let both = Self.onlyReplica + Self.onlyReplica.map { $0.replacing("db", with: "cart") }
    XCTAssertNil(try blamed(.callDowntime, both).setting)
  }

  func testNoTimerIsBlamedForAPodThatHasNowhereToGo() throws {
    try LongRun.require()
    let (part, _) = try blamed(.podsMissingFor, Self.onlyReplica + ["kubernetes.toleration=1s"])
    XCTAssertEqual(part.cause.kind, .blocker(.volumeZone))
  }

  func testServicesThatShareAnOutageAreAllNamed() throws {
    try LongRun.require()
    let loads = ["web", "cart"].map {
      #"{"name":"\#($0)","service":"\#($0)","from":"aws:us-east-1","operation":"call","#
        + #""arrivals":{"poisson":"5/s"}}"#
    }
    let found = try Analysis(
      Self.zoneLoss,
      Self.onlyReplica + ["services.cart.dependsOn=db", "load=[\(loads.joined(separator: ","))]"])
    XCTAssertEqual(try found.finding().place, .users(.services(["cart", "web"]), .only))
  }
}
