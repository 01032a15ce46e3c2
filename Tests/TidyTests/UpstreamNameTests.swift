import FedsimTestSupport
import XCTest

final class UpstreamNameTests: XCTestCase {
  /// A flag or field that people are told to set must come from `Upstream`, which has its source.
  func testAdviceAndSetupStepsSpellOutNoFlagOrField() throws {
    let files = Repository.files(below: "Sources", withExtension: "swift").filter {
      $0.contains(/RemedyCatalog|RealSetting|DesignReport\+Setup/)
    }
    XCTAssertGreaterThanOrEqual(files.count, 2)
    for file in files {
      // The options of fedsim itself stand in parentheses.
      let names = try Repository.text(of: file).matches(of: /[ "](--[a-z-]+|spec\.\w+)/)
      XCTAssertEqual(names.map(\.output.1), [], file)
    }
  }
}
