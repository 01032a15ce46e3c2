import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// The forms in which a chart leaves the terminal: SVG and Markdown.
final class SharedChartTests: XCTestCase {
  private let run = ["run", "builtin:three-regions"] + SharedChartTests.brief
  private static let brief = ["--set", "duration=3s", "--set", "warmup=1s", "--seeds", "1"]

  private func output(_ words: [String]) -> String {
    let stage = Stage(simulator: .experiments)
    XCTAssertEqual(stage.runFastest(words), .done, stage.complained)
    return stage.printed
  }

  func testEachCommandWritesTheSamePictureByFormatAndByExport() throws {
    let designs = ["builtin:three-regions", "--vary", "rtt=2ms,20ms"] + Self.brief
    let sweep = ["sweep"] + designs
    try withFolder { folder in
      let (picture, saved) = (folder + "/chart.svg", folder + "/saved.json")
      for words in [run, ["compare"] + designs, sweep] {
        let stage = Stage(simulator: .experiments)
        stage.runFastest(
          words + ["--format", "svg", "--export", "svg=\(picture)", "--export", "json=\(saved)"])
        XCTAssertEqual(stage.printed, try read(picture), stage.complained)
        for part in ["<svg xmlns=", "<title>", "class=\"curve c0\"", "prefers-color-scheme: dark"] {
          XCTAssert(stage.printed.contains(part), "\(words[0]) lacks \(part)")
        }
        let again = Stage(simulator: .experiments)
        let status = again.runFastest("report", saved, "--format", "svg")
        // A saved comparison has no distributions.
        XCTAssertEqual(status == .usage, words[0] == "compare", again.complained)
        if words == run { XCTAssertEqual(again.printed, stage.printed) }
        if words == sweep { XCTAssert(again.printed.contains("class=\"curve c0\"")) }
      }
    }
  }

  func testAPictureHasTheChosenChartsAndNoOthers() {
    let picture = output(run + ["--format", "svg", "--chart", "percentiles,heatmap"])
    XCTAssert(picture.contains("latency by percentile") && picture.contains("Round trips between"))
    XCTAssertFalse(picture.contains("cumulative"))
  }

  func testCommandsWithoutChartsRefuseSVG() {
    for words in [["list", "charts"], ["plan"], ["trace", "builtin:three-regions"]] {
      XCTAssertEqual(Stage().run(words + ["--format", "svg"]), .usage, words[0])
    }
  }

  func testTheComparisonOfTheReadmeFitsAPullRequest() throws {
    try LongRun.require()
    let words = [
      "compare", "builtin:etcd-stretched", "builtin:etcd-federated", "--format", "markdown",
    ]
    let text = String(decoding: try Programs.fastest().output(of: words, input: ""), as: UTF8.self)
    XCTAssertLessThanOrEqual(text.count { $0 == "\n" }, 50, text)
    let parts = [
      "How fast", "```text\nWrite latency", "| write p50", "| Expectation", "**Federated",
    ]
    let places = try parts.map { try XCTUnwrap(text.firstRange(of: $0), $0).lowerBound }
    XCTAssertEqual(places, places.sorted())
  }

  func testAChosenChartIsFollowedOnlyByFailedExpectationsAndOneSentence() {
    let stage = Stage(simulator: .experiments)
    let rules = ["--expect", "write p50 < 1us", "--expect", "write p99 < 1h"]
    XCTAssertEqual(stage.runFastest(run + rules + ["--chart", "cdf"]), .expectationFailed)
    let rest = stage.printed.components(separatedBy: "\n\n").drop { $0.contains("cumulative") }
    let text = rest.joined(separator: "\n")
    XCTAssert(
      text.contains("FAIL client.write.latency p50") && text.hasSuffix("Exit code 1.\n"), text)
    XCTAssertFalse(
      text.contains("< 1 h") || text.contains("Expectations:") || text.contains("\n- "), text)
  }

  func testAFileNameThatPromisesAnotherFormatGetsAWarning() throws {
    let hints = [
      "a.svg": "--format svg", "a.MD": "--format markdown", "a.json": "--format json",
      "a.csv": "--format csv", "a.xml": "--format junit", "a.html": "--format html",
      "a.png": "--format svg", "a.yaml": "writes no YAML",
    ]
    let formats = GlobalOptions.format.spec.words
    for (name, hint) in hints {
      let warning = OutputName(path: name).warning(chosen: nil, available: formats)
      XCTAssertEqual(warning?.contains(hint), true, name)
    }
    for name in ["a.txt", "json", "a.json/b", "-"] {
      XCTAssertNil(OutputName(path: name).warning(chosen: nil, available: formats), name)
    }
    try withFolder { folder in
      func warns(_ words: [String], _ name: String) -> Bool {
        let stage = Stage(simulator: .experiments)
        XCTAssertEqual(stage.runFastest(words + ["-o", "\(folder)/\(name)"]), .done)
        return stage.complained.contains("\(name)' gets")
      }
      XCTAssert(warns(run, "a.svg"))
      XCTAssertFalse(try read(folder + "/a.svg").contains("<svg"))
      XCTAssert(warns(run + ["--format", "svg"], "a.png"))
      XCTAssertFalse(warns(run + ["--format", "perfetto"], "a.json"))
      XCTAssertFalse(
        warns(["new", "three-regions"], "b.yaml") || warns(["schema", "result"], "b.json"))
    }
  }

  func testExplainKnowsEveryChart() {
    for chart in ReferenceManual.charts {
      XCTAssert(output(["explain", chart.name]).contains("--chart \(chart.name)\n"), chart.name)
    }
    XCTAssert(output(["explain", "latency"]).contains("TOPIC: latency"))
  }
}
