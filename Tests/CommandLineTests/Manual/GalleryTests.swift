import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimRunner
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// Runs the shipped scenarios once, unaltered, and checks their saved results.
final class GalleryTests: XCTestCase {
  /// The parts of a result file that these tests read.
  private struct Saved: Decodable {
    struct Scenario: Decodable { var name, digest, title, question: String }
    struct Run: Decodable {
      var digest: String
      var untested: [String]?
    }
    struct Expectation: Decodable {
      var line: Int
      var op, verdict: String
      var actual, limit: Int64?
      var versus: String?
    }
    struct Row: Decodable {
      var id: String
      var value: Int64?
    }

    var scenario: Scenario
    var runs: [Run]
    var expect: [Expectation]
    var scorecard: [Row]

    subscript(row: String) -> Int64? { scorecard.first { $0.id == row }?.value }
  }

  /// The scenarios that put each invariant of federations to the test.
  private static let provoked: [String: [String]] = [
    "attempted-leak": ["isolation"], "failback": ["placed"],
    "split-brain-fenced": ["fenced"], "failover-of-objects": ["kept"],
    "service-failover": ["withdrawn"], "oldest-export-wins": ["agreed"],
    "last-writer-wins": ["merged"], "region-outage-snapshot-diff": ["ordered", "admitted"],
    "hub-at-its-limit": ["converged", "withinRate", "settled", "complete", "reported"],
    "deletion-held-up": ["deleted", "copied", "spared", "reflected"],
  ]

  /// The scenarios that need the most time. CI's sample only checks that they have not been edited
  /// since their digests were pinned; `.ci/update` and the full form run them.
  private static let slowest: [String] = [
    "published/f02-benchmark", "published/f04-far-follower", "published/f11-thesis-election",
    "published/f12-timing-rules", "published/f19-fleet-fsync", "published/f33-heartbeat-writes",
    "published/g02-fleet-500-clusters", "published/k03-site-lost", "published/k11-list-storm",
    "kubernetes/5000-nodes", "kubernetes/managed-or-self-run", "kubernetes/one-big-cluster",
    "kubernetes/region-lost", "kubernetes/three-small-clusters", "kubernetes/two-sites",
    "kubernetes/zone-lost", "designs/bad-rollout-karmada", "designs/hub-lost-argocd",
    "designs/hub-lost-karmada", "designs/partition-flux", "designs/partition-karmada",
    "measured/node-lost-http2",
  ].map { "scenarios/\($0).json" }

  func testEveryShippedScenarioMeetsItsExpectationsAndHasItsPinnedDigest() throws {
    let programs = try Programs.release()
    try withFolder { folder in
      let leftOut = LongRun.isSample ? Self.slowest : []
      let all = ["json", "yaml"].flatMap { Repository.files(below: "scenarios", withExtension: $0) }
      let files = all.filter { !leftOut.contains($0) }
      let inputs = leftOut.isEmpty ? "scenarios" : files.joined(separator: " ")
      let result = try programs.run("fedsim run \(inputs) --export json=\(folder)/all.json")
      XCTAssertEqual(result.status, 0, String(result.output.suffix(8_000)))
      // Eight published figures are known to differ, and their expectations only warn.
      let summary = result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      XCTAssertEqual(
        summary.components(separatedBy: "These have warnings: ").last?.ranges(of: /[a-z]\d\d-/)
          .count, 8
      )
      let saved = try JSONDecoder().decode(
        [Saved].self, from: Data(contentsOf: URL(filePath: "\(folder)/all.json")))
      XCTAssertEqual(saved.count, files.count)
      let stories = saved.filter { files.contains("scenarios/\($0.scenario.name).json") }
      XCTAssertGreaterThan(stories.count, 50)
      stories.forEach(checkStory)
      try checkThatFederationIsTwentyTimesFasterAndPaysInLag(stories)
      let digests = saved.map { ("\($0.scenario.name) \($0.scenario.digest)", $0.runs[0].digest) }
      try PinnedDigests.scenarios().check(
        Dictionary(uniqueKeysWithValues: digests + leftOut.map(pinnedDigest)),
        traceFormat: Experiment.traceFormat)
    }
  }

  /// Returns the key and the pinned digest of the scenario at `path`, without simulating it.
  private func pinnedDigest(of path: String) throws -> (String, String) {
    let read = ScenarioReader.read(bytes: Array(try Repository.text(of: path).utf8), name: path)
    let plan = try XCTUnwrap(read.plan, path)
    let key = "\(plan.name) \(plan.scenarioDigest)"
    return (key, try XCTUnwrap(PinnedDigests.scenarios().digests[key], "Run .ci/update: \(path)"))
  }

  /// This is the quick form of the test above.
  func testOneScenarioMeetsItsExpectationsInTheDebugBuild() throws {
    let stage = Stage(simulator: .experiments)
    let file = Repository.root.appending(path: "scenarios/election-storm.json").path
    XCTAssertEqual(stage.run("run", file, "--format", "json"), .done)
    checkStory(try JSONDecoder().decode(Saved.self, from: Data(stage.printed.utf8)))
  }

  func testEveryInvariantOfFederationsIsPutToTheTestSomewhere() {
    let names = ScenarioSchema.invariants.map(\.name).filter { $0.hasPrefix("federation.") }
    XCTAssertEqual(Set(Self.provoked.values.joined().map { "federation.\($0)" }), Set(names))
  }

  /// Checks that a scenario asks a question, and that its expectations are met and are tight: each
  /// would fail if its limit were stricter by a factor of 2.5.
  private func checkStory(_ saved: Saved) {
    let name = saved.scenario.name
    XCTAssertFalse(saved.scenario.question.isEmpty || saved.scenario.title.isEmpty, name)
    XCTAssertFalse(saved.expect.isEmpty, name)
    for invariant in Self.provoked[name] ?? [] {
      XCTAssertFalse(
        saved.runs[0].untested?.contains("federation.\(invariant)") ?? false, invariant)
    }
    for item in saved.expect where item.versus == nil {
      let place = "\(name) line \(item.line)"
      XCTAssertEqual(item.verdict, "met", place)
      guard let limit = item.limit, let actual = item.actual, limit > 0 else { continue }
      if ["below", "atMost"].contains(item.op) {
        XCTAssertGreaterThan(actual, limit * 2 / 5, place)
      } else {
        XCTAssertLessThan(actual, limit * 5 / 2, place)
      }
    }
  }

  private func checkThatFederationIsTwentyTimesFasterAndPaysInLag(_ all: [Saved]) throws {
    let stretched = try XCTUnwrap(all.first { $0.scenario.name == "stretched-three-regions" })
    let federated = try XCTUnwrap(all.first { $0.scenario.name == "federated-three-regions" })
    XCTAssertGreaterThanOrEqual(
      try XCTUnwrap(stretched["writeMedian"]), 20 * (try XCTUnwrap(federated["writeMedian"])))
    XCTAssertNil(stretched["lagMedian"])
    XCTAssertGreaterThan(try XCTUnwrap(federated["lagMedian"]), 0)
  }
}
