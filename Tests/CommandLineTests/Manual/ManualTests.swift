import FedsimResults
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

final class ManualTests: XCTestCase {
  private func manual() -> String {
    let stage = Stage()
    XCTAssertEqual(stage.run("help", "--man"), .done)
    return stage.printed
  }

  func testTheManPageListsEveryCommandAndOption() throws {
    let text = manual().replacing("\\-", with: "-")
    for spec in Invocation.specs {
      XCTAssertTrue(text.contains(".SS \"fedsim \(spec.name)"), spec.name)
      for option in spec.options { XCTAssertTrue(text.contains(option.name), option.name) }
    }
    for line in text.split(separator: "\n") where line.hasPrefix("'") {
      XCTFail("a line begins with an apostrophe: \(line)")
    }
    let stage = Stage()
    XCTAssertEqual(stage.run("help", "--man", "run"), .usage)
  }

  func testMandocFindsNothingWrong() throws {
    let mandoc = try ExternalTool("mandoc")
    let result = try mandoc.run(["-T", "lint"], input: manual())
    XCTAssertEqual(result.output, "")
    XCTAssertEqual(result.status, 0)
  }

  func testManRendersThePage() throws {
    let man = try ExternalTool("man")
    let result = try man.run(
      ["-l", "-"], input: manual(), environment: ["MANPAGER": "cat", "MANWIDTH": "80"])
    guard result.status == 0 else { throw missing("man -l: \(result.output)") }
    XCTAssertTrue(result.output.contains("EXIT STATUS"), String(result.output.prefix(500)))
  }
}
