/// The room in which a report is laid out.
struct Frame {
  /// The width of running text, which is at most 120. Charts take the whole width of the options.
  let width: Int
  /// Room for intervals, longer names and a finer time axis.
  let isWide: Bool
  /// Too narrow for a drawing: tables only.
  let isNarrow: Bool
  let glyphs: Glyphs
  let options: ReportOptions

  init(_ options: ReportOptions) {
    isWide = options.width >= 100
    isNarrow = options.width < 60
    width = min(options.width, isWide ? 120 : 80)
    glyphs = Glyphs(charset: options.charset)
    self.options = options
  }

  /// The rows of the terminal, within reason; 24 if there is none.
  var height: Int { min(max(options.height ?? 24, 24), 80) }

  /// Returns the height of each of several plots that share a screen with `lines` other lines.
  func plotRows(panels: Int, beside lines: Int) -> Int {
    min(max((height - 2 - lines) / max(1, panels), 6), height / 2)
  }

  /// Whether charts are drawn, and not shown as tables.
  var draws: Bool { !isNarrow && !options.accessible }
}

/// The characters that charts are drawn with under each charset. Box and text glyphs are replaced
/// later, when the line is rendered; these depend on what they mean.
struct Glyphs {
  let charset: ReportOptions.Charset

  var hasBraille: Bool { charset == .braille }

  /// A bar of `eighths` eighths, 0 to 8, in one cell.
  func bar(_ eighths: Int) -> Character {
    let levels = charset == .ascii ? Array(" .:-=+*#@") : Array(" ▁▂▃▄▅▆▇█")
    return levels[min(max(eighths, 0), 8)]
  }

  /// Returns a bar that fills `share` of `width` cells.
  func horizontalBar(_ share: Double, of width: Int) -> String {
    let eighths = Int(share * Double(width * 8) + 0.5)
    guard charset != .ascii else { return String(repeating: "#", count: (eighths + 4) / 8) }
    let rest = eighths % 8 == 0 ? "" : String(Array("▏▎▍▌▋▊▉")[eighths % 8 - 1])
    return String(repeating: "█", count: eighths / 8) + rest
  }

  /// Shades from light to dark.
  func shade(_ level: Int) -> String {
    let shades =
      charset == .ascii ? ["..", "::", "++", "##"] : ["░░", "▒▒", "▓▓", "██"]
    return shades[min(max(level, 0), 3)]
  }
}

/// The letters by which scenarios and curves are called.
func letter(_ index: Int) -> String { String(Array("ABCDEFGH")[index % 8]) }
