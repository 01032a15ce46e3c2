import FedsimTestSupport
import Foundation
import XCTest

/// Imports follow the table of dependencies in Package.swift, which goes one way.
final class ImportTests: XCTestCase {
  /// What each target says it needs.
  private func table() throws -> [String: [String]] {
    let text = try Manifest.targets().mapValues(\.dependencies)
    XCTAssertGreaterThan(text.count, 20, "the table was not found")
    return text
  }

  /// Returns the modules that `file` imports, without the prefix of internal targets.
  private func imports(_ file: SwiftFile) -> [String] {
    file.lines().prefix(40).compactMap { line in
      let words = line.split(separator: 32).map(\.text)
      guard let i = words.firstIndex(of: "import"),
        words[..<i].allSatisfy({ $0.hasPrefix("@") || $0 == "internal" })
      else { return nil }
      return words.last.map { String($0.trimmingPrefix("Fedsim")) }
    }
  }

  func testEveryFileImportsWhatItsTargetNeeds() throws {
    // Sources import what their target needs.
    let table = try table()
    /// Parts of the toolchain that some targets use.
    let toolchain: [String: Set<String>] = [
      "Experiments": ["Synchronization"],
      "Commands": ["Foundation", "Synchronization", "Dispatch", "Glibc", "Darwin", "Musl"],
      "fedsim-evidence": ["Foundation", "Synchronization", "Dispatch"],
      "Runner": ["Foundation", "Synchronization"],
      "fedsim-bench": ["Foundation", "Synchronization"],
      "ConsensusTesting": ["Foundation", "Glibc", "Synchronization"],
      "ScenarioTesting": ["Foundation", "Synchronization"],
    ]
    for file in try SwiftFile.all() where file.root != "Tests" {
      let needs = try XCTUnwrap(table[file.target], "\(file.path) is in no target")
      let allowed = Set(needs).union(toolchain[file.target] ?? [])
      for name in imports(file) where !allowed.contains(name) {
        XCTFail("\(file.path) imports \(name), which \(file.target) does not need")
      }
    }

    // Tests import what their target needs.
    do {
      let table = try self.table()
      let toolchain: Set = [
        "Foundation", "XCTest", "Testing", "Dispatch", "Synchronization", "Glibc",
      ]
      for file in try SwiftFile.all() where file.root == "Tests" {
        XCTAssertNotNil(table[file.target], "\(file.path) is in no target")
        // A program's module has no hyphens.
        let allowed = toolchain.union(
          Manifest.dependencies(of: file.target, in: table).map { $0.replacing("-", with: "_") })
        for name in imports(file) where !allowed.contains(name) {
          XCTFail("\(file.path) imports \(name), which \(file.target) does not need")
        }
      }
    }

    do {
      let table = try self.table()
      for target in table.keys.sorted() {
        XCTAssertFalse(
          Manifest.dependencies(of: target, in: table).contains(target), "\(target) needs itself")
      }
    }
  }

  /// Other packages compile these targets and cannot override their flags.
  func testTheLibraryAndItsDependenciesHaveNoCompilerFlags() throws {
    let targets = try Manifest.targets()
    let library = Manifest.dependencies(of: "ConsensusTesting", in: try table()).union([
      "ConsensusTesting"
    ])
    XCTAssertEqual(Set(targets.filter(\.value.isStandard).keys), library)
  }

  /// The compiler then refuses every public declaration that mentions an internal type.
  func testScenarioTestingImportsOtherTargetsInternally() throws {
    let files = try SwiftFile.all().filter { $0.target == "ScenarioTesting" }
    XCTAssertFalse(files.isEmpty)
    for file in files {
      let lines = try Repository.text(of: file.path).split(separator: "\n")
      XCTAssertEqual(
        lines.filter { $0.contains("import Fedsim") && !$0.hasPrefix("internal ") }, [])
    }
  }

  func testTypeNamesAreUniqueAcrossModules() throws {
    let kinds: Set<String> = ["struct", "class", "enum", "protocol"]
    var modules: [String: String] = [:]
    for file in try SwiftFile.all() where file.root == "Sources" {
      // A declaration at the top level starts in the first column.
      for line in file.code() where line.first != UInt8(ascii: " ") {
        let words = line.words.map(\.text)
        guard words.first != "private", let index = words.firstIndex(where: kinds.contains),
          let name = words.dropFirst(index + 1).first
        else { continue }
        let other = modules.updateValue(file.target, forKey: name) ?? file.target
        XCTAssertEqual(other, file.target, "two modules declare \(name)")
      }
    }
    XCTAssertGreaterThan(modules.count, 500)
  }
}
