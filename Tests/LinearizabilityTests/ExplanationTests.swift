import FedsimLinearizability
import FedsimTestSupport
import XCTest

/// The explanation of a violation is true for histories of any length.
final class ExplanationTests: XCTestCase {
  private typealias Operation = RegisterModel<Int>.Operation

  /// Returns rounds in which six clients write at once and a seventh then reads the value of the
  /// first. The read of the last round returns `lastRead`.
  private func rounds(_ count: Int, lastRead: Int) -> [Operation] {
    (0..<count).flatMap { round -> [Operation] in
      let (start, first) = (Int64(10 * round), 10 * round)
      let value = round == count - 1 ? lastRead : first
      let read = Operation(
        client: 6, .read, calledAt: start + 6, .returned(.value(value), at: start + 7))
      return (0..<6).map {
        Operation(
          client: $0, .write(first + $0), calledAt: start, .returned(.written, at: start + 5))
      } + [read]
    }
  }

  private func violation(_ history: [Operation], budget: Int = 2_000_000) throws -> Violation {
    try XCTUnwrap(
      checkLinearizable(history, model: RegisterModel<Int>(), budget: budget).verdict.violation)
  }

  func testALongOrderReachesTheResponseAndShowsBothWrites() throws {
    try LongRun.require()
    let history = rounds(300, lastRead: 2_950)
    let found = try violation(history)
    XCTAssertEqual(found.unplaceable, [history.count - 1])
    let step = 1 + (try XCTUnwrap(found.longestOrder.firstIndex(of: 295 * 7)))
    let lines = found.description.split(separator: "\n")
    XCTAssertTrue(
      lines.contains { $0.hasPrefix("\(step). ") && $0.hasSuffix("write 2950") }, "\(found)")
    XCTAssertTrue(
      lines.contains { $0.hasPrefix("\(step + 2). ") && $0.contains("write 296") }, "\(found)")
    XCTAssertEqual(
      lines.last, "The response fits the state after step \(step), which step \(step + 2) replaced."
    )
  }

  func testAWriteThatComesTooLateIsNamed() throws {
    let late = Operation(client: 9, .write(77), calledAt: 50, .returned(.written, at: 51))
    let text = try violation(rounds(2, lastRead: 77) + [late]).description
    XCTAssertTrue(text.hasSuffix("fits a later call of client 9: write 77"), text)
  }

  /// Each limit gives the whole explanation, or a statement that a search gave up.
  func testASearchThatGivesUpSaysSo() throws {
    let history = rounds(3, lastRead: 0) + rounds(5, lastRead: 40).dropFirst(21)
    func violation(_ history: [Operation], limit: Int) throws -> Violation {
      let limits = SearchLimits(verdict: 100_000, explanation: limit)
      return try XCTUnwrap(
        checkRegister(history, initially: -1, names: { "\($0)" }, limits).verdict.violation)
    }
    let violations = try [0, 1, 10, 30, 100, 300, 1_000].map { try violation(history, limit: $0) }
    for found in violations {
      let isComplete = found.unplaceable == [20]
      XCTAssertNotEqual(found.description.contains("gave up"), isComplete, "\(found)")
      XCTAssertEqual(found.description.contains("can come next"), isComplete, "\(found)")
    }
    XCTAssertEqual(Set(violations.map(\.isShortest)), [false, true])
    let text = try violation([history[0], history[13]], limit: 0).description
    XCTAssertTrue(text.contains("gave up") && !text.contains("can come next"), text)
  }
}
