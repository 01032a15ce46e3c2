/// How a report is drawn: its size, its characters, its colors and its unit of time.
package struct DisplayOptions: Equatable, Sendable {
  package enum Charset: String, CaseIterable, Sendable { case ascii, block, braille }
  package enum Theme: String, CaseIterable, Sendable { case dark, light, mono }
  package enum TimeUnit: String, CaseIterable, Sendable {
    case auto
    case microseconds = "us"
    case milliseconds = "ms"
    case seconds = "s"
  }

  /// The number of columns of the widest line. Reports limit it to the range 40 to 200.
  package var width: Int
  /// The rows of the terminal; nil for a pipe or a file.
  package var height: Int?
  package var charset: Charset
  /// The characters of the charts that Markdown and SVG include as text.
  package var embeddedCharset: Charset = .block
  /// Whether SGR codes are written; without, no escape byte is.
  package var color: Bool = false
  /// False on terminals with 16 colours.
  package var has256Colors: Bool = true
  package var theme: Theme = .dark
  package var timeUnit: TimeUnit
  /// Every chart as a table, nothing drawn.
  package var accessible: Bool = false

  /// Creates the options for text without colors.
  package init(width: Int = 80, charset: Charset = .ascii, timeUnit: TimeUnit = .auto) {
    (self.width, self.charset, self.timeUnit) = (width, charset, timeUnit)
  }
}
