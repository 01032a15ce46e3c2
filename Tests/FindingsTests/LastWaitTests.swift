import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimScorecards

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

  private func blamed(_ row: String, _ overrides: [String]) throws -> PrintedReport.Cause.Part {
    let cause = try XCTUnwrap(PrintedReport.of(Self.zoneLoss, overrides).cause(of: row))
    return cause.parts[cause.main]
  }

  func testAZoneLossEndsWithTheGracePeriod() throws {
    try LongRun.require()
    XCTAssertEqual(try blamed("callDowntime", []).setting, "kubernetes.nodeGrace")
  }

  func testAKeyThatIsUpToTheProviderIsNotPrinted() throws {
    try LongRun.require()
    let part = try blamed("callDowntime", ["kubernetes.controlPlane=managed:aws:us-east-1"])
    XCTAssertTrue(part.cause.contains("grace period"), part.cause)
    XCTAssertNil(part.setting)
  }

  func testTheOrderOfDependenciesDoesNotMatter() throws {
    try LongRun.require()
    let parts = try [#"["cart","db"]"#, #"["db","cart"]"#].map {
      try blamed(
        "callDowntime", Self.onlyReplica + ["services.web.dependsOn=\($0)", "faults.0.for=85s"])
    }
    XCTAssertEqual(parts.map(\.setting), ["services.db.replication", "services.db.replication"])
    XCTAssertEqual(parts[0].amount, parts[1].amount, accuracy: 2_000_000_000)
  }

  func testTwoWaitsThatEndTogetherHaveNoKey() throws {
    try LongRun.require()
    let both = Self.onlyReplica + Self.onlyReplica.map { $0.replacing("db", with: "cart") }
    XCTAssertNil(try blamed("callDowntime", both).setting)
  }

  func testNoTimerIsBlamedForAPodThatHasNowhereToGo() throws {
    try LongRun.require()
    let part = try blamed("podsMissingFor", Self.onlyReplica + ["kubernetes.toleration=1s"])
    XCTAssertEqual(part.cause, "a volume in a zone without ready nodes")
  }

  func testServicesThatShareAnOutageAreAllNamed() throws {
    try LongRun.require()
    let loads = ["web", "cart"].map {
      #"{"name":"\#($0)","service":"\#($0)","from":"aws:us-east-1","operation":"call","#
        + #""arrivals":{"poisson":"5/s"}}"#
    }
    let report = try PrintedReport.of(
      Self.zoneLoss,
      Self.onlyReplica + ["services.cart.dependsOn=db", "load=[\(loads.joined(separator: ","))]"])
    XCTAssertTrue(report.verdict[0].hasPrefix("Users of cart and web are down"), report.screen)
  }

  func testEveryRowWithAHarmHasOneWeight() {
    for row in ScoreRow.allCases where row.declaration.harm != nil {
      XCTAssertEqual(ScoreRow.weights.count { $0.row == row }, 1, row.rawValue)
    }
  }

  func testEverySettingIsAKeyAndEveryTuningFitsItsKey() {
    let facts: [Setting] = [
      .isManaged, .hostedNear, .connectionsEndAt, .tooFewConnections, .hasRandomLeader, .loadPeriod,
      .memberLabel,
    ]
    let shortNames: [Setting] = [.rtt, .bandwidth, .window, .loss]
    for setting in Setting.allCases where !(facts + shortNames).contains(setting) {
      var objects = [ScenarioSchema.root]
      for name in setting.path().split(separator: ".") {
        let field = objects.flatMap { $0.fields(variant: nil) }.first { $0.key == name }
        XCTAssertNotNil(field, setting.rawValue)
        objects = field?.type.objects ?? []
      }
    }
    for (path, field) in ScenarioSchema.tunableKeys {
      for tuning in field.tunings {
        XCTAssertNotEqual(tuning.words + field.flag, "", path)
        if case .choice(let names) = field.type {
          XCTAssertTrue(names.contains(tuning.value(after: nil)), path)
        }
      }
    }
  }
}
