internal import FedsimScenarioFormat

/// Prints warnings to standard error. A property collects them instead, because it reads hundreds
/// of similar scenarios.
enum Warnings {
  static func report(_ diagnostics: [Diagnostic]) {
    for diagnostic in diagnostics { report(diagnostic.shortLine, kind: diagnostic.code.rawValue) }
  }

  static func report(lines: [String]) {
    for line in lines { report(line, kind: line.filter { !$0.isNumber }) }
  }

  private static func report(_ line: String, kind: String) {
    guard let current = PropertyCase.current else { return Outside.announce(line) }
    current.record(warning: line, kind: kind)
  }
}
