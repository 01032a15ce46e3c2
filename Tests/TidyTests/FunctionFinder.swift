/// Finds functions and initialisers and how many lines they take.
enum FunctionFinder {
  struct Function: Equatable {
    var name: String
    /// Counted from 1.
    var line: Int
    var lineCount: Int
  }

  /// The functions that have a body, in the order of their first lines.
  static func functions(in file: SwiftFile) -> [Function] {
    let code = file.code()
    let declarations = code.map(declaration)
    var found: [Function] = []
    for (n, declaration) in declarations.enumerated() {
      guard let (name, column) = declaration else { continue }
      if let count = lineCount(code, from: n, column: column, declarations) {
        found.append(Function(name: name, line: n + 1, lineCount: count))
      }
    }
    return found
  }

  private static let modifiers: Set = [
    "public", "private", "fileprivate", "internal", "static", "class", "mutating",
    "nonmutating", "override", "convenience", "required", "consuming", "borrowing", "inline",
    "__always", "never", "inlinable", "usableFromInline", "discardableResult", "isolated",
    "nonisolated", "Sendable", "MainActor", "unsafe",
  ]

  private typealias Declaration = (name: String, column: Int)

  /// The function that a line declares, and where the name begins: a line declares one at most.
  private static func declaration(in line: ArraySlice<UInt8>) -> Declaration? {
    // As in "func" and in "init".
    guard line.holds(110, 99) || line.holds(110, 105) else { return nil }
    var words = line.words
    while let word = words.first, modifiers.contains(word.text) { words.removeFirst() }
    guard let word = words.first else { return nil }
    if word.text == "init" { return ("init", word.startIndex) }
    guard word.text == "func" else { return nil }
    let name = line[word.endIndex...].drop { $0 == 32 }
      .prefix { $0 != UInt8(ascii: "(") && $0 != UInt8(ascii: "<") && $0 != 32 }
    return (name.text, word.startIndex)
  }

  /// Lines until the body ends; nil when there is none before the next declaration.
  private static func lineCount(
    _ code: [ArraySlice<UInt8>], from first: Int, column: Int, _ declarations: [Declaration?]
  ) -> Int? {
    var (round, curly) = (0, 0)
    for n in first..<code.count {
      // An expression such as `.init(...)` is followed by the bracket that encloses it.
      if round < 0 { return nil }
      if n > first, curly == 0, round == 0, declarations[n] != nil { return nil }
      for byte in n == first ? code[n][column...] : code[n] where byte != 32 && !byte.isWord {
        switch byte {
        case UInt8(ascii: "("), UInt8(ascii: "["): round += 1
        case UInt8(ascii: ")"), UInt8(ascii: "]"): round -= 1
        case UInt8(ascii: "{") where round == 0 || curly > 0: curly += 1
        case UInt8(ascii: "}") where curly > 0:
          curly -= 1
          if curly == 0 { return n - first + 1 }
        case UInt8(ascii: "}") where round == 0: return nil
        default: break
        }
      }
    }
    return nil
  }
}
