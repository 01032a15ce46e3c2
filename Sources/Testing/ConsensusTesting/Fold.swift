import FedsimText

/// Lines of a report broken at blanks, the rest of each under its first word's text.
enum Fold {
  static let width = 80

  /// At most `most` lines; what does not fit ends in "...".
  static func lines(_ text: String, most: Int, indent: String = "          ") -> [String] {
    let text = terminalSafe(text, keeping: ["\n", "\t"])
    guard text.count > width else { return [text] }
    var lines = [String(text.prefix { $0 == " " })]
    for word in text.dropFirst(lines[0].count).split(
      separator: " ", omittingEmptySubsequences: false)
    {
      var word = word
      if lines[lines.count - 1].count + 1 + word.count > width, !isBlank(lines[lines.count - 1]) {
        lines.append(indent)
      } else if !isBlank(lines[lines.count - 1]) {
        lines[lines.count - 1] += " "
      }
      while lines[lines.count - 1].count + word.count > width {
        let room = width - lines[lines.count - 1].count
        lines[lines.count - 1] += word.prefix(room)
        word = word.dropFirst(room)
        lines.append(indent)
      }
      lines[lines.count - 1] += word
    }
    guard lines.count > most else { return lines }
    return lines[..<(most - 1)] + [lines[most - 1].prefix(width - 4) + " ..."]
  }

  /// Returns "title: a, b, c" in lines that break between the items where they can; none if there
  /// are no items.
  static func list(_ title: String, _ items: [String]) -> [String] {
    guard !items.isEmpty else { return [] }
    var rows = [title + ":"]
    for (index, item) in items.enumerated() {
      let text = item + (index == items.count - 1 ? "" : ",")
      if rows[rows.count - 1].count + 1 + text.count <= width {
        rows[rows.count - 1] += " " + text
      } else {
        rows.append("  " + text)
      }
    }
    return rows.flatMap { lines($0, most: .max, indent: "  ") }
  }

  private static func isBlank(_ line: String) -> Bool { line.allSatisfy { $0 == " " } }
}
