import FedsimDocuments

extension DisplayOptions.Charset {
  /// Returns the glyphs that a stream can show. A pipe gets ASCII, and so does a terminal whose
  /// locale is not UTF-8, or is Japanese, Korean or Chinese, where block glyphs may be two columns
  /// wide. A terminal without any locale, as in a container, gets block characters. So do the
  /// kernel's console and the VT family, whose fonts lack braille.
  package static func decide(
    _ choice: CharsetChoice, for stream: ProcessEnvironment.Stream,
    in surroundings: ProcessEnvironment
  ) -> DisplayOptions.Charset {
    switch choice {
    case .braille: return .braille
    case .block: return .block
    case .ascii: return .ascii
    case .auto: break
    }
    guard stream.isTerminal else { return .ascii }
    let terminal = surroundings.variables["TERM"] ?? ""
    guard let locale = locale(in: surroundings) else { return terminal == "dumb" ? .ascii : .block }
    guard isNarrowUTF8(locale) else { return .ascii }
    return terminal == "linux" || terminal.hasPrefix("vt") ? .block : .braille
  }

  /// The locale in force for characters: the first variable that is set and not empty (POSIX 8.2).
  private static func locale(in surroundings: ProcessEnvironment) -> String? {
    surroundings.filled("LC_ALL") ?? surroundings.filled("LC_CTYPE")
      ?? surroundings.filled("LANG")
  }

  private static func isNarrowUTF8(_ locale: String) -> Bool {
    let name = locale.lowercased()
    let isWide = ["ja", "ko", "zh"].contains { name == $0 || name.hasPrefix($0 + "_") }
    return !isWide && (name.contains("utf-8") || name.contains("utf8"))
  }
}
