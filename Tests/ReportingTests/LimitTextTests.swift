import FedsimResults
import FedsimSimulationSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimReporting

/// A reader who compares a printed value with its printed limit must reach the report's verdict.
final class LimitTextTests: XCTestCase {
  private func texts(
    of value: Int64, _ comparison: ExpectRule.Comparison, _ limit: Int64, isRounded: Bool
  ) throws -> (Judgement.Item.FigureTexts, isMet: Bool) {
    let rule = ExpectRule(
      subject: .metric(.okRatio, .value), comparison: comparison, limit: limit, minSamples: 0)
    let record = MetricRecord(metric: .okRatio, labels: .none, value: .scalar(value))
    let item = try XCTUnwrap(Judgement(tinyOutcome(rules: [rule], seeds: [[record]])).items.first)
    return (item.figureTexts(.auto, isRounded: isRounded), item.verdict == .met)
  }

  /// Returns the parts per million of a text such as ">= 99.9%".
  private func share(in text: String) throws -> Int64 {
    let percent = try XCTUnwrap(Double(text.filter { $0.isNumber || $0 == "." }), text)
    return Int64((percent * 10_000).rounded())
  }

  func testRoundingChangesNeitherALimitNorTheSideOnWhichAValueIs() throws {
    for limit: Int64 in [0, 500_000, 934_100, 990_000, 999_500, 999_900, 999_999, 1_000_000] {
      let values = [0, 1, 40, 400, 4_000].flatMap { [limit - $0, limit + $0] }
      for value in values where (0...1_000_000).contains(value) {
        for comparison in ExpectRule.Comparison.allCases {
          for isRounded in [false, true] {
            let (texts, isMet) = try texts(of: value, comparison, limit, isRounded: isRounded)
            let context = "\(value): \(texts.actual) \(texts.limit)"
            XCTAssertEqual(try share(in: texts.limit), limit, context)
            XCTAssertEqual(comparison.holds(try share(in: texts.actual), limit), isMet, context)
          }
        }
      }
    }
  }
}
