/// Finds the top-level declarations and extensions of types, and how many lines each one takes.
enum TypeFinder {
  struct Part: Equatable {
    /// The name of the type. A nested type counts towards the outermost one.
    var name: String
    var isExtension: Bool
    var lineCount: Int
  }

  private static let keywords: Set<String> = [
    "struct", "class", "enum", "actor", "protocol", "extension",
  ]

  /// Returns the parts in `file`, which must be formatted: a top-level declaration begins in the
  /// first column, and ends on the same line or with a brace in the first column.
  static func parts(in file: SwiftFile) -> [Part] {
    let code = file.code()
    let closingBrace = UInt8(ascii: "}")
    var parts: [Part] = []
    for (start, line) in code.enumerated() where line.first != UInt8(ascii: " ") {
      let words = line.words.map(\.text)
      guard let position = words.firstIndex(where: keywords.contains),
        let name = words.dropFirst(position + 1).first
      else { continue }
      let endsOnSameLine = line.last { $0 != UInt8(ascii: " ") } == closingBrace
      let end = endsOnSameLine ? start : code[start...].firstIndex { $0.first == closingBrace }
      let lineCount = (end ?? code.count - 1) - start + 1
      parts.append(
        Part(name: name, isExtension: words[position] == "extension", lineCount: lineCount))
    }
    return parts
  }
}
