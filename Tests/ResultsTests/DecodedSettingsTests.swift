import FedsimPlans
import FedsimResults
import XCTest

/// The typed settings of an outcome follow their text.
final class DecodedSettingsTests: XCTestCase {
  func testTheNameOfAnOwnerMayLookLikeAPath() {
    for name in ["db", "db.replicas", "a.b", "services", "patroni"] {
      var outcome = Outcome(name: "test")
      outcome.settings[.replicas, of: name] = "3"
      outcome.settings[.lockTTL, of: name] = "1.5m"
      outcome.settings[.calledService, of: name] = "web"
      outcome.settings[.loadPeriod, of: name] = "0ns..5000ns"
      let decoded = outcome.configuration
      XCTAssertEqual(decoded.service(name).replicas, 3, name)
      XCTAssertNil(decoded.service("other").replicas, name)
      XCTAssertEqual(decoded.duration(of: .lockTTL, for: name), 90_000_000_000, name)
      XCTAssertEqual(decoded.load(name).service, "web", name)
      XCTAssertEqual(decoded.load(name).period, ExpectRule.Window(from: 0, to: 5_000), name)
    }
  }

  /// A result has an empty text for a setting that differs between its clusters.
  func testASettingThatDiffersIsPresentWithoutAValue() {
    var outcome = Outcome(name: "test")
    XCTAssertEqual(outcome.configuration.management, .user)
    outcome.settings[.electionTimeout] = ""
    outcome.settings[.isManaged] = ""
    XCTAssertTrue(outcome.configuration.has(.electionTimeout))
    XCTAssertNil(outcome.configuration.duration(of: .electionTimeout))
    XCTAssertEqual(outcome.configuration.management, .mixed)
    outcome.settings[.electionTimeout] = nil
    XCTAssertFalse(outcome.configuration.has(.electionTimeout))
  }

  func testEveryChoiceOfAScenarioIsDecoded() {
    var outcome = Outcome(name: "test")
    for connection in UserConnection.allCases {
      outcome.settings[.connection] = connection.rawValue
      XCTAssertEqual(outcome.configuration.connection?.rawValue, connection.rawValue)
    }
    for replication in ServicePlan.Replication.allCases {
      outcome.settings[.replication, of: "db"] = replication.rawValue
      XCTAssertEqual(
        outcome.configuration.service("db").replication?.rawValue, replication.rawValue)
    }
  }
}
