import Results
import Text

/// The report of one scenario.
public enum RunReport {
  /// The answer first, then what was asked for, expectations last; ends with a line feed.
  /// `exitCode` is by default the judgement's, and for runs that are not complete `interrupted`.
  public static func text(
    _ outcome: Outcome, judgement: Judgement, options: ReportOptions, exitCode: ExitCode? = nil
  ) -> String {
    TextReport([outcome], [judgement], options, exitCode).text
  }

  /// Returns lines that say what was simulated, and on which figures it rests.
  static func setup(_ outcome: Outcome, _ frame: Frame) -> [Line] {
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
    return ("These invariants were not exercised: " + names.joined(separator: ", ")).wrapped(
      to: frame.width
    )
    .map { Line($0) }
  }

  /// The exit code where it is not 0.
  static func ending(
    _ outcomes: [Outcome], _ judgements: [Judgement], _ exitCode: ExitCode?
  ) -> [Line] {
    let code = exitCode ?? standard(outcomes, judgements)
    return code == .done ? [] : [Line("Exit code \(code.rawValue).", .bad)]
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
