import FedsimDocuments

/// The symbols of a frame. Each is one column wide.
struct Glyphs {
  private let isASCII: Bool

  init(_ charset: DisplayOptions.Charset) { isASCII = charset == .ascii }

  func symbol(of role: Scene.Member.Role) -> String {
    switch role {
    case .leader: isASCII ? "L" : "★"
    case .follower: isASCII ? "f" : "●"
    case .learner: isASCII ? "l" : "▲"
    case .candidate, .preCandidate: isASCII ? "c" : "○"
    case .paused: "="
    case .down, .starting: failure
    }
  }

  /// The entries of a log.
  var committed: String { isASCII ? "#" : "■" }
  var uncommitted: String { isASCII ? "o" : "□" }
  var absent: String { isASCII ? "." : "·" }

  /// The parts of an election timer that remain and that have run down.
  var remaining: String { isASCII ? "=" : "█" }
  var elapsed: String { isASCII ? "." : "░" }

  /// The eight heights of a chart, from the lowest.
  var bars: [String] { (isASCII ? "_.-=+*#@" : "▁▂▃▄▅▆▇█").map(String.init) }
  var failure: String { isASCII ? "x" : "×" }
  var wall: String { isASCII ? ":" : "┊" }
  var rightwards: String { isASCII ? ">" : "▶" }
  var leftwards: String { isASCII ? "<" : "◀" }
  var line: String { isASCII ? "-" : "─" }

  /// The marks of the time line.
  var fault: String { isASCII ? "=" : "━" }
  var present: String { isASCII ? "O" : "●" }
  var laterChange: String { isASCII ? "+" : "◆" }

  var horizontalKeys: String { isASCII ? "<- ->" : "← →" }
  var verticalKeys: String { isASCII ? "Up Down" : "↑ ↓" }
}
