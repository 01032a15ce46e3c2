import FedsimTestSupport
import XCTest

/// `Findings` decides what is true, `Reporting` words it, and `Documents` draws it.
final class ReportModuleTests: XCTestCase {
  /// `ImportTests` checks that each file imports only what its target needs.
  func testDocumentsKnowNoResultsAndFindingsKnowNoDocuments() throws {
    let forbidden: KeyValuePairs<String, Set<String>> = [
      "Documents": ["Results", "Scorecards", "Findings", "Reporting"],
      "Findings": ["Documents", "Reporting"],
    ]
    let table = try Manifest.targets().mapValues(\.dependencies)
    for (target, others) in forbidden {
      let below = Manifest.dependencies(of: target, in: table)
      XCTAssertFalse(below.isEmpty, target)
      XCTAssertEqual(below.intersection(others), [], target)
    }
    XCTAssertEqual(table["Findings"]?.contains("Text"), false)
  }

  /// A row declares its clause in `Scorecards`, so an import cannot keep these words out.
  func testFindingsUseNoWordsOfTheScorecards() throws {
    let names: Set<String> = ["Phrasing", "PeriodWords", "failingRequest", "noun", "title"]
    let files = try SwiftFile.all().filter { $0.target == "Findings" }
    XCTAssertFalse(files.isEmpty)
    for file in files {
      XCTAssertEqual(names.intersection(file.code().flatMap(\.words).map(\.text)), [], file.path)
    }
  }

  /// Reports decide by `Outcome.configuration`. Only a value that is printed is read as text.
  func testOneFileReadsTheTextOfASetting() throws {
    let readers = try Repository.files(below: "Sources/Reports", withExtension: "swift").filter {
      try Repository.text(of: $0).contains("settings[")
    }
    XCTAssertEqual(readers, ["Sources/Reports/Findings/Causes/RootCause.swift"])
  }
}
