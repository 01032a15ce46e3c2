import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The scenarios that are held against published figures. `fedsim run scenarios/published` runs
/// them all; here are those that take no time.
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
      guard ["f23-"].contains(where: plan.name.hasPrefix) else { continue }
      let outcome = try plan.simulated()
      for item in Judgement(outcome).items {
        XCTAssertEqual(item.verdict, .met, "\(plan.name) line \(item.rule.line)")
      }
    }
  }
}
