import FedsimScorecards

/// The verdict of a report. Each harm and each further cause has a line of its own.
struct Conclusion {
  /// The sentences that come before any result, such as that the command was interrupted.
  var alerts: [String]
  let findings: [Headline.Finding]
  /// The causes that the findings do not give.
  let causes: [String]
  let context: [String]

  /// The sentences without settings and further causes, as JSON has them.
  var sentences: [String] { alerts + findings.map(\.brief) + context }

  /// The most important sentence, and those that follow it as a list.
  var lead: String { lines[0] }
  var items: [String] { lines.dropFirst() + causes }

  private var lines: [String] { alerts + findings.map(\.detailed) }

  /// The list and the paragraph that follow the lead.
  var details: [ReportBlock] {
    (items.isEmpty ? [] : [.list(items)]) + ReportBlock.paragraphs([context.joined(separator: " ")])
  }

  var blocks: [ReportBlock] { [.emphasized(lead)] + details }
}
