import FedsimResults
import FedsimSimulationSupport
import FedsimStatistics
import XCTest

@testable import FedsimDocuments
@testable import FedsimReporting

/// Rows and axes to the column as the specification of the terminal draws them.
final class DrawnTests: XCTestCase {
  /// Two outcomes whose writes all take the given microseconds, one a seed.
  private func pair(_ base: [Int64], _ other: [Int64]) -> [Outcome] {
    [("stretched", base), ("federated", other)].map { name, values in
      tinyOutcome(name, seeds: values.map { [exact(.convergence, $0 * 1_000)] })
    }
  }

  private func exact(_ metric: Metric, _ value: Int64) -> MetricRecord {
    SampleOutcome.scalar(metric, .none, value)
  }

  private func rows(_ outcomes: [Outcome], width: Int) -> [Substring] {
    ScenarioReport(outcomes, Judgement.comparing(outcomes)).rendered(
      as: .terminal,
      ReportOptions(display: DisplayOptions(width: width, charset: .braille), charts: [.table])
    ).split(separator: "\n")
  }

  private let base: [Int64] = [153_428, 155_000, 156_000, 156_281, 157_000, 158_000, 158_500]
  private let other: [Int64] = [3_170, 3_170, 3_170, 3_170, 3_170, 3_170, 3_170]

  /// One number for several stages would be none of them.
  func testStagesOfFailoversAreRowsOfTheirOwn() {
    func stage(_ kind: String, _ seconds: Int64) -> MetricRecord {
      var times = Histogram()
      times.record(seconds * 1_000_000_000)
      return MetricRecord(
        metric: .failover, labels: Labels([.init(.kind, kind)]), value: .distribution(times))
    }
    let outcomes = [
      tinyOutcome("watching", seeds: [[stage("detected", 42)]]),
      tinyOutcome("moving", seeds: [[stage("detected", 79), stage("shown", 290)]]),
    ]
    let lines = rows(outcomes, width: 80).map { $0.split(separator: " ").joined(separator: " ") }
    for start in ["failure detected after 42.0 s 79.0 s", "Work delivered after - 290 s"] {
      XCTAssertTrue(lines.contains { $0.hasPrefix(start) }, "\(start): \(lines)")
    }
    XCTAssertFalse(lines.contains { $0.hasPrefix("failover") }, "\(lines)")
    // To move nothing is no virtue.
    XCTAssertFalse(lines.contains { $0.contains("new") && $0.hasSuffix("worse") }, "\(lines)")
  }

  func testComparisonsFitEachWidth() {
    let lines = rows(pair(base, other), width: 80)
    XCTAssertTrue(
      lines.contains(
        "median of the seeds          stretched   federated  change  95% CI       verdict"))
    XCTAssertTrue(
      lines.contains(
        "time to converge                156 ms     3.17 ms   ÷49.3  [48.4, 50.0] better"),
      "\(lines)")

    do {
      var outcomes = pair(base, other)
      outcomes[1].rules = [
        ExpectRule(
          subject: .metric(.convergence, .value), comparison: .below, limit: 1_000_000_000)
      ]
      let lines = rows(outcomes, width: 120)
      let row = lines.first { $0.hasPrefix("time to converge") } ?? ""
      XCTAssertTrue(row.hasSuffix("÷49.3  [48.4, 50.0] better  ok"), "\(row)")
      XCTAssertTrue(row.contains("156 ms [153, 159]"), "\(row)")
      XCTAssertTrue(lines.contains { $0.hasSuffix("change  [95% CI]     verdict expect") })
    }

    do {
      let lines = rows(pair(base, base), width: 80)
      let row = lines.first { $0.hasPrefix("time to converge") } ?? ""
      XCTAssertTrue(row.hasSuffix("~  [1.00, 1.00] same"), "\(row)")
    }

    do {
      let lines = rows(pair(Array(base.prefix(3)), Array(other.prefix(3))), width: 80)
      XCTAssertTrue(lines.contains { $0.contains("seed range") }, "\(lines)")
    }
  }
}
