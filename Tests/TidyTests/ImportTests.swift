import Foundation
import TestSupport
import XCTest

/// Imports follow the table of dependencies in Package.swift, which goes one way.
final class ImportTests: XCTestCase {
  /// What each target says it needs.
  private func table() throws -> [String: [String]] {
    let text = CodeTable.read(try Repository.text(of: "Package.swift"))
    XCTAssertGreaterThan(text.count, 20, "the table was not found")
    return text
  }

  private func imports(_ file: SwiftFile) -> [String] {
    file.lines().prefix(40).compactMap { line in
      let words = line.split(separator: 32).map(\.text)
      guard let i = words.firstIndex(of: "import"), words[..<i].allSatisfy({ $0.hasPrefix("@") })
      else { return nil }
      return words.last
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
      "bench": ["Foundation", "Synchronization"],
      "ConsensusTesting": ["Foundation", "Glibc", "Synchronization"],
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
          below(file.target, table).map { $0.replacing("-", with: "_") })
        for name in imports(file) where !allowed.contains(name) {
          XCTFail("\(file.path) imports \(name), which \(file.target) does not need")
        }
      }
    }

    do {
      let table = try self.table()
      for target in table.keys.sorted() {
        XCTAssertFalse(below(target, table).contains(target), "\(target) needs itself")
      }
    }
  }

  /// All that a target needs, and all that those need.
  private func below(_ target: String, _ table: [String: [String]]) -> Set<String> {
    var found: Set<String> = []
    var rest = table[target] ?? []
    while let next = rest.popLast() {
      if found.insert(next).inserted { rest += table[next] ?? [] }
    }
    return found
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

  func testAModuleNeverSharesItsNameWithAType() throws {
    let targets = Set(try table().keys)
    let kinds: Set = ["struct", "class", "enum", "protocol", "typealias"]
    let names = targets.flatMap { name in [" ", ":", "<"].map { " " + name + $0 } }
    for file in try SwiftFile.all() where file.root == "Sources" {
      // Few files name one so, and to read all code takes long.
      let text = try Repository.text(of: file.path)
      guard names.contains(where: { unsafe strstr(text, $0) != nil }) else { continue }
      for line in file.code() {
        let words = line.words.map(\.text)
        for (kind, name) in zip(words, words.dropFirst())
        where kinds.contains(kind) && targets.contains(name) {
          XCTFail("\(file.path): type \(name) is called like a module")
        }
      }
    }
  }
}

/// Reads the targets of Package.swift: every name, and the names of modules that follow it before
/// the next target begins.
private enum CodeTable {
  static func read(_ text: String) -> [String: [String]] {
    let beginnings = ["library(", "program(", "tests(", ".executableTarget(", ".target("]
    guard let list = text.range(of: "targets: [\n") else { return [:] }
    var table: [String: [String]] = [:]
    var target = ""
    var isExcluding = false
    for line in text[list.upperBound...].split(separator: "\n") {
      var words = quoted(line)
      let trimmed = line.drop { $0 == " " }
      if beginnings.contains(where: { trimmed.hasPrefix($0) }) {
        target = ""
        isExcluding = false
      }
      if line.contains("exclude:") || line.contains("path:") {
        let mark = line.range(of: "exclude:") ?? line.range(of: "path:")
        words = quoted(mark.map { line[..<$0.lowerBound] } ?? line)
        isExcluding = true
      }
      if target.isEmpty, let name = words.first {
        target = name
        table[name] = Array(words.dropFirst())
      } else if !isExcluding || !words.isEmpty {
        table[target, default: []] += words
      }
    }
    return table
  }

  private static func quoted(_ line: Substring) -> [String] {
    let parts = line.split(separator: "\"", omittingEmptySubsequences: false)
    return parts.indices.filter { $0 % 2 == 1 }.map { String(parts[$0]) }
  }
}
