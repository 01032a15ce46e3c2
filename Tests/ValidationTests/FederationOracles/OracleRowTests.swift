import FedsimTestSupport
import XCTest

@testable import FedsimValidation

/// The rows are deterministic and can fail. `ValidationPageTests` checks that all of them are met.
final class OracleRowTests: XCTestCase {
  func testRowsAreAFunctionOfTheSeed() throws {
    try LongRun.require()
    let rows = FederationOracle.rows(seed: 3, samples: 1)
    XCTAssertEqual(rows, FederationOracle.rows(seed: 3, samples: 1))
    XCTAssertNotEqual(
      FederationOracle.detection(seed: 3, samples: 1),
      FederationOracle.detection(seed: 4, samples: 1))
  }

  func testARowCanFail() {
    let sample = OracleRow.Sample([1, 2, 3, 4])
    let rows: [(OracleRow.Expectation, Bool, UInt)] = [
      (.init(range: 1...4, mean: 2.5), true, #line),
      (.init(range: 1.1...4), false, #line),
      (.init(range: 1...3.9), false, #line),
      (.init(mean: 2.7), true, #line),
      (.init(mean: 2.8), false, #line),
      (.init(mean: 2.51, tolerance: 0.005, isAbsolute: true), false, #line),
      (.init(p99: 10), false, #line),
    ]
    for (expectation, isMet, line) in rows {
      XCTAssertEqual(expectation.isMet(by: sample), isMet, line: line)
    }
  }
}
