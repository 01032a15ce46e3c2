import FedsimText

/// The output format of a report and the space that is available for it.
package struct ReportFrame {
  package let format: ReportFormat
  /// The width of running text, which is at most 120. Charts take the whole width of the options.
  package let width: Int
  /// Whether there is room for confidence intervals and longer names.
  package let isWide: Bool
  /// Whether the terminal is too narrow for charts, which then become tables.
  let isNarrow: Bool
  package let options: DisplayOptions

  /// Creates a frame. The other formats ignore the terminal's width and have no character charts.
  package init(_ options: DisplayOptions, _ format: ReportFormat = .terminal) {
    var options = options
    options.width = min(max(options.width, 40), 200)
    if format != .terminal {
      (options.width, options.accessible) = (format == .html ? 120 : 80, true)
    }
    (isWide, isNarrow) = (options.width >= 100, options.width < 60)
    width = min(options.width, isWide ? 120 : 80)
    (self.format, self.options) = (format, options)
  }

  /// Creates the frame of the character charts that Markdown and SVG include as text.
  package init(embedding options: DisplayOptions) {
    var plain = DisplayOptions(charset: options.embeddedCharset, timeUnit: options.timeUnit)
    plain.accessible = options.accessible
    self.init(plain)
  }

  package var charset: DisplayOptions.Charset { options.charset }

  /// Whether charts are drawn as vector graphics.
  package var isGraphical: Bool { format == .html || format == .svg }

  /// Returns `text` broken into lines that fit the width of running text.
  package func wrapped(_ text: String, _ style: Style = .plain, indent: Int = 0) -> [Line] {
    text.wrapped(to: width - indent).map { Line(String(repeating: " ", count: indent) + $0, style) }
  }

  /// Returns the lines of the title of a chart or table.
  package func titleLines(_ text: String) -> [Line] {
    text.capitalizedFirst.wrapped(to: options.width).map { Line($0, .title) }
  }

  /// Returns the unit in which to show all of `values`, respecting `--time-unit`.
  package func displayUnit(_ quantity: Quantity, for values: [Int64]) -> Quantity.Scale {
    quantity.scale(for: values, unit: options.timeUnit)
  }

  /// Returns `values` as text in one common unit, with "-" for nil.
  package func textsInCommonUnit(_ quantity: Quantity, _ values: [Int64?]) -> [String] {
    let scale = displayUnit(quantity, for: values.compactMap(\.self))
    return values.map { $0.map(scale.text) ?? "-" }
  }

  /// The number of rows of the terminal, limited to 24 to 80; 24 for a pipe or a file.
  package var height: Int { min(max(options.height ?? 24, 24), 80) }

  /// The lines that stay in view above the shell's next prompt; nil for a pipe, a file or a screen
  /// reader, which get everything.
  package var visibleLines: Int? { options.accessible ? nil : options.height.map { $0 - 1 } }

  /// Returns the number of lines that `blocks` take on a terminal.
  package func height(of blocks: [ReportBlock]) -> Int {
    text(of: blocks).utf8.count { $0 == UInt8(ascii: "\n") }
  }

  /// Returns what a terminal prints for `blocks` as a code block; empty if it prints nothing.
  package func preformatted(_ blocks: [ReportBlock]) -> [ReportBlock] {
    let text = text(of: blocks)
    return text.isEmpty ? [] : [.code(text)]
  }

  private func text(of blocks: [ReportBlock]) -> String {
    let report = Report(
      cover: { PageCover(title: "", summary: []) }, sections: [ReportSection("", blocks)])
    return TerminalRenderer(report, in: self).text
  }

  /// Returns the first of `forms` that stays in view above `closingLines`, or else the last.
  package func firstInView(of forms: [[ReportBlock]], closingLines: Int = 0) -> [ReportBlock] {
    let limit = visibleLines ?? .max
    return forms.first { height(of: $0) + closingLines <= limit } ?? forms.last ?? []
  }

  /// Returns the height of each of several plots that share a screen with `lines` other lines.
  package func rowsPerPlot(plotCount panels: Int, otherLines lines: Int) -> Int {
    min(max((height - 2 - lines) / max(1, panels), 6), height / 2)
  }

  /// Whether charts are drawn, and not shown as tables.
  package var draws: Bool { !isNarrow && !options.accessible }
}

/// The characters of charts that differ between character sets. `TerminalRenderer` replaces box
/// drawing characters by itself.
extension DisplayOptions.Charset {

  /// The glyphs of a line in the upper, middle and lower third of a row.
  package var strokes: [Character] { Array(self == .ascii ? "'-." : "▔─▁") }

  /// The glyphs that tell lines apart without colors.
  package var markers: [Character] { Array(self == .ascii ? "*o#+@%&$" : "●○■□▲△◆◇") }

  /// Returns a vertical bar that fills `eighths` eighths of one cell.
  package func verticalBar(eighths: Int) -> Character {
    let levels = self == .ascii ? Array(" ..--==##") : Array(" ▁▂▃▄▅▆▇█")
    return levels[min(max(eighths, 0), 8)]
  }

  /// Returns a bar that fills `share` of `width` cells.
  package func horizontalBar(_ share: Double, of width: Int) -> String {
    let eighths = Int(share * Double(width * 8) + 0.5)
    guard self != .ascii else { return String(repeating: "#", count: (eighths + 4) / 8) }
    let rest = eighths % 8 == 0 ? "" : String(Array("▏▎▍▌▋▊▉")[eighths % 8 - 1])
    return String(repeating: "█", count: eighths / 8) + rest
  }

  /// Returns two characters of a shade, from 0 for the lightest to 3.
  package func shadeGlyphs(level: Int) -> String {
    (self == .ascii ? ["..", "::", "++", "##"] : ["░░", "▒▒", "▓▓", "██"])[level]
  }
}
