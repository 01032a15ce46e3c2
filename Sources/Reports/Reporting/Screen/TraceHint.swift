import FedsimResults
import FedsimScorecards
import FedsimText

/// The command that traces the worst outage of a report, with the seed that its chart shows.
struct TraceHint {
  /// The words of the command. An option and its value count as one.
  private let words: [String]

  /// Fails if there is no outage, or if it is not known how to name its scenario.
  init?(_ summary: ReportSummary, _ options: ReportOptions) {
    let outages = zip(summary.causes, options.scenarioArguments).compactMap { causes, arguments in
      causes.card.firstOutage.map {
        (causes: causes, arguments: arguments, severity: causes.card.severity(of: $0))
      }
    }
    guard let (causes, arguments, _) = outages.max(by: { $0.severity < $1.severity }) else {
      return nil
    }
    words =
      ["fedsim trace"] + arguments + [
        "--follow outage", "--seed \(causes.outcome.runs[causes.card.shownRun].seed)",
      ]
  }

  var command: String { words.joined(separator: " ") }

  /// Returns the command for a terminal, where it is continued on further lines and is never cut.
  func block(in frame: ReportFrame) -> ReportBlock {
    let lines =
      command.columns <= frame.width
      ? [command]
      : lineRuns(of: words.map(\.columns), in: frame.width - 4, gap: 1).map {
        words[$0].joined(separator: " ")
      }
    return .rendered(lines.map { terminalSafe($0) }.joined(separator: " \\\n  ") + "\n")
  }

  var sections: [ReportSection] {
    let lead = ReportBlock.paragraph("This command tells the story of the outage:")
    return [
      ReportSection(in: [.markdown], [lead, .rendered("    \(terminalSafe(command))\n")]),
      ReportSection(in: [.html], [lead, .code(command)]),
    ]
  }
}

extension Scorecard {
  /// The most severe of the harms whose story a trace tells.
  fileprivate var firstOutage: ScoreRow? {
    harms.first { OutageAccount.Harm.Kind(rawValue: $0.rawValue) != nil }
  }

  /// The index of the run that the charts show.
  var shownRun: Int { (firstOutage ?? harms.first).flatMap { stated($0)?.worstRun } ?? 0 }
}
