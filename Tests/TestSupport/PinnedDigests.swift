import Foundation
import XCTest

/// A file of run digests, which may change only under a trace format that has not been released.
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

  /// Asserts that `current` are the pinned digests. An update rewrites the file instead, but
  /// replaces a digest only while the trace format is newer than that of the latest release.
  public func check(_ current: [String: String], traceFormat: Int) throws {
    let changed = current.keys.filter { digests[$0] ?? current[$0] != current[$0] }.sorted()
    guard changed.isEmpty || traceFormat > Pinned.releasedTraceFormat else {
      return XCTFail("These runs have changed, so raise Release.traceFormat: \(changed)")
    }
    guard Pinned.isUpdating else {
      let advice = "\(path) is out of date. If that is intended, run .ci/update."
      XCTAssertEqual(changed, [], advice)
      XCTAssertEqual(traceFormat, self.traceFormat, advice)
      XCTAssertEqual(Set(current.keys).symmetricDifference(digests.keys), [], advice)
      return
    }
    let lines = ["traceFormat \(traceFormat)"] + current.map { "\($0) \($1)" }.sorted()
    try Pinned.write(lines.joined(separator: "\n") + "\n", to: path)
  }
}
