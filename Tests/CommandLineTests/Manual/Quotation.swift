/// Output that a page quotes. A line of three dots stands for lines that are left out.
struct Quotation {
  /// The runs of consecutive lines. An empty one stands before or after the dots at either end.
  private let parts: [[Substring]]

  init(_ text: String) {
    parts = Self.lines(of: text).split(separator: "...", omittingEmptySubsequences: false)
      .map(Array.init)
  }

  /// Returns the text with each part replaced by the most similar lines of `output`, in order. The
  /// text is unchanged if `output` contains all parts.
  func text(following output: String) -> String {
    var rest = Self.lines(of: output)[...]
    let updated = parts.map { part -> [Substring] in
      guard !part.isEmpty else { return [] }
      let range = rest.firstRange(of: part) ?? Self.closestRange(to: part, in: rest)
      defer { rest = rest[range.upperBound...] }
      return Array(rest[range])
    }
    return updated.joined(separator: ["..."]).joined(separator: "\n")
  }

  /// Returns the range of `lines` whose words have the highest Dice coefficient with `part`.
  private static func closestRange(
    to part: [Substring], in lines: ArraySlice<Substring>
  ) -> Range<Int> {
    let wanted = part.flatMap(words)
    var best = (score: 0.0, range: lines.startIndex..<lines.startIndex)
    for start in lines.indices where !lines[start].isEmpty {
      var unmatched = Dictionary(wanted.map { ($0, 1) }, uniquingKeysWith: +)
      var (shared, count) = (0, 0)
      for end in start..<min(lines.endIndex, start + 2 * part.count + 4) {
        for word in words(of: lines[end]) {
          count += 1
          guard unmatched[word, default: 0] > 0 else { continue }
          unmatched[word, default: 0] -= 1
          shared += 1
        }
        let score = Double(shared) / Double(max(1, count + wanted.count))
        if score > best.score { best = (score, start..<end + 1) }
      }
    }
    return best.range
  }

  /// Returns the words of `line`, with all numbers made equal.
  private static func words(of line: Substring) -> [String] {
    line.split(separator: " ").map { $0.contains(where: \.isNumber) ? "0" : String($0) }
  }

  private static func lines(of text: String) -> [Substring] {
    text.split(separator: "\n", omittingEmptySubsequences: false)
  }
}
