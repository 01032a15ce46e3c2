import Results
import Text

/// The report of two to four scenarios side by side; the first is the baseline.
public enum CompareReport {
  /// The answer first, then what was asked for, expectations last; ends with a line feed.
  /// `judgements` is what `Judgement.comparing` gives for the same outcomes; `exitCode` is by
  /// default theirs, and for runs that are not complete `interrupted`.
  public static func text(
    _ outcomes: [Outcome], judgements: [Judgement], options: ReportOptions,
    exitCode: ExitCode? = nil
  ) -> String {
    let frame = Frame(options)
    let shown = outcomes.map(\.completeOrAll)
    let screen = FirstScreen(comparing: outcomes)
    let comparison = Comparison(shown, options)
    var blocks = [screen.answerLines(frame)]
    let wantsRows = options.metrics != nil || options.by != nil
    let kinds = options.charts ?? (wantsRows ? [.table] : ChartKind.standard)
    for kind in kinds { blocks.append(chart(kind, comparison, judgements, frame)) }
    blocks.append(screen.noteLines(frame))
    blocks.append(
      judgements.flatMap { ViolationLines(judgement: $0, frame: frame).lines() })
    let used = joined(blocks).count + 3
    blocks.append(
      FirstScreen.expectations(
        outcomes, judgements, frame,
        room: options.charts == nil ? FirstScreen.rows - used : .max))
    if options.charts == nil { blocks.append(FirstScreen.footer(outcomes, frame)) }
    blocks.append(RunReport.ending(outcomes, judgements, exitCode))
    return Renderer(options: options).text(joined(blocks))
  }

  private static func chart(
    _ kind: ChartKind, _ comparison: Comparison, _ judgements: [Judgement], _ frame: Frame
  ) -> [Line] {
    let outcomes = comparison.outcomes
    switch kind {
    case .answer:
      return joined([CompareTable(outcomes, frame).lines(), FirstScreen.presets(outcomes, frame)])
    case .table:
      return CompareHead(comparison: comparison, frame: frame).lines()
        + ComparisonTable(comparison: comparison, judgements: judgements, frame: frame).lines()
    case .setup:
      return outcomes.enumerated().flatMap { index, outcome in
        outcome.warnings.flatMap { text in
          "warning: \(letter(index)) \(text)".wrapped(to: frame.width).map { Line($0) }
        }
      }
    case .summary:
      return joined(
        outcomes.enumerated().map { index, outcome in
          [Line("\(letter(index)) \(outcome.name)", .series(index))]
            + SummaryTable(outcome: outcome, frame: frame).lines()
        })
    case .why: return WhyBlock(frame: frame).lines(outcomes)
    default: return Charts(frame: frame).lines(kind, outcomes, judgements)
    }
  }

  /// Tidy rows with a header and a unit column, one number a row.
  public static func csv(_ outcomes: [Outcome]) -> String { TidyRows.csv(outcomes) }

  /// The comparison table and the expectations as one document; `exitCode` as in the text.
  public static func json(
    _ outcomes: [Outcome], judgements: [Judgement], options: ReportOptions,
    exitCode: ExitCode? = nil
  ) -> String {
    CompareDocument(
      comparison: Comparison(outcomes.map(\.completeOrAll), options), judgements: judgements,
      exitCode: exitCode ?? RunReport.standard(outcomes, judgements)
    ).text
  }

  /// The comparison table and the expectations.
  public static func markdown(
    _ outcomes: [Outcome], judgements: [Judgement], options: ReportOptions
  ) -> String {
    Markdown(options: options)
      .compare(Comparison(outcomes.map(\.completeOrAll), options), judgements)
  }
}
