import Foundation
import XCTest

@testable import ConsensusTesting

/// The rerun command in a report selects the failing test, wherever `simulate` was called.
final class TestSiteTests: XCTestCase {
  private var folder = URL(fileURLWithPath: "/")

  override func setUpWithError() throws {
    folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
    let files = [
      "Package.swift": "",
      "Tests/M/Support/Helpers.swift": """
      func calm(_ habit: Int) throws { try simulate() }
      func calmer() throws { try calm(0) }
      func unused() {}
      """,
      "Tests/M/Some.swift": """
      final class FirstTests: XCTestCase {
        func testOne() throws { try calm(1) }
        func testOther() throws { try becalm(1) }
        private func own() { simulate() }
        func testTwo() { own() }
        func testThree() { own { 1 } }
        func check() {}
      }
      extension SecondTests {
        func testFour() { check() }
        func testFive() { check() }
        func testSix() { check() }
        func testSeven() { check() }
      }
      """,
      "Tests/M/Others.swift": """
      @Test(arguments: [1, 2])
      func works(_ n: Int) throws {
        try calmer()
      }
      func testCluster() {}
      @Suite struct Modern {
        @Test func viaHelper() { campaign() }
        func campaign() {}
        @Test func `keeps its word`() {
          func local() {}
          testCluster()
        }
      }
      """,
    ]
    for (name, text) in files {
      let file = folder.appending(path: name)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
  }

  override func tearDownWithError() throws { try FileManager.default.removeItem(at: folder) }

  private func filter(_ function: String, in file: String) -> String {
    TestSite(
      function: function, fileID: "M/" + (file.split(separator: "/").last ?? ""),
      filePath: folder.appending(path: "Tests/M/" + file).path, line: 1
    ).filter
  }

  func testTheFilterFindsTheTestsThatCallAHelper() {
    XCTAssertEqual(filter("testOne()", in: "Some.swift"), "testOne")
    XCTAssertEqual(filter("works(_:)", in: "Others.swift"), "works")
    XCTAssertEqual(filter("own()", in: "Some.swift"), "FirstTests")
    XCTAssertEqual(filter("check()", in: "Some.swift"), "SecondTests")
    XCTAssertEqual(filter("calm(_:)", in: "Support/Helpers.swift"), "testOne|works")
    XCTAssertEqual(filter("calmer()", in: "Support/Helpers.swift"), "works")
    XCTAssertEqual(filter("unused()", in: "Support/Helpers.swift"), "Helpers")
  }

  func testHelpersThatLookLikeTestsAreNotTreatedAsTests() {
    XCTAssertEqual(filter("campaign()", in: "Others.swift"), "viaHelper")
    for function in ["testCluster()", "local()", "`keeps its word`()"] {
      XCTAssertEqual(filter(function, in: "Others.swift"), "keeps.its.word")
    }
    XCTAssertEqual(filter("works(_:)", in: "Support/Helpers.swift"), "works")
  }
}
