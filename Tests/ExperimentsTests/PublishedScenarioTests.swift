import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimTestSupport
import XCTest

/// The scenarios that are compared with published figures. `GalleryTests` runs them.
final class PublishedScenarioTests: XCTestCase {
  func testEachHasAClaimASourceAndATolerance() throws {
    let files = Repository.files(below: "scenarios/published", withExtension: "json")
    XCTAssertGreaterThan(files.count, 20)
    for file in files {
      let bytes = Array(try Repository.text(of: file).utf8)
      let read = ScenarioReader.read(bytes: bytes, name: file)
      let plan = try XCTUnwrap(read.plan, "\(file): \(read.diagnostics)")
      XCTAssertFalse(plan.published?.text.isEmpty ?? true, plan.name)
      XCTAssertFalse(plan.published?.source.isEmpty ?? true, plan.name)
      XCTAssertFalse(plan.rules.isEmpty, plan.name)
    }
  }
}
