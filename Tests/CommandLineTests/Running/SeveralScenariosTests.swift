import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import Synchronization
import XCTest

@testable import FedsimCommands

/// Several scenarios at once, and runs that were cut short.
final class SeveralScenariosTests: XCTestCase {
  private let calm = ["--set", "expect=[]"]

  private func withScenarios(_ body: (String) throws -> Void) throws {
    try withFolder { folder in
      for name in ["b", "a"] {
        XCTAssertEqual(
          Stage().run("new", "three-regions", "-o", "\(folder)/\(name).json"), .done)
      }
      try write("{}", to: folder + "/a.result.json")
      try body(folder)
    }
  }

  func testAFolderEndsInATableWithALineEach() throws {
    try withScenarios { folder in
      let stage = Stage()
      XCTAssertEqual(stage.run(["run", folder] + calm), .done, stage.complained)
      let table = try XCTUnwrap(stage.printed.components(separatedBy: "scenario ").last)
      let names = table.split(separator: "\n").dropFirst(2).map { $0.split(separator: " ")[0] }
      XCTAssertEqual(names.prefix(2), ["a", "b"], stage.printed)
      XCTAssertTrue(table.contains("All 2 scenarios meet their expectations."), table)

      let failing = Stage()
      let rule = ["--expect", "client.failed > 3"]
      XCTAssertEqual(failing.run(["run", folder] + calm + rule), .expectationFailed)
      XCTAssertTrue(failing.printed.contains("2 of 2 scenarios do not meet"), failing.printed)
      XCTAssertTrue(failing.printed.hasSuffix("Exit code 1.\n"), failing.printed)

      let doubted = Stage()
      let warning = """
        expect=[{"metric": "client.failed", "atLeast": 3, "level": "warn"}]
        """
      XCTAssertEqual(doubted.run(["run", folder, "--set", warning]), .done, doubted.complained)
      XCTAssertTrue(doubted.printed.contains("These have warnings: a, b."), doubted.printed)
    }
  }

  func testSeveralResultsAreAList() throws {
    try withScenarios { folder in
      let words = ["run", folder + "/a.json", folder + "/b.json", "--format", "json"] + calm
      let stage = Stage()
      XCTAssertEqual(stage.run(words), .done)
      let list =
        try JSONSerialization.jsonObject(with: Data(stage.printed.utf8)) as? [[String: Any]]
      XCTAssertEqual(
        list?.map { ($0["scenario"] as? [String: Any])?["name"] as? String }, ["a", "b"])
      let single = Stage()
      XCTAssertEqual(single.run(["run", folder + "/a.json", "--format", "json"] + calm), .done)
      XCTAssertTrue(single.printed.hasPrefix("{"), "one scenario gives one document")
      let saving = Stage()
      XCTAssertEqual(saving.run(["run", folder, "--save", folder + "/x"] + calm), .usage)
    }
  }

  /// A slip of the hand does not cost a scenario.
  func testAResultReplacesResultsOnly() throws {
    try withScenarios { folder in
      let (scenario, saved) = (folder + "/b.json", folder + "/saved.json")
      let text = try read(scenario)
      let refused = Stage()
      XCTAssertEqual(
        refused.run(["run", folder + "/a.json", "--save", scenario] + calm), .cannotCreateOutput)
      XCTAssertTrue(refused.complained.contains("is not a saved result"), refused.complained)
      XCTAssertEqual(try read(scenario), text)
      for _ in 0..<2 {
        let stage = Stage()
        XCTAssertEqual(stage.run(["run", scenario, "--save", saved] + calm), .done)
      }
      XCTAssertTrue(try read(saved).contains("fedsim.result/1"))
    }
  }

  func testRunsThatWereCutShortAreNotCompared() throws {
    try withFolder { folder in
      let path = folder + "/r.json"
      var words = ["run", "builtin:three-regions", "--seeds", "1..4", "--save", path, "-q"] + calm
      XCTAssertEqual(Stage().run(words), .done)
      let whole = try read(path)
      func cut(_ count: Int) throws {
        var text = whole
        for _ in 0..<count {
          let place = try XCTUnwrap(text.range(of: "\"complete\": true"))
          text.replaceSubrange(place, with: "\"complete\": false")
        }
        try write(text, to: path)
      }
      words = ["compare", path, "builtin:three-regions"] + calm
      try cut(1)
      let some = Stage()
      XCTAssertEqual(some.run(words), .done, some.complained)
      XCTAssertTrue(some.complained.contains("1 of 4 runs did not finish"))
      XCTAssertTrue(some.printed.contains("3 seeds."), some.printed)
      try cut(4)
      let none = Stage()
      XCTAssertEqual(none.run(words), .badInput)
      XCTAssertTrue(none.complained.contains("none of its runs finished"), none.complained)
    }
  }

  /// Ctrl-C keeps what was done. Trials of federations are the quickest.
  func testCampaignsThatAreStopped() throws {
    try LongRun.require()
    let asked = Mutex(0)
    let interrupt = Interrupt(
      listen: {},
      isRaised: {
        asked.withLock { count in
          count += 1
          return count > 1
        }
      })
    let stage = Stage(interrupt: interrupt)
    let code = stage.run(
      "check", "--federation", "peerWatch", "--runs", "100000", "--threads", "1")
    XCTAssertEqual(code, .interrupted)
    XCTAssertTrue(stage.complained.contains("interrupted: "), stage.complained)
    XCTAssertTrue(
      stage.printed.isEmpty || stage.printed.contains(" of campaign 1, "), stage.printed)
  }
}
