import FedsimResults
import FedsimSimulationSupport
import Foundation
import XCTest

@testable import FedsimCommands
@testable import FedsimReporting

final class CompareCommandTests: XCTestCase {
  private let calm = ["--set", "expect=[]"]
  private var pair: [String] {
    ["compare", "builtin:three-regions", "builtin:three-regions"] + calm
  }

  func testSidesHaveTheSameSeedsAndLoads() throws {
    // Every side is simulated under the same seeds.
    let stage = Stage()
    XCTAssertEqual(stage.run(pair + ["--seeds", "1..3", "-v"]), .done)
    XCTAssertFalse(stage.printed.isEmpty)
    XCTAssertTrue(
      stage.complained.contains("simulating three-regions, three-regions-2, 3 seeds each"),
      stage.complained)

    // Different loads are refused by name.
    try withFolder { folder in
      let template = Stage()
      template.run("new", "three-regions")
      try write(
        template.printed.replacing(/"duration": "\w+"/, with: "\"duration\": \"77s\""),
        to: folder + "/long.json")
      let words = ["compare", "builtin:three-regions", folder + "/long.json"] + calm
      let stage = Stage()
      XCTAssertEqual(stage.run(words), .badInput)
      XCTAssertTrue(stage.complained.contains("\n  only in long: duration 77s"), stage.complained)
      XCTAssertEqual(stage.printed, "")
      let allowed = Stage()
      XCTAssertEqual(allowed.run(words + ["--allow-mismatch"]), .done)
      XCTAssertTrue(
        allowed.complained.contains("warning: the scenarios have different loads:\n  "),
        allowed.complained)
    }
  }

  func testSavedResultsMixWithScenariosAndWhatDiffersIsNamed() throws {
    // Saved results and scenarios mix and give their seeds.
    try withFolder { folder in
      let first = Stage()
      XCTAssertEqual(
        first.run(pair + ["--seeds", "5..6", "--save", folder + "/results"]), .done)
      let saved = folder + "/results/three-regions.result.json"
      let outcome = try ResultFile.decode(Array(read(saved).utf8))
      XCTAssertEqual(outcome.runs.map(\.seed), [5, 6])
      let second = Stage()
      XCTAssertEqual(
        second.run("compare", saved, "builtin:three-regions", "-v", "--set", "expect=[]"), .done)
      XCTAssertTrue(second.complained.contains("2 seeds each"), second.complained)
      let third = Stage()
      XCTAssertEqual(third.run("compare", saved, saved), .done)
    }

    // What differs is named by side.
    func outcome(_ name: String, _ lines: String...) -> Outcome {
      .made(name, metric: .elections, values: [1], loadSignature: lines.joined(separator: "\n"))
    }
    let base = outcome("x", "duration 9s", "load a", "load a")
    let table: [(Outcome, [String], line: Int)] = [
      (outcome("y", "duration 9s", "load a", "load a"), [], #line),
      (
        outcome("y", "duration 8s", "load a", "load a"),
        ["only in x: duration 9s", "only in y: duration 8s"], #line
      ),
      (outcome("y", "duration 9s", "load a"), ["only in x: load a"], #line),
      (
        outcome("y", "duration 9s", "load a", "load a", "b", "c", "d", "e"),
        ["only in y: b", "only in y: c", "only in y: d", "and 1 more only in y"], #line
      ),
    ]
    for (other, expected, line) in table {
      XCTAssertEqual(LoadMismatch.sentences([base, other]), expected, "line \(line)")
    }
  }

  func testTheBaselineIsFoundAndFailOnRulesDecideTheExitCode() {
    // The baseline is found by name or refused.
    let stage = Stage()
    XCTAssertEqual(stage.run(pair + ["--baseline", "three-regions-2", "--seeds", "1"]), .done)
    let wrong = Stage()
    XCTAssertEqual(wrong.run(pair + ["--baseline", "tree-regions", "--seeds", "1"]), .usage)
    XCTAssertTrue(wrong.complained.contains("Did you mean 'three-regions'?"), wrong.complained)

    // Rules of --fail-on decide the exit code.
    do {
      let stage = Stage()
      let rule = ["--seeds", "1..2", "--fail-on", "client.failed worse 5%"]
      XCTAssertEqual(stage.run(pair + rule), .done)
      XCTAssertTrue(
        stage.printed.contains("ok    client.failed worse 5%   three-regions-2: no change"),
        stage.printed)
      XCTAssertFalse(stage.printed.contains("exit "), stage.printed)
      let undecided = Stage()
      XCTAssertEqual(
        undecided.run(pair + ["--seeds", "1", "--fail-on", "fsync.p99 worse 5%", "-q"]), .undecided)
      XCTAssertTrue(undecided.complained.contains("no seed has data"), undecided.complained)
    }
  }

  func testARuleDoesNotPassBecauseTheRunEndsDuringAnOutage() throws {
    func outcome(_ seconds: Int64, isOngoing: Bool) -> Outcome {
      var outcome = Outcome.made("a", metric: .outage, values: [seconds * 1_000_000_000])
      if isOngoing { outcome.runs[0].cutShort = outcome.runs[0].records }
      return outcome
    }
    func exitCode(_ baseline: Outcome, _ other: Outcome) throws -> ExitCode {
      ComparedRuns(outcomes: [baseline, other], rules: [try .read("outage worse 50%")]).exitCode
    }
    let (ended, ongoing) = (outcome(4, isOngoing: false), outcome(5, isOngoing: true))
    XCTAssertEqual(try exitCode(ended, ongoing), .undecided)
    XCTAssertEqual(try exitCode(ended, outcome(7, isOngoing: true)), .expectationFailed)
    XCTAssertEqual(try exitCode(ongoing, ended), .done)
    XCTAssertEqual(try exitCode(ongoing, ongoing), .done)
  }

  func testJUnitHasATestCaseForEachRuleOfFailOn() throws {
    let outcomes = [
      Outcome.made("a", metric: .elections, values: [2]),
      Outcome.made("b", metric: .elections, values: [3]),
    ]
    let rules = ["raft.elections worse 5%", "raft.elections worse 90%", "outage worse 5%"]
    let comparison = ComparedRuns(outcomes: outcomes, rules: try rules.map(FailOnRule.read))
    let xml = comparison.evaluated.text(.junit)
    XCTAssertTrue(xml.contains(#"name="fail-on" tests="3" failures="1" errors="1""#), xml)
    XCTAssertTrue(xml.contains(#"<failure message="50.0% higher"/>"#), xml)
    XCTAssertTrue(xml.contains(#"name="b: raft.elections worse 90%"/>"#), xml)
  }

  func testEveryFormTellsTheExitCodeOfTheProcess() throws {
    let outcomes = ["a", "b"].map { Outcome.made($0, metric: .elections, values: [1]) }
    let undecided = [try FailOnRule.read("outage worse 5%")]
    let table: [(rules: [FailOnRule], isInterrupted: Bool, code: ExitCode, line: UInt)] = [
      ([], false, .done, #line),
      (undecided, false, .undecided, #line),
      ([], true, .interrupted, #line),
      (undecided, true, .interrupted, #line),
    ]
    for (rules, isInterrupted, code, line) in table {
      let comparison = ComparedRuns(
        outcomes: outcomes, rules: rules, isInterrupted: isInterrupted)
      XCTAssertEqual(comparison.exitCode, code, line: line)
      let text = comparison.rendered(as: .text, ReportOptions())
      XCTAssertEqual(
        text.matches(of: /(?m)^Exit code (\d+)\.$/).map { String($0.1) },
        code == .done ? [] : ["\(code.rawValue)"], text, line: line)
      let json = comparison.rendered(as: .json, ReportOptions())
      let document = try JSONSerialization.jsonObject(with: Data(json.utf8))
      XCTAssertEqual(
        (document as? [String: Any])?["exitCode"] as? Int, Int(code.rawValue), line: line)
    }
  }

  func testEachListOfMembersIsADesignUnderTheSameUsers() throws {
    let lists = ["--members", "us-east-1=3", "--members", "us-east-1,eu-west-1,ap-northeast-1"]
    for more in [[], ["--nodes", "6"], ["--lose", "eu-west-1"]] {
      let stage = Stage()
      XCTAssertEqual(
        stage.run(["compare", "--format", "json"] + lists + more), .done, stage.complained)
      XCTAssertTrue(stage.printed.contains(#""name": "us-east-1=3""#), stage.printed)
      XCTAssertFalse(stage.printed.contains("different") || stage.complained.contains("joined"))
    }
    let vary = ["--vary", "rtt=1ms,2ms"]
    for command in [["run"], ["compare"] + vary, ["sweep"] + vary] {
      let stage = Stage()
      XCTAssertEqual(stage.run(command + lists), .done, stage.complained)
      XCTAssertTrue(stage.complained.contains("one cluster of 6 members"), stage.complained)
      XCTAssertFalse((stage.complained + stage.printed).contains("faster than light"))
    }
    let typed = Stage()
    typed.run(["sweep", "--set", "rtt=1ms", "--vary", "heartbeat=50ms,60ms"] + lists)
    XCTAssertTrue(typed.complained.contains("faster than light"), typed.complained)
    XCTAssertEqual(Stage().run("compare", "--members", "us-east-1=3"), .usage)
  }
}
