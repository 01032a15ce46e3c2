import FedsimText

/// Turns one line into text for a terminal, with its width, character set and colors.
package struct LineRenderer {
  private let options: DisplayOptions

  package init(_ options: DisplayOptions) { self.options = options }

  /// Returns `line` cut to the width, without trailing spaces.
  package func text(of line: Line) -> String {
    var cells: [Span] = []
    var available = options.width
    for span in line.spans where available >= 0 {
      let text = printableText(span.text)
      cells.append(Span(text.cut(to: available), span.style))
      available -= text.columns
    }
    while cells.last?.text.trimmingTrailingSpaces.isEmpty == true { cells.removeLast() }
    if let last = cells.popLast() {
      cells.append(Span(last.text.trimmingTrailingSpaces, last.style))
    }
    return cells.map(colored).joined()
  }

  private func colored(_ span: Span) -> String {
    guard options.color, !span.text.isEmpty, let code = sgrCode(span.style) else {
      return span.text
    }
    return "\u{1B}[\(code)m\(span.text)\u{1B}[0m"
  }

  /// The ANSI escape (SGR) parameters of a style; nil for the terminal's own colour.
  private func sgrCode(_ style: Style) -> String? {
    switch style {
    case .plain, .good, .best, .shade: nil
    case .title: "1"
    case .faint: "2"
    case .series(let number): sgrColorCode(ofSeries: number)
    case .harm: sgrColorCode(ofSeries: 3)
    case .bad: sgrColorCode(ofSeries: 3).map { "1;\($0)" } ?? "1"
    }
  }

  /// Returns the ANSI color code of a scenario or curve; nil in the mono theme. The colors stay
  /// distinct for color-blind readers and have a contrast ratio of at least 4.5 to the background.
  private func sgrColorCode(ofSeries number: Int) -> String? {
    let index = number % 4
    switch options.theme {
    case .mono: return nil
    case _ where !options.has256Colors: return ["94", "33", "37", "95"][index]
    case .dark: return "38;5;" + ["75", "214", "195", "203"][index]
    case .light: return "38;5;" + ["25", "130", "93", "161"][index]
    }
  }

  /// Returns `text` without terminal control characters, and with ASCII replacements for chart
  /// glyphs if the charset is ASCII.
  private func printableText(_ text: String) -> String {
    let isPlain = text.utf8.allSatisfy { 0x20..<0x7F ~= $0 }
    if isPlain { return text }
    let safe = terminalSafe(text)
    return options.charset == .ascii ? String(safe.map { Self.plain[$0] ?? $0 }) : safe
  }

  private static let plain: [Character: Character] = Dictionary(
    uniqueKeysWithValues: zip("─━╌┄│┊├┤┼┴└░▒▓█◆▲●▶◀÷×→·", "-=~.|:+++++.:+#O^*></x>."))
}
