import Foundation

/// An approximate call graph of Swift test files, derived from their text.
struct TestCallGraph {
  private struct Function {
    var name: String
    /// The name of the enclosing type; empty for a free function.
    var type: String
    var isTest: Bool
    var body = ""

    func calls(_ other: String) -> Bool {
      ["(", " {"].contains { opener in
        body.components(separatedBy: other + opener).dropLast().contains {
          !($0.last.map { $0.isLetter || $0.isNumber || $0 == "_" } ?? false)
        }
      }
    }
  }

  private var functions: [Function] = []

  /// Reads the files at `paths`.
  init(_ paths: [String]) {
    for path in paths {
      guard let data = FileManager.default.contents(atPath: path) else { continue }
      parseFunctions(String(decoding: data, as: UTF8.self))
    }
  }

  private mutating func parseFunctions(_ text: String) {
    var type = (name: "", mayBeCase: false)
    var isMarked = false
    var depth: Int?
    for line in text.split(separator: "\n") {
      let code = line.drop(while: \.isWhitespace)
      guard let first = code.first, !code.hasPrefix("//") else { continue }
      let indent = line.count - code.count
      if let depth, indent > depth || "){#".contains(first) {
        functions[functions.count - 1].body += line + "\n"
        continue
      }
      depth = nil
      let words = code.split { !($0.isLetter || $0.isNumber || $0 == "_" || $0 == "@") }
      isMarked = isMarked || words.contains("@Test")
      if let index = words.firstIndex(of: "func"), index + 1 < words.count {
        let name = Self.functionNamePattern(code[words[index].endIndex...].dropFirst())
        let isCase =
          indent > 0 && type.mayBeCase && name.hasPrefix("test") && code.contains(name + "()")
          && !words[..<index].contains { ["private", "fileprivate", "static"].contains($0) }
        functions.append(
          Function(
            name: name, type: indent > 0 ? type.name : "", isTest: isMarked || isCase,
            body: line + "\n"))
        (isMarked, depth) = (false, indent)
      } else if indent == 0, let index = words.firstIndex(where: Self.types.contains),
        index + 1 < words.count
      {
        type = (String(words[index + 1]), ["class", "extension"].contains(words[index]))
      }
    }
  }

  private static let types: [Substring] = ["class", "extension", "struct", "enum", "actor"]

  /// Returns the function name at the start of `text`, as a regular expression that is safe in a
  /// shell.
  static func functionNamePattern(_ text: Substring) -> String {
    let name =
      text.first == "`"
      ? text.dropFirst().prefix { $0 != "`" } : text.prefix { !"(<".contains($0) }
    return String(name.map { $0.isLetter || $0.isNumber || $0 == "_" ? $0 : "." })
  }

  func isTest(_ name: String) -> Bool { functions.contains { $0.name == name && $0.isTest } }

  /// Returns a `swift test --filter` pattern for the tests that call `helper` directly or
  /// indirectly; nil if there are none.
  func testFilter(forCallersOf helper: String) -> String? {
    var others = functions
    var open = [helper]
    var tests: [Function] = []
    while let callee = open.popLast() {
      let callers = others.filter { $0.calls(callee) }
      others.removeAll { $0.calls(callee) }
      tests += callers.filter(\.isTest)
      open += callers.filter { !$0.isTest }.map(\.name)
    }
    guard !tests.isEmpty else { return nil }
    let isLong = tests.count > 1 && !tests.contains(where: \.type.isEmpty)
    let names = Set(tests.map(isLong ? \.type : \.name)).sorted()
    return names.joined(separator: "|")
  }

  /// Returns ever larger sets of files to search: the file at `path`, the Swift files of its
  /// folder, and those of each parent folder below the package root.
  static func wideningFileSets(around path: String) -> some Sequence<[String]> {
    let manager = FileManager.default
    var folder = URL(fileURLWithPath: path).deletingLastPathComponent()
    var scopes = [path]
    while !manager.fileExists(atPath: folder.appending(path: "Package.swift").path) {
      guard folder.pathComponents.count > 1 else {
        scopes = [path]
        break
      }
      scopes.append(folder.path)
      folder.deleteLastPathComponent()
    }
    return scopes.lazy.map { scope -> [String] in
      guard scope != path else { return [path] }
      let names = (try? manager.subpathsOfDirectory(atPath: scope)) ?? []
      return names.filter { $0.hasSuffix(".swift") }.sorted().map { scope + "/" + $0 }
    }
  }
}
