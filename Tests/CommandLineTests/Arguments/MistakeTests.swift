import FedsimResults
import FedsimSimulationSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// Command lines and files that are wrong, as people get them wrong.
final class MistakeTests: XCTestCase {
  private typealias Mistake = (words: String, message: String, usage: String, line: Int)

  func testBadCommandLinesSayErrorUsageAndWhereToLook() {
    let table: [Mistake] = [
      ("rnu x.json", "Unknown subcommand 'rnu'. Did you mean 'run'?", "", #line),
      ("x.json", "Unknown subcommand 'x.json'. To simulate it, use: fedsim run x.json", "", #line),
      ("simulate x.json", "Unknown subcommand 'simulate'.", "", #line),
      ("--color never", "Missing expected argument '<subcommand>'.", "", #line),
      ("--sede 3 run", "Unknown option '--sede'.", "", #line),
      (
        "--seed 3 run x.json",
        "Unknown option '--seed'. It is an option of 'run', 'trace', 'play', 'explain', 'check', "
          + "'calibrate', 'validate-elections' and 'validate-federation'. Put it after the "
          + "subcommand: 'fedsim run --seed ...'.",
        "", #line
      ),
      ("run", "Missing expected argument '<scenario>'.", "run", #line),
      (
        "compare a.json",
        "Missing expected argument '<other>'. To compare settings of one scenario, use --vary.",
        "compare", #line
      ),
      ("compare a b c d e", "There are 5 arguments, but the limit is 4.", "compare", #line),
      (
        "run --sedes 1..3 x.json", "Unknown option '--sedes'. Did you mean '--seeds'?", "run", #line
      ),
      (
        "run --fail-on x x.json", "Unknown option '--fail-on'. It is an option of 'compare'.",
        "run",
        #line
      ),
      (
        "run --seed 1 --seeds 1..2 x", "'--seed' and '--seeds' cannot be used together.", "run",
        #line
      ),
      (
        "run --seeds 5..1 x",
        "The value '5..1' is invalid for '--seeds <a..b>'. The first seed is greater than the "
          + "last; did you mean '1..5'?", "run", #line
      ),
      (
        "run --chart sumary x",
        "The value 'sumary' is invalid for '--chart <list>'. Did you mean 'summary'? Valid values: "
          + "answer, summary, latency, percentiles, cdf, histogram, timeline, heatmap, leaders, "
          + "staleness, traffic, failover, objects, services, why, setup, all, none.",
        "run", #line
      ),
      (
        "run --export yaml=x.yml x",
        "The value 'yaml=x.yml' is invalid for '--export <fmt=file>'. Valid values: json, csv, "
          + "markdown, html, svg, ndjson, openmetrics, junit, hgrm, hlog, perfetto.",
        "run", #line
      ),
    ]
    assertUsageErrors(table)
  }

  func testBadValuesSayErrorUsageAndWhereToLook() {
    let table: [Mistake] = [
      (
        "run --jobs 0 x",
        "The value '0' is invalid for '--jobs <n>'. It must be a whole number from 1 to 256.",
        "run", #line
      ),
      (
        "run --set duration x",
        "The value 'duration' is invalid for '--set <path=value>'. It must have the form "
          + "<path>=<value>, such as duration=30s.",
        "run", #line
      ),
      ("run - -", "Standard input ('-') can be read only once.", "run", #line),
      ("run x -o x", "The output 'x' would overwrite an input file.", "run", #line),
      ("run x -o y --save y", "Two outputs would be written to 'y'.", "run", #line),
      (
        "run x y --save z",
        "--save works with only one scenario. For several, use --format json.", "run", #line
      ),
      ("run -qv x", "'--quiet' and '--verbose' cannot be used together.", "run", #line),
      (
        "list metrix",
        "The value 'metrix' is invalid for '<topic>'. Did you mean 'metrics'? Valid values: "
          + "\(ListTopic.allCases.map(\.rawValue).joined(separator: ", ")).",
        "list", #line
      ),
      ("list metrics aws", "Unexpected argument 'aws'.", "list", #line),
      (
        "list regions asw",
        "The value 'asw' is invalid for '<name>'. Did you mean 'aws'? "
          + "Valid values: aws, azure, gcp, ibm.",
        "list", #line
      ),
      (
        "schema scenarios",
        "The value 'scenarios' is invalid for '<scenario|result|sweep|plan>'. Did you mean "
          + "'scenario'? Valid values: scenario, result, sweep, plan.",
        "schema", #line
      ),
      (
        "schema scenario --format csv",
        "The value 'csv' is invalid for '--format <format>'. Valid values: text, json.", "schema",
        #line
      ),
      (
        "help exit-codez",
        "There is no subcommand or topic named 'exit-codez'. Did you mean 'exit-codes'?", "help",
        #line
      ),
    ]
    assertUsageErrors(table)
  }

  private func assertUsageErrors(_ table: [Mistake]) {
    for (words, message, usage, line) in table {
      let stage = Stage()
      let code = stage.run(words.split(separator: " ").map(String.init))
      XCTAssertEqual(code, .usage, "line \(line)")
      XCTAssertEqual(stage.printed, "", "line \(line)")
      let lines = stage.complained.split(separator: "\n", omittingEmptySubsequences: false)
      XCTAssertEqual(lines.first, "Error: \(message)", "line \(line)")
      let name = usage.isEmpty ? "fedsim" : "fedsim \(usage)"
      XCTAssertTrue(lines[1].hasPrefix("Usage: \(name) "), "line \(line): \(lines[1])")
      XCTAssertEqual(lines[2], "  See '\(name) --help' for more information.", "line \(line)")
      XCTAssertEqual(lines.count, 4, "line \(line)")
    }
  }

  func testFilesThatCannotBeReadOrWrittenAreNamed() throws {
    try withFolder { folder in
      try write("{}", to: folder + "/europe.json")
      try FileManager.default.createDirectory(
        atPath: folder + "/empty", withIntermediateDirectories: false)
      let table: [([String], part: String, line: Int)] = [
        (["run", folder + "/none.json"], "there is no such file", #line),
        (["run", folder + "/eurpoe.json"], "Did you mean '\(folder)/europe.json'?", #line),
        (["run", folder + "/empty"], "contains no .json, .jsonc, .yaml or .yml file", #line),
        (["run", "builtin:nosuch"], "There is no template named 'nosuch'", #line),
        (["conformance", folder], "contains no .txt file", #line),
        (["validate", folder + "/none.json"], "there is no such file", #line),
      ]
      for (words, part, line) in table {
        let stage = Stage()
        XCTAssertEqual(stage.run(words), .noInput, "line \(line)")
        XCTAssertTrue(stage.complained.hasPrefix("Error: "), "line \(line)")
        XCTAssertTrue(stage.complained.contains(part), "line \(line): \(stage.complained)")
      }
    }

    // A saved result is not a scenario.
    try withFolder { folder in
      try write("{ \"format\" : \"fedsim.result/9\" }", to: folder + "/old.json")
      let stage = Stage()
      XCTAssertEqual(stage.run("run", folder + "/old.json"), .badInput)
      XCTAssertTrue(stage.complained.contains("is a saved result"), stage.complained)
      let other = Stage()
      XCTAssertEqual(other.run("compare", folder + "/old.json", folder + "/old.json"), .badInput)
      XCTAssertTrue(other.complained.contains("old.json:1:"), other.complained)
    }

    let stage = Stage()
    XCTAssertEqual(stage.run("run", "none.json", "-o", "/none/x"), .cannotCreateOutput)
    XCTAssertTrue(stage.complained.contains("its folder does not exist"), stage.complained)

    do {
      let stage = Stage(outputResult: .closed)
      XCTAssertEqual(stage.run("list", "metrics"), .pipeClosed)
      XCTAssertEqual(stage.complained, "")
      XCTAssertEqual(Stage(outputResult: .failed("disk full")).run("list"), .cannotWrite)
    }
  }
}
