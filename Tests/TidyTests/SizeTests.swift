import FedsimTestSupport
import Foundation
import XCTest

/// The limits on the size of lines, files, functions and types.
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
      // The manifest is one table, which cannot be split.
      if file.path != "Package.swift" { sizes[file.path] = lines.count - 1 }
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

  /// The limit on files would otherwise let a type grow unseen, in one extension after another.
  func testTypesHaveAtMost2000LinesOverAllTheirExtensions() throws {
    let tables: Set<String> = ["ScenarioSchema", "Metric"]
    let parts = try files().filter { $0.root == "Sources" }.flatMap(TypeFinder.parts)
    let ownTypes = Set(parts.filter { !$0.isExtension }.map(\.name))
    XCTAssertGreaterThan(ownTypes.count, 500, "the types were not found")
    var sizes: [String: Int] = [:]
    for part in parts where ownTypes.contains(part.name) && !tables.contains(part.name) {
      sizes[part.name, default: 0] += part.lineCount
    }
    XCTAssertLessThanOrEqual(
      try XCTUnwrap(sizes.removeValue(forKey: "PlanBuilder")), 5_800,
      "Write a new reader or check as a type of its own, which receives the source positions.")
    XCTAssertEqual(sizes.filter { $0.value > 2_000 }, [:], "These types are too long.")
  }

  func testATypeIsMeasuredWithItsExtensionsAndNestedTypes() {
    let file = SwiftFile(
      path: "Sources/X/Y/Z.swift",
      text: """
        /// This struct Comment is not code.
        @frozen public struct Log<Entry>: Sendable
        where Entry: Sendable {
          enum Kind {
            case normal
          }
          let text = "} extension Text {"
        }
        func length() -> Int {
          0
        }
        extension Log: Equatable {}  // Synthesized.
        extension Log.Kind {
          var code: Int { 0 }
        }
        """)
    XCTAssertEqual(
      TypeFinder.parts(in: file),
      [
        TypeFinder.Part(name: "Log", isExtension: false, lineCount: 7),
        TypeFinder.Part(name: "Log", isExtension: true, lineCount: 1),
        TypeFinder.Part(name: "Log", isExtension: true, lineCount: 3),
      ])
  }
}
