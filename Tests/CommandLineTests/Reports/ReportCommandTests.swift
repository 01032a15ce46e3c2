import FedsimPlans
import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

final class ReportCommandTests: XCTestCase {
  private let run = ["run", "builtin:three-regions", "--expect", "none"]

  func testASavedResultRendersLikeTheOriginalRun() throws {
    try withFolder { folder in
      let (saved, page) = (folder + "/a.result.json", folder + "/a.html")
      let first = Stage()
      XCTAssertEqual(first.run(run + ["--save", saved, "--html", page]), .done)
      let silent = Simulator(
        run: { plan, seed, _ throws(SimulatorBug) in
          throw SimulatorBug(scenario: plan.name, seed: seed, reason: "asked to simulate")
        }, outcome: Simulator.quick.outcome)
      for format in ["text", "json", "csv", "markdown"] {
        let (before, after) = (Stage(), Stage(simulator: silent))
        before.run(run + ["--format", format])
        XCTAssertEqual(after.run("report", saved, "--format", format), .done)
        XCTAssertEqual(after.printed, before.printed, format)
      }
      let again = folder + "/b.html"
      XCTAssertEqual(Stage(simulator: silent).run("report", saved, "--html", again, "-q"), .done)
      XCTAssertEqual(try read(again), try read(page))
      let piped = Stage(input: try read(saved))
      XCTAssertEqual(piped.run("report", "-"), .done)
      XCTAssertEqual(piped.printed, first.printed)
    }
  }

  func testASavedListOfResultsRenders() throws {
    try withFolder { folder in
      let saved = folder + "/all.json"
      let first = Stage()
      let names = ["run", "builtin:three-regions", "builtin:three-zones", "--expect", "none"]
      XCTAssertEqual(first.run(names + ["--format", "json", "-o", saved]), .done)
      let second = Stage()
      XCTAssertEqual(second.run("report", saved, "--html", folder + "/all.html"), .done)
      XCTAssertEqual(second.printed, first.printed)
      XCTAssertTrue(try read(folder + "/all.html").contains("2 scenarios"))
    }
  }

  func testSavedComparisonsAndSweepsRender() throws {
    try withFolder { folder in
      let (saved, page) = (folder + "/all.json", folder + "/all.html")
      let sweep = ["sweep", "builtin:three-regions", "--vary", "duration=30s,60s"]
      let first = Stage()
      XCTAssertEqual(first.run(sweep + ["--format", "json", "-o", saved]), .done)
      let second = Stage()
      XCTAssertEqual(second.run("report", saved, "--html", page), .done)
      XCTAssertEqual(second.printed, first.printed)
      XCTAssertTrue(try read(page).contains("60 s"))

      let compare = ["compare", "builtin:three-regions", "builtin:three-regions"]
      let calm = ["--set", "expect=[]", "--format", "json", "-o", saved]
      XCTAssertEqual(Stage().run(compare + calm), .done)
      let third = Stage()
      XCTAssertEqual(third.run("report", saved, "--html", page), .done)
      XCTAssertTrue(third.printed.contains("failed requests"), third.printed)
      XCTAssertTrue(try read(page).contains("failed requests"))
      XCTAssertEqual(Stage().run("report", saved, "--format", "csv"), .usage)
    }
  }

  func testOtherCommandsWriteHTMLAtomically() throws {
    try withFolder { folder in
      let page = folder + "/page.html"
      let commands = [
        ["compare", "builtin:three-regions", "builtin:three-regions", "--set", "expect=[]"],
        ["sweep", "builtin:three-regions", "--vary", "duration=30s,60s"],
      ]
      for words in commands {
        XCTAssertEqual(Stage().run(words + ["--html", page]), .done)
        XCTAssertTrue(try read(page).hasSuffix("</html>\n"))
        let refused = Stage()
        XCTAssertEqual(refused.run(words + ["--html", folder]), .cannotCreateOutput)
        XCTAssertTrue(refused.complained.contains("it is a folder"), refused.complained)
      }
    }
  }

  func testAFileThatIsNotAResultIsRejected() throws {
    try withFolder { folder in
      try write("{}", to: folder + "/a.json")
      try write("{ \"format\": \"fedsim.result/1\" }", to: folder + "/b.json")
      let table = [
        ("a.json", ExitCode.badInput, "is not a saved result"),
        ("b.json", .badInput, "the key \"scenario\" is missing"),
        ("c.json", .noInput, "there is no such file"),
      ]
      for (name, code, words) in table {
        let stage = Stage()
        XCTAssertEqual(stage.run("report", "\(folder)/\(name)"), code)
        XCTAssertTrue(stage.complained.contains(words), stage.complained)
        XCTAssertEqual(stage.printed, "")
      }
      let over = Stage()
      XCTAssertEqual(over.run("report", "\(folder)/b.json", "--html", "\(folder)/b.json"), .usage)
    }
  }
}
