import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

final class PlayCommandTests: XCTestCase {
  func testAPipeGetsAnErrorThatNamesTheOptionForOneFrame() {
    let stage = Stage()
    XCTAssertEqual(stage.run("play"), .usage)
    XCTAssertTrue(stage.complained.contains("add --at"), stage.complained)
    XCTAssertEqual(stage.printed, "")
  }

  func testTheDefaultPairFillsOneScreenOfPlainTextWithoutAFault() {
    let stage = Stage()
    XCTAssertEqual(stage.run("play", "--at", "2.5s"), .done, stage.complained)
    XCTAssertEqual(stage.complained, "")
    XCTAssertEqual(stage.printed.count { $0 == "\n" }, 24)
    XCTAssertTrue(stage.printed.utf8.allSatisfy { $0 == 0x0A || 0x20..<0x7F ~= $0 })
    for part in ["stretched   L leader, term 1", "federated", "v1, owner", "not exported"] {
      XCTAssertTrue(stage.printed.contains(part), stage.printed)
    }
  }

  func testATimeAfterTheEndIsRefused() {
    let stage = Stage()
    XCTAssertEqual(stage.run("play", "builtin:etcd-stretched", "--at", "2m"), .badInput)
    XCTAssertTrue(stage.complained.contains("the run ends at 70s"), stage.complained)
  }

  func testTheNameOfAFileCannotControlTheTerminal() throws {
    try withFolder { folder in
      let path = folder + "/\u{1B}[2J\u{202E}x.yaml"
      try write(PlayedDesign.stretched, to: path)
      let stage = Stage()
      XCTAssertEqual(stage.run("play", path, "--at", "1s", "-q", "-o", folder + "/frame"), .done)
      XCTAssertTrue(try read(folder + "/frame").contains("?[2J?x"))
    }
  }

  func testASavedScenarioFindsItsMatrixFromTheCurrentFolder() throws {
    try withFolder { folder in
      try write(",a,b\na,0,30\nb,30,0\n", to: folder + "/trips.csv")
      let text = """
        duration: 1s
        matrix: trips.csv
        regions: [a, b]
        groups: [{ name: etcd, members: { a: 2, b: 1 } }]
        """
      try write(text, to: folder + "/own.yaml")
      let stage = Stage()
      XCTAssertEqual(stage.run("play", folder + "/own.yaml", "--at", "0"), .done, stage.complained)
      XCTAssertTrue(stage.printed.contains("round trips take 30 ms"), stage.printed)
    }
  }
}
