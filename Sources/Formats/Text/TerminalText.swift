/// Returns `text` without anything that could control a terminal, break a line or hide text.
///
/// - Parameters:
///   - kept: control characters that may stay, such as the line feeds of a whole report.
///   - replacement: the text that stands for each of the others.
package func terminalSafe(
  _ text: String, keeping kept: [Unicode.Scalar] = [],
  replacement: (Unicode.Scalar) -> String = { _ in "?" }
) -> String {
  var result = ""
  for scalar in text.unicodeScalars {
    if scalar.isTerminalControl, !kept.contains(scalar) {
      result += replacement(scalar)
    } else {
      result.unicodeScalars.append(scalar)
    }
  }
  return result
}

extension Unicode.Scalar {
  /// Whether this is a control character, a line break, or a character without a visible form,
  /// such as one that reverses the direction of writing.
  package var isTerminalControl: Bool {
    if value < 0x7F { return value < 0x20 }
    return switch properties.generalCategory {
    case .control, .lineSeparator, .paragraphSeparator, .privateUse, .unassigned: true
    // Persian words and many emoji need the two joiners.
    case .format: self != "\u{200C}" && self != "\u{200D}"
    default: false
    }
  }
}
