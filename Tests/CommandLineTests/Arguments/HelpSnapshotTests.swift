import FedsimResults
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands
@testable import fedsim_evidence

/// The help pages as people read them. `ReferenceTests` keeps their text in the manual.
final class HelpSnapshotTests: XCTestCase {
  func testEveryPageIsAsShown() throws {
    let manual = try Repository.text(of: "Sources/Documentation/commands.md")
    for command in Invocation.specs.map(\.name) {
      let stage = Stage()
      XCTAssertEqual(stage.run(command, "--help"), .done)
      XCTAssertTrue(
        manual.contains("## fedsim \(command)\n\n```console\n\(stage.printed)```"), command)
      let other = Stage()
      other.run("help", command)
      XCTAssertEqual(other.printed, stage.printed, "help \(command)")
    }

    // The first program knows of the second what hints and the list of subcommands need.
    for outside in EvidenceProgram.commands {
      let spec = FedsimEvidence.commands.first { $0.spec.name == outside.name }?.spec
      XCTAssertEqual(outside.summary, spec?.summary)
      XCTAssertEqual(outside.purpose, spec?.purpose)
      XCTAssertEqual(outside.usage, spec?.usage)
      XCTAssertEqual(outside.options.map(\.label), spec?.options.map(\.label), outside.name)
    }

    for words in [["--help"], ["-h", "--help"], ["help"]] {
      let stage = Stage()
      XCTAssertEqual(stage.run(words), .done)
      XCTAssertEqual(stage.printed, Invocation.rootHelp, "\(words)")
      XCTAssertEqual(stage.complained, "")
    }

    let stage = Stage()
    XCTAssertEqual(stage.run("help", "exit-codes"), .done)
    for code in ExitCode.allCases {
      XCTAssertTrue(stage.printed.contains(" \(code.rawValue)  \(code.meaning)"), "\(code)")
    }
  }

  func testTheShortHelpFitsOneScreenAndTheLongOneListsEveryCommand() {
    for words in [[], ["-h"], ["--color", "never", "-h"]] {
      let stage = Stage()
      XCTAssertEqual(stage.run(words), .done)
      let lines = stage.printed.components(separatedBy: "\n")
      XCTAssertLessThanOrEqual(lines.count, 24, "The last line is the shell's prompt.")
      XCTAssertLessThanOrEqual(lines.map(\.count).max() ?? 0, 80)
      for name in ["run", "compare", "sweep", "play", "trace"] {
        XCTAssertTrue(stage.printed.contains("\n  \(name) "), name)
      }
    }
    for spec in Invocation.specs {
      XCTAssertTrue(Invocation.rootHelp.contains("\n  \(spec.name) "), spec.name)
    }
  }

  func testHelpAnswersWhateverElseIsWrongAndFitsTheTerminal() {
    // Help and version answer whatever else is wrong.
    let table: [([String], isHelp: Bool)] = [
      (["run", "--nonsense", "--help"], true),
      (["run", "a", "-h", "b"], true),
      (["--color", "never", "run", "-h"], true),
      (["--version"], false),
      (["run", "--version"], false),
    ]
    for (words, isHelp) in table {
      let stage = Stage()
      XCTAssertEqual(stage.run(words), .done, "\(words)")
      XCTAssertEqual(stage.printed == Tool.version + "\n", !isHelp, "\(words)")
    }
    let stage = Stage()
    XCTAssertEqual(stage.run("run", "--", "--help"), .noInput)

    // No line is wider than 80 columns.
    for name in ["root"] + Invocation.specs.map(\.name) {
      let stage = Stage()
      stage.run(name == "root" ? ["help"] : ["help", name])
      for line in stage.printed.split(separator: "\n") {
        XCTAssertLessThanOrEqual(line.count, 80, String(line))
        XCTAssertFalse(line.hasSuffix(" "), String(line))
      }
    }
  }
}
