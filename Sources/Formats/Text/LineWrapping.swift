/// Breaks items of the given `widths`, `gap` columns apart, into lines of at most `width` columns,
/// and returns the range of items on each line. An item that is too wide gets a line of its own.
package func lineRuns(
  of widths: [Int], in width: Int, gap: Int = 1, indents: (first: Int, others: Int) = (0, 0)
) -> [Range<Int>] {
  var runs: [Range<Int>] = []
  var used = 0
  for (index, size) in widths.enumerated() {
    if let last = runs.last, used + gap + size <= width {
      runs[runs.count - 1] = last.lowerBound..<index + 1
      used += gap + size
    } else {
      used = (runs.isEmpty ? indents.first : indents.others) + size
      runs.append(index..<index + 1)
    }
  }
  return runs
}

extension String {
  /// Returns the text broken at spaces into lines of at most `width` columns. The first line begins
  /// with `head`, the others with `indent` spaces. A word that is too long overflows its line.
  package func folded(to width: Int, head: String = "", indent: Int = 0) -> [String] {
    let words = split(separator: " ").map(String.init)
    let lines = lineRuns(
      of: words.map(\.columns), in: width, indents: (head.columns, indent)
    ).map { words[$0].joined(separator: " ") }
    let margin = String(repeating: " ", count: indent)
    return [head + (lines.first ?? "")] + lines.dropFirst().map { margin + $0 }
  }

  /// Returns the text in lines of at most `width` columns, or no lines if it is empty. A word that
  /// is too long is split, and a number stays on the same line as its unit.
  package func wrapped(to width: Int) -> [String] {
    let words = unbreakableWords.flatMap { $0.chunks(ofWidth: Swift.max(width, 2)) }
    return lineRuns(of: words.map(\.columns), in: width).map { words[$0].joined(separator: " ") }
  }

  private func chunks(ofWidth width: Int) -> [String] {
    guard columns > width else { return [self] }
    var pieces = [""]
    var used = 0
    for character in self {
      if used + character.columns > width {
        pieces.append("")
        used = 0
      }
      pieces[pieces.count - 1].append(character)
      used += character.columns
    }
    return pieces
  }

  /// The words of this text, with a number and its unit counted as one word.
  private var unbreakableWords: [String] {
    var words: [String] = []
    for word in split(separator: " ") {
      if let last = words.last?.last, last.isNumber,
        Self.units.contains(word.trimming(",;.()".contains))
      {
        words[words.count - 1] += " \(word)"
      } else {
        words.append(String(word))
      }
    }
    return words
  }

  private static let units: Set<String> = [
    "ns", "us", "ms", "s", "h", "d", "B", "kB", "MB", "GB", "TB", "B/s", "kB/s", "MB/s", "GB/s",
    "op/s", "kop/s",
  ]
}

extension Substring {
  /// Returns this text without the leading and trailing characters that satisfy `isCut`.
  fileprivate func trimming(_ isCut: (Character) -> Bool) -> String {
    var rest = drop { isCut($0) }
    while let last = rest.last, isCut(last) { rest.removeLast() }
    return String(rest)
  }
}
