import XCTest

@testable import FedsimScorecards

final class WeightTests: XCTestCase {
  func testEveryRowWithAHarmHasOneWeight() {
    for row in ScoreRow.allCases where row.declaration.harm != nil {
      XCTAssertEqual(ScoreRow.weights.count { $0.row == row }, 1, row.rawValue)
    }
  }
}
