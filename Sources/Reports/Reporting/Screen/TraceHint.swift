import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimText

/// The command that traces the worst outage of a report, in its worst seed, or
/// one of the requests whose harm has no known cause.
struct TraceHint {
  /// The words before the command on a terminal.
  private static let label: String = "To see why:"

  /// The words of the command. An option and its value count as one.
  private let words: [String]
  private var lead: String = "This command tells the story of the outage:"

  /// Fails if there is nothing to trace, or if it is not known how to name its scenario.
  init?(_ summary: ReportSummary, _ options: ReportOptions) {
    for (causes, arguments) in zip(summary.headline.causes, options.scenarioArguments) {
      guard let request = causes.optionsForUnexplainedRequest else { continue }
      words = ["fedsim trace"] + arguments + request
      lead = "This command follows one of the affected requests:"
      return
    }
    let outages = zip(summary.headline.causes, options.scenarioArguments).compactMap {
      causes, arguments in
      causes.card.firstOutage.map {
        (causes: causes, arguments: arguments, severity: causes.card.severity(of: $0))
      }
    }
    guard let (causes, arguments, _) = outages.max(by: { $0.severity < $1.severity }) else {
      return nil
    }
    words =
      ["fedsim trace"] + arguments + [
        "--follow outage",
        "--seed \(causes.outcome.runs[causes.card.leadingFigure?.worstRun ?? 0].seed)",
      ]
  }

  var command: String { words.joined(separator: " ") }

  /// Returns the command for a terminal, where it is continued on further lines and is never cut.
  func block(in frame: ReportFrame) -> ReportBlock {
    let words = [Self.label] + words
    let line = words.joined(separator: " ")
    let lines =
      line.columns <= frame.width
      ? [line]
      : lineRuns(of: words.map(\.columns), in: frame.width - 4, gap: 1).map {
        words[$0].joined(separator: " ")
      }
    return .rendered(lines.map { terminalSafe($0) }.joined(separator: " \\\n  ") + "\n")
  }

  /// The command for Markdown or a web page.
  var blocks: [ReportBlock] {
    [
      .paragraph(lead), .only(.markdown, [.rendered("    \(terminalSafe(command))\n")]),
      .only(.html, [.code(command)]),
    ]
  }
}

extension MeasuredCauses {
  /// The options of `fedsim trace` for a request that suffers the worst harm; nil if that harm has
  /// a measured cause, or is not one of reads or writes.
  fileprivate var optionsForUnexplainedRequest: [String]? {
    guard let row = card.harms.first, let figure = card.stated(row), figure.value != nil,
      diagnosis(for: row)?.cause?.kind.isSymptom ?? (card.firstOutage == nil),
      Overload(ofRequestsIn: outcome) == nil, let request = affectedRequest(row, figure)
    else { return nil }
    let region = request.labels[.region].map {
      "--from \(shellQuoted(outcome.withoutProvider($0)))"
    }
    let options: [String?] = [
      "--follow \(request.labels[.operation] ?? "write")", region,
      "--at \(request.due / 1_000_000)ms", "--seed \(outcome.runs[figure.worstRun].seed)",
    ]
    return options.compactMap(\.self)
  }

  /// Returns the clients and the operation of a request that `figure` counts, and when it was due.
  private func affectedRequest(_ row: ScoreRow, _ figure: ScoreFigure) -> (
    labels: Labels, due: Int64
  )? {
    let run = outcome.runs[figure.worstRun]
    switch figure.metric {
    case .unserved, .kindDowntime:
      let kind = figure.filter[.operation].flatMap(RequestClass.init) ?? .write
      guard kind != .lookup, kind != .keepAlive else { return nil }
      let clients = figure.place.adding(.operation, kind == .write ? "write" : "read")
      return longestGap(of: figure).map { (clients, $0.from) }
    case .operationsFailed:
      let first = run.wholeRunRecords(.firstFailure).first { $0.labels.matches(figure.filter) }
      return first.map { ($0.labels, $0.scalar) }
    case .writeLatency, .updateLatency, .readLatency, .staleReadLatency:
      let faults = outcome.limited(to: figure.period).runs[figure.worstRun].disturbances
      guard row.measured?.period == .fault, let fault = faults.first else { return nil }
      let isWrite = figure.metric.map(Metric.writeLatencies.contains) == true
      return (
        figure.filter.adding(.operation, isWrite ? "write" : "read"), fault.from / 2 + fault.to / 2
      )
    default: return nil
    }
  }
}

extension Scorecard {
  /// The most severe of the harms whose story a trace tells.
  fileprivate var firstOutage: ScoreRow? {
    harms.first { OutageAccount.Harm.Kind(rawValue: $0.rawValue) != nil }
  }

  /// The figure of the first outage, or else of the worst harm.
  fileprivate var leadingFigure: ScoreFigure? { (firstOutage ?? harms.first).flatMap(stated) }

  /// The index of the first run in which that figure has its median; 0 without any harm.
  var typicalRun: Int {
    let values = leadingFigure?.bySeed ?? []
    let sorted = values.compactMap(\.self).sorted()
    return sorted.isEmpty ? 0 : values.firstIndex(of: sorted[sorted.count / 2]) ?? 0
  }
}
