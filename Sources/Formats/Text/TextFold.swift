/// Returns the runs of neighbours that share a line: things as wide as `widths` says, `gap` apart.
/// Lines begin with `indents` blanks; what is wider than a line has one alone.
package func lineRuns(
  of widths: [Int], in width: Int, gap: Int = 1, indents: (first: Int, others: Int) = (0, 0)
) -> [Range<Int>] {
  var runs: [Range<Int>] = []
  var used = 0
  for (place, size) in widths.enumerated() {
    if let last = runs.last, used + gap + size <= width {
      runs[runs.count - 1] = last.lowerBound..<place + 1
      used += gap + size
    } else {
      used = (runs.isEmpty ? indents.first : indents.others) + size
      runs.append(place..<place + 1)
    }
  }
  return runs
}

extension String {
  /// Lines of at most `width` columns, broken at spaces: the first begins with `head`, the others
  /// with `indent` blanks. A longer word stands out.
  package func folded(to width: Int, head: String = "", indent: Int = 0) -> [String] {
    let words = split(separator: " ").map(String.init)
    let lines = lineRuns(
      of: words.map(\.columns), in: width, indents: (head.columns, indent)
    ).map { words[$0].joined(separator: " ") }
    let margin = String(repeating: " ", count: indent)
    return [head + (lines.first ?? "")] + lines.dropFirst().map { margin + $0 }
  }

  /// Lines for text that may come from a user, none for an empty one: a longer word is broken
  /// anywhere, and a number stays with its unit.
  package func wrapped(to width: Int) -> [String] {
    let words = unbreakableWords.flatMap { $0.pieces(of: Swift.max(width, 2)) }
    return lineRuns(of: words.map(\.columns), in: width).map { words[$0].joined(separator: " ") }
  }

  private func pieces(of width: Int) -> [String] {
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

  /// The words of this text, a number and its unit being one.
  private var unbreakableWords: [String] {
    var words: [String] = []
    for word in split(separator: " ") {
      let unit = word.trimming { ",;.()".contains($0) }
      if let last = words.last?.last, last.isNumber, Self.units.contains(unit) {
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
  /// This text without the characters at its ends that `isCut` says yes to.
  fileprivate func trimming(_ isCut: (Character) -> Bool) -> String {
    var rest = drop { isCut($0) }
    while let last = rest.last, isCut(last) { rest.removeLast() }
    return String(rest)
  }
}
