import FedsimJSON
import FedsimScenarioFormat
import FedsimText
import FedsimValidation

/// The measurements of one system beside their simulation.
struct SystemCalibration {
  /// The label that begins the closing line and is the key in the JSON document.
  let system: String
  /// The text that follows the name of each file.
  let heading: String
  var files: [ComparedFile] = []
  var isInterrupted: Bool = false

  /// Whether every row that is outside its tolerance is a known miss.
  var holds: Bool { files.allSatisfy(\.holds) }

  /// The warnings about known misses; empty after an interruption, which leaves rows out.
  var warnings: [String] { isInterrupted ? [] : files.flatMap(\.warnings) }

  /// The names of the files of which some row is judged.
  var comparedNames: [String] { files.filter { $0.rows.contains(where: \.isJudged) }.map(\.name) }

  /// Returns a table for each file and a line of totals; empty without files.
  func text(isColored: Bool) -> String {
    guard !files.isEmpty else { return "" }
    var lines: [String] = []
    for file in files {
      lines.append("\(terminalSafe(file.name)): \(heading)")
      for (index, row) in file.rows.enumerated() {
        if index == 0 || file.rows[index - 1].section != row.section {
          lines.append(Self.left("  " + row.section) + " measured simulated  tolerance")
        }
        lines += Self.lines(of: row, isColored: isColored)
      }
      lines.append("")
    }
    let rows = files.flatMap(\.rows)
    let (judged, known) = (rows.count(where: \.isJudged), rows.count(where: \.isKnownMiss))
    lines.append(
      "\(system): \(rows.count(where: \.isOutside)) of \(judged) rows outside tolerance"
        + (known == 0 ? "" : " (\(known) known)") + " | not judged: \(rows.count - judged)")
    return lines.joined(separator: "\n") + "\n"
  }

  private static func lines(of row: ComparisonRow, isColored: Bool) -> [String] {
    let shown = row.isOutcome ? outcome : number
    let values =
      left("    " + row.title) + right(shown(row.measured), 9) + right(shown(row.simulated), 10)
    let line = values + (row.isJudged ? tolerance(of: row) : "  " + terminalSafe(row.note))
    let remark = row.recordedMiss.map {
      row.isKnownMiss
        ? "Known miss: \(terminalSafe($0.reason))"
        : "The known miss has moved from its recorded value (\(shown($0.simulated)))."
    }
    return [CalibrationText(isColored: isColored).marked(line, row.isOutside)]
      + (remark?.folded(to: 80, head: "      ", indent: 6) ?? [])
  }

  private static func number(_ value: Double?) -> String {
    value.map { $0.fixed($0 == $0.rounded() || $0 >= 100 ? 0 : $0 >= 10 ? 1 : 2) } ?? "never"
  }

  private static func outcome(_ value: Double?) -> String {
    value.map { $0 == 0 ? "no" : $0 == 1 ? "yes" : "both" } ?? "never"
  }

  /// Returns the largest accepted difference, or the accepted values if a range widens them.
  private static func tolerance(of row: ComparisonRow) -> String {
    if row.isOutcome {
      return right(row.measured == row.measured.rounded() ? "same" : "either", 11)
    }
    guard let range = row.measuredRange, let tolerance = row.tolerance else {
      return right(number(row.tolerance), 11)
    }
    let low = min(range.lowerBound, row.measured - tolerance)
    return right("\(number(low))-\(number(max(range.upperBound, row.measured + tolerance)))", 11)
  }

  private static func right(_ text: String, _ width: Int) -> String {
    String(repeating: " ", count: max(1, width - text.count)) + text
  }

  private static func left(_ text: String) -> String {
    let shown = terminalSafe(text).cut(to: 44)
    return shown + String(repeating: " ", count: max(0, 44 - shown.columns))
  }

  var json: JSONNode {
    .array(files.map { ["name": .string($0.name), "rows": .array($0.rows.map(Self.json))] })
  }

  private static func json(_ row: ComparisonRow) -> JSONNode {
    func number(_ value: Double?) -> JSONNode { value.map { .verbatim($0.fixed(3)) } ?? .null }
    let reason: String? = row.isKnownMiss ? row.recordedMiss?.reason : nil
    let fields: JSONNode = [
      "section": .string(row.section), "title": .string(row.title),
      "measured": number(row.measured), "simulated": number(row.simulated),
      "tolerance": number(row.tolerance), "outside": .bool(row.isOutside),
      "note": .string(row.note), "knownMiss": .string(reason),
    ]
    guard let range = row.measuredRange else { return fields }
    return fields + [
      "measuredRange": .array([range.lowerBound, range.upperBound].map(number)),
      "isOutcome": .bool(row.isOutcome),
    ]
  }
}
