import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// The files of `scenarios/tour`, which are also templates. Their expectations are calculated from
/// their round trips.
final class TourTests: XCTestCase {
  private let paths: [String] = Repository.files(below: "scenarios/tour", withExtension: "yaml")
    .sorted()

  private func name(of path: String) -> String {
    URL(filePath: path).deletingPathExtension().lastPathComponent
  }

  func testEachFileIsAShortTemplateThatTheIndexLists() throws {
    XCTAssertEqual(Templates.all.prefix(8).map(\.name), paths.map(name))
    let index = try Repository.text(of: "scenarios/README.md")
    for path in paths {
      let text = try Repository.text(of: path)
      XCTAssertEqual(Templates.named(name(of: path))?.text, text)
      XCTAssertLessThanOrEqual(text.count(where: \.isNewline), 25, path)
      XCTAssertTrue(index.contains("(tour/\(name(of: path)).yaml)"), path)
    }
  }

  func testEachFileMeetsItsExpectationsWithoutWarningsAndItsCommandsWork() throws {
    let programs = try Programs.release()
    for path in paths {
      let result = try programs.run("fedsim run builtin:\(name(of: path)) --seeds 1..4")
      XCTAssertEqual(result.status, 0, result.output)
      XCTAssertTrue(result.output.contains("Expectations: "), result.output)
      XCTAssertFalse(result.output.lowercased().contains("warning"), result.output)
      for match in try Repository.text(of: path).matches(of: /# To .*: (fedsim .*)/) {
        let suggested = try programs.run(String(match.1))
        XCTAssertEqual(suggested.status, 0, suggested.output)
      }
    }
  }

  /// The first picture and the first sentence of the verdict answer the file's question.
  func testEachFileAnswersItsQuestion() throws {
    let answers: [(picture: String, sentence: String)] = [
      ("Write latency", #"The median write takes \d\.\d ms"#),
      ("Write latency", #"The average write from seattle takes 2\d\d ms"#),
      ("Successful writes", "No write succeeds .* in london.*; clients in boston and seattle are"),
      ("Successful writes", "No write succeeds .* because of elections that never succeed"),
      ("Successful writes london", "No request fails, although london is cut off for 15 s"),
      ("stale", "The get from seattle at 25 s returns blue, although green was put"),
      ("gone", "The resolve from london at 25 s returns boston, although"),
      ("red, stale", "The put from london at 20 s succeeds, but red loses to green"),
    ]
    XCTAssertEqual(answers.count, paths.count)
    for (path, answer) in zip(paths, answers) {
      let screen = try Programs.release().run("fedsim run builtin:\(name(of: path)) --width 80")
      let parts = screen.output.split(separator: "\n\n").map { $0.replacing(/\s+/, with: " ") }
      XCTAssertTrue(parts[1].contains(answer.picture), screen.output)
      XCTAssertNotNil(try parts.last?.prefixMatch(of: Regex(answer.sentence)), screen.output)
    }
  }

  func testNewWritesTheNotationThatTheFileNameOrAnOptionAsksFor() throws {
    let template = try XCTUnwrap(Templates.named("2-three-regions"))
    func digest(_ text: String, _ name: String) -> String? {
      ScenarioReader.read(bytes: Array(text.utf8), name: name).plan.map { "\($0.scenarioDigest)" }
    }
    let expected = try XCTUnwrap(digest(template.text, "mine.yaml"))
    try withFolder { folder in
      for name in ["mine.yaml", "mine.json", "mine.jsonc", "mine"] {
        XCTAssertEqual(Stage().run("new", template.name, "-o", "\(folder)/\(name)"), .done)
        let text = try read("\(folder)/\(name)")
        XCTAssertEqual(digest(text, name), expected, name)
        XCTAssertEqual(text == template.text, !name.contains(".json"), name)
      }
    }
    let stage = Stage()
    XCTAssertEqual(stage.run("new", template.name, "--format", "json"), .done)
    XCTAssertNoThrow(try JSONSerialization.jsonObject(with: Data(stage.printed.utf8)))
  }
}
