import FedsimTestSupport
import Foundation
import XCTest

/// Runs the comparisons with real systems, and checks the totals that `validation.md` quotes.
final class ValidationPageTests: XCTestCase {
  private static let page: String = "Sources/Documentation/validation.md"

  /// The command exits with 1 for a row outside its tolerance that is not a known miss.
  func testOneMeasurementOfEachSystemKeepsItsAccuracy() throws {
    let kubernetes = LongRun.isSample ? "far-300ms-service-accounts" : "one-zone"
    let federations = [
      "karmada-three-regions-quiet", "ocm-manifestwork", "consul-cut", "mirror-backlog",
    ]
    let files =
      ["measurements/c-three-regions-disk", "measurements/kubernetes/\(kubernetes)"]
      + federations.map { "federations/measurements/\($0)" }
    for file in files {
      let result = try Programs.release().run("fedsim calibrate Benchmarks/\(file).json")
      XCTAssertEqual(result.status, 0, result.output)
    }
  }

  func testTheCalibrationKeepsTheAccuracyThatTheManualStates() throws {
    try LongRun.requireFull()
    for folder in ["measurements", "measurements/kubernetes", "federations/measurements"] {
      if KnownMisses.isUpdating { try KnownMisses.update(in: "Benchmarks/\(folder)") }
      let result = try Programs.release().run("fedsim calibrate Benchmarks/\(folder)")
      XCTAssertEqual(result.status, 0, result.output)
      let totals = result.output.split(separator: "\n").filter {
        $0.first != " " && $0.contains("rows outside tolerance")
      }
      XCTAssertFalse(totals.isEmpty, folder)
      for line in totals {
        let system = line.prefix { $0 != ":" }
        try checkPage(quotes: line, at: Regex("\(system): .*rows outside tolerance.*"))
      }
    }
  }

  /// Few samples widen the tolerances, and must not cause a miss either.
  func testTheFederationMeetsItsReferenceFiguresWithAnySeed() throws {
    let all = ["--seed 3 --samples 2", "--seed 2 --samples 100", ""]
    for options in LongRun.choose(quick: [all[0]], sample: [all[0]], long: all) {
      let result = try Programs.release().run("fedsim validate-federation \(options)")
      XCTAssertEqual(result.status, 0, String(result.output.prefix(20_000)))
      let count = try XCTUnwrap(result.output.firstMatch(of: /\d+ of \d+ figures/)).output
      try checkPage(quotes: count, at: Regex(#"\d+ of \d+ figures(?=\sare\sas\sexpected)"#))
    }
  }

  /// Asserts that the first match of `pattern` on the page is `text`. An update replaces the match.
  private func checkPage(quotes text: Substring, at pattern: Regex<AnyRegexOutput>) throws {
    var page = try Repository.text(of: Self.page)
    let range = try XCTUnwrap(page.firstRange(of: pattern), "The page does not quote '\(text)'.")
    guard Pinned.isUpdating else { return XCTAssertEqual(page[range], text, "Run .ci/update.") }
    page.replaceSubrange(range, with: text)
    try Pinned.write(page, to: Self.page)
  }
}
