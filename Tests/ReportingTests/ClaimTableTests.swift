import FedsimResults
import FedsimSimulationSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimReporting

/// A folder of scenarios that are held against published figures.
final class ClaimTableTests: XCTestCase {
  private func text(_ outcomes: [Outcome]) -> String {
    ScenarioListReport(outcomes, outcomes.map { Judgement($0) }, exitCode: .done).rendered(
      as: .terminal, ReportOptions(display: DisplayOptions(width: 80)))
  }

  private func outcome(_ limit: Int64) -> Outcome {
    let rule = ExpectRule(
      subject: .metric(.writeLatency, .max), filter: SampleOutcome.label(.load, "far"),
      comparison: .atMost, limit: limit)
    var outcome = tinyOutcome(
      "f00", rules: [rule], seeds: [[latency([7_000_000], SampleOutcome.label(.load, "far"))]])
    outcome.title = "A write over the ocean"
    outcome.published = PublishedClaim(
      text: "a write takes 8 ms", source: "example issue 1", note: "On another disk.")
    return outcome
  }

  func testClaimNumberVerdictAndSourceStandTogether() {
    XCTAssertEqual(
      text([outcome(8_000_000), outcome(5_000_000)]),
      """
      1 of 2 published figures are reproduced within their tolerance.

      agrees   A write over the ocean
        published  a write takes 8 ms
        simulated  max write latency of far 7.00 ms
        source     example issue 1

      DIFFERS  A write over the ocean
        published  a write takes 8 ms
        simulated  max write latency of far 7.00 ms (expected <= 5 ms)
        source     example issue 1
        note       On another disk.

      """)
  }

  /// One scenario without a claim, and all are reported as usual.
  func testOtherFoldersAreReportedAsBefore() {
    var plain = outcome(8_000_000)
    plain.published = nil
    XCTAssertFalse(text([plain, outcome(8_000_000)]).contains("published figures"))
  }
}
