import FedsimResults
import XCTest

final class LabelsTests: XCTestCase {
  /// Result files and exports list labels in this order.
  func testNamesCompareAsTheirTextDoes() {
    for a in LabelName.allCases {
      XCTAssertEqual(Labels.Pair(a, "x").name, a)
      for b in LabelName.allCases {
        XCTAssertEqual(a < b, a.rawValue < b.rawValue, "\(a), \(b)")
        XCTAssertEqual(Labels.Pair(a, "x") == Labels.Pair(b, "x"), a == b, "\(a), \(b)")
      }
    }
  }
}
