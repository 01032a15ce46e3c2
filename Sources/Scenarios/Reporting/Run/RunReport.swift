import Results
import Text

/// The report of one scenario.
public enum RunReport {
  /// The answer first, then what was asked for, expectations last; ends with a line feed.
  /// `exitCode` is by default the judgement's, and for runs that are not complete `interrupted`.
  public static func text(
    _ outcome: Outcome, judgement: Judgement, options: ReportOptions, exitCode: ExitCode? = nil
  ) -> String {
    let frame = Frame(options)
    let shown = outcome.completeOrAll
    let screen = FirstScreen(outcome, judgement)
    let violations = ViolationLines(judgement: judgement, frame: frame).lines()
    var blocks = [screen.answerLines(frame)]
    let kinds = options.charts ?? (options.by == nil ? ChartKind.standard : [.summary])
    for kind in kinds {
      let room = FirstScreen.rows - blocks[0].count - screen.noteLines(frame).count - 9
      blocks.append(chart(kind, shown, judgement, frame, room: room))
    }
    blocks += [screen.noteLines(frame) + FirstScreen.presets([outcome], frame), violations]
    let used = joined(blocks).count + 3
    blocks.append(
      options.charts == nil
        ? FirstScreen.expectations(
          [outcome], [judgement], frame, room: FirstScreen.rows - used)
        : FirstScreen.expectations([outcome], [judgement], frame, room: .max))
    if options.charts == nil { blocks.append(FirstScreen.footer([outcome], frame)) }
    blocks.append(ending([outcome], [judgement], exitCode))
    return Renderer(options: options).text(joined(blocks))
  }

  private static func chart(
    _ kind: ChartKind, _ outcome: Outcome, _ judgement: Judgement, _ frame: Frame, room: Int
  ) -> [Line] {
    switch kind {
    case .answer:
      RunTable(facts: ServiceFacts(outcome: outcome), frame: frame, room: room).lines()
    case .table, .summary: SummaryTable(outcome: outcome, frame: frame).lines()
    case .why: WhyBlock(frame: frame).lines(outcome)
    case .setup: setup(outcome, frame)
    default: Charts(frame: frame).lines(kind, [outcome], [judgement])
    }
  }

  /// Returns lines that say what was simulated, and on which figures it rests.
  private static func setup(_ outcome: Outcome, _ frame: Frame) -> [Line] {
    joined([
      RunHead(outcome: outcome, frame: frame).lines(),
      StepLines(outcome: outcome, frame: frame).lines(),
      SourceLines(outcome: outcome, frame: frame).lines(),
      warnings(outcome, frame) + untested(outcome, frame),
    ])
  }

  static func warnings(_ outcome: Outcome, _ frame: Frame) -> [Line] {
    outcome.warnings.flatMap { text in
      "warning: \(text)".wrapped(to: frame.width).map { Line($0) }
    }
  }

  /// Returns the invariants that no run could have broken: they count as untested, not as kept.
  private static func untested(_ outcome: Outcome, _ frame: Frame) -> [Line] {
    guard let first = outcome.runs.first else { return [] }
    let names = first.untested.filter { name in
      outcome.runs.allSatisfy { $0.untested.contains(name) }
    }
    guard !names.isEmpty else { return [] }
    return ("not put to the test: " + names.joined(separator: ", ")).wrapped(to: frame.width)
      .map { Line($0) }
  }

  /// The exit code where it is not 0.
  static func ending(
    _ outcomes: [Outcome], _ judgements: [Judgement], _ exitCode: ExitCode?
  ) -> [Line] {
    let code = exitCode ?? standard(outcomes, judgements)
    return code == .done ? [] : [Line("exit \(code.rawValue)", .bad)]
  }

  /// Returns the exit code of the judgements, unless a run was cut short.
  static func standard(_ outcomes: [Outcome], _ judgements: [Judgement]) -> ExitCode {
    Caveats.interruption(of: outcomes) == nil
      ? ExitCode.combined(judgements.map(\.exitCode)) : .interrupted
  }

  /// Tidy rows with a header and a unit column, one number a row.
  public static func csv(_ outcome: Outcome) -> String { TidyRows.csv([outcome]) }

  /// The result file.
  public static func json(_ outcome: Outcome, exitCode: ExitCode? = nil) -> String {
    String(decoding: ResultFile.encode(outcome, exitCode: exitCode), as: UTF8.self)
  }

  /// The summary and the expectations as tables.
  public static func markdown(
    _ outcome: Outcome, judgement: Judgement, options: ReportOptions
  ) -> String { Markdown(options: options).run(outcome, judgement) }
}
