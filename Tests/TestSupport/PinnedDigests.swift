import Foundation
import XCTest

/// A file of run digests, which may change only together with the trace format.
public struct PinnedDigests {
  private let path: String
  public private(set) var traceFormat: Int = 0
  /// The digests, keyed by the run's name and its seed or scenario digest.
  public private(set) var digests: [String: String] = [:]

  /// Reads the file at `path`, which is relative to the repository's root.
  public init(path: String) throws {
    self.path = path
    for words in try Repository.text(of: path).split(separator: "\n").map({
      $0.split(separator: " ")
    }) {
      if words.first == "traceFormat" {
        traceFormat = words.last.flatMap { Int($0) } ?? 0
      } else {
        digests[words.dropLast().joined(separator: " ")] = words.last.map(String.init)
      }
    }
  }

  /// The digests of the shipped scenarios, each under its name and the digest of its contents.
  public static func scenarios() throws -> PinnedDigests {
    try PinnedDigests(path: "Tests/ExperimentsTests/testdata/scenario-digests.txt")
  }

  /// Asserts that `current` are the pinned digests. `FEDSIM_UPDATE_GOLDEN=1` rewrites the file
  /// instead, but replaces a digest only if the trace format has been raised.
  public func check(_ current: [String: String], traceFormat: Int) throws {
    let changed = current.keys.filter { digests[$0] ?? current[$0] != current[$0] }.sorted()
    guard changed.isEmpty || traceFormat > self.traceFormat else {
      return XCTFail("these runs have changed, so raise the trace format: \(changed)")
    }
    guard ProcessInfo.processInfo.environment["FEDSIM_UPDATE_GOLDEN"] == "1" else {
      XCTAssertEqual(traceFormat, self.traceFormat, "\(path) is out of date")
      XCTAssertEqual(
        Set(current.keys).symmetricDifference(digests.keys), [], "\(path) is out of date")
      return
    }
    let lines = ["traceFormat \(traceFormat)"] + current.map { "\($0) \($1)" }.sorted()
    try (lines.joined(separator: "\n") + "\n")
      .write(to: Repository.root.appending(path: path), atomically: true, encoding: .utf8)
  }
}
