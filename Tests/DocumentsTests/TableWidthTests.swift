import FedsimTestSupport
import XCTest

@testable import FedsimDocuments

final class TableWidthTests: XCTestCase {
  /// A column of footnote marks never continues in a table without the figures that it annotates.
  func testAColumnWithoutATitleStaysWithTheOneBeforeIt() throws {
    try LongRun.require()
    for designs in 2...8 {
      var table = ReportTable("Normal operation", labels: ["write, median", "disturbed rollout"])
      for index in 0..<designs {
        table.add(.number(letter(index), gap: 2), ["137 ms", "not recovered"])
        table.add(.text(""), ["[\(index)]", ""])
      }
      for width in 60...200 {
        let lines = table.lines(in: width).map { $0.spans.map(\.text).joined() }
        let rows = lines.filter { $0.hasPrefix("write") }
        XCTAssertEqual(rows.joined().matches(of: /137 ms \[\d\]/).count, designs, "\(lines)")
        XCTAssertTrue(rows.allSatisfy { $0.contains("137 ms") }, "\(lines)")
      }
    }
  }
}
