import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimFindings
@testable import FedsimReporting

/// The findings about a federation that a report includes by default.
final class FederationAnswerTests: XCTestCase {
  private func outcome(_ keys: String = "") throws -> Outcome {
    let text = """
      { "duration": "130s", "warmup": "3s",
        "regions": ["aws:us-east-1", "aws:eu-west-1", "aws:eu-west-2", "aws:us-west-2"],
        "groups": [{ "name": "l", "perRegion": 1 }],
        "federation": { \(keys) "preset": "karmada-pull", "placement": { "clusters": 2 },
          "services": [{ "name": "s", "replicas": 1 }] },
        "load": [{ "from": "aws:us-west-2", "arrivals": { "fixed": "2/s" },
          "operation": "call", "service": "s", "timeout": "1s" }],
        "faults": [{ "at": "5s", "for": "100s", "kind": "regionLoss", "region": "aws:eu-west-1" },
          { "at": "120s", "for": "5s", "kind": "regionLoss", "region": "aws:us-east-1" }] }
      """
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "karmada-pull")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated()
  }

  private func report(of outcome: Outcome) -> String {
    ScenarioReport([outcome], [Judgement(outcome)]).rendered(
      as: .terminal, ReportOptions(display: DisplayOptions(width: 80), charts: [.answer])
    )
    .replacing(/\s+/, with: " ")
  }

  func testAReportShowsThePresetTheFailoverAndIntermittentCallFailures() throws {
    try LongRun.require()
    let moving = try outcome(#""evictAfter": "10s","#)
    let text = report(of: moving)
    for words in [
      "Preset karmada-pull with evictAfter 10s.", "health check of the lost cluster",
      "calls fail",
    ] {
      XCTAssertTrue(text.contains(words), text)
    }
    XCTAssertFalse(text.contains("nobody is served"), text)
  }

  func testGalleryReportsCoverClusterRecoveryAndRestarts() throws {
    try LongRun.require()
    for (name, words) in [
      ("deleted-on-return", "deletes an object that no other cluster runs"),
      ("restart-while-remote-is-away", "to find the remote services again"),
    ] {
      let file = try Repository.text(of: "scenarios/\(name).json")
      let read = ScenarioReader.read(bytes: Array(file.utf8), name: name)
      let text = report(of: try XCTUnwrap(read.plan).simulated())
      XCTAssertTrue(text.contains(words), text)
      // The calls have two different latencies, and the median can be either.
      XCTAssertFalse(text.contains("from then on"), text)
    }
  }

  func testAFolderOfTooManyScenariosIsNotCompared() {
    let stage = Stage()
    XCTAssertEqual(
      stage.run("compare", Repository.root.appending(path: "scenarios/published").path), .usage)
    XCTAssertTrue(stage.complained.contains("needs 2 to 4 scenarios, but"), stage.complained)
  }

  func testAMistypedFolderIsNamed() {
    let stage = Stage()
    XCTAssertEqual(stage.run("compare", "scenarios/same-outrage"), .usage)
    XCTAssertTrue(stage.complained.contains("no folder 'scenarios/same-outrage'"), stage.complained)
  }

  func testPresetListingsFitTheScreen() {
    for preset in FederationPreset.allCases {
      let stage = Stage()
      XCTAssertEqual(stage.run("list", "federations", preset.rawValue, "--width", "80"), .done)
      XCTAssertEqual(stage.printed.split(separator: "\n").filter { $0.count > 80 }, [])
    }
  }

  func testAComparisonShowsWhatFailoverGainsAndWhatTrafficCosts() throws {
    try LongRun.require()
    let (staying, moving) = (try outcome(), try outcome(#""evictAfter": "10s","#))
    let all = [staying, moving, staying, try ResultFile.decode(ResultFile.encode(staying))]
    var options = ReportOptions(display: DisplayOptions(width: 120), charts: [.answer])
    options.pricePerGigabyte = 20_000
    let text = ScenarioReport(all, Judgement.comparing(all)).rendered(as: .terminal, options)
    let lines = text.split(separator: "\n").map { $0.split(separator: " ").joined(separator: " ") }
    for start in ["pods missing, longest", "cost per month, traffic only $"] {
      XCTAssertTrue(lines.contains { $0.hasPrefix(start) }, text)
    }
    XCTAssertEqual(ScorecardTable(all).best(in: .podsMissingFor), [1], text)
    XCTAssertTrue(
      text.contains("pull: Preset karmada-pull with default settings; failover is off"), text)
  }
}
