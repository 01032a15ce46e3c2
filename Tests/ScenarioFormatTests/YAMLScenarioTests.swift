import FedsimJSON
import FedsimPlans
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimScenarioFormat

final class YAMLScenarioTests: XCTestCase {
  private func digest(_ text: String, _ name: String) throws -> String {
    let result = read(text, name: name)
    return try XCTUnwrap(result.plan, Diagnostic.render(result.diagnostics, of: name)).digestText
  }

  /// PyYAML sorts the keys, folds long strings and quotes in its own way.
  func testTheGalleryHasTheSameDigestsAfterAnIndependentWriter() throws {
    let python = try ExternalTool.python(with: "yaml")
    let files = LongRun.sample(
      Repository.files(below: "scenarios", withExtension: "json"), every: 8)
    let plans = try files.map { try XCTUnwrap(read(Repository.text(of: $0), name: $0).plan, $0) }
    let script = """
      from json import load
      from sys import stdin
      from yaml import safe_dump
      for scenario in load(stdin):
          for flow in (False, True):
              print(safe_dump(scenario, default_flow_style=flow), end="\\0")
      """
    let result = try python.run(
      ["-c", script], input: "[\(plans.map(\.document).joined(separator: ","))]")
    let texts = result.output.split(separator: "\0").map(String.init)
    XCTAssertEqual(texts.count, files.count * 2)
    for (index, text) in texts.enumerated() {
      let name = files[index / 2].replacing(".json", with: ".yaml")
      XCTAssertEqual(try digest(text, name), plans[index / 2].digestText, name)
    }
  }

  func testTemplatesKeepTheirMeaningAndCommentsAsYAML() throws {
    try LongRun.require()
    for template in Templates.all where template.syntax == .json {
      let yaml = ScenarioSyntax.yaml.text(ofJSON: template.text)
      XCTAssertEqual(try digest(yaml, "-"), try digest(template.text, "-"), template.name)
      XCTAssertEqual(
        yaml.ranges(of: "# ").count, template.text.ranges(of: "// ").count, template.name)
    }
  }

  func testMistakesHaveTheirLineAndColumn() {
    let head = "duration: 9s\nregions: [no]\ngroups:\n- name: etcd\n  members: {no: 3}\n"
    let rows: KeyValuePairs<String, String> = [
      "": "", "seed: 1e3": "", "  hartbeat: 5ms": "E102 6:3", "  heartbeat: 5": "E110 6:14",
      "  preVote: no": "E113 6:12", "  version: 3.5": "E113 6:12", " quota: 1GB": "E101 6:2",
      "seed: 99999999999999999999": "E108 6:7", "duration: 1s": "E103 6:1",
    ]
    for (line, expected) in rows {
      let errors = read(head + line, name: "s.yaml").diagnostics.filter { $0.severity == .error }
      XCTAssertEqual(
        errors.map { "\($0.code.rawValue) \($0.place.line):\($0.place.column)" }.joined(), expected,
        line)
    }
    XCTAssertEqual(
      read(head + "  version: 3.5", name: "s.yaml").diagnostics.last?.help, #"write "3.5""#)
  }
}
