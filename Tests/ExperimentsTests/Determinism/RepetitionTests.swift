import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimStatistics
import FedsimTestSupport
import XCTest

/// A run is a pure function of plan and seed (simulation testing: T1 and T6). `GoldenDigestTests`
/// has runs beside each other, on all cores, that give the digests of runs alone (T5).
final class RepetitionTests: XCTestCase {
  func testTheSameSeedGivesTheSameEverythingWhoeverWatches() throws {
    try LongRun.require()
    var results: [Family: SeedResult] = [:]
    for family in Family.allCases {
      let plain = family.plan
      let expected = try Experiment(plan: plain).run(seed: 1)
      results[family] = expected
      assertSame(expected, try Experiment(plan: plain).run(seed: 1), "\(family)")
      // What is only watched or printed decides nothing.
      var watched = plain
      watched.warmup = .milliseconds(1_200)
      watched.title = "Another title"
      watched.document = "{}"
      watched.warnings = [ScenarioWarning("a warning")]
      for i in watched.faults.indices { watched.faults[i].text = "renamed \(i)" }
      for i in watched.links.indices { watched.links[i].source = "elsewhere" }
      let seen = try Experiment(plan: watched).run(seed: 1)
      XCTAssertEqual(seen.digest, expected.digest, "\(family)")
      XCTAssertEqual(seen.events, expected.events, "\(family)")
    }
    checkThatTheyProvokeWhatTheyAreFor(results)
  }

  /// The families are worth pinning.
  private func checkThatTheyProvokeWhatTheyAreFor(_ results: [Family: SeedResult]) {
    for (family, result) in results {
      XCTAssertGreaterThan(result.events, 1_000, "\(family)")
      XCTAssertEqual(result.violations, [], "\(family)")
      XCTAssertTrue(result.isComplete)
    }
    func count(_ family: Family, _ kind: TimelineEvent.Kind) -> Int {
      results[family]?.timeline.count { $0.kind == kind } ?? 0
    }
    XCTAssertGreaterThanOrEqual(count(.struck, .faultStarted), 10)
    XCTAssertGreaterThanOrEqual(count(.struck, .crash), 3)
    XCTAssertGreaterThanOrEqual(count(.struck, .leaderElected), 3)
    XCTAssertGreaterThanOrEqual(count(.storm, .leaderElected), 3)
    XCTAssertGreaterThan(results[.federated]?.histogram(.syncLag)?.count ?? 0, 20)
  }

  private func assertSame(_ a: SeedResult, _ b: SeedResult, _ name: String) {
    XCTAssertEqual(a.digest, b.digest, name)
    XCTAssertEqual(a.events, b.events, name)
    XCTAssertEqual(a.records.map(\.labels), b.records.map(\.labels), name)
    for (x, y) in zip(a.records, b.records) {
      switch (x.value, y.value) {
      case (.scalar(let p), .scalar(let q)): XCTAssertEqual(p, q, "\(name): \(x.metric)")
      case (.distribution(let p), .distribution(let q)):
        XCTAssertEqual(p, q, "\(name): \(x.metric)")
      default: XCTFail("\(name): \(x.metric) is not \(y.metric)")
      }
    }
    XCTAssertEqual(a.timeline, b.timeline, name)
    XCTAssertEqual(a.attributions.map(\.meanParts), b.attributions.map(\.meanParts), name)
    XCTAssertEqual(a.series.map(\.values), b.series.map(\.values), name)
  }
}
