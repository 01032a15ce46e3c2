import FedsimTestSupport

/// A Swift file of the repository, as written and with only its code left.
struct SwiftFile: Sendable {
  /// Relative to the package.
  let path: String
  private let text: [UInt8]

  init(path: String) throws {
    self.init(path: path, text: try Repository.text(of: path))
  }

  init(path: String, text: String) {
    self.path = path
    self.text = Array(text.utf8)
  }

  /// The lines as written. O(text).
  func lines() -> [ArraySlice<UInt8>] { text.lines() }

  /// The same lines with comments and the insides of strings blanked out, as ASCII. O(text).
  func code() -> [ArraySlice<UInt8>] { CodeText.blanked(text).lines() }

  /// The target that it belongs to: below Sources the folder on a floor, else the second one.
  var target: String {
    let folders = path.split(separator: "/")
    if root == "Benchmarks" { return "fedsim-bench" }
    let isOwnLayer = ["Federation", "Results"].contains(folders[1])
    return String(folders[root == "Sources" && !isOwnLayer ? 2 : 1])
  }
  /// The first folder.
  var root: String { String(path.split(separator: "/")[0]) }

  /// Every Swift file of the repository.
  static func all() throws -> [SwiftFile] { try everything.get() }

  /// Those of targets that others can depend on; the executables alone may touch the outside.
  static func ofLibraries() throws -> [SwiftFile] {
    try all().filter { $0.root == "Sources" && !$0.path.hasPrefix("Sources/Programs/") }
  }

  /// Read once for all tests.
  private static let everything = Result {
    try ["Sources", "Tests", "Benchmarks"]
      .flatMap { Repository.files(below: $0, withExtension: "swift") }
      .map { try SwiftFile(path: $0) }
  }
}

// Five million bytes go through these in each test, and tests are built without optimisation: plain
// loops take a small part of the time of `split`, and numbers that of `UInt8(ascii:)`.

extension [UInt8] {
  /// What stands before, between and behind the newlines.
  fileprivate func lines() -> [ArraySlice<UInt8>] {
    var lines: [ArraySlice<UInt8>] = []
    var (start, at) = (0, 0)
    while at < count {
      if self[at] == 10 {
        lines.append(self[start..<at])
        start = at + 1
      }
      at += 1
    }
    lines.append(self[start...])
    return lines
  }
}

extension ArraySlice<UInt8> {
  /// Whether these two bytes stand somewhere in it, one beside the other.
  func holds(_ first: UInt8, _ second: UInt8) -> Bool {
    var at = startIndex
    while at + 1 < endIndex {
      if self[at] == first, self[at + 1] == second { return true }
      at += 1
    }
    return false
  }

  /// The line as text.
  var text: String { String(decoding: self, as: UTF8.self) }

  /// The names, keywords and numbers in it.
  var words: [ArraySlice<UInt8>] {
    var words: [ArraySlice<UInt8>] = []
    var at = startIndex
    while at < endIndex {
      let start = at
      while at < endIndex, self[at].isWord { at += 1 }
      if at > start { words.append(self[start..<at]) }
      at += 1
    }
    return words
  }
}

extension UInt8 {
  /// Whether it is part of a name: a letter, a digit or `_`.
  var isWord: Bool {
    let lowercased = self | 32
    return lowercased >= 97 && lowercased <= 122 || self >= 48 && self <= 57 || self == 95
  }
}
