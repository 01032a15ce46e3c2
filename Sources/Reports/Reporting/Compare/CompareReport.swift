import Results

/// The report of two to four scenarios side by side; the first is the baseline.
public enum CompareReport {
  /// The answer first, then what was asked for, expectations last; ends with a line feed.
  /// `judgements` is what `Judgement.comparing` gives for the same outcomes; `exitCode` is by
  /// default theirs, and for runs that are not complete `interrupted`.
  public static func text(
    _ outcomes: [Outcome], judgements: [Judgement], options: ReportOptions,
    exitCode: ExitCode? = nil
  ) -> String {
    TextReport(outcomes, judgements, options, exitCode).text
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
