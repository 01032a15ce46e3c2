import FedsimSimKernel
import FedsimTestSupport

/// Generates text with characters that are special to a shell, a terminal, Markdown, HTML or a
/// spreadsheet.
enum AwkwardText {
  /// The fragments that are allowed in the names of regions, groups and loads.
  private static let inNames: [String] = [
    "=2*3", "+x", "-y", "@z", "# h", "1. n", "> q", "[a](b)", "![a](b)", "<b>", "<!--", "&lt;",
    "a|b", "*e*", "_e_", "~~s~~", "`c d`", "$(id)", "$v", "it's", "'\u{301}", "\\", "\\\u{301}",
    "a,b", ";", "!!", "%s", "{a}", "]]>", "é", "東京", "www.a.invalid",
  ]
  /// The fragments that are allowed in file names.
  private static let inFiles: [String] =
    inNames + [
      "\"", "\"\u{301}", "\n", "\r\n", "\t", "\u{1B}[31m", "\u{1B}]0;t\u{7}", "\u{9B}2J", "\u{7F}",
      "\u{202E}", "\u{2028}", "\u{FFFF}", "    ", "\n# h\n", "\n---\n",
    ]

  static func name(_ draws: inout Draws) -> String { join(inNames, &draws) }

  static func fileName(_ draws: inout Draws) -> String { join(inFiles, &draws) }

  static func text(_ draws: inout Draws) -> String {
    join(inFiles + ["</script>", "https://a.invalid/"], &draws) + join(inFiles, &draws)
  }

  private static func join(_ parts: [String], _ draws: inout Draws) -> String {
    (0..<draws.int(in: 1...4)).map { _ in draws.pick(parts) }.joined()
  }
}
