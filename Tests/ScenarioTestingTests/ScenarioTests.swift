import FedsimTestSupport
import Foundation
import ScenarioTesting
import XCTest

/// A scenario runs as in the command, and nothing about it fails in silence.
final class ScenarioTests: XCTestCase {
  private func assertThrows(
    _ kind: ScenarioError.Kind, _ text: String, line: UInt = #line, _ body: () throws -> Any
  ) {
    XCTAssertThrowsError(try body(), line: line) {
      XCTAssertEqual(($0 as? ScenarioError)?.kind, kind, "\($0)", line: line)
      XCTAssertTrue("\($0)".contains(text), "\($0)", line: line)
    }
  }

  func testTheLibraryAndTheCommandGiveTheSameDigestsAndFigures() throws {
    try LongRun.require()
    let names = [
      "one-region", "etcd-stretched", "etcd-federated", "stretched-three-regions", "three-zones",
    ]
    // Only the full form runs them as they are, because a debug build needs a minute for that.
    let set = LongRun.isFull ? [] : ["rate=2/s"]
    for name in LongRun.sample(names, first: 2) {
      let path = Repository.root.appending(path: "scenarios/\(name).json").path
      let result = try Scenario(file: path, set: set, expect: ["none"]).run()
      let median = ScenarioDuration(try result.duration("client.write.latency p50"))
      let count = Int(try result.number("client.write.latency count"))
      let rules = [
        "p50 >= \(median)", "p50 <= \(median)", "count >= \(count)", "count <= \(count)",
      ]
      let options = rules.flatMap { ["--expect", "client.write.latency \($0)"] }
      let command = try Programs.fastest().run(
        arguments: ["run", path, "--format", "json", "--expect", "none"] + options
          + set.flatMap { ["--set", $0] }, input: [])
      XCTAssertEqual(command.status, 0, name + command.errors)
      let digest = try XCTUnwrap(result.digests.first)
      XCTAssertTrue(String(decoding: command.output, as: UTF8.self).contains(digest), name)
    }
  }

  func testStrictLimitsApplyToExpectationsButNotToFigures() throws {
    let yaml = """
      duration: 3s
      regions: [us-east-1, us-west-2]
      groups: [{ name: etcd, members: { us-east-1: 1 } }]
      load:
        - { name: near, from: us-east-1, arrivals: { fixed: 20/s } }
        - { name: far, from: us-west-2, arrivals: { fixed: 2/s } }
      suppressWarnings: [W216]
      """
    let limit = "client.write.latency p50 < 30ms"
    try Scenario(yaml: yaml).run().expect(limit)
    let strict = try Scenario(yaml: yaml, set: ["strictLimits=true"]).run()
    assertThrows(.unmetExpectation, "us-west-2") { try strict.expect(limit) }
    XCTAssertLessThan(try strict.duration("client.write.latency p50"), .milliseconds(30))
  }

  func testAnInvalidScenarioThrowsWhatTheCommandPrints() throws {
    try withFolder { folder in
      let path = folder + "/wrong.yaml"
      try smallScenario.replacing("duration", with: "duratoin").write(
        toFile: path, atomically: true, encoding: .utf8)
      let command = try Programs.fastest().run(arguments: ["run", path], input: [])
      XCTAssertThrowsError(try Scenario(file: path)) { XCTAssertEqual("\($0)\n", command.errors) }
    }
  }

  func testARelativePathBeginsAtTheFolderOfTheTest() {
    XCTAssertNoThrow(try Scenario(file: "../../scenarios/one-region.json"))
    XCTAssertNoThrow(try Scenario(file: "../Packaging/../../scenarios/one-region.json"))
    assertThrows(.invalidInput, "no such file") { try Scenario(file: "../ScenarioTests.swift") }
  }

  func testMistakesInTheInputThrow() throws {
    assertThrows(.invalidInput, "no such file") { try Scenario(file: "absent.yaml") }
    assertThrows(.invalidInput, "it is a folder") { try Scenario(file: ".") }
    assertThrows(.invalidInput, "'federation'?") { try Scenario(template: "federaton") }
    assertThrows(.invalidInput, "--set") { try Scenario(yaml: smallScenario, set: ["durtion=1s"]) }
    assertThrows(.invalidInput, "is empty") { try Scenario(yaml: "") }
    let scenario = try Scenario(yaml: smallScenario)
    assertThrows(.invalidInput, "seeds") { try scenario.run(seed: .max) }
    assertThrows(.invalidInput, "no region") { try scenario.roundTrip(between: "x", and: "y") }
    let result = try scenario.run()
    assertThrows(.invalidInput, "did you mean") {
      try result.expect("client.writ.latency p50 < 1s")
    }
    assertThrows(.invalidInput, "unknown invariant") { try result.expect("invariant nothing") }
    assertThrows(.invalidInput, "did you mean") { try result.duration("client.writ.latency p50") }
    assertThrows(.invalidInput, "has no limit") { try result.duration("write.p50 < 1s") }
    assertThrows(.invalidInput, "no value") { try result.duration("write.p50{region=mars}") }
    assertThrows(.invalidInput, "is a time") { try result.number("write.p50") }
    assertThrows(.invalidInput, "not a time") { try result.duration("client.write.latency count") }
    assertThrows(.invalidInput, "no federation") { try result.duration("federation.staleness p50") }
  }

  func testUnmetAndUndecidedExpectationsThrow() throws {
    let rule = "expect: [{ metric: client.write.latency, stat: p50, below: 1us }]"
    assertThrows(.unmetExpectation, "scenario.yaml:7: client.write.latency p50 is ") {
      try Scenario(yaml: smallScenario + rule).run()
    }
    let result = try Scenario(yaml: smallScenario + rule, expect: ["none"]).run(seeds: 2...3)
    XCTAssertEqual(Set(result.digests).count, 2)
    assertThrows(.unmetExpectation, "must be above 1 s") { try result.expect("write.max > 1s") }
    let cut = "faults: [{ at: 1s, kind: partition, isolate: us-east-2 }]"
    let outage = try Scenario(yaml: smallScenario + cut).run()
    assertThrows(.undecided, "no data") { try outage.duration("write.p50{region=us-east-2}") }
    assertThrows(.undecided, "no data") { try outage.expect("write.p50{region=us-east-2} < 1s") }
    assertThrows(.undecided, "still growing") { try outage.duration("client.outage") }
    XCTAssertEqual(try outage.number("client.write.latency{region=us-east-2} count"), 0)
  }

  func testAFigureThatOnlyAnExpectationRecordsIsAvailableAfterTheRun() throws {
    let result = try Scenario(yaml: smallScenario).run()
    XCTAssertEqual(try result.number("client.offered{load=near}"), 24)
    XCTAssertEqual(try result.number("client.offered{load=far}"), 12)
    XCTAssertEqual(try result.number("client.okRatio"), 1)
  }

  func testEverythingWorksOnAThreadWithASmallStack() {
    let finished = expectation(description: "the thread has finished")
    let thread = Thread {
      defer { finished.fulfill() }
      do {
        try withFolder(Self.failAndSaveAProperty)
      } catch {
        XCTFail("\(error)")
      }
    }
    thread.stackSize = 512 << 10
    thread.start()
    wait(for: [finished], timeout: 3_600)
  }

  private static func failAndSaveAProperty(in folder: String) throws {
    let failure = try propertyFailure {
      try forAll(savingIn: folder) { _ in
        let scenario = try Scenario(template: "federation", set: ["duration=11s", "rate=2/s"])
        let result = try scenario.run()
        try result.expect("client.offered{load=api} > 0")
        try require(try result.number("raft.elections") < 0, "too many elections")
      }
    }
    XCTAssertTrue("\(failure)".contains("too many elections"), "\(failure)")
    XCTAssertTrue("\(failure)".contains("fedsim run may pass"), "\(failure)")
    XCTAssertEqual(failure.savedFiles.count, 1)
  }
}
