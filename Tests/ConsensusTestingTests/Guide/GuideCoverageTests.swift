import ConsensusTesting
import FedsimTestSupport
import Foundation
import XCTest

/// The guide and its reference page name everything that a test can use.
final class GuideCoverageTests: XCTestCase {
  private func expect(_ names: [String], in heading: String, atLeast count: Int) throws {
    let sections = try ["reference.md", "README.md"].flatMap {
      try Repository.text(of: "Sources/Testing/Guide/\($0)").components(separatedBy: "\n## ")
    }
    let section = try XCTUnwrap(sections.first { $0.hasPrefix(heading + "\n") }, heading)
    XCTAssertGreaterThanOrEqual(names.count, count, heading)
    for name in names where !section.contains("`\(name)`") {
      XCTFail("the section '\(heading)' of the guide does not name `\(name)`")
    }
  }

  /// Returns the cases and static functions of an enum or its extension, as in `lease(_:_:)`.
  private func signatures(in file: String, of type: String) throws -> [String] {
    let text = try Repository.text(of: "Sources/Testing/HostileWorld/Contract/\(file).swift")
    let start = try XCTUnwrap(text.firstRange(of: type)).upperBound
    let body = text[start...].components(separatedBy: "\n}")[0]
    return body.matches(of: /(?:\n  case|indirect case|static func) (\w+)\(([^)]*)\)/).map {
      match in
      let labels = match.2.split(separator: ",").map { parameter in
        parameter.contains(":") ? parameter.drop { $0 == " " }.prefix { !" :".contains($0) } : "_"
      }
      return "\(match.1)(\(labels.map { $0 + ":" }.joined()))"
    }
  }

  func testEveryNoteIsNamedWithItsArguments() throws {
    // A note that was renamed is a static function that returns the case with the old name.
    let renamings = try Repository.text(
      of: "Sources/Testing/HostileWorld/Contract/NodeStatementNames.swift")
    let statements = try signatures(in: "NodeStatement", of: "enum NodeStatement").filter {
      !renamings.contains("{\n    " + $0.prefix { $0 != "(" } + "(")
    }
    try expect(
      signatures(in: "NodeObservation", of: "enum NodeObservation") + statements
        + signatures(in: "NodeStatementNames", of: "extension NodeStatement"),
      in: "Notes", atLeast: 39)
  }

  func testEveryCommandIsNamed() throws {
    try expect(CommandChoice.Effect.allCases.map(\.rawValue), in: "Operator commands", atLeast: 12)
  }

  func testEveryCheckIsNamed() throws {
    let source = try Repository.text(of: "Sources/Testing/ConsensusTesting/Checks.swift")
    let names = source.matches(of: /public static let (\w+)/).map { String($0.1) }
    try expect(names, in: "Checks and codes", atLeast: 16)
  }
}
