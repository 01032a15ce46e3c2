import FedsimDocuments
import FedsimJSON
import FedsimResults

/// A comparison or a sweep that is read from its JSON document, which has no runs.
package struct SavedReport: Reportable {
  /// The small print of the HTML page.
  static let footer: [String] = ["Simulated with fedsim."]

  private let content: any Reportable
  /// The exit code of the command that wrote the document.
  package let exitCode: ExitCode

  /// Whether the document has the figures of a chart, as that of a sweep does.
  package var hasChart: Bool { content is SweepData }

  /// Fails for any other kind of document, and for one that is incomplete.
  package init?(_ bytes: [UInt8]) {
    guard let document = try? JSONParser.parseStrictly(bytes) else { return nil }
    let content: (any Reportable)? =
      switch document["format"]?.string {
      case Comparison.format: SavedComparison(document)
      case SweepReport.format: SweepData(document)
      default: nil
      }
    guard let content else { return nil }
    self.content = content
    let code = document["exitCode"]?.integer.flatMap(Int32.init(exactly:))
    let isInterrupted = document["interrupted"]?.value == .bool(true)
    exitCode = code.flatMap(ExitCode.init(rawValue:)) ?? (isInterrupted ? .interrupted : .done)
  }

  package func report(_ options: ReportOptions, in frame: ReportFrame) -> Report {
    content.report(options, in: frame)
  }
}

extension JSONNode {
  /// The elements of an array of strings; nil for any other value.
  var strings: [String]? {
    guard let elements else { return nil }
    let texts = elements.compactMap(\.string)
    return texts.count == elements.count ? texts : nil
  }

  /// The value of a whole number; nil for any other value.
  var integer: Int64? {
    if case .number(let text) = value { Int64(text) } else { nil }
  }
}
