import FedsimTestSupport
import Foundation
import XCTest

/// Lines of at most 100 columns, files of at most 400 lines, functions of at most 70.
final class SizeTests: XCTestCase {
  private func files() throws -> [SwiftFile] {
    let files = try SwiftFile.all()
    XCTAssertGreaterThan(files.count, 100, "the repository was not found")
    return files + [try SwiftFile(path: "Package.swift")]
  }

  func testLinesHaveAtMost100ColumnsAndFilesAtMost400Lines() throws {
    var (long, sizes): ([String: Int], [String: Int]) = ([:], [:])
    for file in try files() {
      let lines = file.lines()
      sizes[file.path] = lines.count - 1
      let count = lines.count { $0.count > 100 && $0.text.count > 100 }
      if count > 0 { long[file.path] = count }
      XCTAssertEqual(lines.last, [], "\(file.path) must end with a line")
      for (n, line) in lines.enumerated() where line.last == 32 {
        XCTFail("\(file.path):\(n + 1): a blank at the end")
      }
      let text = try Repository.text(of: file.path)
      XCTAssertNil(unsafe strchr(text, 9), "\(file.path) has a tab")
    }
    XCTAssertEqual(long, [:], "These files have lines of more than 100 columns.")
    XCTAssertEqual(sizes.filter { $0.value > 400 }, [:], "These files are too long.")
  }

  func testFunctionsHaveAtMost70Lines() throws {
    var found: [String: Int] = [:]
    for file in try files() {
      for function in FunctionFinder.functions(in: file) {
        let name = "\(file.path) \(function.name)"
        found[name] = max(found[name] ?? 0, function.lineCount)
      }
    }
    XCTAssertGreaterThan(found.count, 500, "the functions were not found")
    XCTAssertEqual(found.filter { $0.value > 70 }, [:], "These functions are too long.")
  }
}
