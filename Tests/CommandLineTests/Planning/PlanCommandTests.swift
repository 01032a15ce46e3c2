import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// `fedsim plan`: its error messages and the files that it writes.
final class PlanCommandTests: XCTestCase {
  func testUsageErrorsAreExplained() {
    let rows: [(words: [String], reason: String, line: UInt)] = [
      ([], "Specify the users' regions", #line),
      (["--users", "aws:us-est-1"], "Did you mean 'aws:us-east-1'?", #line),
      (["--users", "lab"], "with --matrix <file>", #line),
      (["--users", "aws:us-east-1=0"], "from 1 to", #line),
      (["--users", "aws:us-east-1=many"], "from 1 to", #line),
      (["--users", "aws:us-east-1,aws:us-east-1"], "listed twice", #line),
      (["--users", "aws:us-east-1", "--survive", "planet"], "Valid values: zone, region", #line),
      (["--users", "aws:us-east-1", "--reads", "blue"], "Valid values: linearizable", #line),
      (["--users", "aws:us-east-1", "--rate", "0"], "from 1 to 10000", #line),
      (["--users", "frankfurt"], "Add the provider, as in 'aws:frankfurt'", #line),
      (
        ["--users", "aws:us-east-1", "--outage", "20s", "--client-timeout", "15s"],
        "twice the client timeout", #line
      ),
      (["--users", "aws:us-east-1", "--budget", "much"], "an amount in US dollars", #line),
    ]
    for row in rows {
      let stage = Stage()
      XCTAssertEqual(stage.run(["plan"] + row.words), .usage, line: row.line)
      XCTAssertTrue(stage.complained.contains(row.reason), stage.complained, line: row.line)
    }
  }

  /// Runs a small plan with real simulations, and returns its report on one line.
  private func plan(
    _ words: [String], in folder: String, exits expected: ExitCode = .done, line: UInt = #line
  ) -> String {
    let stage = Stage(simulator: .fastest)
    let small = [
      "--client-timeout", "2s", "--outage", "20s", "--rate", "40", "--seeds", "1", "--chart", "why",
    ]
    let status = stage.runFastest(["plan", "--save", "\(folder)/plan"] + small + words)
    XCTAssertEqual(status, expected, stage.complained, line: line)
    return stage.printed.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  func testEditedFilesAreKeptAndTheSameCommandSucceedsAgain() throws {
    try LongRun.require()
    try withFolder { folder in
      // Only the first plan simulates. The others report its kept results.
      let words =
        ["--users", "aws:us-east-1", "--regions", "aws:us-east-1", "--survive", "zone"] + [
          "--keep", "\(folder)/runs",
        ]
      let (first, file) = (plan(words, in: folder), "\(folder)/plan/three-zones.json")
      XCTAssertEqual(plan(words, in: folder), first)
      XCTAssertEqual(Stage().run("validate", file, "--strict"), .done)

      let edited = try read(file).replacing("\"warmup\": \"5s\"", with: "\"warmup\": \"4s\"")
      try write(edited, to: file)
      XCTAssertTrue(plan(words, in: folder).contains("three-zones-2.json"))
      XCTAssertEqual(try read(file), edited)
    }
  }

  func testOwnSitesAreComparedWithTodaysClusterUnderStatedAssumptions() throws {
    try LongRun.require()
    try withFolder { folder in
      try write(",dc1,dc2,dc3\ndc1,0,4,20\ndc2,4,0,22\ndc3,20,22,0\n", to: "\(folder)/rtt.csv")
      let today = """
        { "duration": "20s", "regions": [{ "name": "dc1" }],
          "groups": [{ "name": "etcd", "members": { "dc1": 3 }, "disk": "aws-gp3" }],
          "load": [{ "from": "dc1", "arrivals": { "poisson": "9/s" }, "operation": "put" }] }
        """
      try write(today, to: "\(folder)/today.json")
      let report = plan(
        ["--matrix", "\(folder)/rtt.csv", "--current", "\(folder)/today.json", "--rpo", "0"],
        in: folder)
      let parts = [
        "Run one cluster stretched over dc1, dc2 and dc3", "today's layout in dc1",
        "fails \"survives a region\"",
        "--heartbeat-interval=100 --election-timeout=1000", "The leader is dc1",
        "time out after 2s", "Each outage lasts 20s", "per month", "lowest mean latency wins",
      ]
      XCTAssertTrue(try read("\(folder)/plan/stretched-3.json").contains("aws-gp3"))
      for part in parts { XCTAssertTrue(report.contains(part), "\(part)\n\(report)") }
    }
  }

  func testWaitingIsNeitherAdvisedNorAcceptedIfNoUserIsOutsideTheLostSite() throws {
    try LongRun.require()
    try withFolder { folder in
      let today = """
        { "duration": "20s", "regions": ["site-1"],
          "groups": [{ "name": "etcd", "members": { "site-1": 3 } }],
          "load": [{ "from": "site-1", "arrivals": { "poisson": "9/s" }, "operation": "put" }] }
        """
      try write(today, to: "\(folder)/today.json")
      let words = ["--current", "\(folder)/today.json"]
      let strict = plan(words, in: folder, exits: .expectationFailed)
      XCTAssertTrue(strict.contains("Where is site-1?"), strict)
      XCTAssertFalse(strict.contains("--allow-wait"), strict)
      let waiting = plan(words + ["--allow-wait"], in: folder, exits: .expectationFailed)
      XCTAssertTrue(waiting.contains("--allow-wait has no effect"), waiting)
      let run = Stage(simulator: .fastest).run("run", "\(folder)/plan/current.json")
      XCTAssertEqual(run, .expectationFailed)
    }
  }

  func testRelaxingARequirementAsAdvisedGivesARecommendation() throws {
    try LongRun.require()
    try withFolder { folder in
      let words = ["--users", "aws:us-east-1", "--regions", "aws:us-east-1,aws:eu-west-1"]
      let refusal = plan(words + ["--rto", "1s"], in: folder, exits: .expectationFailed)
      let advice = try XCTUnwrap(refusal.firstMatch(of: /--rto from 1s to ([0-9.]+m?s)/), refusal)
      XCTAssertFalse(refusal.contains("(recommended)"), refusal)
      let report = plan(words + ["--rto", String(advice.output.1)], in: folder)
      XCTAssertTrue(report.contains("(recommended)"), "\(refusal)\n\(report)")
    }
  }

  func testOptionsThatCannotApplyAreRefused() {
    for options in [
      ["--nodes", "9", "--reads", "fresh"], ["--max-rollout", "1m"],
      ["--nodes", "9", "--rpo", "0"],
      ["--nodes", "9", "--database", "quorum", "--promote-after", "1m"],
    ] {
      XCTAssertEqual(Stage().run(["plan", "--users", "us-east-1"] + options), .usage)
    }
  }
}
