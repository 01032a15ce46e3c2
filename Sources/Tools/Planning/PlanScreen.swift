import FedsimDocuments
import FedsimFindings
import FedsimReporting
import FedsimResults
import FedsimScorecards

/// The layout that the reports of all plans share: the designs, their scorecards and the verdict.
struct PlanScreen {
  /// The blocks that say what each design is.
  var designs: [ReportBlock]
  var table: ScorecardLayout
  /// The indexes of the designs whose scorecards a terminal shows by default.
  var featured: [Int]
  var verdict: [String]
  /// Lists with their titles, which a terminal shows only with `--chart why`.
  var details: [(title: String, items: [String])]

  /// The lines that the command adds to say where it has saved the scenarios.
  static let closingLines: Int = 4
  /// The most words of a verdict.
  static let maxWords: Int = 120

  static func commandSection(_ options: ReportOptions) -> ReportSection {
    let command = options.commandLine
    return ReportSection(
      "The command that made this page", in: [.html], command.isEmpty ? [] : [.code(command)])
  }

  /// Returns the sections of the report. `pictures` follow the scorecard on a web page.
  func sections(pictures: [ReportSection], _ options: ReportOptions, in frame: ReportFrame)
    -> [ReportSection]
  {
    let paragraphs = ReportBlock.paragraphs(verdict)
    if frame.format == .terminal, options.charts?.isEmpty != false {
      return [ReportSection("", firstScreen(frame))]
    }
    let lists = details.filter { !$0.items.isEmpty }.map { title, items in
      var section = ReportSection(title, [.list(items)])
      section.titleFormats = ReportFormat.documents
      return section
    }
    // A terminal has room for three designs side by side.
    let size = frame.format == .terminal ? 3 : table.scores.cards.count
    let tables = stride(from: 0, to: table.scores.cards.count, by: size).flatMap {
      table.restricted(to: Array(table.scores.cards.indices[$0...].prefix(size))).blocks(in: frame)
    }
    return [
      ReportSection(in: [.markdown], paragraphs), ReportSection("Scorecard", designs + tables),
    ]
      + pictures + lists + [
        ReportSection(in: [.terminal], paragraphs), Self.commandSection(options),
      ]
  }

  /// Returns the longest form of the report that fits.
  private func firstScreen(_ frame: ReportFrame) -> [ReportBlock] {
    let (table, limit) = (
      table.restricted(to: featured), max(FirstScreen.maxLines, frame.height - 2)
    )
    func blocks(_ detail: ScorecardLayout.Detail, _ paragraphs: Int) -> [ReportBlock] {
      designs + table.blocks(detail, in: frame) + [
        .group(ReportBlock.paragraphs(Array(verdict.prefix(paragraphs))))
      ]
    }
    let forms =
      ScorecardLayout.Detail.allCases.map { ($0, verdict.count) }
      + (1..<max(1, verdict.count)).reversed().map { (.harms, $0) }
    let longest = forms.lazy.map(blocks).first { frame.height(of: $0) + Self.closingLines <= limit }
    let words = ReportBlock.group(ReportBlock.paragraphs(verdict))
    return frame.firstInView(
      of: [longest ?? blocks(.harms, 1), blocks(.harms, verdict.count), designs + [words]],
      closingLines: Self.closingLines)
  }
}

extension [String] {
  var wordCount: Int { reduce(0) { $0 + $1.split(separator: " ").count } }
}

extension ScorecardLayout {
  /// Returns the table of the designs at `indexes`.
  func restricted(to indexes: [Int]) -> ScorecardLayout {
    var table = self
    (table.scores.cards, table.names) = (
      indexes.map { scores.cards[$0] }, indexes.map { names[$0] }
    )
    return table
  }
}
